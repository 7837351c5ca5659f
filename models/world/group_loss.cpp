// Delays and losses are keyed by message slot, so the first slot at which a timer could fire is found without simulating what comes before it.
#include <algorithm>
#include <cmath>
#include <utility>
#include <vector>

#include "models/topology/delay.hpp"
#include "models/world/group.hpp"

namespace nines::world {

namespace {

constexpr std::uint64_t slots_a_draw = 16;  // One draw of 256 bits decides 16 slots, 16 bits each.

std::uint32_t sixteen_bits(const Words& words, std::uint64_t slot) {
  return static_cast<std::uint32_t>(words[(slot % slots_a_draw) / 4] >> (16 * (slot % 4)) & 0xffff);
}

// How many of the 65,536 values lie below `probability`, as unit_of() places them.
std::uint64_t bits_below(double probability) { return static_cast<std::uint64_t>(std::max(0.0, std::ceil(probability * 65536.0 - 0.5))); }

// Is any of the 16 parts less than `limit`? Word by word as long as the limit leaves the top bit free (Hacker's Delight, 6-1).
bool any_below(const Words& words, std::uint64_t limit) {
  if (limit > 0x8000) return true;
  constexpr std::uint64_t each = 0x0001'0001'0001'0001, top = 0x8000'8000'8000'8000;
  std::uint64_t found = 0;
  for (const std::uint64_t word : words) found |= (word - each * limit) & ~word & top;
  return found != 0;
}

double unit_of(std::uint32_t bits) { return (static_cast<double>(bits) + 0.5) / 65536.0; }

// A log's slots by the appends that end there, and by the fetches that answer them: as many entries apart as each append holds. Those that follow each other
// share a draw; no two slots have the same place.
std::uint64_t place_of(raft::Kind kind, std::uint64_t slot, std::uint32_t entries) {
  if (kind != raft::Kind::append && kind != raft::Kind::append_ack && kind != raft::Kind::fetch) return slot;
  constexpr std::uint64_t no_index = std::uint64_t{1} << 40, apart = std::uint64_t{1} << 63;
  return slot >= no_index ? slot | apart : slot / entries + (slot % entries << 40);
}

}  // namespace

double Group::loss_between(const Context& c, std::size_t channel) const {
  const double link = c.plan.links[c.group.links[channel]].loss;
  return around_.quality.empty() ? link : 1 - (1 - link) * (1 - around_.quality[channel].loss);
}

// Uniform in (0, 1): decides how often this message is lost. Its resolution ends at 2^-17, and with it the longest run of losses.
double Group::loss_draw(const Context& c, std::size_t channel, raft::Kind kind, raft::Term term, std::uint64_t slot) const {
  slot = place_of(kind, slot, c.group.arrival_entries);
  return unit_of(sixteen_bits(stream_of(channel, Purpose::message_loss).words({term, slot / slots_a_draw, static_cast<std::uint32_t>(kind)}), slot));
}

std::uint32_t Group::delay_draw(std::size_t channel, raft::Kind kind, raft::Term term, std::uint64_t slot) {
  const Stream stream = stream_of(channel, Purpose::message_delay);
  const Slot block{term, slot / slots_a_draw, static_cast<std::uint32_t>(kind)};
  if (kind != raft::Kind::heartbeat && kind != raft::Kind::heartbeat_ack) return sixteen_bits(stream.words(block), slot);
  Channel& drawn = channels_[channel];
  if (drawn.block != block.index || drawn.term != term || drawn.kind != kind) {
    drawn.block = block.index;
    drawn.term = term;
    drawn.kind = kind;
    drawn.words = stream.words(block);
  }
  return sixteen_bits(drawn.words, slot);
}

// What a leader exchanges with one follower over ways that lose messages: in each slot a message and its answer.
struct Group::Traffic {
  struct Way {
    Stream draws;
    std::uint32_t kind = 0;
    double loss = 0;

    // Draws by which a message is lost so often.
    std::uint64_t below(int times) const {
      double chance = loss;
      while (--times > 0) chance *= loss;
      return bits_below(chance);
    }
    Duration late(std::uint32_t bits) const {
      return loss > 0 ? std::min(reconnect_after, topology::resend_delay(loss, resend_timeout, unit_of(bits))) : 0ns;
    }
  };
  struct Slots {
    Way there, back;
    raft::Term term = 0;
    std::uint64_t first = 0;  // That may still matter.
    Instant at;               // When its message is sent.
    Duration apart{0};
    Duration again{0};   // For so long a slot may be used again.
    Duration sooner{0};  // So much sooner it may be used.
  };
  struct Late {
    Instant sent;
    Duration there{0}, back{0}, again{0}, sooner{0};
  };
  std::vector<Slots> kinds;
  Duration bearable{0};  // How late a message may be for this follower.

