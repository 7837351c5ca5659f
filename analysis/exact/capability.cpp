#include "analysis/exact/capability.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "analysis/exact/detail/capability_gaps.hpp"
#include "analysis/exact/detail/moves.hpp"
#include "analysis/exact/procedures/operations.hpp"
#include "analysis/exact/quorum.hpp"
#include "analysis/exact/repairs.hpp"
#include "analysis/exact/structure.hpp"
#include "analysis/exact/together.hpp"
#include "analysis/exact/worlds.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "models/base/law_grid.hpp"
#include "models/quorum/quorum.hpp"
#include "models/services/writer.hpp"
#include "models/world/full_disks.hpp"
#include "models/world/recovery_times.hpp"
#include "models/world/site.hpp"

namespace nines::analysis {
namespace {

using failure::Scope;
using services::Expression;

// From which age on a fault counts.
struct Grace {
  Duration length{0};
  bool fades = false;  // As in Expression.
  auto operator<=>(const Grace&) const = default;

  // For how long a fault of this length counts.
  double counted_s(double lasts_s) const {
    const double grace_s = seconds(length), within_s = std::min(lasts_s, grace_s);
    return lasts_s - within_s + (fades ? within_s * clients::expired_share(from_seconds(within_s), length) / 2 : 0);
  }
};

// The share of a fault's time that counts, if it does so only after a grace and only up to the age `until`.
double counted_share(const Law& law, Grace grace, Duration until) {
  static const LawGrid grid(4096);
  double all = 0, counted = 0;
  for (const double lasts_s : grid.samples_s(law)) {
    all += lasts_s;
    counted += grace.counted_s(std::min(lasts_s, seconds(until)));
  }
  return counted / std::max(1e-300, all);
}

// With the wait for working hours, which outlasts any grace.
Law time_away(const failure::Mode& mode) {
  return mode.repair.people && !mode.repair.shift.always() ? Law::exponential(from_seconds(world::mean_repair_s(mode))) : mode.duration;
}

// Where a fault acts. Each index is 0 if the fault is not confined to one such place, and else counts from 1.
struct Spot {
  std::uint32_t region = 0, zone = 0, node = 0;
  auto operator<=>(const Spot&) const = default;
};

Spot spot_of(const failure::Site& site, const failure::Element& element) {
  const auto index = [&](Scope scope) {
    const failure::Element whole = failure::encloses(scope, element.scope) ? failure::enclosing(site, element, scope) : element;
    return whole.scope == scope ? whole.a + 1 : 0;
  };
  return {index(Scope::region), index(Scope::zone), index(Scope::node)};
}

// The position of each spot among the different ones.
std::vector<std::uint32_t> ranks_of(const std::vector<Spot>& spots) {
  std::vector<Spot> sorted = spots;
  std::sort(sorted.begin(), sorted.end());
  std::vector<std::uint32_t> ranks;
  ranks.reserve(spots.size());
  for (const Spot& spot : spots) ranks.push_back(static_cast<std::uint32_t>(std::lower_bound(sorted.begin(), sorted.end(), spot) - sorted.begin()));
  return ranks;
}

class Builder {
 public:
  Builder(const Model& model, const world::Options& options) : model_(model), options_(options), site_(world::site_of(options)) {
    add(0, no_mode, {});
    add(1, no_mode, {});
    std::vector<Spot> of_processes;  // Of those on own nodes, as the site counts them.
    std::uint32_t externals = 0;
    for (const services::Process& process : options.services.processes) {
      number_.push_back(process.node.exists() ? static_cast<std::uint32_t>(of_processes.size()) : externals++);
      if (process.node.exists()) of_processes.push_back(spot_of(site_, {Scope::node, process.node.value, 0}));
    }
    const std::vector<Dual> laws = laws_of(model, options.modes);
    for (std::size_t a = 0; a < laws.size(); ++a) add(std::min(1.0, laws[a].value), model.atoms[a].mode, spot_of(site_, model.atoms[a].element));
    all_.atoms = model.atoms;
    all_.crews = crews_of(options.services.modes, site_);
    const std::vector<Crew> own_crews = all_.crews;
    all_.crews.insert(all_.crews.begin(), model.crews.begin(), model.crews.end());
    for (std::size_t m = 0; m < options.services.modes.size(); ++m) {
      const failure::Mode& mode = options.services.modes[m];
      const ModeMeans means = means_of(mode);
      const auto crew = crew_of(own_crews, mode);
      const int waits_for = crew == own_crews.end() ? -1 : static_cast<int>(model.crews.size()) + static_cast<int>(crew - own_crews.begin());
      for (const failure::Element& element : failure::elements_of(site_, mode)) {
        own_.push_back({element, static_cast<std::uint32_t>(failed_.size())});
        add(means.down_s / (means.up_s + means.down_s), options.modes.size() + m, element.scope == Scope::component ? of_processes[element.a] : Spot{});
        all_.atoms.push_back(
            {.mode = static_cast<std::uint16_t>(options.modes.size() + m), .element = element, .crew = waits_for, .kind = waits_for < 0 ? 0 : kind_of(*crew, mode)});
      }
    }
    const auto brokers = static_cast<std::uint32_t>(model.brokers.size()), nodes = static_cast<std::uint32_t>(site_.nodes.size());
    at_broker_.resize(brokers);
    at_node_.resize(nodes);
    for (std::uint32_t a = 0; a < model.atoms.size(); ++a) {
      const failure::Element& element = model.atoms[a].element;
      if (failure::is_link(element.scope)) {
        add_cut_link(a);
        continue;
      }
      if (model.atoms[a].role == Atom::Role::added) continue;
      for (const std::uint32_t broker : brokers_inside(model, element.scope, element.a)) {
        const std::uint32_t cluster = site_.broker_cluster[broker];
        if (cluster == failure::Site::nowhere ? model.atoms[a].role == Atom::Role::fault : acts_on(model, a, cluster))
          at_broker_[broker].push_back(first_atom + a);
      }
      if (model.atoms[a].role != Atom::Role::fault) continue;
      for (std::uint32_t node = 0; node < nodes; ++node)
        if (holds(element, NodeId{node})) at_node_[node].push_back(first_atom + a);
    }
    Together together = together_of(model, options);
    for (const std::vector<std::uint32_t>& group : together.groups) nest(group);
    doubt_ = std::move(together.doubt);
  }

