// Simulates the requests of a deployment in one call.
#pragma once

#include "sim/engine/requests/pipeline.hpp"

namespace nines::workload {

// It runs up to the last edge of the timeline.
inline Timeline simulate(const Deployment& deployment, const PipelineOptions& options) {
  Pipeline pipeline(deployment, options);
  pipeline.run_until(options.edges.back());
  return pipeline.timeline();
}

}  // namespace nines::workload
