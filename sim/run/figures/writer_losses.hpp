// What the faults of a failure mode do to the external databases of a cluster.
#pragma once

#include <cstddef>
#include <optional>

#include "models/services/writer.hpp"
#include "models/world/options.hpp"

namespace nines::scenarios {

// The fault has its mean duration, and hits the place of a writer. Absent if it cannot hit one.
std::optional<services::WriterLoss> writer_loss_by(const world::Options& world, std::size_t cluster, const failure::Mode& mode);
std::optional<services::WriterLoss> writer_loss_by(const world::Options& world, std::size_t cluster, const failure::ScriptedFault& fault);

}  // namespace nines::scenarios
