// What the socket buffers of Kafka's brokers let them replicate over a distance.
#pragma once

#include "models/workload/deployment.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

// Lowers the bandwidth of the deployment's links. It does nothing for other products.
void limit_links_by_sockets(const Cluster& cluster, workload::Deployment& deployment);

}  // namespace nines::scenarios
