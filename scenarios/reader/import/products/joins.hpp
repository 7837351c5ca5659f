// Finds out which programs of one product form a cluster. Their settings must join them: they name each other, or the same seeds.
#pragma once

#include <cstdint>
#include <vector>

#include "scenarios/reader/import/brokers.hpp"

namespace nines::scenarios {

// `unknown`: a part of the configuration is missing or computed, or there are too many programs.
enum class Joining : std::uint8_t { joined, unknown, separate };
Joining joining_of(const Brokers& brokers, const ImportInputs& inputs);

// For brokers that are all kept. It warns if the files do not show that they join each other, or if there are too many to compare their settings.
void check_joins(const Brokers& brokers, const ImportInputs& inputs, Errors& warnings);

// MountKeeps the largest cluster, and names the others as not read. It warns if the files do not show that the remaining members join each other.
void keep_one_cluster(Brokers& brokers, const std::vector<SeenProgram>& programs, const ImportInputs& inputs, Deployment& deployment);

}  // namespace nines::scenarios
