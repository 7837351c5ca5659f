#include "models/services/watch.hpp"

#include <algorithm>
#include <optional>
#include <queue>
#include <tuple>
#include <utility>

#include "models/base/check.hpp"
#include "models/base/merge_runs.hpp"
#include "models/failure/standstill.hpp"
#include "models/services/readiness.hpp"
#include "models/services/writer.hpp"

namespace nines::services {
namespace {

using failure::Change;
using failure::Scope;
using failure::Stage;

void collect_graces(const Expression& expression, std::vector<const Expression*>& all) {
  if (expression.grace > Duration{0}) all.push_back(&expression);
  for (const Expression& part : expression.parts) collect_graces(part, all);
}

// What happens at one instant.
struct Edge {
  Instant at;
  enum class What : std::uint8_t { change, machines, brokers, group, partition, lockout, patience, writer } what = What::change;
  std::uint32_t index = 0;  // Into the changes, the partitions, the clusters or the processes.
  int sign = 0;             // 1: goes away.
  std::uint16_t mode = 0;
};

// The index of the change that ends a fault, if it ends.
std::optional<std::size_t> end_of(std::span<const Change> changes, std::size_t begin) {
  const auto fault = [&](std::size_t i) { return std::tie(changes[i].mode, changes[i].effect, changes[i].element); };
  for (std::size_t i = begin + 1; i < changes.size(); ++i)
    if (changes[i].stage == Stage::end && fault(i) == fault(begin)) return i;
  return std::nullopt;
}

// Adds what only a Raft group notices: cuts between two places, and long pauses of processes or disks.
void add_group_edges(std::span<const Change> changes, Instant horizon, std::vector<Edge>& edges) {
  for (std::size_t i = 0; i < changes.size(); ++i) {
    const Change& change = changes[i];
    const bool pauses = traits(change.effect).pauses;
    if (change.stage != Stage::begin || !(pauses || (failure::is_cut(change.effect) && failure::is_link(change.element.scope)))) continue;
    const std::optional<std::size_t> end = end_of(changes, i);
    if (pauses && (end ? changes[*end].at : horizon) - change.at <= failure::longest_pause) continue;
    edges.push_back({change.at, Edge::What::group, static_cast<std::uint32_t>(i), 1, change.mode});
    if (end) edges.push_back({changes[*end].at, Edge::What::group, static_cast<std::uint32_t>(i), -1, change.mode});
  }
}

void add_writer_edges(const Services& services, std::span<const Change> changes, Instant horizon, std::vector<Edge>& edges) {
  for (std::uint32_t c = 0; c < services.components.size(); ++c) {
    const Writer* writer = writer_of(services, c);
    if (writer == nullptr) continue;
    for (const WriterOutage& outage : writer_outages(*writer, changes, horizon))
      for (const std::uint32_t p : services.components[c].processes) {
        edges.push_back({outage.start, Edge::What::writer, p, 1, outage.mode});
        if (outage.end < horizon) edges.push_back({outage.end, Edge::What::writer, p, -1, outage.mode});
      }
  }
}

// The index of the broker, zone or region by which a link of this scope knows the broker.
std::uint32_t end_of_link(const failure::Site& site, Scope scope, std::uint32_t broker) {
  const std::uint32_t zone = site.node_zone[site.broker_node[broker]];
  return scope == Scope::broker_pair ? broker : scope == Scope::zone_pair ? zone : site.zone_region[zone];
}

bool separates(const failure::Site& site, const failure::Element& link, BrokerId one, BrokerId other) {
  const std::uint32_t a = end_of_link(site, link.scope, one.value), b = end_of_link(site, link.scope, other.value);
  return a != b && (link.scope == Scope::backbone || (a == link.a && b == link.b) || (a == link.b && b == link.a));
}

}  // namespace

Watch::Watch(Services services, failure::Site site, std::vector<std::uint32_t> first_partition, std::size_t world_modes)
    : services_(std::move(services)), site_(std::move(site)), first_partition_(std::move(first_partition)), world_modes_(world_modes) {
  const auto order = in_order_of_need(services_.components);
  SIM_CHECK(order, "components that need each other in a circle");
  order_ = *order;
  for (const Component& component : services_.components) collect_graces(component.needs, graces_);
  for (const Capability& capability : services_.capabilities) {
    std::size_t grace = graces_.size();
    collect_graces(capability.works, graces_);
    while (grace < graces_.size() && !graces_[grace]->fades) ++grace;
    tokens_.push_back(grace < graces_.size() ? std::optional(grace) : std::nullopt);
  }

  constexpr Scope single[] = {Scope::broker,  Scope::node,         Scope::rack,      Scope::zone,     Scope::region,
                              Scope::cluster, Scope::pool_in_zone, Scope::component, Scope::external, Scope::spot_in_region};
  by_scope_.resize(failure::scope_count);
  for (const Scope scope : single) by_scope_[static_cast<std::size_t>(scope)].resize(failure::names_of(site_, scope).size());
  const auto at = [&](Scope scope, std::uint32_t index) -> Inside& { return by_scope_[static_cast<std::size_t>(scope)][index]; };
  const auto put = [&](std::uint32_t node, const auto& add) {
    add(at(Scope::node, node));
    if (site_.node_rack[node] != failure::Site::nowhere) add(at(Scope::rack, site_.node_rack[node]));
    add(at(Scope::zone, site_.node_zone[node]));
    add(at(Scope::region, site_.zone_region[site_.node_zone[node]]));
    add(at(Scope::pool_in_zone, site_.node_pool_zone[node]));
    if (!site_.spot_regions.empty() && site_.node_spot_region[node] != failure::Site::nowhere)
      add(at(Scope::spot_in_region, site_.node_spot_region[node]));
  };
  std::uint32_t own = 0, external = 0;
  for (std::uint32_t p = 0; p < services_.processes.size(); ++p) {
    const bool is_own = services_.processes[p].node.exists();
    (is_own ? at(Scope::component, own++) : at(Scope::external, external++)).processes.push_back(p);
  }
  for (std::uint32_t n = 0; n < site_.nodes.size(); ++n) put(n, [n](Inside& inside) { inside.nodes.push_back(n); });
  for (std::uint32_t b = 0; b < site_.brokers.size(); ++b) {
    const auto add = [b](Inside& inside) { inside.brokers.push_back(b); };
    add(at(Scope::broker, b));
    put(site_.broker_node[b], add);
    if (site_.broker_cluster[b] != failure::Site::nowhere) add(at(Scope::cluster, site_.broker_cluster[b]));
  }
}

const Watch::Inside* Watch::inside(const failure::Element& element) const {
  const auto& elements = by_scope_[static_cast<std::size_t>(element.scope)];
  if (element.a >= elements.size()) return nullptr;  // Links: between what both still runs.
  const Inside& found = elements[element.a];
  return found.processes.empty() && found.brokers.empty() && found.nodes.empty() ? nullptr : &found;
}

// What is there now.
struct Watch::Run {
  explicit Run(const Watch& of)
      : watch(of),
        process_away(of.services_.processes.size()),
        broker_away(of.site_.brokers.size()),
        broker_paused(of.site_.brokers.size()),
        disk_hung(of.site_.brokers.size()),
        partition_away(of.first_partition_.back()),
        node_away(of.site_.nodes.size()),
        region_away(of.site_.regions.size()),
        moves_at(of.services_.processes.size(), never),
        away_of_cluster(of.first_partition_.size() - 1),
        lockouts(of.first_partition_.size() - 1),
        works(of.services_.components.size(), true),
        away_since(of.graces_.size(), never) {
    for (const Process& process : of.services_.processes) node_of.push_back(process.node);
    for (const Component& one : of.services_.components) readiness.emplace_back(one.processes.size() + one.brokers.size());
  }

