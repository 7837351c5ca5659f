// Which machines and disks are fast enough to rebuild a broker within the limit, by arithmetic alone.
#pragma once

#include <span>

#include "sim/commands/advise/choices.hpp"
#include "sim/commands/advise/layouts.hpp"

namespace nines::scenarios {

// Sets Arrangement::disk_bytes_per_s where the cloud sells the throughput that a layout needs, and
// Arrangement::rebuilds_too_slowly. `machines` are the types of `choices`. Without a limit, it does nothing.
void size_disks_for_rebuild(const Needs& needs, const Offer& offer, const Catalogs& catalogs,
                            const Measured& measured, std::span<const MachineType> machines,
                            Choices& choices);

}  // namespace nines::scenarios
