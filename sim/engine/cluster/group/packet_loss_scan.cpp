#include "sim/engine/cluster/group/packet_loss_scan.hpp"

#include <algorithm>
#include <cmath>
#include <utility>
#include <vector>

namespace nines::world::parts {
namespace {

// Whether any of the 16 slots of a draw is below `limit`. It tests a word at a time (Hacker's Delight, 6-1), which
// works while the limit leaves the top bit free.
bool any_below(const Words& draw, std::uint64_t limit) {
  if (limit > 0x8000) return true;
  constexpr std::uint64_t each = 0x0001'0001'0001'0001, top = 0x8000'8000'8000'8000;
  std::uint64_t found = 0;
  for (const std::uint64_t word : draw) found |= (word - each * limit) & ~word & top;
  return found != 0;
}

// The messages of one kind on one channel.
struct Direction {
  // A message is lost `times` times in a row if its 16 bits are below this.
  std::uint64_t limit(int times) const {
    double probability = loss;
    while (--times > 0) probability *= loss;
    return static_cast<std::uint64_t>(std::max(0.0, std::ceil(probability * 65536.0 - 0.5)));
  }

  Stream draws;
  raft::Kind kind = raft::Kind::heartbeat;
  double loss = 0;
};

// An exchange of which the request or the answer is lost at least once.
struct Late {
  Instant sent;
  Duration request{0}, answer{0};  // By how much each is late.
  Duration reuse{0}, early{0};     // As in Series.
};

// The heartbeats or the appends to one follower, with their answers. Consecutive slots are `period` apart.
struct Series {
  // Calls visit(Late) for each exchange in [from, to) of which a message is lost `times` times, until it returns false.
  template <class Visit>
  void for_each_late(Instant from, Instant to, int times, const Visit& visit) const {
    const std::uint64_t request_limit = requests.limit(times), answer_limit = answers.limit(times);
    if (request_limit == 0 && answer_limit == 0) return;  // That is rarer than 16 bits can show.
    const std::int64_t skipped = from > first_sent ? (from - first_sent + period - 1ns) / period : 0;
    std::uint64_t slot = first_slot + static_cast<std::uint64_t>(skipped);
    Instant sent = first_sent + skipped * period;
    while (sent < to) {
      const std::uint64_t block = slot / slots_per_draw, end = (block + 1) * slots_per_draw;
      const auto draw = [&](const Direction& direction, std::uint64_t limit) {
        return limit > 0 ? direction.draws.words({term, block, static_cast<std::uint32_t>(direction.kind)}) : Words{};
      };
      const Words out = draw(requests, request_limit), back = draw(answers, answer_limit);
      if (!any_below(out, request_limit) && !any_below(back, answer_limit)) {
        sent += static_cast<std::int64_t>(end - slot) * period;
        slot = end;
        continue;
      }
      for (; slot < end && sent < to; ++slot, sent += period) {
        const std::uint32_t request = bits_of_slot(out, slot), answer = bits_of_slot(back, slot);
        if (request >= request_limit && answer >= answer_limit) continue;
        if (!visit(Late{sent, delay_by_loss(requests.loss, request), delay_by_loss(answers.loss, answer), reuse, early})) return;
      }
    }
  }

