#include "scenarios/reader/catalog/region_trip.hpp"
#include "sim/commands/explain/client_setting.hpp"
#include "sim/commands/explain/proposals.hpp"

#include <algorithm>
#include <cmath>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "analysis/exact/full_disks.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/replication.hpp"
#include "models/world/consequences.hpp"
#include "models/world/recovery_times.hpp"
#include "scenarios/reader/schema/client_rules.hpp"
#include "scenarios/reader/schema/layout.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "scenarios/reader/translate/disks.hpp"
#include "scenarios/reader/translate/support.hpp"
#include "sim/commands/explain/explain_disks.hpp"
#include "sim/commands/explain/variants.hpp"
#include "sim/run/figures/parts.hpp"
#include "sim/run/figures/pod_alarms.hpp"

namespace nines::scenarios {
namespace {

std::string listed(const std::vector<std::string>& names) {
  std::string list;
  for (const std::string& name : names) list += (list.empty() ? "[" : ", ") + name;
  return list + ']';
}

// Builds the changes that can be tried on one cluster, as settings.
class Changes {
 public:
  Changes(const Scenario& scenario, const world::Options& world, std::size_t cluster, const Catalogs& catalogs)
      : scenario_(scenario), world_(world), catalogs_(catalogs), index_(cluster), cluster_(scenario.clusters[cluster]) {
    for (const NodePool& pool : scenario.topology.pools)
      if (std::find(cluster_.pools.begin(), cluster_.pools.end(), pool.name) != cluster_.pools.end()) pools_.push_back(&pool);
    for (const NodePool* pool : pools_) zones_.insert(pool->occupied.begin(), pool->occupied.end());
    for (const std::string& zone : zones_) regions_.insert(zone.substr(0, zone.find('/')));
    for (const Distances& distances : catalogs.distances)
      if (distances.name == scenario.catalogs.distances) distances_ = &distances;
  }

  std::vector<Improvement> all() {
    add_disks();
    add_pod_settings();
    if (auto step = client_proposal(cluster_)) all_.push_back(std::move(*step));
    if (auto step = reconnect_proposal(cluster_)) all_.push_back(std::move(*step));
    add_tokens();
    if (auto step = on_call_proposal(scenario_)) all_.push_back(std::move(*step));
    if (const std::optional<InSyncProduct>& in_sync = product_of(cluster_).in_sync)
      add_in_sync_rules(in_sync->rules);
    else
      add_detection();
    if (!can_propose_changes(cluster_)) return std::move(all_);
    add_copies();
    add_zones();
    add_layouts();
    add_regions();
    return std::move(all_);
  }

 private:
  void add(std::string what, std::vector<Setting> settings) { all_.push_back({.what = std::move(what), .settings = std::move(settings)}); }
  std::string say(std::string_view text) const { return product_of(cluster_).words.say(text); }
  Setting of_cluster(const char* key, const std::string& value) const { return {.path = cluster_.path + '.' + key, .value = value}; }
  Setting of_pool(const char* key, const std::string& value) const {
    return {.path = "topology.nodePools." + pools_.front()->name + '.' + key, .value = value};
  }

  void add_pod_settings() {
    if (updates_too_fast(scenario_, world_, index_))
      add(say("make updates wait until each {broker} has joined"), {of_cluster("start.readyWhen", "joined"), of_cluster("start.readyAfter", "30s")});
    if (!lacks_volumes(scenario_, cluster_)) return;
    std::vector<Setting> settings;
    for (const NodePool& pool : scenario_.topology.pools)
      if (pool.disk.lifetime) settings.push_back({.path = "topology.nodePools." + pool.name + ".disk.lifetime", .value = "node"});
    add("keep the data on volumes that outlive the pods", std::move(settings));
  }

  void add_tokens() {
    if (!uses_tokens(cluster_)) return;
    if (product_of(cluster_).token_lifetime < 30min)
      add("make tokens valid for 1 h, so that they outlast most outages of the identity provider", {of_cluster("client.tokenLifetime", "1h")});
    for (const Component& one : cluster_.components)
      if (one.spec.name == provider_name && !one.of_management && one.spec.runs == Runs::process && one.spec.replicas == 1)
        add("run a second identity provider, because commands need its tokens", {of_cluster("components.identityProvider.replicas", "2")});
  }

