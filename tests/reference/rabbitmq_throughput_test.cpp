// The capacity of the profile rabbitmq-4 next to the RabbitMQ blog of 2020-06-21, "Cluster Sizing Case Study": 100 quorum queues with 3 replicas,
// messages of 1 KB, gp2. The machines are taken as m5. The costs are fitted to 7 nodes of 8 vCPUs, so only the other rows test them.
#include <string>

#include <gtest/gtest.h>

#include "sim/run/evaluation.hpp"

namespace nines::scenarios {
namespace rabbitmq_throughput_test {

// Measured divided by predicted.
double share_carried(int nodes, const std::string& type, double measured_per_s) {
  const std::string number = std::to_string(nodes);
  const auto source = Source::open("rabbitmq-three-zones")
                          ->with({{"cluster.brokers", number},
                                  {"cluster.partitions", "100"},
                                  {"cluster.load.size", "1kB"},
                                  {"topology.nodePools.nodes.nodes", number},
                                  {"topology.nodePools.nodes.disk", "{type: gp2, size: 1000Gi}"},
                                  {"machine", type}});
  return measured_per_s / Evaluator().evaluate(source->scenario(), {}).capacity(0);
}

TEST(RabbitMqThroughput, TheCostsAreFittedToOneRow) { EXPECT_NEAR(share_carried(7, "m5.2xlarge", 54'000), 1, 0.02); }

TEST(RabbitMqThroughput, OtherNumbersOfTheSameMachineArePredictedWithinATenth) {
  EXPECT_NEAR(share_carried(5, "m5.2xlarge", 42'000), 1, 0.1);
  EXPECT_NEAR(share_carried(9, "m5.2xlarge", 66'000), 1, 0.1);
}

// A node has one write-ahead log, which the model lacks. The low end of the profile's range comes from these rows.
TEST(RabbitMqThroughput, LargerMachinesCarryLessThanPredictedButStayInTheRange) {
  const double least = embedded_catalogs().profile("rabbitmq-4")->costs.least_carried;
  for (const auto& [nodes, per_s] : {std::pair{3, 36'000.0}, {5, 54'000.0}, {7, 67'000.0}}) {
    const double share = share_carried(nodes, "m5.4xlarge", per_s);
    EXPECT_GE(share, least) << nodes;
    EXPECT_LT(share, 0.8) << nodes;
  }
}

}  // namespace rabbitmq_throughput_test
}  // namespace nines::scenarios
