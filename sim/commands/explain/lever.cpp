#include "sim/commands/explain/lever.hpp"

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>
#include <vector>

#include "analysis/exact/clients/failures.hpp"
#include "analysis/exact/full_disks.hpp"
#include "analysis/exact/rates.hpp"
#include "analysis/report/cluster_lines.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/text.hpp"
#include "models/world/site.hpp"
#include "sim/commands/explain/downtime_split.hpp"
#include "sim/commands/explain/proposals.hpp"
#include "sim/commands/explain/trials.hpp"
#include "sim/commands/explain/variants.hpp"
#include "sim/run/bill/yearly_total.hpp"
#include "sim/run/figures/impact_metrics.hpp"
#include "sim/run/figures/parts.hpp"
#include "sim/run/request_losses.hpp"
#include "sim/sampling/gaps.hpp"

namespace nines::scenarios {
namespace {

struct Lever : Trial {
  explicit Lever(Trial trial) : Trial(std::move(trial)) {}
  bool needs_people() const { return change.kind == Improvement::Kind::staff; }  // Its price is on no bill.

  double saved = 0;         // Of the charged time, as a share of the whole time.
  double price = 0;         // Of a year.
  double fewer = 0;         // The share of all requests that no longer fail.
  bool is_checked = false;  // `fewer` needs no whole evaluation, or has had it.
};

// The design if the team halves the failure mode that it causes or ends, and that costs the most downtime.
std::optional<Lever> better_practice(const Variants& variants, std::size_t cluster, const analysis::ClusterFigures& figures) {
  const std::optional<DowntimeSplit> split = downtime_split(variants.base().world(), cluster, figures);
  if (!split || !split->practice) return std::nullopt;
  Scenario changed = variants.base().scenario();
  std::vector<Setting> settings;  // They keep only the mean of the duration.
  for (failure::Mode& mode : changed.faults) {
    if (mode.name != split->practice->mode) continue;
    mode.duration = mode.duration.stretched(0.5);
    settings.push_back(
        {mode.rollout ? "operations.upgrades.restart" : "faults." + mode.name + ".duration", analysis::fixed(mode.duration.sample_mean_s(), 3) + 's'});
  }
  const std::string verb = split->practice->is_planned ? "halve the time to finish " : "halve the time to recover from ";
  const Improvement change{.what = verb + analysis::faults_called(split->practice->mode), .settings = settings, .kind = Improvement::Kind::staff};
  return Lever({variants, cluster, change, variants.of(std::move(changed))});
}

std::vector<Lever> possible_levers(const Variants& variants, std::size_t cluster, const analysis::ClusterFigures& figures, const Catalogs& catalogs) {
  const Evaluation& base = variants.base();
  std::vector<Improvement> proposals = proposals_for(base.scenario(), base.world(), cluster, catalogs);
  if (const std::optional<Protection> protection = protection_of(variants, cluster))
    proposals.push_back({.what = protection->what, .settings = protection->settings});
  std::erase_if(proposals, [](const Improvement& one) { return one.kind == Improvement::Kind::timer; });
  std::vector<Lever> levers;
  for (Trial& trial : try_changes(variants, cluster, proposals)) levers.emplace_back(std::move(trial));
  if (std::optional<Lever> practice = better_practice(variants, cluster, figures)) levers.push_back(std::move(*practice));
  return levers;
}

std::string lever_said(const Lever& lever, const Scenario& scenario) {
  const std::string& currency = scenario.costs.currency;
  std::string words = lever.change.what + ". This avoids about " + analysis::time_said(lever.saved * seconds(year)) + " of failed requests a year";
  if (const std::optional<double> hourly = hourly_cost_of(scenario); hourly && scenario.prices)
    words += ", worth " + analysis::rough_money_said(*hourly * hours_in_a_year * lever.saved, currency);
  if (lever.price >= 1) return words + ", and costs " + analysis::money_said(lever.price, currency) + " a year";
  return words + (lever.needs_people() ? " (staff cost not included)" : scenario.prices ? ", and adds nothing to the bill" : "");
}

// Such a program may fail with the brokers' machine, and then still stop the requests that more replicas seem to save.
bool requests_need_programs(const Evaluation& design, std::size_t cluster) {
  return std::ranges::any_of(design.world().services.capabilities,
                             [&](const services::Capability& one) { return one.cluster == cluster && one.load_share > 0; });
}

// The share of all requests that succeed only in the variant. It is 0 unless both have that figure.
double gain_in_requests(const Evaluation& base, const Evaluation& variant, std::size_t cluster) {
  const auto share_of = [&](const Evaluation& design) {
    return design.metric(cluster, analysis::named::requests_succeeded).value_or(analysis::Metric{}).value;
  };
  const std::optional<double> before = share_of(base), after = share_of(variant);
  return before && after ? *after - *before : 0;
}

// The part of calculated_failures() that would vanish with a failure mode.
double failures_by(const std::string& name, const Evaluation& design, std::size_t cluster) {
  constexpr double rarer = 1000;
  world::Options without = design.world();
  for (failure::Mode& mode : without.modes)
    if (mode.name == name) mode.up_time = mode.up_time.stretched(rarer);
  return calculated_failures(design, cluster) - analysis::estimated_failures(without, cluster) - analysis::full_disk_shares(without, cluster).mean.value;
}

// The change that avoids the most of the share `failed` of all requests, which the mode fails.
std::string remedy_for(const std::string& mode, double failed, const Source& source, std::size_t cluster, const analysis::ClusterFigures& figures) {
  constexpr double notable = 0.2;
  const Variants variants(Evaluator().evaluate(source), {}, source);
  const Evaluation& base = variants.base();
  const double before = failures_by(mode, base, cluster);
  std::vector<Lever> levers = possible_levers(variants, cluster, figures, source.catalogs());
  for (Lever& lever : levers) lever.saved = before - failures_by(mode, lever.design, cluster);
  std::ranges::stable_sort(levers, std::greater(), &Lever::saved);
  const auto best = std::ranges::find_if(levers, [&](const Lever& lever) {
    const bool helps = lever.saved > notable * failed && calculated_failures(lever.design, cluster) < calculated_failures(base, cluster);
    return helps && !lever.does_harm();
  });
  return best == levers.end() ? "No remedy is known for this design" : "To reduce this, " + best->change.what;
}

}  // namespace

std::string main_cause_said(const Source& source, const Evaluation& evaluation, std::size_t cluster) {
  const world::Options& world = evaluation.world();
  const analysis::ClusterFigures figures{&evaluation.report().metrics, metric_prefix(world, cluster)};
  double all = 0, most = 0;
  std::string name;
  for (const auto& [mode, share] : request_losses(evaluation, cluster).by_mode) {
    all += share;
    if (share > most) name = mode;
    most = std::max(most, share);
  }
  if (most <= 0) return {};
  const std::vector<double> rates = analysis::fault_rates(world::site_of(world), world.modes);
  double per_year = 0;
  for (std::size_t m = 0; m < rates.size(); ++m) per_year += world.modes[m].name == name ? rates[m] * seconds(year) : 0;
  for (const failure::Mode& mode : world.services.modes)
    if (mode.name == name && per_year == 0)
      per_year = static_cast<double>(failure::elements_of(world::site_of(world), mode).size()) * seconds(year) / mode.up_time.mean_s();
  // The table of failures has the frequency of its faults. It counts only the places at which they do harm.
  const bool has_row = std::ranges::any_of(world.modes, [&](const failure::Mode& mode) { return mode.name == name && loss_kind_of(mode); });
  const std::string often = per_year > 0 && !has_row ? " (" + analysis::frequency_said(per_year) + ')' : "";
  return analysis::faults_called(name) + often + " cause about " + analysis::said(5 * std::round(20 * most / all)) + " % of the failed requests. " +
         remedy_for(name, most, source, cluster, figures);
}

LargestLever largest_lever(const Source& source, std::size_t cluster, const analysis::Metrics& metrics) {
  const Variants variants(Evaluator().evaluate(source), {}, source);
  const Evaluation& base = variants.base();
  const analysis::ClusterFigures figures{&metrics, metric_prefix(base.world(), cluster)};
  const double failed = 1 - figures.value(analysis::named::requests_succeeded).value_or(1);
  if (failed <= 0) return {};
  const double calculated = calculated_failures(base, cluster), all = std::max(failed, calculated);
  const double before = charged_time_of(base.scenario(), cluster).of(all);
  const auto credit = [&](Lever& lever, double fewer) {
    lever.fewer = fewer;
    lever.saved = before - charged_time_of(lever.design.scenario(), cluster).of(std::max(0.0, all - fewer));
  };
  std::vector<Lever> levers = possible_levers(variants, cluster, figures, source.catalogs());
  std::erase_if(levers, [](const Lever& lever) { return lever.lacks_price(); });
  for (Lever& lever : levers) {
    credit(lever, calculated - calculated_failures(lever.design, cluster));
    lever.price = 12 * lever.extra_price().value_or(0);
    lever.is_checked = lever.needs_people() || !requests_need_programs(base, cluster);
  }
  const std::optional<double> hourly = hourly_cost_of(base.scenario());
  const auto best = [&] {
    std::ranges::stable_sort(levers, std::greater(), &Lever::saved);
    return std::ranges::find_if(levers, [&](const Lever& lever) {
      constexpr double notable = 0.05;
      const bool pays = !hourly || *hourly * hours_in_a_year * lever.saved >= lever.price;
      return lever.saved > notable * before && pays && !lever.does_harm();
    });
  };
  auto largest = best();
  for (; largest != levers.end() && !largest->is_checked; largest = best()) {
    credit(*largest, gain_in_requests(base, largest->design, cluster));
    largest->is_checked = true;
  }
  if (largest == levers.end()) return {};
  std::string changes;
  for (const Setting& setting : largest->change.settings) changes += setting.path + '=' + setting.value + '\n';
  return {largest->change.what, lever_said(*largest, base.scenario()), changes, largest->fewer};
}

}  // namespace nines::scenarios
