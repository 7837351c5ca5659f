// Reads how a broker's settings distribute the replicas: over named zones, or by a fixed list.
#pragma once

#include <string_view>

#include "scenarios/reader/import/helm/helm.hpp"
#include "scenarios/reader/import/settings/broker_lookup.hpp"

namespace nines::scenarios {

// Fills `named_zones` or `replicas`. Named zones also set the brokers and the replication. They count as not read until `place_in_named_zones` is
// called.
Errors read_partitioning(BrokerLookup& lookup, Deployment& deployment);

struct Cloud;

// Makes the regions, the pools and the placement from `named_zones`. A name is taken for an availability zone if it looks like one, otherwise for a
// region. `pool` has the machine type. `spread` says how the brokers in a region use its availability zones: `node` for no rule, `scheduler` for even counts, `zone` in turn.
Errors place_in_named_zones(const ImportedPool& pool, Spread spread, const Cloud& cloud, const ImportSettings& settings, const Catalogs& catalogs,
                            Deployment& deployment);

}  // namespace nines::scenarios
