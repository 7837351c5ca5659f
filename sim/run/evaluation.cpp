#include "sim/run/evaluation.hpp"

#include <algorithm>
#include <span>
#include <utility>

#include "analysis/exact/away.hpp"
#include "analysis/exact/clients/failures.hpp"
#include "analysis/exact/full_disks.hpp"
#include "analysis/exact/procedures/only_bounded.hpp"
#include "analysis/exact/procedures/reduce.hpp"
#include "analysis/exact/quorum.hpp"
#include "analysis/load/long_run.hpp"
#include "analysis/load/slowed.hpp"
#include "analysis/report/alarms.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/loss_kinds.hpp"
#include "analysis/stats/replication.hpp"
#include "models/base/check.hpp"
#include "models/cost/bill.hpp"
#include "models/workload/capacity.hpp"
#include "models/world/slowdown.hpp"
#include "scenarios/reader/schema/basis.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/run/conclusion.hpp"
#include "sim/run/diagnosis.hpp"
#include "sim/run/earlier_work.hpp"
#include "sim/run/effort.hpp"
#include "sim/run/figures/expect.hpp"
#include "sim/run/figures/impact_metrics.hpp"
#include "sim/run/figures/parts.hpp"
#include "sim/run/figures/slow_figures.hpp"
#include "sim/run/figures/withheld.hpp"
#include "sim/run/solved_design.hpp"
#include "sim/run/source/catalog_files.hpp"
#include "sim/run/source/unrest.hpp"
#include "sim/run/uncertain_design.hpp"