  void note_stops(const Inside& inside, bool is_planned) {
    const auto has = [](const std::vector<std::uint32_t>& sorted, std::uint32_t one) { return std::ranges::binary_search(sorted, one); };
    for (std::size_t c = 0; c < readiness.size(); ++c) {
      const Component& component = watch.services_.components[c];
      if (component.start_needs.k == 0) continue;
      const std::vector<std::uint32_t>& processes = component.processes;
      for (std::size_t i = 0; i < processes.size(); ++i)
        if (has(inside.processes, processes[i]) || has(inside.nodes, node_of[processes[i]].value)) readiness[c].stop(i, is_planned);
      for (std::size_t i = 0; i < component.brokers.size(); ++i)
        if (has(inside.brokers, component.brokers[i].value)) readiness[c].stop(processes.size() + i, is_planned);
    }
  }
  // A component that needs no instance to run still fails if all that run are waiting.
  bool has_enough(std::uint32_t c) {
    const Component& component = watch.services_.components[c];
    const bool can_start = holds(component.start_needs, {});
    const std::size_t processes = component.processes.size();
    std::size_t running = 0, ready = 0;
    for (std::size_t i = 0; i < processes + component.brokers.size(); ++i) {
      if (i < processes ? !runs(component.processes[i]) : broker_away[component.brokers[i - processes].index()] > 0) continue;
      readiness[c].run(i, can_start);
      ++running;
      ready += readiness[c].is_ready(i) ? 1u : 0u;
    }
    return ready >= component.needed && (ready > 0 || running == 0);
  }

