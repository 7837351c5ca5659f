// What tells the options of an advice or a comparison apart.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "sim/commands/advise/design.hpp"

namespace nines::scenarios {

std::string platform_called(std::string_view word);  // "vm" gives "virtual machines".
std::string platform_of(const Scenario& scenario);   // Likewise.
// "3 zones" or "One machine". If platforms are compared, "3 zones, Kubernetes".
std::string option_title(const Design& design, const Needs& needs);

// The option that restricts the search to the design's kind of storage. It begins with a blank.
std::string storage_option(const Design& design, const Needs& needs);
// The work that nothing automates: "replace failed machines; restore a lost disk".
std::string manual_work_said(const Scenario& scenario, std::size_t cluster);
std::string region_said(const Scenario& scenario,
                        const std::string& name);  // "eu-central-2 (Zurich, Switzerland)"

}  // namespace nines::scenarios