  // Calls what(Late) for the slots in [from, to) of which a message is lost `times` times, in order, until it says false.
  template <class What>
  static void for_each_late(const Slots& slots, Instant from, Instant to, int times, const What& what) {
    const std::uint64_t there = slots.there.below(times), back = slots.back.below(times);
    if (there == 0 && back == 0) return;  // Rarer than a draw can show.
    const std::int64_t skipped = from > slots.at ? (from - slots.at + slots.apart - 1ns) / slots.apart : 0;
    std::uint64_t slot = slots.first + static_cast<std::uint64_t>(skipped);
    Instant sent = slots.at + skipped * slots.apart;
    while (sent < to) {
      const std::uint64_t block = slot / slots_a_draw, end = (block + 1) * slots_a_draw;
      const auto words = [&](const Way& way, std::uint64_t below) { return below > 0 ? way.draws.words({slots.term, block, way.kind}) : Words{}; };
      const Words out = words(slots.there, there), home = words(slots.back, back);
      if (!any_below(out, there) && !any_below(home, back)) {
        sent += static_cast<std::int64_t>(end - slot) * slots.apart;
        slot = end;
        continue;
      }
      for (; slot < end && sent < to; ++slot, sent += slots.apart) {
        const std::uint32_t first = sixteen_bits(out, slot), second = sixteen_bits(home, slot);
        if (first >= there && second >= back) continue;
        if (!what(Late{sent, slots.there.late(first), slots.back.late(second), slots.again, slots.sooner})) return;
      }
    }
  }

