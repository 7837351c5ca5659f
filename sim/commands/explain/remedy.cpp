#include "sim/commands/explain/remedy.hpp"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "analysis/exact/full_disks.hpp"
#include "analysis/report/detail/verdict.hpp"
#include "analysis/report/words.hpp"
#include "models/world/full_disks.hpp"
#include "scenarios/reader/catalog/clouds.hpp"
#include "scenarios/reader/schema/backup.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "sim/commands/explain/proposals.hpp"
#include "sim/commands/explain/trials.hpp"
#include "sim/run/figures/parts.hpp"

namespace nines::scenarios {
namespace {

using Steps = std::vector<Improvement>;

Improvement joined_steps(Improvement first, const Improvement& second) {
  first.what += (first.what.empty() || second.what.empty() ? "" : ", and ") + second.what;
  first.settings.insert(first.settings.end(), second.settings.begin(), second.settings.end());
  first.kind = std::max(first.kind, second.kind);
  return first;
}

// Each step of `first` with each of `second`, and each alone.
Steps combined_steps(Steps first, const Steps& second) {
  const std::size_t singles = first.size();
  for (const Improvement& other : second) {
    first.push_back(other);
    for (std::size_t i = 0; i < singles; ++i) first.push_back(joined_steps(first[i], other));
  }
  return first;
}

// Backups in another region, at the longest interval that keeps the strictest RPO.
Steps backup_steps(const Scenario& scenario) {
  const std::optional<Backup> backup = scenario.operations ? scenario.operations->backup : std::nullopt;
  Duration rpo = 48h, every = 24h;
  for (const Expectation& line : scenario.expect) {
    if (name_of(line).own().starts_with("rpo")) rpo = std::min(rpo, from_seconds(line.value));
    if (name_of(line).own() == analysis::named::backup_interval) every = std::min(every, from_seconds(line.value));
  }
  every = std::min(every, longest_backup_interval(scenario, rpo).value_or(every));
  Improvement step;
  if (!backup || every < backup->every)
    step = {.what = "take a backup every " + analysis::exact_time_said(seconds(every)),
            .settings = {{"operations.backup.every", every % 1min == 0s ? fmt::format("{}min", every / 1min) : fmt::format("{}s", every / 1s)}}};
  // More frequent backups must reach back as far as before.
  if (const auto& billed = scenario.costs.backups; backup && every < backup->every && billed && billed->is_kept_given) {
    constexpr std::int64_t most_kept = 10'000;  // The limit of the key.
    step.settings.push_back({"costs.backups.kept", std::to_string(std::min<std::int64_t>(most_kept, (billed->kept * backup->every + every - 1ns) / every))});
  }
  if (backup && backup->place == Backup::Place::same_region)
    step = joined_steps(step, {.what = "keep backups in another region", .settings = {{"operations.backup.place", "another-region"}}});
  return step.settings.empty() ? Steps{} : Steps{step};
}

Steps procedure_steps(const Scenario& scenario, const analysis::Subject::Cluster& cluster) {
  const Operations now = scenario.operations.value_or(Operations{});
  const std::string place = has_own_sites(scenario) ? "at another site" : "in another region";
  Steps all;
  if (cluster.regions.size() == 2 && !now.failover) all.push_back({.what = "prepare a failover", .settings = {{"operations.failover", "{}"}}});
  if (cluster.regions.size() > 1) return all;
  if (!now.standby && !has_own_sites(scenario)) all.push_back({.what = "prepare to recover " + place, .settings = {{"operations.standby", "{}"}}});
  for (const auto& [kind, word] : {std::pair{Standby::Kind::warm, "warm"}, {Standby::Kind::hot, "hot"}})
    if (!now.standby || now.standby->kind < kind)
      all.push_back({.what = fmt::format("keep a {} standby {}", word, place), .settings = {{"operations.standby.kind", word}}});
  return all;
}

Steps coverage_steps(const Scenario& scenario) {
  const auto step = on_call_proposal(scenario);
  return step ? Steps{*step} : Steps{};
}

// The other steady machine types of the price catalogue, for a pool that names one.
Steps machine_steps(const Scenario& scenario, const Cluster& cluster) {
  Steps all;
  for (const NodePool& pool : scenario.topology.pools) {
    if (!scenario.prices || cluster.pools != std::vector{pool.name} || pool.type.empty() || pool.month) continue;
    for (const std::string& type : steady_machine_types(*scenario.prices))
      if (type != pool.type)
        all.push_back({.what = "use machines of type " + type, .settings = {{"topology.nodePools." + pool.name + ".type", type}}});
  }
  return all;
}

Steps steps_for(const Evaluation& base, const analysis::DesignVerdict& verdict, std::size_t cluster, const Catalogs& catalogs) {
  const Scenario& scenario = base.scenario();
  const auto misses = [&](std::initializer_list<const char*> families) {
    return std::any_of(verdict.missed.begin(), verdict.missed.end(), [&](const analysis::Expectation& line) {
      return std::any_of(families.begin(), families.end(), [&](const char* family) { return line.metric.starts_with(family); });
    });
  };
  Steps steps = proposals_for(scenario, base.world(), cluster, catalogs);
  std::erase_if(steps, [](const Improvement& one) { return one.settings.empty() || one.kind == Improvement::Kind::staff; });
  const Steps procedures = combined_steps(backup_steps(scenario), procedure_steps(scenario, base.report().subject.clusters[cluster]));
  if (misses({"throughput", "latency.", "machine.", "cost.", "demand_met"})) {
    const Steps machines = machine_steps(scenario, scenario.clusters[cluster]);
    steps.insert(steps.end(), machines.begin(), machines.end());
  }
  if (misses({"rto", "rpo"})) return combined_steps(combined_steps(procedures, coverage_steps(scenario)), steps);
  steps.insert(steps.end(), procedures.begin(), procedures.end());
  return combined_steps(steps, coverage_steps(scenario));
}

// Whether the lines that the base fails pass, and the others do not fail.
bool is_cured(const Evaluation& variant, const std::vector<Expectation>& lines, const analysis::DesignVerdict& verdict) {
  return std::all_of(lines.begin(), lines.end(), [&](const Expectation& line) {
    const auto was_open = [&](const analysis::Expectation& one) { return one.text == line.text && one.verdict == analysis::Verdict::undecided; };
    const analysis::Verdict now = variant.check({line}).front().verdict;
    return now == analysis::Verdict::passed || (now == analysis::Verdict::undecided && std::any_of(verdict.missed.begin(), verdict.missed.end(), was_open));
  });
}

}  // namespace

std::optional<Improvement> remedy_of(const Variants& variants, const Catalogs& catalogs) {
  const Evaluation& base = variants.base();
  const analysis::DesignVerdict verdict = analysis::verdict_of(base.report().expectations, {});
  if (verdict.kind != analysis::DesignVerdict::Kind::missed || base.stop() != Stop::budget) return std::nullopt;
  std::vector<Expectation> calculated, solved;
  std::partition_copy(base.scenario().expect.begin(), base.scenario().expect.end(), std::back_inserter(calculated), std::back_inserter(solved), is_calculated);

  std::vector<std::pair<Trial, double>> open;  // Each with a lower bound of its downtime.
  for (std::size_t cluster = 0; cluster < base.scenario().clusters.size(); ++cluster)
    for (Improvement& step : steps_for(base, verdict, cluster, catalogs)) {
      std::optional<Trial> trial = try_change(variants, cluster, std::move(step));
      if (!trial || trial->adds_warning() || trial->misses_load() || !is_cured(trial->design, calculated, verdict) || trial->lacks_price()) continue;
      trial->change.per_month = trial->extra_price();
      const double failures = trial->design.quorum_bound(cluster) + analysis::full_disk_shares(trial->design.world(), cluster).some.value;
      open.emplace_back(std::move(*trial), failures);
    }
  std::ranges::stable_sort(open, {},
                           [](const auto& one) { return std::pair(one.first.change.per_month.value_or(0), one.first.change.settings.size()); });

  // Solving takes time, so it is spent only on steps whose bound leaves the availability possible.
  double allowed = 1;
  for (const Expectation& line : solved)
    if (name_of(line).own() == analysis::named::uptime_all && line.value < 1) allowed = std::min(allowed, 1 - line.value);
  constexpr int most_solved = 8;
  int tried = 0;
  for (const auto& [trial, failures] : open) {
    if (failures > allowed) continue;
    if (++tried > most_solved) break;
    if (is_cured(trial.design, solved, verdict) && trial.design.stop() == Stop::budget) return trial.change;
  }
  return std::nullopt;
}

}  // namespace nines::scenarios
