#include "scenarios/reader/schema/resolve/no_effect.hpp"

#include <algorithm>
#include <initializer_list>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "scenarios/reader/schema/client_rules.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/schema/resolve/evictions.hpp"
#include "scenarios/reader/schema/resolve/machines.hpp"
#include "scenarios/reader/schema/resolve/platform_procedures.hpp"
#include "scenarios/reader/schema/writes.hpp"

namespace nines::scenarios {
namespace {

// A key of the file, which the user may or may not have written.
class WrittenKey {
 public:
  WrittenKey(const Node& root, Context& context) : node_(&root), context_(&context) {}

  WrittenKey operator[](std::string_view key) const {
    WrittenKey below = *this;
    below.node_ = nullptr;
    if (node_ == nullptr) return below;
    for (const Node::Entry& entry : node_->entries) {
      if (entry.key != key) continue;
      below.node_ = &entry.value;
      below.place_ = &entry.place;
      below.path_ = path_.empty() ? entry.key : fmt::format("{}.{}", path_, key);
    }
    return below;
  }
  bool is_given() const { return node_ != nullptr; }
  std::vector<std::string> keys() const {
    std::vector<std::string> all;
    if (node_ != nullptr)
      for (const Node::Entry& entry : node_->entries) all.push_back(entry.key);
    return all;
  }

  // Warns if the key is written. `why` completes "has no effect".
  void has_no_effect(std::string_view why) const {
    if (node_ != nullptr && place_ != nullptr) context_->warning(*place_, fmt::format("'{}' has no effect {}", path_, why));
  }
  void have_no_effect(std::initializer_list<const char*> keys, std::string_view why) const {
    for (const char* key : keys) (*this)[key].has_no_effect(why);
  }

