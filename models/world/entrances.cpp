#include "models/world/detail/entrances.hpp"

#include <algorithm>
#include <span>

#include "models/base/check.hpp"
#include "models/world/recovery_times.hpp"

namespace nines::world {
namespace {

bool closes_region(const failure::Element& element, std::size_t cluster, RegionId region) {
  if (element.scope == failure::Scope::broker) return false;
  if (element.scope == failure::Scope::cluster) return element.a == cluster;
  return element.scope == failure::Scope::backbone || element.a == region.value;
}

bool is_locked_out(const Options& options, const BrokersOf& brokers, std::size_t cluster, std::span<const failure::Change> faults) {
  return std::all_of(brokers.cluster[cluster].begin(), brokers.cluster[cluster].end(), [&](std::uint32_t broker) {
    const RegionId region = region_of(options, BrokerId{broker});
    return std::any_of(faults.begin(), faults.end(), [&](const failure::Change& fault) { return closes_region(fault.element, cluster, region); });
  });
}

}  // namespace

void Entrances::apply(const Plan& plan, const failure::Change& change) {
  if (change.stage == failure::Stage::end) {
    const auto begun = std::find_if(faults_.begin(), faults_.end(),
                                    [&](const failure::Change& fault) { return fault.element == change.element && fault.mode == change.mode; });
    SIM_CHECK(begun != faults_.end(), "a fault ends that never began");
    faults_.erase(begun);
  } else {
    faults_.push_back(change);
  }
  if (change.element.scope == failure::Scope::broker) return note_broker(change);
  for (std::size_t cluster = 0; cluster < plan.options.clusters.size(); ++cluster) {
    const auto last = std::find_if(lockouts_.rbegin(), lockouts_.rend(), [&](const Lockout& one) { return one.cluster == cluster; });
    const bool was_locked = last != lockouts_.rend() && last->end == never, is_locked = is_locked_out(plan.options, plan.brokers_of, cluster, faults_);
    if (was_locked && !is_locked) last->end = change.at;
    if (!was_locked && is_locked) lockouts_.push_back({static_cast<std::uint16_t>(cluster), change.at, never, change.mode});
  }
}

void Entrances::note_broker(const failure::Change& change) {
  std::vector<Lockout>& times = closed_[change.element.a];
  const bool was_closed = !times.empty() && times.back().end == never;
  const bool is_closed = std::ranges::count(faults_, change.element, &failure::Change::element) > 0;
  if (was_closed && !is_closed) times.back().end = change.at;
  if (!was_closed && is_closed) times.push_back({.start = change.at, .end = never, .mode = change.mode});
}

std::vector<Lockout> Entrances::closed_leaders(const GroupPlan& group, std::span<const Tenure> tenures, Instant horizon) const {
  std::vector<Lockout> all;
  for (std::size_t i = 0; i < tenures.size() && has_closed_brokers(); ++i) {
    const auto broker = closed_.find(group.brokers[tenures[i].leader].value);
    if (broker == closed_.end()) continue;
    const Instant from = tenures[i].from;
    const Instant to = i + 1 < tenures.size() ? std::min(horizon, tenures[i + 1].from) : horizon;
    auto closed = std::ranges::upper_bound(broker->second, from, {}, &Lockout::end);
    for (; closed != broker->second.end() && closed->start < to; ++closed) {
      const Lockout both{group.cluster, std::max(from, closed->start), std::min(to, closed->end), closed->mode};
      if (both.start < both.end) all.push_back(both);
    }
  }
  return all;
}

std::vector<Lockout> Entrances::lockouts(Instant horizon) const {
  std::vector<Lockout> all = lockouts_;
  for (Lockout& lockout : all) lockout.end = std::min(lockout.end, horizon);
  std::erase_if(all, [](const Lockout& lockout) { return lockout.end <= lockout.start; });
  return all;
}

void Entrances::forget() {
  const auto has_ended = [](const Lockout& lockout) { return lockout.end != never; };
  std::erase_if(lockouts_, has_ended);
  for (auto& [broker, times] : closed_) std::erase_if(times, has_ended);
  std::erase_if(closed_, [](const auto& broker) { return broker.second.empty(); });
}

void add_outages(const GroupPlan& group, const std::vector<Outage>& own, const std::vector<Lockout>& lockouts, std::vector<Outage>& out, Phase phase) {
  auto next = own.begin();
  Instant covered{};  // The end of the last outage that was appended.
  for (const Lockout& lockout : lockouts) {
    if (lockout.cluster != group.cluster) continue;
    const auto fill = [&](Instant until) {
      const Instant from = std::max(covered, lockout.start);
      if (from >= until) return;
      out.push_back({.partition = group.partition, .start = from, .end = until, .phase = phase, .mode = lockout.mode});
      covered = until;
    };
    for (; next != own.end() && next->start < lockout.end; ++next) {
      fill(next->start);
      out.push_back(*next);
      covered = next->end;
    }
    fill(lockout.end);
  }
  out.insert(out.end(), next, own.end());
}

std::vector<double> lockout_shares(const Options& options, std::optional<std::size_t> cluster) {
  std::vector<double> shares(options.modes.size());
  for (std::size_t m = 0; m < shares.size(); ++m) {
    const failure::Mode& mode = options.modes[m];
    if (mode.effect != failure::Effect::cut_clients) continue;
    const BrokersOf brokers(options);
    const double down_s = mean_repair_s(mode);
    for (const failure::Element& element : failure::elements_of(site_of(options), mode)) {
      const failure::Change fault{.at = {}, .element = element};
      bool locks_out = true;
      for (std::size_t c = 0; c < options.clusters.size(); ++c)
        locks_out = locks_out && (c != cluster.value_or(c) || is_locked_out(options, brokers, c, std::span(&fault, 1)));
      if (locks_out) shares[m] += down_s / (mode.up_time.sample_mean_s() + down_s);
    }
  }
  return shares;
}

}  // namespace nines::world
