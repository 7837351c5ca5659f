// The answer of a simulation: records in, metrics out. Memory is a few counters, three numbers per replication and one more per cluster, and sketches.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "analysis/stats/capabilities.hpp"
#include "analysis/stats/detail/capped_lengths.hpp"
#include "analysis/stats/detail/topic_sums.hpp"
#include "analysis/stats/error_budget.hpp"
#include "analysis/stats/event_sum.hpp"
#include "analysis/stats/exact_sum.hpp"
#include "analysis/stats/metric.hpp"
#include "analysis/stats/procedures.hpp"
#include "analysis/stats/replication.hpp"
#include "analysis/stats/sketch.hpp"
#include "models/base/bytes.hpp"
#include "models/world/options.hpp"
#include "models/world/record.hpp"

namespace nines::analysis {

// Whether a fault of this effect can stop a partition that has a quorum, for as long as the fault lasts.
bool reaches_beyond_the_quorum(failure::Effect effect);
// For how long a fault lets commands fail although their quorums are intact, at most on average. By FailedCommands::mode.
std::vector<double> failure_means_s(const world::Options& options, const RepairTimes& repairs);
std::vector<std::string> failure_names(const world::Options& options);  // In the same order.
// The largest mean of an excess (see Summary) that may not have been seen yet: of faults that reach beyond the quorum.
double longest_excess_s(const world::Options& options, const RepairTimes& repairs);

class Summary {
 public:
  static constexpr double usual_level = 0.999;
  static constexpr std::string_view lengths_name = "quorum_loss.lengths";  // Among Legend::metrics if quorum_lengths() are stored.
  // Among Legend::metrics if failed commands are stored.
  static constexpr std::string_view requests_name = "requests.succeeded";
  static constexpr std::string_view request_details_name = "requests.details";  // The same for delayed ones, and for the sums by mode.
  static constexpr std::string_view failover_kinds_name = "failover.kinds";

  // `levels`: by cluster, the share of time in which all its partitions are promised to be writable; what is missing is `usual_level`.
  explicit Summary(const world::Options& options, const std::vector<double>& levels = {});

  // In the order of the replications' indices: the fingerprints depend on it, and which replication a downtime is of. Sums do not.
  void add(const world::Record& record);
  void add(const world::Record& record, std::span<const ClusterEpisodes> episodes);  // The same, if a Reducer has already reduced the record.
  // The replications that follow, of the same world: the same bits as if their records had been added here, however they were shared out.
  void merge(const Summary& later);

  // What was summed up, for another process. read() takes the place of what is there; where it fails, because the bytes are damaged or of a world with
  // other parts, the summary is of no more use.
  void write(ByteWriter& out) const;
  void read(ByteReader& in);
  // The names that write() leaves out. With them, read() accepts the summary of a world with other failure modes and capabilities. Such a summary
  // reports the stored names and merges with others of its legend, but must get no further records.
  Legend legend() const;
  void read(ByteReader& in, const Legend& legend);

  // Every metric that simulation alone can give, cluster by cluster. May be asked at any time.
  Metrics metrics() const;
  // Which service level can be promised (promise.hpp), by the availability that stands in `metrics`: simulated, or solved since.
  void put_promises(Metrics& metrics) const;
  // uptime.all of the first cluster, cheaply: for progress.
  Metric headline() const;

  // Downtime beyond what the quorum count on the same faults says, as a fraction of time: elections, the way back after a repair, and what else
  // keeps a partition with a quorum from writing. Solved quorum losses and full disks plus this are the unavailability. No value: none was seen; `high`
  // still bounds it.
  struct Excess {
    Estimate all, mean, any;  // Of uptime.all, uptime.mean and uptime.any.
  };
  Excess excess(std::size_t cluster) const;
  // The same for the share of commands that fail. Absent if they are not counted.
  std::optional<Estimate> excess_of_requests(std::size_t cluster) const;
  // The share of all commands that fail, by the name of the fault that began their failures. Empty if that was not stored.
  std::map<std::string, double> request_losses(std::size_t cluster) const;

  // Seconds in which some partition of the cluster was down, by replication.
  const std::vector<double>& downtime_s(std::size_t cluster) const { return clusters_[cluster].by_replication; }

  // What was seen of the loss of some partition's quorum, for comparison with a solution.
  struct Seen {
    double sum = 0;       // Events, or seconds.
    double variance = 0;  // Of the sum.
    std::uint64_t events = 0;
    bool enough = true;  // Long durations: enough of them for their sum to mean something.
  };
  Seen quorum_losses(std::size_t cluster) const;
  Seen quorum_time(std::size_t cluster) const;
  // The losses of some partition's quorum that began with faults of this name. Null if the summary was read from a version that did not store them.
  const CappedLengths* quorum_lengths(std::size_t cluster, std::string_view mode) const;
  Seen excess_time(std::size_t cluster) const;
  double exposure_s() const { return exposure_s_.value(); }
  // That excess by the fault that began it, as shares of time, by index into the world's modes.
  std::vector<double> excess_by_mode(std::size_t cluster) const;

  struct Totals {
    std::uint64_t replications = 0;
    double years = 0;  // Simulated, of the whole world.
    std::uint64_t faults = 0;
    std::uint64_t events = 0;
    std::uint64_t wakes = 0;
    double group_years = 0;
    double calm_years = 0;      // Of group_years, asleep.
    std::uint64_t history = 0;  // The records' fingerprints, hashed in order.
    std::uint64_t trace = 0;
  };
  Totals totals() const;

