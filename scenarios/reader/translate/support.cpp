#include "scenarios/reader/translate/support.hpp"

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "analysis/report/words.hpp"
#include "analysis/stats/text.hpp"
#include "models/topology/delay.hpp"
#include "scenarios/reader/catalog/hardware.hpp"
#include "scenarios/reader/schema/backup.hpp"
#include "scenarios/reader/translate/thresholds.hpp"

namespace nines::scenarios {
namespace {

std::optional<std::string> too_short_timeout(const Cluster& written, const world::Options& world, std::size_t cluster) {
  if (written.support.round_trips == 0) return std::nullopt;
  const double least_s = least_election_timeout(written, world, cluster).seconds;
  const double timeout_s = seconds(world.clusters[cluster].profile.election_timeout);
  if (timeout_s >= least_s) return std::nullopt;
  return fmt::format("The tuning guide of {} asks for an election timeout of at least {} round trips. That is {} here, but the timeout is {}",
                     written.profile_name, written.support.round_trips, analysis::time_said(least_s), analysis::time_said(timeout_s));
}

bool is_among_words(const std::string& word, const std::vector<std::string>& words) {
  return std::find(words.begin(), words.end(), word) != words.end();
}

void add_machine_excesses(const Scenario& scenario, const Cluster& written, std::vector<Excess>& all) {
  const VendorSupport& support = written.support;
  for (const NodePool& pool : scenario.topology.pools) {
    if (support.arm || !is_among_words(pool.name, written.pools) || !has_arm_processors(pool.type)) continue;
    all.push_back({"arm", fmt::format("The release {} does not support the Arm processors of {} in production{}", written.profile_name, pool.type,
                                      support.arm_from.empty() ? "" : "; that needs " + support.arm_from)});
    break;
  }
  for (const NodePool& pool : scenario.topology.pools) {
    const double iops = lower_limit(pool.disk.iops, pool.disk.is_on_network ? pool.machine.disk_iops : 0);
    if (!is_among_words(pool.name, written.pools) || supports_iops(support, iops)) continue;
    all.push_back({"iops", fmt::format("The release {} needs disks with {} IOPS, but the {} of the pool {} has {}", written.profile_name,
                                       analysis::grouped(static_cast<std::uint64_t>(support.least_iops)), pool.disk.type, pool.name,
                                       analysis::grouped(static_cast<std::uint64_t>(iops)))});
    // zeebe-chaos, 2026-06-19: 25 instances a second on pd-standard, for which the catalogue's hdd gives a third more.
    if (written.costs.flushes_each_append) all.push_back({"iops", "The throughput on such disks is an assumption, and may be much too high"});
    break;
  }
}

void add_distance_excesses(const Cluster& written, const world::Options& world, std::size_t cluster, std::vector<Excess>& all) {
  if (const auto sentence = too_short_timeout(written, world, cluster)) all.push_back({"election_timeout", *sentence});
  const double most_s = seconds(written.support.most_round_trip), trip_s = most_s > 0 ? longest_round_trip_s(world, cluster) : 0;
  if (trip_s > most_s)
    all.push_back({"round_trip", fmt::format("The release {} is meant for round trips of at most {} between its replicas, but here they take {}",
                                             written.profile_name, analysis::exact_time_said(most_s), analysis::time_said(trip_s))});
}

std::optional<analysis::Alarm> distance_threshold(const Scenario& scenario, std::size_t cluster, const std::string& subject) {
  if (subject != "round_trip" && subject != "election_timeout") return std::nullopt;
  const auto occurs = [&](const Scenario& tried, const world::Options& world) {
    std::vector<Excess> all;
    add_distance_excesses(tried.clusters[cluster], world, cluster, all);
    return std::ranges::count(all, subject, &Excess::subject) > 0;
  };
  const char* otherwise = subject == "round_trip" ? "The release supports the distance" : "The election timeout is long enough";
  return threshold_alarm(scenario, cluster, {subject, otherwise, occurs});
}

void add_excess(const Excess& excess, analysis::Alarm& alarm) {
  if (alarm.subjects.empty() || alarm.subjects.back() != excess.subject) alarm.subjects.push_back(excess.subject);
  alarm.text += (alarm.text.empty() ? "" : " ") + excess.sentence + '.';
}

}  // namespace

LeastElectionTimeout least_election_timeout(const Cluster& written, const world::Options& world, std::size_t cluster) {
  const int round_trips = written.support.round_trips > 0 ? written.support.round_trips : 10;
  return {round_trips, round_trips * longest_round_trip_s(world, cluster)};
}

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

std::vector<Excess> excesses_of(const std::string& profile, const VendorSupport& support, const RegionUse& use) {
  std::vector<Excess> all;
  if (const auto sentence = unsupported_regions(profile, support, use.regions)) all.push_back({"regions", *sentence});
  const std::string there = fmt::format("With {} {}{}, the release {}", use.regions, use.noun, use.regions == 1 ? "" : "s", profile);
  const std::vector<std::string>& storages = supported_storages(support, use.regions);
  if (!use.storage.empty() && !storages.empty() && !is_among_words(use.storage, storages))
    all.push_back({"storage", fmt::format("{} supports only {}, not {}", there, analysis::listed(storages), use.storage)});
  if (use.has_optimize && support.optimize_regions > 0 && std::cmp_greater(use.regions, support.optimize_regions))
    all.push_back({"optimize", there + " does not support Optimize"});
  else if (use.has_optimize && use.regions > 1 && use.storage == "rdbms")  // camunda-docs of 8.10, multi-region-rdbms.md
    all.push_back({"optimize", there + " does not support Optimize next to a relational database"});
  if (use.regions > 1 && !support.multi_region_platforms.empty() && !is_among_words(use.platform, support.multi_region_platforms))
    all.push_back({"platform", fmt::format("{} is supported only on {}, not on {}", there, analysis::listed(support.multi_region_platforms), use.platform)});
  return all;
}

const std::vector<std::string>& supported_storages(const VendorSupport& support, std::size_t regions) {
  return regions <= 1 ? support.storages : regions == 2 ? support.two_region_storages : support.more_region_storages;
}

RegionUse region_use_of(const Scenario& scenario, const world::Options& world, std::size_t cluster) {
  const Cluster& written = scenario.clusters[cluster];
  std::set<std::size_t> regions;
  for (const auto& replicas : world.clusters[cluster].partitions)
    for (const auto& replica : replicas) regions.insert(world::region_of(world, replica.broker).index());
  RegionUse use{.regions = regions.size(), .noun = has_own_sites(scenario) ? "site" : "region"};
  if (scenario.operations) use.platform = scenario.operations->platform;
  for (const Component& component : written.components) {
    use.has_optimize = use.has_optimize || component.spec.name == "optimize";
    if (component.spec.name != "secondaryStorage" || component.kind.empty()) continue;
    use.storage = written.storage.is_relational ? "rdbms" : component.kind == "opensearch" ? "opensearch" : "elasticsearch";
  }
  return use;
}

std::vector<Excess> excesses_of(const Scenario& scenario, const world::Options& world, std::size_t cluster) {
  const Cluster& written = scenario.clusters[cluster];
  const VendorSupport& support = written.support;
  const RegionUse use = region_use_of(scenario, world, cluster);
  std::vector<Excess> all = excesses_of(written.profile_name, support, use);
  const bool has_rule = use.regions == 2 && support.two_region_replicas > 0 && written.placement == Placement::round_robin;
  if (has_rule && (written.replication != support.two_region_replicas || written.brokers % 2 != 0))
    all.push_back({"replication", fmt::format("With 2 {}s, the release {} needs {} replicas and an even number of brokers", use.noun,
                                              written.profile_name, support.two_region_replicas)});
  add_machine_excesses(scenario, written, all);
  add_distance_excesses(written, world, cluster, all);
  for (const std::string& sentence : obstacles_to_backups(scenario, written)) all.push_back({"backups", sentence});
  const auto& operations = scenario.operations;
  if (operations && operations->standby && operations->standby->kind == Standby::Kind::hot && support.hot_standby.empty())
    all.push_back({"hot_standby", fmt::format("A hot standby is hypothetical, because no known tool keeps a second cluster of {} up to date", written.profile_name)});
  return all;
}

std::optional<analysis::Alarm> unsupported_alarm(const Scenario& scenario, const world::Options& world, std::size_t cluster) {
  analysis::Alarm alarm{analysis::Alarm::Kind::unsupported, scenario.clusters[cluster].name, {}};
  for (const Excess& excess : excesses_of(scenario, world, cluster)) add_excess(excess, alarm);
  return alarm.text.empty() ? std::nullopt : std::optional(alarm);
}

std::vector<analysis::Alarm> support_alarms(const Scenario& scenario, const world::Options& world, std::size_t cluster) {
  std::vector<analysis::Alarm> alarms{{analysis::Alarm::Kind::unsupported, scenario.clusters[cluster].name, {}}};
  for (const Excess& excess : excesses_of(scenario, world, cluster)) {
    if (auto threshold = distance_threshold(scenario, cluster, excess.subject))
      alarms.push_back(std::move(*threshold));
    else
      add_excess(excess, alarms.front());
  }
  if (alarms.front().text.empty()) alarms.erase(alarms.begin());
  return alarms;
}

std::optional<std::string> unsupported(const Scenario& scenario, const world::Options& world, std::size_t cluster) {
  const auto alarm = unsupported_alarm(scenario, world, cluster);
  return alarm ? std::optional(alarm->text) : std::nullopt;
}

}  // namespace nines::scenarios
