#include "sim/commands/advise/judge.hpp"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <string>
#include <utility>

#include "analysis/stats/failure_cause.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/replication.hpp"
#include "models/base/check.hpp"
#include "scenarios/reader/translate/cannot_work.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "scenarios/reader/translate/support.hpp"
#include "sim/commands/advise/lines.hpp"
#include "sim/commands/advise/price_list.hpp"
#include "sim/commands/advise/reading.hpp"
#include "sim/commands/explain/variants.hpp"
#include "sim/run/earlier_work.hpp"
#include "sim/run/figures/expect.hpp"
#include "sim/run/figures/parts.hpp"

namespace nines::scenarios {
namespace {

namespace named = analysis::named;

// Small clusters may miss their load in rare states, which only a simulation can find. For larger ones that takes too long, so they must always carry it.
constexpr int most_simulated_partitions = 12;
constexpr double most_simulated_years = 200;
constexpr int most_simulated_misses = 8;  // After so many designs, a line on throughput.long_run must hold whichever broker leads.

// What the figure of a line depends on.
enum class Ground : std::uint8_t { machines, procedures, losses, layout, leaders };

Ground ground_of(const Expectation& line) {
  if (name_of(line).own() == named::throughput_long_run) return Ground::leaders;
  if (name_of(line).own().starts_with("machine.") || is_on_rebuild(line)) return Ground::machines;
  const Part part = part_of(name_of(line));
  if (part == Part::impact) return Ground::losses;
  return part <= Part::capacity ? Ground::machines : part == Part::durability ? Ground::procedures : Ground::layout;
}

std::vector<Expectation> lines_on(Ground ground, const Aim& aim) {
  std::vector<Expectation> lines;
  std::copy_if(aim.lines.begin(), aim.lines.end(), std::back_inserter(lines), [&](const Expectation& line) { return ground_of(line) == ground; });
  return lines;
}

PriceList::Limits limits_of(const Aim& aim) { return {.cost = aim.cost, .per_s = std::max(aim.per_s, aim.peak_per_s)}; }

// What the release does not support at the whole site does not count: such sites are shown for comparison.
bool has_obstacle(const Evaluation& design, std::size_t cluster, const Site& site) {
  const std::vector<Excess> all = excesses_of(design.scenario(), design.world(), cluster);
  const auto is_own = [&](const Excess& one) {
    return std::count(site.unsupported_subjects.begin(), site.unsupported_subjects.end(), one.subject) == 0;
  };
  return std::any_of(all.begin(), all.end(), is_own) || !cannot_work(design.scenario(), design.world(), cluster).empty();
}

bool is_overloaded_by_a_loss(const Evaluation& design) {
  const std::string_view overload = words_of(analysis::FailureCause::overload).name;
  return std::ranges::any_of(design.calculated(), [&](const analysis::Metric& metric) { return metric.detail == overload; });
}

// The other clusters with a load that run on the machines of this one.
std::vector<std::size_t> neighbours_of(const Scenario& scenario, std::size_t cluster) {
  const std::vector<std::string>& pools = scenario.clusters[cluster].pools;
  std::vector<std::size_t> all;
  for (std::size_t c = 0; c < scenario.clusters.size(); ++c) {
    const Cluster& other = scenario.clusters[c];
    if (c != cluster && demand_of(other) > 0 && std::find_first_of(pools.begin(), pools.end(), other.pools.begin(), other.pools.end()) != pools.end())
      all.push_back(c);
  }
  return all;
}

}  // namespace

// What the search has learned. An evaluation is too large to keep for each design.
struct Judge::Memory {
  // A design that missed a load too often, and the share of time in which it may miss it.
  struct Missed {
    std::uint64_t design = 0;
    double per_s = 0, allowed = 0;
  };
  Evaluator evaluator;
  std::shared_ptr<EarlierWork> earlier = std::make_shared<EarlierWork>();
  std::vector<std::size_t> neighbours;
  std::map<std::size_t, Evaluation> layouts;
  std::map<std::size_t, double> upper_bounds;         // By layout.
  std::map<std::size_t, double> least_failures;       // By layout.
  std::map<std::size_t, std::vector<Missed>> missed;  // By layout.
  std::map<std::uint64_t, double> always_carried;
  std::set<std::pair<std::uint64_t, double>> too_weak;                  // A design, and a load that it does not always carry.
  std::map<std::pair<std::uint64_t, std::string>, bool> met;            // By design and the text of a line; no text: it can work.
  std::map<std::pair<std::size_t, std::string>, bool> failed_recovery;  // By layout and the text of a line.
  int simulated_misses = 0;
  bool must_simulate = false;
};

Availability Availability::of(const analysis::Metrics& metrics) {
  Availability out{.metrics = metrics};
  if (const analysis::Metric* up = analysis::find(metrics, named::uptime_all)) {
    out.up = up->value.value_or(up->low.value_or(up->high.value_or(1)));  // Without any limit, nothing fails in the model.
    out.low = up->low.value_or(out.up);
    out.high = up->high.value_or(up->bound() == analysis::Bound::at_least ? 1 : out.up);
    out.worst = up->band_low.value_or(out.low);
  }
  const analysis::Metric* served = analysis::find(metrics, named::requests_succeeded);
  const bool is_known = served != nullptr && served->value;
  out.succeeded = is_known ? *served->value : out.up;
  out.succeeded_error = is_known ? (served->high.value_or(1) - served->low.value_or(*served->value)) / 2 : (out.high - out.low) / 2;
  return out;
}

bool Judge::is_enough(const Availability& available, const Aim& aim) {
  constexpr double wide = 0.2;  // Of the downtime.
  const bool is_rough = available.high - available.low > wide * (1 - available.up);
  const double up = !is_rough ? available.low : aim.rough == Aim::Rough::upper_limit ? available.high : available.up;
  return up >= std::max(aim.uptime, aim.promise);
}

Judge::Judge(const Choices& choices, const Space& space, const std::vector<Figures>& figures, std::map<std::size_t, Availability> solutions, int jobs,
             std::function<bool()> interrupted)
    : Judge(choices, space, std::make_shared<PriceList>(choices, space, figures), std::move(solutions), jobs, std::move(interrupted)) {}

Judge::Judge(const Choices& choices, const Space& space, std::shared_ptr<PriceList> prices, std::map<std::size_t, Availability> solutions, int jobs,
             std::function<bool()> interrupted)
    : choices_(choices),
      space_(space),
      prices_(std::move(prices)),
      jobs_(jobs),
      solutions_(std::move(solutions)),
      interrupted_(std::move(interrupted)),
      memory_(std::make_unique<Memory>()) {
  // Samples are taken under the failure modes of this design. If they are those of the choice, its confirmation can reuse them.
  const Among has_usual_zones = [&](std::uint64_t design) { return std::cmp_greater_equal(choices_.site_of(design).zones(), Needs::usual_zones); };
  std::optional<std::uint64_t> first = prices_->find({.per_s = std::numeric_limits<double>::min()}, has_usual_zones, has_usual_zones);
  if (!first) first = prices_->cheapest_valid();
  SIM_CHECK(first.has_value(), "at least one design is valid");
  const Evaluation base = rank(scenario(*first));
  memory_->evaluator = Evaluator(base.world(), base.scenario().simulation.seed);
  memory_->neighbours = neighbours_of(base.scenario(), choices_.cluster);
  memory_->must_simulate = !base.world().clusters[choices_.cluster].writes.is_majority();
}

Judge::~Judge() = default;

bool Judge::must_simulate() const { return memory_->must_simulate; }

void Judge::keep_samples_in(std::shared_ptr<EarlierWork> earlier) { memory_->earlier = std::move(earlier); }

Scenario Judge::scenario(std::uint64_t design) const {
  auto scenario = space_.scenario(design);
  SIM_CHECK(scenario && *scenario, "a design that is judged is a valid scenario");
  return std::move(**scenario);
}

Judge::Family Judge::family_of(std::uint64_t design) const {
  const Arrangement& layout = choices_.layout_of(design);
  // Programs that share the brokers' machines fail with them, so such layouts are a family of their own.
  return {layout.site, layout.resources.cpu > 0 ? -layout.copies : layout.copies};
}

void Judge::stop_if_interrupted() const {
  if (interrupted_ && interrupted_()) throw SearchInterrupted{};
}

Evaluation Judge::rank(Scenario scenario) const {
  stop_if_interrupted();
  return memory_->evaluator.evaluate(std::move(scenario),
                                     {.effort = Request::Effort::ranking, .jobs = jobs_, .interrupted = interrupted_, .earlier = memory_->earlier});
}

Evaluation Judge::in_full(const Source& source) const {
  stop_if_interrupted();
  return memory_->evaluator.evaluate(source, {.jobs = jobs_, .interrupted = interrupted_, .earlier = memory_->earlier});
}

Evaluation Judge::with_usual_disk(std::uint64_t design) const {
  const std::uint64_t usual = design - design % choices_.disks.size();
  return rank(scenario(prices_->of(usual).healthy > 0 ? usual : design));
}

const Evaluation& Judge::of_layout(std::uint64_t design) {
  stop_if_interrupted();
  const std::size_t layout = choices_.layout_index(design);
  if (!memory_->layouts.contains(layout)) memory_->layouts.emplace(layout, with_usual_disk(design));
  return memory_->layouts.at(layout);
}

Availability Judge::availability_of(const Evaluation& evaluation) const {
  const std::string& prefix = choices_.prefix;
  analysis::Metrics own;
  for (const analysis::Metric& metric : evaluation.availability())
    if (metric_prefix(metric) == prefix) remove_cluster(own.emplace_back(metric));
  // No formula knows how often in-sync replicas lose data, and the simulation has just run.
  if (must_simulate())
    if (const auto loss = evaluation.metric(choices_.cluster, named::data_loss)) remove_cluster(own.emplace_back(*loss));
  stop_if_interrupted();
  return Availability::of(own);
}

const Availability& Judge::availability(std::uint64_t design) {
  const std::size_t layout = choices_.layout_index(design);
  if (solutions_.contains(layout)) return solutions_.at(layout);
  // The first design of a layout to get this far is the likeliest to be chosen, and its confirmation then continues these samples.
  memory_->layouts.insert_or_assign(layout, with_usual_disk(design));
  return solutions_.emplace(layout, availability_of(of_layout(design))).first->second;
}

double Judge::always_carried(std::uint64_t design) {
  if (!memory_->always_carried.contains(design)) memory_->always_carried.emplace(design, rank(scenario(design)).always_carried(choices_.cluster));
  return memory_->always_carried.at(design);
}

// Most designs fail in one of the first states, long before their worst one is found.
bool Judge::always_carries(std::uint64_t design, double per_s) {
  if (memory_->too_weak.contains({design, per_s})) return false;
  if (per_s > 0 && !memory_->always_carried.contains(design)) {
    const Evaluation evaluation = rank(scenario(design));
    if (workload::carried(deployment_of(evaluation.scenario(), evaluation.world(), choices_.cluster), per_s) != workload::Carried::always) {
      memory_->too_weak.emplace(design, per_s);
      return false;
    }
    memory_->always_carried.emplace(design, evaluation.always_carried(choices_.cluster));
  }
  return always_carried(design) >= per_s;
}

double Judge::upper_bound(std::uint64_t design) {
  const std::size_t layout = choices_.layout_index(design);
  if (!memory_->upper_bounds.contains(layout)) memory_->upper_bounds.emplace(layout, 1 - of_layout(design).quorum_bound(choices_.cluster));
  return memory_->upper_bounds.at(layout);
}

// How many replications may show that a design carries its load.
std::uint64_t Judge::most_replications(std::uint64_t design) {
  const Evaluation& evaluation = of_layout(design);
  const Simulation& simulation = evaluation.scenario().simulation;
  const double wanted = std::ceil(most_simulated_years / simulation.years);
  return static_cast<std::uint64_t>(evaluation.method() == Request::Method::simulate ? std::min<double>(wanted, simulation.replications) : wanted);
}

// A cluster that misses its load for longer than it is down gets an alarm: see analysis::is_often_overloaded.
double Judge::spare(double available, const Aim& aim) {
  const double down = 1 - available, left = 1 - aim.uptime - down;
  return aim.excludes_obstacles ? std::min(left, down) : left;
}

bool Judge::may_carry(std::uint64_t design, const Aim& aim) {
  if (always_carries(design, aim.per_s)) return true;
  if (aim.carries == Aim::Carries::always || choices_.layout_of(design).partitions > most_simulated_partitions) return false;
  // Even a simulation without any shortfall leaves room for three of the longest ones (rule of three).
  const world::Options& world = of_layout(design).world();
  const double simulated_s = static_cast<double>(most_replications(design)) * seconds(world.horizon);
  return 3 * seconds(analysis::RepairTimes(world).longest()) / simulated_s <= spare(upper_bound(design), aim);
}

// Most designs that do not always carry their load miss it for a large part of the time, because one broker leads too many partitions. A few
// simulated years show that; only the others need more.
bool Judge::carries_often_enough(std::uint64_t design, const Aim& aim) {
  if (always_carried(design) >= aim.per_s) return true;
  const double allowed = spare(availability(design).low, aim);
  std::vector<Memory::Missed>& missed = memory_->missed[choices_.layout_index(design)];
  // A design misses its load as well if a stronger one with the same layout does.
  const auto is_stronger = [&](const Memory::Missed& other) {
    return other.per_s <= aim.per_s && other.allowed >= allowed && always_carried(other.design) >= always_carried(design) &&
           prices_->of(other.design).healthy >= prices_->of(design).healthy;
  };
  if (std::any_of(missed.begin(), missed.end(), is_stronger)) return false;
  const Evaluation evaluation = rank(scenario(design));
  const std::uint64_t most = most_replications(design), fewest = std::min<std::uint64_t>(most, 4);
  for (const std::uint64_t replications : {fewest, std::max(fewest, most / 5), most}) {
    const analysis::Estimate share = evaluation.shortfall(choices_.cluster, aim.per_s, replications);
    if (share.high && *share.high <= allowed) return true;
    const bool is_far_off = replications > fewest && share.value.value_or(0) > 2 * allowed;
    if (is_far_off || share.low.value_or(0) > allowed) break;
  }
  missed.push_back({.design = design, .per_s = aim.per_s, .allowed = allowed});
  return false;
}

double Judge::promise(std::uint64_t design) {
  const auto promise = of_layout(design).metric(choices_.cluster, named::uptime_promise);
  return promise ? promise->low.value_or(promise->value.value_or(0)) : 0;
}

bool Judge::is_known_to_miss_recovery(std::uint64_t design, const Aim& aim) const {
  if (choices_.rebuilds_too_slowly(design) && std::ranges::any_of(aim.lines, is_on_rebuild)) return true;
  const auto& failed = memory_->failed_recovery;
  const std::size_t layout = choices_.layout_index(design);
  for (auto known = failed.lower_bound({layout, ""}); known != failed.end() && known->first.first == layout; ++known)
    if (known->second && std::any_of(aim.lines.begin(), aim.lines.end(), [&](const Expectation& line) { return line.text == known->first.second; }))
      return true;
  return choices_.site_of(design).misses_objectives && std::any_of(aim.lines.begin(), aim.lines.end(), is_on_recovery);
}

bool Judge::meets_formulas(std::uint64_t design, const Aim& aim) {
  for (const Expectation& line : lines_on(Ground::procedures, aim)) {
    const auto [known, is_new] = memory_->failed_recovery.try_emplace({choices_.layout_index(design), line.text});
    if (is_new) {
      // The full evaluation may simulate more, which cannot settle a calculated RTO or RPO.
      const analysis::Verdict verdict = worst(of_layout(design).check({line}));
      known->second = is_on_recovery(line) ? verdict != analysis::Verdict::passed : verdict == analysis::Verdict::failed;
    }
    if (known->second) return false;
  }
  std::optional<Evaluation> made;
  const auto evaluation = [&]() -> const Evaluation& { return made ? *made : made.emplace(rank(scenario(design))); };
  if (aim.excludes_obstacles) {
    const auto [known, is_new] = memory_->met.try_emplace({design, ""});
    if (is_new) known->second = !has_obstacle(evaluation(), choices_.cluster, choices_.site_of(design));
    if (!known->second) return false;
  }
  for (const Expectation& line : lines_on(Ground::machines, aim)) {
    // No loss leaves more than the healthy cluster carries.
    if (line.metric.starts_with("throughput.") && is_lower_limit(line) && prices_->of(design).healthy < line.value) return false;
    const auto [known, is_new] = memory_->met.try_emplace({design, line.text});
    if (is_new) known->second = is_met(line, evaluation().check({line}).front().verdict);
    if (!known->second) return false;
  }
  return std::all_of(memory_->neighbours.begin(), memory_->neighbours.end(),
                     [&](std::size_t other) { return evaluation().always_carried(other) >= demand_of(evaluation().scenario().clusters[other]); });
}

// Only an overload depends on the machines. Any other miss rules out the whole layout.
bool Judge::meets_losses(std::uint64_t design, const Aim& aim) {
  std::optional<Evaluation> evaluation;
  for (const Expectation& line : lines_on(Ground::losses, aim)) {
    const auto [known, is_new] = memory_->met.try_emplace({design, line.text});
    if (is_new) {
      if (!evaluation) evaluation = rank(scenario(design));
      known->second = is_met(line, evaluation->check({line}).front().verdict);
      if (!known->second && always_carries(design, aim.per_s) && !is_overloaded_by_a_loss(*evaluation))
        memory_->failed_recovery[{choices_.layout_index(design), line.text}] = true;
    }
    if (!known->second) return false;
  }
  return true;
}

bool Judge::meets_with_layout(std::uint64_t design, const Aim& aim) {
  std::vector<Expectation> lines = lines_on(Ground::layout, aim);
  // demand_met depends on the machines too.
  std::erase_if(lines, [](const Expectation& line) { return name_of(line).own() == named::demand_met; });
  return lines.empty() || worst(of_layout(design).check(lines)) != analysis::Verdict::failed;
}

bool Judge::meets_over_time(std::uint64_t design, const Aim& aim) {
  for (const Expectation& line : lines_on(Ground::leaders, aim)) {
    const std::string& cluster = of_layout(design).scenario().clusters[choices_.cluster].name;
    if (!is_lower_limit(line) || (line.metric != named::throughput_long_run && !line.metric.starts_with(cluster + '.'))) continue;
    if (prices_->of(design).healthy < line.value) return false;
    if (always_carried(design) * upper_bound(design) >= line.value) continue;
    const auto [known, is_new] = memory_->met.try_emplace({design, line.text});
    if (is_new && memory_->simulated_misses < most_simulated_misses) {
      known->second = is_met(line, rank(scenario(design)).check({line}).front().verdict);
      if (!known->second) ++memory_->simulated_misses;
    }
    if (!known->second) return false;
  }
  return true;
}

double Judge::least_failures(std::uint64_t design) {
  const auto [failures, is_new] = memory_->least_failures.try_emplace(choices_.layout_index(design));
  if (is_new) failures->second = of_layout(design).failures_without_gaps(choices_.cluster);
  return failures->second;
}

bool Judge::is_available(std::uint64_t design, const Aim& aim) {
  if (must_simulate() && aim.most_estimated < 1 && calculated_failures(of_layout(design), choices_.cluster) > aim.most_estimated) return false;
  if (aim.succeeded > 0 && (1 - least_failures(design) < aim.succeeded || availability(design).succeeded < aim.succeeded)) return false;
  if (aim.uptime <= 0 && aim.promise <= 0) return true;
  return is_enough(availability(design), aim) && (aim.promise <= 0 || promise(design) >= aim.promise);
}

std::optional<std::uint64_t> Judge::cheapest(const Aim& aim, const Among& among) {
  std::map<Family, std::vector<const Arrangement*>> missed;  // Layouts that are not available enough.
  const double uptime = std::max(aim.uptime, aim.promise);
  const auto is_open = [&](std::uint64_t design) {
    const auto bound = memory_->upper_bounds.find(choices_.layout_index(design));
    if ((bound != memory_->upper_bounds.end() && bound->second < uptime) || is_known_to_miss_recovery(design, aim)) return false;
    const Arrangement& layout = choices_.layout_of(design);
    const std::vector<const Arrangement*>& smaller = missed[family_of(design)];
    const auto is_smaller = [&](const Arrangement* other) { return other->brokers <= layout.brokers && other->partitions <= layout.partitions; };
    return std::none_of(smaller.begin(), smaller.end(), is_smaller) && among(design);
  };
  return prices_->find(limits_of(aim), is_open, [&](std::uint64_t design) {
    if (!is_open(design) || upper_bound(design) < uptime) return false;
    if (!meets_formulas(design, aim) || !may_carry(design, aim) || !meets_losses(design, aim) || !meets_over_time(design, aim)) return false;
    if (is_available(design, aim) && meets_with_layout(design, aim)) return carries_often_enough(design, aim);
    missed[family_of(design)].push_back(&choices_.layout_of(design));
    return false;
  });
}

std::optional<std::uint64_t> Judge::most_available(const Aim& aim, const Among& among) {
  std::map<Family, std::uint64_t> cheapest;
  const auto is_open = [&](std::uint64_t design) {
    return !cheapest.contains(family_of(design)) && !is_known_to_miss_recovery(design, aim) && among(design);
  };
  prices_->find(limits_of(aim), is_open, [&](std::uint64_t design) {
    if (is_open(design) && meets_formulas(design, aim) && always_carries(design, aim.per_s) && meets_losses(design, aim) && meets_over_time(design, aim))
      cheapest.emplace(family_of(design), design);
    return false;
  });
  std::vector<std::uint64_t> designs;
  designs.reserve(cheapest.size());
  for (const auto& [family, design] : cheapest) designs.push_back(design);
  std::stable_sort(designs.begin(), designs.end(), [&](std::uint64_t a, std::uint64_t b) { return upper_bound(a) > upper_bound(b); });
  std::optional<std::uint64_t> best;
  for (const std::uint64_t design : designs) {
    if (best && upper_bound(design) <= availability(*best).up) break;
    if ((!best || availability(design).up > availability(*best).up) && meets_with_layout(design, aim)) best = design;
  }
  return best;
}

}  // namespace nines::scenarios
