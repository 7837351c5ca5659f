// One field for the limit of each line of `expect:`, so that nobody has to edit the list as YAML.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "analysis/report/report.hpp"
#include "sim/server/controls/keys.hpp"

namespace nines::scenarios::serve {

inline constexpr std::string_view limit_prefix = "expect:";  // The line without its limit follows: "rto <=".

// Of the requirements that the design does not meet. The availability target has a field of its own.
std::vector<KeyControl> limit_controls(const Scenario& scenario, const analysis::Report& report);

// An empty limit removes the line.
void set_limit(Node& root, const Scenario& scenario, const std::string& field, const std::string& limit);

}  // namespace nines::scenarios::serve
