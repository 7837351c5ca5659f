// Tests that more of a resource never reduces the throughput and never increases the latency.
#include <algorithm>
#include <cmath>
#include <cstdint>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "analysis/load/latency.hpp"
#include "models/base/random.hpp"
#include "models/workload/capacity.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "tests/sim/run/library.hpp"

namespace nines::scenarios {
namespace more_is_never_less_test {

using workload::Deployment;
using workload::Machine;

struct Carries {
  double per_s = 0;
  Deployment deployment;
  double p99_s(double at_per_s) const { return analysis::latency_at(deployment, healthy(deployment), at_per_s, workload::Routing::free).p99_s; }
};
Carries with_cpu(const std::string& cores) {
  const Scenario scenario = library("camunda-three-zones", {{"cluster.resources.cpu", cores}, {"cluster.partitions", "1"}});
  Deployment d = deployment_of(scenario, to_world(scenario), 0);
  return {workload::capacity(d, healthy(d)).per_s, d};
}

TEST(MoreIsNeverLess, CpuLimitsBetweenWholeCores) {
  Carries before = with_cpu("0.5");
  for (const char* cores : {"0.9", "1", "1.1", "1.5", "2", "2.1", "2.9", "3", "3.1", "3.9", "4"}) {
    const Carries now = with_cpu(cores);
    EXPECT_GE(now.per_s, before.per_s) << cores;
    for (const double share : {0.1, 0.5, 0.9}) EXPECT_LE(now.p99_s(share * before.per_s), 1.001 * before.p99_s(share * before.per_s)) << cores;
    before = now;
  }
}

// Multiplies one random resource of all machines by up to three. Returns the name of the resource.
const char* raise(Deployment& d, nines::Words dice) {
  const double factor = 1 + 2 * static_cast<double>(dice[0] >> 11) * 0x1p-53;
  const std::uint64_t which = dice[1] % 6;
  for (Machine& machine : d.machines) {
    switch (which) {
      case 0: {
        const double cores = machine.usable_cores() * factor;
        machine.cores = static_cast<int>(std::ceil(cores));
        machine.quota = cores;
        break;
      }
      case 1: machine.speed *= factor; break;
      case 2: machine.disk_bytes_per_s *= factor; break;
      case 3: machine.flushes_per_s *= factor; break;
      case 4: machine.network_bytes_per_s *= factor; break;
      default: machine.flush = machine.flush.stretched(1 / factor); break;
    }
  }
  constexpr const char* names[] = {"cores", "speed", "disk throughput", "IOPS", "network", "fsync"};
  return names[which];
}

TEST(MoreIsNeverLess, OfAnyResourceAtRandom) {
  for (const char* name : {"camunda-three-zones", "camunda-two-regions", "etcd-three-zones"}) {
    const Scenario scenario = library(name);
    for (std::uint64_t seed = 1; seed <= 40; ++seed) {
      Deployment d = deployment_of(scenario, to_world(scenario), 0);
      const Stream dice = Streams(seed, 0).of(0, Purpose::command);
      // Random changes before the comparison, so that any resource may be the scarce one.
      for (std::uint64_t i = 0; i < 3; ++i) raise(d, dice.words(Slot{.index = i}));
      Deployment more = d;
      const char* what = raise(more, dice.words(Slot{.index = 9}));
      const double least = workload::capacity(d, healthy(d)).per_s, most = workload::capacity(more, healthy(more)).per_s;
      EXPECT_GE(most, least * (1 - 1e-9)) << name << ", more " << what << ", seed " << seed;
      for (const double share : {0.3, 0.8}) {
        const double before = analysis::latency_at(d, healthy(d), share * least).p99_s, now = analysis::latency_at(more, healthy(more), share * least).p99_s;
        // The tolerance covers the steps of the solver.
        EXPECT_LE(now, before * 1.001) << name << ", more " << what << ", seed " << seed << " at " << share;
      }
    }
  }
}

}  // namespace more_is_never_less_test
}  // namespace nines::scenarios
