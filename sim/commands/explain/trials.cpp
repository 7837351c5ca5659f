#include "sim/commands/explain/trials.hpp"

#include <algorithm>
#include <utility>

#include "scenarios/reader/translate/deployment_of.hpp"
#include "sim/run/figures/parts.hpp"

namespace nines::scenarios {
namespace {

bool sustains_its_load(const Evaluation& design, std::size_t cluster) {
  return design.capacity(cluster) >= demand_of(design.scenario().clusters[cluster]);
}

}  // namespace

Trial::Trial(const Variants& variants, std::size_t cluster, Improvement tried, Evaluation changed)
    : change(std::move(tried)), design(std::move(changed)), variants_(&variants), cluster_(cluster) {}

std::optional<double> Trial::extra_price() const { return variants_->extra_price(design); }

bool Trial::lacks_price() const { return variants_->base().price() && !extra_price(); }

bool Trial::misses_load() const { return !sustains_its_load(design, cluster_); }

bool Trial::loses_load() const { return sustains_its_load(variants_->base(), cluster_) && misses_load(); }

bool Trial::breaks_requirement() const {
  const Evaluation& base = variants_->base();
  return std::ranges::any_of(base.scenario().expect, [&](const Expectation& line) {
    const auto passes = [&](const Evaluation& one) { return one.check({line}).front().verdict == analysis::Verdict::passed; };
    return is_calculated(line) && passes(base) && !passes(design);
  });
}

bool Trial::adds_warning() const { return design.scenario().warnings.size() > variants_->base().scenario().warnings.size(); }

std::optional<Trial> try_change(const Variants& variants, std::size_t cluster, Improvement change) {
  std::optional<Evaluation> design = variants.with(change.settings, cluster);
  if (!design) return std::nullopt;
  return Trial(variants, cluster, std::move(change), std::move(*design));
}

std::vector<Trial> try_changes(const Variants& variants, std::size_t cluster, std::span<const Improvement> changes) {
  std::vector<Trial> all;
  for (const Improvement& change : changes)
    if (std::optional<Trial> trial = try_change(variants, cluster, change)) all.push_back(std::move(*trial));
  return all;
}

}  // namespace nines::scenarios
