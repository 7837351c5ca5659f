// Checks a design against what the vendor of its release supports. The limits and their sources are in the profiles, under `support:`.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "analysis/stats/detail/alarm.hpp"
#include "models/world/options.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

// A limit that a design exceeds.
struct Excess {
  std::string subject;   // "regions". Result files store it, so it must not be renamed.
  std::string sentence;  // Without its full stop.
};

// What the limits on several regions depend on.
struct RegionUse {
  std::size_t regions = 1;
  std::string storage{};  // "elasticsearch", "opensearch" or "rdbms"; empty: none, or not known.
  bool has_optimize = false;
  std::string platform = "kubernetes";
  const char* noun = "region";  // Or "site".
};

// `profile` is the name of the release.
std::vector<Excess> excesses_of(const std::string& profile, const VendorSupport& support, const RegionUse& use);
const std::vector<std::string>& supported_storages(const VendorSupport& support, std::size_t regions);
RegionUse region_use_of(const Scenario& scenario, const world::Options& world, std::size_t cluster);
std::vector<Excess> excesses_of(const Scenario& scenario, const world::Options& world, std::size_t cluster);  // All limits.

double longest_round_trip_s(const world::Options& world, std::size_t cluster);  // Between two replicas of a partition, on average.

// The shortest election timeout that is advisable: as many round trips as the vendor asks for, or else ten. The Raft paper (5.6) asks for an order of
// magnitude between the two.
struct LeastElectionTimeout {
  int round_trips = 0;
  double seconds = 0;
};
LeastElectionTimeout least_election_timeout(const Cluster& written, const world::Options& world, std::size_t cluster);

// A sentence for each limit that the cluster exceeds; absent if its release supports it. The text does not name the cluster.
std::optional<std::string> unsupported(const Scenario& scenario, const world::Options& world, std::size_t cluster);
// The same as an alarm, with one subject for each limit.
std::optional<analysis::Alarm> unsupported_alarm(const Scenario& scenario, const world::Options& world, std::size_t cluster);
// For a verdict: each excess that an assumed distance decides has a conditional alarm instead.
std::vector<analysis::Alarm> support_alarms(const Scenario& scenario, const world::Options& world, std::size_t cluster);

// The same for the number of regions alone, without the full stop. `profile` is the name of the release.
std::optional<std::string> unsupported_regions(const std::string& profile, const VendorSupport& support, std::size_t regions);

bool supports_iops(const VendorSupport& support, double iops);  // 0 IOPS mean no limit.

bool has_arm_processors(const std::string& type);  // Knows the machine types of AWS, Azure and Google.

}  // namespace nines::scenarios