namespace nines::scenarios {
namespace {

// Calls `make` only if `known` is empty.
template <class Value, class Make>
const Value& once(std::optional<Value>& known, const Make& make) {
  if (!known) known.emplace(make());
  return *known;
}

struct ChosenMethod {
  Request::Method method = Request::Method::simulate;
  std::string why;
  Errors refusal{};
};

// The sampler of gaps follows a cluster for a quarter of an hour after a repair, and an election may take three timeouts.
Result<void> has_short_elections(const world::Options& world) {
  const auto is_long = [](const world::Cluster& cluster) { return cluster.profile.election_timeout > 5min; };
  if (world.modes.empty() || std::none_of(world.clusters.begin(), world.clusters.end(), is_long)) return {};
  return fail({}, "an election timeout above 5 min is too long for the analytical method; use --method simulate");
}

// What happens so often in this world that the solver's bound of it says too little. Empty if nothing does.
std::string too_frequent_in(const world::Options& world) {
  if (analysis::needs_simulated_disks(world)) return "exports often stop again before the previous backlog is cleared";
  if (analysis::wait_after_cuts_matters(world)) return "a quorum often waits for a follower that needs a snapshot after a link failure";
  return {};
}

// Whether one replication takes more than a tenth of the time limit. The simulation would then end with too few for an answer.
bool outlasts_time_limit(const Question& question) {
  if (!question.max_time) return false;
  const auto deadline = WallTime::clock::now() + *question.max_time / 10;
  const auto plan = std::make_shared<world::Plan>(question.world);
  plan->omits_twins = true;
  plan->stopped = [&] { return WallTime::clock::now() >= deadline || (question.interrupted && question.interrupted()); };
  try {
    world::simulate(plan, question.provenance.seed, question.first);
  } catch (const world::Stopped&) {
    return true;
  } catch (const BrokenInvariant&) {
    return false;  // The simulation itself reports the broken invariant.
  }
  return false;
}

ChosenMethod choose_method(const Question& question, Request::Method requested) {
  using enum Request::Method;
  if (requested == simulate) return {simulate, "this command always simulates"};
  Result<void> solvable = analysis::expressible(question.world);
  if (solvable && requested == rare) solvable = suits_rare(question.world);
  if (solvable) solvable = has_short_elections(question.world);
  const auto check_rest = requested == rare ? is_at_rest : is_at_rest_when_sampled;
  if (solvable) solvable = check_rest(question.world, question.provenance.seed);
  if (const std::string why = solvable ? too_frequent_in(question.world) : ""; !why.empty()) {
    if (requested == automatic) return {simulate, why};
    solvable = fail({}, why + ", which the analytical method cannot follow; use --method simulate");
  }
  if (requested != automatic) return {requested, "it was requested", solvable ? Errors{} : solvable.error()};
  if (solvable && analysis::has_only_bounded_quorum(question.world))
    return {simulate, "the analytical method gives only bounds for most quorum losses of this design"};
  if (solvable) return {exact, "the analytical method covers every mechanism of this design"};
  for (const analysis::Omitted& omitted : analysis::reduce(question.world).omitted)
    if (omitted.how == analysis::Omitted::How::needs_simulation) return {simulate, omitted.why};
  if (!has_short_elections(question.world)) return {simulate, "elections take too long for the analytical method"};
  return {simulate, "this cluster does not settle between faults"};
}

Request::Method method_for(const Scenario& scenario, const Request& request) {
  if (request.method != Request::Method::automatic || !request.judges_all) return request.method;
  const auto needs_years = [](const Expectation& line) { return part_of(name_of(line)) == Part::history; };
  return std::ranges::any_of(scenario.expect, needs_years) ? Request::Method::simulate : request.method;
}

// The interval of a variant is not shown, so it may have fewer sampled runs. That saves time only with many partitions.
bool has_costly_runs(const world::Options& world) {
  return std::ranges::any_of(world.clusters, [](const world::Cluster& cluster) { return cluster.partitions.size() > analysis::few_partitions; });
}

bool follows_decision(const Request& request) {
  return request.method == Request::Method::automatic && request.effort == Request::Effort::full && !request.relative_error && !request.replications;
}

Question question_for(const Scenario& scenario, const Request& request) {
  constexpr std::uint64_t enough_to_rank = 100;
  auto replications = static_cast<std::uint64_t>(scenario.simulation.replications);
  if (request.effort == Request::Effort::ranking && request.method == Request::Method::automatic)
    replications = std::min(replications, enough_to_rank);
  Question question{.scenario = &scenario,
                    .world = to_world(scenario),
                    .provenance = {},
                    .first = request.first,
                    .replications = request.replications.value_or(replications),
                    .jobs = request.jobs,
                    .max_time = request.max_time,
                    .relative_error = request.relative_error,
                    .level = request.level,
                    .interrupted = request.interrupted,
                    .progress = request.progress,
                    .also = request.also,
                    .also_weighs_twins = request.also_weighs_twins,
                    .earlier = request.earlier};
  question.provenance.scenario = scenario.metadata.name;
  question.provenance.question = scenario.metadata.question;
  question.provenance.seed = scenario.simulation.seed;
  return question;
}

}  // namespace

class Evaluation::State {
 public:
  State(Question asked, Request::Method method, Request::Effort effort, std::shared_ptr<SharedWork> work)
      : question(std::move(asked)), shared(std::move(work)), requested_(method), effort_(effort) {}

  std::shared_ptr<const void> owner;  // Keeps the question's scenario alive.
  bool may_be_shortened = false;      // fit_to_unrest() has not seen the scenario. It takes too long for designs that are only priced.
  bool may_stop_early = false;
  bool may_solve = false;       // See Request::may_solve.
  std::shared_ptr<State> base;  // See compare_with().
  const Question question;
  const std::shared_ptr<SharedWork> shared;
  const WallTime start = WallTime::clock::now();
  Outcome outcome;

  const ChosenMethod& chosen() {
    return once(chosen_, [&] {
      ChosenMethod choice = choose_method(question, requested_);
      if (may_solve && outlasts_time_limit(question) && choose_method(question, Request::Method::exact).refusal.empty())
        choice = {Request::Method::exact, "a simulation would not finish within the time limit"};
      log_decision(question, std::string("method ") + word(choice.method) + ", because " + choice.why);
      return choice;
    });
  }

