#include "analysis/exact/full_disks.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <utility>

#include "analysis/exact/procedures/reduce.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "models/services/exports.hpp"
#include "models/services/writer.hpp"
#include "models/world/consequences.hpp"
#include "models/world/full_disks.hpp"
#include "models/world/recovery_times.hpp"
#include "models/world/site.hpp"

namespace nines::analysis {
namespace {

constexpr double endless_s = std::numeric_limits<double>::infinity();

Quantiles waits_for_hours(const failure::Mode& mode) {
  return mode.repair.people && !mode.repair.shift.always() ? time_of_steps(mode.repair.shift, {}) : Quantiles{0.0};
}

// At most the delivery of a part, or the work that the crew has in hand (Pollaczek and Khinchine).
double queue_time_s(const failure::Mode& mode, const std::vector<failure::Mode>& modes, const failure::Site& site) {
  if (mode.repair.parts) return mode.repair.parts->delivery.sample_mean_s();
  double sum = 0;
  for (const failure::Mode& other : modes)
    if (!mode.repair.crew.empty() && other.repair.crew == mode.repair.crew)
      sum += static_cast<double>(failure::elements_of(site, other).size()) * world::faults_per_s(other) * other.duration.mean_square_s2() / 2 /
             mode.repair.crews;
  return sum;
}

// A factor on the mode's rate: that of this bound of its range, or 1 if it has none.
double factor_at(const failure::Mode& mode, double bound_per_year) {
  return bound_per_year > 0 ? bound_per_year * mode.up_time.mean_s() / seconds(year) : 1;
}

// A user's own mode may have the usual name already.
std::string free_name(const std::vector<failure::Mode>& modes) {
  std::string name = "full-disk";
  const auto has_name = [&](const failure::Mode& mode) { return mode.name == name && mode.effect != failure::Effect::full_disk; };
  while (std::any_of(modes.begin(), modes.end(), has_name)) name += "-by-exports";
  return name;
}

}  // namespace

FullDisks::FullDisks(const world::Options& options, std::size_t cluster) : options_(options), exporter_(world::exporter_of(options, cluster)) {
  if (exporter_ == nullptr) return;
  for (const failure::Mode& mode : options.services.exporter_modes) {
    const double per_s = world::faults_per_s(mode);
    const bool queues = mode.repair.parts || !mode.repair.crew.empty();
    const double queue_s = queues ? queue_time_s(mode, options.services.exporter_modes, world::site_of(options)) : 0;
    sources_.push_back({.mode = &mode, .waits = waits_for_hours(mode), .queue_s = queue_s, .per_s = per_s, .mean = per_s, .every = per_s});
  }
  if (exporter_->storage) add_storage_faults(options);
}

void FullDisks::add_storage_faults(const world::Options& options) {
  const failure::Site site = world::site_of(options);
  const services::StorageFaults storage(options.services, *exporter_, site);
  const world::Consequences consequences(options, exporter_->cluster);
  const auto partitions = static_cast<double>(options.clusters[exporter_->cluster].partitions.size());
  const services::Writer* writer = services::writer_of(options.services, exporter_->storage.value_or(0));
  for (const auto* modes : {&options.modes, &options.services.modes})
    for (const failure::Mode& mode : *modes) {
      Source source{.mode = &mode, .waits = {}};
      const auto add = [&](const failure::Element& element, double per_s) {
        const std::vector<std::size_t> taken = storage.taken_by(element, mode.effect);
        const Duration until_failover = writer != nullptr ? services::longest_stop(*writer, element, mode.effect) : 0ns;
        // If a fault of a zone can grow to its region, the slower failover counts for both.
        if (until_failover > 0ns) source.most_s = std::max(source.most_s.value_or(0), seconds(until_failover));
        if (until_failover <= 0ns && !storage.stops_without(taken)) {
          source.tolerated += taken.empty() ? 0 : per_s;
          return;
        }
        const world::PartitionCounts hit = failure::is_link(element.scope) ? consequences.of(element, mode).partitions
                                                                           : consequences.without(consequences.inside(element.scope, element.a));
        const double writing = (partitions - hit.no_quorum) / partitions;
        source.per_s += std::floor(writing) * per_s;
        source.mean += writing * per_s;
        source.every += std::ceil(writing) * per_s;
      };
      const double per_s = world::faults_per_s(mode), grows = mode.escalation ? mode.escalation->probability : 0;
      for (const failure::Element& element : failure::elements_of(site, mode)) {
        add(element, per_s * (1 - grows));
        if (grows > 0) add(failure::enclosing(site, element, mode.escalation->to), per_s * grows);
      }
      if (source.every + source.tolerated <= 0) continue;
      source.waits = waits_for_hours(mode);
      source.queue_s = queue_time_s(mode, *modes, site);
      sources_.push_back(std::move(source));
    }
}

// The chance that a stop lasts beyond the limit, and by how much on average over all stops. Repairs take `longer` times their usual time.
FullDisks::Beyond FullDisks::beyond(const Source& source, double limit_s, double longer) const {
  constexpr double least_chance = 1e-12;  // Below it, the difference of the two means is rounding noise.
  const Law duration = source.mode->duration.stretched(longer);
  Quantiles limits = source.waits;
  for (double& limit : limits) limit = limit_s - limit;
  const double chance = chance_to_outlast(duration, limits);
  if (chance < least_chance || (source.most_s && *source.most_s <= limit_s)) return {};
  double whole_s = duration.sample_mean_s();
  if (source.most_s && *source.most_s < seconds(year)) {
    Quantiles ends = source.waits;
    for (double& end : ends) end = *source.most_s - end;
    whole_s = capped_mean_s(duration, ends);
  }
  return {chance, std::max(0.0, whole_s - capped_mean_s(duration, limits))};
}

// The mean downtime of one stop.
double FullDisks::cost_s(const Source& source, double limit_s, double longer) const {
  const auto [chance, mean_s] = beyond(source, limit_s, longer);
  return mean_s + chance * seconds(exporter_->snapshot_every) / 2;
}

// The share of time that the formula may miss.
double FullDisks::margin() const {
  const double limit_s = seconds(exporter_->fills_after);
  double backlogs = 0, large_backlogs = 0, overlapping = 0, queued = 0;
  for (const Source& source : sources_) {
    const double beyond_s = beyond(source, limit_s).mean_s;
    backlogs += source.every * (std::min(world::mean_repair_s(*source.mode), source.most_s.value_or(endless_s)) - beyond_s);
    const Beyond half = beyond(source, limit_s / 2);
    large_backlogs += source.every * (half.chance * limit_s / 2 + half.mean_s - beyond_s);
    overlapping += source.tolerated * beyond_s;
    queued += source.every * source.queue_s;
  }
  // A stop that begins while an earlier backlog drains costs at most its own backlog more. It fills the disk only if one of the two takes half of
  // it, or if a third stop joins them.
  const double draining = std::min(1.0, backlogs / exporter_->spare_share);
  return draining * std::min(backlogs, 2 * large_backlogs + draining * backlogs) + overlapping * overlapping / 2 + queued;
}

PartitionGaps FullDisks::shares(Stops which) const {
  if (sources_.empty()) return {};
  const double more = margin();
  const auto share = [&](double Source::*per_s) {
    double sum = 0, squares = 0;
    for (const Source& source : sources_) {
      if (which == Stops::of_exporters && source.mode->effect != failure::Effect::export_stop) continue;
      const double own = source.*per_s * cost_s(source, seconds(exporter_->fills_after));
      sum += own;
      squares += own * own;
    }
    const double counted_twice = (sum * sum - squares) / 2;
    return Gap{std::min(1.0, sum), std::max(0.0, sum - counted_twice), std::min(1.0, sum + more)};
  };
  return {.some = share(&Source::per_s), .every = share(&Source::every), .mean = share(&Source::mean)};
}

std::vector<FullDisks::Cause> FullDisks::causes() const {
  std::vector<Cause> causes;
  for (const Source& source : sources_) {
    if (source.per_s <= 0) continue;
    const double limit_s = seconds(exporter_->fills_after);
    const double most_s = source.most_s.value_or(endless_s);
    causes.push_back({.mode = source.mode->name,
                      .stops_per_s = source.per_s,
                      .mean_s = std::min(most_s, world::mean_repair_s(*source.mode)),
                      .longest_s = std::min(most_s, source.waits.back() + seconds(source.mode->duration.sample(1 - 1e-9))),
                      .fills_per_s = source.per_s * beyond(source, limit_s).chance,
                      .share = source.per_s * cost_s(source, limit_s)});
  }
  std::stable_sort(causes.begin(), causes.end(), [](const Cause& a, const Cause& b) { return a.share > b.share; });
  return causes;
}

double FullDisks::share_with(Duration fills_after) const {
  double sum = 0;
  for (const Source& source : sources_) sum += source.per_s * cost_s(source, seconds(fills_after));
  return sum;
}

std::optional<Duration> FullDisks::time_for(double share) const {
  Duration too_short{0}, enough = year;
  if (share_with(enough) > share) return std::nullopt;
  if (share_with(too_short) <= share) return too_short;
  while (enough - too_short > 1s) {
    const Duration middle = too_short + (enough - too_short) / 2;
    (share_with(middle) <= share ? enough : too_short) = middle;
  }
  return enough;
}

double FullDisks::throttled_share() const {
  if (exporter_ == nullptr || exporter_->throttles_after >= exporter_->fills_after) return 0;
  const double from_s = seconds(exporter_->throttles_after), until_s = seconds(exporter_->fills_after);
  double sum = 0;
  for (const Source& source : sources_) sum += source.per_s * (beyond(source, from_s).mean_s - beyond(source, until_s).mean_s);
  for (const failure::ScriptedFault& fault : options_.script) {
    if (failure::effect_of(fault, options_.modes) != failure::Effect::export_stop || fault.on != std::vector{options_.clusters[exporter_->cluster].name})
      continue;
    const double lasts_s = seconds(std::min(fault.duration, options_.horizon - fault.at));
    sum += (std::clamp(lasts_s, from_s, until_s) - from_s) / seconds(options_.horizon);
  }
  return std::min(1.0, sum);
}

// The squared coefficient of variation of the times for which the disks stay full.
double FullDisks::spread_of_lengths() const {
  constexpr int points = 16;
  double weight = 0, sum = 0, squares = 0;
  for (const Source& source : sources_)
    for (const double wait_s : source.waits) {
      const double longest_s = source.most_s.value_or(endless_s) - seconds(exporter_->fills_after);
      if (longest_s <= 0) break;
      const double limit_s = seconds(exporter_->fills_after) - wait_s, chance = chance_to_outlast(source.mode->duration, {limit_s});
      const double each = source.per_s * chance / static_cast<double>(source.waits.size());
      for (int i = 0; i < points && chance > 1e-9; ++i) {
        const double length_s = std::min(longest_s, seconds(source.mode->duration.sample(1 - chance * (i + 0.5) / points)) - limit_s);
        weight += each;
        sum += each * length_s;
        squares += each * length_s * length_s;
      }
    }
  return sum > 0 ? std::max(0.0, squares * weight / (sum * sum) - 1) : 0;
}

std::optional<failure::Mode> FullDisks::summary() const {
  if (exporter_ == nullptr) return std::nullopt;
  const auto may_stop_exports = [&](const failure::ScriptedFault& fault) {
    return exporter_->storage || failure::effect_of(fault, options_.modes) == failure::Effect::export_stop;
  };
  if (sources_.empty() && std::none_of(options_.script.begin(), options_.script.end(), may_stop_exports)) return std::nullopt;
  const double limit_s = seconds(exporter_->fills_after);
  double per_s = 0, share = 0, assumed = 0;
  failure::Range rates, lengths;
  for (const Source& source : sources_) {
    const failure::Mode& mode = *source.mode;
    const double own = source.per_s * cost_s(source, limit_s);
    per_s += source.per_s * beyond(source, limit_s).chance;
    share += own;
    assumed += mode.evidence == failure::Evidence::assumed ? own : 0;
    rates = {rates.low + own * factor_at(mode, mode.rate_per_year.low), rates.high + own * factor_at(mode, mode.rate_per_year.high)};
    lengths = {lengths.low + source.per_s * cost_s(source, limit_s, mode.duration_factor.low),
               lengths.high + source.per_s * cost_s(source, limit_s, mode.duration_factor.high)};
  }
  constexpr double least_per_year = 1e-9, least_factor = 1e-3;
  const double per_year = std::max(least_per_year, per_s * seconds(year));
  failure::Mode mode;
  mode.name = free_name(options_.modes);
  mode.scope = failure::Scope::cluster;
  mode.components = {options_.clusters[exporter_->cluster].name};
  mode.effect = failure::Effect::full_disk;
  mode.up_time = Law::exponential(year).stretched(1 / per_year);
  mode.duration = Law::fixed(exporter_->snapshot_every);
  mode.source = "calculated from the faults that stop exports, and the time until the disks are full";
  mode.evidence = 2 * assumed > share ? failure::Evidence::assumed : failure::Evidence::measured;
  if (share <= 0) return mode;
  const double spread = spread_of_lengths();
  mode.duration = Law::lognormal(from_seconds(share / per_s / std::sqrt(1 + spread)), std::sqrt(std::log1p(spread)));
  constexpr double rounding = 1e-9;
  if (rates.high > rates.low * (1 + rounding)) mode.rate_per_year = {per_year * rates.low / share, per_year * rates.high / share};
  if (lengths.high > lengths.low) mode.duration_factor = {std::max(least_factor, lengths.low / share), lengths.high / share};
  return mode;
}

PartitionGaps full_disk_shares(const world::Options& options, std::size_t cluster, FullDisks::Stops which) {
  return world::full_disk_mode(options, cluster) ? FullDisks(options, cluster).shares(which) : PartitionGaps{};
}

void add_full_disks(const world::Options& options, std::size_t cluster, std::vector<double>& gaps) {
  if (const auto mode = world::full_disk_mode(options, cluster)) gaps[*mode] += FullDisks(options, cluster).shares().some.value;
}

bool needs_simulated_disks(const world::Options& options) {
  constexpr double widest_margin = 0.15, negligible = 60 / seconds(year);
  for (std::size_t c = 0; c < options.clusters.size(); ++c)
    if (const Gap share = full_disk_shares(options, c).some; share.high - share.value > widest_margin * share.value + negligible) return true;
  return false;
}

std::optional<Metric> full_disk_metric(const world::Options& options, std::size_t cluster, const std::string& prefix) {
  if (!world::full_disk_mode(options, cluster) || obstacle_in_faults(options) || needs_simulated_disks(options)) return std::nullopt;
  const Gap share = FullDisks(options, cluster).shares().some;
  return Metric{.name = prefix + named::disk_full_fraction,
                .value = share.value,
                .low = share.low,
                .high = share.high,
                .unit = "1",
                .method = "calculated fault by fault, with bounds for overlapping export outages",
                .origin = Origin::approximated};
}

}  // namespace nines::analysis