  // The next capability needs partitions of these clusters. Their outages contain the times in which people keep brokers down.
  void expect_partitions_of(std::set<std::uint32_t> clusters) { with_partitions_ = std::move(clusters); }

  // The next capability can do without some clusters, so it is also down if those happen to elect while the others are down.
  void expect_elections(std::span<const PartitionGaps> gaps) {
    elections_.clear();
    for (const PartitionGaps& cluster : gaps) {
      elections_.push_back(static_cast<std::uint32_t>(failed_.size()));
      add(cluster.some.value, no_mode, {});
    }
  }

  // True where the expression does not hold. `partition`: the user's own.
  Structure without(const Expression& expression, std::uint32_t partition, Grace longer = {}) {
    longer = std::max(longer, Grace{expression.grace, expression.fades});
    if (expression.grace > Duration{0}) approximate_ = true;
    switch (expression.kind) {
      case Expression::Kind::component: return without(options_.services.components[expression.index], partition, longer);
      case Expression::Kind::partition: return or_added(lost(expression.index, partition, longer), expression.index, &Atom::of_mean, longer);
      case Expression::Kind::some_partition:
      case Expression::Kind::every_partition: {
        std::vector<Structure> all;
        for (std::uint32_t p = 0; p < model_.clusters[expression.index].partitions.size(); ++p) all.push_back(lost(expression.index, p, longer));
        if (expression.kind == Expression::Kind::every_partition && !elections_.empty())
          all.push_back(Structure::element(elections_[expression.index]));
        if (expression.kind == Expression::Kind::every_partition) return or_added(any(std::move(all)), expression.index, nullptr, longer);
        return or_added(Structure::all_of(std::move(all)), expression.index, &Atom::of_every, longer);
      }
      case Expression::Kind::at_least: break;
    }
    std::vector<Structure> parts;
    for (const Expression& part : expression.parts) parts.push_back(without(part, partition, longer));
    return missing(expression.k, std::move(parts));
  }

