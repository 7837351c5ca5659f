#include "sim/run/solved_design.hpp"

#include <algorithm>
#include <cmath>
#include <iterator>

#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/loss_kinds.hpp"
#include "sim/run/conclusion.hpp"
#include "sim/run/figures/expect.hpp"
#include "sim/run/figures/impact_metrics.hpp"
#include "sim/run/figures/parts.hpp"
#include "sim/run/tally.hpp"

namespace nines::scenarios {
namespace {

constexpr std::uint64_t fewest_for_an_interval = 32;  // Replications.

Stop stop_of(const Work& work) {
  if (work.interrupted && work.interrupted()) return Stop::interrupted;
  return work.deadline && WallTime::clock::now() >= *work.deadline ? Stop::max_time : Stop::budget;
}

// Percentiles of failovers that single faults do not determine, because members are often away.
bool is_rough_percentile(const analysis::Metric& metric) {
  return metric.origin == analysis::Origin::approximated && analysis::without_cluster(metric).starts_with("failover.");
}

// The time in which a cluster is up but too slow, as a multiple of its downtime. The worst cluster counts.
double shortfall_to_downtime(const world::Options& world, analysis::Metrics metrics, const LoadAnswer& load) {
  load.put_into(metrics);
  double worst = 0;
  for (std::size_t c = 0; c < world.clusters.size(); ++c) {
    const analysis::Metric* up = analysis::find(metrics, metric_prefix(world, c) + analysis::named::uptime_all);
    const analysis::Metric* met = analysis::find(metrics, metric_prefix(world, c) + analysis::named::demand_met);
    if (up != nullptr && met != nullptr && up->value && met->value) worst = std::max(worst, (*up->value - *met->value) / (1 - *up->value));
  }
  return worst;
}

}  // namespace

SolvedDesign::SolvedDesign(const Question& question, SolvedWorld solved, Request::Effort effort, WallTime start, SharedWork& shared, Outcome& outcome)
    : question_(question), effort_(effort), start_(start), shared_(shared), outcome_(outcome), solved_(std::move(solved)) {}

const std::vector<Causes>& SolvedDesign::causes() {
  if (!causes_) {
    const TimedStep step(question_, "finding the causes");
    // Most causes take milliseconds, so a run that is stopped still gets them.
    const WallTime patience_ends = WallTime::clock::now() + 300ms;
    const Work work = work_for(question_, start_);
    const auto stop_if_asked = [&] {
      if (WallTime::clock::now() >= patience_ends && stop_of(work) != Stop::budget) throw world::Stopped{};
    };
    try {
      causes_ = causes_of(question_, solved_, stop_if_asked);
    } catch (const world::Stopped&) {
      outcome_.add(stop_of(work), {});
      causes_.emplace();
    }
  }
  return *causes_;
}

analysis::Metrics SolvedDesign::figures(const std::vector<std::string>& names) {
  const bool simulates = needs_part(names, Part::demand) && load_over(0).needs_records();
  analysis::Metrics metrics = assemble(names, load_over(simulates ? enough_replications() : 0));
  add_simulated(names, enough_replications(), metrics);
  return metrics;
}

analysis::Metrics SolvedDesign::reported() {
  const std::vector<Expectation>& lines = question_.scenario->expect;
  const std::vector<std::string> expected = metrics_named_by(lines);
  std::vector<std::string> names = expected;
  if (effort_ == Request::Effort::full) names.emplace_back(analysis::named::uptime_promise);
  names.push_back(analysis::loss_metric(analysis::LossKind::zone, "share"));
  analysis::Metrics metrics = assemble(names, load_for_alarms());
  const auto needs_more_years = [&](const Expectation& line) {
    return part_of(name_of(line)) == Part::demand && worst(judge({line}, metrics)) != analysis::Verdict::failed;
  };
  if (load_over(0).needs_records() && std::any_of(lines.begin(), lines.end(), needs_more_years))
    metrics = assemble(names, load_over(enough_replications()));
  // A rough percentile is simulated. If its expectation is still undecided then, it is simulated again over more years.
  std::vector<Expectation> rough;
  std::copy_if(lines.begin(), lines.end(), std::back_inserter(rough), [&](const Expectation& line) {
    return std::any_of(metrics.begin(), metrics.end(),
                       [&](const auto& metric) { return is_called(metric, line.metric) && is_rough_percentile(metric); });
  });
  analysis::Metrics solved = rough.empty() ? analysis::Metrics() : metrics;
  add_simulated(expected, enough_replications(), metrics);
  const auto is_undecided = [&](const Expectation& line) { return worst(judge({line}, metrics)) == analysis::Verdict::undecided; };
  if (std::none_of(rough.begin(), rough.end(), is_undecided)) return metrics;
  constexpr std::uint64_t times_as_many = 10;
  history_.reset();
  metrics = std::move(solved);
  add_simulated(expected, times_as_many * enough_replications(), metrics);
  return metrics;
}

analysis::Metrics SolvedDesign::assemble(const std::vector<std::string>& names, const LoadAnswer& load) {
  analysis::Metrics metrics = solved_.report.metrics;
  if (needs_part(names, Part::causes))
    for (std::size_t c = 0; c < causes().size(); ++c) analysis::add_to_cluster(metrics, metric_prefix(question_.world, c), causes()[c].metrics);
  for (const analysis::Metric& metric : solved_.durability) add_metric(metric, metrics);
  for (const analysis::Metric& metric : named_recoveries(question_.world, names)) add_metric(metric, metrics);
  if (needs_part(names, Part::layout)) put_layout(*question_.scenario, question_.world, metrics);
  if (needs_part(names, Part::impact)) {
    const bool names_a_fault = std::any_of(names.begin(), names.end(), [](const std::string& name) { return name.starts_with("impact."); });
    const auto rows = effort_ == Request::Effort::full || names_a_fault ? FaultImpacts::Rows::all : FaultImpacts::Rows::losses;
    add_metrics(shared_.impacts(question_)->metrics(question_.world, rows), metrics);
  }
  set_origins(metrics, analysis::Origin::combined);
  load.put_into(metrics);
  return metrics;
}

// Adds those of the named figures that the solver does not have, and replaces those that it only bounds.
void SolvedDesign::add_simulated(const std::vector<std::string>& names, std::uint64_t replications, analysis::Metrics& metrics) {
  for (const std::string& name : names) {
    const auto is_named = [&](const analysis::Metric& metric) { return is_called(metric, name); };
    const Part part = part_of(name);
    if (part == Part::bill || part == Part::capacity || part == Part::impact || part == Part::demand || analysis::is_expected_cost(name)) continue;
    const auto is_rough = [&](const analysis::Metric& metric) { return is_named(metric) && is_rough_percentile(metric); };
    if (std::any_of(metrics.begin(), metrics.end(), is_named) && std::none_of(metrics.begin(), metrics.end(), is_rough)) continue;
    if (!history_) {
      const TimedStep step(question_, "simulating the figures that have no formula");
      const Scenario& scenario = *question_.scenario;
      Tally tally(scenario, question_.world, promised_levels(scenario, question_.world, question_.level));
      simulate(replications, [&](std::uint64_t, const world::Record& record) { tally.add(record); });
      // So few years lack the rare losses of a quorum, which cost most of the failed commands.
      const bool needs_quorums = std::find(names.begin(), names.end(), analysis::named::requests_succeeded) != names.end();
      history_ = tally.look(Known(scenario, question_.world, needs_quorums ? Known::Solve::what_can_be : Known::Solve::nothing)).metrics;
    }
    for (const analysis::Metric& metric : *history_)
      if (is_named(metric)) add_metric(metric, metrics);
    for (analysis::Metric& metric : metrics)
      if (const analysis::Metric* simulated = is_rough(metric) ? analysis::find(*history_, metric.name) : nullptr;
          simulated != nullptr && simulated->value && simulated->high)
        metric = *simulated;
  }
}

// The throughput over time depends on which brokers lead which partitions, and there is no closed form for that.
const LoadAnswer& SolvedDesign::load_over(std::uint64_t replications) {
  std::shared_ptr<const LoadAnswer>& known = loads_[replications];
  if (!known && replications == 0) known = shared_.load(question_);
  if (!known) {
    const TimedStep step(question_, "simulating which brokers lead");
    auto load = std::make_shared<LoadAnswer>(*question_.scenario, question_.world);
    simulate(replications, [&](std::uint64_t, const world::Record& record) { load->add(record); });
    known = std::move(load);
  }
  return *known;
}

// Simulates as many years as it takes to see whether the cluster is often overloaded.
const LoadAnswer& SolvedDesign::load_for_alarms() {
  const LoadAnswer& calculated = load_over(0);
  if (!calculated.needs_records()) return calculated;
  const auto shortfall = [&](std::uint64_t replications) {
    return shortfall_to_downtime(question_.world, solved_.report.metrics, load_over(replications));
  };
  // A cluster that has enough capacity without any one place is only overloaded when its leaders gather. With few partitions, that can take a
  // decade and then last for days.
  constexpr double negligible = 0.02, obvious = 10;
  constexpr std::uint64_t few_partitions = 12;
  const std::uint64_t enough = enough_replications(), some = std::max(fewest_for_an_interval, enough / 6);
  const bool has_few = std::ranges::all_of(question_.world.clusters, [](const auto& one) { return one.partitions.size() <= few_partitions; });
  const std::uint64_t few = enough / (has_few ? 6 : 25);
  if (!calculated.exceeds_what_is_left() && shortfall(few) < negligible) return load_over(few);
  return load_over(effort_ == Request::Effort::ranking && shortfall(some) > obvious ? some : enough);
}

std::uint64_t SolvedDesign::enough_replications() const {
  constexpr double enough_years = 200;
  return std::max(fewest_for_an_interval, static_cast<std::uint64_t>(std::ceil(enough_years / years(question_.world.horizon))));
}

void SolvedDesign::simulate(std::uint64_t replications, const Merge& merge) {
  Work work = work_for(question_, start_);
  work.replications = replications;
  const Done done = shared_.simulate(question_, work, merge);
  outcome_.add(done.stop, done.broken);
}

}  // namespace nines::scenarios
