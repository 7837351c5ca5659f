// The network between the members of a group. It answers: when does this message arrive, if ever?
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "sim/engine/cluster/group/context.hpp"
#include "sim/engine/cluster/group/draws.hpp"
#include "sim/engine/cluster/group/event_queue.hpp"

namespace nines::world::parts {

// Connections models TCP. A *channel* is one direction between two members.
//
// * A channel delivers in order. A lost packet only delays its message, and those behind it.
// * A message is dropped if its receiver is down or its link is cut.
// * After a cut, a channel *stalls*. TCP resends after a timeout that doubles (RFC 6298, 5.5), so at worst the channel
//   stays silent for as long again as the cut lasted. After the profile's `reconnect_after`, the product has given up
//   the connection and uses a healed link at once.
// * Snapshots travel in chunks over a connection of their own, one chunk at a time.
class Connections {
 public:
  explicit Connections(std::size_t members) : channels_(members * members), members_(members) {}

  // Adds the arrival of `message` to the queue, unless the message is dropped.
  void send(const Context& c, const Environment& environment, const Draws& draws, const raft::Message& message, EventQueue& queue);
  // The process of `core` ends on a machine that runs on, which closes its connections. The close follows the last
  // messages, and a cut drops it like any of them.
  void close(const Context& c, const Environment& environment, const Draws& draws, const raft::Core& core, EventQueue& queue);

  // Call this at the start, and whenever the environment's `quality` changes.
  void note_quality(const Context& c, const Environment& environment);
  // Notes the links that are cut or healed between `before` and `after`. For each channel that stalls, it adds a
  // `serve` event at the end of the stall. `window` is Quiet::window.
  void note_cuts(const Context& c, const Environment& before, const Environment& after, const Draws& draws, Cores cores, Duration window, EventQueue& queue);
  // The member's process has ended. Its next connections do not wait for what the old ones were resending.
  void note_crash(const raft::Profile& profile, raft::Member member);
  // A new leader sends entries over new streams, on which nothing has been lost yet (etcd rafthttp/peer.go, pick).
  void note_new_leader(const raft::Profile& profile, const Environment& environment, raft::Member leader);

  // Whether some link loses packets.
  bool is_lossy() const { return is_lossy_; }
  // Whether either direction between two members is stalled at `now`.
  bool is_stalled(raft::Member a, raft::Member b, Instant now) const {
    return !stalls_.empty() && (stalls_[index(a, b)].until > now || stalls_[index(b, a)].until > now);
  }
  // When the last chunk of a snapshot arrives or arrived. long_ago if there was none.
  Instant chunk_arrival(raft::Member from, raft::Member to) const { return chunk_arrivals_.empty() ? long_ago : chunk_arrivals_[index(from, to)]; }
  // Whether a cut may still affect a connection at `t`.
  bool remembers_cuts(Instant t) const { return t < cuts_forgotten_at_; }

  // --- Fast-forward ---

  // Whether skipping messages loses nothing: every stall is over, and every cut channel that would carry a message has
  // noted its first loss. `senders` send messages by themselves; the other members only answer.
  bool is_settled(const Context& c, const Environment& environment, MemberSet senders, Instant now) const;
  // Forgets the messages between `members`, because a jump has removed them from the queue.
  void skip(MemberSet members);

  void add_to(Hash& hash, Instant now) const;
  std::size_t bytes() const { return channels_.size() * sizeof(Channel) + stalls_.size() * sizeof(Stall); }

 private:
  // The draw that decides the delays of 16 consecutive heartbeats, or of their answers. It is only a cache.
  struct DelayDraw {
    static constexpr std::uint64_t no_block = ~std::uint64_t{0};
    std::uint64_t block = no_block;
    raft::Term term = 0;
    raft::Kind kind = raft::Kind::heartbeat;
    Words words{};
  };
  struct Channel {
    Instant last_arrival = long_ago;  // The next message arrives after this.
    DelayDraw cached;
  };
  // What a channel remembers of its last cut.
  struct Stall {
    Instant cut = long_ago;            // When the link was cut. long_ago if that was before the start.
    Instant first_loss = never;        // When the first message was dropped. TCP's timer runs from then.
    Instant first_entry_loss = never;  // The same for appends, if the profile gives them a connection of their own.
    Instant until = long_ago;          // The end of the stall. It is set when the link heals.
  };

  std::size_t index(raft::Member from, raft::Member to) const { return from * members_ + to; }
  // From sending to arrival on an idle channel, without the time to transmit the entries.
  Duration delay_of(const Context& c, const Environment& environment, const Draws& draws, const raft::Message& message);
  std::uint32_t delay_bits(const Draws& draws, const raft::Message& message);
  void send_chunk(const Context& c, const raft::Message& message, Duration delay, EventQueue& queue);
  void note_dropped(const raft::Profile& profile, const raft::Message& message, Instant now);
  // When TCP resends on a channel whose link heals now. never if nothing waits there.
  Instant resent_at(const Context& c, const Draws& draws, std::size_t channel, raft::Role sender, Instant now) const;

  std::vector<Channel> channels_;        // By index().
  std::vector<Stall> stalls_;            // By index(). Empty until a link is cut.
  std::vector<Instant> chunk_arrivals_;  // By index(). Empty until a snapshot is sent.
  std::size_t members_;
  std::uint64_t cached_key_ = 0;            // The Draws::key() of all cached draws.
  Instant stalls_forgotten_at_ = long_ago;  // One window after the end of the last stall.
  Instant cuts_forgotten_at_ = long_ago;    // One window after the last connection of a cut has been given up.
  bool is_lossy_ = false;
};

// The share of the packets that a channel loses: those of the link itself and those of faults.
double packet_loss(const Context& c, const Environment& environment, std::size_t channel);

// How long TCP's resends delay a message. `bits` are its 16 random bits, which limit the longest run of losses.
Duration delay_by_loss(double loss, std::uint32_t bits);

}  // namespace nines::world::parts
