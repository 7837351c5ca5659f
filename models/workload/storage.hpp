// The secondary storage in the bottleneck law: what it takes without some of its nodes, and how fast a backlog reaches it.
#pragma once

#include <cstddef>
#include <cstdint>

#include "models/workload/deployment.hpp"

namespace nines::workload {

using StoragePlace = std::uint32_t SecondaryStorage::Node::*;  // The host, the zone or the region.

// The storage without its nodes at one place. The rate falls with the number of nodes. Without a majority the storage stops, which fills the
// brokers' disks but does not slow them down: then the result has no nodes and no limit. A lost region never stops it: another region has its twin.
SecondaryStorage without_nodes_at(SecondaryStorage storage, StoragePlace place, std::size_t which);
// The same for the host whose loss leaves least.
SecondaryStorage without_a_host(const SecondaryStorage& storage);
// Whether the loss of some host or zone stops the storage.
bool can_stop_with(const SecondaryStorage& storage, StoragePlace place);

// The most records a second that are exported while a backlog drains and `commands_per_s` are processed; their records are included. It is
// Backlog::out_per_s. The limits are the storage, one core for the exporter of each partition, and the CPU that the load leaves. All partitions have
// the same backlog, so the slowest decides. 0 if a partition has no leader, infinite if nothing limits it.
double export_capacity(const Deployment& deployment, const State& state, double commands_per_s);

}  // namespace nines::workload
