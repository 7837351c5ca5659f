#include "models/world/clients/read_outages.hpp"

#include <algorithm>
#include <iterator>

#include "models/world/clients/requests.hpp"

namespace nines::world {

namespace {

bool needs_components(const services::Expression& expression) {
  return expression.kind == services::Expression::Kind::component ||
         std::ranges::any_of(expression.parts, needs_components);
}

}  // namespace

// Each time without reads counts as an outage of its cluster's first partition.
void put_read_outages(const Options& options, const services::Watch& watch,
                      const std::vector<failure::Change>& changes,
                      std::span<const services::ClusterDown> lockouts, const Record& record,
                      std::vector<services::CapabilityOutage>& all) {
  if (std::ranges::none_of(options.services.capabilities, &services::Capability::reads)) return;
  std::vector<services::PartitionDown> downs;
  downs.reserve(record.read_outages.size());
  for (const Lockout& outage : record.read_outages)
    downs.push_back({first_partition_of(options, outage.cluster), outage.start, outage.end, outage.mode});
  const auto reads = [&](const services::CapabilityOutage& outage) {
    return options.services.capabilities[outage.capability].reads;
  };
  std::erase_if(all, reads);
  // Faults reach a capability only through its components and partitions.
  const auto needs_faults = [](const services::Capability& one) {
    return one.reads && needs_components(one.works);
  };
  const bool has_faults = std::ranges::any_of(options.services.capabilities, needs_faults);
  const std::span<const failure::Change> faults(changes.data(), has_faults ? changes.size() : 0);
  std::ranges::copy_if(watch.outages(faults, {}, downs, Instant{} + record.horizon, lockouts),
                       std::back_inserter(all), reads);
  std::ranges::stable_sort(all, {}, &services::CapabilityOutage::capability);
}

}  // namespace nines::world
