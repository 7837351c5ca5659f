// From one record to what the estimators count: the partitions' outages of a cluster joined into episodes, in which all dependence
// between its partitions lies. Episodes, not outages, are the independent events of every interval.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "models/base/time.hpp"
#include "models/world/options.hpp"
#include "models/world/record.hpp"

namespace nines::analysis {

// Names and numbers of a world's parts, in the order of its options.
struct Layout {
  struct Cluster {
    std::string name;
    std::uint32_t first = 0;  // Its first partition, counted over all clusters.
    std::uint32_t partitions = 0;
  };
  std::vector<Cluster> clusters;
  std::vector<std::string> zones;
  std::vector<std::string> modes;            // Without duplicates: catalogue, then script; the last is "unattributed".
  std::vector<std::uint32_t> mode_of_index;  // From a record's mode index to `modes`.
  Duration horizon{0};
  bool may_lose_data = false;  // Some fault, or a flush that nobody waits for, can lose what was committed.

  explicit Layout(const world::Options& options);
  std::uint32_t partitions() const;
  std::uint32_t cluster_of(std::uint32_t partition) const;
  std::uint32_t mode(std::uint16_t index) const;              // Into `modes`; any unknown index is "unattributed".
  std::string partition_name(std::uint32_t partition) const;  // "orders/1": partitions count from 1 in their cluster.
};

// Whether removing the brokers of a region by force can lose writes that this cluster has acknowledged.
bool removal_may_lose(const world::Options& options, std::size_t cluster);

// What the catalogue says about how long repairs take on average, as an upper bound: the mean of a mode's duration law, plus the time
// in which a cluster elects a leader after the last repair.
class RepairTimes {
 public:
  explicit RepairTimes(const world::Options& options);
  Duration mean(std::uint16_t mode) const;  // Of faults of this mode; the longest where the mode is unknown.
  Duration longest() const { return longest_; }
  const std::string& longest_mode() const { return longest_mode_; }  // Empty when the world has no faults.
  // Four of the longest election timeouts, the news that ends a silence, and the start of services: an outage that is longer was no election alone.
  Duration election() const { return election_; }
  // The same, and where disks are lost the time in which what the others hold is sent.
  Duration recovery() const { return recovery_; }
  // Clients notice late and retry late: an outage of theirs that is longer than this was not an election alone.
  Duration client_election() const { return client_election_; }

 private:
  std::vector<Duration> means_;
  Duration longest_{0};
  Duration election_{0};
  Duration recovery_{0};
  Duration client_election_{0};
  std::string longest_mode_;
};

// A maximal interval in which at least one of a set of partitions was down.
struct Episode {
  Instant start;
  Duration length{0};
  Duration summed{0};                     // The partitions' own down times in it, added up; ends with the longest Duration.
  LongDuration total{0};                  // The same without an end: six days of 20,000 partitions are 329 years.
  Duration without_quorum{0};             // Of `length`: the time in which the quorum count alone says the same.
  Duration summed_without_quorum{0};      // Of `summed`.
  LongDuration total_without_quorum{0};   // Of `total`.
  Duration cautious{0};                   // The length, or the mean repair time of the worst fault in it where that is longer.
  std::uint32_t parts = 0;                // Outages in it.
  std::uint16_t mode = world::no_mode;    // Of the outage that began it; of simultaneous ones, the lowest partition's.
  bool repair = false;                    // It lasted until something was repaired, not just until a leader was elected.
  Duration with_full_disks{0};            // Of the rest of `length`: the time in which the disks were full.
  LongDuration total_with_full_disks{0};  // Of the rest of `total`.

  // The parts that have no calculated counterpart.
  Duration excess() const { return length - without_quorum - with_full_disks; }
  LongDuration total_excess() const { return total - total_without_quorum - total_with_full_disks; }
};

// One replication of one topic. The fields are those of ClusterEpisodes for its partitions alone, but only their times are set.
struct TopicEpisodes {
  std::vector<Episode> down;
  std::vector<Episode> data_loss;
};

// One replication of one cluster.
struct ClusterEpisodes {
  std::vector<Episode> down;                  // Some partition is not writable; `without_quorum`: some partition has no quorum.
  std::vector<Episode> blackout;              // No partition is writable, or has a quorum; `summed` and `parts` are those of one partition.
  std::vector<Episode> quorum_loss;           // Some partition has no quorum.
  std::vector<Episode> failover;              // Some partition is failing over.
  std::vector<Episode> data_loss;             // Partitions lose what was committed, one soon after the other: `parts` of them. Lengths mean nothing.
  std::vector<std::vector<Episode>> clients;  // By zone: its clients cannot use some partition.
  std::vector<TopicEpisodes> topics{};        // As InSync::named_topics.
};

class Reducer {
 public:
  explicit Reducer(const world::Options& options);
  // By cluster. The result lives until the next call.
  std::span<const ClusterEpisodes> reduce(const world::Record& record);
  // The same, but only `down`, `blackout` and `quorum_loss` are set.
  std::span<const ClusterEpisodes> reduce_downtime(const world::Record& record);
  const Layout& layout() const { return layout_; }
  const RepairTimes& repairs() const { return repairs_; }

 private:
  struct Down {
    Instant start, end;
    std::uint32_t partition = 0;
    std::uint16_t mode = world::no_mode;
    bool repair = false;
    std::uint32_t copies = 1;  // The number of partitions that it stands for.
  };
  struct Topic {
    std::uint32_t first = 0, end = 0;      // Its partitions, counted over all clusters.
    std::vector<std::uint32_t> stand_ins;  // The partitions whose outages a record has in place of these, each once.
  };
  void join(std::vector<Down>& downs, std::vector<Episode>& episodes);
  template <class List, class ToDown>
  void sort_out(const List& list, Instant horizon, const ToDown& to_down);
  void reduce_clients(const world::Record& record);
  void intersect(std::span<const Down> downs, std::uint32_t partitions, const Episode& episode, std::vector<Episode>& out);
  void intersect_all(std::size_t cluster, const std::vector<Episode>& episodes, std::vector<Episode>& out);
  void reduce_topics(std::size_t cluster, const world::Record& record);
  void subtract_quorum_losses(std::size_t cluster);
  void subtract_full_disks(const world::Lockout& full);
  bool ends_with_a_repair(const world::Outage& outage) const;
  Down of_clients(const world::ClientOutage& outage, std::span<const world::Outage> begun) const;

  Layout layout_;
  RepairTimes repairs_;
  // By partition. If several have the same outages at all times, the first has their number and the others 0.
  std::vector<std::uint32_t> copies_;
  std::vector<ClusterEpisodes> clusters_;
  std::vector<std::vector<Down>> downs_;    // By cluster; scratch.
  std::vector<Down> by_end_;                // Scratch.
  std::vector<Episode> all_lost_;           // Scratch.
  std::vector<std::vector<Topic>> topics_;  // By cluster.
  std::vector<Down> merged_;                // Scratch.
};

}  // namespace nines::analysis
