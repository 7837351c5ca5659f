#include "models/failure/pods.hpp"

#include <algorithm>

#include "models/base/hash.hpp"

namespace nines::failure {

bool takes_zones(Effect effect, Scope scope) {
  return (scope == Scope::zone || scope == Scope::region) && effect != Effect::pause && counts_against_budget(effect, scope);
}

Pods::Pods(const Site& site, const Streams& streams, std::size_t modes)
    : site_(std::make_shared<const Site>(site)),
      brokers_in_(std::make_shared<const BrokersIn>(site)),
      streams_(streams),
      modes_(modes),
      pods_(site.brokers.size()),
      zone_faults_(site.zones.size()) {}

ReturnRules Pods::rules_of(std::uint32_t broker) const {
  const std::uint32_t cluster = site_->broker_cluster[broker];
  return cluster < site_->returns.size() ? site_->returns[cluster] : ReturnRules{};
}

void Pods::expect_restart(std::uint32_t broker, Instant begin, Instant end) {
  const Duration delay = rules_of(broker).readiness.delay;
  if (delay < 0ns && end != never) pods_[broker].ready_early = std::max(begin, end + delay);
}

// It draws the same time as the procedure that replaces the member in the world.
Instant Pods::refilled_at(std::uint32_t broker, const ReturnRules& rules, Instant back) const {
  if (!rules.is_replaced || back == never) return never;
  if (!rules.replacing) return after(back, rules.refill);
  const Duration wait = rules.shift.always() ? 0ns : wait_for(rules.shift, (hour_of_start(streams_) + (back - Instant{}) % week) % week);
  const auto lost = static_cast<std::uint64_t>(count_ns(pods_[broker].emptied));
  const Duration takes = rules.replacing->sample(streams_.of(rules.key, Purpose::procedure).uniform({broker, lost}));
  return after(after(after(back, wait), takes), rules.refill);
}

void Pods::note(const Change& change) {
  const Element& element = change.element;
  if (change.stage == Stage::widen || !counts_against_budget(change.effect, element.scope)) return;
  if (change.stage == Stage::announce) {  // It is not ready from now until the stop begins.
    for (const std::uint32_t b : (*brokers_in_)[element]) pods_[b].ready = std::max(pods_[b].ready, change.at + notice);
    return;
  }
  const int sign = change.stage == Stage::begin ? 1 : -1;
  for (const std::uint32_t b : (*brokers_in_)[element]) {
    Pod& pod = pods_[b];
    pod.faults += sign;
    if (sign > 0 && traits(change.effect).ends_holder) pod.emptied = change.at;
    if (sign > 0) continue;
    if (traits(change.effect).planned) pod.ready_early = never;
    const ReturnRules rules = rules_of(b);
    pod.ready = std::max(pod.ready, after(change.at, rules.readiness.after(change.start)));
    pod.counts = std::max(pod.counts, after(change.at, change.start.counts()));
    if (pod.emptied == never || pod.faults > 0) continue;
    pod.counts = std::max(pod.counts, refilled_at(b, rules, after(change.at, change.start.counts())));
    if (rules.readiness.when == Readiness::When::joined) pod.ready = std::max(pod.ready, after(pod.counts, rules.readiness.delay));
    pod.emptied = never;
  }
  if (!takes_zones(change.effect, element.scope)) return;
  for (std::uint32_t z = 0; z < zone_faults_.size(); ++z)
    if (element.a == (element.scope == Scope::zone ? z : site_->zone_region[z])) zone_faults_[z] += sign;
}

void Pods::take_changes(std::vector<Change>& out) {
  out.insert(out.end(), changes_.begin(), changes_.end());
  changes_.clear();
}

Stream Pods::stream(std::string_view kind, std::string_view name) const {
  Hash hash;
  for (const std::string_view text : {kind, name})
    for (const char c : text) hash.add(static_cast<unsigned char>(c));
  return streams_.of(hash.value(), Purpose::procedure);
}

Instant Pods::ready_at(std::uint32_t broker) const {
  const Pod& pod = pods_[broker];
  if (pod.ready_early != never && pod.faults == 1) return pod.ready_early;
  return pod.faults > 0 ? never : pod.ready;
}

Instant Pods::caught_up_at(std::uint32_t broker) const {
  return pods_[broker].faults > 0 ? never : std::max(pods_[broker].ready, pods_[broker].counts);
}

void Pods::log(std::uint16_t mode, const ControllerStep& step) {
  if (mode >= modes_) steps_.push_back(step);
}

}  // namespace nines::failure
