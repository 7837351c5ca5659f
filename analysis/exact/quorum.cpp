#include "analysis/exact/quorum.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "analysis/exact/expansion.hpp"
#include "analysis/exact/procedures/operations.hpp"
#include "analysis/exact/worlds.hpp"
#include "models/base/check.hpp"
#include "models/quorum/quorum.hpp"

namespace nines::analysis {
namespace {

using failure::Scope;

constexpr std::uint64_t most_states = std::uint64_t{1} << 16;
constexpr std::size_t most_on_a_node = 6;  // More brokers on one node are taken for one thing that is shared.

// A large part spends nearly all its time on states with many faults at once. It leaves out each state whose probability
// is less than this share of the time in which some partition has no quorum. Smaller parts leave out nothing.
constexpr double negligible_share = 1e-12, roughly_negligible_share = 1e-8;
constexpr std::uint64_t least_large_work = 1'000'000;
// From so many states on, it pays to look for a partition with the same answer.
constexpr std::uint64_t many_states = 128;
constexpr std::size_t most_tabulated_voters = 9;  // With more, leaving out unlikely sets saves more than a table of all.

std::vector<double> numbers_of(Dual number) { return {number.value, number.slope}; }
std::vector<double> numbers_of(const Many& many) { return {many.value.begin(), many.value.end()}; }
double least_value(Dual number) { return number.value; }
double least_value(const Many& many) { return *std::min_element(many.value.begin(), many.value.end()); }
double greatest_value(Dual number) { return number.value; }
double greatest_value(const Many& many) { return *std::max_element(many.value.begin(), many.value.end()); }

bool local_scope(Scope scope) { return scope == Scope::broker || scope == Scope::node; }

std::size_t inside(const std::vector<std::uint32_t>& voters, const std::vector<std::uint32_t>& island) {
  return static_cast<std::size_t>(
      std::count_if(voters.begin(), voters.end(), [&](std::uint32_t b) { return std::binary_search(island.begin(), island.end(), b); }));
}

// Whether some partition has voters in two regions. `broker_of` translates the voters to the model's brokers.
bool spans_regions(const Model& model, const std::vector<std::vector<std::uint32_t>>& partitions, const std::vector<std::uint32_t>& broker_of) {
  const auto differ = [&](std::uint32_t a, std::uint32_t b) { return model.brokers[broker_of[a]].region != model.brokers[broker_of[b]].region; };
  return std::any_of(partitions.begin(), partitions.end(),
                     [&](const auto& voters) { return std::adjacent_find(voters.begin(), voters.end(), differ) != voters.end(); });
}

// The probability of each set of voters that are up, apart from shared switches. Bit i of the index stands for broker i.
template <class Number>
std::vector<Number> law_of_up_sets(const std::vector<std::vector<std::uint32_t>>& nodes, const Frontier::Laws<Number>& laws) {
  std::vector<Number> law(std::size_t{1} << laws.broker.size(), surely<Number>());
  for (std::size_t up = 0; up < law.size(); ++up) {
    for (std::size_t n = 0; n < nodes.size(); ++n) {
      Number own = not_(laws.node[n]);
      bool is_any_up = false;
      for (const std::uint32_t b : nodes[n]) {
        const bool is_up = (up >> b & 1) != 0;
        own = own * (is_up ? not_(laws.broker[b]) : laws.broker[b]);
        is_any_up = is_any_up || is_up;
      }
      law[up] = law[up] * (is_any_up ? own : own + laws.node[n]);
    }
  }
  return law;
}

// The probability that one partition has no quorum. `broken` is its table, and the `stopped` brokers are surely down.
template <class Number>
Number lost_alone(const std::vector<Number>& up_sets, const std::vector<std::uint8_t>& broken, const std::vector<bool>& stopped) {
  std::size_t may_run = 0;
  for (std::size_t b = 0; b < stopped.size(); ++b) may_run |= static_cast<std::size_t>(stopped[b] ? 0 : 1) << b;
  if (broken[may_run] != 0) return surely<Number>();
  Number lost{};
  for (std::size_t up = 0; up < up_sets.size(); ++up)
    if (broken[up & may_run] != 0) lost += up_sets[up];
  return lost;
}

}  // namespace

std::vector<Dual> laws_of(const Model& model) {
  std::vector<Dual> laws;
  laws.reserve(model.atoms.size());
  for (const Atom& atom : model.atoms) laws.push_back({atom.unavailability, atom.per_s});
  return laws;
}

std::vector<Dual> laws_of(const Model& model, const std::vector<failure::Mode>& modes) {
  std::vector<Dual> laws;
  laws.reserve(model.atoms.size());
  std::vector<AtomLaw> atoms;
  fault_laws(model, modes, atoms);
  if (model.operations) {
    std::vector<Law> durations(modes.size());
    std::transform(modes.begin(), modes.end(), durations.begin(), duration_of);
    model.operations->derive(durations, atoms);
  }
  for (const AtomLaw& law : atoms) laws.push_back({law.unavailability, law.per_s});
  return laws;
}

QuorumSolver::QuorumSolver(const Model& model, std::size_t cluster) : model_(&model), cluster_(&model.clusters[cluster]) {
  atoms_of_.resize(model.brokers.size());
  for (std::uint32_t a = 0; a < model.atoms.size(); ++a) {
    if (!acts_on(model, a, cluster)) continue;
    const failure::Element& element = model.atoms[a].element;
    for (const std::uint32_t b : brokers_inside(model, element.scope, element.a)) atoms_of_[b].push_back(a);
    if (element.scope == Scope::zone_pair || element.scope == Scope::region_pair)
      for (const std::uint32_t b : brokers_inside(model, element.scope, element.b)) atoms_of_[b].push_back(a);
  }
  // Partitions with the same voters and the same need stand or fall together.
  std::map<std::pair<std::vector<std::uint32_t>, int>, std::uint32_t> known;
  std::vector<int> needs;
  for (std::vector<std::uint32_t> voters : cluster_->partitions) {
    std::sort(voters.begin(), voters.end());
    const int needed = cluster_->needed_of(unlike_of_.size());
    const auto [at, fresh] = known.try_emplace({voters, needed}, static_cast<std::uint32_t>(unlike_.size()));
    unlike_of_.push_back(at->second);
    if (!fresh) continue;
    unlike_.push_back(std::move(voters));
    needs.push_back(needed);
  }
  all_ = without_variants(unlike_, std::move(needs));
  if (all_.frontier) add_variants(all_);
  if (!all_.frontier)
    limits_ = "the replicas of " + cluster_->name + " overlap so widely that only bounds can be computed for quorum losses across partitions";
}

QuorumSolver::Part QuorumSolver::without_variants(std::vector<std::vector<std::uint32_t>> partitions, std::vector<int> needs) const {
  Part part;
  part.needs = std::move(needs);
  for (const auto& voters : partitions) part.broker_of.insert(part.broker_of.end(), voters.begin(), voters.end());
  std::sort(part.broker_of.begin(), part.broker_of.end());
  part.broker_of.erase(std::unique(part.broker_of.begin(), part.broker_of.end()), part.broker_of.end());
  std::map<std::uint32_t, std::uint32_t> local, node_at;
  for (std::uint32_t b = 0; b < part.broker_of.size(); ++b) {
    local[part.broker_of[b]] = b;
    const auto [node, fresh] = node_at.try_emplace(model_->brokers[part.broker_of[b]].node, static_cast<std::uint32_t>(part.nodes.size()));
    if (fresh) part.nodes.emplace_back();
    part.nodes[node->second].push_back(b);
  }
  for (auto& voters : partitions)
    for (std::uint32_t& b : voters) b = local[b];
  part.partitions = std::move(partitions);
  part.node_atoms.resize(part.nodes.size());
  part.broker_atoms.resize(part.broker_of.size());
  add_switches(part, node_at);
  part.frontier = Frontier::over(part.nodes, part.partitions);
  return part;
}

// What is one broker's or one node's stays with it; what stops everybody is a factor of its own; a cut that leaves nobody a majority inside is as
// good as a stop; and a cut between voters that nobody shares does nothing.
void QuorumSolver::add_switches(Part& part, const std::map<std::uint32_t, std::uint32_t>& node_at) const {
  const auto everybody = part.broker_of.size();
  std::map<std::pair<Switch::Kind, std::vector<std::uint32_t>>, std::size_t> known;
  const auto add_shared = [&](Switch::Kind kind, std::vector<std::uint32_t> in, std::vector<std::uint32_t> other, std::uint32_t atom) {
    std::vector<std::uint32_t> key = in;
    key.push_back(~0u);
    key.insert(key.end(), other.begin(), other.end());
    const auto [at, fresh] = known.try_emplace({kind, key}, part.shared.size());
    if (fresh) part.shared.push_back({kind, std::move(in), std::move(other), {}});
    part.shared[at->second].atoms.push_back(atom);
  };
  std::vector<std::uint32_t> node_of(everybody);
  for (std::uint32_t n = 0; n < part.nodes.size(); ++n)
    for (const std::uint32_t b : part.nodes[n]) node_of[b] = n;
  std::vector<std::uint32_t> felt_here;
  for (const std::uint32_t b : part.broker_of) felt_here.insert(felt_here.end(), atoms_of_[b].begin(), atoms_of_[b].end());
  std::sort(felt_here.begin(), felt_here.end());
  felt_here.erase(std::unique(felt_here.begin(), felt_here.end()), felt_here.end());
  const auto locally = [&](Scope scope, std::uint32_t index) {
    std::vector<std::uint32_t> in;
    for (std::uint32_t b = 0; b < everybody; ++b)
      if (is_inside(*model_, part.broker_of[b], scope, index)) in.push_back(b);
    return in;
  };
  for (const std::uint32_t a : felt_here) {
    const Atom& atom = model_->atoms[a];
    std::vector<std::uint32_t> in = local_scope(atom.element.scope) ? std::vector<std::uint32_t>{} : locally(atom.element.scope, atom.element.a);
    if (atom.element.scope == Scope::broker) {
      in = {static_cast<std::uint32_t>(std::lower_bound(part.broker_of.begin(), part.broker_of.end(), atom.element.a) - part.broker_of.begin())};
    } else if (atom.element.scope == Scope::node) {
      in = part.nodes[node_at.at(atom.element.a)];
    }
    if (in.empty()) continue;  // Of a pair, the other half is here.
    if (atom.element.scope == Scope::backbone) {
      if (spans_regions(*model_, part.partitions, part.broker_of)) add_shared(Switch::Kind::regions, {}, {}, a);
      continue;
    }
    bool stop = atom.effect == Atom::Effect::stops;
    if (!stop) {
      const bool pair = atom.element.scope == Scope::zone_pair || atom.element.scope == Scope::region_pair;
      const std::vector<std::uint32_t> other = pair ? locally(atom.element.scope, atom.element.b) : std::vector<std::uint32_t>{};
      bool felt = false, majority_inside = false;
      for (std::size_t p = 0; p < part.partitions.size(); ++p) {
        const std::vector<std::uint32_t>& voters = part.partitions[p];
        const std::size_t here = inside(voters, in), there = pair ? inside(voters, other) : voters.size() - here;
        felt = felt || (here > 0 && there > 0);
        majority_inside = majority_inside || here >= static_cast<std::size_t>(part.needs[p]);
      }
      if (!felt) continue;
      if (pair) {
        add_shared(Switch::Kind::between, in, other, a);
        continue;
      }
      // Whoever shares a node with a broker that is cut off still reaches it.
      stop = !majority_inside && !(atom.element.scope == Scope::broker && part.nodes[node_of[in[0]]].size() > 1);
      if (!stop) {
        add_shared(Switch::Kind::island, in, {}, a);
        continue;
      }
    }
    if (in.size() == everybody) {
      part.total_atoms.push_back(a);
    } else if (in.size() == 1) {
      part.broker_atoms[in[0]].push_back(a);
    } else if (const std::uint32_t n = node_of[in[0]]; part.nodes[n].size() == in.size() && in.size() <= most_on_a_node &&
                                                       std::all_of(in.begin(), in.end(), [&](std::uint32_t b) { return node_of[b] == n; })) {
      part.node_atoms[n].push_back(a);
    } else {
      add_shared(Switch::Kind::stops, in, {}, a);
    }
  }
  // With so many brokers on a node, they would all have to be remembered while the node is passed; its own fate is shared instead.
  std::vector<std::vector<std::uint32_t>> nodes;
  for (auto& node : part.nodes) {
    if (node.size() <= most_on_a_node) {
      nodes.push_back(std::move(node));
      continue;
    }
    for (const std::uint32_t b : node) nodes.push_back({b});
  }
  if (nodes.size() != part.nodes.size()) {
    std::vector<std::vector<std::uint32_t>> atoms(nodes.size());
    for (std::uint32_t n = 0; n < nodes.size(); ++n)
      if (const std::uint32_t was = node_of[nodes[n][0]]; !part.node_atoms[was].empty()) atoms[n] = part.node_atoms[was];
    part.node_atoms = std::move(atoms);
  }
  part.nodes = std::move(nodes);

  // As many of them together as there is room for, and one at least. Each set of cuts has a table of what breaks a partition: 2^15 entries for one of 15 replicas.
  const std::size_t n = part.shared.size();
  std::size_t widest = 0;
  for (const auto& voters : part.partitions) widest = std::max(widest, voters.size());
  const bool can_be_cut = std::any_of(part.shared.begin(), part.shared.end(), [](const Switch& each) { return each.kind != Switch::Kind::stops; });
  const std::uint64_t room = can_be_cut && widest > 9 ? most_states >> (widest - 9) : most_states;
  std::uint64_t subsets = 1, states = 1;
  while (part.most_down < n && states <= room) {
    subsets = subsets * (n - part.most_down) / (part.most_down + 1);
    if (states + subsets > room && part.most_down > 0) break;
    states += subsets;
    ++part.most_down;
  }
  part.states = states;
}

void QuorumSolver::add_variants(Part& part) const {
  std::vector<std::size_t> cuts;
  for (std::size_t s = 0; s < part.shared.size(); ++s)
    if (part.shared[s].kind != Switch::Kind::stops) cuts.push_back(s);
  std::vector<std::uint32_t> node_of(part.broker_of.size());
  for (std::uint32_t b = 0; b < node_of.size(); ++b) node_of[b] = model_->brokers[part.broker_of[b]].node;
  // Per cut and broker: its side. Two brokers are cut off from each other if both have a side, and not the same one.
  constexpr std::int64_t no_side = -1;
  std::vector<std::vector<std::int64_t>> sides;
  for (const std::size_t s : cuts) {
    const Switch& cut = part.shared[s];
    std::vector<std::int64_t>& side = sides.emplace_back(node_of.size(), cut.kind == Switch::Kind::island ? 0 : no_side);
    for (const std::uint32_t b : cut.other) side[b] = 0;
    for (const std::uint32_t b : cut.inside) side[b] = 1;
    if (cut.kind != Switch::Kind::regions) continue;
    for (std::uint32_t b = 0; b < side.size(); ++b) side[b] = model_->brokers[part.broker_of[b]].region;
  }
  std::vector<std::size_t> on;
  const Frontier::Connected connected = [&](std::uint32_t a, std::uint32_t b) {
    if (node_of[a] == node_of[b]) return true;
    return std::none_of(on.begin(), on.end(), [&](std::size_t i) {
      const std::vector<std::int64_t>& side = sides[i];
      return side[a] != side[b] && side[a] != no_side && side[b] != no_side;
    });
  };
  // Every set of at most most_down cuts, each by its cuts in their order.
  const auto add = [&](const auto& self, std::size_t next) -> std::uint32_t {
    const std::size_t variant = part.variants.size();
    part.variants.push_back({Frontier::broken_below(part.needs, part.partitions, on.empty() ? nullptr : &connected), next, {}});
    if (on.size() == part.most_down) return static_cast<std::uint32_t>(variant);
    std::vector<std::uint32_t> with;
    for (std::size_t i = next; i < cuts.size(); ++i) {
      on.push_back(i);
      with.push_back(self(self, i + 1));
      on.pop_back();
    }
    part.variants[variant].with = std::move(with);
    return static_cast<std::uint32_t>(variant);
  };
  add(add, 0);
}

template <class Number>
QuorumSolver::Taken<Number> QuorumSolver::walk(const Part& part, Frontier::Question question, std::span<const Number> laws) const {
  Frontier::Laws<Number> own{.node = {}, .broker = {}, .surely = std::vector<bool>(part.broker_of.size(), false)};
  for (const auto& atoms : part.node_atoms) own.node.push_back(any_down(atoms, laws));
  for (const auto& atoms : part.broker_atoms) own.broker.push_back(any_down(atoms, laws));
  Taken<Number> taken;
  std::vector<Number>& down = taken.switches;
  for (const Switch& each : part.shared) down.push_back(any_down(each.atoms, laws));
  taken.total = any_down(part.total_atoms, laws);

  std::vector<std::uint8_t> stopped(part.broker_of.size(), 0);
  std::vector<Number> mass;
  const bool is_large = (part.states * part.nodes.size() << part.frontier.value().width()) > least_large_work;
  const double share = is_rough_ ? roughly_negligible_share : negligible_share;
  double negligible = is_large ? share * least_value(taken.total) : 0;
  // One partition in many regions has thousands of sets of cuts. They all share the law of its voters, so it is computed once.
  const bool is_alone =
      is_large && part.partitions.size() == 1 && part.broker_of.size() <= most_tabulated_voters && std::ranges::is_sorted(part.partitions.front());
  const std::vector<Number> up_sets = is_alone ? law_of_up_sets(part.nodes, own) : std::vector<Number>();
  std::uint32_t most_down = 0;
  // Depth first over the switches: each is off, or on while fewer than most_down are.
  const auto step = [&](const auto& self, std::size_t at, std::uint32_t on, const Variant& cuts, std::size_t cut, const Number& weight) -> void {
    if (is_nothing(weight) || is_negligible(weight, negligible)) return;
    if (at == part.shared.size()) {
      for (std::size_t b = 0; b < stopped.size(); ++b) own.surely[b] = stopped[b] > 0;
      own.negligible = greatest_value(weight) > 0 ? negligible / greatest_value(weight) : 0;
      taken.lost += weight * (is_alone ? lost_alone(up_sets, cuts.broken.of(0), own.surely) : part.frontier->solve(own, cuts.broken, question, mass));
      if (is_large) negligible = std::max(negligible, share * least_value(taken.lost));
      return;
    }
    const bool is_cut = part.shared[at].kind != Switch::Kind::stops;
    self(self, at + 1, on, cuts, cut + (is_cut ? 1 : 0), weight * not_(down[at]));
    if (on == most_down) return;
    if (!is_cut)
      for (const std::uint32_t b : part.shared[at].inside) ++stopped[b];
    self(self, at + 1, on + 1, is_cut ? part.variants[cuts.with[cut - cuts.next]] : cuts, cut + (is_cut ? 1 : 0), weight * down[at]);
    if (!is_cut)
      for (const std::uint32_t b : part.shared[at].inside) --stopped[b];
  };
  if (is_large && part.most_down > 1) {  // Single switches soon give a lower limit of the time without some quorum.
    const Frontier::Question asked = std::exchange(question, Frontier::Question::some_lost);
    most_down = 1;
    step(step, 0, 0, part.variants.front(), 0, surely<Number>());
    taken.lost = {};
    question = asked;
  }
  most_down = part.most_down;
  step(step, 0, 0, part.variants.front(), 0, surely<Number>());
  return taken;
}

std::vector<Dual> QuorumSolver::scaled(std::span<const Dual> laws, double Atom::*factor) const {
  std::vector<Dual> result(laws.begin(), laws.end());
  for (const std::uint32_t a : cluster_->added) {
    const double times = model_->atoms[a].*factor;
    result[a] = {std::min(1.0, times * laws[a].value), times * laws[a].slope};
  }
  return result;
}

Recurring QuorumSolver::solve(const Part& part, Frontier::Question question, std::span<const Dual> laws) const {
  Recurring lost = solve_with_crews(part, question, laws);
  for (const std::uint32_t margin : cluster_->margins) {
    lost.off += laws[margin].value;
    lost.per_s_off += laws[margin].slope;
  }
  for (const std::uint32_t fault : cluster_->waiting) {
    lost.off += model_->atoms[fault].off * laws[fault].value;
    lost.per_s_off += model_->atoms[fault].off * laws[fault].slope;
  }
  return lost;
}

// Weights of worlds may be negative: rounding must not leave a share of time below nothing.
Recurring QuorumSolver::solve_with_crews(const Part& part, Frontier::Question question, std::span<const Dual> laws) const {
  if (model_->crews.empty()) return solve_independent(part, question, laws);
  Recurring sum;
  for_each_world(*model_, laws, [&](const Dual& weight, std::span<const Dual> world) {
    const Recurring one = solve_independent(part, question, world);
    sum.fraction += weight.value * one.fraction;
    sum.per_s += weight.value * one.per_s;
    sum.unexamined += std::abs(weight.value) * one.unexamined;
  });
  sum.fraction = std::max(0.0, sum.fraction);
  sum.per_s = std::max(0.0, sum.per_s);
  double off = 0;
  for (const Crew& crew : model_->crews) off = std::max(off, crew.off);
  if (off == 0) return sum;
  // What the elements of approximated crews cost at all.
  std::vector<Dual> others(laws.begin(), laws.end());
  for (std::size_t a = 0; a < others.size(); ++a)
    if (const int crew = model_->atoms[a].crew; crew >= 0 && model_->crews[static_cast<std::size_t>(crew)].off > 0) others[a] = {};
  Recurring rest;
  for_each_world(*model_, std::span<const Dual>(others), [&](const Dual& weight, std::span<const Dual> world) {
    const Recurring one = solve_independent(part, question, world);
    rest.fraction += weight.value * one.fraction;
    rest.per_s += weight.value * one.per_s;
  });
  sum.off = off * std::abs(sum.fraction - rest.fraction);
  sum.per_s_off = off * std::abs(sum.per_s - rest.per_s);
  return sum;
}

Recurring QuorumSolver::solve_independent(const Part& part, Frontier::Question question, std::span<const Dual> laws) const {
  const auto [total, lost, down] = walk(part, question, laws);
  const Dual all = either(total, lost);
  // The law of how many switches are on, from positive terms only: what lies beyond most_down was not looked at.
  double unexamined = 0;
  if (part.most_down < part.shared.size()) {
    std::vector<double> on{1.0};
    on.resize(part.most_down + std::size_t{2}, 0);  // The last one collects all beyond.
    for (const Dual& d : down)
      for (std::size_t k = on.size(); k-- > 0;) on[k] = (k + 1 == on.size() ? on[k] : on[k] * (1 - d.value)) + (k > 0 ? on[k - 1] * d.value : 0);
    unexamined = on.back() * (1 - total.value);
  }
  return {all.value, all.slope, unexamined};
}

template <class Number>
std::vector<std::vector<double>> QuorumSolver::signature_of(const Part& part, std::span<const Number> laws) const {
  std::vector<std::vector<double>> rows;
  const auto add = [&](double kind, double first, double second, const std::vector<std::uint32_t>& atoms) {
    std::vector<double>& row = rows.emplace_back(numbers_of(any_down(atoms, laws)));
    for (const double number : {kind, first, second}) row.push_back(number);
  };
  const auto bits_of = [](const std::vector<std::uint32_t>& brokers) {
    std::uint32_t bits = 0;
    for (const std::uint32_t b : brokers) bits |= 1U << b;
    return bits;
  };
  // Other kinds of rows than those of switches.
  constexpr double of_all = -1, of_node = -2, of_broker = -3, same_node = -4, same_region = -5;
  add(of_all, part.needs.front(), 0, part.total_atoms);
  for (std::size_t n = 0; n < part.nodes.size(); ++n) add(of_node, bits_of(part.nodes[n]), 0, part.node_atoms[n]);
  for (std::uint32_t b = 0; b < part.broker_of.size(); ++b) {
    add(of_broker, b, 0, part.broker_atoms[b]);
    for (std::uint32_t other = 0; other < b; ++other) {
      const auto &here = model_->brokers[part.broker_of[b]], &there = model_->brokers[part.broker_of[other]];
      if (here.node == there.node) add(same_node, b, other, {});
      if (here.region == there.region) add(same_region, b, other, {});
    }
  }
  for (const Switch& each : part.shared) {
    const std::uint32_t in = bits_of(each.inside), other = bits_of(each.other);
    add(static_cast<int>(each.kind), std::min(in, other), std::max(in, other), each.atoms);
  }
  std::sort(rows.begin(), rows.end());
  return rows;
}

// Partitions that span several regions have many states, and most of them differ only in the names of their places.
std::vector<Recurring> QuorumSolver::each_lost(std::span<const Dual> laws) const {
  if (unlike_.size() == 1 && all_.frontier) return {solve(all_, Frontier::Question::some_lost, laws)};
  std::map<std::vector<std::vector<double>>, std::size_t> first_alike;
  std::vector<Recurring> lost;
  for (std::size_t p = 0; p < unlike_.size(); ++p) {
    Part part = without_variants({unlike_[p]}, {all_.needs[p]});
    const bool may_share = part.states >= many_states && model_->crews.empty();
    const std::size_t first = may_share ? first_alike.try_emplace(signature_of(part, laws), lost.size()).first->second : lost.size();
    if (first < lost.size()) {
      lost.push_back(lost[first]);
      continue;
    }
    add_variants(part);
    lost.push_back(solve(part, Frontier::Question::some_lost, laws));
  }
  return lost;
}

// Without a solution for all of them together: at least the worst partition's, at most all partitions' together.
Recurring QuorumSolver::some_lost(std::span<const Dual> laws) const {
  if (all_.frontier) return solve(all_, Frontier::Question::some_lost, laws);
  Recurring worst;
  double sum = 0;
  for (const Recurring& one : each_lost(laws)) {
    sum += one.fraction + one.unexamined;
    if (one.fraction >= worst.fraction) worst = one;
  }
  worst.unexamined = std::max(0.0, std::min(1.0, sum) - worst.fraction);
  return worst;
}

void QuorumSolver::prepare_for_many() { expansion_ = std::make_shared<const Expansion>(*model_, all_); }

Many QuorumSolver::some_lost(std::span<const Many> laws) const {
  const auto of = [&](const Part& part) {
    Many sum;
    for_each_world(*model_, laws, [&](const Many& weight, std::span<const Many> world) {
      std::optional<Many> lost = expansion_ ? expansion_->some_lost(all_, world) : std::nullopt;
      if (!lost) {
        const Taken<Many> taken = walk(part, Frontier::Question::some_lost, world);
        lost = either(taken.total, taken.lost);
      }
      sum += weight * *lost;
    });
    return sum;
  };
  if (all_.frontier) return of(all_);
  Many worst;
  std::set<std::vector<std::vector<double>>> solved;
  for (std::size_t p = 0; p < unlike_.size(); ++p) {
    Part part = without_variants({unlike_[p]}, {all_.needs[p]});
    if (part.states >= many_states && model_->crews.empty() && !solved.insert(signature_of(part, laws)).second) continue;
    add_variants(part);
    const Many one = of(part);
    for (std::size_t i = 0; i < Many::size; ++i) worst.value[i] = std::max(worst.value[i], one.value[i]);
  }
  return worst;
}

// Or at most the least of them.
Recurring QuorumSolver::every_lost(std::span<const Dual> laws) const {
  if (all_.frontier) return solve(all_, Frontier::Question::all_lost, scaled(laws, &Atom::of_every));
  Recurring least{0, 0, 1};
  for (const Recurring& one : each_lost(laws)) {
    least.unexamined = std::min(least.unexamined, one.fraction + one.unexamined);
  }
  return least;
}

QuorumAnswer QuorumSolver::solve(std::span<const Dual> laws) const {
  QuorumAnswer answer;
  answer.some = some_lost(laws);
  answer.every = every_lost(laws);
  const std::vector<Recurring> unlike = each_lost(scaled(laws, &Atom::of_mean));
  const double share = 1.0 / static_cast<double>(unlike_of_.size());
  for (const std::uint32_t i : unlike_of_) {
    answer.partitions.push_back(unlike[i]);
    answer.mean.fraction += share * unlike[i].fraction;
    answer.mean.per_s += share * unlike[i].per_s;
    answer.mean.unexamined += share * unlike[i].unexamined;
    answer.mean.off += share * unlike[i].off;
    answer.mean.per_s_off += share * unlike[i].per_s_off;
  }
  return answer;
}

std::size_t QuorumSolver::bytes() const {
  std::size_t sum = 0;
  for (const auto& atoms : atoms_of_) sum += atoms.size() * sizeof(std::uint32_t);
  for (const Variant& variant : all_.variants) {
    sum += sizeof(variant) + variant.broken.of_partition.size() * sizeof(std::uint32_t);
    for (const auto& table : variant.broken.tables) sum += sizeof(table) + table.size();
  }
  return sum;
}

std::uint64_t QuorumSolver::work() const {
  const std::uint64_t remembered = all_.frontier ? std::uint64_t{1} << std::min<std::size_t>(all_.frontier->width(), 12) : 16;
  std::uint64_t worlds = 1;
  for (const Crew& crew : model_->crews) worlds *= crew.paces.size();
  return worlds * all_.states * all_.nodes.size() * remembered;
}

}  // namespace nines::analysis