  void change_brokers(const Inside& inside, int sign) {
    for (const std::uint32_t b : inside.brokers) broker_away[b] += sign;
  }
  void change_process(std::uint32_t process, int sign) { process_away[process] += sign; }
  void change_machines(const Inside& inside, int sign, bool planned) {
    for (const std::uint32_t p : inside.processes) process_away[p] += sign;
    for (const std::uint32_t n : inside.nodes) {
      if (sign > 0 && node_away[n] == 0) leaves(n, planned);
      node_away[n] += sign;
    }
  }

  void change_group(const Change& change, int sign) {
    if (!failure::is_link(change.element.scope)) {
      if (const Inside* inside = watch.inside(change.element))
        for (const std::uint32_t b : inside->brokers) (traits(change.effect).of_disks ? disk_hung : broker_paused)[b] += sign;
    } else if (sign > 0) {
      cut_links.push_back(change.element);
    } else {
      cut_links.erase(std::find(cut_links.begin(), cut_links.end(), change.element));
    }
  }
  bool has_quorum(const Component& group) const {
    const auto takes_part = [&](BrokerId b) {
      return broker_away[b.index()] == 0 && broker_paused[b.index()] == 0 && (!group.waits_for_disks || disk_hung[b.index()] == 0);
    };
    const auto can_lead = [&](BrokerId leader) {
      const auto follows = [&](BrokerId b) {
        return takes_part(b) &&
               std::none_of(cut_links.begin(), cut_links.end(), [&](const auto& link) { return separates(watch.site_, link, leader, b); });
      };
      return takes_part(leader) && std::cmp_greater_equal(std::count_if(group.brokers.begin(), group.brokers.end(), follows), group.needed);
    };
    return std::any_of(group.brokers.begin(), group.brokers.end(), can_lead);
  }

  // A node goes; what can be started elsewhere will be, if it is still down then.
  void leaves(std::uint32_t node, bool planned) {
    for (std::uint32_t p = 0; p < node_of.size(); ++p) {
      const Process& process = watch.services_.processes[p];
      if (node_of[p].value != node || process.others.empty()) continue;
      moves_at[p] = instant + process.moves_after(planned);
      due.push(moves_at[p]);
    }
  }
  void return_replicas() {
    for (const Component& component : watch.services_.components) {
      if (component.processes.size() < 2) continue;
      for (const std::uint32_t p : component.processes)
        if (const NodeId home = watch.services_.processes[p].node; node_of[p] != home && node_away[home.index()] == 0) node_of[p] = home;
    }
  }
  // Starts elsewhere what was to be by now: where no node is up, it waits for the first that is.
  void move() {
    for (std::uint32_t p = 0; p < node_of.size(); ++p) {
      if (moves_at[p] > instant) continue;
      if (node_away[node_of[p].index()] > 0) {
        const std::optional<NodeId> up = other_for(p);
        if (!up) continue;
        node_of[p] = *up;
      }
      moves_at[p] = never;
    }
  }
  // Of those that are up, the first with the fewest of its own kind.
  std::optional<NodeId> other_for(std::uint32_t p) const {
    const std::vector<Process>& processes = watch.services_.processes;
    std::optional<NodeId> best;
    std::size_t least = 0;
    for (const NodeId node : processes[p].others) {
      if (node_away[node.index()] > 0) continue;
      std::size_t there = 0;
      for (std::uint32_t q = 0; q < processes.size(); ++q)
        there += q != p && node_of[q] == node && processes[q].component == processes[p].component ? 1u : 0u;
      if (best && there >= least) continue;
      best = node;
      least = there;
    }
    return best;
  }
  bool runs(std::uint32_t process) const {
    return process_away[process] == 0 && (!node_of[process].exists() || node_away[node_of[process].index()] == 0);
  }
  void partition(std::uint32_t index, int sign) {
    const bool before = partition_away[index] > 0;
    partition_away[index] += sign;
    const bool now = partition_away[index] > 0;
    if (before == now) return;
    const auto after = std::upper_bound(watch.first_partition_.begin(), watch.first_partition_.end(), index);
    std::uint32_t& away = away_of_cluster[static_cast<std::size_t>(after - watch.first_partition_.begin()) - 1];
    now ? ++away : --away;
  }