  // Assumption: below a second or a few heartbeats, delays under load that the model lacks would start elections.
  void add_detection() {
    constexpr int heartbeats = 4;
    const raft::Profile& profile = world_.clusters[index_].profile;
    const Duration shorter = std::chrono::duration_cast<std::chrono::milliseconds>(profile.election_timeout / 2);
    if (shorter < 1s || shorter < heartbeats * profile.heartbeat || seconds(shorter) < least_election_timeout(cluster_, world_, index_).seconds)
      return;
    add("halve the election timeout (test this under load first)", {of_cluster("raft.electionTimeout", fmt::format("{}ms", shorter / 1ms))});
    all_.back().kind = Improvement::Kind::timer;
  }

  // Assumption: a shorter session would fence brokers during the usual pauses of a JVM.
  void add_in_sync_rules(const world::InSyncRules& rules) {
    constexpr Duration shortest_session = 4s;
    if (cluster_.replication > 2 && rules.acks == world::Acks::all && rules.min_replicas >= cluster_.replication)
      add("lower min.insync.replicas, so that a broker can stop", {of_cluster("inSync.minReplicas", std::to_string(cluster_.replication - 1))});
    if (rules.session / 2 < shortest_session) return;
    add("fence an unresponsive broker in half the time (test this under load first)",
        {of_cluster("inSync.session", fmt::format("{}ms", rules.session / 2ms)),
         of_cluster("inSync.heartbeat", fmt::format("{}ms", std::max<std::int64_t>(1, rules.heartbeat / 2ms)))});
    all_.back().kind = Improvement::Kind::timer;
  }

  // Ensures that there are at least `brokers` brokers, each on its own node, and that replicas are spread over the zones.
  void spread(int brokers, std::vector<Setting>& settings) const {
    if (cluster_.brokers < brokers) settings.push_back(of_cluster("brokers", std::to_string(brokers)));
    if (pools_.front()->nodes < brokers) settings.push_back(of_pool("nodes", std::to_string(brokers)));
    if (cluster_.spread == Spread::node || (cluster_.spread == Spread::scheduler && cluster_.brokers > brokers))
      settings.push_back(of_cluster("spread", "zone"));
  }

  void add_disks() {
    const auto disks = larger_disks(scenario_, world_, index_);
    if (!disks) return;
    const double gib = disks->gib;
    std::vector<Setting> settings;
    for (const NodePool* pool : pools_)
      if (pool->disk.size_bytes > 0 && static_cast<double>(pool->disk.size_bytes) < gib * 0x1p30)
        settings.push_back({.path = "topology.nodePools." + pool->name + ".disk.size", .value = fmt::format("{:.0f}Gi", gib)});
    add(fmt::format("increase the disks to {:.0f} GiB, so that they take {} to fill up if the exporters stop", gib, analysis::time_said(seconds(disks->lasts))),
        std::move(settings));
  }

  void add_copies() {
    const int copies = cluster_.replication < 3 ? 3 : product_of(cluster_).in_sync ? 4 : 5;
    if (cluster_.replication >= copies) return;
    std::vector<Setting> settings{of_cluster("replication", std::to_string(copies))};
    spread(copies, settings);
    add("keep " +
            std::string(copies == 3   ? "three"
                        : copies == 4 ? "four"
                                      : "five") +
            (product_of(cluster_).is_one_group ? " replicas" : say(" replicas of each {partition}")),
        std::move(settings));
  }

  void add_zones() {
    if (regions_.size() != 1 || cluster_.replication < 3) return;
    if (zones_.size() >= 3) {
      if (cluster_.spread == Spread::node) add(say("spread the replicas of each {partition} across zones"), {of_cluster("spread", "zone")});
      return;
    }
    const std::string& region = *regions_.begin();
    const auto place =
        std::find_if(scenario_.topology.regions.begin(), scenario_.topology.regions.end(), [&](const Region& one) { return one.name == region; });
    std::vector<std::string> names;
    for (const Zone& zone : place->zones) names.push_back(zone.name.substr(zone.name.find('/') + 1));
    std::vector<Setting> settings;
    if (names.size() < 3) {
      for (char letter = 'a'; names.size() < 3; ++letter)
        if (std::find(names.begin(), names.end(), std::string(1, letter)) == names.end()) names.emplace_back(1, letter);
      settings.push_back({.path = "topology.regions." + region + ".zones", .value = listed(names)});
    }
    settings.push_back(of_pool("zones", region + "/*"));
    spread(3, settings);
    add(say("spread the {broker}s over three zones"), std::move(settings));
  }

