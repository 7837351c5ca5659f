#include "models/failure/detail/starting.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <utility>

#include "models/failure/timeline.hpp"

namespace nines::failure {
namespace {

constexpr std::uint64_t phase_of_snapshots = 0x736e617073686f74;

}  // namespace

const StartTable::Entry* StartTable::find(const Element& element, Effect effect) const {
  if (!is_followed_by_start(effect) && !is_followed_by_snapshot(effect) && !(seals && traits(effect).stops)) return nullptr;
  const Entries& unsealed = clean && traits(effect).planned ? *clean : entries;
  const Entries& after_stop = !seals ? unsealed : traits(effect).planned ? seals->planned : traits(effect).damages_disks() ? seals->emptied : entries;
  const Entries& of_kind = traits(effect).stops ? after_stop : behind;
  const std::vector<Entry>& all = of_kind[static_cast<std::size_t>(element.scope)];
  return element.a < all.size() && !all[element.a].brokers.empty() ? &all[element.a] : nullptr;
}

Starting::Starting(std::shared_ptr<const StartTable> table, const Streams& streams, std::size_t first_scripted, std::size_t scripted)
    : table_(std::move(table)), first_scripted_(first_scripted) {
  if (!table_) return;
  if (!table_->begins_with_snapshot) phase_ = streams.of(phase_of_snapshots, Purpose::phase).uniform({});
  if (table_->seals) monday_ = hour_of_start(streams);
  if (scripted > 0) down_.resize(table_->of_broker.size());
}

double Starting::age_s(const StartSteps& steps, Instant at) const {
  return steps.period_s > 0 ? std::fmod(seconds(at - Instant{}) + phase_ * steps.period_s, steps.period_s) : 0;
}

Start Starting::of(const Element& element, Instant stopped, Instant back, Effect effect) const {
  const StartTable::Entry* entry = table_ ? table_->find(element, effect) : nullptr;
  return entry == nullptr ? Start{} : entry->steps.after(age_s(entry->steps, stopped), seconds(back - stopped));
}

Start Starting::after_script(const Stop& stop, const StartTable::Entry& entry, Instant back) const {
  if (entry.steps.takes_quorum) return entry.steps.after(age_s(entry.steps, stop.since), seconds(back - stop.since));
  const double missed_s = seconds(back - stop.since - stop.without_quorum) + (lacks_quorum(entry) ? 0 : entry.steps.until_joined_s());
  return entry.steps.after(age_s(entry.steps, stop.since), missed_s, fewest_running(entry) == 0 ? Replays::yes : Replays::no);
}

Duration Starting::wait_for_keys(const Change& end, const StartTable::Entry& entry) const {
  if (entry.steps.sealed_s <= 0 || traits(end.effect).planned) return 0ns;
  const StartTable::Seals& seals = *table_->seals;
  if (end.mode < seals.waits.size() && !seals.waits[end.mode]) return 0ns;
  return wait_for(seals.shift, (monday_ + (end.at - Instant{}) % week) % week);
}

std::size_t Starting::running_in(std::uint32_t partition) const {
  const std::vector<std::uint32_t>& brokers = table_->partitions[partition];
  return static_cast<std::size_t>(std::count_if(brokers.begin(), brokers.end(), [&](std::uint32_t broker) { return down_[broker] == 0; }));
}

std::size_t Starting::fewest_running(const StartTable::Entry& entry) const {
  std::size_t fewest = std::numeric_limits<std::size_t>::max();
  for (const std::uint32_t broker : entry.brokers)
    for (const std::uint32_t partition : table_->of_broker[broker]) fewest = std::min(fewest, running_in(partition));
  return fewest;
}

bool Starting::lacks_quorum(const StartTable::Entry& entry) const {
  for (const std::uint32_t broker : entry.brokers)
    for (const std::uint32_t partition : table_->of_broker[broker])
      if (running_in(partition) < table_->needed_in(partition)) return true;
  return false;
}

// Brings the scripted stops up to date, and then counts the change.
void Starting::count(const Change& change) {
  if (down_.empty()) return;
  for (Stop& stop : stops_)
    if (stop.mode >= first_scripted_ && lacks_quorum(*table_->find(stop.element, Effect::stop))) stop.without_quorum += change.at - counted_;
  counted_ = change.at;
  const bool stops = traits(change.effect).stops;
  const StartTable::Entry* entry = table_->find(change.element, Effect::stop);
  if (!stops || entry == nullptr || (change.stage != Stage::begin && change.stage != Stage::end)) return;
  for (const std::uint32_t broker : entry->brokers) down_[broker] += change.stage == Stage::begin ? 1 : -1;
}

bool Starting::delays(Change& change) {
  if (!table_) return false;
  const StartTable::Entry* entry = table_->find(change.element, change.effect);
  const auto is_same = [&](const Stop& stop) { return stop.element == change.element && stop.mode == change.mode; };
  const auto stop = entry != nullptr && change.stage == Stage::end ? std::find_if(stops_.begin(), stops_.end(), is_same) : stops_.end();
  if (stop == stops_.end()) {
    count(change);
    if (entry != nullptr && change.stage == Stage::begin) stops_.push_back({change.element, change.mode, change.at});
    return false;
  }
  count({.at = change.at, .element = {}, .stage = Stage::announce});  // The brokers still count as down.
  const Duration wait = wait_for_keys(change, *entry);
  const Instant back = after(change.at, wait);
  change.start = change.mode >= first_scripted_ ? after_script(*stop, *entry, back) : of(change.element, stop->since, back, change.effect);
  change.start.sealed += wait;
  stops_.erase(stop);
  if (!traits(change.effect).stops && change.start.counts() == 0ns) return false;
  Change end = change;
  end.at = after(change.at, change.start.counts());
  delayed_.insert(std::partition_point(delayed_.begin(), delayed_.end(), [&](const Change& other) { return other.at > end.at; }), end);
  return true;
}

Change Starting::take() {
  const Change end = delayed_.back();
  delayed_.pop_back();
  count(end);
  return end;
}

}  // namespace nines::failure
