// The film of an incident: what every replica of a cluster did, event by event, with captions. A page in the browser plays it.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "analysis/report/short_answer.hpp"
#include "models/base/time.hpp"
#include "sim/commands/incident/incident.hpp"
#include "sim/commands/incident/incident_result.hpp"

namespace nines::scenarios {

// The tables of a film. Instants count from the start of the film. Rows are sorted by time; other columns are indices into another table, from 0.
struct Film {
  enum class Role : std::uint8_t {
    follower,
    leader,
    asks,    // It asks the others for their votes.
    gone,    // Its process does not run.
    waits,   // It runs, and no leader can write.
    alone,   // It believes that it leads, and cannot commit anything.
    paused,  // Its process stands still.
    starts,  // It is elected, and takes no commands yet.
    stalls,  // It leads, and waits for its in-sync replicas.
  };
  enum class Kind : std::uint8_t { command, append, written, answer, heartbeat, poll, vote, yes, no, hand_over, snapshot };
  static constexpr int clients_end = -1;  // In place of a replica.

  struct Place {
    std::string name;
    bool is_region = false;
    int in = -1;  // The region of a zone.
  };
  struct Broker {
    std::string name;
    int place = 0;
  };
  struct Replica {
    int partition = 1;  // As reports number it, from 1.
    int broker = 0;
  };
  struct RoleChange {
    Instant at{};
    int replica = 0;
    Role role = Role::follower;
  };
  struct Message {
    Instant at{};
    Kind kind = Kind::command;
    Duration took{0};  // 0: it never arrives.
    int from = clients_end, to = clients_end;
  };
  // The length of a replica's log, and how much of it the replica knows to be committed.
  struct Entries {
    Instant at{};
    int replica = 0;
    std::uint64_t written = 0, committed = 0;
  };
  // The commands of clients from `at` until the next row.
  struct Clients {
    Instant at{};
    std::uint64_t answered = 0, unanswered = 0;
  };
  struct Event {
    Instant at{};
    std::string mark;  // A short name on the time axis, or empty.
    std::string text, why;
    int partition = 0;  // The partition that the caption is about, from 1. 0: the whole cluster.
  };
  // A span that the page can zoom to. In a failover or an outage, at least one partition cannot be written all the time.
  struct Span {
    enum class Kind : std::uint8_t {
      failover,
      outage,    // A partition has lost more than its leader, for example its quorum.
      recovery,  // The end of an outage, from the return of the quorum on.
    };
    Instant at{}, until{};
    Kind kind = Kind::failover;
  };
  // The replicas of a group, from `at` until the group's next row.
  struct Quorum {
    Instant at{};
    int partition = 0;  // From 1. 0: the controllers, which choose the leaders of partitions with in-sync replicas.
    int up = 0, of = 0, needed = 0;
    bool is_lost = false;  // The simulation counts a loss of the quorum. It may do so while enough are up, such as if their disks hang.
  };
  // A fault of a whole zone or region.
  struct PlaceFault {
    Instant at{}, until{};
    int place = 0;
  };

  std::string title, cluster;
  int partition = 1;  // The partition whose captions are shown first.
  Duration length{0};
  std::vector<Place> places;
  std::vector<Broker> brokers;
  std::vector<Replica> replicas;
  std::vector<RoleChange> roles;
  std::vector<Message> messages;
  std::vector<Entries> entries;
  std::vector<Clients> clients;
  std::vector<Event> events;
  std::string scenario{};  // The scenario's name.
  std::string subtitle{};  // Which incident or outage this is, and the size of the cluster.
  std::vector<Span> spans{};
  std::string broker_noun = "broker", partition_noun = "partition";  // The page puts them into all texts.
  bool has_own_sites = false;                                        // The page then also says "site" and "hall".
  std::vector<Quorum> quorums{};
  bool has_write_minimum = false;       // Writes need a fixed number of in-sync replicas, not a majority. Quorum::up then counts those.
  std::vector<IncidentFault> faults{};  // They may begin before the film and end after it.
  std::vector<PlaceFault> place_faults{};
  IncidentResult result{};
  analysis::ShortAnswer answer{};  // What the terminal says. The film of a replay has none.
};

// Simulates the brokers of the incident again, event by event. They do the same as in `played`; the fingerprints are compared.
Film film_of(const Scenario& scenario, const Played& played);

std::string json(const Film& film);  // Columns, and whole microseconds.
std::string html(const Film& film);  // One page that opens offline.
// The same for two films of equal length, which play on one clock. `notes` are sentences on how to compare them.
std::string html(const Film& one, const Film& other, const std::vector<std::string>& notes);

}  // namespace nines::scenarios
