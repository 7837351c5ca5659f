#include "sim/commands/advise/installation.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <span>
#include <utility>

#include <fmt/format.h>

#include "analysis/report/words.hpp"
#include "scenarios/reader/catalog/hardware.hpp"
#include "scenarios/reader/catalog/product.hpp"
#include "scenarios/reader/schema/history.hpp"
#include "scenarios/reader/translate/storage_of.hpp"
#include "scenarios/reader/translate/support.hpp"
#include "sim/commands/advise/plan/growth.hpp"

namespace nines::scenarios {
namespace {

constexpr double gibibyte = 0x1p30;

// A node of Elasticsearch has a GiB of memory for so many GiB of disk. It is an assumption between the 32 of Camunda's load tests and the 160 of
// Elastic's warm tier.
constexpr double disk_per_memory = 50;
constexpr int least_store_gib = 4, least_database_gib = 8;  // The second is that of Camunda's load tests.
constexpr int store_disk_step = 16, least_store_disk = 32;
constexpr double most_disk_bytes = 16'384 * gibibyte;
constexpr int least_store_nodes = 3, most_store_nodes = 300, most_managed_vcpus = 64;
constexpr double effort_of_a_node = 0.01;  // At about the same price, fewer nodes are better.

int disk_gib_for(double bytes) {
  return static_cast<int>(std::clamp(store_disk_step * std::ceil(bytes / gibibyte / store_disk_step), 1.0 * least_store_disk, 1e6));
}

// A cluster in two regions has a complete storage in each of them.
int storage_copies(const Site& site) { return site.regions.size() == 2 ? 2 : 1; }

bool is_listed(const std::vector<std::string>& storages, StorageKind kind) {
  return std::find(storages.begin(), storages.end(), Enum<StorageKind>::word(kind)) != storages.end();
}

bool is_sold_managed(StorageKind kind, const Offer& offer) {
  return offer.has_managed_services && (kind == StorageKind::rdbms || (kind == StorageKind::opensearch && offer.cloud == "aws"));
}

// The zone of each node, as the scenario deals them: over the regions first.
std::vector<std::size_t> zones_of_nodes(const Site& site, int nodes) {
  std::vector<std::size_t> zones;
  const std::size_t regions = site.regions.size();
  for (std::size_t n = 0; n < static_cast<std::size_t>(nodes); ++n)
    zones.push_back(n % regions + regions * (n / regions % site.regions[n % regions].zones.size()));
  return zones;
}

// Each region is a Kubernetes cluster of its own, which its pods cannot leave. The nodes take the regions in turn.
std::vector<Packing> packings_by_region(const Packing& whole, std::size_t regions) {
  std::vector<Packing> parts(regions, {.room = whole.room, .zone_of = {}});
  for (std::size_t node = 0; node < whole.zone_of.size(); ++node) parts[node % regions].zone_of.push_back(whole.zone_of[node]);
  for (const Packing::Pod& pod : whole.pods) parts[pod.node % regions].pods.push_back({pod.request, pod.kind, pod.node / regions});
  return parts;
}

// Whether the pods fit in any order of scheduling, also without the largest of several zones.
bool fits_in_any_order(const Packing& packing) {
  const std::vector<std::size_t>& zones = packing.zone_of;
  const auto in_largest = std::ranges::count(zones, zones.front());
  const auto left = in_largest == std::ssize(zones) ? in_largest : std::ssize(zones) - in_largest;
  return left >= nodes_for_any_order(packing);
}

// Whether the scheduler can place the pods, in each region by itself.
bool all_fit(const Packing& packing, const Site& site) {
  const auto has_room = [](const Packing& one) { return !first_unplaced(one); };
  return has_room(packing) && std::ranges::all_of(packings_by_region(packing, site.regions.size()), has_room);
}

bool issues_tokens(std::string_view name) { return name == "identityProvider" || name == "managementProvider"; }

}  // namespace

// What one complete store must do.
struct InstallationSizer::Demand {
  StorageKind kind = StorageKind::elasticsearch;
  double cores = 0, iops = 0;  // Cores of speed 1.
  double data_bytes = 0;
  double restore_s = 0;  // The most that a restore may take; 0: any time.
  double reserve = 1;    // A factor on the disks.