  Direction requests, answers;
  raft::Term term = 0;
  std::uint64_t first_slot = 0;  // The oldest one that may still matter.
  Instant first_sent;
  Duration period{0};
  Duration reuse{0};  // A later message may use the same slot for this long.
  Duration early{0};  // A slot may be used this much before its time.
};

// All that the leader exchanges with one follower over lossy links.
struct Traffic {
  // Fills `all` with the exchanges in [from, to) that are late, also because they wait behind an earlier one on their
  // channel. No message is later than `longest`.
  void find_late(Instant from, Instant to, Duration longest, std::vector<Late>& all) const {
    all.clear();
    for (const Series& one : series)
      one.for_each_late(from - 2 * longest, to + one.early, 1, [&](const Late& late) {
        all.push_back(late);
        if (late.reuse > 0ns) all.push_back({late.sent + late.reuse, late.request, late.answer, 0ns, late.early});
        return true;
      });
    std::sort(all.begin(), all.end(), [](const Late& a, const Late& b) { return a.sent < b.sent; });
    Instant arrived = long_ago, answered = long_ago;
    // While the slot of a late request may be reused, a request that is just as late can precede any other one.
    Instant reused_until = long_ago;
    Duration reused_request{0};
    for (Late& late : all) {
      if (late.sent > reused_until) reused_request = 0ns;
      if (late.reuse > 0ns && late.request > 0ns) {
        reused_until = std::max(reused_until, late.sent + late.reuse);
        reused_request = std::max(reused_request, late.request);
      }
      arrived = std::max(arrived, late.sent + std::max(late.request, reused_request));
      answered = std::max(answered, arrived + late.answer);
      late.request = arrived - late.sent;
      late.answer = answered - arrived;
    }
    std::erase_if(all, [&](const Late& late) { return late.sent < from; });
  }

  std::vector<Series> series;
  Duration tolerated{0};  // How late a request may be before this follower's timer fires.
};

// One scan of a group's future draws.
class Scan {
 public:
  Scan(const Context& c, const View& view, const Quiet& bounds, raft::Member leader)
      : c_(c),
        view_(view),
        bounds_(bounds),
        now_(view.now()),
        near_(std::max(bounds.late_answer, resend_timeout)),
        heartbeats_wait_(c.profile.heartbeat_only_when_idle && c.is_loaded()),
        fatal_followers_(static_cast<std::size_t>(quorum::losses_to_stop(view.environment.alive, view.membership.configuration().voters()))) {
    for (raft::Member m = 0; m < c.group.members; ++m)
      if (m != leader && has(view.environment.alive, m)) add_follower(leader, m);
  }

  // The first instant in [now, before) at which a message may be sent that is too late for some timer; otherwise
  // `before`. Messages before `known` are known to be harmless. All series are read side by side, twice as far in each
  // round, so that none is read far beyond the first find.
  Instant first_harmful(Instant known, Instant before) {
    Instant first = before;
    Instant from = now_ + near_ < known ? known - near_ : long_ago;  // A harmless message may still hold up a later one.
    for (Duration ahead = 1s + 2 * (std::max(now_, from) - now_); from < first; ahead *= 2) {
      const Instant until = before - now_ <= ahead ? before : now_ + ahead;
      for (const Traffic& follower : followers_)
        for (const Series& series : follower.series)
          series.for_each_late(from, std::min(first, until), losses_worth_a_look(follower), [&](const Late& late) {
            const Instant harmful = harmful_near(follower, late.sent);
            first = std::min(first, std::max(harmful, now_));
            return harmful == never;
          });
      from = until;
    }
    return first;
  }

  // The last instant at which no message is late, and none will be for a whole window that ends by `before`. long_ago
  // if there is none after now.
  Instant last_clean(Instant before) {
    struct Disturbance {
      Instant begins, ends;
    };
    std::vector<Disturbance> disturbances;
    // A fetch that comes late is answered with the next heartbeat.
    const Duration next_fetch = c_.followers_fetch() ? c_.profile.heartbeat : 0ns;
    const Duration aftermath = (1 + exchanges(c_.profile)) * bounds_.lag + next_fetch + 1us;
    const Duration longest = 2 * bounds_.late_answer + aftermath + c_.group.arrival_interval;
    Instant at = before - bounds_.window;
    for (Duration back = 2s + bounds_.window + longest; at > now_; back *= 2) {
      const Instant from = before - now_ <= back ? now_ - longest : before - back;
      disturbances.clear();
      for (const Traffic& follower : followers_) {
        follower.find_late(from, before, longest, late_);
        for (const Late& one : late_)
          disturbances.push_back({one.sent - one.early - bounds_.window, one.sent + one.reuse + one.request + one.answer + aftermath});
      }
      std::sort(disturbances.begin(), disturbances.end(), [](const Disturbance& a, const Disturbance& b) { return a.ends > b.ends; });
      for (const Disturbance& one : disturbances)
        if (at > one.begins && at < one.ends) at = one.begins;
      if (from <= now_ || at >= from + longest) break;
    }
    return at > now_ ? at : long_ago;
  }