  const CostAnswer& costs() {
    if (!costs_) costs_.emplace(*question.scenario);
    return *costs_;
  }

  const analysis::Metrics& availability() {
    return once(availability_, [&] {
      analysis::Metrics metrics = is_solved() ? design().solved().report.metrics : metrics_without_problems(report());
      if (is_solved() && slows_brokers(question.world)) shared->load(question)->put_slow_requests(metrics);
      std::erase_if(metrics, [](const auto& metric) { return part_of(metric) != Part::availability || analysis::is_expected_cost(metric.name); });
      set_origins(metrics, analysis::Origin::combined);
      return metrics;
    });
  }

  // At least the figures with these names, which have no cluster, as far as the design has them.
  analysis::Metrics figures(const std::vector<std::string>& names) {
    Part slowest = Part::bill;
    for (const std::string& name : names) slowest = std::max(slowest, part_of(name));
    if (slowest <= Part::layout) {
      analysis::Metrics metrics = calculated(names);
      const auto is_missing = [&](const std::string& name) {
        return part_of(name) == Part::durability && std::none_of(metrics.begin(), metrics.end(), [&](const auto& one) { return is_called(one, name); });
      };
      if (std::none_of(names.begin(), names.end(), is_missing)) return metrics;
    }
    if (!is_solved()) {
      analysis::Metrics metrics = metrics_without_problems(report());
      for (const analysis::Metric& metric : named_recoveries(question.world, names)) add_metric(metric, metrics);
      return metrics;
    }
    analysis::Metrics metrics = design().figures(names);
    costs().put_into(metrics);
    return metrics;
  }

  const analysis::Report& report() {
    return once(report_, [&] { return chosen().method == Request::Method::simulate ? simulated_report() : solved_report(); });
  }

  const Diagnosis& diagnosis() {
    return once(diagnosis_, [&] {
      const bool has_causes = is_solved() && !design().causes().empty();
      const TimedStep step(question, "the diagnosis");
      if (has_causes) return diagnose(question.world, design().solved(), design().causes());
      if (!is_solved()) return diagnose_places(question.world, "The figures are simulated, because " + chosen().why + '.');
      return diagnose_places(question.world, outcome.is_whole() ? "No failure mode is enabled." : "The run was stopped before the causes were found.");
    });
  }

  std::shared_ptr<const UncertainDesign> uncertain(std::size_t cluster) {
    if (!is_solved()) return UncertainDesign::of(question.world, cluster, metrics_without_problems(report()));
    const std::vector<analysis::GapSum>& gaps = design().solved().gaps;
    return gaps.empty() ? nullptr : UncertainDesign::of(question.world, cluster, availability(), gaps_by_mode(gaps[cluster], question.world));
  }

  const analysis::GapSum* gaps_of(std::size_t cluster) {
    return is_solved() && !design().solved().gaps.empty() ? &design().solved().gaps[cluster] : nullptr;
  }

  // Those of the named figures that need no availability.
  analysis::Metrics calculated(const std::vector<std::string>& names) {
    analysis::Metrics metrics;
    if (needs_part(names, Part::durability)) metrics = once(durability_, [&] { return durability_of(question.world); });
    for (const analysis::Metric& metric : named_recoveries(question.world, names)) add_metric(metric, metrics);
    if (needs_part(names, Part::impact)) add_metrics(shared->impacts(question)->metrics(question.world), metrics);
    if (needs_part(names, Part::layout)) put_layout(*question.scenario, question.world, metrics);
    if (needs_part(names, Part::capacity)) shared->load(question)->put_into(metrics);
    if (needs_part(names, Part::bill)) costs().put_into(metrics);
    set_origins(metrics, analysis::Origin::calculated);
    return metrics;
  }

