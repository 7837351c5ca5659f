// The setup of the workbench, for `nines serve` and nines.html. Its form for an advice is made from the options of `nines advise`.
#pragma once

#include "sim/server/requests.hpp"

namespace nines::scenarios {

inline constexpr const char* first_example = "camunda-three-zones";

serve::Site workbench_site(Source start, int jobs);

}  // namespace nines::scenarios
