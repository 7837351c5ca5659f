// The example that `nines init` writes without options.
#pragma once

namespace nines::scenarios {

const char* starter_scenario();

}  // namespace nines::scenarios
