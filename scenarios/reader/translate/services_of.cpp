#include "scenarios/reader/translate/services_of.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "analysis/stats/known_metrics.hpp"
#include "models/base/check.hpp"
#include "models/broker/spread.hpp"
#include "models/failure/standstill.hpp"
#include "models/platform/platform.hpp"
#include "models/services/writer.hpp"
#include "models/world/consequences.hpp"
#include "models/world/starts.hpp"
#include "scenarios/reader/schema/client_rules.hpp"
#include "scenarios/reader/schema/hours.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/schema/resolve/platform_procedures.hpp"

namespace nines::scenarios {
namespace {

using Numbers = std::map<std::string, std::uint32_t>;  // The index of each component, by name.

services::Expression expression_of(const Need& need, const Numbers& numbers, std::uint32_t cluster) {
  using Kind = services::Expression::Kind;
  services::Expression made = services::all_of({});
  if (need.at_start || (need.name.empty() && need.parts.empty())) return made;
  if (need.name == partition_words[0]) return {.kind = Kind::partition, .index = cluster};
  if (need.name == partition_words[1]) return {.kind = Kind::some_partition, .index = cluster};
  if (need.name == partition_words[2]) return {.kind = Kind::every_partition, .index = cluster};
  if (!need.name.empty()) {
    const auto found = numbers.find(need.name);
    return found == numbers.end() ? services::any_of({}) : services::component(found->second, need.after);
  }
  made.k = static_cast<std::size_t>(need.at_least);
  for (const Need& part : need.parts) made.parts.push_back(expression_of(part, numbers, cluster));
  return made;
}

std::size_t needed_of(Enough which, std::size_t all) {
  switch (which) {
    case Enough::one: return 1;
    case Enough::majority: return all / 2 + 1;
    case Enough::all: return all;
  }
  return all;
}

// Whether a partition is needed.
bool sends_commands(const services::Expression& expression) {
  using enum services::Expression::Kind;
  return (expression.kind != component && expression.kind != at_least) || std::any_of(expression.parts.begin(), expression.parts.end(), sends_commands);
}

// The last snapshot is half a period old on average.
void put_lag(const failure::StartSteps& steps, services::Clients& clients) {
  const double after_s = steps.kept_s + steps.period_s / 2;
  if (steps.snapshot_s <= 0 || after_s >= seconds(year)) return;
  clients.lags_after = std::max<Duration>(failure::longest_pause, from_seconds(after_s));
  clients.snapshot_takes = from_seconds(std::min(steps.snapshot_s, seconds(year)));
}

class Builder {
 public:
  Builder(const world::Options& world, const std::map<std::string, std::vector<NodeId>>& nodes, const platform::Platform& on, const failure::Shift& on_call)
      : world_(world), nodes_(nodes), moves_(on.moves), wait_for_operators_(failure::mean_wait(on_call)) {}

  // `prefix` is put before the names of the components. `brokers` lists the brokers of the cluster; the management cluster has none.
  Numbers add(const std::vector<Component>& components, const std::string& prefix, const std::vector<BrokerId>& brokers, broker::Spread spread,
              std::uint32_t cluster, const Numbers& managed) {
    Numbers numbers = managed;
    const std::size_t first = made_.components.size();
    std::vector<const Component*> own;
    for (const Component& component : components) {
      if (component.of_management) {
        if (const auto there = managed.find(component.spec.managed_as); there != managed.end()) numbers[component.spec.name] = there->second;
        continue;
      }
      numbers[component.spec.name] = static_cast<std::uint32_t>(made_.components.size());
      made_.components.push_back(instances_of(component, prefix, brokers, spread));
      own.push_back(&component);
    }
    for (std::size_t c = 0; c < own.size(); ++c) made_.components[first + c].needs = expression_of(own[c]->spec.needs, numbers, cluster);
    for (std::size_t c = 0; c < own.size(); ++c)
      if (own[c]->spec.name == "secondaryStorage") split_storage(first + c, own[c]->spec.needed, brokers, cluster);
    for (std::size_t c = 0; c < own.size(); ++c) made_.components[first + c].start_needs = start_needs_of(own[c]->spec, numbers);
    return numbers;
  }

