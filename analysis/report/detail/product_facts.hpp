// What an answer says about the product that a cluster runs: its words, and how well its model is supported by measurements.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "models/base/wording.hpp"

namespace nines::analysis {

// The nouns of a product's users. `broker` and `partition` are singular, and their plurals end in an added "s".
struct ProductWords {
  std::string name{};  // "NATS"; may be empty.
  std::string broker = "broker", partition = "partition", appends = "appends";
  std::string scope{};               // If the model covers only a part of the product: "Kafka's controllers only, not its data partitions".
  std::vector<std::string> names{};  // Words for the user's own names, such as "rack partitions", whose nouns must stay.
  bool has_own_sites{};              // The cluster runs on premises, so regions are called sites, and zones halls.

  std::string brokers(std::size_t number) const;     // "3 servers"
  std::string partitions(std::size_t number) const;  // "1 stream"
  // Replaces {broker} and {partition} in a text of the program: "spread the {broker}s" gives "spread the servers".
  std::string say(std::string_view text) const;
};

// The values in JSON have these names.
enum class Grounds : std::uint8_t {
  unknown,    // The profile does not say.
  assumed,    // Read from the product's source code or guessed, and never compared with the running product.
  published,  // Fitted to tests that others have published.
  measured,   // Compared with the running product, or fitted to the user's measurements.
};

struct ProductEvidence {
  Grounds elections = Grounds::unknown, capacity = Grounds::unknown;
};

// The risk of a cluster that acknowledges writes before they are on disk.
struct UnsyncedWrites {
  double seconds = 0;   // The most that a power failure of a majority loses.
  double per_year = 0;  // How often a single fault stops the machines of a majority; 0: none does.
  Wording remedy;       // "set 'raft.flushDelay: 0'". Its fact is the product's own setting, if there is one.
  bool needs_all{};     // Nothing is lost while one replica keeps its power.
};

// What an answer says about one topic, next to its metrics.
struct TopicFacts {
  std::string name{};
  std::size_t partitions = 0, replicas = 0;
  int min_replicas = 1;
  double bytes_per_s = 0;
  bool is_load_assumed = false;  // It comes from an even split.
};

// What an answer says about a cluster with in-sync replicas.
struct InSyncFacts {
  int min_replicas = 1;
  bool waits_for_all = true;  // acks=all
  std::size_t controllers = 0;
  bool are_controllers_apart = false;  // They are processes of their own.
  double stall_s = 0;                  // The mean time without writes after a broker's crash.
  double deadline_s = 0;               // Producers retry for so long.
  // With several kinds of topic, `min_replicas` and these describe the weakest.
  std::string weakest{};  // "topic ledger"
  std::size_t replicas{};
  std::vector<TopicFacts> topics{};  // Those that have a name.
  bool is_split_assumed{};           // Several topics have no throughput, so their partitions share the load evenly.
};

// How long a process that starts sealed waits for people.
struct Unsealing {
  double planned_s = 0, unplanned_s = 0;  // After such a stop, while they are at work.
  double wait_s = 0;                      // The mean wait for working hours, which comes on top after an unplanned stop.
};

}  // namespace nines::analysis