 private:
  struct Client {
    EventSum down;
    Sketch outages{std::size_t{1} << 14};
    std::uint64_t episodes = 0;

    void merge(const Client& later);
    void write(ByteWriter& out) const;  // All but `outages`.
    void read(ByteReader& in);
  };
  struct Requests {
    EventSum failed, excess;  // Seconds.
  };
  struct RequestDetails {
    EventSum delayed;  // Seconds.
    std::map<std::string, ExactSum> failed_by_mode;
  };
  struct FailoverKinds {
    EventRatio unplanned, planned;
  };
  struct Cluster {
    EventSum down, mean, blackout;  // Seconds.
    EventSum excess_down, excess_mean, excess_blackout;
    EventSum quorum_count, quorum_time;  // Per partition.
    EventSum quorum_any_count, quorum_any_time;
    EventRatio quorum_mean, quorum_any_mean;
    EventSum failover_count;
    EventSum data_loss;  // How often a partition lost what was committed.
    EventRatio failover_mean;
    Sketch failovers;
    std::uint64_t failover_episodes = 0;
    std::vector<Weights> by_mode;                                   // Seconds of union downtime by the mode that began it.
    std::vector<ExactSum> excess_by_mode;                           // Seconds, by layout mode.
    std::vector<double> by_replication;                             // Seconds of union downtime.
    std::vector<Client> clients;                                    // By zone.
    Sketch lengths;                                                 // Of the union's outages.
    std::vector<ErrorBudget> budgets;                               // Month and year.
    std::vector<CappedLengths> quorum_lengths;                      // By mode; empty if they were not stored.
    std::optional<Requests> requests;                               // Absent if they are not counted, or were not stored.
    std::optional<FailoverKinds> failover_kinds = FailoverKinds{};  // Absent if they were not stored.
    std::optional<RequestDetails> request_details;                  // Absent as `requests` are.
    std::vector<TopicSums> topics;                                  // As InSync::named_topics. Empty if they were not stored.

    void merge(const Cluster& later);
    void write(ByteWriter& out) const;
    void read(ByteReader& in, const Legend& legend);
  };
  // Journals store these names, so they must not change.
  static constexpr std::pair<std::string_view, EventSum Cluster::*> event_sums[] = {{"uptime.all", &Cluster::down},
                                                                                    {"uptime.mean", &Cluster::mean},
                                                                                    {"uptime.any", &Cluster::blackout},
                                                                                    {"excess.all", &Cluster::excess_down},
                                                                                    {"excess.mean", &Cluster::excess_mean},
                                                                                    {"excess.any", &Cluster::excess_blackout},
                                                                                    {"quorum_loss.per_year", &Cluster::quorum_count},
                                                                                    {"quorum_loss.fraction", &Cluster::quorum_time},
                                                                                    {"quorum_loss.cluster.per_year", &Cluster::quorum_any_count},
                                                                                    {"quorum_loss.cluster.fraction", &Cluster::quorum_any_time},
                                                                                    {"failover.per_year", &Cluster::failover_count},
                                                                                    {"data_loss.per_year", &Cluster::data_loss}};
  static constexpr EventRatio Cluster::*event_ratios[] = {&Cluster::quorum_mean, &Cluster::quorum_any_mean, &Cluster::failover_mean};

  void add(Cluster& cluster, const ClusterEpisodes& episodes, double partitions);
  void add_requests(std::size_t cluster, const world::Record& record);
  void add_request_details(std::size_t cluster, const world::Record& record);
  void add_cluster_metrics(std::size_t index, Metrics& out) const;
  void add_topic_metrics(std::size_t index, Metrics& out) const;
  void add_shares(const Cluster& cluster, const std::string& at, Metrics& out) const;
  static std::vector<CompoundPoisson::Outages> outages_seen(const Cluster& cluster);
  void add_spread_of_downtime(const Cluster& cluster, const std::string& at, Metrics& out) const;
  Metric uptime(std::string name, const EventSum& down, const std::string& events) const;
  Estimate of_time(const EventSum& sum, const std::string& events) const;
  Estimate of_excess(const EventSum& sum) const;
  void add_excess(EventSum& sum, const Episode& episode, LongDuration excess, double partitions) const;
  std::string prefix(std::size_t cluster) const;

  Reducer reducer_;
  std::vector<Cluster> clusters_;
  CapabilitySums capabilities_;
  ProcedureSums procedures_;
  std::vector<std::string> modes_;   // Those of the layout, or of the legend that was read.
  std::vector<double> mode_mean_s_;  // For each of them, the longest mean repair among the faults of that name.
  std::vector<bool> is_planned_;     // By layout mode.
  std::string longest_words_;
  double longest_s_ = 0;
  double longest_excess_s_ = 0;
  double longest_failure_s_ = 0;            // The largest mean of a time in which commands fail with quorums intact.
  std::vector<double> failure_mean_s_;      // The same by FailedCommands::mode.
  std::vector<std::string> failure_names_;  // By FailedCommands::mode.
  double longest_delay_s_ = 0;
  bool scripted_ = false;
  ExactSum exposure_s_;
  Totals totals_;  // Its counts.
  ExactSum years_, group_years_, calm_years_;
  std::vector<std::uint64_t> histories_, traces_;  // By replication: a hash of those in order cannot be put together from hashes of some.
};

// Summaries merge although only one has the lengths of quorum losses and the failed commands. Released versions stored neither.
Legend without_lengths(Legend legend);

}  // namespace nines::analysis
