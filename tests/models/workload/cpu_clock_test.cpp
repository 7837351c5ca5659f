#include "models/workload/detail/cpu_clock.hpp"

#include <gtest/gtest.h>

#include "sim/engine/requests/pipeline_stations.hpp"

namespace nines::workload {
namespace cpu_clock_test {

TEST(CpuClock, AJobRunsSlowlyOnlyDuringTheFault) {
  Cores cores(1, 1);
  cores.clock.set_speed(Instant{10s}, 0.25);
  cores.clock.set_speed(Instant{18s}, 1);
  EXPECT_EQ(cores.serve(Instant{1s}, 2), Instant{3s});
  EXPECT_EQ(cores.serve(Instant{9s}, 2), Instant{14s});
  EXPECT_EQ(cores.serve(Instant{11s}, 5), Instant{22s});  // It waits until 14 s, and has done 1 s of work at 18 s.
  EXPECT_EQ(cores.serve(Instant{30s}, 1), Instant{31s});
}

}  // namespace cpu_clock_test
}  // namespace nines::workload