  void add(const std::vector<CapabilitySpec>& capabilities, std::optional<std::uint32_t> cluster, const Numbers& numbers) {
    for (const CapabilitySpec& capability : capabilities)
      made_.capabilities.push_back({capability.name, cluster, expression_of(capability.needs, numbers, cluster.value_or(0))});
  }

  // The group that holds the metadata of a cluster consists of its controllers, or else of all brokers, also those without a replica.
  void add_metadata_group(const Cluster& cluster, std::uint32_t index, const std::vector<BrokerId>& brokers) {
    const std::string& capability = product_of(cluster).metadata_capability;
    if (capability.empty()) return;
    const auto controllers = world_.clusters[index].controllers();
    const std::vector<BrokerId> members = controllers.empty() ? brokers : std::vector(controllers.begin(), controllers.end());
    services::Component group{.name = cluster.name + ".metadata",
                              .brokers = members,
                              .needed = needed_of(Enough::majority, members.size()),
                              .is_group = true,
                              .waits_for_disks = world::takes_members(failure::Effect::hung_disk, cluster.profile)};
    made_.capabilities.push_back({capability, index, append(std::move(group))});
  }

  void add_consumers(std::uint32_t cluster) {
    const services::Expression readable{.kind = services::Expression::Kind::every_partition, .index = cluster};
    made_.capabilities.push_back({.name = "consume", .cluster = cluster, .works = readable, .reads = true});
  }

  // Adds the clients of a cluster whose components and capabilities were added last.
  void add_clients(const Cluster& cluster, std::uint32_t index, const std::vector<BrokerId>& brokers, const Numbers& numbers) {
    services::Clients& clients = made_.clients.emplace_back();
    clients.rules = client_rules_of(cluster);
    clients.brokers = brokers;
    clients.has_standalone_gateways = standalone_gateways(cluster) > 0;
    if (product_of(cluster).state_fsyncs && clients.rules.way == clients::Way::any_member && cluster.start.costs.is_added)
      put_lag(world::slowest_start(world_, index), clients);
    if (const auto gateway = numbers.find(gateway_name); clients.has_standalone_gateways && gateway != numbers.end())
      for (const std::uint32_t process : made_.components[gateway->second].processes)
        if (made_.processes[process].node.exists()) clients.gateways.push_back(process);
    const auto provider = uses_tokens(cluster) ? numbers.find(provider_name) : numbers.end();
    services::Capability *starts = nullptr, *jobs = nullptr;
    for (services::Capability& capability : made_.capabilities) {
      if (capability.cluster != index) continue;
      if (capability.name == start_name) starts = &capability;
      if (capability.name == job_name) jobs = &capability;
      if (provider == numbers.end() || !sends_commands(capability.works)) continue;
      services::Expression token = services::component(provider->second, product_of(cluster).token_lifetime);
      token.fades = true;
      capability.works = services::all_of({std::move(capability.works), std::move(token)});
    }
    if (starts == nullptr || jobs == nullptr) return;
    starts->load_share = clients.rules.free_share;
    jobs->load_share = 1 - clients.rules.free_share;
  }

  services::Services take() {
    for (const services::Component& user : made_.components) add_cut_links(user, user.needs);
    return std::move(made_);
  }

