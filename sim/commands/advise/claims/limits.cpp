#include "sim/commands/advise/claims/limits.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <functional>
#include <map>
#include <optional>
#include <utility>

#include "analysis/exact/full_disks.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "scenarios/reader/translate/cannot_work.hpp"
#include "sim/commands/advise/lines.hpp"
#include "sim/commands/advise/plan/growth.hpp"
#include "sim/commands/advise/reading.hpp"
#include "sim/run/evaluation.hpp"
#include "sim/run/figures/parts.hpp"

namespace nines::scenarios {
namespace {

// Returns what is missed at a factor, with subject, metric and bound.
using MissAt = std::function<std::optional<Claim>(double times)>;

// The first miss up to `most`. Its factor is the largest one that was seen to hold.
std::optional<Claim> first_miss(const MissAt& miss_at, double most) {
  constexpr double precise = 1.015;
  std::optional<Claim> first = miss_at(most);
  if (!first) return std::nullopt;
  double holds = 1;
  while (most > precise * holds) {
    const double middle = std::sqrt(holds * most);
    std::optional<Claim> miss = miss_at(middle);
    (miss ? most : holds) = middle;
    if (miss) first = std::move(miss);
  }
  first->times = holds;
  return first;
}

Claim missed_line(const Expectation& line) {
  return {.subject = "requirement", .metric = std::string(name_of(line).own()), .bound = line.value};
}

class LoadTrials {
 public:
  explicit LoadTrials(const ConfirmedDesign& design) : design_(design), base_(*design.candidate.evaluation) {}

  // An empty subject stands for any obstacle.
  std::optional<Claim> obstacle(double times, const std::string& subject) {
    const std::optional<Evaluation>& tried = at(times);
    if (!tried) return subject.empty() ? std::optional(Claim{.subject = "invalid"}) : std::nullopt;
    for (const analysis::Alarm& alarm : obstacles_of(tried->scenario(), tried->world(), design_.cluster)) {
      const std::string& own = alarm.subjects.front();
      if (alarm.kind == analysis::Alarm::Kind::cannot_work && (subject.empty() || own == subject))
        return Claim{.subject = own, .metric = "alarm." + own};
    }
    return std::nullopt;
  }

  std::optional<Claim> anything(double times) {
    if (std::optional<Claim> found = obstacle(times, "")) return found;
    const Evaluation& tried = at(times).value();
    if (is_overloaded(times * design_.needs.load()))
      return Claim{.subject = "overload",
                   .metric = analysis::named::demand_met,
                   .bound = design_.needs.asked_uptime()};
    const double more_down = calculated_downtime(tried) - calculated_downtime(base_);
    for (const Expectation& line : tried.scenario().expect)
      if (is_calculated(line) ? !is_met(line, tried.check({line}).front().verdict)
                              : is_missed_with(more_down, line))
        return missed_line(line);
    return std::nullopt;
  }

 private:
  const std::optional<Evaluation>& at(double times) {
    const auto [known, is_new] = tried_.try_emplace(times);
    if (!is_new) return known->second;
    Needs needs = grown(design_.needs, times);
    if (needs.start)
      needs.start->load = load_setting(base_.scenario().clusters[design_.cluster], needs.load());
    Design design = design_.candidate.design;
    design.state_bytes = std::llround(times * static_cast<double>(design.state_bytes));
    if (auto scenario = scenario_of(needs, design_.offer, design, design_.catalogs))
      known->second = design_.rank(std::move(*scenario));
    return known->second;
  }

  // Whether faults and moved leaders leave too little capacity for longer than the cluster is down, or than its uptime allows.
  bool is_overloaded(double per_s) const {
    constexpr double most_years = 40, partition_years = 240, fewest_replications = 2;
    const Candidate& own = design_.candidate;
    if (per_s <= own.always_carried) return false;
    const double replications =
        std::min(most_years, partition_years / own.design.partitions) / base_.scenario().simulation.years;
    const double down = own.down_minutes / minutes_a_year;
    const analysis::Estimate share = base_.shortfall(
        design_.cluster, per_s, static_cast<std::uint64_t>(std::max(fewest_replications, replications)));
    return share.value.value_or(0) > std::min(down, 1 - design_.needs.asked_uptime() - down);
  }

  // The load changes full disks, starts and restores, but hardly any election.
  double calculated_downtime(const Evaluation& design) const {
    return design.quorum_bound(design_.cluster) +
           analysis::full_disk_shares(design.world(), design_.cluster).some.high;
  }

  bool is_missed_with(double more_down, const Expectation& line) const {
    const std::string_view name = name_of(line).own();
    if (!is_lower_limit(line) ||
        (name != analysis::named::uptime_all && name != analysis::named::requests_succeeded))
      return false;
    const analysis::Metric* now = analysis::find(base_.availability(), line.metric);
    return now != nullptr && now->low && *now->low - more_down < line.value;
  }

