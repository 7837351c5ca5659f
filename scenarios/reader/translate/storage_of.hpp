// How many records a cluster's secondary storage takes in a second. It follows from the storage's CPU and disks, and from Optimize.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "models/workload/storage.hpp"
#include "models/world/options.hpp"
#include "scenarios/reader/catalog/hardware.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

// The storage of the cluster with this index. If the scenario does not give its size, it is assumed in proportion to the machines of `brokers`.
workload::SecondaryStorage storage_of(const Scenario& scenario, const world::Options& world, std::size_t index, const workload::Deployment& brokers,
                                      SpeedEnd end = SpeedEnd::lowest);

// Whether the loss of one host or zone leaves Elasticsearch or OpenSearch without a majority of its nodes.
bool storage_stops_with(workload::StoragePlace place, const Scenario& scenario, const world::Options& world, std::size_t index);

// Seconds of CPU that the storage needs for one record and its replicas, on a core of speed 1.
double storage_cpu_s(const Cluster& cluster);
double storage_operations(const StorageSize& size);  // The same for the operations of its disks.

// Sentences that say that the storage's size is assumed, and how much CPU it needs. Absent if the size is known or nothing is exported.
std::optional<std::string> assumed_storage_note(const Cluster& cluster);

}  // namespace nines::scenarios
