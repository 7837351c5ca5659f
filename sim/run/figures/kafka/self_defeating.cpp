#include "sim/run/figures/kafka/self_defeating.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"
#include "models/workload/capacity.hpp"
#include "models/world/consequences.hpp"
#include "scenarios/reader/schema/client_rules.hpp"
#include "scenarios/reader/schema/kafka/topics.hpp"
#include "scenarios/reader/schema/layout.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "scenarios/reader/translate/unread_alarms.hpp"

namespace nines::scenarios {
namespace {

struct InSyncDesign {
  const Cluster& cluster;
  const world::InSyncRules& rules;
  const topology::Topology& places;
  std::vector<world::PartitionCounts> without_zone{};  // For each zone that holds replicas.
  double carried_per_s = 0,
         unbuffered_per_s =
             0;  // With its socket buffers and with those of Linux. 0 unless replication is a near limit.
};

// The first topic with a flaw, and the start of a sentence that names it. That is empty if the cluster names no topics.
template <class HasFlaw>
std::optional<std::pair<Topic, std::string>> flawed_topics(const Cluster& cluster, const HasFlaw& has_flaw) {
  std::vector<Topic> all = topics_of(cluster);
  std::erase_if(all, std::not_fn(has_flaw));
  if (all.empty()) return std::nullopt;
  if (all.front().name.empty() && all.front().partitions == cluster.partitions)
    return std::pair(all.front(), "");
  const std::string more = all.size() > 1 ? fmt::format(" and {} more", all.size() - 1) : "";
  return std::pair(all.front(), analysis::capitalized(topic_said(all.front())) + more + ": ");
}

std::optional<Wording> one_replica(const InSyncDesign& design) {
  const auto flawed =
      flawed_topics(design.cluster, [](const Topic& topic) { return topic.replication == 1; });
  if (!flawed) return std::nullopt;
  return flawed->second + (flawed->second.empty() ? "With" : "with") +
         " one replica, every restart of a broker stops its partitions, and a lost disk loses them." +
         as_detail(" Use 3 replicas and min.insync.replicas=2.");
}

std::optional<Wording> minimum_of_all(const InSyncDesign& design) {
  const auto flawed = flawed_topics(
      design.cluster, [](const Topic& topic) { return topic.replication > 1 && topic.tolerated() == 0; });
  if (!flawed) return std::nullopt;
  const int replicas = flawed->first.replication;
  return fmt::format(
             "{}min.insync.replicas equals the {} replicas, so every restart of a broker stops the {} of its "
             "partitions.",
             flawed->second, replicas, design.rules.acks == world::Acks::all ? "producers" : "consumers") +
         as_detail(replicas == 2 ? " Use 3 replicas." : fmt::format(" Set it to {}.", replicas - 1));
}

std::optional<Wording> fragile_offsets(const InSyncDesign& design) {
  const auto offsets = std::ranges::find_if(design.cluster.topics, &Topic::holds_offsets);
  if (offsets == design.cluster.topics.end() || offsets->tolerated() > 0) return std::nullopt;
  return "The offsets topic needs all of its replicas, so every restart of a broker stops consumer groups." +
         as_detail(" Give it 3 replicas and min.insync.replicas=2.");
}

std::optional<Wording> small_buffers(const InSyncDesign& design) {
  constexpr double worth_an_alarm = 2;
  if (design.unbuffered_per_s < worth_an_alarm * design.carried_per_s || design.carried_per_s <= 0)
    return std::nullopt;
  const double bytes = command_bytes_of(design.cluster);
  return fmt::format("Over this distance, socket buffers limit replication to {}.",
                     analysis::carried_said(design.carried_per_s, bytes)) +
         as_detail(" For " + analysis::carried_said(design.unbuffered_per_s, bytes) +
                   ", set replica.socket.receive.buffer.bytes=-1 and socket.send.buffer.bytes=-1.");
}

void put_capacities(const Scenario& scenario, const world::Options& world, std::size_t index,
                    InSyncDesign& design) {
  const auto capacity_of = [&](const Scenario& tried) {
    const workload::Deployment deployment = deployment_of(tried, world, index);
    return workload::capacity(deployment, workload::healthy(deployment));
  };
  if (design.cluster.load.kind == Load::Kind::none) return;
  const workload::Capacity capacity = capacity_of(scenario);
  constexpr double ample = 10;
  const bool is_ample = !design.cluster.load.is_assumed && capacity.per_s > ample * demand_of(design.cluster);
  if (is_ample || capacity.binding.resource != workload::Resource::replication_window) return;
  Product product = product_of(design.cluster);
  product.in_sync.value().receive_buffer_bytes = product.in_sync.value().send_buffer_bytes = 0;
  Scenario unbuffered = scenario;
  unbuffered.clusters[index].product = std::make_shared<const Product>(std::move(product));
  design.carried_per_s = capacity.per_s;
  design.unbuffered_per_s = capacity_of(unbuffered).per_s;
}

std::optional<Wording> too_few_racks(const InSyncDesign& design) {
  const Cluster& cluster = design.cluster;
  if (design.without_zone.size() != 2 || is_placed_at_random(cluster) ||
      design.rules.min_replicas >= cluster.replication)
    return std::nullopt;
  std::uint32_t stopped = 0;
  for (const world::PartitionCounts& counts : design.without_zone)
    stopped = std::max(stopped, counts.no_quorum - counts.without_controllers);
  if (stopped == 0 || lacks_pinning(cluster, design.places))
    return std::nullopt;  // Another alarm is about pinning.
  return fmt::format(
             "The {} replicas are in only two racks. If one rack fails, {} of {} partitions fall below "
             "min.insync.replicas.",
             cluster.replication, stopped, cluster.partitions) +
         as_detail(fmt::format(" Use a third zone, or {} replicas.", 2 * design.rules.min_replicas));
}

// If racks alone would let it survive every zone, another alarm says so.
std::optional<Wording> no_racks(const InSyncDesign& design) {
  const Cluster& cluster = design.cluster;
  if (design.without_zone.size() < 2 || cluster.replication == 1 || !is_placed_at_random(cluster) ||
      lacks_pinning(cluster, design.places))
    return std::nullopt;
  return "Without broker.rack, replicas are placed without regard to zones." +
         as_detail(" Set it" + as_hint(", then write 'placement: across-zones'") + ".");
}

std::optional<Wording> controllers_in_one_zone(const InSyncDesign& design) {
  const auto only_lacks_controllers = [](const world::PartitionCounts& counts) {
    return counts.without_controllers > 0;
  };
  if (std::ranges::none_of(design.without_zone, only_lacks_controllers)) return std::nullopt;
  return "The controllers lose their quorum if one zone fails. Then even partitions with enough replicas "
         "elsewhere stop." +
         as_detail(" Spread the controllers over three zones.");
}

// The simulation has no late heartbeat or answer, so the figures that these two affect are withheld.
std::optional<Wording> short_session(const InSyncDesign& design) {
  if (design.rules.session >= 2 * design.rules.heartbeat) return std::nullopt;
  return "One lost heartbeat fences a healthy broker." +
         as_detail(" Make broker.session.timeout.ms at least twice broker.heartbeat.interval.ms.");
}

std::optional<Wording> short_requests(const InSyncDesign& design) {
  constexpr Duration usual_pause = 1s;  // An assumption.
  if (client_rules_of(design.cluster).keep_alive.most >= usual_pause) return std::nullopt;
  return "With a request.timeout.ms below 1000, producers also give up on healthy brokers.";
}

struct SelfDefeat {
  const char* subject;  // Result files store the subjects, so they must not be renamed.
  std::optional<Wording> (*sentence)(const InSyncDesign&);
};

constexpr std::array self_defeats{SelfDefeat{"one_replica", one_replica},
                                  SelfDefeat{"minimum", minimum_of_all},
                                  SelfDefeat{"two_racks", too_few_racks},
                                  SelfDefeat{"no_racks", no_racks},
                                  SelfDefeat{"controllers", controllers_in_one_zone},
                                  SelfDefeat{short_session_subject, short_session},
                                  SelfDefeat{short_requests_subject, short_requests},
                                  SelfDefeat{"offsets", fragile_offsets},
                                  SelfDefeat{"buffers", small_buffers}};

}  // namespace

std::vector<analysis::Alarm> self_defeating_alarms(const Scenario& scenario, const world::Options& world) {
  std::vector<analysis::Alarm> alarms;
  for (std::size_t c = 0; c < scenario.clusters.size(); ++c) {
    const std::optional<world::InSync>& in_sync = world.clusters[c].in_sync;
    if (!in_sync) continue;
    InSyncDesign design{scenario.clusters[c], in_sync->rules, world.topology};
    put_capacities(scenario, world, c, design);
    const world::Consequences consequences(world, c);
    for (std::uint32_t zone = 0; zone < world.topology.zones.size(); ++zone)
      if (const auto counts = consequences.without(consequences.inside(failure::Scope::zone, zone));
          counts.affected() > 0)
        design.without_zone.push_back(counts);
    const std::string prefix =
        scenario.clusters.size() > 1 ? analysis::plain(design.cluster.name) + ": " : "";
    for (const SelfDefeat& rule : self_defeats)
      if (const auto sentence = rule.sentence(design))
        alarms.push_back(unless_unread(analysis::Alarm{analysis::Alarm::Kind::self_defeating,
                                                       design.cluster.name,
                                                       prefix + *sentence,
                                                       {rule.subject}},
                                       scenario));
  }
  return alarms;
}

}  // namespace nines::scenarios