 private:
  // Gives the databases among `needs` the links that lie between them and all instances of the user.
  void add_cut_links(const services::Component& user, const services::Expression& needs) {
    for (const services::Expression& part : needs.parts) add_cut_links(user, part);
    if (needs.kind != services::Expression::Kind::component || services::writer_of(made_, needs.index) == nullptr) return;
    std::optional<services::Writer>& writer = made_.processes[made_.components[needs.index].processes.front()].writer;
    std::vector<NodeId> nodes;
    for (const BrokerId broker : user.brokers) nodes.push_back(world_.brokers[broker.index()].node);
    for (const std::uint32_t process : user.processes)
      if (made_.processes[process].node.exists()) nodes.push_back(made_.processes[process].node);
    if (!writer || nodes.empty()) return;
    const auto links_of = [&](NodeId node) { return links_to(*writer, world_.topology.nodes[node.index()].zone, world_.topology.region_of(node)); };
    for (const failure::Element& link : links_of(nodes.front())) {
      const auto lies_behind = [&](NodeId node) { return std::ranges::count(links_of(node), link) > 0; };
      if (std::ranges::all_of(nodes, lies_behind) && std::ranges::count(writer->cut_links, link) == 0) writer->cut_links.push_back(link);
    }
  }

  services::Expression append(services::Component component) {
    made_.components.push_back(std::move(component));
    return services::component(static_cast<std::uint32_t>(made_.components.size() - 1));
  }

  // Of the storages of two regions, one is taken to be enough.
  services::Expression start_needs_of(const ComponentSpec& spec, const Numbers& numbers) const {
    std::vector<services::Expression> all;
    for (const std::string& name : spec.start_needs) {
      const auto found = numbers.find(name);
      if (found == numbers.end() || spec.runs == Runs::external) continue;
      services::Expression& either = all.emplace_back(services::any_of({}));
      for (const std::uint32_t one : storages_of(made_, found->second)) either.parts.push_back(services::component(one));
    }
    return services::all_of(std::move(all));
  }

  // Each region of a dual-region cluster has a storage of its own (camunda-docs, dual-region). Users need that of the region that serves them. When a
  // region is lost, the other one takes its users as soon as the cluster accepts commands again.
  void split_storage(std::size_t index, Enough rule, const std::vector<BrokerId>& brokers, std::uint32_t cluster) {
    std::map<RegionId, std::vector<std::uint32_t>> processes_in;
    std::map<RegionId, std::vector<BrokerId>> brokers_in;
    const services::Component whole = made_.components[index];
    for (const std::uint32_t process : whole.processes)
      if (const NodeId node = made_.processes[process].node; node.exists()) processes_in[world_.topology.region_of(node)].push_back(process);
    for (const BrokerId broker : brokers) brokers_in[world::region_of(world_, broker)].push_back(broker);
    if (processes_in.size() != 2 || brokers_in.size() != 2) return;
    const auto name_in = [&](RegionId region) { return whole.name + '/' + world_.topology.regions[region.index()].name; };
    std::vector<services::Expression> needs, regions;
    for (const auto& [region, processes] : processes_in) {
      needs.push_back(append({.name = name_in(region), .processes = processes, .needed = needed_of(rule, processes.size()), .needs = whole.needs, .region = region}));
      made_.components[index].storages.push_back(needs.back().index);
    }
    regions.reserve(brokers_in.size());
    for (const auto& [region, there] : brokers_in) regions.push_back(append({.name = name_in(region) + "/brokers", .brokers = there}));
    needs.push_back(services::any_of({services::all_of(regions), {.kind = services::Expression::Kind::some_partition, .index = cluster}}));
    made_.components[index].needed = 0;
    made_.components[index].needs = services::all_of(needs);
  }

  // `Spread::node` fills one zone after the other. That holds only within a region: each region with brokers gets an equal share of the processes.
  std::vector<NodeId> nodes_of_processes(const std::vector<NodeId>& pool, int replicas, const std::vector<BrokerId>& brokers, broker::Spread spread) const {
    std::map<RegionId, std::vector<NodeId>> nodes_in;
    for (const NodeId node : pool) nodes_in[world_.topology.region_of(node)].push_back(node);
    std::vector<std::vector<NodeId>> regions;
    for (const auto& there : nodes_in)
      if (spread == broker::Spread::node && std::ranges::any_of(brokers, [&](BrokerId one) { return world::region_of(world_, one) == there.first; }))
        regions.push_back(broker::spread_brokers(world_.topology, there.second, replicas, spread));
    if (regions.size() < 2) return broker::spread_brokers(world_.topology, pool, replicas, spread);
    std::vector<NodeId> where(static_cast<std::size_t>(replicas));
    for (std::size_t r = 0; r < where.size(); ++r) where[r] = regions[r % regions.size()][r / regions.size()];
    return where;
  }

