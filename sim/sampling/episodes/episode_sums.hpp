// The sums of a simulation that samples rare faults in episodes. Sums of separate replications merge exactly, in any order.
// scenarios/guide/how/episodes.md describes the method.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <vector>

#include "analysis/stats/exact_sum.hpp"
#include "models/base/bytes.hpp"

namespace nines::analysis {

// One quantity that outages add to, in seconds or as a number.
struct Measure {
  // Journals store these values: append, never renumber. key() has room for 32.
  enum class Kind : std::uint8_t {
    down,             // Some partition is not writable.
    down_mean,        // The mean over the partitions.
    down_every,       // No partition is writable.
    down_by_mode,     // `part` is an index into Layout::modes.
    client_down,      // `part` is the zone.
    failed_requests,  //
    quorum_time,      // Some partition has no quorum.
    quorum_time_mean,
    excess,  // The four kinds of excess leave out lost quorums and full disks, as Summary::Excess does.
    excess_mean,
    excess_every,
    excess_requests,
    quorum_losses,
    quorum_losses_mean,
    data_losses,
    capability_down,
    capability_by_mode,  // `part` is a CapabilityOutage::mode.
    forced_losses,       // For the self-check: the quorum losses that the forced fault begins, whichever stratum owns them.
    forced_lengths,      // Their lengths, each cut off at CappedLengths::limit(part).
    failed_by_mode,      // `part` is a FailedCommands::mode.
    topic_down,          // `part` is an index into InSync::named_topics.
    topic_data_losses,
  };
  Kind kind = Kind::down;
  std::size_t subject = 0;  // The cluster or the capability.
  std::size_t part = 0;

  std::uint64_t key() const { return std::uint64_t{part} << 24 | subject << 5 | static_cast<std::uint64_t>(kind); }
};
using Measured = std::map<std::uint64_t, double>;  // By Measure::key(). An absent measure is 0.

struct EpisodeSums {
  // Replication r belongs to the series r % series. The series are independent estimates, and their spread gives the error.
  static constexpr std::size_t series = 10;

  // The episodes of one stratum in one series.
  class Cell {
   public:
    void add(const Measured& measured, double weight);
    void merge(const Cell& other);
    std::uint64_t episodes() const { return episodes_; }
    double mean(const Measure& measure) const;  // There must be an episode.
    void write(ByteWriter& out) const;
    void read(ByteReader& in);

   private:
    std::uint64_t episodes_ = 0;
    std::map<std::uint64_t, std::uint64_t> sums_;  // Fixed-point numbers.
  };

  // Sums with other strata cannot be merged. The result is then empty.
  void merge(const EpisodeSums& other);
  void write(ByteWriter& out) const;
  void read(ByteReader& in);

  std::uint64_t replications = 0;
  std::map<std::uint64_t, Weights> plain;                    // By Measure::key(): each replication's outages that no stratum owns.
  std::map<std::uint64_t, std::array<Cell, series>> strata;  // By Stratum::id.
};

}  // namespace nines::analysis
