// Steps the replicas of one cluster through a part of a simulated history and records what they do. It only reads: the world takes the same course as
// without it.
#pragma once

#include <cstddef>
#include <vector>

#include "models/failure/timeline.hpp"
#include "sim/commands/incident/film.hpp"
#include "sim/commands/incident/film_story.hpp"
#include "sim/engine/cluster/world.hpp"

namespace nines::scenarios {

// The state of a history at one instant: the world, and the source of its next faults.
struct Moment {
  world::World world;
  failure::Timeline faults;
  failure::Change upcoming;
  Instant at{};
};

class FilmRecorder {
 public:
  // Records partitions [first, first + count) of the world from `moment.at` to `end`.
  FilmRecorder(Moment& moment, Instant end, std::size_t first, std::size_t count, std::size_t first_broker);

  void run();
  // Adds the tables to the film, sorted by time.
  void finish(Film& film);
  const FilmStory& story(std::size_t partition) const { return tracks_[partition].story; }

 private:
  struct Sent {
    Instant at;
    raft::Message message;
  };
  struct Track {
    PartitionId partition;
    int first_replica = 0;
    FilmStory story;
    std::vector<ReplicaView> views{};
    std::vector<Film::Role> roles{};
    std::vector<Film::Entries> logs{};  // By replica: its last row.
    std::vector<raft::Term> served{};   // By replica: the newest term in which it took commands.
    raft::Member writer = raft::nobody;
    std::vector<Sent> under_way{};                                   // In the order in which they were sent.
    std::vector<std::vector<std::vector<raft::Message>>> waiting{};  // By replica and write: messages that are sent once the write is durable.
    std::vector<raft::Index> asked{};                                // The last entry of each batch of commands without an answer.
    Instant next_unheard = never;                                    // When the next command arrives that no leader accepts.
    raft::Member last_writer = 0;
  };

  const world::GroupPlan& plan_of(const Track& track) const;
  void pass(Track& track, Instant until);
  void step(Track& track);
  void see_surroundings(Track& track, Instant at);
  void note(Track& track, Instant at);
  void note_log(Track& track, raft::Member member, Instant at);
  void note_sent(Track& track, Instant at, const raft::Message& message);
  void note_arrival(Track& track, Instant at, const raft::Message& message);
  void note_commands(Track& track, const world::Group::Next& event);
  void lose_commands(Track& track, Instant until);
  void add(Film::Kind kind, Instant at, Duration took, int from, int to) { film_.messages.push_back({at, kind, took, from, to}); }
  Instant shifted(Instant at) const { return Instant{} + (at - start_); }

  Moment& now_;
  Instant start_, end_;
  std::vector<Track> tracks_;
  Duration apart_{0};  // The shortest time between two rows of a replica in `entries`.
  bool skips_quiet_time_ = false;
  std::vector<ReplicaView> before_;
  Film film_;
};

}  // namespace nines::scenarios
