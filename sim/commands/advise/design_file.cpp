// Writes the scenario of a design.
#include <algorithm>
#include <array>
#include <cctype>
#include <cmath>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/text.hpp"
#include "models/base/check.hpp"
#include "scenarios/reader/catalog/product.hpp"
#include "scenarios/reader/schema/hours.hpp"
#include "scenarios/reader/schema/rewrite.hpp"
#include "sim/commands/advise/clients/client_plan.hpp"
#include "sim/commands/advise/file_keys.hpp"
#include "sim/commands/advise/installation.hpp"
#include "sim/commands/advise/lines.hpp"

namespace nines::scenarios {
namespace {

// A YAML text in which the comments after lines start in the same column.
class Page {
 public:
  void line(const std::string& text, const std::string& comment = {}) {
    constexpr std::size_t column = 38;
    text_ += text;
    if (!comment.empty()) text_.append(text.size() + 2 > column ? 2 : column - text.size(), ' ') += "# " + comment;
    text_ += '\n';
  }
  void keys(const std::vector<FileKey>& all, const std::string& indent) {
    for (const FileKey& key : all) {
      line(indent + key.name + (key.value.empty() ? ":" : ": " + key.value), key.remark);
      keys(key.below, indent + "  ");
    }
  }
  void section(const char* name, const std::vector<FileKey>& all) {
    if (all.empty()) return;
    line(std::string(name) + ':');
    keys(all, "  ");
    line("");
  }
  void remark(const std::string& text) {
    constexpr std::size_t columns = 110;
    text_ += text.empty() ? "#\n" : text.size() > columns ? analysis::wrapped(text, "# ", columns) : "# " + text + '\n';
  }
  std::string take() { return std::move(text_); }

