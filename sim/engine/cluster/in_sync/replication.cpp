#include "sim/engine/cluster/in_sync/replication.hpp"

#include <algorithm>
#include <numeric>
#include <utility>

namespace nines::world::in_sync {
namespace {

void sort_uniquely(std::vector<std::uint32_t>& numbers) {
  std::ranges::sort(numbers);
  numbers.erase(std::unique(numbers.begin(), numbers.end()), numbers.end());
}

// The assignments that have a replica on one of the brokers, in ascending order.
std::vector<std::uint32_t> assignments_of(const Layout& layout, std::span<const std::uint32_t> brokers) {
  std::vector<std::uint32_t> all;
  for (const std::uint32_t broker : brokers) all.insert(all.end(), layout.of_broker[broker].begin(), layout.of_broker[broker].end());
  sort_uniquely(all);
  return all;
}

}  // namespace

Replication::Replication(std::shared_ptr<const Layout> layout, const Streams& streams, Partition::Keep keep)
    : layout_(std::move(layout)), sessions_(*layout_, streams), timers_(layout_->brokers.size() + layout_->assignments.size()) {
  partitions_.reserve(layout_->assignments.size());
  for (const Assignment& assignment : layout_->assignments) partitions_.emplace_back(*layout_, assignment, keep);
}

Partition::Context Replication::context(const Step& step, std::uint32_t assignment) const {
  return {step.now, *layout_, layout_->assignments[assignment], sessions_, step.environment};
}

template <class Change>
void Replication::change_replicas(const Step& step, std::uint32_t broker, const Change& change) {
  for (const std::uint32_t assignment : layout_->of_broker[broker]) {
    const std::vector<std::uint32_t>& brokers = layout_->assignments[assignment].brokers;
    const auto member = static_cast<raft::Member>(std::ranges::find(brokers, broker) - brokers.begin());
    change(partitions_[assignment], context(step, assignment), member);
  }
}

void Replication::start(std::optional<BrokerId> controller, const Environment& environment, std::uint16_t cause) {
  const Step step{Instant{}, environment};
  sessions_.set_controller(step.now, controller, false);
  had_controller_quorum_ = environment.has_controller_quorum;
  for (Partition& partition : partitions_) partition.blame(cause);
  for (std::uint32_t broker = 0; broker < layout_->brokers.size(); ++broker) {
    note_condition(step, broker, cause);
    sessions_.review(step.now, broker, environment);
    const bool may_be_brief = sessions_.condition(broker).is_paused;
    if (sessions_.due(broker) != never && !may_be_brief) apply(step, broker, sessions_.decide(broker));
  }
  for (Partition& partition : partitions_) partition.skip_handover();
  touch_all();
  review_touched(step);
}

void Replication::run_until(Instant t, const Environment& environment) {
  const auto brokers = static_cast<std::uint32_t>(layout_->brokers.size());
  while (timers_.first().due < t) {
    const auto [at, id] = timers_.first();
    const Step step{at, environment};
    if (id < brokers) {  // Both reviews set this timer anew.
      apply(step, id, sessions_.decide(id));
      review_touched(step);
    } else {
      partitions_[id - brokers].act(context(step, id - brokers));
      review_partition(step, id - brokers);
    }
  }
}

void Replication::note_condition(const Step& step, std::uint32_t broker, std::uint16_t cause) {
  const Condition before = sessions_.condition(broker);
  const Condition now = step.environment.condition_of(layout_->brokers[broker]);
  if (now == before) return;
  sessions_.set_condition(broker, now);
  touch(broker);
  const bool is_over = now == Condition{};
  change_replicas(step, broker, [&](Partition& partition, const Partition::Context& c, raft::Member member) {
    // A loss is only noticed at the next election, so the end of another fault must not take the blame for it.
    if (!is_over && (partition.ledger().writable() || now.has_lost_disk)) partition.blame(cause);
    if (before.has_power && !now.has_power && !sessions_.has_stopped_in_order(broker)) partition.lose_page_cache(c, member);
    if (now.has_damaged_log && !before.has_damaged_log) partition.lose_end_of_log(c, member);
    if (now.has_lost_disk && !before.has_lost_disk) partition.lose_disk(c, member);
  });
}

void Replication::change(Instant now, std::span<const std::uint32_t> brokers, const Environment& environment, std::uint16_t cause) {
  const Step step{now, environment};
  for (const std::uint32_t id : brokers)
    if (const std::uint32_t broker = layout_->index_of(BrokerId{id}); broker < layout_->brokers.size()) note_condition(step, broker, cause);
  if (std::exchange(had_controller_quorum_, environment.has_controller_quorum) != environment.has_controller_quorum) touch_all();
  review_touched(step);
}

void Replication::change_all(Instant now, const Environment& environment, std::uint16_t cause) {
  const Step step{now, environment};
  had_controller_quorum_ = environment.has_controller_quorum;
  for (Partition& partition : partitions_)
    if (partition.ledger().writable()) partition.blame(cause);
  for (std::uint32_t broker = 0; broker < layout_->brokers.size(); ++broker) note_condition(step, broker, cause);
  touch_all();
  review_touched(step);
}

void Replication::announce_stop(Instant now, std::span<const std::uint32_t> brokers, const Environment& environment, std::uint16_t cause) {
  const Step step{now, environment};
  for (const std::uint32_t id : brokers) {
    const std::uint32_t broker = layout_->index_of(BrokerId{id});
    if (broker == layout_->brokers.size()) continue;
    for (const std::uint32_t assignment : layout_->of_broker[broker])
      if (partitions_[assignment].ledger().writable()) partitions_[assignment].blame(cause);
    touch(broker);
    if (sessions_.announce_stop(now, broker)) apply(step, broker, Sessions::Decision::fenced);
  }
  review_touched(step);
}

bool Replication::needs_controller_to_stop(BrokerId id) const {
  const std::uint32_t broker = layout_->index_of(id);
  if (broker == layout_->brokers.size() || layout_->of_broker[broker].empty()) return false;
  const Condition& condition = sessions_.condition(broker);
  const bool serves = condition.runs && !condition.is_paused && sessions_.is_registered(broker) && !sessions_.is_fenced(broker);
  return serves && !sessions_.is_heard(broker);
}

void Replication::set_controller(Instant now, std::optional<BrokerId> controller, bool is_new, const Environment& environment) {
  sessions_.set_controller(now, controller, is_new);
  touch_all();
  review_touched({now, environment});
}

void Replication::restore(Instant now, Duration since_backup, const Environment& environment, std::uint16_t cause) {
  const Step step{now, environment};
  sessions_.reset();
  for (std::uint32_t assignment = 0; assignment < partitions_.size(); ++assignment) {
    partitions_[assignment].blame(cause);
    partitions_[assignment].restore(context(step, assignment), since_backup);
  }
  touch_all();
  review_touched(step);
}

void Replication::apply(const Step& step, std::uint32_t broker, Sessions::Decision decision) {
  touch(broker);
  change_replicas(step, broker, [&](Partition& partition, const Partition::Context& c, raft::Member member) {
    if (decision == Sessions::Decision::fenced)
      partition.fence(c, member);
    else
      partition.admit(c, member, decision);
  });
}

void Replication::touch(std::uint32_t broker) { touched_.push_back(broker); }

void Replication::touch_all() {
  touched_.resize(layout_->brokers.size());
  std::iota(touched_.begin(), touched_.end(), 0U);
}

void Replication::review_touched(const Step& step) {
  sort_uniquely(touched_);
  for (const std::uint32_t broker : touched_) {
    sessions_.review(step.now, broker, step.environment);
    timers_.set(broker, sessions_.due(broker));
  }
  if (touched_.size() == layout_->brokers.size()) {
    for (std::uint32_t assignment = 0; assignment < partitions_.size(); ++assignment) review_partition(step, assignment);
  } else if (touched_.size() == 1) {
    for (const std::uint32_t assignment : layout_->of_broker[touched_.front()]) review_partition(step, assignment);
  } else {
    for (const std::uint32_t assignment : assignments_of(*layout_, touched_)) review_partition(step, assignment);
  }
  touched_.clear();
}

void Replication::review_partition(const Step& step, std::uint32_t assignment) {
  Partition& partition = partitions_[assignment];
  const bool was_readable = partition.is_readable();
  partition.review(context(step, assignment));
  timers_.set(static_cast<std::uint32_t>(layout_->brokers.size()) + assignment, partition.due());
  ++events_;
  if (partition.is_readable() == was_readable) return;
  if (partition.is_readable()) {
    if (--unreadable_ == 0) read_outages_.back().end = step.now;
  } else if (unreadable_++ == 0) {
    read_outages_.push_back({.start = step.now, .end = never, .mode = partition.cause()});
  }
}

void Replication::close_books(Instant horizon) {
  for (Partition& partition : partitions_) partition.close_books(horizon);
  if (unreadable_ > 0) read_outages_.back().end = horizon;
}

void Replication::forget_books() {
  for (Partition& partition : partitions_) partition.forget_books();
  read_outages_.erase(read_outages_.begin(), read_outages_.end() - (unreadable_ > 0 ? 1 : 0));
}

}  // namespace nines::world::in_sync
