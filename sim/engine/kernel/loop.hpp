// The event loop of every simulation: a clock, and the pending events in the order in which they happen.
//
//   enum class Event : std::uint8_t { ping };
//   using Pending = sim::Pending<Event>;
//   sim::Loop<Event> loop;
//   loop.add(Pending(Instant{}, sim::make_rank(sim::Class::arrival, 7), Event::ping, 7));
//   loop.run_before(Instant{1h}, [&](Pending event) {  // The result says whether to continue.
//     loop.add(event.moved_to(loop.now() + 250ms));
//     return true;
//   });
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <type_traits>

#include "models/base/time.hpp"
#include "sim/engine/kernel/key.hpp"
#include "sim/engine/kernel/queue.hpp"

namespace nines::sim {

// A pending event in 16 bytes: its instant, its rank among the events of that instant (see make_rank), its kind, and an index whose meaning the model
// defines.
template <class Kind>
class Pending {
  static_assert(std::is_enum_v<Kind>, "the kinds of events are an enumeration of at most 16");

 public:
  static constexpr int index_bits = 24;
  static constexpr std::uint32_t index_limit = 1u << index_bits;

  constexpr Pending(Instant at, std::uint64_t rank, Kind kind, std::uint32_t index)
      : key_(make_key(at, rank, static_cast<std::uint32_t>(kind) << index_bits | index)) {
    SIM_DEBUG_CHECK(index < index_limit, "an event's number has more than 24 bits");
  }
  explicit constexpr Pending(Key key) : key_(key) {}

  constexpr Instant at() const { return time_of(key_); }
  constexpr std::uint64_t rank() const { return rank_of(key_); }
  constexpr Kind kind() const { return static_cast<Kind>(slot_of(key_) >> index_bits); }
  constexpr std::uint32_t index() const { return slot_of(key_) & (index_limit - 1); }
  constexpr Key key() const { return key_; }
  constexpr Pending moved_to(Instant at) const { return Pending(with_time(key_, at)); }

  friend constexpr bool operator<(Pending a, Pending b) { return a.key_ < b.key_; }

 private:
  Key key_;
};

// A deadline that often moves, mostly to a later instant. Only one event is pending for it. If that event comes before the deadline, another one is
// added then.
class Deadline {
 public:
  // Returns whether the caller has to add an event at `at`. If an earlier event is pending, the caller adds the next one when that event comes.
  bool set(Instant at) {
    if (at >= pending_) return false;
    pending_ = at;
    return true;
  }
  // An event of this deadline has come, at `at`. Returns false if the event is outdated: since it was added, the deadline was moved to an
  // earlier instant or forgotten.
  bool comes(Instant at) {
    if (pending_ != at) return false;
    pending_ = never;
    return true;
  }
  // The pending event will be ignored when it comes.
  void forget() { pending_ = never; }

 private:
  Instant pending_ = never;
};

// A copy of the loop continues exactly like the original. Memory is allocated only when more events are pending than ever before. A lane is a faster
// queue for events that all lie the same constant delay ahead; it never changes the order of events.
template <class Kind, std::size_t lanes = 0>
class Loop {
 public:
  using Event = Pending<Kind>;

  Instant now() const { return now_; }
  // Sets the clock. No event is handled.
  void set_now(Instant now) { now_ = now; }

  void add(Event event) { queue_.push(event.key()); }
  void add(std::size_t lane, Event event) { queue_.push(lane, event.key()); }

  bool empty() const { return queue_.empty(); }
  void reserve(std::size_t events) { queue_.reserve(events); }
  // The next event. There must be one.
  Event next() const { return Event(queue_.least()); }
  // Removes the next event and sets the clock to its instant. There must be one.
  Event take() {
    const Event event(queue_.take_below(no_key));
    now_ = event.at();
    return event;
  }

  // Calls handle(event) for each event before `end`, in order, until it returns false. The clock stays at the last event. Returns whether all events
  // were handled.
  template <class Handle>
  bool run_before(Instant end, const Handle& handle) {
    const Key limit = make_key(end, 0, 0);
    for (;;) {
      const Key key = queue_.take_below(limit);
      if (key >= limit) return true;
      now_ = time_of(key);
      if (!handle(Event(key))) return false;
    }
  }

  // The pending events, in no particular order. This works only without lanes. Valid until an event is added or removed.
  class Events {
   public:
    class Iterator {
     public:
      explicit Iterator(const Key* at) : at_(at) {}
      Event operator*() const { return Event(*at_); }
      Iterator& operator++() {
        ++at_;
        return *this;
      }
      bool operator==(const Iterator&) const = default;

     private:
      const Key* at_;
    };
    explicit Events(std::span<const Key> keys) : keys_(keys) {}
    Iterator begin() const { return Iterator(keys_.data()); }
    Iterator end() const { return Iterator(keys_.data() + keys_.size()); }
    std::size_t size() const { return keys_.size(); }

   private:
    std::span<const Key> keys_;
  };
  Events pending() const { return Events(queue_.keys()); }
  void clear() { queue_.clear(); }
  template <class Unwanted>
  void remove_if(const Unwanted& unwanted) {
    queue_.remove_if([&](Key key) { return unwanted(Event(key)); });
  }

 private:
  Queue<lanes> queue_;
  Instant now_{};
};

}  // namespace nines::sim
