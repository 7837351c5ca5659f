#include "analysis/exact/expansion.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <tuple>
#include <utility>

namespace nines::analysis {
namespace {

constexpr std::size_t most_powers = 12, most_monomials = 256;
constexpr std::uint64_t most_work = 1'000'000;  // Steps of the solver. With polynomials, each takes up to a hundred times as long.

double largest_of(const Many& many) { return *std::max_element(many.value.begin(), many.value.end()); }
double smallest_of(const Many& many) { return *std::min_element(many.value.begin(), many.value.end()); }

// By inclusion and exclusion, the factor of q^k for n brokers is at most 2^k C(n, k). So the powers that are left out add up to less than those of
// exp(2 n q).
double left_out_at(double twice_n_q) {
  double first = 1;
  for (std::size_t k = 1; k <= most_powers; ++k) first *= twice_n_q / static_cast<double>(k);
  return first * std::exp(twice_n_q);
}

// The probability that the one broker of a node is down by itself. `Part` is QuorumSolver's.
template <class Part, class Number>
Number down_alone(const Part& part, std::size_t node, std::span<const Number> laws) {
  return either(any_down(part.node_atoms[node], laws), any_down(part.broker_atoms[part.nodes[node].front()], laws));
}

}  // namespace

// Visits the states that QuorumSolver::walk() visits. Equal choices are kept once.
class QuorumSolver::Expansion::Builder {
 public:
  Builder(const Part& part, std::vector<Polynomial> brokers, std::vector<Choice>& choices)
      : part_(part),
        choices_(choices),
        stopped_(brokers.size(), 0),
        own_{.node = std::vector<Polynomial>(stopped_.size()), .broker = std::move(brokers), .surely = std::vector<bool>(stopped_.size())} {}

  // The diagram from the switch `at` on. Of the earlier ones, `on` are on and `cut` are cuts.
  std::uint32_t from(std::size_t at, std::uint32_t on, const Variant& cuts, std::size_t cut) {
    if (at == part_.shared.size()) {
      for (std::size_t b = 0; b < stopped_.size(); ++b) own_.surely[b] = stopped_[b] > 0;
      return leaf(part_.frontier.value().solve(own_, cuts.broken, Frontier::Question::some_lost).factors);
    }
    const Switch& shared = part_.shared[at];
    const bool is_cut = shared.kind != Switch::Kind::stops;
    const std::uint32_t if_off = from(at + 1, on, cuts, cut + (is_cut ? 1 : 0));
    if (on == part_.most_down) return fork(at, if_off, leaf({}));
    if (is_cut) return fork(at, if_off, from(at + 1, on + 1, part_.variants[cuts.with[cut - cuts.next]], cut + 1));
    for (const std::uint32_t b : shared.inside) ++stopped_[b];
    const std::uint32_t if_on = from(at + 1, on + 1, cuts, cut);
    for (const std::uint32_t b : shared.inside) --stopped_[b];
    return fork(at, if_off, if_on);
  }

 private:
  std::uint32_t leaf(const std::vector<double>& lost) {
    const auto [known, is_new] = leaves_.try_emplace(lost, static_cast<std::uint32_t>(choices_.size()));
    if (is_new) choices_.push_back({.shared = std::nullopt, .lost = lost});
    return known->second;
  }

  std::uint32_t fork(std::size_t shared, std::uint32_t if_off, std::uint32_t if_on) {
    if (if_off == if_on) return if_off;
    const auto [known, is_new] = forks_.try_emplace({shared, if_off, if_on}, static_cast<std::uint32_t>(choices_.size()));
    if (is_new) choices_.push_back({.shared = shared, .if_off = if_off, .if_on = if_on});
    return known->second;
  }

