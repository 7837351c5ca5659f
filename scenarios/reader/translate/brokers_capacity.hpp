// The throughput of the brokers alone, which the limit of the secondary storage can hide.
#pragma once

#include "models/workload/capacity.hpp"

namespace nines::scenarios {

// Commands a second when all brokers run and the secondary storage takes any load.
inline double capacity_without_storage(workload::Deployment deployment) {
  deployment.storage = {};
  return workload::capacity(deployment, workload::healthy(deployment)).per_s;
}

}  // namespace nines::scenarios
