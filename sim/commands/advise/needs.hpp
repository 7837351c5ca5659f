// The requirements for which `nines advise` finds a cluster. Values that the user does not give are assumed; assumptions_of() lists them.
#pragma once

#include <algorithm>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "models/base/time.hpp"
#include "models/cost/money.hpp"
#include "scenarios/reader/catalog/catalogs.hpp"
#include "scenarios/reader/text/decode.hpp"
#include "sim/commands/advise/detail/business.hpp"
#include "sim/commands/advise/detail/premises.hpp"
#include "sim/commands/advise/start.hpp"

namespace nines::scenarios {

enum class Platform : std::uint8_t { kubernetes, vm, bare_metal, openshift };
template <>
struct Words<Platform> {
  static constexpr std::pair<const char*, Platform> words[] = {
      {"kubernetes", Platform::kubernetes}, {"vm", Platform::vm}, {"bare-metal", Platform::bare_metal}, {"openshift", Platform::openshift}};
};

struct Needs {
  std::string cloud{};                 // "aws". Empty: the cloud that has the region.
  std::string region{};                // "eu-central-1" or "frankfurt"
  std::vector<std::string> regions{};  // Further regions that the cluster may use. Empty: one region, unless another requirement needs more.
  std::string profile = "camunda-8.9";
  std::string machine{};                // Empty: all types that the region offers.
  std::optional<double> per_s{};        // The usual load: process instances a second for Camunda, log entries for other products.
  std::optional<double> peak_per_s{};   // The highest load that the cluster must carry. Absent: a quarter more than the usual load.
  std::optional<double> uptime{};       // The share of time in which the load must be carried.
  std::optional<double> promise{};      // The service level that 95 of 100 months must keep.
  std::optional<cost::Money> budget{};  // The highest acceptable cost of a month.
  std::optional<int> zones{};           // The smallest number of zones.
  std::optional<Duration> lost_data{};  // The RPO: the most recent data that may be lost with a zone or region. 0: none.
  std::optional<Duration> recovery{};   // The RTO: the longest mean outage after the permanent loss of a zone or region.
  std::optional<Platform> platform{};
  // Restrictions such as "machine=m7i.xlarge" and "copies=5": see matches(). A design must match one of `only` for each property that they name.
  std::vector<std::string> only{}, without{};
  std::optional<Start> start{};  // The scenario to improve. Absent: a new one is written.
  std::string coverage{};        // The hours in which people are on call: see operations.coverage.
  std::string cluster{};         // Which cluster of the scenario to improve. Empty: the first one.
  std::string clients{};         // "inside" or "outside": see topology.clients.
  Business business{};           // Its loads replace `per_s` and `peak_per_s`: see settle_load().
  Premises premises{};           // With sites, it replaces cloud and regions.
  // The low end of the capacity's range, as a share of its estimate. The adviser sets it; with 1, the estimate is enough.
  double low_end{1};
  // The adviser sets these two: see settle_product().
  std::shared_ptr<const Product> product{};
  std::optional<Duration> log_retention{};      // How long the brokers keep their log, if the user says.
  std::vector<std::string> doubled_programs{};  // The adviser names the components that get a second replica.
  bool no_margin = false;                       // The estimate of the capacity is enough.
  double least_size{};                          // The adviser sets it: the machines' least share of the vendor's size. 0: no rule.
  int least_disk_gib{};                         // The adviser sets it if larger disks lower the yearly total.
  std::vector<Platform> platforms{};            // Empty, or several to compare. The adviser then sets `platform` to the best one.
  std::optional<double> growth{};               // Of the load in a year: 0.4 is 40 %.
  // The adviser sets these two. With growth, the loads above are so many times those of today.
  double grown_by{1};
  // What is hard to change later, as the last year of the plan needs it.
  struct Lasting {
    std::string location;
    int partitions = 0, copies = 0, most_brokers = 0;
  };
  std::optional<Lasting> lasting{};
  std::optional<Duration> rebuild{};  // How long a broker may need to copy its log again. See rebuild_limit().
  bool is_rebuild_out_of_reach{};     // The adviser sets it if no design that sustains the load meets the assumed limit.
  bool prefers_database{};            // The adviser sets it to search with a relational database wherever the release supports one.
  Duration local_retention{0};        // The adviser sets it to search with tiered storage: see Design::local_retention.

  static constexpr double usual_load = 100;
  // Near saturation, commands have long queueing times.
  static constexpr double usual_peak = 1.25;
  static constexpr double usual_uptime = 0.999;
  static constexpr int usual_zones = 3;
  static constexpr Duration usual_lost_data = 24h;

  double load() const { return per_s.value_or(usual_load); }
  double peak() const { return std::max(load(), peak_per_s.value_or(usual_peak * load())); }
  // The load, and a peak that the user names, are carried at the low end of the capacity's range.
  double least_capacity() const { return std::max(peak(), (peak_per_s ? peak() : load()) / low_end); }
  double asked_uptime() const { return uptime.value_or(promise ? 0 : usual_uptime); }
  int least_zones() const { return zones.value_or(has_own_sites() ? 1 : usual_zones); }
  Duration may_lose() const { return lost_data.value_or(usual_lost_data); }
  Duration longest_backup_interval() const { return std::clamp(may_lose(), usual_lost_data, Duration{365 * 24h}); }
  bool plans_recovery() const { return lost_data || recovery; }
  bool allows_more_regions() const { return has_own_sites() || !regions.empty() || plans_recovery() || business.downtime_cost; }
  Platform runs_on() const { return platform.value_or(Platform::kubernetes); }
  bool has_pods() const { return runs_on() == Platform::kubernetes || runs_on() == Platform::openshift; }
  bool has_own_sites() const { return !premises.sites.empty(); }
};

inline constexpr const char* newest_camunda = "camunda-8.10";
// "camunda-8.9 (newer: camunda-8.10)" for the default profile, which stays because scripts install its values. Otherwise empty.
std::string newer_release_said(const Needs& needs);

// A budget that the user has typed applies to the whole installation, if the product has other parts than its brokers.
void settle_scope(Needs& needs, const VendorSupport& support);

// Sets `per_s` and `peak_per_s` from the loads that the business states. A second call changes nothing.
void settle_load(Needs& needs);
LoadProfile profile_of(const Needs& needs);

// Looks up the product of `profile`. If its brokers keep the data themselves, the retention of `business` becomes that of their log.
void settle_product(Needs& needs, const Catalogs& catalogs);
// Before settle_product(), it is that of the built-in profile.
const Product& product_of(const Needs& needs);

// What the product counts: "process instances", "messages".
const char* load_words(const Needs& needs);
double command_bytes_of(const Needs& needs);                // As for a cluster: 0 unless its load is said in bytes.
std::string load_amount(double per_s, const Needs& needs);  // "292/s" or "131 MB/s"
bool is_camunda(const Needs& needs);                        // Whether it counts process instances.

// The values that the user did not give, as short phrases: "Kubernetes", "people on call around the clock".
std::vector<std::string> assumptions_of(const Needs& needs);

}  // namespace nines::scenarios