  const Part& part_;
  std::vector<Choice>& choices_;
  std::vector<std::uint32_t> stopped_;  // Per broker: the switches that stop it.
  Frontier::Laws<Polynomial> own_;
  std::map<std::vector<double>, std::uint32_t> leaves_;
  std::map<std::tuple<std::size_t, std::uint32_t, std::uint32_t>, std::uint32_t> forks_;
};

QuorumSolver::Expansion::Expansion(const Model& model, const Part& part) {
  if (!part.frontier || part.nodes.empty() || part.nodes.size() != part.broker_of.size()) return;
  if ((part.states * part.nodes.size() << part.frontier->width()) > most_work) return;
  const std::vector<Dual> laws = laws_of(model);
  std::map<double, std::vector<std::size_t>> alike;
  for (std::size_t node = 0; node < part.nodes.size(); ++node) alike[down_alone(part, node, std::span(laws)).value].push_back(node);
  for (const auto& [down, nodes] : alike) kinds_.push_back({nodes, nodes.size() + 1});
  std::stable_sort(kinds_.begin(), kinds_.end(), [](const Kind& a, const Kind& b) { return a.powers < b.powers; });
  kinds_.back().powers = std::min(kinds_.back().powers, most_powers);

  std::vector<Polynomial> brokers(part.broker_of.size());
  std::size_t monomials = 1;
  for (const Kind& kind : kinds_) {
    if (monomials * kind.powers > most_monomials) return;
    Polynomial q{.factors = std::vector<double>(monomials, 0.0)};
    q.factors.push_back(1);
    for (const std::size_t node : kind.nodes) brokers[part.nodes[node].front()] = q;
    monomials *= kind.powers;
  }
  for (Polynomial& q : brokers) q.most_terms = monomials;
  root_ = Builder(part, std::move(brokers), choices_).from(0, 0, part.variants.front(), 0);
}

Many QuorumSolver::Expansion::value_at(const std::vector<Many>& of_kinds, const std::vector<Many>& switches) const {
  std::vector<Many> monomials{surely<Many>()};
  for (std::size_t k = 0; k < kinds_.size(); ++k) {
    const std::size_t known = monomials.size();
    monomials.resize(known * kinds_[k].powers);
    for (std::size_t m = known; m < monomials.size(); ++m) monomials[m] = monomials[m - known] * of_kinds[k];
  }
  std::vector<Many> values;
  values.reserve(choices_.size());
  for (const Choice& choice : choices_) {
    Many value;
    if (choice.shared) value = not_(switches[*choice.shared]) * values[choice.if_off] + switches[*choice.shared] * values[choice.if_on];
    for (std::size_t m = 0; m < choice.lost.size(); ++m)
      if (choice.lost[m] != 0) value += monomials[m] * constant<Many>(choice.lost[m]);
    values.push_back(value);
  }
  return values[root_];
}

std::optional<Many> QuorumSolver::Expansion::some_lost(const Part& part, std::span<const Many> laws) const {
  if (choices_.empty()) return std::nullopt;
  std::vector<Many> of_kinds, switches;
  double twice_n_q = 0;
  for (const Kind& kind : kinds_) {
    const Many& q = of_kinds.emplace_back(down_alone(part, kind.nodes.front(), laws));
    const auto differs = [&](std::size_t node) { return down_alone(part, node, laws).value != q.value; };
    if (std::any_of(kind.nodes.begin() + 1, kind.nodes.end(), differs)) return std::nullopt;
    twice_n_q += 2 * static_cast<double>(kind.nodes.size()) * largest_of(q);
  }
  if (twice_n_q > 1) return std::nullopt;  // Large terms would cancel each other.
  switches.reserve(part.shared.size());
  for (const Switch& shared : part.shared) switches.push_back(any_down(shared.atoms, laws));
  const Many lost = either(any_down(part.total_atoms, laws), value_at(of_kinds, switches));
  const bool is_whole = kinds_.back().nodes.size() < most_powers;
  if (!is_whole && left_out_at(twice_n_q) > tolerance * smallest_of(lost)) return std::nullopt;
  return lost;
}

}  // namespace nines::analysis
