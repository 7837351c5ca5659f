// Calculates what one fault does to the clients of a cluster: which share of their requests fails, for how long, and why.
//
// The fault has its mean duration, it does not grow, and everything else works. The primaries lead; a single partition that prefers no replica is tried
// with each leader. world::Consequences and Recoveries predict the outages of the partitions. The rules of requests.succeeded then count the failed
// requests of that history, as they do for a simulated one.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

#include "analysis/stats/failure_cause.hpp"
#include "analysis/why/impact/succession.hpp"
#include "analysis/why/recovery.hpp"
#include "models/clients/departures.hpp"
#include "models/workload/capacity.hpp"
#include "models/world/plan.hpp"

namespace nines::analysis {

struct ClientImpact {
  failure::Element place;
  Succession succession{};
  double places = 1;  // The number of places at which the fault does the same, times the probability of the succession.
  TimeRange time{};   // Until clients are served as before.
  TimeRange share{};  // Of the requests of that time. It is 0 if they only wait.
  FailureCause cause = FailureCause::none;
  Recovery recovery{};
  // What makes `time` a lower bound: "people or parts". Empty if nothing does.
  std::string_view omitted_wait{};
  std::optional<clients::WorkerWait> workers{};  // For a silent server. Absent if the clients have no job workers.
  bool omits_dials = false;                      // A few clients dial a lost server more often than `time.value` counts.

  bool may_last_longer() const { return !omitted_wait.empty(); }
  double failed_s() const { return share.value * time.value; }
};

// The load of a cluster, by which the remaining brokers may be overloaded.
struct ImpactLoad {
  workload::Deployment deployment;
  std::size_t first_broker = 0;  // The deployment's broker 0 in the world.
  double per_s = 0;
  workload::Routing routing = workload::Routing::even;
};

// The world without scripts and random faults, and with every fault at its mean duration. Impacts depend on nothing else.
world::Options with_single_faults(world::Options world);

// For each mode, its impacts on one cluster. The worst comes first, and only that one has limits. A mode has none if it has no place in this world,
// or if it only slows brokers down, hangs disks or rolls through the cluster. The plan must be that of a world from with_single_faults().
std::vector<std::vector<ClientImpact>> impacts_of(const world::Plan& plan, std::size_t cluster, const ImpactLoad& load);

}  // namespace nines::analysis