 private:
  std::string text_;
};

void append(std::vector<FileKey>& keys, const std::vector<FileKey>& more) { keys.insert(keys.end(), more.begin(), more.end()); }

// "RabbitMQ" gives "rabbitmq".
std::string name_part(std::string_view product) {
  std::string name;
  for (const char c : product)
    if (std::isalnum(static_cast<unsigned char>(c)) != 0) name += static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  return name.empty() ? "cluster" : name;
}

std::string price_value(const cost::Money& price) { return cost::decimal(price.micros, 0) + ' ' + price.currency + "/month"; }

std::vector<FileKey> machine_keys(const Premises& premises) {
  std::vector<FileKey> keys;
  keys.reserve(premises.machines.size());
  for (const Premises::Machine& one : premises.machines) {
    const MachineType& type = one.machine.type;
    keys.push_back({type.name, fmt::format("{{cores: {}, memory: {}{}, price: {}}}", type.cores, size_value(type.memory_bytes),
                                           one.has_speed ? fmt::format(", speed: {}", type.speed) : "", price_value(one.machine.month.value_or(cost::Money{})))});
  }
  return keys;
}

void write_distances(const Premises& premises, const Site& site, Page& page) {
  if (!site.is_own || site.regions.size() < 2) return;
  page.line("  distances:");
  for (auto a = site.regions.begin(); a != site.regions.end(); ++a)
    for (auto b = std::next(a); b != site.regions.end(); ++b)
      page.line(fmt::format("    - {{between: [{}, {}], rtt: {{p50: {}ms}}}}", a->name, b->name,
                            analysis::shortest(static_cast<double>(premises.round_trip(a->name, b->name).value_or(0s).count()) / 1e6)));
}

std::string disk_value(const Design& design) {
  const std::string bought = design.disk_bytes_per_s > 0 ? fmt::format(", throughput: {:g}MiB/s", design.disk_bytes_per_s / 0x1p20) : "";
  return fmt::format("{{type: {}, size: {}Gi{}}}", design.disk, design.disk_gib, bought);
}

void write_topology(const Needs& needs, const Offer& offer, const Design& design, const Remarks& remarks, const InstallationKeys& more, Page& page) {
  const char* faults = offer.is_own ? ", faults: on-prem" : needs.has_pods() ? "" : ", faults: cloud-vm";
  page.line(fmt::format("catalogs: {{prices: {}, distances: {}{}}}", offer.has_prices ? offer.cloud : "none", offer.distances, faults));
  page.line("");
  page.line("topology:");
  if (!needs.clients.empty()) page.line("  clients: " + needs.clients);
  page.line("  regions:", design.site.is_own ? "Each site is a region, and its halls are zones." : "");
  for (const Site::Region& region : design.site.regions) {
    const std::string list = regions_value({.regions = {region}});
    page.line("    - " + list.substr(1, list.size() - 2));
  }
  write_distances(needs.premises, design.site, page);
  if (needs.has_own_sites()) page.keys({{.name = "machines", .below = machine_keys(needs.premises)}}, "  ");
  std::vector<FileKey> pools{{.name = "brokers",
                              .below = {{"zones", broker_zones_value(design)},
                                        {"nodes", std::to_string(design.brokers), remarks.nodes},
                                        {"type", design.machine, remarks.type},
                                        {"disk", disk_value(design), remarks.disk}}}};
  append(pools, more.pools);
  page.keys({{.name = "nodePools", .below = pools}}, "  ");
  page.line("");
}

std::vector<FileKey> load_keys(const Needs& needs, const Remarks& remarks) {
  const Business& business = needs.business;
  const auto size = [&](const std::string& usual) { return business.payload_bytes ? size_value(*business.payload_bytes) : usual; };
  const LoadProfile profile = profile_of(needs);
  const bool counts_instances = product_of(needs).counts_instances();
  std::vector<FileKey> keys{{counts_instances ? "processInstances" : "appends", load_value(needs.load(), profile.hours),
                             counts_instances && !business.describes_process() ? remarks.load : ""}};
  if (needs.peak_per_s) keys.push_back({"peak", load_value(needs.peak(), 24)});
  if (profile.hours < 24) keys.push_back({"busyHours", analysis::shortest(profile.hours), "The load arrives within this many hours per day."});
  if (profile.days < 365) keys.push_back({"workingDays", analysis::shortest(profile.days)});
  if (!counts_instances) {
    keys.push_back({"size", size(fmt::format("{}KiB", static_cast<double>(business.entry_bytes) / 1024)), business.payload_bytes ? "" : remarks.load});
    return keys;
  }
  const auto rounded = [](double number) { return analysis::shortest(std::round(number * 100) / 100); };
  if (business.describes_process()) keys.push_back({"tasksPerInstance", rounded(business.tasks_each())});
  if (business.process) {
    keys.push_back({"recordsPerInstance", rounded(business.process->records), "Counted from the BPMN process."});
    keys.push_back({"appendsPerInstance", rounded(business.process->appends)});
  }
  keys.push_back({"payload", size("0.5KiB"), business.payload_bytes ? "" : "Assumed. Use your own value."});
  return keys;
}

std::string resources_value(const Resources& resources) {
  const std::string cpu = resources.cpu > 0 ? fmt::format("cpu: {:g}, ", resources.cpu) : "";
  return fmt::format("{{{0}memory: {1}, requests: {{{0}memory: {1}}}}}", cpu, size_value(resources.memory_bytes));
}

// Clouds charge for traffic between zones, which consumers avoid if they read from a replica in their own.
bool reads_nearby(const Design& design) { return !design.site.is_own && design.site.zones() > 1 && design.copies > 1; }

std::vector<FileKey> cluster_keys(const Needs& needs, const Design& design, const Remarks& remarks) {
  std::vector<FileKey> keys{{"profile", needs.profile, remarks.profile}, {"nodePool", "brokers"}, {"brokers", std::to_string(design.brokers), remarks.brokers}};
  const Product& product = product_of(needs);
  if (design.partitions > 1 || !product.is_one_group) keys.push_back({"partitions", std::to_string(design.partitions), remarks.partitions});
  keys.push_back({"replication", std::to_string(design.copies), remarks.copies});
  if (product.in_sync)
    keys.push_back({"inSync", in_sync_value(design),
                    std::string("min.insync.replicas") + (design.site.regions.size() > 1 ? "; set both socket buffers to -1" : "") +
                        (reads_nearby(design) ? "; set replica.selector.class and client.rack" : "")});
  if (const std::vector<Site::Region>& sites = design.site.regions; has_leading_region(needs, design.site))
    keys.push_back(
        {"placement",
         fmt::format("{{zoneAware: [{{zone: {0}, replicas: {3}, priority: 1000}}, {{zone: {1}, replicas: {4}, priority: 500}}, {{zone: {2}, "
                     "replicas: {5}, priority: 10}}]}}",
                     sites[0].name, sites[1].name, sites[2].name, share_of_region(design.copies, 0), share_of_region(design.copies, 1),
                     share_of_region(design.copies, 2))});
  else if (!product.zone_setting.empty())
    keys.push_back({"placement", "across-zones", design.brokers > design.copies ? "In " + product.words.name + ", " + product.zone_setting + '.' : ""});
  if (design.installation != nullptr && design.site.regions.size() > 1)
    keys.push_back(
        {"raft", fmt::format("{{snapshotTimeout: {}}}", duration_value(snapshot_timeout_across_regions)), "Camunda's setting for several regions."});
  else if (design.site.election_timeout > 0s)
    keys.push_back({"raft", fmt::format("{{electionTimeout: {}}}", duration_value(design.site.election_timeout)), "Long enough for the round trips."});
  if (const ClientPlan plan = client_plan(needs, design.site.regions.size()); !plan.value.empty())
    keys.push_back({"client", plan.value, "Set this for every client."});
  if (needs.log_retention) keys.push_back({"footprint", fmt::format("{{retention: {}}}", duration_value(*needs.log_retention))});
  if (design.state_bytes > 0) keys.push_back({"state", size_value(design.state_bytes), "The state of the running instances in one partition."});
  if (design.resources.memory_bytes > 0) keys.push_back({"resources", resources_value(design.resources)});
  keys.push_back({.name = "load", .below = load_keys(needs, remarks)});
  return keys;
}

// They belong below `operations`.
std::vector<FileKey> downtime_keys(const Business& business) {
  if (!business.downtime_cost) return {};
  std::vector<FileKey> keys{{"downtimeCost", cost::decimal(business.downtime_cost->micros, 0) + ' ' + business.downtime_cost->currency + "/h"}};
  if (const std::optional<failure::Shift> hours = read_hours(business.business_hours)) keys.push_back({"businessHours", hours_text(*hours)});
  if (business.has_maintenance_window) keys.push_back({"maintenanceWindow", "true"});
  return keys;
}

// The scenario that the user gave, with the settings of the design.
std::string changed(const Needs& needs, const Offer& offer, const Design& design, const Remarks& remarks) {
  const Start& start = needs.start.value();
  std::vector<Setting> settings = all_settings_of(needs, design);
  settings.insert(settings.end(), start.paths.begin(), start.paths.end());
  if (start.load) settings.push_back(*start.load);
  for (const FileKey& key : downtime_keys(needs.business)) settings.push_back({"operations." + key.name, key.value});
  if (needs.log_retention) settings.push_back({start.cluster + ".footprint.retention", duration_value(*needs.log_retention)});
  if (design.local_retention > 0s)
    settings.insert(settings.end(),
                    {{start.cluster + ".inSync.tiered", "true"}, {start.cluster + ".inSync.localRetention", duration_value(design.local_retention)}});
  if (!start.currency.empty() && offer.currency != start.currency) settings.push_back({"costs.convertTo", offer.currency});
  if (design.replications > 0) settings.push_back({"simulation.replications", std::to_string(design.replications)});
  std::vector<std::string> lines;
  for (const Expectation& line : written_lines(needs, offer)) lines.push_back(line.text);
  if (!lines.empty()) settings.push_back({"expect", fmt::format("- {}", fmt::join(lines, "\n- "))});
  Page page;
  for (const std::string& line : remarks.head) page.remark(line);
  auto text = rewritten(start.text, start.file, settings, page.take());
  SIM_CHECK(text.has_value(), "a scenario that was read can be changed");
  return std::move(*text);
}

Duration backup_interval_of(const Needs& needs, const Design& design) {
  return design.backup_every > 0s ? design.backup_every : needs.longest_backup_interval();
}

// A mistake of Friday evening can be undone on Monday.
std::int64_t backups_to_keep(Duration every) {
  constexpr Duration long_weekend = 72h;
  constexpr std::int64_t fewest = 7, most = 10'000;  // The second is the limit of the key.
  return std::clamp<std::int64_t>((long_weekend + every - 1ns) / every + 1, fewest, most);
}

std::string backup_value(const Needs& needs, const Design& design) {
  return fmt::format("{{every: {}{}}}", duration_value(backup_interval_of(needs, design)),
                     design.site.fallback == Site::Fallback::local_backups ? ", place: same-region" : "");
}

const char* remark_on(const Expectation& line, const Remarks& remarks) {
  namespace named = analysis::named;
  if (is_on_clients_rto(line.metric)) return "The RTO also applies to clients.";
  const std::array<std::pair<std::string_view, const char*>, 12> all{
      {{named::regions_outside, "Data stays in the area that operations.dataIn names."},
       {named::uptime_all, "Every partition accepts writes."},
       {named::demand_met, remarks.uptime.c_str()},
       {named::cost_month, remarks.budget.c_str()},
       {named::requests_succeeded, "The promise also applies to requests."},
       {named::recommended_size, "The machines have the size that the vendor recommends."},
       {named::cpu_baseline, "No machine is burstable. Assumed."},
       {named::rebuild, "A broker with a new disk must copy its log in this time."},
       {named::rto, "After the permanent loss of any one zone or region."},
       {zone_outage_metric, "Until clients are served again. Assumed."},
       {named::rpo, "The most data that such a failure may lose."},
       {named::backup_interval, "Replicas do not undo a mistake."}}};
  const auto found = std::find_if(all.begin(), all.end(), [&](const auto& one) { return one.first == line.metric; });
  return found == all.end() ? "" : found->second;
}

std::vector<FileKey> operation_keys(const Needs& needs, const Design& design, const Remarks& remarks) {
  using enum Site::Fallback;
  const Site& site = design.site;
  std::vector<FileKey> keys{{"platform", needs.has_pods() ? "kubernetes" : Enum<Platform>::word(needs.runs_on())}};
  if (needs.runs_on() == Platform::openshift) keys.push_back({"reserved", "{cpu: 1, memory: 3Gi}", "Reserved for OpenShift on each node. Assumed."});
  if (!needs.coverage.empty()) keys.push_back({"coverage", needs.coverage});
  if (design.installation != nullptr && design.copies > 2) keys.push_back({"maxUnavailable", "1", "The disruption budget."});
  keys.push_back({"backup", backup_value(needs, design), remarks.backup});
  if (site.fails_over())
    keys.push_back({"failover", "{}"});
  else if (site.has_standby())
    keys.push_back({"standby", site.fallback == hot_standby ? "{kind: hot}" : "{kind: warm}"});
  else if (site.fallback == cold_standby)
    keys.push_back({"standby", "{}"});
  if (!site.fallback_site.empty()) keys.push_back({"recoveryRegion", site.fallback_site});
  if (!needs.business.data_in.empty() && !site.is_own) keys.push_back({"dataIn", needs.business.data_in});
  append(keys, downtime_keys(needs.business));
  return keys;
}

std::vector<FileKey> cost_keys(const Needs& needs, const Offer& offer, const Design& design) {
  std::vector<FileKey> keys;
  if (offer.has_prices && (offer.is_own || offer.currency != "USD")) keys.push_back({"currency", offer.currency});
  if (!offer.has_managed_services && needs.has_pods()) keys.push_back({"kubernetesFee", "false"});
  if (needs.premises.disk_price)
    keys.push_back({"disks", fmt::format("{{{}: {{perGiB: {}}}}}", offer.disk, price_value(*needs.premises.disk_price))});
  keys.push_back({"backups", fmt::format("{{kept: {}}}", backups_to_keep(backup_interval_of(needs, design))),
                  "Undoing a mistake needs a backup from before it."});
  if (const double share = profile_of(needs).mean_per_s() / needs.load(); share < 0.99)
    keys.push_back({"traffic", fmt::format("{{meanLoad: {}%}}", std::ceil(100 * share)), "The load is not constant."});
  return keys;
}

}  // namespace

std::string FileKey::flow() const {
  if (!value.empty()) return value;
  std::vector<std::string> parts;
  parts.reserve(below.size());
  for (const FileKey& key : below) parts.push_back(key.name + ": " + key.flow());
  return fmt::format("{{{}}}", fmt::join(parts, ", "));
}

std::string commented_text(const std::vector<std::string>& head, const std::vector<FileKey>& sections) {
  Page page;
  for (const std::string& line : head) page.remark(line);
  for (const FileKey& section : sections) {
    page.line("");
    page.keys({section}, "");
  }
  return page.take();
}

std::string broker_zones_value(const Design& design) {
  const Site& site = design.site;
  if (std::cmp_less(design.brokers, site.zones())) return listed_zones_value(occupied_site(design));
  return site.regions.size() == 1 ? site.regions.front().name + "/*" : zones_value(site);
}

std::string in_sync_value(const Design& design) {
  const char* buffers = design.site.regions.size() > 1 ? ", receiveBuffer: 0B, sendBuffer: 0B" : "";
  const std::string tiered = design.local_retention > 0s ? ", tiered: true, localRetention: " + duration_value(design.local_retention) : "";
  return fmt::format("{{minReplicas: {}{}{}{}}}", design.copies > 2 ? 2 : 1, buffers, reads_nearby(design) ? ", followerFetching: true" : "", tiered);
}

std::string load_value(double per_s, double busy_hours) {
  return busy_hours < 24 ? fmt::format("{:.10g}/day", per_s * busy_hours * 3600) : rate_text(per_s);
}

std::string size_value(std::int64_t bytes) {
  for (const auto& [unit, shift] : {std::pair{"Gi", 30}, {"Mi", 20}, {"Ki", 10}})
    if (bytes > 0 && bytes % (std::int64_t{1} << shift) == 0) return std::to_string(bytes >> shift) + unit;
  return bytes > 0 && bytes % 1000 == 0 ? std::to_string(bytes / 1000) + "kB" : std::to_string(bytes) + 'B';
}

std::vector<Setting> all_settings_of(const Needs& needs, const Design& design) {
  const Start& start = needs.start.value();
  std::vector<Setting> settings = settings_of(start, design);
  if (design.installation == nullptr) return settings;
  const std::string pool = start.pool.substr(std::string_view("topology.nodePools.").size());
  InstallationKeys keys = keys_of(*design.installation, needs, design.site, pool);
  if (!keys.pools.empty() && start.other_pools.empty()) keys.cluster.push_back({"nodePool", pool});
  const auto add = [&](const std::string& section, const std::vector<FileKey>& all) {
    for (const FileKey& key : all) settings.push_back({section + '.' + key.name, key.flow()});
  };
  add("topology.nodePools", keys.pools);
  add(start.cluster, keys.cluster);
  add("management", keys.management);
  add("costs", keys.costs);
  return settings;
}

std::string scenario_text(const Needs& needs, const Offer& offer, const Design& design, const Remarks& remarks) {
  if (needs.start) return changed(needs, offer, design, remarks);
  const InstallationKeys more = design.installation == nullptr ? InstallationKeys{} : keys_of(*design.installation, needs, design.site, "brokers");
  Page page;
  for (const std::string& line : remarks.head) page.remark(line);
  page.line("apiVersion: nines/v1");
  page.line("kind: Scenario");
  page.line("metadata:");
  page.line("  name: " + name_part(product_of(needs).words.name) + '-' + offer.region);
  page.line("  question: \"Does this cluster sustain " + rate_text(needs.load()) + " all the time, and how available is it?\"");
  page.line("");
  write_topology(needs, offer, design, remarks, more, page);
  std::vector<FileKey> cluster = cluster_keys(needs, design, remarks), costs = cost_keys(needs, offer, design);
  append(cluster, more.cluster);
  append(costs, more.costs);
  page.section("cluster", cluster);
  page.section("management", more.management);
  page.section("operations", operation_keys(needs, design, remarks));
  page.section("costs", costs);
  if (design.replications > 0) {
    page.line(fmt::format("simulation: {{replications: {}}}", design.replications), "More runs give narrower intervals, but take longer.");
    page.line("");
  }
  page.line("expect:");
  for (const Expectation& line : written_lines(needs, offer)) {
    const bool is_on_peak = line.metric == analysis::named::throughput_healthy;
    page.line("  - " + line.text, is_on_peak ? "The peak of " + load_amount(needs.peak(), needs) + ", with a margin." : remark_on(line, remarks));
  }
  return page.take();
}

}  // namespace nines::scenarios
