#include "sim/commands/incident/film_story.hpp"

#include <algorithm>

#include "analysis/stats/text.hpp"
#include "analysis/report/words.hpp"

namespace nines::scenarios {
namespace {

using MessageKind = raft::Kind;
using raft::Role;
using GroupEvent = world::Group::Event;

std::string time_text(Duration time) { return analysis::human_time(seconds(time), 2); }

std::string ordinal(int number) {
  static constexpr const char* names[] = {"first", "second", "third", "fourth", "fifth"};
  return number <= 5 ? names[number - 1] : std::to_string(number) + "th";
}

std::string text_of(raft::Term term) { return "term " + std::to_string(term); }

}  // namespace

ReplicaView view_of(const raft::Core& core) {
  return {core.role(),    core.term(),   core.leader(),           core.voted_for(), core.log().last_index(),
          core.durable(), core.commit(), core.committed_in_term()};
}

FilmStory::FilmStory(const world::Plan& plan, const world::GroupPlan& group, int partition, std::vector<std::string> broker_names)
    : profile_(&plan.profile(group)),
      group_(&group),
      number_(partition),
      voters_(world::count(group.first.voters)),
      names_(std::move(broker_names)),
      timeouts_(group.members),
      heard_(group.members, long_ago),
      missing_(group.members) {}

std::string FilmStory::Name(raft::Member member) const { return analysis::capitalized(names_[member]); }

void FilmStory::say(Instant at, const std::string& topic, std::string text, std::string why, std::string mark) {
  if (std::find(said_.begin(), said_.end(), topic) != said_.end()) return;
  said_.push_back(topic);
  events_.push_back({at, std::move(mark), std::move(text), std::move(why), number_});
}

void FilmStory::leader_lost(Instant at) {
  if (lost_at_ == never) lost_at_ = at;
  said_.clear();
  lessons_ = 9;
}

void FilmStory::leader_back(Instant at, raft::Member leader) {
  if (lost_at_ == never) return;
  const std::string after = time_text(at - lost_at_);
  say(at, "writable", "Clients can use " + partition() + " again, after " + after + ".", Name(leader) + " still leads it.", "writable again after " + after);
  lost_at_ = never;
}

void FilmStory::returned(Instant at, raft::Member member, raft::Index has, raft::Index misses) {
  missing_[member] = misses > has ? misses : 0;
  timeouts_[member] = 0;
  heard_[member] = at;
}

void FilmStory::see(const FilmStep& step) {
  voters_ = step.voters;
  teach(step);
  if (step.timed_out) see_timeout(step);
  if (step.event.message) see_message(step, *step.event.message);
  see_roles(step);
  see_writer(step);
}

// The way of the first commands: sent, copied, committed.
void FilmStory::teach(const FilmStep& step) {
  if (lessons_ > 3 || step.writer == raft::nobody) return;
  const ReplicaView& leader = step.after[step.writer];
  const std::string others = group_->members == 2 ? "the other replica" : "the other replicas";
  if (step.event.event == GroupEvent::proposal && lessons_ == 0 && leader.last > step.before[step.writer].last) {
    lesson_ = leader.last;
    lessons_ = group_->members > 1 ? 1 : 2;
    say(step.event.at, "sent", "Clients send commands to " + name(step.writer) + ", the leader of " + partition() + ".",
        "The leader writes them to its log" + (group_->members > 1 ? " and sends them to " + others + " of the partition." : std::string(".")));
  } else if (lessons_ == 1 && step.event.event == GroupEvent::durable && step.event.member != step.writer && step.after[step.event.member].durable >= lesson_) {
    lessons_ = 2;
    say(step.event.at, "stored", Name(step.event.member) + " has stored the commands and tells the leader.",
        "A command is committed as soon as " + std::to_string(majority()) + " of " + std::to_string(voters_) + " replicas have stored it.");
  } else if (lessons_ == 2 && leader.commit >= lesson_) {
    lessons_ = group_->members > 1 ? 3 : 4;
    const int may_go = voters_ - majority();
    say(step.event.at, "committed", "The commands are committed, and the clients get their responses.",
        may_go == 0 ? "Every replica has them on its disk."
                    : "A majority has them, so they survive the loss of any " + (may_go == 1 ? std::string("single broker.") : std::to_string(may_go) + " brokers."));
  } else if (lessons_ == 3 && step.event.event == GroupEvent::proposal) {
    lessons_ = 4;
    say(step.event.at, "heartbeats", "The leader stays in touch with its followers.",
        "If there are no commands, the leader sends a heartbeat every " + time_text(profile_->heartbeat) +
            ". If the followers hear nothing for too long, they elect another leader.");
  }
}

void FilmStory::see_timeout(const FilmStep& step) {
  const raft::Member member = step.event.member;
  const ReplicaView &before = step.before[member], &after = step.after[member];
  if (before.role == Role::leader) return;
  const int number = ++timeouts_[member];
  const Duration silence = step.event.at - heard_[member];
  const std::string unheard =
      heard_[member] == long_ago ? "It has not heard from a leader." : "It has heard nothing from a leader for " + time_text(silence) + ".";
  if (before.role == Role::follower && after.role == Role::follower && profile_->priority_election) {
    const int priority = group_->priorities[member], target = group_->top_priority - (number - 1);
    if (priority < target)
      say(step.event.at, "waits " + std::to_string(number),
          Name(member) + (number == 1 ? " waits, because another broker has a higher priority." : " is still waiting, because another broker has a higher priority."),
          unheard + " Brokers take turns to start an election, in the order of their priority. This broker's turn comes at the " +
              ordinal(group_->top_priority - priority + 1) + " timeout.");
    return;
  }
  if (before.role != Role::follower || after.role == Role::follower) return;
  if (after.role != Role::pre_candidate) return;
  const bool is_first = std::none_of(said_.begin(), said_.end(), [](const std::string& topic) { return topic.starts_with("polls "); });
  const std::string noticed = lost_at_ == never || !is_first ? "" : "noticed after " + time_text(step.event.at - lost_at_);
  say(step.event.at, "polls " + name(member), Name(member) + " asks the others whether they would vote for it.",
      unheard + " This pre-vote changes nothing yet, so a broker with a bad connection cannot disrupt a working leader.", noticed);
}

std::string FilmStory::why_not(const FilmStep& step, const raft::Message& message) const {
  const ReplicaView& voter = step.before[message.to];
  if (voter.role == Role::leader) return "It is the leader of the partition itself.";
  if (message.term < voter.term || (message.pre && message.term == voter.term)) return "It has already reached " + text_of(voter.term) + ".";
  if (step.is_newer) return "Its own log is newer. " + Name(message.from) + " may lack commands that are committed.";
  if (!message.pre && voter.vote != raft::nobody && voter.vote != message.from && message.term == voter.term)
    return "It has already voted for " + name(voter.vote) + " in " + text_of(voter.term) + ".";
  if (voter.leader != raft::nobody) return "It still believes that " + name(voter.leader) + " is the leader.";
  return "The election rules do not allow this vote now.";
}

void FilmStory::see_vote(const FilmStep& step, const raft::Message& message) {
  if (!step.grants) return;
  const std::string newer = "The log of " + name(message.from) + " is at least as up to date as that of " + name(message.to) + ".";
  const std::string topic = (message.pre ? "would " : "votes ") + name(message.from);
  if (!*step.grants)
    say(step.event.at, topic + " not " + name(message.to),
        Name(message.to) + (message.pre ? " would not vote for " : " does not vote for ") + name(message.from) + ".", why_not(step, message));
  else if (message.pre)
    say(step.event.at, topic, Name(message.to) + " would vote for " + name(message.from) + ".",
        newer + ' ' + Name(message.from) + " needs " + std::to_string(majority()) + " of " + std::to_string(voters_) + " votes, including its own.");
  else
    say(step.event.at, topic, Name(message.to) + " votes for " + name(message.from) + " in " + text_of(message.term) + ".",
        newer + " It stores its vote before it replies, because each broker may vote only once per term.");
}

void FilmStory::see_message(const FilmStep& step, const raft::Message& message) {
  const raft::Member to = message.to;
  const ReplicaView &before = step.before[to], &after = step.after[to];
  switch (message.kind) {
    case MessageKind::vote: return see_vote(step, message);
    case MessageKind::heartbeat:
    case MessageKind::append:
    case MessageKind::snapshot:
      if (message.term < before.term) return;
      heard_[to] = step.event.at;
      timeouts_[to] = 0;
      if (lost_at_ != never && after.last > before.last && message.entries_term == message.term)
        say(step.event.at, "first entry " + text_of(message.term),
            Name(to) + " gets the first entry of " + text_of(message.term) + " from " + name(message.from) + ".",
            "A new leader first appends an entry of its own. Once a majority has stored that entry, all earlier entries are committed too.");
      return;
    case MessageKind::timeout_now:
      return say(step.event.at, "hands over", Name(message.from) + " hands over the leadership of " + partition() + " to " + name(to) + ".",
                 Name(to) + " has the whole log, so it can take over immediately, without an election timeout.");
    default: return;
  }
}

void FilmStory::see_roles(const FilmStep& step) {
  const Instant at = step.event.at;
  for (raft::Member m = 0; m < group_->members; ++m) {
    const ReplicaView &before = step.before[m], &after = step.after[m];
    if (after.role == Role::candidate && (before.role != Role::candidate || before.term != after.term)) {
      const bool polled = before.role == Role::pre_candidate;
      say(at, "starts " + text_of(after.term) + name(m), Name(m) + " starts " + text_of(after.term) + " and asks for votes.",
          (polled ? "A majority would vote for it. " : std::string()) + "A term is a numbered period with at most one leader. " + Name(m) +
              " votes for itself and needs " + std::to_string(majority()) + " of " + std::to_string(voters_) + " votes.");
    }
    if (after.role == Role::leader && before.role != Role::leader)
      say(at, "elected " + text_of(after.term), Name(m) + " is elected leader of " + partition() + " in " + text_of(after.term) + ".",
          "It has the votes of a majority. It writes the first entry of " + text_of(after.term) + " to its log and sends it to the others.");
    const bool hears = after.term > before.term && step.event.message;
    if (after.role != Role::leader && before.role == Role::leader && m == step.event.member && (hears || step.timed_out)) {
      say(at, "steps down " + name(m), Name(m) + " steps down as leader of " + partition() + ".",
          hears ? "It learns that the cluster has moved on to " + text_of(after.term) +
                      ". Commands that only this broker had stored are discarded. None of them had been acknowledged to a client."
                : "It has not heard from a majority of the replicas for " + time_text(profile_->check_quorum.window) +
                      ", so it cannot commit anything.");
    }
    if (after.committed_in_term && !before.committed_in_term && lost_at_ != never && step.writer == raft::nobody) {
      const Duration start = profile_->services_start;
      say(at, "first commit " + text_of(after.term), "The first entry of " + text_of(after.term) + " is committed.",
          "A majority has stored it. " + Name(m) + " now loads the state of the partition, which takes " + time_text(start) + ".");
    }
    if (missing_[m] != 0 && after.durable >= missing_[m]) {
      missing_[m] = 0;
      say(at, "caught up " + name(m), Name(m) + " has caught up with " + partition() + ".",
          "It has every command again, and counts towards the quorum like the other replicas.");
    }
  }
}

void FilmStory::see_writer(const FilmStep& step) {
  if (step.writer == step.writer_before) return;
  if (step.writer == raft::nobody) {
    leader_lost(step.event.at);
    return;
  }
  if (lost_at_ == never) return;
  const std::string after = time_text(step.event.at - lost_at_);
  const ReplicaView& leader = step.after[step.writer];
  const bool commits = leader.committed_in_term && !step.before[step.writer].committed_in_term;
  say(step.event.at, "writable", "Clients can use " + partition() + " again, after " + after + ".",
      (commits ? "The first entry of " + text_of(leader.term) + " is committed, because a majority has stored it. " : std::string()) +
          Name(step.writer) + " is the leader now.",
      "writable again after " + after);
  lost_at_ = never;
}

}  // namespace nines::scenarios
