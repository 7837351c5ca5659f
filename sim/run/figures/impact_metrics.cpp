#include "sim/run/figures/impact_metrics.hpp"

#include <algorithm>
#include <cmath>
#include <span>
#include <utility>
#include <array>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/report/scorecard/scorecard.hpp"
#include "analysis/report/words.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "sim/run/figures/parts.hpp"
#include "sim/run/figures/recovery.hpp"
#include "sim/run/figures/writer_losses.hpp"

namespace nines::scenarios {
namespace {

using analysis::ClientImpact;
using analysis::LossKind;

analysis::Metric calculated_figure(std::string name, const analysis::TimeRange& range, const char* unit, const std::string& how) {
  const bool is_exact = range.low == range.high;
  return {.name = std::move(name),
          .value = range.value,
          .low = range.low,
          .high = range.high,
          .unit = unit,
          .method = (is_exact ? "exact: " : "calculated, with limits for the recovery: ") + how,
          .exact = is_exact,
          .origin = is_exact ? analysis::Origin::calculated : analysis::Origin::approximated};
}

// `family` is "impact.zone-outage." or "loss.zone.", after the name of a cluster.
void add_impact(const std::string& family, const FaultImpacts::OfMode& of, analysis::Metrics& out) {
  const ClientImpact& worst = of.impacts.front();
  analysis::Metric& time = out.emplace_back(calculated_figure(family + "seconds", worst.time, "s", of.method));
  time.detail = words_of(worst.cause).name;
  if (worst.omits_dials) {
    time.detail = analysis::cause_with_late_dials;
    time.method = "lower bound, without the clients that keep reconnecting to a lost server: " + of.method;
  }
  if (worst.may_last_longer()) time.method = fmt::format("lower bound, without the wait for {}: {}", worst.omitted_wait, of.method);
  if (worst.omits_dials || worst.may_last_longer()) {
    time.low = std::exchange(time.value, std::nullopt);
    if (worst.may_last_longer()) keep_limit(&analysis::Metric::low, time);
    time.origin = analysis::Origin::approximated;
  }
  analysis::Metric& share = out.emplace_back(calculated_figure(family + "share", worst.share, "1", of.method));
  if (worst.time.value > 0 && worst.time.value < of.fault_s) share.detail = analysis::ends_before_the_fault;
}

const char* why_all_is_lost(LossKind kind, const world::Options& world, std::size_t cluster) {
  const world::BackupRestore* restore = world::restore_of(world, cluster);
  if (restore == nullptr || !restore->has_backups) return "no backup";
  return kind == LossKind::deletion ? "backups too new" : "backups too";
}

analysis::Metric lost_data(std::string name, double most_s, world::DataLost loss, const char* why_all) {
  if (std::isfinite(most_s)) return calculated_figure(std::move(name), {most_s, most_s, most_s}, "s", "the largest loss at any place");
  analysis::Metric all = all_data_lost(name);
  all.detail = loss != world::DataLost::all ? "possibly" : why_all;
  return all;
}

// One fault of a kind of loss, at one kind of place.
struct LossCase {
  const FaultImpacts::OfMode* of = nullptr;
  const ClientImpact* impact = nullptr;
  double per_year = 0, lost_s = 0;
};

// Job workers may suffer most at another place than requests do.
void add_workers(const std::string& family, const std::vector<LossCase>& cases, analysis::Metrics& out) {
  const auto wait_of = [](const LossCase& one) { return one.impact->workers.value_or(clients::WorkerWait{}); };
  const LossCase& worst =
      *std::ranges::max_element(cases, {}, [&](const LossCase& one) { return std::pair(wait_of(one).longest, wait_of(one).mean_s); });
  if (!worst.impact->workers) return;
  const double wait_s = seconds(wait_of(worst).longest), share = wait_s > 0 ? wait_of(worst).mean_s / wait_s : 0;
  const char* how = "by the timers of the library, at the worst place";
  out.push_back(calculated_figure(family + "worker_wait", {wait_s, wait_s, wait_s + seconds(wait_of(worst).beyond)}, "s", how));
  out.push_back(calculated_figure(family + "worker_share", {share, share, share}, "1", how));
}

// A fault that silences no server has no figures for job workers.
void add_mode(const std::string& family, const FaultImpacts::OfMode& of, analysis::Metrics& out) {
  add_impact(family, of, out);
  std::vector<LossCase> cases;
  for (const ClientImpact& impact : of.impacts)
    if (impact.workers && impact.workers->longest > 0ns) cases.push_back({&of, &impact});
  if (!cases.empty()) add_workers(family, cases, out);
}

void add_loss(const std::string& family, const std::vector<LossCase>& cases, const char* why_all, analysis::Metrics& out) {
  if (cases.empty()) return out.push_back(calculated_figure(family + "per_year", {}, "1/year", "the model has no such fault"));
  const LossCase& worst =
      *std::ranges::max_element(cases, {}, [](const LossCase& one) { return std::pair(one.impact->failed_s(), one.impact->time.value); });
  const LossCase& loses_most =
      *std::ranges::max_element(cases, {}, [](const LossCase& one) { return std::pair(one.lost_s, one.impact->recovery.loss); });
  add_impact(family, *worst.of, out);
  add_workers(family, cases, out);
  out.push_back(lost_data(family + "data", loses_most.lost_s, loses_most.impact->recovery.loss, why_all));
  double per_year = 0;
  for (const LossCase& one : cases) {
    const bool is_as_bad =
        worst.impact->failed_s() > 0 ? 2 * one.impact->failed_s() >= worst.impact->failed_s() : 2 * one.impact->time.value >= worst.impact->time.value;
    if (loses_most.lost_s > 0 ? one.lost_s >= loses_most.lost_s : is_as_bad) per_year += one.per_year;
  }
  out.push_back(calculated_figure(family + "per_year", {per_year, per_year, per_year}, "1/year", "the rates of the faults with a similar impact"));
}

// A kind of loss that cannot hit the writer of an external database has no such figure.
void add_database_loss(const std::string& family, const world::Options& world, std::size_t cluster, LossKind kind, analysis::Metrics& out) {
  services::WriterLoss longest;
  for (const failure::Mode& mode : world.modes)
    if (const auto loss = loss_kind_of(mode) == kind ? writer_loss_by(world, cluster, mode) : std::nullopt; loss && loss->time > longest.time)
      longest = *loss;
  if (longest.time <= 0ns) return;
  const double down_s = seconds(longest.time);
  out.push_back(calculated_figure(family + "database", {down_s, down_s, down_s}, "s",
                                  "the failover time of the writer, or the mean duration of the fault if that is shorter"));
  out.back().detail = longest.how();
}

// Short slips and long errors differ widely. Their row has the mean, so that its frequency and its time give their downtime.
void add_systemic_loss(const std::string& family, const std::vector<LossCase>& cases, const char* why_all, analysis::Metrics& out) {
  double per_year = 0;
  analysis::TimeRange time{};
  double failed_s = 0;
  for (const LossCase& one : cases) per_year += one.per_year;
  if (per_year <= 0) return add_loss(family, {}, "", out);
  for (const LossCase& one : cases) {
    const double weight = one.per_year / per_year;
    const analysis::TimeRange& own = one.impact->time;
    time = time + analysis::TimeRange{weight * own.value, weight * own.low, weight * own.high};
    failed_s += weight * one.impact->failed_s();
  }
  const auto is_open = [](const LossCase& one) { return one.impact->may_last_longer(); };
  ClientImpact mean = *std::ranges::max(cases, {}, [](const LossCase& one) { return one.per_year * one.impact->failed_s(); }).impact;
  const double share = time.value > 0 ? std::min(1.0, failed_s / time.value) : 0;
  mean.time = time;
  mean.share = {share, share, share};
  if (const auto open = std::ranges::find_if(cases, is_open); open != cases.end()) mean.omitted_wait = open->impact->omitted_wait;
  add_impact(family, {{mean}, {}, "the mean of the systemic faults, weighted by their rates"}, out);
  const LossCase& loses_most = *std::ranges::max_element(cases, {}, &LossCase::lost_s);
  out.push_back(lost_data(family + "data", loses_most.lost_s, loses_most.impact->recovery.loss, why_all));
  out.push_back(calculated_figure(family + "per_year", {per_year, per_year, per_year}, "1/year", "the sum of their rates"));
}

// A fault of a site's only hall hits the site, but scripts name the hall.
std::vector<std::string> names_of_place(const failure::Site& site, const failure::Mode& mode, const failure::Element& place) {
  if (site.has_own_sites && mode.scope == failure::Scope::zone && place.scope == failure::Scope::region)
    return {site.zones[static_cast<std::size_t>(std::ranges::find(site.zone_region, place.a) - site.zone_region.begin())]};
  const std::vector<std::string>& names = failure::names_of(site, place.scope);
  return failure::is_pair(place.scope) ? std::vector{names[place.a], names[place.b]} : std::vector{names[place.a]};
}

// " while etcd/1 leads, and then etcd/3". Empty if the primaries lead.
std::string succession_words(const world::Options& world, const analysis::Succession& succession) {
  if (!succession.leader.exists()) return {};
  const std::string words = " while " + world.brokers[succession.leader.index()].name + " leads";
  return succession.successor.exists() ? words + ", and then " + world.brokers[succession.successor.index()].name : words;
}

}  // namespace

std::optional<LossKind> loss_kind_of(const failure::Mode& mode) {
  using failure::Scope;
  const failure::EffectTraits does = traits(mode.effect);
  if (is_systemic(mode) && (does.disk != failure::DiskDamage::all || does.ends_holder)) return LossKind::systemic;
  if (!does.crashes() && !does.cuts) return std::nullopt;
  if (mode.deletes) return LossKind::deletion;
  if (failure::is_link(mode.scope)) return LossKind::link;
  const bool destroys = does.destroys();
  switch (mode.scope) {
    case Scope::broker: return destroys ? LossKind::disk : LossKind::broker;
    case Scope::node: return destroys ? LossKind::disk : LossKind::node;
    case Scope::zone: return destroys ? LossKind::zone_destroyed : LossKind::zone;
    case Scope::region: return destroys ? LossKind::region_destroyed : LossKind::region;
    case Scope::cluster: return !destroys ? std::nullopt : std::optional(mode.within > 0ns ? LossKind::regions_destroyed : LossKind::deletion);
    default: return std::nullopt;
  }
}

FaultImpacts::FaultImpacts(const Scenario& scenario, const world::Options& world) {
  const world::Plan plan(analysis::with_single_faults(world));
  for (std::size_t c = 0; c < world.clusters.size(); ++c) {
    const Cluster& cluster = scenario.clusters[c];
    const analysis::ImpactLoad load{deployment_of(scenario, world, c), first_broker(scenario, c), demand_of(cluster), default_load(cluster).routing};
    std::vector<OfMode>& of_cluster = all_.emplace_back();
    for (std::vector<ClientImpact>& impacts : analysis::impacts_of(plan, c, load)) {
      const failure::Mode& mode = plan.options.modes[of_cluster.size()];
      OfMode& one = of_cluster.emplace_back(OfMode{std::move(impacts), {}, {}, world::mean_repair_s(mode)});
      if (one.impacts.empty()) continue;
      one.place = names_of_place(plan.site, mode, one.impacts.front().place);
      one.method = fmt::format("{} on {} for {}", mode.name, fmt::join(one.place, ","), analysis::time_said(world::mean_repair_s(mode)));
      if (failure::is_link(mode.scope)) one.method += succession_words(plan.options, one.impacts.front().succession);
    }
  }
}

analysis::Metrics FaultImpacts::metrics(const world::Options& world, Rows rows) const {
  analysis::Metrics out;
  for (std::size_t c = 0; c < all_.size(); ++c) {
    const std::string prefix = metric_prefix(world, c);
    const std::size_t first = out.size();
    std::array<std::vector<LossCase>, analysis::loss_keys.size()> cases;
    for (std::size_t m = 0; m < world.modes.size(); ++m) {
      const failure::Mode& mode = world.modes[m];
      const OfMode& of = all_[c][m];
      if (of.impacts.empty()) continue;
      if (rows == Rows::all) add_mode(prefix + "impact." + mode.name + '.', of, out);
      const std::optional<LossKind> kind = loss_kind_of(mode);
      if (!kind) continue;
      const double grows = mode.escalation && mode.escalation->probability < 1 ? mode.escalation->probability : 0;
      const double per_year = (1 - grows) * seconds(year) / (mode.up_time.sample_mean_s() + world::mean_repair_s(mode));
      for (const ClientImpact& impact : of.impacts)
        cases.at(static_cast<std::size_t>(*kind)).push_back({&of, &impact, per_year * impact.places, most_lost_s(world, c, mode, impact.recovery)});
    }
    for (std::size_t index = 0; index < cases.size(); ++index) {
      const auto kind = static_cast<LossKind>(index);
      const std::string family = prefix + analysis::loss_metric(kind, "");
      if (kind == LossKind::systemic)
        add_systemic_loss(family, cases.at(index), why_all_is_lost(kind, world, c), out);
      else
        add_loss(family, cases.at(index), why_all_is_lost(kind, world, c), out);
      add_database_loss(family, world, c, kind, out);
    }
    analysis::set_cluster(std::span(out).subspan(first), prefix);
  }
  return out;
}

std::size_t FaultImpacts::bytes() const {
  constexpr std::size_t on_the_heap = 160;  // An estimate for the texts of one mode.
  std::size_t sum = sizeof(*this);
  for (const std::vector<OfMode>& of_cluster : all_)
    for (const OfMode& one : of_cluster) sum += sizeof(one) + on_the_heap + one.impacts.capacity() * sizeof(ClientImpact);
  return sum;
}

}  // namespace nines::scenarios