  std::uint32_t partitions_of(std::uint32_t cluster) const { return watch.first_partition_[cluster + 1] - watch.first_partition_[cluster]; }

  // The case for which an expression is evaluated.
  struct View {
    bool own_partition = true;    // The user's own can be written.
    bool all_partitions = false;  // All are assumed to be writable.
    bool has_token = true;        // The user's token lasts to the end of the grace.
  };
  bool holds(const Expression& expression, View view, bool patient = true) const {
    bool now = false;
    switch (expression.kind) {
      case Expression::Kind::component: now = works[expression.index]; break;
      case Expression::Kind::partition: now = view.own_partition; break;
      case Expression::Kind::some_partition: now = view.all_partitions || away_of_cluster[expression.index] < partitions_of(expression.index); break;
      case Expression::Kind::every_partition: now = view.all_partitions || away_of_cluster[expression.index] == 0; break;
      case Expression::Kind::at_least: {
        std::size_t held = 0;
        for (const Expression& part : expression.parts) held += holds(part, view) ? 1u : 0u;
        now = held >= expression.k;
        break;
      }
    }
    if (expression.fades && !view.has_token) return now;
    if (now || !patient || expression.grace == Duration{0}) return now;
    const auto at = static_cast<std::size_t>(std::find(watch.graces_.begin(), watch.graces_.end(), &expression) - watch.graces_.begin());
    return away_since[at] == never || instant - away_since[at] < expression.grace;
  }

  // After everything that happens at `now`. When a grace that runs now will be over joins `patience`.
  void settle(std::vector<Instant>& patience) {
    return_replicas();
    move();
    for (const std::uint32_t c : watch.order_) {
      const Component& component = watch.services_.components[c];
      note_graces(component.needs, patience);
      works[c] = (component.region && region_away[component.region->index()] > 0) || (has_enough(c) && holds(component.needs, {}));
      if (component.is_group) works[c] = works[c] && has_quorum(component);
    }
    for (const Capability& capability : watch.services_.capabilities) note_graces(capability.works, patience);
  }

  void note_graces(const Expression& expression, std::vector<Instant>& patience) {
    for (const Expression& part : expression.parts) note_graces(part, patience);
    if (expression.grace == Duration{0}) return;
    const auto at = static_cast<std::size_t>(std::find(watch.graces_.begin(), watch.graces_.end(), &expression) - watch.graces_.begin());
    if (holds(expression, {}, false)) {
      away_since[at] = never;
    } else if (away_since[at] == never) {
      away_since[at] = instant;
      patience.push_back(instant + expression.grace);
    }
  }

  // For which share of its partitions the capability is missing; 0 or 1 where partitions do not matter.
  double missing(const Capability& capability, View view) const {
    if (capability.cluster ? lockouts[*capability.cluster] > 0 : std::count(lockouts.begin(), lockouts.end(), 0) == 0) return 1;
    const bool with = holds(capability.works, view);
    const std::uint32_t away = capability.cluster && !view.all_partitions ? away_of_cluster[*capability.cluster] : 0;
    if (away == 0) return with ? 0 : 1;
    const std::uint32_t all = partitions_of(*capability.cluster);
    view.own_partition = false;
    return static_cast<double>((with ? 0 : all - away) + (holds(capability.works, view) ? 0 : away)) / all;
  }

