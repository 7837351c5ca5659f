// How long the probes of Kubernetes let a broker start.
#pragma once

#include <optional>
#include <string>

#include "scenarios/import/values.hpp"

namespace nines::scenarios {

// Both return seconds: initialDelaySeconds + failureThreshold x periodSeconds of the startup probe or, without one, of the liveness probe. The value is
// absent if there is neither, and 0 if they only look for the process.
Said<std::optional<int>> probe_of_chart(Asked& asked, const std::string& base);  // `base`: the section of the brokers.
Said<std::optional<int>> probe_of_container(Asked& container);

}  // namespace nines::scenarios