  // All that is late in [from, to). What follows a late message waits for it: `there` and `back` are until the answer is there.
  void put_late(Instant from, Instant to, Duration longest, std::vector<Late>& all) const {
    all.clear();
    for (const Slots& slots : kinds)
      for_each_late(slots, from - 2 * longest, to + slots.sooner, 1, [&](const Late& late) {
        all.push_back(late);
        if (late.again > 0ns)
          all.push_back({late.sent + late.again, late.there, late.back, 0ns, late.sooner});  // It may wait for what was late in between.
        return true;
      });
    std::sort(all.begin(), all.end(), [](const Late& a, const Late& b) { return a.sent < b.sent; });
    Instant arrived = long_ago, answered = long_ago;
    for (Late& late : all) {
      arrived = std::max(arrived, late.sent + late.there);
      answered = std::max(answered, arrived + late.back);
      late.there = arrived - late.sent;
      late.back = answered - arrived;
    }
    std::erase_if(all, [&](const Late& late) { return late.sent < from; });
  }
};

// Every slot is looked at, also of heartbeats that are not sent while an append is in flight: to be woken for nothing does no harm.
std::vector<Group::Traffic> Group::lossy_traffic(const Context& c, raft::Member leader) const {
  const raft::Core& lead = cores_[leader];
  const Duration beat = c.profile.heartbeat, interval = c.group.arrival_interval;
  // Answers that are still to be sent belong to heartbeats and appends of up to one delay ago.
  const auto older = static_cast<std::uint64_t>(quiet_.most_delay / beat) + 1;
  const std::uint64_t first_beat = lead.next_beat() - std::min(lead.next_beat(), older);
  const Duration shortest_wait =
      c.profile.replication == raft::Replication::pull ? c.profile.election_timeout / 2 : c.profile.election_timeout - c.profile.tick;
  std::vector<Traffic> all;
  for (raft::Member m = 0; m < c.group.members; ++m) {
    if (m == leader || !has(around_.alive, m)) continue;
    const std::size_t there = static_cast<std::size_t>(leader) * c.group.members + m, back = static_cast<std::size_t>(m) * c.group.members + leader;
    const double lost_there = loss_between(c, there), lost_back = loss_between(c, back);
    if (lost_there <= 0 && lost_back <= 0) continue;
    const auto way = [&](std::size_t channel, raft::Kind kind, double loss) {
      return Traffic::Way{stream_of(channel, Purpose::message_loss), static_cast<std::uint32_t>(kind), loss};
    };
    Traffic& traffic = all.emplace_back();
    traffic.bearable = quiet_.late_contact;
    if (!c.profile.heartbeat_only_when_idle) traffic.bearable += cores_[m].patience() - shortest_wait;
    const bool pulls = c.profile.replication == raft::Replication::pull;
    const raft::Kind beats = pulls ? raft::Kind::append : raft::Kind::heartbeat, answers = pulls ? raft::Kind::fetch : raft::Kind::heartbeat_ack;
    const std::uint64_t slot = pulls ? place_of(beats, raft::Core::slot_of_empty_answer(first_beat), 1) : first_beat;
    traffic.kinds.push_back({way(there, beats, lost_there), way(back, answers, lost_back), lead.term(), slot, lead.beat_time(first_beat), beat, 0ns,
                             pulls ? beat : 0ns});  // A fetch that brings news of a commit is answered at once, under the next heartbeat's number.
    if (interval <= 0ns) continue;
    const std::uint64_t behind = std::min<std::uint64_t>(static_cast<std::uint64_t>(quiet_.lag / interval) + 1, lead.log().last_index() / c.group.arrival_entries);
    const std::uint64_t oldest = lead.log().last_index() + c.group.arrival_entries * (1 - behind);
    // An append bears the slot of its last entry. Empty ones bear it until there is a newer one, and so does what a full window held up: longer, where that does
    // not fit one append.
    const std::int64_t held_up = (quiet_.late_answer / interval + 2) * c.group.arrival_entries * c.group.arrival_bytes;
    const Duration again = interval + (held_up > c.profile.append_batch_bytes ? quiet_.late_answer : 0ns);
    traffic.kinds.push_back({way(there, raft::Kind::append, lost_there), way(back, pulls ? raft::Kind::fetch : raft::Kind::append_ack, lost_back),
                             lead.term(), place_of(raft::Kind::append, oldest, c.group.arrival_entries),
                             next_arrival_ - static_cast<std::int64_t>(behind) * interval, interval, again, 0ns});
  }
  return all;
}

// The earliest instant in [now, before) at which a message may be sent whose exchange takes too long for some timer; `before` when there is none. All are
// followed side by side, for twice as long each time: what one of them finds soon, the others need not look beyond.
Instant Group::first_too_late(const Context& c, const std::vector<Traffic>& traffic, Instant before) const {
  // With so many followers late at once a leader misses its quorum.
  const auto missed = static_cast<std::size_t>(quorum::losses_to_stop(around_.alive, roster_.configuration.voters()));
  const bool quorum_at_risk = traffic.size() >= missed;
  const Duration answer = quorum_at_risk ? std::min(quiet_.late_answer, quiet_.late_for_quorum) : quiet_.late_answer;
  // What waits for an answer is late with it, and may be late by itself.
  const bool waits = c.profile.heartbeat_only_when_idle && c.group.arrival_interval > 0ns;
  // Of two messages one has at least half of what is too much.
  const auto often_enough = [&](const Traffic& each) {
    int times = 1;
    while (times < 10 && resend_timeout * ((1 << times) - 1) <= std::min(waits ? each.bearable / 2 : each.bearable, answer / 2)) ++times;
    return times;
  };
  std::vector<Traffic::Late> late;
  const Duration near = std::max(quiet_.late_answer, resend_timeout);
  const auto put_late = [&](const Traffic& each, Instant at) { each.put_late(at - near, at + near, near, late); };
  // May so many answers near `at` be too late at once? `late` has those of one follower.
  const auto quorum_is_missed = [&](Instant at) {
    const auto is_missed = [&](const Traffic::Late& one) { return one.there + one.back > quiet_.late_for_quorum; };
    if (std::none_of(late.begin(), late.end(), is_missed)) return false;
    std::vector<std::pair<Instant, int>> edges;
    for (const Traffic& each : traffic) {
      put_late(each, at);
      Instant until = long_ago;
      for (const Traffic::Late& one : late) {
        if (!is_missed(one)) continue;
        const Instant from = std::max(until, one.sent + quiet_.late_for_quorum);
        until = std::max(until, one.sent + one.there + one.back + quiet_.lag + c.profile.heartbeat);
        edges.emplace_back(from, 1);
        edges.emplace_back(until, -1);
      }
    }
    std::sort(edges.begin(), edges.end());
    std::size_t missing = 0;
    return std::any_of(edges.begin(), edges.end(), [&](const auto& edge) { return (edge.second > 0 ? ++missing : --missing) >= missed; });
  };
  const auto next_is_late = [&](const Traffic::Late& one) {
    Duration longest{0};
    const Instant sent_by = one.sent + one.there + one.back + quiet_.lag + c.profile.heartbeat + c.group.arrival_interval;
    for (const Traffic::Late& next : late)
      if (next.sent > one.sent && next.sent <= sent_by) longest = std::max(longest, next.there);
    return longest;
  };
  // What is known to be timely is not looked at again, except for its end: a message there may hold up a later one.
  Instant first = before, from = now() + near < rest_.timely ? rest_.timely - near : long_ago;
  const auto look_at = [&](const Traffic& each, Instant at) {
    put_late(each, at);
    const auto found = std::find_if(late.begin(), late.end(), [&](const Traffic::Late& one) {
      const Duration next = waits ? next_is_late(one) : 0ns;
      return one.there > each.bearable || one.there + one.back + next > quiet_.late_answer || (waits && one.back + next > each.bearable);
    });
    const bool alone = found != late.end();
    if (!alone && !(quorum_at_risk && quorum_is_missed(at))) return true;
    first = std::min(first, std::max(alone ? found->sent : at - near, now()));
    return false;
  };
  for (Duration ahead = 1s + 2 * (std::max(now(), from) - now()); from < first; ahead *= 2) {
    const Instant until = before - now() <= ahead ? before : now() + ahead;
    for (const Traffic& each : traffic)
      for (const Traffic::Slots& slots : each.kinds)
        Traffic::for_each_late(slots, from, std::min(first, until), often_enough(each),
                               [&](const Traffic::Late& found) { return look_at(each, found.sent); });
    from = until;
  }
  return first;
}

// The last instant at which nothing is late, and nothing will be for as long as the window: what comes before it has been forgotten when the window ends, at
// `before` or sooner. long_ago: there is none since now.
Instant Group::last_rest(const Context& c, const std::vector<Traffic>& traffic, Instant before) const {
  struct Trouble {
    Instant begins, ends;
  };
  std::vector<Trouble> troubles;
  std::vector<Traffic::Late> late;
  // Where followers fetch, a fetch that comes late is answered with the next heartbeat.
  const Duration settled = (1 + exchanges(c.profile)) * quiet_.lag + (c.profile.replication == raft::Replication::pull ? c.profile.heartbeat : 0ns) + 1us;
  const Duration longest = 2 * quiet_.late_answer + settled + c.group.arrival_interval;
  Instant at = before - quiet_.window;
  for (Duration back = 2s + quiet_.window + longest; at > now(); back *= 2) {
    const Instant from = before - now() <= back ? now() - longest : before - back;
    troubles.clear();
    for (const Traffic& each : traffic) {
      each.put_late(from, before, longest, late);
      for (const Traffic::Late& one : late)
        troubles.push_back({one.sent - one.sooner - quiet_.window, one.sent + one.again + one.there + one.back + settled});
    }
    std::sort(troubles.begin(), troubles.end(), [](const Trouble& a, const Trouble& b) { return a.ends > b.ends; });
    for (const Trouble& trouble : troubles)
      if (at > trouble.begins && at < trouble.ends) at = trouble.begins;
    if (from <= now() || at >= from + longest) break;
  }
  return at > now() ? at : long_ago;
}

Instant Group::rest_before(const Context& c, raft::Member leader, Instant t) {
  if (t == rest_.wanted && now() < rest_.before) return rest_.at;
  const std::vector<Traffic> traffic = lossy_traffic(c, leader);
  rest_ = {t, first_too_late(c, traffic, t), long_ago};
  rest_.at = last_rest(c, traffic, rest_.before);
  return rest_.at;
}

// Who leads at `t`, if no exchange before then is too late; else nobody. The group does not move beyond its next calm.
raft::Member Group::leader_despite_losses(const Context& c, Instant t) {
  if (now() >= rest_.timely) {
    MemberSet apart;
    if (!run_to_pause(c, t) || writer_ == raft::nobody || calm_leader(c, apart) != writer_ || apart != 0) return raft::nobody;
  }
  rest_ = {.timely = first_too_late(c, lossy_traffic(c, writer_), t)};
  return rest_.timely < t ? raft::nobody : writer_;
}

}  // namespace nines::world
