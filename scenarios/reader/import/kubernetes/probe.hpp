// How long the probes of Kubernetes let a broker start, and how long they make a rolling update wait for it.
#pragma once

#include <optional>
#include <string>

#include "scenarios/reader/import/deployment.hpp"
#include "scenarios/reader/import/kubernetes/programs.hpp"
#include "scenarios/reader/import/values.hpp"

namespace nines::scenarios {

// Both return seconds: initialDelaySeconds + failureThreshold x periodSeconds of the startup probe or, without one, of the liveness probe. The value is
// absent if there is neither, and 0 if they only look for the process.
Said<std::optional<int>> probe_of_chart(Asked& asked, const std::string& base);  // `base`: the section of the brokers.
Said<std::optional<int>> probe_of_container(Asked& container);

// Both set cluster.start.readyAfter and readyWhen. The first does so only if the values change the chart's wait. The second does so only
// for a StatefulSet that updates its pods by itself, because operators have rules of their own.
void read_readiness_of_chart(Asked& values, const std::string& base, Deployment& deployment);
void read_readiness(const SeenProgram& broker, const Catalogs& catalogs, Deployment& deployment);

}  // namespace nines::scenarios