  // Counts such as "two of three nodes" are small if the diagram decides zone after zone, and node after node in each. The partitions of a large
  // cluster lie on consecutive nodes of different zones, so they need all zones first and then the nodes in their own order.
  std::optional<Diagram> diagram_of(const std::vector<Structure>& structures) const {
    constexpr std::size_t most_by_zones = 50'000;
    if (auto by_zones = Diagram::of_each(structures, ranks_of(spots_), most_by_zones)) return by_zones;
    std::vector<Spot> nodes;
    nodes.reserve(spots_.size());
    for (const Spot& spot : spots_) nodes.push_back(spot.node == 0 ? spot : Spot{.region = failure::Site::nowhere, .node = spot.node});
    return Diagram::of_each(structures, ranks_of(nodes));
  }

  // Calls visit(weight, failed) for each world in which no repair waits.
  template <class Visit>
  void for_each_failed(std::vector<double> failed, const Visit& visit) const {
    std::vector<Dual> laws;
    for (std::size_t a = 0; a < all_.atoms.size(); ++a) laws.push_back({failed[first_atom + a], 0});
    for_each_world(all_, std::span<const Dual>(laws), [&](const Dual& weight, std::span<const Dual> world) {
      for (std::size_t a = 0; a < world.size(); ++a) failed[first_atom + a] = world[a].value;
      visit(weight.value, failed);
    });
  }

  bool waits_approximated() const {
    return std::any_of(all_.crews.begin(), all_.crews.end(), [](const Crew& crew) { return crew.off > 0; });
  }
  double take_margin() {
    double sum = std::exchange(unplaced_, 0);
    const std::set<std::uint32_t> used = std::exchange(used_, {});
    for (const std::uint32_t cluster : used)
      for (const std::uint32_t a : model_.clusters[cluster].margins) sum += failed_[first_atom + a];
    for (const auto& [a, doubt] : doubt_)
      if (used.size() > 1 && used.contains(model_.atoms[a].cluster)) sum += doubt * failed_[first_atom + a];
    return sum;
  }
  const std::string& name_of(std::size_t index) const { return mode(index).name; }
  bool take_approximate() { return std::exchange(approximate_, false); }
  const std::vector<double>& failed() const { return failed_; }
  // The same where a mode never happens.
  std::vector<double> failed_without(std::size_t mode) const {
    std::vector<double> failed = failed_;
    for (std::size_t i = 0; i < failed.size(); ++i)
      if (mode_of_[i] == mode) failed[i] = 0;
    return failed;
  }

 private:
  static constexpr std::size_t no_mode = ~std::size_t{0};
  static constexpr std::uint32_t never_fails = 0, always_fails = 1, first_atom = 2;  // Elements of the structures.

  void add(double unavailability, std::size_t mode, Spot spot) {
    spots_.push_back(spot);
    failed_.push_back(unavailability);
    mode_of_.push_back(mode);
  }

  static Structure any(std::vector<Structure> parts) { return parts.empty() ? Structure::element(never_fails) : Structure::any_of(std::move(parts)); }

  // Notes the partitions and other groups that lose their quorum by this cut alone.
  void add_cut_link(std::uint32_t atom) {
    Watch watch(model_);
    watch.set(atom, true);
    for (std::uint32_t c = 0; c < model_.clusters.size(); ++c)
      for (std::uint32_t p = 0; p < model_.clusters[c].partitions.size(); ++p)
        if (watch.lost(c, p) && acts_on(model_, atom, c)) cut_links_[{c, p}].push_back(first_atom + atom);
    for (const services::Component& group : options_.services.components) {
      if (!group.is_group || model_.atoms[atom].role != Atom::Role::fault) continue;
      std::vector<std::uint32_t> voters(group.brokers.size());
      std::transform(group.brokers.begin(), group.brokers.end(), voters.begin(), [](BrokerId broker) { return broker.value; });
      if (!watch.has_quorum(voters)) cuts_of_group_[group.name].push_back(first_atom + atom);
    }
  }

