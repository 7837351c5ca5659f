#include "sim/commands/compare/contest.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/stopping.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/compare/changes.hpp"
#include "sim/commands/compare/difference.hpp"
#include "sim/commands/compare/differences_sheet.hpp"
#include "sim/run/conclusion.hpp"
#include "sim/run/effort.hpp"
#include "sim/run/figures/parts.hpp"
#include "sim/run/figures/withheld.hpp"

namespace nines::scenarios {
namespace {

// The gate checks the expectations, so they must not keep a simulation running. Only the expected uptime stays: it is the level of the error budget.
void keep_only_level(Scenario& scenario, Request& request) {
  for (const Expectation& expected : scenario.expect)
    if (expected.metric == analysis::named::uptime_all && expected.comparison == Expectation::Comparison::at_least) request.level = expected.value;
  scenario.expect.clear();
}

// A report lacks some metrics unless `expect:` names them.
void add_expected_metrics(const Evaluation& evaluation, Side& side) {
  for (const Expectation& line : side.scenario->expect) {
    if (!pairs_of(side, side, line.metric).empty()) continue;
    for (std::size_t c = 0; c < evaluation.world().clusters.size(); ++c)
      if (const auto metric = evaluation.metric(c, name_of(line).own())) add_metric(*metric, side.metrics);
  }
}

// Returns whether the evaluation has stopped early.
Result<bool> fill_side(Contender& one, Scenario scenario, Request request, Outcome& outcome) {
  analysis::Series series(to_world(scenario));
  request.also = [&](std::uint64_t, const world::Record& record) { series.add(record); };
  request.also_weighs_twins = true;
  const Evaluation evaluation = Evaluator().evaluate(std::move(scenario), request);
  if (Errors refusal = evaluation.refusal(); !refusal.empty()) {
    refusal.push_back({{}, fmt::format("the {} method cannot model {}", word(request.method), one.side.operand)});
    return fail(std::move(refusal));
  }
  const analysis::Report& report = evaluation.report();
  outcome.add(evaluation.stop(), evaluation.broken());
  one.provenance = report.provenance;
  one.side.metrics = report.metrics;
  add_expected_metrics(evaluation, one.side);
  weigh_problems(evaluation.scenario(), evaluation.world(), report.alarms, one.side.metrics);
  one.side.alarms = report.alarms;
  one.side.knows_alarms = true;
  one.side.series = series.clusters();
  if (one.side.series.front().down_s.empty()) one.side.series.clear();
  one.side.horizon_s = series.horizon_s();
  one.side.signature = signature_of(evaluation.scenario(), evaluation.world());
  one.side.seed = report.provenance.seed;
  return evaluation.has_stopped_early();
}

bool keeps_records_in_topics(const Scenario& scenario) { return scenario.clusters.size() == 1 && scenario.clusters.front().controllers > 0; }

// HEAD with each longer retention set back to that of BASE. A longer retention is safe as long as it fits the disks, unless it also lengthens a
// restore or misses an expectation.
Scenario without_longer_retention(const Scenario& base, Scenario head) {
  if (!keeps_records_in_topics(base) || !keeps_records_in_topics(head)) return head;
  if ((head.operations && head.operations->backup) || !head.expect.empty()) return head;
  using Kind = analysis::Alarm::Kind;
  const auto may_not_fit = [](const analysis::Alarm& alarm) { return alarm.kind == Kind::cannot_work || alarm.kind == Kind::conditional; };
  if (std::ranges::any_of(alarms_of_design(head, to_world(head)), may_not_fit)) return head;
  const Cluster& was = base.clusters.front();
  Cluster& is = head.clusters.front();
  is.footprint.retention = std::min(is.footprint.retention, was.footprint.retention);
  for (Topic& topic : is.topics)
    if (const auto old = std::ranges::find(was.topics, topic.name, &Topic::name); old != was.topics.end())
      topic.retention = std::min(topic.retention, old->retention);
  return head;
}

bool have_same_model(const Source& base, const Source& head, const GateRules& rules) {
  const Scenario& was = base.scenario();
  const std::vector<ChangedSetting> changed = changed_settings(was, head.scenario());
  const auto is_retention = [&](const ChangedSetting& one) { return rules.policy && keeps_records_in_topics(was) && one.path.ends_with(".retention"); };
  const auto trace_of = [](const Source& source) { return source.inputs().trace ? source.inputs().trace->text : ""; };
  if (!std::ranges::all_of(changed, is_retention) || trace_of(base) != trace_of(head)) return false;
  const Scenario is = changed.empty() ? head.scenario() : without_longer_retention(was, head.scenario());
  if (!std::ranges::equal(base.inputs().catalogs, head.inputs().catalogs, {}, &SourceFile::text, &SourceFile::text)) return false;
  if (!std::ranges::equal(was.expect, is.expect, {}, &Expectation::text, &Expectation::text)) return false;
  const DesignSignature before = signature_of(was, to_world(was)), after = signature_of(is, to_world(is));
  return is_one_world(before, after) && before.services == after.services && before.load == after.load;
}

constexpr std::uint64_t parts_of_a_gate = 5;  // Its early look has one of so many parts of the replications.

bool may_look_early(const std::vector<Contender>& all, const Request& request) {
  const auto may_be_shorter = [&](const Contender& one) {
    if (one.is_stored || !one.source) return false;
    if (request.method != Request::Method::simulate) return request.method == Request::Method::exact;
    const Simulation& simulation = one.source->scenario().simulation;
    return !simulation.replications_given && static_cast<std::uint64_t>(simulation.replications) >= parts_of_a_gate * analysis::Stopping::first_look;
  };
  return !request.max_time && !request.relative_error && std::ranges::all_of(all, may_be_shorter);
}

// Most changes are clearly harmless or clearly harmful. Returns whether a small sample has ended the contest.
Result<bool> look_early(std::vector<Contender>& both, const Request& request, GateRules rules, Contest& contest) {
  bool is_early = request.method == Request::Method::simulate;
  for (Contender& one : both) {
    Scenario scenario = *one.side.scenario;
    Request own = request;
    own.replications = static_cast<std::uint64_t>(scenario.simulation.replications);
    if (request.method == Request::Method::simulate)
      *own.replications /= parts_of_a_gate;
    else
      own.relative_error = decision_error;
    keep_only_level(scenario, own);
    Result<bool> is_rough = fill_side(one, std::move(scenario), std::move(own), contest.outcome);
    if (!is_rough) return is_rough;
    if (!contest.outcome.is_whole()) return true;
    is_early = is_early || *is_rough;
  }
  if (is_early) rules.further = analysis::for_looking_again;
  contest.gated = gate(both[0].side, both[1].side, rules);
  const auto is_open = [](const Contender& one) { return has_open_line(one.side.scenario->expect, one.side.metrics); };
  const bool is_decided = contest.gated.decided && analysis::worst(contest.gated.gates) != analysis::Verdict::undecided;
  return !is_early || (is_decided && std::ranges::none_of(both, is_open));
}

}  // namespace

std::optional<Gated> gate_of_same_model(std::vector<Contender>& both, const GateRules& rules) {
  const auto is_scenario = [](const Contender& one) { return one.source && !one.is_stored; };
  if (both.size() != 2 || !std::ranges::all_of(both, is_scenario) || rules.named || !rules.tolerances.empty()) return std::nullopt;
  if (!have_same_model(*both[0].source, *both[1].source, rules)) return std::nullopt;
  for (Contender& one : both) {
    one.side.source = &*one.source;
    one.side.scenario = &one.source->scenario();
    one.side.alarms = alarms_of_design(*one.side.scenario, to_world(*one.side.scenario));
    one.side.is_evaluated = false;
  }
  return gate(both[0].side, both[1].side, rules);
}

Request::Method quickest_method(const std::vector<Contender>& all) {
  for (const Contender& one : all) {
    if (!one.source) continue;
    const Scenario& scenario = one.source->scenario();
    const auto needs_years = [](const Expectation& line) { return part_of(name_of(line)) == Part::history; };
    if (std::any_of(scenario.expect.begin(), scenario.expect.end(), needs_years)) return Request::Method::simulate;
    if (!Evaluator().evaluate(scenario, {.method = Request::Method::exact}).refusal().empty()) return Request::Method::simulate;
  }
  return Request::Method::exact;
}

Result<Contest> hold_contest(std::vector<Contender>& all, const Request& request, GateRules rules, Rounds rounds) {
  const auto start = WallTime::clock::now();
  const bool two = all.size() == 2;
  const bool may_go_on = two && rounds == Rounds::until_decided && request.max_time && request.method == Request::Method::simulate &&
                         !all[0].is_stored && !all[1].is_stored;
  for (Contender& one : all) {
    if (!one.source) continue;
    one.side.source = &*one.source;
    one.side.scenario = &one.source->scenario();
  }
  Contest contest;
  if (two && rounds == Rounds::until_decided && may_look_early(all, request)) {
    const Result<bool> has_ended = look_early(all, request, rules, contest);
    if (!has_ended) return fail(has_ended.error());
    if (*has_ended) return contest;
  }
  for (std::uint64_t times = 1;; times *= 2) {
    const auto round_start = WallTime::clock::now();
    for (std::size_t i = 0; i < all.size(); ++i) {
      if (all[i].is_stored) continue;
      Scenario scenario = all[i].source->scenario();
      Request own = request;
      own.replications = times * static_cast<std::uint64_t>(scenario.simulation.replications);
      if (two) keep_only_level(scenario, own);
      // The first of two scenarios may use half of the time.
      if (two && own.max_time) own.max_time = (*own.max_time - (WallTime::clock::now() - start)) / (i == 0 && !all[1].is_stored ? 2 : 1);
      if (auto filled = fill_side(all[i], std::move(scenario), std::move(own), contest.outcome); !filled) return fail(std::move(filled.error()));
      if (contest.outcome.stop == Stop::interrupted || !contest.outcome.broken.empty()) return contest;
    }
    if (!two) return contest;
    if (rounds == Rounds::one) {
      rules.named = true;  // The tables of a comparison have only the main metrics.
      contest.gated = differences_of(all[0].side, all[1].side, rules);
      return contest;
    }
    contest.gated = gate(all[0].side, all[1].side, rules);
    const auto now = WallTime::clock::now();
    if (contest.gated.decided || !may_go_on || (now - start) + 2.2 * (now - round_start) > *request.max_time) return contest;
    rules.further = analysis::for_looking_again;
  }
}

}  // namespace nines::scenarios