  bool has_stopped_early() {
    if (is_solved()) return design().solved().is_rough;
    report();
    return has_fewer_years_;
  }

 private:
  bool is_solved() { return chosen().method != Request::Method::simulate && chosen().refusal.empty(); }

  SolvedDesign& design() {
    if (!design_) design_.emplace(question, solved_world(), effort_, start, base ? *base->shared : *shared, outcome);
    return *design_;
  }

  SolvedWorld solved_world() {
    const TimedStep step(question, "computing quorum losses and sampling elections");
    if (chosen().method == Request::Method::rare) return estimate_rare(question, start, outcome);
    if (effort_ == Request::Effort::ranking) return shared->solved(question);
    if (base && base->gaps_of(0) != nullptr && have_same_gaps(base->question.world, question.world))
      return solve_with_gaps_of(question, base->design().solved());
    const auto known = shared->known_lives(question);
    GapSampling sampling{.relative_error = question.relative_error.value_or(gaps_relative_error), .known = known.get()};
    if (base && has_costly_runs(question.world)) sampling.share_of_least = 0.5;
    if (!may_stop_early) return solve_world(question, start, outcome, sampling);
    SolvedWorld early = solve_world(question, start, outcome, {decision_error, sampling.share_of_least, sampling.known});
    const bool is_enough = !early.is_rough || !outcome.is_whole() || !has_open_line(question.scenario->expect, early.report.metrics);
    return is_enough ? std::move(early) : solve_world(question, start, outcome, sampling);
  }

  // Question::also gets only the records of the look that counts.
  Answer answer_in_looks(Question asked) {
    const Merge also = std::exchange(asked.also, {});
    if (!asked.earlier) asked.earlier = std::make_shared<EarlierWork>();
    Looks looks(asked.replications);
    while (!looks.is_last()) {
      asked.replications = looks.replications();
      Answer early = answer(asked);
      const bool is_whole = early.stop == Stop::budget && early.broken.empty();
      if (is_whole && looks.go_on(asked.scenario->expect, metrics_without_problems(early.report))) continue;
      has_fewer_years_ = true;
      if (!also) return early;
      break;
    }
    asked.replications = looks.replications();
    asked.also = also;
    return answer(asked);
  }

  analysis::Report simulated_report() {
    Question fitted = question;
    if (may_solve && fitted.max_time) *fitted.max_time -= WallTime::clock::now() - start;
    if (may_be_shortened) {
      Scenario scenario = *question.scenario;
      fit_to_unrest(scenario);
      fitted.world = to_world(scenario);
      fitted.replications = std::min(question.replications, static_cast<std::uint64_t>(scenario.simulation.replications));
    }
    const bool has_base_years = base && !base->is_solved();
    if (has_base_years && base->has_stopped_early()) fitted.replications = std::min(fitted.replications, base->report().provenance.replications);
    const bool is_length_given = has_base_years || question.scenario->simulation.replications_given || question.max_time;
    Answer simulated = may_stop_early && !is_length_given ? answer_in_looks(std::move(fitted)) : answer(fitted);
    outcome.add(simulated.stop, simulated.broken);
    if (auto alarm = short_simulation_alarm(question.world, simulated.report.provenance)) raise_alarm(std::move(*alarm), simulated.report);
    return std::move(simulated.report);
  }

  analysis::Report solved_report() {
    analysis::Report report;
    report.provenance = question.provenance;
    std::span<const analysis::Disasters> disasters;
    if (is_solved()) {
      disasters = design().solved().disasters;
      const analysis::Report& solved = design().solved().report;
      report.metrics = design().reported();
      report.self_checks = solved.self_checks;
      report.warnings = solved.warnings;
      report.provenance.replications = solved.provenance.replications;
      report.provenance.stop_reason = (outcome.stop == Stop::budget ? "" : std::string(word(outcome.stop)) + ": ") + solved.provenance.stop_reason;
    } else {
      report.metrics = calculated({analysis::named::throughput_healthy});
    }
    conclude_report(*question.scenario, question.world, costs(), report, disasters);
    report_outcome(outcome, report);
    report.subject.asked_level = question.level;
    report.subject.nothing_fails = is_solved() && question.world.modes.empty();
    report.wall_s = std::chrono::duration<double>(WallTime::clock::now() - start).count();
    return report;
  }