  // An element for a multiple of a derived atom's probability.
  std::uint32_t multiple(std::uint32_t element, double times) {
    if (times == 1) return element;
    const auto [known, fresh] = multiples_.try_emplace({element, times}, static_cast<std::uint32_t>(failed_.size()));
    if (fresh) add(std::min(1.0, times * failed_[element]), mode_of_[element], spots_[element]);
    return known->second;
  }

  // `down`, or the time that restores and the like add. A null `factor` stands for 1.
  Structure or_added(Structure down, std::uint32_t cluster, double Atom::*factor, Grace longer) {
    std::vector<Structure> parts;
    for (const std::uint32_t a : model_.clusters[cluster].added)
      parts.push_back(fault(multiple(first_atom + a, factor == nullptr ? 1 : model_.atoms[a].*factor), longer));
    used_.insert(cluster);
    if (parts.empty()) return down;
    parts.push_back(std::move(down));
    return any(std::move(parts));
  }

  // A shortened fault is part of its source, which also stops the other processes of that region. Anything else is part of all time.
  std::uint32_t whole_of(std::uint32_t element) const {
    const std::uint32_t atom = element - first_atom;
    if (atom >= model_.atoms.size() || model_.atoms[atom].role != Atom::Role::shortened) return always_fails;
    const std::uint32_t source = model_.atoms[atom].source;
    return model_.atoms[source].crew >= 0 || failed_[first_atom + source] <= 0 ? always_fails : first_atom + source;
  }

  // Makes each of these atoms a part of the next more probable one.
  void nest(const std::vector<std::uint32_t>& atoms) {
    std::vector<std::uint32_t> elements;
    for (const std::uint32_t a : atoms)
      for (const double times : {1.0, model_.atoms[a].of_mean, model_.atoms[a].of_every}) elements.push_back(multiple(first_atom + a, times));
    std::stable_sort(elements.begin(), elements.end(), [&](std::uint32_t a, std::uint32_t b) { return failed_[a] > failed_[b]; });
    std::uint32_t outer = whole_of(first_atom + atoms.front());
    std::vector<Structure> conditions;
    if (outer != always_fails) conditions.push_back(Structure::element(outer));
    for (const std::uint32_t element : elements) {
      if (conditions.empty() || failed_[element] < failed_[outer]) {
        conditions.push_back(Structure::element(multiple(element, 1 / failed_[outer])));
        outer = element;
      }
      nested_[element] = Structure::all_of(conditions);
    }
  }

  Structure present(std::uint32_t element) {
    if (const auto nested = nested_.find(element); nested != nested_.end()) return nested->second;
    const std::uint32_t whole = whole_of(element);
    if (whole == always_fails) return Structure::element(element);
    return Structure::all_of({Structure::element(whole), Structure::element(multiple(element, 1 / failed_[whole]))});
  }

  // Fewer than k hold.
  static Structure missing(std::size_t k, std::vector<Structure> down) {
    if (k == 0) return Structure::element(never_fails);
    if (k > down.size()) return Structure::element(always_fails);
    const std::size_t allowed = down.size() - k;
    return Structure::at_least(allowed + 1, std::move(down));
  }

  const failure::Mode& mode(std::size_t index) const {
    return index < options_.modes.size() ? options_.modes[index] : options_.services.modes[index - options_.modes.size()];
  }

  // An element that is true with the probability that the fault, given that it is there, has outlasted the grace and is younger than `until`. Faults
  // in different places have independent ages.
  Structure share(std::uint32_t element, Grace grace, Duration until = Duration::max()) {
    const std::size_t m = mode_of_[element];
    const auto [known, fresh] = shares_.try_emplace({m, spots_[element], grace, until}, static_cast<std::uint32_t>(failed_.size()));
    if (fresh) {
      const auto [cached, is_new] = counted_.try_emplace({m, grace, until});
      if (is_new) cached->second = counted_share(time_away(mode(m)), grace, until);
      add(cached->second, no_mode, spots_[element]);
    }
    return Structure::element(known->second);
  }

  // An element that is true with the probability that the machines are still down, given that the fault is there. After that only brokers start.
  Structure before_start(std::uint32_t element) {
    const auto [known, fresh] = before_starts_.try_emplace(element, static_cast<std::uint32_t>(failed_.size()));
    if (fresh) {
      const Atom& atom = model_.atoms[element - first_atom];
      const double down_s = means_of(mode(atom.mode)).down_s + atom.wait_s;
      add(down_s / (down_s + atom.start_s), no_mode, spots_[element]);
    }
    return Structure::element(known->second);
  }

