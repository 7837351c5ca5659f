#include "scenarios/run/translate/support.hpp"

#include <algorithm>
#include <set>
#include <vector>

#include <fmt/format.h>

#include "analysis/report/words.hpp"
#include "analysis/stats/text.hpp"
#include "models/topology/delay.hpp"
#include "scenarios/catalog/reader/hardware.hpp"
#include "scenarios/schema/backup.hpp"

namespace nines::scenarios {
namespace {

// The mean round trip between the two replicas of a partition that are furthest apart.
double longest_round_trip_s(const world::Options& world, std::size_t cluster) {
  const auto one_way_s = [&](const world::Replica& from, const world::Replica& to) {
    return topology::mean_delay_s(world.topology.link(world.brokers[from.broker.index()].node, world.brokers[to.broker.index()].node));
  };
  double longest = 0;
  for (const auto& replicas : world.clusters[cluster].partitions)
    for (std::size_t a = 0; a < replicas.size(); ++a)
      for (std::size_t b = 0; b < a; ++b) longest = std::max(longest, one_way_s(replicas[a], replicas[b]) + one_way_s(replicas[b], replicas[a]));
  return longest;
}

std::optional<std::string> too_short_timeout(const Cluster& written, const world::Options& world, std::size_t cluster) {
  if (written.support.round_trips == 0) return std::nullopt;
  const double least_s = written.support.round_trips * longest_round_trip_s(world, cluster);
  const double timeout_s = seconds(world.clusters[cluster].profile.election_timeout);
  if (timeout_s >= least_s) return std::nullopt;
  return fmt::format("The tuning guide of {} asks for an election timeout of at least {} round trips: {} here, not {}", written.profile_name,
                     written.support.round_trips, analysis::time_said(least_s), analysis::time_said(timeout_s));
}

}  // namespace

// Recognises Amazon's Graviton, Azure's Cobalt and Ampere, and Google's Axion and Tau T2A by their names: m7g.xlarge, Standard_D4ps_v6,
// c4a-standard-4.
bool has_arm_processors(const std::string& type) {
  if (type.starts_with("t2a-") || type.starts_with("c4a-") || type.starts_with("n4a-")) return true;
  const std::string family = type.starts_with("Standard_") ? type.substr(9) : type.substr(0, type.find('.'));
  const std::size_t digit = family.find_first_of("0123456789"), after = family.find_first_not_of("0123456789", digit);
  if (digit == std::string::npos || after == std::string::npos || family.find('-') != std::string::npos) return false;
  return type.find('.') != std::string::npos ? family[after] == 'g' : family.substr(after, family.find('_') - after).find('p') != std::string::npos;
}

bool supports_iops(const VendorSupport& support, double iops) { return iops <= 0 || iops >= support.least_iops; }

std::optional<std::string> unsupported_regions(const std::string& profile, const VendorSupport& support, std::size_t regions) {
  const auto most = static_cast<std::size_t>(support.regions);
  if (most == 0 || regions <= most) return std::nullopt;
  return fmt::format("The release {} supports at most {}, not {}{}", profile, analysis::number_of(most, "region", "regions"), regions,
                     support.more_regions_from.empty() ? "" : "; that needs " + support.more_regions_from);
}

std::optional<analysis::Alarm> unsupported_alarm(const Scenario& scenario, const world::Options& world, std::size_t cluster) {
  const Cluster& written = scenario.clusters[cluster];
  const VendorSupport& support = written.support;
  std::set<std::size_t> regions;
  for (const auto& replicas : world.clusters[cluster].partitions)
    for (const auto& replica : replicas) regions.insert(world::region_of(world, replica.broker).index());
  std::vector<std::string> sentences, subjects;
  const auto add = [&](const char* subject, std::string sentence) {
    if (subjects.empty() || subjects.back() != subject) subjects.emplace_back(subject);
    sentences.push_back(std::move(sentence));
  };
  if (const auto sentence = unsupported_regions(written.profile_name, support, regions.size())) add("regions", *sentence);
  const std::set<std::string> pools(written.pools.begin(), written.pools.end());
  for (const NodePool& pool : scenario.topology.pools) {
    if (support.arm || !pools.contains(pool.name) || !has_arm_processors(pool.type)) continue;
    add("arm", fmt::format("The release {} does not support the Arm processors of {} in production{}", written.profile_name, pool.type,
                           support.arm_from.empty() ? "" : "; that needs " + support.arm_from));
    break;
  }
  for (const NodePool& pool : scenario.topology.pools) {
    const double iops = lower_limit(pool.disk.iops, pool.disk.is_on_network ? pool.machine.disk_iops : 0);
    if (!pools.contains(pool.name) || supports_iops(support, iops)) continue;
    add("iops", fmt::format("The release {} needs disks with {} IOPS, and the {} of the pool {} has {}", written.profile_name,
                            analysis::grouped(static_cast<std::uint64_t>(support.least_iops)), pool.disk.type, pool.name,
                            analysis::grouped(static_cast<std::uint64_t>(iops))));
    // zeebe-chaos, 2026-06-19: 25 instances a second on pd-standard, for which the catalogue's hdd gives a third more.
    if (written.costs.flushes_each_append) sentences.emplace_back("The throughput on such disks is an assumption, and may be much too high");
    break;
  }
  if (const auto sentence = too_short_timeout(written, world, cluster)) add("election_timeout", *sentence);
  for (const std::string& sentence : obstacles_to_backups(scenario, written)) add("backups", sentence);
  if (sentences.empty()) return std::nullopt;
  return analysis::Alarm{analysis::Alarm::Kind::unsupported, written.name, fmt::format("{}.", fmt::join(sentences, ". ")), std::move(subjects)};
}

std::optional<std::string> unsupported(const Scenario& scenario, const world::Options& world, std::size_t cluster) {
  const auto alarm = unsupported_alarm(scenario, world, cluster);
  return alarm ? std::optional(alarm->text) : std::nullopt;
}

}  // namespace nines::scenarios