  bool is_relational() const { return kind == StorageKind::rdbms; }
  // Every server of a relational database has all data and takes all writes. Nodes of Elasticsearch share two copies.
  double share(int nodes) const { return is_relational() ? 1 : 1.0 / nodes; }
  double disk_bytes(int nodes) const { return reserve * history_disk_bytes(data_bytes, is_relational() ? 1 : std::min(2, nodes)) * share(nodes); }
  int memory_gib(int nodes) const {
    return is_relational() ? least_database_gib
                           : std::max(least_store_gib, static_cast<int>(std::ceil(disk_gib_for(disk_bytes(nodes) / reserve) / disk_per_memory)));
  }
  Store store(Hosting hosting, int nodes, double vcpus) const {
    return {kind, hosting, nodes, vcpus, memory_gib(nodes), disk_gib_for(disk_bytes(nodes)), {}, data_bytes};
  }
};

Site pool_site(Site site, int nodes) {
  if (site.has_small_third) site.regions.pop_back();
  site.has_small_third = false;
  site.regions.resize(std::min(site.regions.size(), static_cast<std::size_t>(nodes)));
  const std::size_t regions = site.regions.size();
  for (std::size_t r = 0; r < regions; ++r) {
    std::vector<std::string>& zones = site.regions[r].zones;
    zones.resize(std::min(zones.size(), (static_cast<std::size_t>(nodes) + regions - 1 - r) / regions));
  }
  return site;
}

Site first_region_of(Site site) {
  site.regions.resize(1);
  site.has_small_third = false;
  return site;
}

bool has_leading_region(const Needs& needs, const Site& site) {
  const Product& product = product_of(needs);
  const bool has_priorities = !product.chart.empty() && product.zone_aware_since.empty();
  return site.has_small_third || (site.regions.size() == 3 && has_priorities && !needs.start);
}

int share_of_region(int count, int region) { return (count + 2 - region) / 3; }

bool may_choose_storage(const Needs& needs, const VendorSupport& support) {
  const bool is_given = needs.business.storage || (needs.start && needs.start->has_components);
  return needs.business.covers_whole() && !is_given && is_listed(support.storages, StorageKind::rdbms);
}

StorageKind storage_for(const Needs& needs, const VendorSupport& support, const Site& site) {
  if (needs.business.storage) return *needs.business.storage;
  const std::size_t regions = site.regions.size();
  const RegionUse with_database{.regions = regions, .storage = "rdbms", .has_optimize = needs.business.has("optimize")};
  const auto is_about_storage = [](const Excess& excess) { return excess.subject == "storage" || excess.subject == "optimize"; };
  const bool is_preferred = needs.prefers_database && std::ranges::none_of(excesses_of(needs.profile, support, with_database), is_about_storage);
  return (is_preferred || regions > 2) && is_listed(support.storages, StorageKind::rdbms) ? StorageKind::rdbms : StorageKind::elasticsearch;
}

Result<void> check_business(const Needs& needs, const Offer& offer, const ProfileEntry& profile) {
  const Business& business = needs.business;
  const bool counts_tasks = (business.load && business.load->counts_tasks) || (business.peak && business.peak->counts_tasks);
  if (profile.support.storages.empty() && (business.covers_whole() || business.runs_for || business.running || counts_tasks))
    return fail(Place{}, "tasks, running instances, history and the whole installation are sized only for Camunda, not for " + needs.profile);
  if (business.brokers_only && business.covers_whole())
    return fail(Place{}, "--brokers-only contradicts the options that size the whole installation, such as --whole, --tasks and --retention");
  if (is_camunda(needs) && ((business.load && business.load->counts_bytes) || (business.peak && business.peak->counts_bytes)))
    return fail(Place{}, "the load of " + needs.profile + " counts process instances, not bytes. Use a rate such as 200/s");
  if (business.tasks && business.process) return fail(Place{}, "--bpmn already counts the tasks, so leave out --tasks");
  if (business.runs_for && business.running) return fail(Place{}, "--running is derived from --duration, so use only one of them");
  if (business.optimize_retention && !business.has("optimize")) return fail(Place{}, "--optimize-retention needs --with optimize");
  if (business.storage && !is_listed(profile.support.storages, *business.storage))
    return fail(Place{}, fmt::format("the release {} supports only {} as its storage", needs.profile, analysis::listed(profile.support.storages)));
  if (business.hosting == Hosting::managed && !is_sold_managed(business.storage.value_or(StorageKind::elasticsearch), offer))
    return fail(Place{},
                "prices for managed storage are known only for --storage rdbms on AWS, Azure and Google, and for --storage opensearch on AWS");
  if (!offer.is_own && (needs.runs_on() == Platform::bare_metal))
    return fail(Place{}, "--platform bare-metal needs your own data centres and machines. Use --sites and --machines, or a requirements file");
  if (business.busiest_day && business.load && *business.busiest_day < 0.999 * profile_of(needs).per_day)
    return fail(Place{}, fmt::format("--busiest-day is less than the {} instances of a normal day", analysis::said(profile_of(needs).per_day)));
  return {};
}

InstallationSizer::InstallationSizer(const Needs& needs, const Offer& offer, const Catalogs& catalogs, const Scenario& scenario)
    : needs_(needs), offer_(offer), catalogs_(catalogs), scenario_(scenario), cluster_(scenario.clusters[needs.start ? needs.start->index : 0]) {}

InstallationSizer::Demand InstallationSizer::demand_on(StorageKind kind, bool serves_operate, bool serves_optimize) const {
  constexpr double rounding = 1.01;  // The storage must not miss the capacity by a hair.
  Cluster cluster = cluster_;
  cluster.storage = {.is_relational = kind == StorageKind::rdbms, .serves_optimize = serves_optimize};
  const double records_per_s = rounding * needs_.least_capacity() * cluster.load.appends_per_instance * cluster.costs.service.exported;
  const Business& business = needs_.business;
  const double per_day = profile_of(needs_).per_day;
  const double running = running_instances(business, profile_of(needs_));
  return {.kind = kind,
          .cores = records_per_s * storage_cpu_s(cluster),
          .iops = records_per_s * storage_operations(cluster.storage),
          .data_bytes = (serves_operate ? operate_bytes(cluster.load, per_day, business.kept(), running) : 0) +
                        (serves_optimize ? optimize_bytes(cluster.load, per_day, business.kept_in_optimize()) : 0),
          .reserve = disk_reserve(needs_)};
}

double InstallationSizer::largest_disk(const std::string& machine) const {
  for (const Premises::Machine& own : needs_.premises.machines)
    if (own.machine.type.name == machine && own.disk_bytes > 0) return static_cast<double>(own.disk_bytes);
  return most_disk_bytes;
}

// The default type, unless a cheaper one is fast enough.
DiskType InstallationSizer::cheapest_disk(int gib, double iops, double bytes_per_s) const {
  const auto price = [&](const std::string& type) { return price_of_disk(offer_, type, gib).value_or(std::numeric_limits<double>::infinity()); };
  const auto usual = std::ranges::find(catalogs_.disks, offer_.disk, &DiskType::name);
  DiskType best = usual == catalogs_.disks.end() ? DiskType{} : *usual;
  best.name = offer_.disk;  // A scenario may define its own type.
  for (const DiskType& type : catalogs_.disks) {
    if (price(type.name) >= price(best.name)) continue;
    const DiskLimits limits = limits_of(type, std::int64_t{gib} << 30);
    if (limits.iops >= iops && limits.bytes_per_s >= bytes_per_s && supports_iops(cluster_.support, limits.iops)) best = type;
  }
  return best;
}

// The cheapest machines and disks that do it. If none do, those that come closest.
Store InstallationSizer::own_store(const Demand& demand, const Site& site) const {
  Store best;
  std::pair<double, double> least{std::numeric_limits<double>::infinity(), 0};  // How far it falls short, and its price.
  for (std::size_t m = 0; m < offer_.machines.size(); ++m) {
    const MachineType& machine = offer_.machines[m];
    const Processor processor(machine);
    const auto room_gib = static_cast<double>(room_on(machine, scenario_).memory_bytes) / gibibyte;
    for (int nodes = least_store_nodes; nodes <= (demand.is_relational() ? least_store_nodes : most_store_nodes); nodes += least_store_nodes) {
      Store store = demand.store(Hosting::own, nodes, machine.cores);
      const double restored_per_s = demand.restore_s > 0 ? demand.data_bytes * demand.share(nodes) / demand.restore_s : 0;
      const DiskType disk = cheapest_disk(store.disk_gib, demand.iops * demand.share(nodes), restored_per_s);
      const DiskLimits of_disk = limits_of(disk, std::int64_t{store.disk_gib} << 30);
      const double iops = lower_limit(of_disk.iops, machine.disk_iops);
      const double restore_s = demand.data_bytes * demand.share(nodes) / storage_copy_rate({.is_relational = demand.is_relational()}, of_disk.bytes_per_s);
      const double use = std::max({1.0, demand.cores * demand.share(nodes) / processor.work(processor.vcpus()),
                                   store.memory_gib / std::max(0.1, room_gib), iops > 0 ? demand.iops * demand.share(nodes) / iops : 0,
                                   store.disk_gib * gibibyte / largest_disk(machine.name), demand.restore_s > 0 ? restore_s / demand.restore_s : 0});
      store.machine = machine.name;
      store.disk = disk.name;
      const double each = offer_.prices[m] * (1 + effort_of_a_node * nodes) + price_of_disk(offer_, store.disk, store.disk_gib).value_or(0);
      if (const std::pair rank(use, nodes * each); rank < least) {
        least = rank;
        best = std::move(store);
      }
      if (use <= 1) break;
    }
  }
  best.nodes *= storage_copies(site);
  best.is_too_small = least.first > 1;
  return best;
}

// The cheapest servers that do it. A relational database has a standby in another zone. In three regions, both other regions have one too.
Store InstallationSizer::managed_store(const Demand& demand, const Site& site) const {
  // OpenSearch also comes with twice the memory, for a third more (AWS's r7i against m7i).
  constexpr std::array<std::pair<int, double>, 2> kinds{{{managed_gib_per_vcpu, 1}, {2 * managed_gib_per_vcpu, 1.32}}};
  const bool is_relational = demand.is_relational();
  const int most_nodes = is_relational ? least_store_nodes : most_store_nodes;
  Store best = demand.store(Hosting::managed, most_nodes, most_managed_vcpus);
  best.memory_gib = most_managed_vcpus * managed_gib_per_vcpu;
  double least = std::numeric_limits<double>::infinity();
  for (int nodes = least_store_nodes; nodes <= most_nodes; nodes += least_store_nodes) {
    const double restore_s = demand.data_bytes * demand.share(nodes) / storage_copy_rate({.is_relational = is_relational}, 0);
    if (demand.disk_bytes(nodes) > (is_relational ? 4 : 1) * most_disk_bytes || (demand.restore_s > 0 && restore_s > demand.restore_s)) continue;
    for (const auto& [gib_per_vcpu, factor] : std::span(kinds).first(is_relational ? 1 : 2))
      for (int vcpus = 2; vcpus <= most_managed_vcpus; vcpus *= 2) {
        const double price = nodes * vcpus * factor * (1 + effort_of_a_node * nodes);
        if (price >= least || vcpus * busy_vcpu_speed() < demand.cores * demand.share(nodes) || vcpus * gib_per_vcpu < demand.memory_gib(nodes))
          continue;
        least = price;
        best = demand.store(Hosting::managed, nodes, vcpus);
        best.memory_gib = vcpus * gib_per_vcpu;
      }
  }
  if (is_relational) best.nodes = site.regions.size() < 3 ? 2 : 4;
  best.nodes *= storage_copies(site);
  best.is_too_small = std::isinf(least);
  return best;
}

// The programs with the requests of the release's chart. Kubernetes moves a lost pod; elsewhere, and in several regions, a second process stands by.
Installation InstallationSizer::without_nodes(const Site& site, Hosting of_log_ins) const {
  Installation installation{.disk = cheapest_disk(boot_disk_gib, 0).name, .has_own_database = of_log_ins == Hosting::own, .is_in_cloud = offer_.has_managed_services};
  const ServiceCatalog* catalog = catalogs_.services_of(cluster_.profile.name);
  if (catalog == nullptr || (needs_.start && needs_.start->has_components)) return installation;
  installation.storage = Store{.kind = storage_for(needs_, cluster_.support, site)};
  const Business& business = needs_.business;
  const auto named = [&](std::string_view name) { return [name](const ComponentSpec& spec) { return spec.name == name; }; };
  installation.has_separate_identity = std::any_of(catalog->components.begin(), catalog->components.end(), named("database"));
  const bool has_management_apps = business.has("web-modeler") || business.has("console");
  const bool manages = has_management_apps || !installation.has_separate_identity;
  const auto is_wanted = [&](const ComponentSpec& spec) {
    if (spec.name == "secondaryStorage" || spec.runs == Runs::brokers || spec.optional || spec.request == Resources{}) return false;
    if (spec.name == "optimize") return business.has("optimize");
    if (spec.name == "webModeler" || spec.name == "console") return business.has(spec.name == "console" ? "console" : "web-modeler");
    if (spec.name == "database" || spec.name == "managementDatabase") return installation.has_own_database && spec.management == manages;
    if (spec.name == "identityProvider") return !manages;
    if (spec.name == "managementIdentity") return manages && (site.regions.size() == 1 || has_management_apps || business.has("optimize"));
    return !spec.management || manages;
  };
  const int copies = needs_.has_pods() && site.regions.size() == 1 ? 1 : 2;
  constexpr int database_servers = 2;  // One is a standby.
  for (const ComponentSpec& spec : catalog->components) {
    // Every request needs a token, and Kubernetes takes minutes to move the pod of a lost zone.
    const bool is_doubled =
        (issues_tokens(spec.name) && site.zones() > 1) || std::ranges::find(needs_.doubled_programs, spec.name) != needs_.doubled_programs.end();
    // These run in only one of several regions (camunda-docs of 8.9, dual-region.md, Management plane).
    const bool is_management_plane =
        spec.name == "optimize" || spec.name == "webModeler" || spec.name == "console" || spec.name == "managementIdentity";
    const bool is_in_one_region = site.regions.size() > 1 && is_management_plane;
    int least = spec.single || is_in_one_region ? 1 : is_doubled ? 2 : spec.stateless ? copies : database_servers;
    // Each region runs Connectors (camunda-docs of 8.10, multi-region-rdbms.md@0625473, Limitations).
    if (spec.name == "connectors" && !site.has_small_third) least = std::max(least, static_cast<int>(site.regions.size()));
    if (is_wanted(spec)) installation.programs.push_back({spec.name, std::max(least, spec.replicas), spec.request, spec.stateless});
  }
  return installation;
}

Packing InstallationSizer::packing_of(const Site& site, int nodes, const MachineType& machine, const std::vector<Program>& programs) const {
  using Kind = Packing::Pod::Kind;
  Packing packing{.room = room_on(machine, scenario_), .zone_of = zones_of_nodes(site, nodes)};
  for (const Program& program : programs)
    for (int r = 0; r < program.replicas; ++r)
      packing.pods.push_back({program.request, program.is_stateless && needs_.has_pods() ? Kind::movable : Kind::stateful, static_cast<std::size_t>(r % nodes)});
  return packing;
}

bool InstallationSizer::holds_programs(const Site& site, int nodes, const MachineType& machine, std::vector<Program> programs) const {
  const Packing packing = packing_of(site, nodes, machine, programs);
  if (first_unplaced(packing)) return false;
  if (!needs_.has_pods()) return true;
  if (!std::ranges::all_of(packings_by_region(packing, site.regions.size()), fits_in_any_order)) return false;
  // Keycloak's replicas must be in different zones. If one of three is lost, its replica has only one zone to go to, which may be the smallest.
  const auto keycloak = std::ranges::find_if(programs, issues_tokens, &Program::name);
  if (keycloak == programs.end() || site.regions.size() > 1 || site.zones() < 3) return true;
  keycloak->replicas = 1;
  return nodes / static_cast<int>(site.zones()) >= nodes_for_any_order(packing_of(site, nodes, machine, programs));
}

// A program that runs once needs a second zone in the first region.
int InstallationSizer::least_nodes_for_programs(const Site& site, const Installation& installation) const {
  const bool has_single = std::ranges::find(installation.programs, 1, &Program::replicas) != installation.programs.end();
  const bool needs_second_zone = has_single && needs_.has_pods() && site.regions.front().zones.size() > 1;
  return needs_second_zone ? static_cast<int>(pool_site(site, most_store_nodes).regions.size()) + 1 : 2;
}

// The cheapest nodes on which the programs fit, also without a zone.
void InstallationSizer::place_programs(const Site& site, Installation& installation) const {
  constexpr int most_nodes = 24;
  const int least_nodes = least_nodes_for_programs(site, installation);
  double least = std::numeric_limits<double>::infinity();
  installation.machine = offer_.machines.back().name;
  installation.nodes = most_nodes;
  for (std::size_t m = 0; m < offer_.machines.size(); ++m) {
    const MachineType& machine = offer_.machines[m];
    if (!cluster_.support.arm && is_arm(machine.name)) continue;
    for (int nodes = least_nodes; nodes <= most_nodes && nodes * offer_.prices[m] < least; ++nodes) {
      if (!holds_programs(pool_site(site, nodes), nodes, machine, installation.programs)) continue;
      least = nodes * offer_.prices[m];
      installation.machine = machine.name;
      installation.nodes = nodes;
    }
  }
}

double InstallationSizer::price_of(const std::string& machine) const {
  return offer_.prices.at(static_cast<std::size_t>(std::ranges::find(offer_.machines, machine, &MachineType::name) - offer_.machines.begin()));
}

// The storage keeps its number of nodes and its disks, and may get larger machines.
void InstallationSizer::join_storage_if_cheaper(const Site& site, Installation& installation) const {
  Store& store = installation.storage.value();
  if (store.machine.empty() || store.is_too_small || site.has_small_third || needs_.start) return;
  if (store.nodes < least_nodes_for_programs(site, installation)) return;
  const Demand demand = demand_on(store.kind, true, needs_.business.has("optimize") && store.kind != StorageKind::rdbms);
  const double share = demand.share(store.nodes / storage_copies(site));
  double least = store.nodes * price_of(store.machine) + installation.nodes * price_of(installation.machine);
  const int apart_vcpus = static_cast<int>(store.vcpus);
  for (std::size_t m = 0; m < offer_.machines.size(); ++m) {
    const MachineType& machine = offer_.machines[m];
    const bool is_slow = machine.disk_iops > 0 && machine.disk_iops < demand.iops * share;
    if (store.nodes * offer_.prices[m] >= least || machine.cores < apart_vcpus || is_slow) continue;
    if ((!cluster_.support.arm && is_arm(machine.name)) || store.disk_gib * gibibyte > largest_disk(machine.name)) continue;
    const double vcpus = std::max(1.0, std::ceil(demand.cores * share / Processor(machine).speed(machine.cores)));
    std::vector<Program> pods = installation.programs;
    pods.push_back({"secondaryStorage", store.nodes, {vcpus, std::int64_t{store.memory_gib} << 30}, false});
    if (!all_fit(packing_of(pool_site(site, store.nodes), store.nodes, machine, pods), site)) continue;
    least = store.nodes * offer_.prices[m];
    store.machine = machine.name;
    store.vcpus = vcpus;
    installation.has_programs_on_storage = true;
  }
  if (!installation.has_programs_on_storage) return;
  installation.machine.clear();
  installation.nodes = 0;
}

Installation InstallationSizer::with_stores(const Site& site, std::optional<Duration> restores_in) const {
  Installation installation = without_nodes(site, offer_.has_managed_services ? Hosting::managed : Hosting::own);
  if (!installation.storage) return installation;
  const StorageKind kind = installation.storage->kind;
  const bool has_optimize = needs_.business.has("optimize"), is_relational = kind == StorageKind::rdbms;
  Demand demand = demand_on(kind, true, has_optimize && !is_relational);
  demand.restore_s = seconds(restores_in.value_or(0s));
  const bool is_managed = is_sold_managed(kind, offer_) && needs_.business.hosting != Hosting::own;
  installation.storage = is_managed ? managed_store(demand, site) : own_store(demand, site);
  if (has_optimize && is_relational) installation.reports = own_store(demand_on(StorageKind::elasticsearch, false, true), first_region_of(site));
  return installation;
}

Installation InstallationSizer::on_own_nodes(const Site& site, std::optional<Duration> restores_in) const {
  Installation installation = with_stores(site, restores_in);
  if (!installation.storage) return installation;
  place_programs(site, installation);
  join_storage_if_cheaper(site, installation);
  return installation;
}

std::optional<Installation> InstallationSizer::with_programs_on_brokers(const Site& site) const {
  Installation installation = with_stores(site, {});
  return installation.storage ? std::optional(std::move(installation)) : std::nullopt;
}

Store InstallationSizer::shared_store(StorageKind kind, int nodes) const {
  const Demand demand = demand_on(kind, true, needs_.business.has("optimize") && kind != StorageKind::rdbms);
  double slowest = std::numeric_limits<double>::infinity();
  for (const MachineType& machine : offer_.machines) slowest = std::min(slowest, Processor(machine).speed(machine.cores));
  Store store = demand.store(Hosting::own, nodes, std::max(2.0, std::ceil(demand.cores * demand.share(nodes) / slowest)));
  store.disk = cheapest_disk(store.disk_gib, demand.iops * demand.share(nodes)).name;
  return store;
}

std::optional<Installation> InstallationSizer::on_one_machine(const Site& site) const {
  Installation installation = without_nodes(site, Hosting::own);
  if (!installation.storage || needs_.business.hosting == Hosting::managed) return std::nullopt;
  if (installation.storage->kind == StorageKind::rdbms && needs_.business.has("optimize")) return std::nullopt;  // It needs a second storage.
  for (Program& program : installation.programs) program.replicas = 1;
  installation.storage = shared_store(installation.storage->kind, 1);
  return installation;
}

std::optional<Installation> InstallationSizer::next_to_brokers(const Site& site, int brokers) const {
  Installation installation = with_stores(site, {});
  if (!installation.storage || installation.storage->hosting == Hosting::managed) return std::nullopt;
  const bool is_relational = installation.storage->kind == StorageKind::rdbms;
  const int nodes = is_relational ? least_store_nodes : brokers / storage_copies(site);
  if (nodes < least_store_nodes || nodes * storage_copies(site) > brokers) return std::nullopt;
  installation.storage = shared_store(installation.storage->kind, nodes);
  installation.storage->nodes *= storage_copies(site);
  return installation;
}

bool InstallationSizer::fits(const Design& design, const MachineType& machine) const {
  const Installation* all = design.installation.get();
  const bool is_shared = all != nullptr && all->has_programs_on_brokers();
  std::vector<Program> programs = is_shared ? all->programs : std::vector<Program>();
  double disk_gib = design.disk_gib;
  if (is_shared && all->shares_machines()) {
    const Store& store = all->storage.value();
    programs.push_back({"secondaryStorage", store.nodes, {store.vcpus, std::int64_t{store.memory_gib} << 30}, false});
    disk_gib += store.disk_gib;
  }
  Packing packing = packing_of(design.site, is_shared ? design.brokers : 1, machine, programs);
  const Resources broker{std::max(design.resources.cpu, cluster_.request.cpu), std::max(design.resources.memory_bytes, cluster_.request.memory_bytes)};
  for (std::size_t node = 0; node < packing.zone_of.size(); ++node) packing.pods.push_back({broker, Packing::Pod::Kind::broker, node});
  return disk_gib * gibibyte <= largest_disk(machine.name) && (is_shared ? all_fit(packing, design.site) : !first_unplaced(packing));
}

}  // namespace nines::scenarios