  // The share of the users who miss something from `since` on. It grows while tokens expire.
  struct Missing {
    Instant since{};
    double share = 0, per_s = 0;
    bool is_any() const { return share > 0 || per_s > 0; }
    double at(Instant t) const { return share + per_s * seconds(t - since); }
    double seconds_until(Instant t) const { return (share + at(t)) / 2 * seconds(t - since); }
  };
  Missing missing_from_now(std::uint32_t index, View view) const {
    const Capability& capability = watch.services_.capabilities[index];
    const double with_token = missing(capability, view);
    const std::optional<std::size_t>& token = watch.tokens_[index];
    if (!token || away_since[*token] == never) return {instant, with_token};
    view.has_token = false;
    const double more = missing(capability, view) - with_token;
    const Duration lifetime = watch.graces_[*token]->grace;
    return {instant, with_token + more * clients::expired_share(instant - away_since[*token], lifetime), more / seconds(lifetime)};
  }

  const Watch& watch;
  std::vector<int> process_away, broker_away, broker_paused, disk_hung, partition_away, node_away, region_away;
  std::vector<failure::Element> cut_links;
  std::vector<NodeId> node_of;                                             // By process.
  std::vector<Instant> moves_at;                                           // By process; never: nothing is planned.
  std::priority_queue<Instant, std::vector<Instant>, std::greater<>> due;  // Of moves.
  std::vector<std::uint32_t> away_of_cluster;
  std::vector<int> lockouts;  // By cluster.
  std::vector<bool> works;
  std::vector<Readiness> readiness;  // By component.
  std::vector<Instant> away_since;   // By grace.
  Instant instant{};
};

std::vector<CapabilityOutage> Watch::outages(std::span<const Change> world, std::span<const Change> own, std::span<const PartitionDown> downs,
                                             Instant horizon, std::span<const ClusterDown> lockouts, std::vector<Barrier>* barriers) const {
  std::vector<Edge> edges;
  const auto add_changes = [&](std::span<const Change> changes, std::size_t from, std::size_t first_mode) {
    for (std::size_t i = 0; i < changes.size(); ++i) {
      const Change& change = changes[i];
      if (!takes_away(change.effect) || (change.stage != Stage::begin && change.stage != Stage::end) || inside(change.element) == nullptr) continue;
      const auto add = [&](Instant at, Edge::What what) {
        edges.push_back({at, what, static_cast<std::uint32_t>(from + i), change.stage == Stage::begin ? 1 : -1,
                         static_cast<std::uint16_t>(first_mode + change.mode)});
      };
      const Duration start = change.start.counts();  // Other programs do not wait for the start of brokers.
      if (start > 0ns) add(change.at - start, Edge::What::machines);
      add(change.at, start > 0ns ? Edge::What::brokers : Edge::What::change);
    }
  };
  add_changes(world, 0, 0);
  add_changes(own, world.size(), world_modes_);
  add_writer_edges(services_, world, horizon, edges);
  if (std::any_of(services_.components.begin(), services_.components.end(), [](const Component& one) { return one.is_group; }))
    add_group_edges(world, horizon, edges);
  for (const PartitionDown& down : downs) {
    edges.push_back({down.start, Edge::What::partition, down.partition, 1, down.mode});
    if (down.end < horizon) edges.push_back({down.end, Edge::What::partition, down.partition, -1, down.mode});
  }
  for (const ClusterDown& down : lockouts) {
    edges.push_back({down.start, Edge::What::lockout, down.cluster, 1, down.mode});
    if (down.end < horizon) edges.push_back({down.end, Edge::What::lockout, down.cluster, -1, down.mode});
  }
  // What goes away is first, so that what follows at the same instant finds its cause.
  std::vector<Edge> merged;
  merge_runs(edges, merged, [](const Edge& a, const Edge& b) { return std::tie(a.at, b.sign) < std::tie(b.at, a.sign); });

  Run run(*this);
  std::vector<CapabilityOutage> all;
  struct Open {
    bool open = false;
    CapabilityOutage outage;
    double share_s = 0;  // Of the partitions, times seconds.
    Run::Missing now, barred;
  };
  std::vector<Open> open(services_.capabilities.size());
  std::priority_queue<Instant, std::vector<Instant>, std::greater<>> patience;
  std::vector<Instant> started;
  const auto close_barrier = [&](std::uint32_t c, Instant now) {
    const Run::Missing barred = std::exchange(open[c].barred, {});
    if (barred.is_any() && now > barred.since) barriers->push_back({c, barred.since, now, barred.share, barred.at(now), open[c].outage.mode});
  };
  const auto look = [&](Instant now, std::uint16_t mode) {
    started.clear();
    run.settle(started);
    for (const Instant over : started)
      if (over < horizon) patience.push(over);
    for (std::uint32_t c = 0; c < open.size(); ++c) {
      Open& one = open[c];
      if (one.open) one.share_s += one.now.seconds_until(now);
      close_barrier(c, now);
      one.now = run.missing_from_now(c, {});
      if (barriers != nullptr && one.now.is_any() && services_.capabilities[c].load_share > 0)
        one.barred = run.missing_from_now(c, {.all_partitions = true});
      if (one.now.is_any() && !one.open) {
        one.open = true;
        one.share_s = 0;
        one.outage = {.capability = c, .start = now, .end = now, .mode = mode};
      } else if (!one.now.is_any() && one.open) {
        one.open = false;
        one.outage.end = now;
        one.outage.mean = from_seconds(one.share_s);
        if (now > one.outage.start) all.push_back(one.outage);
      }
    }
  };
  const auto change = [&](const Edge& edge) {
    if (edge.what == Edge::What::writer) return run.change_process(edge.index, edge.sign);
    const Change& of = edge.index < world.size() ? world[edge.index] : own[edge.index - world.size()];
    if (edge.sign > 0 && traits(of.effect).stops) run.note_stops(*inside(of.element), traits(of.effect).planned);
    if (edge.what != Edge::What::machines) run.change_brokers(*inside(of.element), edge.sign);
    if (edge.what == Edge::What::brokers) return;
    run.change_machines(*inside(of.element), edge.sign, traits(of.effect).planned);
    if (of.element.scope == Scope::region) run.region_away[of.element.a] += edge.sign;
  };
  std::uint16_t last_mode = 0;
  for (std::size_t e = 0; e < edges.size() || !patience.empty() || !run.due.empty();) {
    Instant now = never;
    if (e < edges.size()) now = edges[e].at;
    if (!patience.empty()) now = std::min(now, patience.top());
    if (!run.due.empty()) now = std::min(now, run.due.top());
    if (now >= horizon) break;
    run.instant = now;
    while (!patience.empty() && patience.top() == now) patience.pop();
    while (!run.due.empty() && run.due.top() == now) run.due.pop();
    bool begins = false;
    for (; e < edges.size() && edges[e].at == now; ++e) {
      const Edge& edge = edges[e];
      if (edge.what == Edge::What::partition)
        run.partition(edge.index, edge.sign);
      else if (edge.what == Edge::What::lockout)
        run.lockouts[edge.index] += edge.sign;
      else if (edge.what == Edge::What::group)
        run.change_group(world[edge.index], edge.sign);
      else
        change(edge);
      if (edge.sign > 0 && !begins) {
        begins = true;
        last_mode = edge.mode;
      }
    }
    look(now, last_mode);
  }
  for (std::uint32_t c = 0; c < open.size(); ++c) {
    Open& one = open[c];
    if (!one.open) continue;
    close_barrier(c, horizon);
    one.outage.end = horizon;
    one.outage.mean = from_seconds(one.share_s + one.now.seconds_until(horizon));
    all.push_back(one.outage);
  }
  std::sort(all.begin(), all.end(), [](const auto& a, const auto& b) { return std::tie(a.capability, a.start) < std::tie(b.capability, b.start); });
  return all;
}

}  // namespace nines::services
