// The brokers of one cluster as its active controller sees them: which ones send heartbeats, and which ones it has fenced.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <vector>

#include "models/base/random.hpp"
#include "models/world/around.hpp"
#include "models/world/in_sync/layout.hpp"

namespace nines::world::in_sync {

// What the faults do to one broker.
struct Condition {
  bool runs = true;
  bool is_paused = false;
  bool disk_hangs = false;
  bool has_power = true;
  bool has_lost_disk = false;
  bool has_damaged_log = false;
  bool is_hidden = false;  // Most clients cannot reach it.

  bool operator==(const Condition&) const = default;
};

// The world around a cluster at one instant.
struct Environment {
  std::function<Condition(BrokerId)> condition_of;
  std::function<bool(BrokerId, BrokerId)> are_connected;  // In both directions. Empty while no link is cut.
  bool has_controller_quorum = true;                      // A majority of the controllers run and reach each other.
};

// The state of the brokers that hold the replicas of one partition.
struct Replicas {
  MemberSet running;
  MemberSet stalled;  // Their process is paused, or their disk hangs.
  MemberSet registered;
  MemberSet unfenced;
};

// The first instant from `t` on that is a whole number of steps after `origin`.
Instant next_tick(Instant origin, Duration step, Instant t);

// Brokers are named by their index into Layout::brokers. Call review() for a broker after each change that may concern it.
class Sessions {
 public:
  // All brokers run and are unfenced, and there is no controller yet. `layout` must outlive this and its copies.
  Sessions(const Layout& layout, const Streams& streams);

  void set_condition(std::uint32_t broker, const Condition& condition);
  // The broker begins an orderly stop. Returns whether the controller fences it at once: a controlled shutdown.
  bool announce_stop(Instant now, std::uint32_t broker);
  // A controller that `is_new` has just been elected. It gives every unfenced broker a whole session, also a dead one, and
  // forgets the sessions of the others.
  void set_controller(Instant now, std::optional<BrokerId> controller, bool is_new);
  // The cluster begins anew. Each broker is admitted as if it had stopped in good order.
  void reset();
  void review(Instant now, std::uint32_t broker, const Environment& environment);

  // When the controller next changes its mind about the broker, or never.
  Instant due(std::uint32_t broker) const { return brokers_[broker].due; }
  enum class Decision : std::uint8_t {
    fenced,
    admitted,
    admitted_after_crash,  // Its log may lack records that it had confirmed.
  };
  Decision decide(std::uint32_t broker);

  const Condition& condition(std::uint32_t broker) const { return brokers_[broker].condition; }
  bool is_fenced(std::uint32_t broker) const { return brokers_[broker].is_fenced; }
  bool has_stopped_in_order(std::uint32_t broker) const { return brokers_[broker].is_stopping; }
  bool is_registered(std::uint32_t broker) const { return brokers_[broker].is_registered; }
  // `brokers` has the broker of each member. The result is the state at each broker's latest review().
  Replicas replicas_on(std::span<const std::uint32_t> brokers) const;
  // Whether the controller gets its requests, such as that for a change of an in-sync set.
  bool is_heard(std::uint32_t broker) const { return controller_.has_value() && brokers_[broker].sends_heartbeats; }
  bool has_controller() const { return controller_.has_value(); }
  Instant elected_at() const { return elected_at_; }  // The controller's periodic tasks count from then.
  // Uniform in (0, 1): where in its period a timer of the broker is at that instant.
  double phase(std::uint32_t broker, Instant at) const;

 private:
  struct Session {
    Condition condition;
    bool is_registered = true;     // The controller knows the process that runs now, or that ran last.
    bool is_fenced = false;        // A fenced broker leads nothing and joins no in-sync set.
    bool sends_heartbeats = true;  // It is registered, and reaches the controller if there is one.
    bool is_stopping = false;      // From the announcement of an orderly stop until the next start.
    bool has_crashed = false;      // Since it was last admitted.
    Instant expires = never;       // The end of its session. never while heartbeats arrive, or while it is fenced.
    Instant registers_from{};      // An orderly stop does not end the session, so a new process must wait until then.
    Instant due = never;
    Replicas alone{};  // The state of a partition whose only replica is on this broker.
  };

  const Layout* layout_;
  Streams streams_;
  std::vector<Session> brokers_;
  std::optional<BrokerId> controller_;
  Instant elected_at_{};
};

}  // namespace nines::world::in_sync
