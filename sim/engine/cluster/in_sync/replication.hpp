// The event loop of one cluster with in-sync replicas. Start with README.md.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "sim/engine/cluster/in_sync/partition.hpp"
#include "sim/engine/kernel/timer_set.hpp"

namespace nines::world::in_sync {

// It knows no Raft: the caller says which controller is active. It is a value, and a copy continues identically.
//
// Instants never decrease from one call to the next. Before each function that takes `now`, call run_until(now) with the
// environment as it was until then. `cause` is the fault mode to which outages are charged.
class Replication {
 public:
  Replication(std::shared_ptr<const Layout> layout, const Streams& streams, Partition::Keep keep);

  // Begins at Instant{}. If there is a controller, it has already fenced the brokers that it does not hear.
  void start(std::optional<BrokerId> controller, const Environment& environment, std::uint16_t cause);
  void run_until(Instant t, const Environment& environment);

  // Something has changed for these brokers, or for their links. Those of other clusters are ignored.
  void change(Instant now, std::span<const std::uint32_t> brokers, const Environment& environment, std::uint16_t cause);
  // The same for all brokers.
  void change_all(Instant now, const Environment& environment, std::uint16_t cause);
  void announce_stop(Instant now, std::span<const std::uint32_t> brokers, const Environment& environment, std::uint16_t cause);
  // See Sessions::set_controller().
  void set_controller(Instant now, std::optional<BrokerId> controller, bool is_new, const Environment& environment);
  void restore(Instant now, Duration since_backup, const Environment& environment, std::uint16_t cause);

  bool has_controller() const { return sessions_.has_controller(); }
  // Whether the broker has replicas to hand over, and no controller hears it. False for those of other clusters.
  bool needs_controller_to_stop(BrokerId id) const;
  const Layout& layout() const { return *layout_; }
  const Partition& partition(std::size_t number) const { return partitions_[layout_->of_partition[number]]; }
  // The times in which some partition was not readable. The last one may end at `never`.
  const std::vector<Lockout>& read_outages() const { return read_outages_; }
  std::uint64_t events() const { return events_; }
  void close_books(Instant horizon);
  void forget_books();

 private:
  // The state of one call.
  struct Step {
    Instant now;
    const Environment& environment;
  };
  Partition::Context context(const Step& step, std::uint32_t assignment) const;
  // Calls `change(partition, context, member)` for each replica on the broker.
  template <class Change>
  void change_replicas(const Step& step, std::uint32_t broker, const Change& change);
  void note_condition(const Step& step, std::uint32_t broker, std::uint16_t cause);
  void apply(const Step& step, std::uint32_t broker, Sessions::Decision decision);
  void touch(std::uint32_t broker);
  void touch_all();
  // Reviews the brokers that were touched, and then their partitions.
  void review_touched(const Step& step);
  void review_partition(const Step& step, std::uint32_t assignment);

  std::shared_ptr<const Layout> layout_;
  Sessions sessions_;
  std::vector<Partition> partitions_;  // By assignment.
  bool had_controller_quorum_ = true;
  // A timer's id is the index of a broker, or the number of brokers plus the index of an assignment. So within one instant,
  // the controller decides first.
  sim::TimerSet timers_;
  std::vector<std::uint32_t> touched_;  // Empty between calls.
  std::size_t unreadable_ = 0;          // The number of such entries of `partitions_`.
  std::vector<Lockout> read_outages_;
  std::uint64_t events_ = 0;
};

}  // namespace nines::world::in_sync
