// Writes fitted failure modes as YAML.
#pragma once

#include <string>
#include <vector>

#include "scenarios/reader/import/fit/fit.hpp"
#include "scenarios/reader/import/fit/fit_update.hpp"

namespace nines::scenarios {

// A failure mode of the catalogue, with the rate that the log gives it.
struct UpdatedMode {
  failure::Mode mode;
  UncertainRate prior, rate;
};

// Sentences as lines of a comment.
std::string comment_lines(const std::string& text);

// The comment that says which log the modes come from.
std::string fit_heading(const Exposure& exposure);

// The entries below `faults:`. A mode that replaces one of `catalog` does not wait for people, because the log's durations include that wait.
std::string fitted_entries(const std::vector<FittedMode>& modes, const Exposure& exposure, const std::vector<failure::Mode>& catalog);
std::string updated_entries(const std::vector<UpdatedMode>& modes, const Exposure& exposure, const std::string& catalog);

// A comment that shows the updated rates, and says how to get them.
std::string update_offer(const std::vector<UpdatedMode>& modes, const std::string& catalog);

}  // namespace nines::scenarios
