#include "scenarios/reader/translate/kafka/socket_limits.hpp"

#include <algorithm>
#include <map>
#include <optional>

#include "models/topology/delay.hpp"
#include "scenarios/reader/catalog/hardware.hpp"
#include "scenarios/reader/schema/product_rules.hpp"

namespace nines::scenarios {

// A connection carries one buffer in each round trip; see tests/real/kafka.
void limit_links_by_sockets(const Cluster& cluster, workload::Deployment& deployment) {
  constexpr double least_round_trip_s = 0.003;  // Nothing was measured on shorter links.
  const std::optional<InSyncProduct>& product = product_of(cluster).in_sync;
  if (!product) return;
  const double buffer_bytes = lower_limit(static_cast<double>(product->receive_buffer_bytes),
                                          static_cast<double>(product->send_buffer_bytes));
  const std::size_t brokers = deployment.machine_of.size();
  std::map<std::size_t, int> fetched;  // The partitions of each link. Each has one fetcher.
  for (const workload::Partition& partition : deployment.partitions)
    for (const std::uint16_t follower : partition.brokers)
      ++fetched[partition.brokers.front() * brokers + follower];
  for (std::size_t index = 0; index < deployment.links.size(); ++index) {
    topology::LinkLaw& link = deployment.links[index];
    const double round_trip_s = 2 * topology::mean_delay_s(link);
    if (round_trip_s < least_round_trip_s) continue;
    const int connections = std::clamp(fetched[index], 1, product->fetchers);
    link.bandwidth_bytes_per_s =
        lower_limit(link.bandwidth_bytes_per_s, connections * buffer_bytes / round_trip_s);
  }
}

}  // namespace nines::scenarios