  const Request::Method requested_;
  const Request::Effort effort_;
  bool has_fewer_years_ = false;
  std::optional<ChosenMethod> chosen_;
  std::optional<CostAnswer> costs_;
  std::optional<SolvedDesign> design_;
  std::optional<analysis::Metrics> availability_, durability_;
  std::optional<analysis::Report> report_;
  std::optional<Diagnosis> diagnosis_;
};

const char* word(Request::Method method) {
  switch (method) {
    case Request::Method::simulate: return "simulate";
    case Request::Method::exact: return "exact";
    case Request::Method::rare: return "rare";
    case Request::Method::automatic: break;
  }
  return "automatic";
}

Evaluation::Evaluation(std::shared_ptr<State> state) : state_(std::move(state)) {}

const Scenario& Evaluation::scenario() const { return *state_->question.scenario; }
const world::Options& Evaluation::world() const { return state_->question.world; }
Request::Method Evaluation::method() const { return state_->chosen().method; }
const Errors& Evaluation::refusal() const { return state_->chosen().refusal; }
const CostAnswer& Evaluation::costs() const { return state_->costs(); }
const analysis::Metrics& Evaluation::availability() const { return state_->availability(); }
std::shared_ptr<const UncertainDesign> Evaluation::uncertain(std::size_t cluster) const { return state_->uncertain(cluster); }
const Diagnosis& Evaluation::diagnosis() const { return state_->diagnosis(); }
const analysis::Report& Evaluation::report() const { return state_->report(); }
bool Evaluation::has_stopped_early() const { return state_->has_stopped_early(); }
void Evaluation::compare_with(const Evaluation& base) { state_->base = base.state_; }
Stop Evaluation::stop() const { return state_->outcome.stop; }
const std::vector<Broken>& Evaluation::broken() const { return state_->outcome.broken; }

analysis::Metrics Evaluation::calculated() const {
  namespace named = analysis::named;
  return state_->calculated(
      {named::cost_month, named::throughput_healthy, named::tolerated, named::data_loss, analysis::loss_metric(analysis::LossKind::zone, "share")});
}

std::optional<double> Evaluation::price() const {
  const Priced* priced = costs().bill();
  if (priced == nullptr) return std::nullopt;
  const auto total = cost::total(priced->bill);
  return total ? std::optional(cost::value_of(total->micros)) : std::nullopt;
}

double Evaluation::capacity(std::size_t cluster) const {
  const workload::Deployment deployment = deployment_of(scenario(), world(), cluster);
  return workload::capacity(deployment, workload::healthy(deployment)).per_s;
}

double Evaluation::always_carried(std::size_t cluster) const {
  double worst = 0;
  const workload::Deployment deployment = deployment_of(scenario(), world(), cluster);
  workload::carried(deployment, 0, &worst);
  return worst > 0 ? std::min(worst, analysis::least_while_slow(deployment, world::kinds_of_slowdowns(world()))) : 0;
}

double Evaluation::quorum_bound(std::size_t cluster, std::string_view mode, double times) const {
  world::Options changed = world();
  for (failure::Mode& one : changed.modes)
    if (one.name == mode) one.up_time = one.up_time.stretched(1 / times);
  return time_without_quorum(analysis::reduce(changed).solvable, cluster);
}

double Evaluation::failures_without_gaps(std::size_t cluster) const { return analysis::least_failures(world(), cluster); }

const analysis::GapSum* Evaluation::gaps(std::size_t cluster) const { return state_->gaps_of(cluster); }

analysis::Estimate Evaluation::shortfall(std::size_t cluster, double per_s, std::uint64_t replications) const {
  analysis::ClusterPlace place{.first_broker = first_broker(scenario(), cluster)};
  for (std::size_t c = 0; c < cluster; ++c) place.first_partition += world().clusters[c].partitions.size();
  analysis::LongRun long_run(deployment_of(scenario(), world(), cluster), place, per_s);
  Work work = work_for(state_->question, state_->start);
  work.replications = replications;
  const Done done = state_->shared->simulate(state_->question, work, [&](std::uint64_t, const world::Record& record) { long_run.add(record); });
  state_->outcome.add(done.stop, done.broken);
  return done.merged == done.broken.size() ? analysis::Estimate{} : long_run.shortfall(seconds(analysis::RepairTimes(world()).longest()), "");
}

std::optional<analysis::Metric> Evaluation::metric(std::size_t cluster, std::string_view name) const {
  // Costs belong to the whole scenario.
  const bool is_cost = part_of(name) == Part::bill || analysis::is_expected_cost(name);
  const std::string whole = (is_cost ? "" : metric_prefix(world(), cluster)) + std::string(name);
  const analysis::Metrics metrics = state_->figures({std::string(name)});
  const analysis::Metric* found = analysis::find(metrics, whole);
  return found == nullptr ? std::nullopt : std::optional(*found);
}

std::vector<analysis::Expectation> Evaluation::check(const std::vector<Expectation>& lines) const {
  return judge(lines, state_->figures(metrics_named_by(lines)));
}

const char* repeating_method(const Evaluation& evaluation) { return evaluation.has_stopped_early() ? "auto" : word(evaluation.method()); }

Evaluator::Evaluator() : shared_(std::make_shared<SharedWork>(std::vector<failure::Mode>{}, std::nullopt, ExactPoints::most_bytes)) {}

Evaluator::Evaluator(const world::Options& base, std::uint64_t seed, std::size_t memory_bytes)
    : shared_(std::make_shared<SharedWork>(base.modes, seed, memory_bytes)) {}

Evaluation Evaluator::evaluate(const Source& source, const Request& request) const {
  Question question = question_for(source.scenario(), request);
  const Inputs& inputs = source.inputs();
  question.provenance.scenario_text = inputs.scenario.text;
  question.provenance.scenario_hash = scenario_hash(inputs.scenario.text, inputs.catalogs, inputs.basis.get());
  if (inputs.basis) question.provenance.attachments.push_back({basis_attachment, stored_text(*inputs.basis)});
  for (const SourceFile& file : inputs.catalogs) question.provenance.attachments.push_back({file.name, file.text});
  if (inputs.trace) question.provenance.attachments.push_back({source.scenario().trace->file, inputs.trace->text});
  Evaluation evaluation = evaluate(std::move(question), method_for(source.scenario(), request), request.effort);
  evaluation.state_->owner = std::make_shared<const Source>(source);
  evaluation.state_->may_solve = request.may_solve;
  evaluation.state_->may_stop_early = follows_decision(request);
  return evaluation;
}

Evaluation Evaluator::evaluate(Scenario scenario, const Request& request) const {
  const auto owned = std::make_shared<const Scenario>(std::move(scenario));
  Evaluation evaluation = evaluate(question_for(*owned, request), method_for(*owned, request), request.effort);
  evaluation.state_->owner = owned;
  evaluation.state_->may_be_shortened = !request.replications;
  evaluation.state_->may_stop_early = follows_decision(request);
  return evaluation;
}

Evaluation Evaluator::evaluate(Question question, Request::Method method, Request::Effort effort) const {
  return Evaluation(std::make_shared<Evaluation::State>(std::move(question), method, effort, shared_));
}

}  // namespace nines::scenarios