  // The fault is there, and has been for longer than that.
  Structure fault(std::uint32_t element, Grace longer) {
    if (longer.length == Duration{0}) return present(element);
    return Structure::all_of({present(element), share(element, longer)});
  }

  Structure broker_down(std::uint32_t broker, Grace longer) {
    std::vector<Structure> faults;
    for (const std::uint32_t atom : at_broker_[broker]) faults.push_back(fault(atom, longer));
    return any(std::move(faults));
  }

  // The brokers that run a component, such as a metadata group. Recoveries bring back only partitions, so a broker is down for the whole of a fault
  // that destroys its disk, and then for as long as people keep it down.
  std::vector<Structure> brokers_down(const services::Component& component, Grace longer) {
    const auto is_relevant = [&](std::uint32_t cluster) {
      const auto is_inside = [&](BrokerId broker) { return site_.broker_cluster[broker.index()] == cluster; };
      return !with_partitions_.contains(cluster) && std::ranges::any_of(component.brokers, is_inside);
    };
    std::vector<HeldBrokers> all = model_.operations ? model_.operations->held() : std::vector<HeldBrokers>{};
    std::erase_if(all, [&](const HeldBrokers& held) { return !is_relevant(model_.atoms[held.atom].cluster); });
    for (const HeldBrokers& held : all) used_.insert(model_.atoms[held.atom].cluster);
    for (std::uint32_t cluster = 0; cluster < model_.clusters.size(); ++cluster)
      for (const std::uint32_t a : model_.clusters[cluster].replaced)
        if (traits(mode(model_.atoms[a].mode).effect).damages_disks() && is_relevant(cluster)) all.push_back({a, a});
    std::map<std::uint32_t, std::vector<Structure>> ways;  // By broker.
    for (const HeldBrokers& held : all) {
      if (!held.inside) {
        unplaced_ += failed_[first_atom + held.atom];
        continue;
      }
      const failure::Element& element = model_.atoms[*held.inside].element;
      for (const std::uint32_t broker : brokers_inside(model_, element.scope, element.a))
        ways[broker].push_back(fault(first_atom + held.atom, longer));
    }
    std::vector<Structure> down;
    for (const BrokerId broker : component.brokers) {
      ways[broker.value].push_back(broker_down(broker.value, longer));
      down.push_back(any(std::move(ways[broker.value])));
    }
    return down;
  }

  bool holds(const failure::Element& element, NodeId node) const {
    if (element.scope == Scope::node) return node.value == element.a;
    return failure::encloses(element.scope, Scope::node) && failure::enclosing(site_, {Scope::node, node.value, 0}, element.scope) == element;
  }

  const failure::Element& element_of(std::uint32_t atom) const { return model_.atoms[atom - first_atom].element; }

  // The first node to which the process can move during this fault.
  std::optional<NodeId> refuge_from(std::uint32_t atom, const services::Process& process) const {
    const auto found = std::ranges::find_if(process.others, [&](NodeId other) { return !holds(element_of(atom), other); });
    return found == process.others.end() ? std::nullopt : std::optional(*found);
  }

  Structure machines_down(std::uint32_t atom, Grace longer) {
    if (model_.atoms[atom - first_atom].start_s <= 0) return fault(atom, longer);
    return Structure::all_of({fault(atom, longer), before_start(atom)});
  }

  Structure until_moved(std::uint32_t atom, const services::Process& process, Grace longer) {
    approximate_ = true;
    return Structure::all_of({machines_down(atom, {}), share(atom, longer, process.moves_after(traits(mode(mode_of_[atom]).effect).planned))});
  }

