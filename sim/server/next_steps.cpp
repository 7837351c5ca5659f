#include "sim/server/next_steps.hpp"

#include <algorithm>
#include <cmath>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "analysis/report/detail/verdict.hpp"
#include "analysis/report/scorecard/scorecard.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "scenarios/reader/catalog/product.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/explain/explanation.hpp"
#include "sim/commands/explain/remedy.hpp"
#include "sim/commands/explain/repair/search.hpp"
#include "sim/commands/explain/variants.hpp"
#include "sim/server/proposed_settings.hpp"
#include "sim/server/review/differences.hpp"
#include "sim/server/whole_pages.hpp"

namespace nines::scenarios::serve {
namespace {

std::string step_price(const Improvement& change, const Scenario& scenario) {
  const bool needs_staff = change.kind == Improvement::Kind::staff;
  const double amount = change.per_month.value_or(0);
  if (std::fabs(amount) < 0.5 || !scenario.prices) return needs_staff ? "needs more staff" : change.per_month ? "no extra cost" : "";
  const std::string& currency = scenario.costs.currency.empty() ? scenario.prices->currency : scenario.costs.currency;
  return analysis::money_said(std::fabs(amount), currency) + (amount > 0 ? " a month more" : " a month less") + (needs_staff ? ", plus staff" : "");
}

NextStep next_step(const Improvement& change, std::string gain, const Source& source) {
  NextStep step = next_step_of(change, source);
  step.gains = {std::move(gain)};
  return step;
}

std::string improvement_gain(const Improvement& change) {
  return change.saves_downtime ? "saves " + analysis::time_said(60 * change.minutes_a_year) + " a year"
                               : fmt::format("avoids {:.0f} % of the failed requests", 100 * change.failed_share);
}

std::string protection_gain(const Protection& protection) {
  return "recovers from a disaster in " + analysis::time_said(protection.then.elsewhere_s + protection.then.restoring_s);
}

std::vector<NextStep> cluster_steps(const std::vector<Improvement>& improvements, const std::optional<Protection>& protection, const Source& source) {
  std::vector<NextStep> steps;
  if (protection && std::ranges::none_of(improvements, &Improvement::is_protection)) {
    const Improvement change{.what = protection->what, .settings = protection->settings, .per_month = protection->per_month};
    steps.push_back(next_step(change, protection_gain(*protection), source));
  }
  for (const Improvement& change : improvements) {
    steps.push_back(next_step(change, improvement_gain(change), source));
    if (change.is_protection && protection) steps.back().gains.push_back(protection_gain(*protection));
  }
  return steps;
}

// The page shows the downtime of the worst cluster, and its causes.
std::vector<std::size_t> worst_cluster_first(const Evaluation& evaluation) {
  const std::vector<Cluster>& clusters = evaluation.scenario().clusters;
  const analysis::Metric* worst = worst_of(evaluation.report().metrics, analysis::named::downtime);
  std::vector<std::size_t> order;
  order.reserve(clusters.size());
  for (std::size_t c = 0; c < clusters.size(); ++c)
    order.insert(worst != nullptr && worst->cluster == clusters[c].name ? order.begin() : order.end(), c);
  return order;
}

// Those with a voter or a learner, and the spares that wait for one.
int brokers_in_use(const world::Options& world) {
  const auto& cluster = world.clusters.front();
  std::set<std::size_t> brokers;
  for (const auto* partitions : {&cluster.partitions, &cluster.members.learners, &cluster.members.spares})
    for (const auto& partition : *partitions)
      for (const world::Replica& replica : partition) brokers.insert(replica.broker.index());
  return static_cast<int>(brokers.size());
}

}  // namespace

NextStep next_step_of(const Improvement& change, const Source& source) {
  return {.what = change.what,
          .gains = {},
          .price = step_price(change, source.scenario()),
          .doubt = change.ranking && change.ranking->verdict() == Ranking::Verdict::open ? "Other failure rates could undo the gain" : "",
          .change = {settings_field, settings_value(change.settings)},
          .changes = review::changes_said(source, change.settings)};
}

Result<NextSteps> next_steps_of(const Source& source, const Request& request) {
  const Scenario& scenario = source.scenario();
  Variants variants(Evaluator().evaluate(source, request), request, source);
  const Evaluation& evaluation = variants.base();
  const analysis::Report& report = evaluation.report();
  NextSteps found;
  if (!analysis::verdict_of(report).obstacles.empty()) {  // The figures leave obstacles out, so other gains would mean little.
    if (const auto repaired = repair::repair_of(source, variants, request))
      found.steps.push_back(next_step(repaired->change, repaired->still_misses ? "works, but still misses a requirement" : "removes the ✗", source));
    found.lacks_remedy = found.steps.empty();
    return found;
  }
  const std::optional<Improvement> remedy = remedy_of(variants, source.catalogs());
  if (remedy) found.steps.push_back(next_step(*remedy, "misses no requirement", source));
  found.lacks_remedy = !remedy && analysis::verdict_of(report.expectations, {}).kind == analysis::DesignVerdict::Kind::missed;

  std::vector<std::vector<Improvement>> improvements;
  std::vector<std::optional<Protection>> protections;
  for (std::size_t c = 0; c < scenario.clusters.size(); ++c) {
    improvements.push_back(improvements_of(variants, c, source.catalogs()));
    protections.push_back(protection_of(variants, c));
  }
  for (const std::size_t c : worst_cluster_first(evaluation)) {
    for (NextStep& step : cluster_steps(improvements[c], protections[c], source)) {
      if (scenario.clusters.size() > 1) step.what = "for " + scenario.clusters[c].name + ", " + step.what;
      if (std::ranges::count(found.steps, step.change, &NextStep::change) == 0) found.steps.push_back(std::move(step));
    }
  }
  if (const auto& broken = variants.outcome().broken; !broken.empty()) return fail(Place{}, bug_report_said(broken.front().what));
  found.explanation = explained(evaluation, improvements, protections, remedy);
  return found;
}

std::optional<IdleBrokers> idle_brokers_of(const Source& source, const world::Options& world) {
  if (source.scenario().clusters.size() != 1) return std::nullopt;
  const Cluster& cluster = source.scenario().clusters.front();
  const int idle = cluster.brokers - brokers_in_use(world);
  if (idle <= 0) return std::nullopt;
  const Product& product = product_or_default(cluster.product);
  IdleBrokers found{fmt::format("{} of the {} {}s hold{} no replica.", idle, cluster.brokers, product.words.broker, idle == 1 ? "s" : "")};
  if (product.is_one_group) return found;
  // A multiple of the brokers also spreads the leaders evenly.
  for (const int partitions : {cluster.brokers, 2 * cluster.brokers}) {
    const auto changed = source.with({{"partitions", std::to_string(partitions)}});
    if (!changed || brokers_in_use(to_world(changed->scenario())) < cluster.brokers) continue;
    found.note += fmt::format(" {} {}s would use them all.", partitions, product.words.partition);
    found.partitions = partitions;
    break;
  }
  return found;
}

}  // namespace nines::scenarios::serve