 private:
  void add_follower(raft::Member leader, raft::Member follower) {
    const auto direction = [&](std::size_t channel) {
      return Direction{.draws = view_.draws.losses(channel), .loss = packet_loss(c_, view_.environment, channel)};
    };
    const Series links{.requests = direction(c_.channel(leader, follower)),
                       .answers = direction(c_.channel(follower, leader)),
                       .term = view_.cores[leader].term(),
                       .first_sent = {}};
    if (links.requests.loss <= 0 && links.answers.loss <= 0) return;
    Traffic& traffic = followers_.emplace_back();
    traffic.tolerated = bounds_.late_contact;
    const Duration shortest_timeout = c_.followers_fetch() ? c_.profile.election_timeout / 2 : c_.profile.election_timeout - c_.profile.tick;
    if (!c_.profile.heartbeat_only_when_idle) traffic.tolerated += view_.cores[follower].patience() - shortest_timeout;
    traffic.series.push_back(heartbeats(links, view_.cores[leader]));
    if (c_.is_loaded()) traffic.series.push_back(appends(links, view_.cores[leader]));
  }

  // Includes the heartbeats that are not sent because an append is in flight.
  Series heartbeats(Series series, const raft::Core& leader) const {
    // Answers that are yet to be sent belong to heartbeats of up to one delay ago.
    const auto unanswered = static_cast<std::uint64_t>(bounds_.most_delay / c_.profile.heartbeat) + 1;
    const std::uint64_t first = leader.next_beat() - std::min(leader.next_beat(), unanswered);
    series.first_sent = leader.beat_time(first);
    series.period = c_.profile.heartbeat;
    if (!c_.followers_fetch()) {
      series.requests.kind = raft::Kind::heartbeat;
      series.answers.kind = raft::Kind::heartbeat_ack;
      series.first_slot = first;
      return series;
    }
    series.requests.kind = raft::Kind::append;
    series.answers.kind = raft::Kind::fetch;
    series.first_slot = loss_slot(raft::Kind::append, raft::Core::slot_of_empty_answer(first), 1);
    series.early = c_.profile.heartbeat;  // A fetch that needs news of a commit is answered at once, in the next slot.
    return series;
  }

  Series appends(Series series, const raft::Core& leader) const {
    const Duration interval = c_.group.arrival_interval;
    const std::uint32_t entries = c_.group.arrival_entries;
    const raft::Index last = leader.log().last_index();
    const std::uint64_t unanswered = std::min<std::uint64_t>(static_cast<std::uint64_t>(bounds_.lag / interval) + 1, last / entries);
    series.requests.kind = raft::Kind::append;
    series.answers.kind = c_.followers_fetch() ? raft::Kind::fetch : raft::Kind::append_ack;
    series.first_slot = loss_slot(raft::Kind::append, last + entries * (1 - unanswered), entries);
    series.first_sent = view_.load.next_proposal() - static_cast<std::int64_t>(unanswered) * interval;
    series.period = interval;
    // An append has the slot of its last entry. Empty appends reuse that slot until the next proposal. So do entries
    // that a full window has held back, and for longer if they do not fit into one append.
    const std::int64_t held_back_bytes = (bounds_.late_answer / interval + 2) * entries * c_.group.arrival_bytes;
    series.reuse = interval + (held_back_bytes > c_.profile.append_batch_bytes ? bounds_.late_answer : 0ns);
    return series;
  }

  bool is_quorum_at_risk() const { return followers_.size() >= fatal_followers_; }