  // Regular faults that hit a single process again on the node to which it has moved.
  void add_extra_hits(const services::Process& process, Grace longer, std::vector<Structure>& faults) {
    const std::vector<std::uint32_t>& at_home = at_node_[process.node.index()];
    std::vector<const failure::Mode*> modes;
    for (const std::uint32_t atom : at_home)
      if (const failure::Mode* of = &mode(mode_of_[atom]); refuge_from(atom, process) && std::ranges::count(modes, of) == 0) modes.push_back(of);
    for (const std::uint32_t first : at_home) {
      const std::optional<NodeId> refuge = refuge_from(first, process);
      if (!refuge) continue;
      const auto [extra, is_new] = extra_hits_.try_emplace({process.name, first});
      if (is_new) extra->second = extra_hits(mode(mode_of_[first]), modes, process);
      if (extra->second <= 0) continue;
      for (const std::uint32_t second : at_node_[refuge->index()])
        if (mode_of_[second] == mode_of_[first] && !holds(element_of(second), process.node))
          faults.push_back(Structure::all_of({until_moved(second, process, longer), Structure::element(multiple(always_fails, extra->second))}));
    }
  }

  // Several faults together can leave no node to move to. In a larger pool that is too rare to count.
  void add_lost_pool(const services::Process& process, Grace longer, std::vector<Structure>& faults) {
    constexpr std::size_t most_nodes = 3;
    if (process.others.size() < 2 || process.others.size() > most_nodes) return;
    std::vector<Structure> nodes;
    for (const NodeId node : process.others) {
      std::vector<Structure> ways;
      for (const std::uint32_t atom : at_node_[node.index()]) ways.push_back(machines_down(atom, longer));
      nodes.push_back(any(std::move(ways)));
    }
    faults.push_back(Structure::all_of(std::move(nodes)));
  }

  // The faults of the writer's zone and region count until a standby has taken over.
  void add_lost_writer(const services::Writer& writer, Grace longer, std::vector<Structure>& faults) {
    for (std::uint32_t a = 0; a < model_.atoms.size(); ++a) {
      if (model_.atoms[a].role != Atom::Role::fault) continue;
      const Duration stop = services::longest_stop(writer, model_.atoms[a].element, mode(model_.atoms[a].mode).effect);
      if (stop <= 0ns) continue;
      approximate_ = true;
      faults.push_back(Structure::all_of({machines_down(first_atom + a, {}), share(first_atom + a, longer, stop)}));
    }
  }

  Structure process_down(std::uint32_t p, const services::Component& component, Grace longer) {
    const services::Process& process = options_.services.processes[p];
    const Scope scope = process.node.exists() ? Scope::component : Scope::external;
    std::vector<Structure> faults;
    for (const auto& [element, index] : own_)
      if (element.scope == scope && element.a == number_[p]) faults.push_back(fault(index, longer));
    if (!process.node.exists()) return any(std::move(faults));
    for (const std::uint32_t atom : at_node_[process.node.index()]) {
      if (component.region && element_of(atom).scope == Scope::region) continue;
      faults.push_back(refuge_from(atom, process) ? until_moved(atom, process, longer) : machines_down(atom, longer));
    }
    if (component.processes.size() == 1) add_extra_hits(process, longer, faults);
    if (!component.region) add_lost_pool(process, longer, faults);
    return any(std::move(faults));
  }

  // The mean time between two stops of a component's only instance.
  Duration between_stops(const services::Component& component) const {
    const NodeId node = component.processes.empty() ? NodeId{} : options_.services.processes[component.processes.front()].node;
    double per_s = 1 / seconds(100 * year);
    const auto count = [&](std::uint32_t element) {
      const failure::Mode& of = mode(mode_of_[element]);
      if (traits(of.effect).stops) per_s += 1 / of.up_time.mean_s();
    };
    if (!node.exists() && component.brokers.empty()) return from_seconds(1 / per_s);
    for (const std::uint32_t atom : node.exists() ? at_node_[node.index()] : at_broker_[component.brokers.front().index()])
      if (model_.atoms[atom - first_atom].role == Atom::Role::fault) count(atom);
    for (const auto& [element, index] : own_)
      if (node.exists() && element.scope == Scope::component && element.a == number_[component.processes.front()]) count(index);
    return from_seconds(1 / per_s);
  }

