#include "sim/commands/report/findings.hpp"

#include <algorithm>
#include <future>
#include <utility>

#include "scenarios/reader/schema/scaling.hpp"
#include "sim/commands/explain/explanation.hpp"
#include "sim/commands/report/evaluated.hpp"
#include "sim/run/bill/bill_of.hpp"
#include "sim/run/bill/bill_sheets.hpp"
#include "sim/run/bill/cost_answer.hpp"
#include "sim/run/figures/expect.hpp"

namespace nines::scenarios {
namespace {

constexpr double most_commands = 60'000;  // An incident with so many takes about two seconds.
constexpr Duration longest = 3min, shortest = 1min;

double commands_of(const Incident& incident) {
  if (!incident.load.instants.empty()) return static_cast<double>(incident.load.instants.size());
  double highest = 0;
  for (const auto& [from, per_s] : incident.load.rates) highest = std::max(highest, per_s);
  return highest * seconds(incident.length);
}

// Plays the incident on another thread. With one job, it is played when its result is needed.
std::future<std::optional<Played>> play_meanwhile(const Scenario& scenario, std::optional<Incident> given, int jobs, std::function<bool()> interrupted) {
  const std::launch when = jobs > 1 ? std::launch::async : std::launch::deferred;
  return std::async(when, [&scenario, given = std::move(given), interrupted = std::move(interrupted)]() -> std::optional<Played> {
    const auto shown = given ? given : shown_incident(scenario);
    if (!shown) return std::nullopt;
    auto played = play(scenario, *shown, scenario.simulation.seed, interrupted);
    return played ? std::optional(std::move(*played)) : std::nullopt;
  });
}

}  // namespace

Findings with_bill(const Evaluation& evaluation) {
  Findings found;
  found.scenario = &evaluation.scenario();
  found.world = evaluation.world();
  if (const Priced* priced = evaluation.costs().bill()) {
    found.bill = bill_sheets(priced->bill);
    found.not_billed = priced->left_out;
  }
  return found;
}

std::optional<Incident> shown_incident(const Scenario& scenario) {
  if (!scenario.incidents.empty()) {
    const Incident& first = scenario.incidents.front();
    const bool is_short = first.arrivals.empty() && !scales(first.member_steps) && commands_of(first) > 0 && commands_of(first) <= most_commands;
    return is_short ? std::optional(first) : std::nullopt;
  }
  for (const Duration length : {longest, shortest}) {
    Incident lost = default_incident(scenario, scenario.simulation.seed, length);
    if (const double commands = commands_of(lost); commands > 0 && commands <= most_commands) return lost;
  }
  return std::nullopt;
}

Findings findings_of(const Source& source, const Evaluation& evaluation, const Request& request, const std::optional<StagedIncident>& given, Outcome& outcome) {
  auto incident = given ? play_meanwhile(given->scenario, given->incident, request.jobs, request.interrupted)
                        : play_meanwhile(source.scenario(), {}, request.jobs, request.interrupted);
  Findings found = with_bill(evaluation);
  found.source = std::make_shared<const Source>(source);
  found.report = evaluation.report();
  Explained explained = explain(source, evaluation, request);
  outcome.add(explained.stop, explained.broken);
  found.causes = std::move(explained.book);
  found.incident = incident.get();
  return found;
}

void show_stored(analysis::Report stored, const Evaluation& evaluation, Findings& findings) {
  stored.subject = evaluation.report().subject;
  // The file of a sweep stores a method only if all points share it.
  for (analysis::Metric& metric : stored.metrics)
    if (const analysis::Metric* again = find(evaluation.report().metrics, metric.name);
        metric.method.empty() && again != nullptr && again->value == metric.value)
      metric.method = again->method;
  stored.expectations = judge(evaluation.scenario().expect, stored.metrics);
  note_guesses(evaluation.scenario().expect, stored.metrics, stored.expectations, highest_load(stored.subject));
  findings.report = std::move(stored);
}

}  // namespace nines::scenarios
