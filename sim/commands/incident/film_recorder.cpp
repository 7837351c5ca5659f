#include "sim/commands/incident/film_recorder.hpp"

#include <algorithm>

namespace nines::scenarios {
namespace {

using MessageKind = raft::Kind;
using raft::Member;
using world::has;
using GroupEvent = world::Group::Event;

std::optional<Film::Kind> kind_of(const raft::Message& message) {
  switch (message.kind) {
    case MessageKind::heartbeat: return Film::Kind::heartbeat;
    case MessageKind::append: return Film::Kind::append;
    case MessageKind::append_ack:
    case MessageKind::fetch: return Film::Kind::written;
    case MessageKind::vote: return message.pre ? Film::Kind::poll : Film::Kind::vote;
    case MessageKind::vote_reply: return message.reject ? Film::Kind::no : Film::Kind::yes;
    case MessageKind::timeout_now: return Film::Kind::hand_over;
    case MessageKind::snapshot: return Film::Kind::snapshot;
    case MessageKind::heartbeat_ack:
    case MessageKind::closed:
    case MessageKind::snapshot_ack: break;
  }
  return std::nullopt;
}

constexpr std::int64_t most_log_rows = 100'000;
constexpr Duration most_detail = 30'000s;  // Summed over all partitions. Longer films skip quiet time.
constexpr Duration after_a_change = 60s, before_a_change = 5s;
constexpr int samples = 20;  // States that are recorded in the time between.

// Whether the receiver of a request for a vote grants it.
std::optional<bool> answer_in(const raft::Output& out) {
  for (const raft::Message& answer : out.now)
    if (answer.kind == MessageKind::vote_reply) return !answer.reject;
  for (const raft::Message& answer : out.once_durable)
    if (answer.kind == MessageKind::vote_reply) return !answer.reject;
  return std::nullopt;
}

bool is_same(const raft::Message& a, const raft::Message& b) {
  return a.kind == b.kind && a.from == b.from && a.to == b.to && a.term == b.term && a.slot == b.slot && a.pre == b.pre && a.index == b.index;
}

// `served` is the newest term in which this replica took commands.
Film::Role role_of(const world::Group& group, Member member, raft::Term served) {
  const raft::Core& core = group.core(member);
  if (!has(group.around().alive, member)) return Film::Role::gone;
  if (has(group.around().paused, member)) return Film::Role::paused;
  if (group.writer() == member) return Film::Role::leader;
  if (core.role() == raft::Role::leader) return core.term() == served ? Film::Role::alone : Film::Role::starts;
  if (core.role() != raft::Role::follower) return Film::Role::asks;
  return group.writer() == raft::nobody ? Film::Role::waits : Film::Role::follower;
}

}  // namespace

FilmRecorder::FilmRecorder(Moment& moment, Instant end, std::size_t first, std::size_t count, std::size_t first_broker)
    : now_(moment), start_(moment.at), end_(end) {
  int replicas = 0;
  const world::Plan& plan = now_.world.plan();
  for (std::size_t p = 0; p < count; ++p) {
    const world::GroupPlan& group = plan.groups[first + p];
    std::vector<std::string> names;
    for (const BrokerId broker : group.brokers) names.push_back("broker " + std::to_string(broker.index() - first_broker));
    Track track{PartitionId{first + p}, replicas, FilmStory(plan, group, static_cast<int>(p) + 1, std::move(names))};
    for (Member m = 0; m < group.members; ++m) {
      film_.replicas.push_back({static_cast<int>(p) + 1, static_cast<int>(group.brokers[m].index() - first_broker)});
      track.views.push_back(view_of(now_.world.group(track.partition).core(m)));
    }
    track.waiting.resize(group.members);
    track.logs.resize(group.members);
    track.served.resize(group.members);
    replicas += group.members;
    tracks_.push_back(std::move(track));
  }
  apart_ = replicas * (end_ - start_) / most_log_rows;
  skips_quiet_time_ = static_cast<std::int64_t>(count) * (end_ - start_) > most_detail;
  for (Track& track : tracks_) {
    track.writer = now_.world.group(track.partition).writer();
    if (track.writer == raft::nobody) track.story.leader_lost(start_);
    track.last_writer = track.writer == raft::nobody ? Member{0} : track.writer;
    note(track, start_);
  }
}

const world::GroupPlan& FilmRecorder::plan_of(const Track& track) const { return now_.world.plan().groups[track.partition.index()]; }

void FilmRecorder::run() {
  for (;;) {
    const Instant until = std::min({end_, now_.upcoming.at, now_.world.next_action()});
    for (Track& track : tracks_) pass(track, until);
    now_.at = until;
    if (until == end_) return;
    if (until == now_.upcoming.at) {
      now_.world.apply(now_.upcoming);
      now_.upcoming = now_.faults.next(until);
    } else {
      now_.world.advance(until + 1ns);  // Operators act at this instant.
    }
    for (Track& track : tracks_) {
      world::Group& group = now_.world.group(track.partition);
      group.advance(now_.world.plan(), until, now_.world.scratch());
      see_surroundings(track, until);
    }
  }
}

// Records the time before `until`. A long film has every event of the first minute after a change and of the last seconds before the next one. Between
// them the group may sleep.
void FilmRecorder::pass(Track& track, Instant until) {
  world::Group& group = now_.world.group(track.partition);
  const auto step_until = [&](Instant t) {
    while (group.next().at < t) step(track);
    lose_commands(track, t);
  };
  const Instant from = now_.at + after_a_change, to = until - before_a_change;
  if (skips_quiet_time_ && to - from > after_a_change) {
    step_until(from);
    for (int i = 1; i <= samples; ++i) {
      const Instant at = from + (to - from) / samples * i;
      group.advance(now_.world.plan(), at, now_.world.scratch());
      track.under_way.clear();
      track.asked.clear();
      for (auto& held_back : track.waiting) held_back.clear();
      if (track.next_unheard != never) track.next_unheard = at;
      see_surroundings(track, at);
    }
  }
  step_until(until);
}

// Records the effects of a fault, or of its end, on what runs and which replicas reach each other.
void FilmRecorder::see_surroundings(Track& track, Instant at) {
  const world::Group& group = now_.world.group(track.partition);
  if (group.writer() == raft::nobody && track.writer != raft::nobody) track.story.leader_lost(at);
  if (group.writer() != raft::nobody && track.writer == raft::nobody) track.story.leader_back(at, group.writer());
  raft::Index newest = 0;
  for (Member m = 0; m < track.views.size(); ++m) newest = std::max(newest, group.core(m).commit());
  for (Member m = 0; m < track.views.size(); ++m) {
    const bool runs = has(group.around().alive, m);
    if (!runs) track.waiting[m].clear();
    if (runs && track.roles[m] == Film::Role::gone) track.story.returned(at, m, group.core(m).durable(), newest);
  }
  note(track, at);
}

void FilmRecorder::step(Track& track) {
  world::Group& group = now_.world.group(track.partition);
  raft::Output& out = now_.world.scratch();
  const world::Group::Next event = group.next();
  const Member member = event.member;
  before_ = track.views;
  bool is_newer = false;
  if (event.message && event.message->kind == MessageKind::vote)
    is_newer = !group.core(member).log().up_to_date(event.message->index, event.message->log_term);
  const std::uint64_t steps = group.events();
  out.clear();
  group.advance_by_one(now_.world.plan(), out);

  if (event.message) note_arrival(track, event.at, *event.message);
  if (event.event == GroupEvent::durable && !has(group.around().hung, member) && !has(group.around().paused, member) && !track.waiting[member].empty()) {
    for (const raft::Message& message : track.waiting[member].front()) note_sent(track, event.at, message);
    track.waiting[member].erase(track.waiting[member].begin());
  }
  if (group.events() == steps) out.clear();
  for (const raft::Message& message : out.now) note_sent(track, event.at, message);
  if (out.persist) {
    const Member writes = member != raft::nobody ? member : group.writer();
    if (writes != raft::nobody) track.waiting[writes].emplace_back(out.once_durable.begin(), out.once_durable.end());
  }

  for (Member m = 0; m < track.views.size(); ++m) track.views[m] = view_of(group.core(m));
  FilmStep seen{.event = event,
                .timed_out = event.event == GroupEvent::alarm && group.events() != steps,
                .is_newer = is_newer,
                .voters = world::count(group.configuration().voters()),
                .grants = event.message && event.message->kind == MessageKind::vote ? answer_in(out) : std::nullopt,
                .writer = group.writer(),
                .writer_before = track.writer,
                .before = before_,
                .after = track.views};
  note_commands(track, event);
  track.story.see(seen);
  note(track, event.at);
}

void FilmRecorder::note_sent(Track& track, Instant at, const raft::Message& message) {
  if (!kind_of(message)) return;
  const world::Around& around = now_.world.group(track.partition).around();
  if (has(around.alive, message.to) && has(around.reaches[message.from], message.to)) {
    track.under_way.push_back({at, message});
    return;
  }
  add(*kind_of(message), shifted(at), 0ns, track.first_replica + message.from, track.first_replica + message.to);
}

void FilmRecorder::note_arrival(Track& track, Instant at, const raft::Message& message) {
  const auto kind = kind_of(message);
  if (!kind) return;
  const auto sent = std::find_if(track.under_way.begin(), track.under_way.end(), [&](const Sent& one) { return is_same(one.message, message); });
  const world::GroupPlan& group = plan_of(track);
  // Messages that were sent while a fault changed the group have not been recorded. They are assumed to have had the shortest delay.
  Instant from = at - now_.world.plan().link(group, message.from, message.to).delay.least();
  if (sent != track.under_way.end()) {
    from = sent->at;
    track.under_way.erase(sent);
  }
  const bool arrives = has(now_.world.group(track.partition).around().alive, message.to);
  add(*kind, shifted(std::max(from, start_)), arrives ? std::max<Duration>(1us, at - from) : 0ns, track.first_replica + message.from,
      track.first_replica + message.to);
}

// A proposal stands for the commands that arrive together. They are answered when the leader has committed them.
void FilmRecorder::note_commands(Track& track, const world::Group::Next& event) {
  const world::Group& group = now_.world.group(track.partition);
  const Member leader = group.writer();
  if (leader == raft::nobody) {
    track.asked.clear();
    return;
  }
  const int replica = track.first_replica + leader;
  if (event.event == GroupEvent::proposal) {
    add(Film::Kind::command, shifted(event.at), 1us, Film::clients_end, replica);
    track.asked.push_back(track.views[leader].last);
  }
  while (!track.asked.empty() && track.asked.front() <= track.views[leader].commit) {
    add(Film::Kind::answer, shifted(event.at), 1us, replica, Film::clients_end);
    track.asked.erase(track.asked.begin());
  }
}

// While the partition has no leader, commands still arrive at the same rate, and are lost.
void FilmRecorder::lose_commands(Track& track, Instant until) {
  const world::GroupPlan& group = plan_of(track);
  if (group.arrival_interval <= 0ns || track.next_unheard == never) return;
  for (; track.next_unheard < until; track.next_unheard += group.arrival_interval)
    add(Film::Kind::command, shifted(track.next_unheard), 0ns, Film::clients_end, track.first_replica + track.last_writer);
}

void FilmRecorder::note(Track& track, Instant at) {
  const world::Group& group = now_.world.group(track.partition);
  const Member writer = group.writer();
  if (writer != raft::nobody) {
    track.served[writer] = group.core(writer).term();
    lose_commands(track, at);
    track.next_unheard = never;
    track.last_writer = writer;
  } else if (track.next_unheard == never) {
    track.next_unheard = at + plan_of(track).arrival_interval;
  }
  track.writer = writer;
  track.roles.resize(track.views.size(), Film::Role::follower);
  for (Member m = 0; m < track.views.size(); ++m) {
    const Film::Role role = role_of(group, m, track.served[m]);
    if (role != track.roles[m] || at == start_) film_.roles.push_back({shifted(at), track.first_replica + m, role});
    track.roles[m] = role;
    track.views[m] = view_of(group.core(m));
    note_log(track, m, at);
  }
}

void FilmRecorder::note_log(Track& track, Member member, Instant at) {
  const ReplicaView& view = track.views[member];
  Film::Entries& row = track.logs[member];
  const bool is_first = at == start_;
  if (!is_first && ((view.last == row.written && view.commit == row.committed) || shifted(at) - row.at < apart_)) return;
  row = {shifted(at), track.first_replica + member, view.last, view.commit};
  film_.entries.push_back(row);
}

void FilmRecorder::finish(Film& film) {
  const auto by_time = [](auto& rows) { std::stable_sort(rows.begin(), rows.end(), [](const auto& a, const auto& b) { return a.at < b.at; }); };
  apart_ = 0ns;
  for (Track& track : tracks_)
    for (Member m = 0; m < track.views.size(); ++m) note_log(track, m, end_);
  by_time(film_.roles);
  by_time(film_.messages);
  by_time(film_.entries);
  film.replicas = std::move(film_.replicas);
  film.roles = std::move(film_.roles);
  film.messages = std::move(film_.messages);
  film.entries = std::move(film_.entries);
}

}  // namespace nines::scenarios