  Structure without(const services::Component& component, std::uint32_t partition, Grace longer) {
    std::vector<Structure> down;
    for (const std::uint32_t p : component.processes) down.push_back(process_down(p, component, longer));
    for (Structure& broker : brokers_down(component, longer)) down.push_back(std::move(broker));
    std::vector<Structure> ways{missing(component.needed, std::move(down)), without(component.needs, partition, longer)};
    if (!component.processes.empty())
      if (const auto& writer = options_.services.processes[component.processes.front()].writer) add_lost_writer(*writer, longer, ways);
    // The chance of a restart grows with the age of an outage, as that of an expired token does. Several instances hardly ever all restart in one.
    if (component.start_needs.k > 0 && component.processes.size() + component.brokers.size() == 1) {
      approximate_ = true;
      ways.push_back(without(component.start_needs, partition, {between_stops(component), true}));
    }
    if (component.is_group)
      for (const std::uint32_t link : cuts_of_group_[component.name]) ways.push_back(fault(link, longer));
    return Structure::any_of(std::move(ways));
  }

  Structure lost(std::uint32_t cluster, std::uint32_t partition, Grace longer) {
    const std::vector<std::uint32_t>& voters = model_.clusters[cluster].partitions[partition];
    std::vector<Structure> down;
    const auto keeps_quorum = [&](std::uint32_t element) {  // Inside a place that is cut off.
      const Atom& atom = model_.atoms[element - first_atom];
      const auto is_there = [&](std::uint32_t voter) { return is_inside(model_, voter, atom.element.scope, atom.element.a); };
      return is_cut(atom.effect) && std::ranges::count_if(voters, is_there) >= model_.clusters[cluster].needed_of(partition);
    };
    for (const std::uint32_t broker : voters) {
      std::vector<Structure> faults;
      for (const std::uint32_t atom : at_broker_[broker])
        if (!keeps_quorum(atom)) faults.push_back(fault(atom, longer));
      down.push_back(any(std::move(faults)));
    }
    std::vector<Structure> ways;
    ways.push_back(missing(static_cast<std::size_t>(model_.clusters[cluster].needed_of(partition)), std::move(down)));
    for (const std::uint32_t link : cut_links_[{cluster, partition}]) ways.push_back(fault(link, longer));
    return any(std::move(ways));
  }