  const ConfirmedDesign& design_;
  const Evaluation& base_;
  std::map<double, std::optional<Evaluation>> tried_;
};

Claim throughput_limit(const ConfirmedDesign& design) {
  const Needs& needs = design.needs;
  const double healthy = design.candidate.figures.healthy;
  const auto metric =
      design.candidate.evaluation->metric(design.cluster, analysis::named::throughput_healthy);
  const bool is_of_storage =
      metric && metric->binding && metric->binding->resource == workload::Resource::secondary_storage;
  return {.subject = is_of_storage ? "storage" : "brokers",
          .times = healthy / needs.least_capacity(),
          .metric = analysis::named::throughput_healthy,
          .bound = healthy};
}

std::optional<Claim> miss_with_faults(const ConfirmedDesign& design, const std::string& name, double times) {
  Scenario scenario = design.candidate.evaluation->scenario();
  for (failure::Mode& mode : scenario.faults)
    if (mode.name == name) mode.up_time = mode.up_time.stretched(1 / times);
  const Evaluation tried = design.rank(std::move(scenario));
  for (const Expectation& line : tried.scenario().expect) {
    const bool is_on_availability = part_of(name_of(line)) == Part::availability ||
                                    name_of(line).own() == analysis::named::uptime_promise;
    if (is_on_availability && tried.check({line}).front().verdict != analysis::Verdict::passed)
      return missed_line(line);
  }
  return std::nullopt;
}

// Saves the evaluations for a mode that is far from mattering.
bool may_matter(const ConfirmedDesign& design, const std::string& mode, double times) {
  const Evaluation& base = *design.candidate.evaluation;
  const double down = design.candidate.down_minutes / minutes_a_year;
  const double share = base.metric(design.cluster, analysis::named::downtime_share + mode)
                           .value_or(analysis::Metric{})
                           .value.value_or(0);
  const double more = std::max((times - 1) * share * down, base.quorum_bound(design.cluster, mode, times) -
                                                               base.quorum_bound(design.cluster));
  return design.needs.promise || 1.2 * (down + more) > 1 - design.needs.asked_uptime();
}

}  // namespace

std::vector<Claim> load_limits(const ConfirmedDesign& design) {
  const Needs& needs = design.needs;
  if (!std::isfinite(design.candidate.figures.healthy)) return {};
  LoadTrials trials(design);
  std::vector<Claim> all{throughput_limit(design)};
  for (const char* disks : {"disk", "history"})
    if (auto full = first_miss([&](double times) { return trials.obstacle(times, disks); }, widest_limit))
      all.push_back(std::move(*full));
  const double of_parts = std::ranges::min(all, {}, &Claim::times).times;
  if (auto other =
          first_miss([&](double times) { return trials.anything(times); }, std::max(1.0, 0.999 * of_parts)))
    all.push_back(std::move(*other));
  std::ranges::stable_sort(all, {}, &Claim::times);
  for (Claim& limit : all) {
    limit.kind = &limit == &all.front() ? Claim::Kind::load_limit : Claim::Kind::reserve;
    limit.setting = "load";
    limit.value = limit.times * needs.load();
    limit.unit = "1/s";
  }
  if (!needs.peak_per_s) return all;
  Claim& peak = all.emplace_back(throughput_limit(design));
  peak.kind = Claim::Kind::peak_limit;
  peak.setting = "peak";
  peak.value = peak.times * needs.peak();
  peak.unit = "1/s";
  return all;
}

std::vector<Claim> fault_limits(const ConfirmedDesign& design) {
  constexpr std::size_t shown = 2;
  constexpr std::array names{"operator-error", "common-software", "region-outage",
                             "site-loss",      "zone-outage",     "node-loss"};
  const Evaluation& base = *design.candidate.evaluation;
  if (base.method() == Request::Method::simulate) return {};
  std::vector<Claim> all;
  for (const std::string name : names) {
    const auto mode = std::ranges::find(base.scenario().faults, name, &failure::Mode::name);
    const double most = all.size() < shown ? widest_limit : all.back().times;
    if (mode == base.scenario().faults.end() || !may_matter(design, name, most)) continue;
    std::optional<Claim> limit =
        first_miss([&](double times) { return miss_with_faults(design, name, times); }, most);
    if (!limit) continue;
    all.push_back({Claim::Kind::fault_limit, name, "faults." + name + ".rate",
                   limit->times * seconds(year) / mode->up_time.mean_s(), "1/year", limit->times,
                   limit->metric, limit->bound});
    std::ranges::stable_sort(all, {}, &Claim::times);
    all.resize(std::min(all.size(), shown));
  }
  return all;
}

}  // namespace nines::scenarios