  // A message that is lost less often cannot be harmful. If two messages add up, one has at least half of the delay.
  int losses_worth_a_look(const Traffic& follower) const {
    constexpr int most = 10;
    const Duration round_trip = is_quorum_at_risk() ? std::min(bounds_.late_answer, bounds_.late_for_quorum) : bounds_.late_answer;
    const Duration harmless = std::min(heartbeats_wait_ ? follower.tolerated / 2 : follower.tolerated, round_trip / 2);
    int times = 1;
    while (times < most && resend_timeout * ((1 << times) - 1) <= harmless) ++times;
    return times;
  }

  // When the first harmful exchange with `follower` near `at` is sent. never if there is none.
  Instant harmful_near(const Traffic& follower, Instant at) {
    follower.find_late(at - near_, at + near_, near_, late_);
    for (const Late& one : late_) {
      const Duration next = heartbeats_wait_ ? delay_after(one) : 0ns;
      const bool misses_leader = one.request > follower.tolerated || (heartbeats_wait_ && one.answer + next > follower.tolerated);
      if (misses_leader || one.request + one.answer + next > bounds_.late_answer) return one.sent;
    }
    return is_quorum_at_risk() && is_quorum_missed(at) ? at - near_ : never;
  }

  // A heartbeat that waits for the answer to `one` may be late itself. Returns by how much at most.
  Duration delay_after(const Late& one) const {
    const Instant sent_by = one.sent + one.request + one.answer + bounds_.lag + c_.profile.heartbeat + c_.group.arrival_interval;
    Duration longest{0};
    for (const Late& next : late_)
      if (next.sent > one.sent && next.sent <= sent_by) longest = std::max(longest, next.request);
    return longest;
  }

  // Whether so many answers near `at` are late at once that check-quorum may fail. `late_` has those of one follower.
  bool is_quorum_missed(Instant at) {
    const auto is_missed = [&](const Late& one) { return one.request + one.answer > bounds_.late_for_quorum; };
    if (std::none_of(late_.begin(), late_.end(), is_missed)) return false;
    std::vector<std::pair<Instant, int>> edges;
    for (const Traffic& follower : followers_) {
      follower.find_late(at - near_, at + near_, near_, late_);
      Instant until = long_ago;
      for (const Late& one : late_) {
        if (!is_missed(one)) continue;
        edges.emplace_back(std::max(until, one.sent + bounds_.late_for_quorum), 1);
        until = std::max(until, one.sent + one.request + one.answer + bounds_.lag + c_.profile.heartbeat);
        edges.emplace_back(until, -1);
      }
    }
    std::sort(edges.begin(), edges.end());
    std::size_t missing = 0;
    return std::any_of(edges.begin(), edges.end(), [&](const auto& edge) { return (edge.second > 0 ? ++missing : --missing) >= fatal_followers_; });
  }

  const Context& c_;
  const View& view_;
  const Quiet& bounds_;
  Instant now_;
  Duration near_;                   // Exchanges that are further apart do not affect each other.
  bool heartbeats_wait_;            // No heartbeat is sent while an append is in flight.
  std::size_t fatal_followers_;     // If so many are late at once, the leader misses its quorum.
  std::vector<Traffic> followers_;  // Those whose links lose packets.
  std::vector<Late> late_;          // The result of the last find_late().
};

}  // namespace

Instant PacketLossScan::last_safe_instant(const Context& c, const View& view, const Quiet& bounds, raft::Member leader, Instant t) {
  if (answers(view, t)) return safe_;
  Scan scan(c, view, bounds, leader);
  late_ = scan.first_harmful(harmless_until(view), t);
  safe_ = scan.last_clean(late_);
  target_ = t;
  harmless_until_ = long_ago;
  key_ = view.draws.key();
  return safe_;
}

bool PacketLossScan::is_harmless_until(const Context& c, const View& view, const Quiet& bounds, Instant t) {
  const Instant harmful = Scan(c, view, bounds, view.observer.writer()).first_harmful(harmless_until(view), t);
  forget();
  harmless_until_ = harmful;
  key_ = view.draws.key();
  return harmful >= t;
}

}  // namespace nines::world::parts