  // Each region is a Kubernetes cluster of its own, which its pods cannot leave.
  std::vector<NodeId> in_region_of(NodeId node, std::vector<NodeId> pool) const {
    std::erase_if(pool, [&](NodeId other) { return world_.topology.region_of(other) != world_.topology.region_of(node); });
    return pool;
  }

  // The writer of the management cluster has no `brokers`, and serves all. `host` does not exist for an external database.
  services::Writer writer_of(const Component::Writer& written, NodeId host, const std::vector<BrokerId>& brokers) const {
    const std::vector<topology::Zone>& zones = world_.topology.zones;
    const auto zone =
        host.exists() ? zones.begin() + world_.topology.nodes[host.index()].zone.value : std::ranges::find(zones, written.zone, &topology::Zone::name);
    SIM_CHECK(zone != zones.end(), "a writer in a zone that is not there");
    services::Writer writer{ZoneId{static_cast<std::size_t>(zone - zones.begin())}, zone->region};
    const auto with_wait = [&](services::Writer::Failover failover) {
      if (failover.by == services::Writer::By::hand) failover.takes += wait_for_operators_;
      return failover;
    };
    if (host.exists()) {
      writer.node = host;
      writer.rack = world_.topology.nodes[host.index()].rack;
      writer.from_node = with_wait(written.from_zone);
    }
    for (std::size_t b = 0; b < (brokers.empty() ? world_.brokers.size() : brokers.size()); ++b) {
      const NodeId node = world_.brokers[brokers.empty() ? b : brokers[b].index()].node;
      if (world_.topology.nodes[node.index()].zone != writer.zone) writer.from_zone = with_wait(written.from_zone);
      if (world_.topology.region_of(node) != writer.region) writer.from_region = with_wait(written.from_region);
    }
    return writer;
  }

  services::Component instances_of(const Component& component, const std::string& prefix, const std::vector<BrokerId>& brokers, broker::Spread spread) {
    services::Component made{.name = prefix + component.spec.name};
    if (component.spec.runs == Runs::brokers) {
      made.brokers = brokers;
      made.needed = needed_of(component.spec.needed, brokers.size());
      return made;
    }
    const bool external = component.spec.runs == Runs::external;
    const int replicas = external ? 1 : component.spec.replicas;
    std::vector<NodeId> where;
    if (!external) {
      const auto pool = nodes_.find(component.node_pool);
      SIM_CHECK(pool != nodes_.end(), "a component on a node pool that is not there");
      where = nodes_of_processes(pool->second, replicas, brokers, spread);
    }
    const bool moves = !external && component.spec.stateless && moves_;
    for (int r = 0; r < replicas; ++r) {
      const NodeId node = external ? NodeId{} : where[static_cast<std::size_t>(r)];
      made.processes.push_back(static_cast<std::uint32_t>(made_.processes.size()));
      made_.processes.push_back({.name = made.name + (external ? "" : '/' + std::to_string(r)),
                                 .component = component.spec.name,
                                 .node = node,
                                 .others = moves ? in_region_of(node, nodes_.at(component.node_pool)) : std::vector<NodeId>{},
                                 .after_loss = moves ? moves_->after_loss : Duration{0},
                                 .after_drain = moves ? moves_->after_drain : Duration{0}});
    }
    if (component.writer) {
      services::Process& first = made_.processes[made.processes.front()];
      first.writer = writer_of(*component.writer, first.node, brokers);
    }
    made.needed = needed_of(component.spec.needed, made.processes.size());
    return made;
  }

