#include "sim/commands/explain/variants.hpp"

#include <algorithm>
#include <utility>

#include "analysis/exact/clients/failures.hpp"
#include "analysis/exact/full_disks.hpp"
#include "analysis/exact/kind.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "scenarios/reader/translate/cannot_work.hpp"
#include "scenarios/reader/translate/support.hpp"
#include "sim/run/bill/cost_answer.hpp"
#include "sim/run/figures/parts.hpp"
#include "sim/run/uncertain_design.hpp"

namespace nines::scenarios {

Variants::Variants(Evaluation base, Request request, Reread reread)
    : base_(std::move(base)), request_(std::move(request)), reread_(std::move(reread)), start_(WallTime::clock::now()) {
  request_.progress = {};
  request_.also = {};
  request_.earlier = {};
}

Variants::Variants(Evaluation base, Request request, const Source& source)
    : Variants(std::move(base), std::move(request), [source](const std::vector<Setting>& settings) -> Result<Scenario> {
        const Source::Loaded changed = source.with(settings);
        return changed ? Result<Scenario>(changed->scenario()) : fail(changed.error().errors);
      }) {}

std::optional<Evaluation> Variants::with(const std::vector<Setting>& settings, std::size_t cluster) const {
  if (!reread_ || base_.stop() == Stop::interrupted || outcome_.stop == Stop::interrupted) return std::nullopt;
  auto changed = reread_(settings);
  if (!changed || (changed->trace && !changed->trace->is_read)) return std::nullopt;
  Evaluation variant = of(std::move(*changed));
  const auto objection = unsupported(variant.scenario(), variant.world(), cluster);
  if (objection && objection != unsupported(base_.scenario(), base_.world(), cluster)) return std::nullopt;
  if (cannot_work(variant.scenario(), variant.world(), cluster).size() > cannot_work(base_.scenario(), base_.world(), cluster).size())
    return std::nullopt;
  return variant;
}

Evaluation Variants::of(Scenario changed) const {
  changed.metadata.name += " with a change";  // For the log.
  return evaluate(std::move(changed), request_);
}

Evaluation Variants::evaluate(Scenario scenario, Request request) const {
  if (request.max_time) *request.max_time -= WallTime::clock::now() - start_;
  scenario.expect.clear();
  Evaluation variant = Evaluator().evaluate(std::move(scenario), request);
  variant.compare_with(base_);
  return variant;
}

const Evaluation& Variants::first_with_world_of(const Evaluation& variant) {
  const world::Options& world = variant.world();
  return by_world_.try_emplace(analysis::content_of(world, world.modes) + analysis::content_of(world.services), variant).first->second;
}

std::optional<Ranking> Variants::ranking(const Evaluation& variant, std::size_t cluster) {
  return ranking_of(first_with_world_of(variant), base_, cluster);
}

std::optional<Variants::Saving> Variants::saving(const Evaluation& variant, std::size_t cluster, std::string_view uptime) {
  const auto now = base_.metric(cluster, uptime);
  if (!now || !now->value || base_.stop() != Stop::budget || !outcome_.is_whole()) return std::nullopt;
  const Evaluation& known = first_with_world_of(variant);
  const auto then = known.metric(cluster, uptime);
  outcome_.add(known.stop(), known.broken());
  // A solved variant in which nothing causes downtime any more has only a lower limit.
  const std::optional<double> up = !then ? std::nullopt : then->value || known.method() == Request::Method::simulate ? then->value : then->low;
  if (!up || !outcome_.is_whole()) return std::nullopt;
  return Saving{.minutes = (*up - *now->value) * minutes_a_year, .is_significant = then->low.value_or(0) > now->high.value_or(1)};
}

std::optional<double> Variants::early_saving(const Evaluation& variant, std::size_t cluster, std::string_view uptime) {
  constexpr std::uint64_t parts = 5, fewest = 30;
  if (base_.method() != Request::Method::simulate || variant.method() != Request::Method::simulate || !outcome_.is_whole()) return std::nullopt;
  const std::uint64_t all = base_.report().provenance.replications, replications = std::max(fewest, all / parts);
  if (3 * replications > all || request_.relative_error) return std::nullopt;
  const auto shortened = [&](Scenario scenario) {
    Request request = request_;
    if (request.replications) request.replications = replications;
    scenario.simulation.replications = static_cast<int>(replications);
    return evaluate(std::move(scenario), request);
  };
  if (!early_base_) early_base_ = shortened(base_.scenario());
  const Evaluation early = shortened(variant.scenario());
  const auto now = early_base_->metric(cluster, uptime), then = early.metric(cluster, uptime);
  outcome_.add(early.stop(), early.broken());
  if (!now || !now->value || !then || !then->value || early_base_->stop() != Stop::budget || !outcome_.is_whole()) return std::nullopt;
  return (*then->value - *now->value) * minutes_a_year;
}

std::optional<double> Variants::extra_price(const Evaluation& variant) const {
  if (variant.costs().missing().size() > base_.costs().missing().size()) return std::nullopt;  // A part without a price would look free.
  const auto now = base_.price(), then = variant.price();
  return now && then ? std::optional(*then - *now) : std::nullopt;
}

double calculated_failures(const Evaluation& design, std::size_t cluster) {
  return analysis::estimated_failures(design.world(), cluster) + analysis::full_disk_shares(design.world(), cluster).mean.value;
}

}  // namespace nines::scenarios
