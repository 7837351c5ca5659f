// The captions of one partition: what its replicas do and why, in plain words, from what the simulation recorded.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "models/world/plan.hpp"
#include "sim/commands/incident/film.hpp"
#include "sim/engine/cluster/group.hpp"

namespace nines::scenarios {

// The state of a replica that captions compare before and after an event.
struct ReplicaView {
  raft::Role role = raft::Role::follower;
  raft::Term term = 0;
  raft::Member leader = raft::nobody, vote = raft::nobody;
  raft::Index last = 0, durable = 0, commit = 0;
  bool committed_in_term = false;
};
ReplicaView view_of(const raft::Core& core);

// One event of a partition, as seen from outside.
struct FilmStep {
  const world::Group::Next& event;
  bool timed_out = false;      // The replica's timer ran out. Other alarms only set the timer again.
  bool is_newer = false;       // For a request for a vote: the receiver's log is newer than the candidate's.
  int voters = 0;              // How many replicas have a vote.
  std::optional<bool> grants;  // For a request for a vote: the receiver's answer.
  raft::Member writer = raft::nobody, writer_before = raft::nobody;
  const std::vector<ReplicaView>& before;
  const std::vector<ReplicaView>& after;
};

class FilmStory {
 public:
  // `broker_names` are the names of the partition's replicas, such as "broker 0".
  FilmStory(const world::Plan& plan, const world::GroupPlan& group, int partition, std::vector<std::string> broker_names);

  void see(const FilmStep& step);
  void leader_lost(Instant at);                       // Nobody can write the partition from now on.
  void leader_back(Instant at, raft::Member leader);  // The same leader works again: nobody has replaced it.
  void returned(Instant at, raft::Member member, raft::Index has, raft::Index misses);
  const std::vector<Film::Event>& events() const { return events_; }

 private:
  void teach(const FilmStep& step);
  void see_timeout(const FilmStep& step);
  void see_message(const FilmStep& step, const raft::Message& message);
  void see_vote(const FilmStep& step, const raft::Message& message);
  void see_roles(const FilmStep& step);
  void see_writer(const FilmStep& step);
  std::string why_not(const FilmStep& step, const raft::Message& message) const;
  // Adds a caption. Within one search for a leader, each topic has one caption.
  void say(Instant at, const std::string& topic, std::string text, std::string why, std::string mark = {});
  const std::string& name(raft::Member member) const { return names_[member]; }
  std::string Name(raft::Member member) const;
  std::string partition() const { return "partition " + std::to_string(number_); }
  int majority() const { return voters_ / 2 + 1; }

  const raft::Profile* profile_;
  const world::GroupPlan* group_;
  int number_, voters_;
  std::vector<std::string> names_;
  std::vector<int> timeouts_;         // By replica: how many of its timeouts ended since it last heard a leader.
  std::vector<Instant> heard_;        // By replica: when it last heard a leader.
  std::vector<raft::Index> missing_;  // By replica that came back: the entry with which it has everything. 0: none.
  std::vector<std::string> said_;
  Instant lost_at_ = never;
  raft::Index lesson_ = 0;  // The entry whose way the first captions follow.
  int lessons_ = 0;
  std::vector<Film::Event> events_;
};

}  // namespace nines::scenarios
