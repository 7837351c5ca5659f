// What is wrong with a cluster, the most harmful first, each with its fix.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/run/evaluation.hpp"
#include "sim/server/next_steps.hpp"

namespace nines::scenarios::serve::review {

struct Finding {
  // From the most to the least harmful.
  enum class Harm : std::uint8_t {
    obstacle,   // The design cannot work, or is not supported. Its fix is the first of next_steps_of().
    lost_data,  // Routine work can lose its data.
    outage,     // Some failure stops it.
    warning
  };
  std::string subject;  // It tells the findings of a design apart: "machine", "zone", or that of an alarm.
  Harm harm = Harm::warning;
  double failed_s = 0;  // Of an average year, weighted by the share of failed requests. It ranks the outages.
  std::string title{};
  std::vector<std::string> sentences{};  // The reason, and then the effect.
  std::vector<std::string> keys{};       // The fields that decide it. See explain/repair/deciding.hpp.
  std::optional<NextStep> fix{};
};

// An imported cluster gets all findings. A design of the user's own may be small on purpose, so it gets one
// only if it pays for three zones and still does not survive the loss of one.
enum class Origin : std::uint8_t { designed, imported };

// `evaluation` is that of `source`. A scenario with several clusters has no findings.
std::vector<Finding> findings_in(const Source& source, const Evaluation& evaluation, Origin origin);

}  // namespace nines::scenarios::serve::review
