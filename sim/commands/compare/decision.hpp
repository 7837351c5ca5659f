// Which of the compared designs to take, and why. The terminal and the paper both print this.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "analysis/report/detail/verdict.hpp"
#include "analysis/report/short_answer.hpp"
#include "sim/commands/compare/side.hpp"

namespace nines::scenarios {

// The figures of a side, with all money in the currency of the comparison.
struct JudgedSide : analysis::DesignFigures {
  const Side* side = nullptr;
  const analysis::Metric* down = nullptr;  // Of the cluster that is down most.
  std::vector<analysis::Expectation> requirements{};
  std::optional<double> cost{}, total{};  // cost.month and cost.total_year.
  std::string standing{};                 // Only of the first design: "Recommended", "Closest".
  std::vector<std::string> unbilled{};    // The items that its bill leaves out, although the bill of a rival has them.
};

struct Decision {
  enum class Kind : std::uint8_t { recommended, most_available, tie, none_possible, unlike };
  Kind kind = Kind::recommended;
  std::vector<JudgedSide> sides{};  // The best one first.
  std::string reason{};             // A sentence.
  const Side* model = nullptr;      // Its requirements also apply to the designs without any. Null if no design has requirements.

  bool has_one_load = true, has_same_requirements = true;
  bool is_by_total = false;           // All designs have a yearly total, on the same terms.
  bool has_one_downtime_cost = true;  // Also if none has one.
  std::string break_even{};           // A clause on the costs of downtime at which the choice changes. It may be empty.
  std::string exchange{};             // A sentence, if bills were converted.

  bool is_by_price = false;  // The first design is simply the cheapest that meets every requirement.
  std::shared_ptr<const analysis::board::Board> board{};

  const JudgedSide& of(const Side& side) const;
  std::string headline(const std::string& first) const;  // With this name for the best design.
};

// `sides` must not be empty, and must outlive the result.
Decision decide(const std::vector<Side>& sides);

bool has_requirements(const Side& side);

// Whether two downtimes are printed as the same figure. Their difference is then too small to choose by, however exactly it is known.
bool are_down_alike(const analysis::Metric& one, const analysis::Metric& other);

}  // namespace nines::scenarios