 private:
  const Node* node_;
  Context* context_;
  const Place* place_ = nullptr;
  std::string path_;
};

template <class Range, class Test>
bool holds_for_any(const Range& range, Test test) {
  return std::any_of(range.begin(), range.end(), test);
}

// Whether a random, scripted or recorded fault has this effect.
bool can_happen(const Scenario& scenario, failure::Effect effect) {
  // A stop that ends the holder of the data is still a stop, and it also loses the disks.
  const auto includes = [&](failure::Effect other) {
    const failure::Effect stop = traits(other).planned ? failure::Effect::planned_stop : failure::Effect::stop;
    return other == effect || (traits(other).ends_holder && (effect == stop || effect == failure::Effect::replace));
  };
  const auto is_scripted = [&](const failure::ScriptedFault& fault) { return includes(failure::effect_of(fault, scenario.faults)); };
  return holds_for_any(scenario.faults, [&](const failure::Mode& mode) { return includes(mode.effect); }) || holds_for_any(scenario.script, is_scripted) ||
         holds_for_any(scenario.incidents, [&](const Incident& incident) { return holds_for_any(incident.script, is_scripted); }) ||
         (scenario.trace && scenario.trace->effect == effect);
}

template <class Test>
bool has_component(const Scenario& scenario, Test test) {
  return holds_for_any(scenario.clusters, [&](const Cluster& cluster) { return holds_for_any(cluster.components, test); }) ||
         (scenario.management && holds_for_any(scenario.management->components, test));
}

void review_costs_without_prices(const WrittenKey& file, const Scenario& scenario) {
  constexpr const char* why = "without prices: catalogs.prices is none";
  if (!has_component(scenario, [](const Component& one) { return one.spec.runs == Runs::process; }))
    file["operations"]["platform"].has_no_effect(why);
  for (const NodePool& pool : scenario.topology.pools) file["topology"]["nodePools"][pool.name]["price"].has_no_effect(why);
  for (const OwnMachine& own : scenario.topology.machines)
    if (holds_for_any(scenario.topology.pools, [&](const NodePool& pool) { return pool.type == own.type.name; }))
      file["topology"]["machines"][own.type.name]["price"].has_no_effect(why);
  const WrittenKey costs = file["costs"];
  std::set<std::string> effective;
  if (!spot_pools(scenario).empty()) effective.insert({"purchase", "pools"});
  if (file["operations"]["backup"].is_given() && costs["backups"]["size"].is_given()) effective.insert("backups");
  if (file["operations"]["downtimeCost"].is_given() && !scenario.costs.priced_in.empty()) effective.insert({"currency", "exchange", "convertTo"});
  const auto is_sized = [](const Cluster& one) { return one.storage.cores > 0 || one.storage.iops > 0; };
  if (costs["secondaryStorage"].is_given() && holds_for_any(scenario.clusters, is_sized)) effective.insert("secondaryStorage");
  if (effective.empty()) return costs.has_no_effect(why);
  for (const std::string& key : costs.keys())
    if (!effective.contains(key)) costs[key].has_no_effect(why);
}

void review_costs(const WrittenKey& costs, const Scenario& scenario) {
  if (scenario.operations && scenario.operations->platform != "kubernetes")
    costs["kubernetesFee"].has_no_effect("unless operations.platform is kubernetes");
  if (scenario.topology.regions.size() == 1) costs["interconnect"].has_no_effect("with one region");
  if (costs["staff"]["engineers"].is_given()) costs["staff"]["onCallShare"].has_no_effect("if the number of engineers is given");
  if (scenario.costs.traffic.log)
    costs["traffic"]["meanLoad"].has_no_effect("because traffic.log is given");
  else if (!holds_for_any(scenario.clusters, [](const Cluster& one) { return one.load.kind != Load::Kind::none; }))
    costs["traffic"]["meanLoad"].has_no_effect("without a load");
  const auto is_rented = [&](const NodePool& pool) {
    return !pool.month && cost::find_hardware(*scenario.prices, pool.type, scenario.topology.regions.front().name) == nullptr;
  };
  if (!holds_for_any(scenario.topology.pools, is_rented) && spot_pools(scenario).empty())
    costs.have_no_effect({"purchase", "pools"}, "because the machines are owned or have prices of their own");
  else if (scenario.costs.pools.size() == scenario.topology.pools.size() && !costs["secondaryStorage"]["type"].is_given())
    costs["purchase"].has_no_effect("because costs.pools overrides it for every pool");
}

void review_standby(const WrittenKey& written, const Standby& standby, const Scenario& scenario) {
  const auto loses_site = [](const failure::Mode& mode) {
    return loses(mode, failure::Scope::zone) || loses(mode, failure::Scope::region) || loses(mode, failure::Scope::cluster);
  };
  const auto stops_site = [](const failure::Mode& mode) {
    return traits(mode.effect).crashes() && !traits(mode.effect).destroys() && (mode.scope == failure::Scope::zone || mode.scope == failure::Scope::region);
  };
  if (standby.kind != Standby::Kind::hot) {
    for (const char* key : {"behind", "movesAfter"}) written[key].has_no_effect("unless the standby is hot");
    if (!holds_for_any(scenario.faults, loses_site)) written.has_no_effect("on uptime: no failure mode destroys a zone or a region");
  } else if (!holds_for_any(scenario.faults, stops_site)) {
    written["movesAfter"].has_no_effect("on uptime: no failure mode stops a zone or a region for a while");
  }
  if (!holds_for_any(scenario.clusters, [](const Cluster& one) { return one.exports(); }))
    written["storage"].has_no_effect("without a secondary storage");
}

void review_operations(const WrittenKey& written, const Operations& operations, const Scenario& scenario) {
  const bool needs_people = holds_for_any(scenario.clusters, [](const Cluster& one) { return one.start.costs.is_sealed(); }) || operations.failover ||
                            operations.backup || operations.standby || operations.last_replica ||
                            holds_for_any(scenario.faults, [](const failure::Mode& mode) { return mode.repair.people; });
  if (operations.coverage != "24x7" && !needs_people)
    written["coverage"].has_no_effect("on uptime: only a failover, a backup, a standby and faults with 'repair: people' depend on the on-call hours");
  const auto scripts_work = [](const auto& owner) {
    return holds_for_any(owner.script, [](const failure::ScriptedFault& fault) { return traits(failure::effect_named(fault.mode)).planned; });
  };
  if (!operations.downtime_cost_per_h) written.have_no_effect({"businessHours", "maintenanceWindow"}, "without operations.downtimeCost");
  if (operations.max_unavailable == 0) written["budgets"].has_no_effect("without operations.maxUnavailable");
  if (!scripts_work(scenario) && !holds_for_any(scenario.incidents, scripts_work) && !can_happen(scenario, failure::Effect::planned_stop))
    written["maxUnavailable"].has_no_effect("without planned work: no failure mode has the effect planned-stop");
  else if (!scripts_work(scenario) && !holds_for_any(scenario.incidents, scripts_work) && written["upgrades"].is_given() &&
           !holds_for_any(scenario.faults, [](const failure::Mode& mode) { return traits(mode.effect).planned && !mode.rollout; }))
    written["maxUnavailable"].has_no_effect("because rolling updates do not wait for it, and there is no other planned work");
  else if (!holds_for_any(scenario.clusters, [&](const Cluster& one) { return one.brokers > operations.max_unavailable; }))
    written["maxUnavailable"].has_no_effect("because it allows all brokers to be down");
  if (!holds_for_any(scenario.clusters, [](const Cluster& one) { return one.replication > 1 && one.profile.rebalance != raft::Rebalance::none; }))
    written["rebalance"].has_no_effect("with one replica, or if raft.rebalance is none");
  else if (operations.rebalance != RebalanceWhen::never &&
           !holds_for_any(scenario.clusters, [](const Cluster& one) { return product_of(one).balances_every == 0ns; }))
    written["rebalance"].has_no_effect("because the product's own balancer moves the leaders back; 'never' switches that off");
  if (operations.standby) review_standby(written["standby"], *operations.standby, scenario);
  if (!can_happen(scenario, failure::Effect::replace) && !can_happen(scenario, failure::Effect::corrupt))
    written["backup"].has_no_effect("on uptime or data loss: no fault destroys a disk");
}

void review_procedures(const WrittenKey& file, const Scenario& scenario) {
  const WrittenKey written = file["operations"];
  if (!can_happen(scenario, failure::Effect::replace) && !can_happen(scenario, failure::Effect::corrupt))
    written["lastReplica"].has_no_effect("on uptime or data loss: no fault destroys a disk");
  else if (!holds_for_any(scenario.clusters, [](const Cluster& one) { return one.replication > 2; }))
    written["lastReplica"].has_no_effect("with fewer than three replicas: none survives the loss of a majority");
  if (!holds_for_any(scenario.clusters, [](const Cluster& one) { return one.brokers > 1; }))
    written["upgrades"].have_no_effect({"by", "pause"}, "with one broker");
  const bool replaces = holds_for_any(scenario.faults, [](const failure::Mode& mode) { return mode.replacement.has_value(); });
  if (!replaces)
    written["nodeReplacement"].has_no_effect("without a failure mode 'node-replacement' that stops single nodes");
  else if (!holds_for_any(scenario.faults, [](const failure::Mode& mode) { return mode.replacement && mode.effect == failure::Effect::stop; }))
    written["nodeReplacement"]["detach"].has_no_effect("because the disks are lost with the node");
  if (holds_for_any(scenario.faults, [](const failure::Mode& mode) { return mode.replacement && mode.replacement->shortages_per_s <= 0; }))
    written["nodeReplacement"]["shortageDuration"].has_no_effect("while shortageRate is 0");
  std::vector<WrittenKey> sections{file["faults"]};
  for (const NodePool& pool : scenario.topology.pools) sections.push_back(file["topology"]["nodePools"][pool.name]["faults"]);
  const bool waits_for_disks =
      holds_for_any(scenario.clusters, [](const Cluster& one) { return product_of(one).write_rule().is_majority() && one.profile.flush.delay == 0ns; });
  for (const failure::Mode& mode : scenario.faults)
    if (mode.effect == failure::Effect::slow_disk && !waits_for_disks)
      file["faults"][mode.name]["extraDelay"].has_no_effect(
          "on requests, because writes wait for no fsync; real ones stall when the page cache is full");
  for (const WrittenKey& faults : sections) {
    if (written["upgrades"].is_given()) faults[upgrade_mode].has_no_effect("because operations.upgrades replaces it");
    if (replaces) faults[replacement_mode].have_no_effect({"duration", "durationRange", "repair"}, "because operations.nodeReplacement replaces it");
  }
}

void review_raft(const WrittenKey& raft, const Cluster& cluster, const Scenario& scenario) {
  const raft::Profile& profile = cluster.profile;
  if (profile.timeout_law != raft::TimeoutLaw::uniform) raft["electionTimeoutMax"].has_no_effect("on elections unless timeoutLaw is uniform");
  if (profile.pre_vote == raft::PreVote::off) raft.have_no_effect({"preVoteTimeout", "leaderGrantsPreVotes"}, "while preVote is off");
  if (profile.check_quorum.window == 0ns) raft["checkQuorumInterval"].has_no_effect("while checkQuorumWindow is 0");
  if (profile.detector.interval == 0ns) raft["detectorSilence"].has_no_effect("while detectorInterval is 0");
  if (!profile.short_wait.after_close && !profile.short_wait.after_start && profile.after_refusal != raft::AfterRefusal::hurries)
    raft.have_no_effect({"shortWaitMin", "shortWaitMax"}, "without hurriesAfterClose, hurriesAfterStart or 'afterRefusal: hurries'");
  if (!profile.transfer_on_stop && profile.rebalance != raft::Rebalance::transfer)
    raft["transferTimeout"].has_no_effect("without transferOnStop or 'rebalance: transfer'");
  if (!can_happen(scenario, failure::Effect::planned_stop)) raft["transferOnStop"].has_no_effect("unless a fault has the effect planned-stop");
  if (!can_happen(scenario, failure::Effect::hung_disk) && !can_happen(scenario, failure::Effect::slow_disk))
    raft["hungDiskStopsHeartbeats"].has_no_effect("unless a fault has the effect hung-disk or slow-disk");
  const bool corrupts = can_happen(scenario, failure::Effect::corrupt);
  const bool catches_up = cluster.start.costs.is_added && cluster.load.appends_per_s > 0;
  if (!corrupts && !catches_up)
    raft.have_no_effect({"snapshotPeriod", "snapshotEntries"}, "unless starts under a load are added to faults, or a fault has the effect corrupt");
  if (scenario.operations && (scenario.operations->failover || scenario.operations->last_replica)) return;
  if (changes_members(scenario, cluster)) return;
  const bool loses_disks = corrupts || can_happen(scenario, failure::Effect::replace);
  if (!loses_disks || (profile.match_may_fall && !(scenario.operations && (scenario.operations->backup || scenario.operations->standby))))
    raft.have_no_effect({"membership", "configurationCounts"},
                        "while nothing changes the members, as operations.failover or operations.lastReplica do");
  if (loses_disks) return;
  raft.have_no_effect({"snapshotOnDemand", "snapshotTimeout"},
                      "because the messages of a snapshot are simulated only after a lost disk or a failover");
  if (catches_up) return;
  raft.have_no_effect({"snapshotKeep", "snapshotPrefer", "snapshotChunk"}, "because snapshots are sent only after a lost disk or a failover");
}

// Whether a request or a heap is compared with the limit "cpu" or "memory".
bool is_checked_limit(const WrittenKey& resources, std::string_view limit) {
  return resources["requests"][limit].is_given() || (limit == "memory" && resources["heap"].is_given());
}

void review_components(const WrittenKey& written, const std::vector<Component>& components) {
  for (const Component& component : components) {
    const WrittenKey one = written[component.spec.name];
    const bool is_storage = component.spec.name == "secondaryStorage";
    const bool has_pods = !component.of_management && component.spec.runs == Runs::process;
    const WrittenKey resources = one["resources"];
    if (component.spec.name != "connectors") one["inbound"].has_no_effect("because only Connectors have inbound connectors");
    if (!is_storage) {
      one["capacity"].has_no_effect("because only the secondary storage has a capacity");
      one["persistent"].has_no_effect("because only the volumes of the secondary storage are checked");
      one["replicated"].has_no_effect("because only the secondary storage has indices");
    }
    for (const char* key : {"cpu", "memory"}) {
      if (has_pods && is_checked_limit(resources, key)) continue;
      if (!is_storage)
        resources[key].has_no_effect("on the throughput; to check that the pods fit, use resources.requests");
      else if (key == std::string_view("memory"))
        resources[key].has_no_effect("on the capacity of the secondary storage, which follows from its CPU and disks");
    }
    if (!has_pods) {
      resources.have_no_effect({"requests", "heap"}, "because the component has no processes of its own in this cluster");
      if (is_storage) one.have_no_effect({"persistent", "replicated"}, "because the component has no processes of its own in this cluster");
    } else if (component.memory_limit_bytes == 0) {
      resources["heap"].has_no_effect("without a limit under resources.memory");
    }
    if (component.of_management || component.spec.runs == Runs::external) {
      const bool has_sized_nodes = is_storage && one["resources"].is_given();
      if (!has_sized_nodes) one["replicas"].has_no_effect("because the component runs outside this cluster");
      one["nodePool"].has_no_effect("because the component runs outside this cluster");
    } else if (component.spec.runs == Runs::brokers) {
      one["nodePool"].has_no_effect("because the component runs in the brokers");
    }
  }
}

// Requests count only on machines of a known size, and a reserve only if something is requested.
void review_requests(const WrittenKey& file, const Scenario& scenario) {
  const auto is_sized = [&](const std::string& name) {
    return holds_for_any(scenario.topology.pools,
                         [&](const NodePool& pool) { return pool.name == name && (has_known_cores(pool) || pool.machine.memory_bytes > 0); });
  };
  bool is_checked = false;
  const auto review = [&](const WrittenKey& owner, const Resources& request, bool is_on_sized_nodes) {
    const auto has_limit = [&](const char* key) { return owner["resources"][key].is_given() && owner["resources"]["requests"][key].is_given(); };
    if (!is_on_sized_nodes && !has_limit("cpu") && !has_limit("memory"))
      owner["resources"]["requests"].has_no_effect("because the size of the nodes is unknown: give their pool a type, or cores and memory");
    is_checked = is_checked || (is_on_sized_nodes && request != Resources{});
  };
  const auto review_all = [&](const WrittenKey& owner, const std::vector<Component>& components) {
    for (const Component& one : components)
      if (one.spec.runs == Runs::process && !one.of_management) review(owner["components"][one.spec.name], one.spec.request, is_sized(one.node_pool));
  };
  for (const Cluster& cluster : scenario.clusters) {
    const WrittenKey written = file["cluster"].is_given() ? file["cluster"] : file["clusters"][cluster.name];
    review(written, cluster.request, holds_for_any(cluster.pools, is_sized));
    review_all(written, cluster.components);
  }
  if (scenario.management) review_all(file["management"], scenario.management->components);
  if (!is_checked) file["operations"]["reserved"].has_no_effect("because nothing has resources.requests on nodes of a known size");
}

void review_start(const WrittenKey& written, const Cluster& cluster, const Scenario& scenario) {
  const BrokerStart& start = cluster.start;
  const raft::Snapshots& snapshots = cluster.profile.snapshots;
  const bool has_probe = start.probe > 0ns, has_load = cluster.load.appends_per_s > 0;
  const bool has_snapshots = has_load && (snapshots.period > 0ns || snapshots.entries > 0), misses_snapshots = has_snapshots && cluster.replication > 1;
  const bool sends_snapshots = misses_snapshots && !start.costs.sends_missed;
  const char* why = start.costs.is_added ? "because no log or snapshot is sent or replayed" : "because starts are not added to faults: see start.addToFaults";
  const bool is_used = start.costs.is_added || has_probe;
  const bool fills_disks = can_happen(scenario, failure::Effect::replace) || can_happen(scenario, failure::Effect::corrupt) ||
                           (scenario.operations && scenario.operations->failover);
  if (cluster.brokers == 1)
    written.have_no_effect({"readyAfter", "readyWhen"}, "with one broker");
  else if (!can_happen(scenario, failure::Effect::planned_stop))
    written.have_no_effect({"readyAfter", "readyWhen"}, "without planned work");
  if (!has_probe) written["process"].has_no_effect("without start.probe");
  if (!start.costs.is_sealed())
    written.have_no_effect({"unseal", "callOut"}, start.costs.is_added ? "because no process waits to be unsealed by hand" : why);
  if (!is_used) written["open"].has_no_effect(why);
  if (!start.costs.is_added || !has_snapshots) written["replay"].has_no_effect(why);
  if (cluster.replication == 1 || (!fills_disks && !(is_used && has_load))) written.have_no_effect({"transfer", "transferWindow"}, why);
  if (!start.costs.is_added || cluster.replication < 3) written["connect"].has_no_effect(why);
  if (cluster.replication == 1 || !has_load || (!fills_disks && !is_used)) written["transferEntry"].has_no_effect(why);
  if (!is_used || !misses_snapshots) written["sendsMissed"].has_no_effect(why);
  if (!is_used || !sends_snapshots) written["restore"].has_no_effect(why);
  if (!start.costs.is_added || !sends_snapshots)
    written["keepsLog"].has_no_effect(why);
  else if (!start.is_state_given)
    written["keepsLog"].has_no_effect("unless the state is given, because an assumed size raises no alarm");
  if (!start.costs.is_added || !has_load)
    written["minSnapshotInterval"].has_no_effect(why);
  else if (snapshots.entries == 0)
    written["minSnapshotInterval"].has_no_effect("unless snapshots are taken by entries");
}

void review_storage(const WrittenKey& written, const Cluster& cluster) {
  const WrittenKey service = written["service"], storage = written["components"]["secondaryStorage"];
  if (!cluster.exports()) return service.have_no_effect({"storage", "optimize"}, "without a secondary storage");
  if (cluster.storage.records_per_s > 0) {
    service.have_no_effect({"storage", "optimize"}, "because the capacity of the secondary storage is given");
    storage["resources"]["cpu"].has_no_effect("because its capacity is given");
  } else if (cluster.storage.is_relational) {
    service.have_no_effect({"storage", "optimize"}, "with a relational database");
  } else if (!cluster.storage.serves_optimize) {
    service["optimize"].has_no_effect("without Optimize");
  }
  if (cluster.costs.service.exported <= 0) {
    storage["capacity"].has_no_effect("because nothing is exported");
    storage["resources"]["cpu"].has_no_effect("because nothing is exported");
  }
  if (cluster.costs.storage_s <= 0) storage["resources"]["cpu"].has_no_effect("because service.storage is 0");
}

void review_cluster(const WrittenKey& written, const Cluster& cluster, const Scenario& scenario) {
  review_raft(written["raft"], cluster, scenario);
  review_components(written["components"], cluster.components);
  review_start(written["start"], cluster, scenario);
  review_storage(written, cluster);
  if (written["client"]["timeout"].is_given()) written["raft"]["clientTimeout"].has_no_effect("because client.timeout overrides it");
  if (product_of(cluster).token_lifetime > 0ns && !uses_tokens(cluster))
    written["client"]["tokenLifetime"].has_no_effect("without a component 'identityProvider' that runs apart from the brokers");
  if (cluster.has_services || product_of(cluster).client_way != clients::Way::gateway)
    written["raft"]["gateway"].has_no_effect(cluster.has_services ? "because 'components' says where the gateway runs" : "unless client.way is gateway");
  if (client_rules_of(cluster).way != product_of(cluster).client_way)
    written["client"]["way"].has_no_effect("because the gateway runs apart from the brokers");
  if (!cluster.has_services && standalone_gateways(cluster) > 0)
    written["client"].have_no_effect({"keepAlive", "library", "options", "via", "requestEvery", "maxReconnects", "restartAfter"},
                                     "because the gateway never fails without the key 'components'");
  if (cluster.compression == Compression::none)
    written["compressionRatio"].has_no_effect("without compression");
  else if (cluster.replication == 1 || cluster.load.kind == Load::Kind::none)
    written.have_no_effect({"compression", "compressionRatio"}, "because no log is replicated");
  if (cluster.calibration) written["service"].have_no_effect({"leastCarried", "mostCarried"}, "if the costs are fitted to measurements");
  if (!cluster.exports()) written["service"].have_no_effect({"exporter", "exported"}, "without a secondary storage");
  if (!cluster.exports() || cluster.costs.service.exported <= 0)
    written["flowControl"]["writes"]["throttling"].has_no_effect("because nothing is exported");
  if (cluster.memory_limit_bytes == 0) written["resources"]["heap"].has_no_effect("without a limit under resources.memory");
  if (cluster.footprint.memory_per_replica == 0 && !is_checked_limit(written["resources"], "memory"))
    written["resources"]["memory"].has_no_effect("unless footprint.memoryPerReplica is above 0");
  else if (cluster.memory_limit_bytes == 0)
    written["resources"]["memory"].has_no_effect("because 0 means no limit");
  if (cluster.load.kind == Load::Kind::none) written["footprint"]["retention"].has_no_effect("without a load");
  const auto has_the_cores = [&](const NodePool& pool) {
    return pool.machine.cores >= cluster.cpu_limit && std::find(cluster.pools.begin(), cluster.pools.end(), pool.name) != cluster.pools.end();
  };
  if (!holds_for_any(scenario.topology.pools, has_the_cores)) written["resources"]["cpu"].has_no_effect("as a limit: the machines have fewer cores");
}

// What the scenario lacks for a mode to hit anything; null if it lacks nothing.
const char* missing_target(const failure::Mode& mode, const Scenario& scenario) {
  using failure::Scope;
  const std::vector<Region>& regions = scenario.topology.regions;
  const auto has_racks = [](const Region& region) { return holds_for_any(region.zones, [](const Zone& zone) { return !zone.racks.empty(); }); };
  const auto is_hit = [&](const Component& one) {
    return one.spec.runs == (mode.scope == Scope::external ? Runs::external : Runs::process) &&
           (mode.components.empty() || std::find(mode.components.begin(), mode.components.end(), one.spec.name) != mode.components.end());
  };
  if (mode.scope == Scope::rack && !holds_for_any(regions, has_racks)) return "racks";
  if (mode.scope == Scope::zone_pair && regions.size() == 1 && regions.front().zones.size() == 1) return "a second zone";
  if (mode.effect == failure::Effect::export_stop && !holds_for_any(scenario.clusters, has_exporter)) return "a load that is exported";
  if (is_unfelt(mode, scenario)) return "'topology.clients: outside'";
  const bool joins_regions = mode.scope == Scope::region_pair || (mode.scope == Scope::backbone && mode.effect != failure::Effect::cut_clients);
  if ((joins_regions || mode.within > 0ns) && regions.size() == 1) return "a second region";
  if ((mode.scope == Scope::component || mode.scope == Scope::external) && !has_component(scenario, is_hit)) return "a component that it hits";
  return nullptr;
}

}  // namespace

void warn_of_settings_without_effect(const Node& root, const Scenario& scenario, Context& context) {
  const WrittenKey file(root, context);
  if (scenario.prices)
    review_costs(file["costs"], scenario);
  else
    review_costs_without_prices(file, scenario);
  if (scenario.operations) review_operations(file["operations"], *scenario.operations, scenario);
  if (scenario.operations) review_procedures(file, scenario);
  for (const Cluster& cluster : scenario.clusters)
    review_cluster(file["cluster"].is_given() ? file["cluster"] : file["clusters"][cluster.name], cluster, scenario);
  review_requests(file, scenario);
  if (scenario.management) {
    review_components(file["management"]["components"], scenario.management->components);
    if (scenario.management->components.empty()) file["management"].has_no_effect("because it runs no component for the clusters that it manages");
  }
  if (scenario.topology.clients == Clients::outside && !can_happen(scenario, failure::Effect::cut_clients))
    file["topology"]["clients"].has_no_effect("unless a failure mode has the effect cut-clients");
  for (const failure::Mode& mode : scenario.faults)
    if (const char* missing = missing_target(mode, scenario)) file["faults"][mode.name].has_no_effect(fmt::format("without {}", missing));
}

}  // namespace nines::scenarios
