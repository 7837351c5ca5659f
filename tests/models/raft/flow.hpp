// A group under load and nothing else: a leader whose appends and their answers are always on their way, over a queue with one constant delay and
// disks that are done at once. What a message costs in the core, without a network's or a disk's model.
#pragma once

#include <cstdint>
#include <vector>

#include <boost/circular_buffer.hpp>

#include "models/base/check.hpp"
#include "models/raft/core.hpp"

namespace nines::raft {

class Flow {
 public:
  static constexpr Duration delay = 500us;

  // `members` replicas; one entry proposed each `interval`.
  Flow(const Profile& profile, std::uint8_t members, Duration interval) : profile_(profile), interval_(interval), next_proposal_(interval) {
    cores_.reserve(members);
    for (Member m = 0; m < members; ++m) {
      Identity identity;
      identity.self = m;
      identity.members = members;
      identity.timeouts = Stream(1, 0, m, Purpose::election_timeout);
      cores_.emplace_back(profile_, identity, 0ns);
    }
    for (Member m = 1; m < members; ++m) cores_[m].begin_as_follower(Instant{}, 1, 0);
    cores_[0].begin_as_leader(Instant{}, 1);
  }
  Flow(const Flow&) = delete;
  Flow& operator=(const Flow&) = delete;

  void run_until(Instant end) {
    while (true) {
      const bool delivers = !on_the_way_.empty() && on_the_way_.front().at <= next_proposal_;
      now_ = delivers ? on_the_way_.front().at : next_proposal_;
      if (now_ >= end) return;
      delivers ? deliver() : propose();
    }
  }
  std::uint64_t messages() const { return messages_; }  // Delivered so far.
  const Core& core(Member m) const { return cores_[m]; }

 private:
  struct Delivery {
    Instant at;
    Message message;
  };

  void propose() {
    if (cores_[0].deadline() <= now_) step(now_, 0, TimedOut{});
    step(now_, 0, Propose{1, 1024});
    next_proposal_ += interval_;
  }
  void deliver() {
    const Message message = on_the_way_.front().message;
    on_the_way_.pop_front();
    ++messages_;
    step(now_, message.to, Received{message});
  }
  void step(Instant now, Member m, const Input& input) {
    Core& core = cores_[m];
    core.step(now, input, out_);
    send(out_.now);
    if (!out_.persist) return;
    send(out_.once_durable);
    core.step(now, Durable{core.term(), core.voted_for(), out_.persist_to, core.log().term_at(out_.persist_to)}, out_);
    send(out_.now);
  }
  template <class Messages>
  void send(const Messages& messages) {
    for (const Message& m : messages) {
      SIM_CHECK(!on_the_way_.full(), "too many messages are on their way");
      on_the_way_.push_back({now_ + delay, m});
    }
  }

  Profile profile_;
  Duration interval_;
  Instant now_{}, next_proposal_;
  boost::circular_buffer<Delivery> on_the_way_ = boost::circular_buffer<Delivery>(4096);
  std::vector<Core> cores_;
  Output out_;
  std::uint64_t messages_ = 0;
};

}  // namespace nines::raft