  // Adds a placement across zones, or other numbers of brokers that fill the zones evenly. add_zones() already tries another spread rule.
  void add_layouts() {
    for (const BetterLayout& layout : better_layouts(scenario_, index_))
      if (layout.is_across_zones)
        add(say("keep the replicas of a {partition} in different zones: ") + product_of(cluster_).zone_setting, settings_of(layout, scenario_, index_));
      else if (layout.brokers == 0 && cluster_.spread == Spread::scheduler)
        add(say("pin each {broker} to a zone"), settings_of(layout, scenario_, index_));
      else if (layout.brokers > 0)
        add("use " + std::to_string(layout.brokers) + (layout.spread ? " pinned" : "") + say(" {broker}s, so that no zone holds too many replicas of a {partition}"),
            settings_of(layout, scenario_, index_));
  }

  // Adds two other regions: the nearest ones whose round trips are listed or can be estimated.
  void add_regions() {
    if (regions_.size() != 1 || distances_ == nullptr || cluster_.replication < 3) return;
    const std::string& home = *regions_.begin();
    std::set<std::string> others;
    for (const Distances::Pair& pair : distances_->pairs)
      if (pair.a == home || pair.b == home) others.insert(pair.a == home ? pair.b : pair.a);
    for (const auto& cloud : catalogs_.prices)
      for (const cost::Region* region : cost::regions_around(*cloud, home))
        if (!region->zones.empty()) others.insert(region->name);
    std::vector<std::pair<Duration, std::string>> near;
    for (const std::string& other : others)
      if (const auto found = trip_between(catalogs_, *distances_, home, other)) near.emplace_back(found->trip.p50, other);
    std::sort(near.begin(), near.end());
    const auto is_known = [&](const std::string& a, const std::string& b) { return trip_between(catalogs_, *distances_, a, b).has_value(); };
    // The nearest two regions whose distance from each other is known too.
    const std::string *second = nullptr, *third = nullptr;
    for (std::size_t far = 1; far < near.size() && third == nullptr; ++far)
      for (std::size_t i = 0; i < far && third == nullptr; ++i)
        if (is_known(near[i].second, near[far].second)) second = &near[i].second, third = &near[far].second;
    if (third == nullptr) return;
    std::vector<std::string> regions, zones;
    for (const std::string& region : {home, *second, *third}) {
      regions.push_back("{name: " + region + ", zones: [a]}");
      zones.push_back(region + "/a");
    }
    std::vector<Setting> settings{{.path = "topology.regions", .value = listed(regions)}, of_pool("zones", listed(zones))};
    spread(3, settings);
    if (product_of(cluster_).in_sync)  // The default socket buffers would throttle the replication between regions.
      for (const char* buffer : {"inSync.receiveBuffer", "inSync.sendBuffer"}) settings.push_back(of_cluster(buffer, "0B"));
    add(say("spread the {broker}s over three regions by adding ") + *second + " and " + *third + " (this increases latency)", std::move(settings));
  }

  const Scenario& scenario_;
  const world::Options& world_;
  const Catalogs& catalogs_;
  std::size_t index_;
  const Cluster& cluster_;
  std::vector<const NodePool*> pools_;
  std::set<std::string> zones_, regions_;  // Where the cluster has nodes.
  const Distances* distances_ = nullptr;
  std::vector<Improvement> all_;
};

}  // namespace

std::optional<Improvement> on_call_proposal(const Scenario& scenario) {
  const std::string always = Operations{}.coverage;
  if (!scenario.operations || scenario.operations->coverage == always) return std::nullopt;
  return Improvement{.what = "keep operators on call around the clock", .settings = {{"operations.coverage", always}}, .kind = Improvement::Kind::staff};
}

bool can_propose_changes(const Cluster& cluster) { return cluster.pools.size() == 1 && cluster.placement == Placement::round_robin; }

std::vector<Improvement> proposals_for(const Scenario& scenario, const world::Options& world, std::size_t cluster, const Catalogs& catalogs) {
  return Changes(scenario, world, cluster, catalogs).all();
}

}  // namespace nines::scenarios