  const Model& model_;
  const world::Options& options_;
  failure::Site site_;
  Model all_;                                                    // Atoms and crews only: the world's, then those of what runs beside the brokers.
  std::vector<double> failed_;                                   // By element of the structures.
  std::vector<std::size_t> mode_of_;                             // By the same; no_mode: of none.
  std::vector<Spot> spots_;                                      // By the same.
  std::vector<std::pair<failure::Element, std::uint32_t>> own_;  // Atoms of what runs beside the brokers.
  std::vector<std::vector<std::uint32_t>> at_broker_, at_node_;  // Elements of the world's atoms that take it away.
  std::map<std::uint32_t, std::uint32_t> before_starts_;         // By the element of an atom.
  std::vector<std::uint32_t> number_;                            // Per process: of its kind, as the site counts them.
  std::map<std::tuple<std::size_t, Spot, Grace, Duration>, std::uint32_t> shares_;
  std::map<std::tuple<std::size_t, Grace, Duration>, double> counted_;  // By mode.
  std::map<std::pair<std::uint32_t, double>, std::uint32_t> multiples_;
  std::map<std::pair<std::string, std::uint32_t>, double> extra_hits_;                       // By the name of a process and the element of an atom.
  std::map<std::pair<std::uint32_t, std::uint32_t>, std::vector<std::uint32_t>> cut_links_;  // By cluster and partition.
  std::map<std::string, std::vector<std::uint32_t>> cuts_of_group_;                          // By the name of a component.
  std::map<std::uint32_t, Structure> nested_;  // What stands for an element that overlaps with those of other clusters.
  std::map<std::uint32_t, double> doubt_;      // Together::doubt
  std::set<std::uint32_t> used_;               // The clusters that were used since take_margin().
  double unplaced_ = 0;                        // Since take_margin(): the share of time in which people keep unknown brokers down.
  std::set<std::uint32_t> with_partitions_;
  std::vector<std::uint32_t> elections_;  // By cluster: the element that is true while it elects. See expect_elections().
  bool approximate_ = false;
};

// Partitions on the same brokers are down at the same times.
struct AlikePartitions {
  std::uint32_t first = 0, count = 0;
};

// Groups the first `partitions` partitions of a cluster.
std::vector<AlikePartitions> by_voters(const Model& model, std::uint32_t cluster, std::uint32_t partitions) {
  if (partitions == 1) return {{0, 1}};
  std::vector<AlikePartitions> groups;
  std::map<std::set<std::uint32_t>, std::size_t> known;
  for (std::uint32_t p = 0; p < partitions; ++p) {
    const std::vector<std::uint32_t>& voters = model.clusters[cluster].partitions[p];
    const auto [found, is_new] = known.try_emplace({voters.begin(), voters.end()}, groups.size());
    if (is_new) groups.push_back({.first = p});
    ++groups[found->second].count;
  }
  return groups;
}

}  // namespace

std::vector<std::optional<CapabilityAnswer>> capabilities_of(const Model& model, const world::Options& options, std::span<const PartitionGaps> gaps) {
  if (!repairs_are_solved(options.services.modes, world::site_of(options)))
    return std::vector<std::optional<CapabilityAnswer>>(options.services.capabilities.size());
  Builder builder(model, options);
  std::vector<std::optional<CapabilityAnswer>> all;
  for (const services::Capability& capability : options.services.capabilities) {
    const std::uint32_t cluster = capability.cluster.value_or(0);
    const auto partitions = static_cast<std::uint32_t>(services::asks_for_a_partition(capability.works) ? model.clusters[cluster].partitions.size() : 1);
    const std::vector<AlikePartitions> groups = by_voters(model, cluster, partitions);
    builder.expect_partitions_of(clusters_needed_by(capability.works, options.services));
    builder.expect_elections(capability.name == named::some_cluster ? gaps : std::span<const PartitionGaps>());
    std::vector<Structure> structures;
    structures.reserve(groups.size());
    for (const AlikePartitions& group : groups) structures.push_back(builder.without(capability.works, group.first));
    const std::optional<Diagram> diagram = builder.diagram_of(structures);
    const bool approximate = builder.take_approximate();
    const double off = builder.take_margin();
    if (!diagram) {
      all.emplace_back();
      continue;
    }
    const auto mean = [&](const std::vector<double>& failed) {
      double sum = 0;
      builder.for_each_failed(failed, [&](double weight, const std::vector<double>& world) {
        const std::vector<double> each = diagram->probabilities(world);
        for (std::size_t g = 0; g < groups.size(); ++g) sum += weight * groups[g].count * each[g];
      });
      return std::max(0.0, sum) / partitions;
    };
    CapabilityAnswer answer;
    answer.without = mean(builder.failed());
    const CapabilityGaps elections = gaps_of(capability, model, options, gaps);
    const Gap full_disks = full_disks_of(capability.works, options);
    const Gap gap = elections.all + full_disks;
    const double rest = 1 - answer.without;
    answer.gaps = {gap.value * rest, gap.low * rest, gap.high * rest};
    answer.off = off;
    answer.waits = builder.waits_approximated();
    answer.approximate = approximate || answer.waits;
    for (std::size_t m = 0; m < options.modes.size() + options.services.modes.size(); ++m) {
      const double gained = answer.without - mean(builder.failed_without(m)) + (m < elections.by_mode.size() ? rest * elections.by_mode[m] : 0);
      if (gained <= 0 || answer.fraction() <= 0) continue;
      const std::string& name = builder.name_of(m);  // Updates have a mode for the brokers and one for the components.
      const auto known = std::ranges::find(answer.causes, name, &Cause::mode);
      (known != answer.causes.end() ? *known : answer.causes.emplace_back(Cause{name, 0})).share += gained / answer.fraction();
    }
    if (const auto mode = world::full_disk_mode(options, cluster); mode && full_disks.value > 0)
      answer.causes.push_back({options.modes[*mode].name, rest * full_disks.value / answer.fraction()});
    std::stable_sort(answer.causes.begin(), answer.causes.end(), [](const auto& a, const auto& b) { return a.share > b.share; });
    all.push_back(std::move(answer));
  }
  return all;
}

}  // namespace nines::analysis
