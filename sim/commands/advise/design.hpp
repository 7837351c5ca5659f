// One design that `nines advise` considers, and its scenario file.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "models/base/result.hpp"
#include "models/base/time.hpp"
#include "sim/commands/advise/needs.hpp"
#include "sim/commands/advise/offer.hpp"

namespace nines::scenarios {

struct Installation;

// The zones in which the brokers of a design run. People call that its location, because to them a site is one data centre.
struct Site {
  struct Region {
    std::string name;                // "eu-central-1"
    std::vector<std::string> zones;  // "a"
    bool operator==(const Region&) const = default;
  };
  std::vector<Region> regions{};
  Duration recovery{0};       // The mean time until the cluster runs again after the permanent loss of a region. 0: it runs on.
  std::string unsupported{};  // If the product's documentation does not support this site: a sentence that says so.
  // What a cluster in one region has for the loss of that region.
  enum class Fallback : std::uint8_t {
    cold_standby,   // Backups in another region, and a plan to start machines there.
    local_backups,  // There is no other place for them than those of the cluster.
    backups,        // At another own site, where no machines wait.
    warm_standby,   // Machines elsewhere hold the last backup.
    hot_standby,    // Machines elsewhere follow the cluster.
  } fallback{};
  std::string fallback_site{};                      // The other region or own site; may be empty.
  bool is_own{};                                    // Its regions are own sites, and their zones are halls.
  bool has_small_third{};                           // The last of three regions has only one broker.
  bool has_failover = true;                         // The product can go on in one of two regions.
  Duration election_timeout{0};                     // If the profile's is too short for the distances.
  bool misses_objectives{};                         // No design here can meet the RTO and the RPO.
  std::vector<std::string> unsupported_subjects{};  // Of `unsupported`, as in its alarm.

  std::size_t zones() const;
  std::string words() const;  // "3 zones of eu-central-1", "eu-central-1 and eu-west-3"
  // If one of two regions is lost, people move the cluster to the other one: see operations.failover.
  bool fails_over() const { return regions.size() == 2 && has_failover; }
  bool has_standby() const { return fallback == Fallback::warm_standby || fallback == Fallback::hot_standby; }
  bool operator==(const Site&) const = default;
};

// Camunda's setting for several regions: camunda/camunda-deployment-references@e33e88a, aws/kubernetes/eks-dual-region/helm-values.
constexpr Duration snapshot_timeout_across_regions = 10s;

struct Design {
  Site site;
  int brokers = 0;  // Each has its own machine.
  int partitions = 0;
  int copies = 0;
  std::string machine;
  std::string disk;
  int disk_gib = 0;
  int replications = 0;                                // Of a simulation of its file. 0: the default.
  std::shared_ptr<const Installation> installation{};  // Everything but the brokers; null if the design covers only them.
  // Of each broker. Without CPU it has its machine for itself, and without memory it has no limit.
  Resources resources{};
  std::int64_t state_bytes{};   // Of a partition; 0: the default.
  double stored_bytes{};        // What that state takes of a disk, with its snapshots.
  Duration backup_every{0};     // 0: a day.
  Duration local_retention{0};  // With tiered storage, how long the disks keep the log. 0: they keep all of it.
  double disk_bytes_per_s{};    // The throughput that is bought for each disk. 0: what its price includes.
};

bool is_one_machine(const Design& design);  // One broker, with the storage and all programs on its machine.
bool has_database(const Design& design);    // Its secondary storage is a relational database.
// Own sites ask for no zones, so there a single broker must be asked for.
bool may_advise_one_broker(const Needs& needs);
std::string words_of(const Design& design, const Needs& needs);  // "3 brokers in 3 zones of eu-central-1"

// Whether the design has a property: "zones=3", "regions=2", "brokers=6", "partitions=12", "replicas=5" (or "copies=5"), "machine=m7i.xlarge", "disk=gp3",
// "disk-size=128" in GiB, "sites=2", "machines=1" or "machines=several", "tiered=yes" or "tiered=no", and "standby=" with no, yes, warm or hot.
bool matches(const Design& design, std::string_view property);
// Whether the restrictions in `needs` include the design.
bool is_included(const Design& design, const Needs& needs);
// Fails if a restriction has another form.
Result<void> check_restrictions(const Needs& needs);

// Comments that explain the choices in a scenario file. Empty ones are left out.
struct Remarks {
  std::vector<std::string> head;  // Lines before the scenario.
  std::string nodes, type, disk, profile, brokers, partitions, copies, load, backup, uptime, budget;
};

// The scenario of a design as text. Its expectations are the requirements.
std::string scenario_text(const Needs& needs, const Offer& offer, const Design& design, const Remarks& remarks = {});

std::string regions_value(const Site& site);  // The value of topology.regions: "[{name: eu-central-1, zones: [a, b, c]}]"
std::string zones_value(const Site& site);    // The value of the node pool's zones: "[eu-central-1/a, eu-central-1/b]"

// The zones that hold brokers. They are fewer than those of the site if there are too few brokers.
Site occupied_site(const Design& design);

std::string rate_text(double per_s);        // A rate as a scenario writes it: "200/s", "1000000/day".
std::string percent_text(double fraction);  // "99.95%"

}  // namespace nines::scenarios