  const world::Options& world_;
  const std::map<std::string, std::vector<NodeId>>& nodes_;
  const std::optional<platform::Moves>& moves_;
  Duration wait_for_operators_;
  services::Services made_;
};

// Adds two capabilities that cover all clusters: one for users who need every cluster, and one for users who can switch to another cluster.
void add_all_clusters(std::size_t clusters, services::Services& made) {
  if (clusters < 2) return;
  std::vector<services::Expression> each;
  for (std::uint32_t c = 0; c < clusters; ++c) {
    services::Expression& cluster = each.emplace_back();
    cluster.kind = services::Expression::Kind::every_partition;
    cluster.index = c;
  }
  made.capabilities.push_back({.name = std::string(analysis::named::every_cluster), .works = services::all_of(each)});
  made.capabilities.push_back({.name = std::string(analysis::named::some_cluster), .works = services::any_of(each)});
}

// Components are updated as often and as long as brokers, but at times of their own.
void add_component_updates(const Scenario& scenario, services::Services& made) {
  const auto of_brokers = std::ranges::find(scenario.faults, upgrade_mode, &failure::Mode::name);
  if (of_brokers == scenario.faults.end() || of_brokers->scope != failure::Scope::broker || !traits(of_brokers->effect).planned) return;
  failure::Mode mode = *of_brokers;
  mode.effect = failure::Effect::planned_stop;
  mode.scope = failure::Scope::component;
  mode.pools.clear();
  mode.rollout.reset();
  mode.recorded = false;
  for (const Cluster& cluster : scenario.clusters)
    for (const Component& component : cluster.components)
      if (component.stops_in_updates()) mode.components.push_back(component.spec.name);
  if (!mode.components.empty()) made.modes.push_back(std::move(mode));
}

}  // namespace

services::Services services_of(const Scenario& scenario, const world::Options& world, const std::map<std::string, std::vector<NodeId>>& nodes) {
  const Operations operations = scenario.operations.value_or(Operations{});
  Builder builder(world, nodes, platform::platform_named(operations.platform), read_hours(operations.coverage).value_or(failure::Shift{}));
  Numbers managed;
  if (scenario.management) managed = builder.add(scenario.management->components, "management.", {}, broker::Spread::zone, 0, {});
  std::size_t first = 0;
  for (std::uint32_t c = 0; c < scenario.clusters.size(); ++c) {
    const Cluster& cluster = scenario.clusters[c];
    std::vector<BrokerId> brokers;
    for (int b = 0; b < cluster.brokers; ++b) brokers.push_back(BrokerId{first + static_cast<std::size_t>(b)});
    first += brokers.size();
    if (product_of(scenario.clusters[c]).has_topics()) builder.add_consumers(c);
    builder.add_metadata_group(cluster, c, brokers);
    if (!cluster.has_services) {
      builder.add_clients(cluster, c, brokers, {});
      continue;
    }
    const bool is_managed = scenario.management && std::find(scenario.management->manages.begin(), scenario.management->manages.end(), cluster.name) !=
                                                       scenario.management->manages.end();
    const Numbers numbers = builder.add(cluster.components, scenario.clusters.size() > 1 ? cluster.name + "." : "", brokers, cluster.spread, c,
                                        is_managed ? managed : Numbers{});
    builder.add(cluster.capabilities, c, numbers);
    builder.add_clients(cluster, c, brokers, numbers);
  }
  if (scenario.management) builder.add(scenario.management->capabilities, std::nullopt, managed);
  services::Services made = builder.take();
  add_all_clusters(scenario.clusters.size(), made);
  if (made.capabilities.empty()) {
    services::Services only_clients;
    only_clients.clients = std::move(made.clients);
    for (services::Clients& clients : only_clients.clients) clients.gateways.clear();
    return only_clients;
  }
  for (const failure::Mode& mode : scenario.faults) {
    const bool external = mode.scope == failure::Scope::external;
    if (!external && mode.scope != failure::Scope::component) continue;
    if (std::any_of(made.processes.begin(), made.processes.end(), [&](const services::Process& each) { return each.node.exists() != external; }))
      made.modes.push_back(mode);
  }
  add_component_updates(scenario, made);
  return made;
}

}  // namespace nines::scenarios
