#include "scenarios/api/nines.hpp"

#include <algorithm>
#include <cmath>
#include <stdexcept>

#include "analysis/stats/keys.hpp"
#include "scenarios/reader/schema/documents/from_document.hpp"
#include "sim/api/design.hpp"
#include "sim/commands/advise/advise.hpp"
#include "sim/commands/compare/contest.hpp"
#include "sim/commands/compare/difference.hpp"
#include "sim/run/figures/expect.hpp"
#include "sim/run/source/from.hpp"

namespace nines::api {
namespace {

Result<Design> design_of(const scenarios::Source::Loaded& loaded) {
  if (!loaded) return fail(loaded.error().errors);
  return Design(std::make_shared<const Design::Parts>(Design::Parts{*loaded}));
}

// Imports the files of `from:`, unless the inputs have their basis already.
Result<Design> design_of(scenarios::Inputs inputs, const std::vector<scenarios::Setting>& settings) {
  auto whole = scenarios::with_basis(std::move(inputs), settings);
  if (!whole) return fail(std::move(whole.error().errors));
  return design_of(scenarios::Source::of(std::move(*whole), settings));
}

scenarios::Request request_of(const Options& options) {
  using Internal = scenarios::Request::Method;
  scenarios::Request request{.jobs = std::max(1, options.jobs), .interrupted = [stop = options.stop] { return stop.stop_requested(); }};
  switch (options.method) {
    case Method::simulate: request.method = Internal::simulate; break;
    case Method::exact: request.method = Internal::exact; break;
    case Method::rare: request.method = Internal::rare; break;
    case Method::automatic: break;
  }
  return request;
}

Figure named(const std::vector<Figure>& figures, std::string_view name) {
  const auto found = std::find_if(figures.begin(), figures.end(), [&](const Figure& figure) { return figure.name == name; });
  return found == figures.end() ? Figure{.name = std::string(name)} : *found;
}

Result<scenarios::Needs> needs_of(const Requirements& given) {
  const auto is_within = [](const std::optional<double>& value, double most) { return !value || (*value > 0 && *value < most); };
  constexpr double huge = 1e12;
  if (!is_within(given.uptime, 1)) return fail({}, "the uptime must lie between 0 and 1, for example 0.9995");
  if (!is_within(given.load_per_s, huge) || !is_within(given.budget, huge)) return fail({}, "load and budget must lie between 0 and 1e12");
  scenarios::Needs needs{.region = given.region,
                         .machine = given.machine,
                         .per_s = given.load_per_s,
                         .uptime = given.uptime,
                         .lost_data = given.max_loss,
                         .recovery = given.max_recovery,
                         .only = given.only,
                         .without = given.without};
  if (!given.profile.empty()) needs.profile = given.profile;
  if (given.budget) needs.budget = cost::Money{std::llround(*given.budget * cost::millionths_of_one), given.currency};
  needs.business.brokers_only = given.brokers_only;
  return needs;
}

}  // namespace

Result<void> check_outcome(const scenarios::Outcome& outcome) {
  if (!outcome.broken.empty()) throw std::logic_error(outcome.broken.front().what);
  if (outcome.stop != scenarios::Stop::budget) return fail({}, "the work was stopped");
  return {};
}

Evaluation evaluation_of(const analysis::Metrics& metrics, const std::vector<analysis::Alarm>& alarms, const Design& design) {
  Evaluation out;
  for (const analysis::Metric& one : metrics)
    out.figures.push_back({one.name, one.value, one.low, one.high, one.band_low, one.band_high, one.unit, one.method, std::string(key_of(one.origin)),
                           one.binding ? std::string(analysis::key_of(one.binding->resource)) : std::string()});
  for (const analysis::Alarm& alarm : alarms) out.alarms.push_back({std::string(key_of(alarm.kind)), alarm.cluster, alarm.text});
  const analysis::Verdict verdict = scenarios::worst(scenarios::judge(design.parts().source.scenario().expect, metrics));
  if (verdict != analysis::Verdict::passed) out.expectations = verdict == analysis::Verdict::failed ? Verdict::failed : Verdict::undecided;
  return out;
}

Result<Design> open(const std::string& file_or_name) {
  auto inputs = scenarios::read_inputs(file_or_name);
  if (!inputs) return fail(std::move(inputs.error()));
  return design_of(std::move(*inputs), {});
}

Result<Design> Design::with(const std::vector<std::pair<std::string, std::string>>& settings) const {
  std::vector<scenarios::Setting> changes;
  changes.reserve(settings.size());
  for (const auto& [path, value] : settings) changes.push_back({path, value});
  const scenarios::Source& source = parts_->source;
  const auto changes_import = [](const scenarios::Setting& setting) { return scenarios::is_import_key(setting.path); };
  if (!source.inputs().basis || std::none_of(changes.begin(), changes.end(), changes_import)) return design_of(source.with(changes));
  scenarios::Inputs inputs = source.inputs();
  inputs.basis.reset();
  changes.insert(changes.begin(), source.settings().begin(), source.settings().end());
  return design_of(std::move(inputs), changes);
}

const std::string& Design::name() const { return parts_->source.scenario().metadata.name; }
const Errors& Design::warnings() const { return parts_->source.scenario().warnings; }
Figure Evaluation::figure(std::string_view name) const { return named(figures, name); }
Figure Comparison::difference(std::string_view name) const { return named(differences, name); }

Result<Evaluation> evaluate(const Design& design, const Options& options) {
  const scenarios::Evaluation evaluation = scenarios::Evaluator().evaluate(design.parts().source, request_of(options));
  if (!evaluation.refusal().empty()) return fail(evaluation.refusal());
  const analysis::Report& report = evaluation.report();
  if (const auto whole = check_outcome({evaluation.stop(), evaluation.broken()}); !whole) return fail(whole.error());
  return evaluation_of(report.metrics, report.alarms, design);
}

Result<Comparison> compare(const Design& base, const Design& head, const Options& options) {
  const auto contender = [](const Design& design) {
    return scenarios::Contender{.source = design.parts().source, .side = {{design.name()}, design.name()}};
  };
  std::vector<scenarios::Contender> both{contender(base), contender(head)};
  const auto contest = hold_contest(both, request_of(options));
  if (!contest) return fail(contest.error());
  if (const auto whole = check_outcome(contest->outcome); !whole) return fail(whole.error());
  const scenarios::Side &before = both[0].side, &after = both[1].side;
  Comparison out{evaluation_of(before.metrics, before.alarms, base), evaluation_of(after.metrics, after.alarms, head), {}};
  for (const analysis::Metric& is : after.metrics) {
    const analysis::Metric* was = analysis::find(before.metrics, is.name);
    if (was == nullptr || was->unit != is.unit) continue;
    const analysis::Difference by = change_of(before, after, *was, is).by;
    out.differences.push_back({.name = is.name, .value = by.value, .low = by.low, .high = by.high, .unit = is.unit, .method = by.method});
  }
  return out;
}

Result<Advice> advise(const Requirements& requirements, const Options& options) {
  const auto needs = needs_of(requirements);
  if (!needs) return fail(needs.error());
  const scenarios::Request work = request_of(options);
  scenarios::AdviceRequest request{.needs = *needs, .jobs = work.jobs, .interrupted = work.interrupted};
  if (requirements.start) request.start = requirements.start->parts().source;
  const auto advised = advice_for(request);
  if (!advised) return fail(advised.error());
  scenarios::Inputs inputs = request.start ? request.start->inputs() : scenarios::Inputs{};
  inputs.scenario = {"advice.yaml", advised->scenario};
  const auto design = design_of(std::move(inputs), {});
  if (!design) return fail(design.error());
  return Advice{.design = *design, .scenario = advised->scenario, .fits = advised->fits, .text = text(advised->book, analysis::View{})};
}

}  // namespace nines::api
