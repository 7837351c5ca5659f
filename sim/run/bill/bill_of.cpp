#include "sim/run/bill/bill_of.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "models/cost/staff.hpp"
#include "scenarios/reader/catalog/places.hpp"
#include "scenarios/reader/schema/backup.hpp"
#include "scenarios/reader/schema/kafka/topics.hpp"
#include "scenarios/reader/schema/writes.hpp"
#include "scenarios/reader/text/decode.hpp"
#include "sim/run/bill/bill_of_draft.hpp"

namespace nines::scenarios::billing {
namespace {

// A misspelt name is an error. Any other region may exist, and only lacks prices.
void check_regions(Draft& draft) {
  for (const std::string& region : draft.regions()) {
    const auto unknown = unknown_region(draft.book, region);
    if (!unknown) continue;
    if (unknown->is_misspelt)
      draft.error("topology.regions." + region + ".name", unknown->text);
    else
      draft.note('T' + unknown->text.substr(1) + (unknown->meant.empty() ? "." : ""));
  }
}

const Backup* backup(const Draft& draft) {
  return draft.scenario.operations && draft.scenario.operations->backup ? &*draft.scenario.operations->backup : nullptr;
}

void add_backups(Draft& draft) {
  if (!draft.costs.backups && backup(draft) == nullptr) return;
  const BackupCosts backups = draft.costs.backups.value_or(BackupCosts{});
  const Backup* taken = backup(draft);
  double bytes = 0, copied = 0;  // Of the oldest backup, and of each later one. They differ if backups are incremental.
  for (const Cluster& cluster : draft.scenario.clusters) {
    bytes += backup_bytes(draft.scenario, cluster);
    copied += taken != nullptr ? copied_bytes(draft.scenario, cluster, taken->every) : backup_bytes(draft.scenario, cluster);
  }
  if (backups.bytes) bytes = copied = static_cast<double>(*backups.bytes);
  const std::string what = fmt::format("object storage, {} {}backup{}", backups.kept, copied < bytes ? "incremental " : "", backups.kept == 1 ? "" : "s");
  draft.buy("costs.backups.size", Category::storage, "object-storage", what,
            draft.measured("costs.backups.size", (bytes - copied + copied * backups.kept) / bytes_per_gib));
  const Quantity requests = draft.measured("costs.backups.requests", backups.requests_per_month / 1000);
  if (requests.millionths > 0) draft.buy("costs.backups.requests", Category::storage, "object-storage-put", "object storage, writes", requests);
  if (taken == nullptr) return;
  double history = 0, new_history_per_s = 0;
  for (const Cluster& cluster : draft.scenario.clusters) {
    if (!cluster.history) continue;
    history += cluster.history->bytes + cluster.history->reports_bytes;
    new_history_per_s += cluster.history->bytes_per_s * std::min(draft.costs.traffic.mean_load, cluster.load.busy_hours / 24);
  }
  if (history > 0)
    draft.buy("operations.backup", Category::storage, "object-storage", "object storage, incremental backups of the history",
              draft.measured("operations.backup", history / bytes_per_gib));
  if (taken->place == Backup::Place::another_region || has_standby(draft, Standby::Kind::warm))
    send_backups(draft, copied / seconds(taken->every) + new_history_per_s);
}

// The object storage has one copy of each closed segment. A mirrored cluster has its own.
void add_tiered_storage(Draft& draft) {
  double bytes = 0;
  for (const Cluster& cluster : draft.scenario.clusters) bytes += (is_mirrored(draft, cluster) ? 2 : 1) * tiered_bytes(cluster);
  if (bytes <= 0) return;
  constexpr const char* path = "cluster.inSync.tiered";
  draft.buy(path, Category::storage, "object-storage", "object storage, tiered log", draft.measured(path, bytes * draft.costs.traffic.mean_load / bytes_per_gib));
}

void add_platform(Draft& draft) {
  const auto count = static_cast<std::int64_t>(draft.regions().size()) + (needs_standby_machines(draft) ? 1 : 0);
  if (runs_on_kubernetes(draft.scenario) && draft.costs.kubernetes_fee) {
    if (cost::find_service(draft.book, "kubernetes", draft.regions().front(), cost::Reach::nearest) != nullptr)
      draft.buy("operations.platform", Category::platform, "kubernetes", "managed Kubernetes control plane, one per region", whole(count));
    else
      draft.note("The price catalogue '" + draft.book.name + "' has no managed Kubernetes, so the cost excludes its control plane.");
  }
  for (const ServiceCount& service : draft.costs.services)
    draft.buy("costs.services." + service.name, Category::platform, service.name, service.name, service.count);
  // Scenarios without a recovery region count the services of their standby themselves.
  if (!needs_standby_machines(draft) || draft.scenario.operations.value_or(Operations{}).recovery_region.empty()) return;
  std::vector<cost::Item>& items = draft.priced.bill.items;
  const std::size_t first = items.size();
  for (const ServiceCount& service : draft.costs.services)
    draft.buy("costs.services." + service.name, Category::platform, service.name, service.name + ", for the standby", service.count);
  for (std::size_t i = first; i < items.size(); ++i) items[i].purpose = "standby";
}

void add_people(Draft& draft) {
  if (!draft.costs.staff) return;
  const StaffCosts& staff = *draft.costs.staff;
  if (!draft.book.staff && (!staff.engineers || !staff.per_year))
    return draft.error("costs.staff", "the price catalogue '" + draft.book.name + "' has no salaries; give 'engineers' and 'salary'");
  cost::Source given = own_source();
  if (draft.book.staff) given = draft.source(draft.book.staff->source);
  const Operations operations = draft.scenario.operations.value_or(Operations{});
  cost::Effort effort{
      .platform = operations.platform, .coverage = operations.coverage, .regions = static_cast<int>(draft.regions().size()), .on_call_share = staff.on_call_share};
  effort.stateful_systems = has_secondary_storage(draft) ? 1 : 0;
  const std::vector<cost::Work> work = staff.engineers ? std::vector<cost::Work>{{"engineers", *staff.engineers}} : cost::engineers(*draft.book.staff, effort);
  if (auto added = cost::add_staff(draft.priced.bill, staff.per_year ? *staff.per_year : draft.money(draft.book.staff->per_engineer_year), work, given); !added)
    draft.error("costs.staff.salary", added.error().front().what);
}

void add_licence(Draft& draft) {
  if (!draft.costs.licence) return;
  draft.put("costs.licence", {.category = Category::licence,
                              .what = "licence",
                              .quantity = whole(1),
                              .unit = draft.costs.licence->months == 1 ? "month" : "year",
                              .unit_price = draft.costs.licence->money,
                              .months = draft.costs.licence->months,
                              .source = own_source()});
}

void add_downtime(Draft& draft, std::optional<double> down) {
  if (!down || !draft.scenario.operations || !draft.scenario.operations->downtime_cost_per_h) return;
  draft.put("operations.downtimeCost", {.category = Category::downtime,
                                        .what = "expected downtime",
                                        .quantity = draft.measured("operations.downtimeCost", *down * cost::hours_per_month),
                                        .unit = cost::name(cost::Unit::hour),
                                        .unit_price = *draft.scenario.operations->downtime_cost_per_h,
                                        .source = own_source()});
}

// Adds one note for each region whose prices are used for other regions.
void add_borrowed(Draft& draft) {
  std::map<std::string, std::vector<std::string>> lent;
  for (const Item& item : draft.priced.bill.items) {
    if (item.borrowed_from.empty()) continue;
    draft.priced.approximate = true;
    const std::string name = item.category == Category::traffic ? "traffic" : item.product;
    auto& names = lent[item.borrowed_from];
    if (std::find(names.begin(), names.end(), name) == names.end()) names.push_back(name);
  }
  for (const auto& [region, names] : lent) {
    std::string all;
    for (const std::string& name : names) all.append(all.empty() ? "" : ", ").append(name);
    draft.priced.borrowed.push_back(std::string("Prices of ").append(region).append(" replace missing ones: ").append(all) + '.');
    draft.note(draft.priced.borrowed.back());
  }
}

void add_notes(Draft& draft, std::optional<double> down) {
  add_borrowed(draft);
  add_compression(draft);
  const auto without = [&](const char* what, const char* hint) {
    draft.priced.left_out.emplace_back(what);
    draft.note(std::string("Not on the bill: ") + what + ". " + hint);
  };
  if (!draft.scenario.operations) draft.note("The scenario names no platform, so the cost assumes Kubernetes with one volume per broker.");
  if (draft.costs.services.empty()) without("cloud services (such as load balancers)", "List them under costs.services.");
  const auto can_export = [](const Cluster& cluster) { return cluster.costs.service.exported > 0 || !cluster.support.storages.empty(); };
  if (!has_secondary_storage(draft) && std::any_of(draft.scenario.clusters.begin(), draft.scenario.clusters.end(), can_export))
    without("secondary storage", "Describe it under costs.secondaryStorage.");
  if (!draft.costs.staff) without("staff", "Set 'costs.staff: {}' for a rough estimate.");
  if (!draft.costs.licence) without("licences", "Add them under costs.licence.");
  if (down && (!draft.scenario.operations || !draft.scenario.operations->downtime_cost_per_h))
    without("downtime", "Set its cost per hour in operations.downtimeCost.");
  if (!has_log(draft)) without("replication traffic", "The scenario has no load.");
}

Result<Priced> finished(Draft draft, std::optional<double> down) {
  check_regions(draft);
  if (!draft.errors.empty()) return fail(std::move(draft.errors));
  add_pools_and_storage(draft);
  add_backups(draft);
  if (has_standby(draft, Standby::Kind::hot)) send_log_to_standby(draft);
  add_standby_machines(draft);
  add_mirror_workers(draft);
  add_tiered_storage(draft);
  add_log_traffic(draft);
  add_platform(draft);
  add_transit_gateways(draft);
  add_people(draft);
  add_licence(draft);
  add_downtime(draft, down);
  if (!draft.errors.empty()) return fail(std::move(draft.errors));
  if (auto sum = cost::total(draft.priced.bill); !sum) return fail(draft.scenario.place_of("costs"), sum.error().front().what);
  add_notes(draft, down);
  for (const cost::Gap& gap : draft.priced.bill.gaps) draft.priced.missing.push_back(gap.what);
  return std::move(draft.priced);
}

}  // namespace
}  // namespace nines::scenarios::billing

namespace nines::scenarios {

Result<Priced> bill_of(const Scenario& scenario, std::optional<double> down) {
  if (!scenario.prices)
    return fail(scenario.place_of("catalogs.prices"),
                "no price catalogue is chosen; set 'catalogs: {prices: aws}', or choose another one from 'nines list prices'");
  return billing::finished(billing::Draft(scenario), down);
}

std::vector<std::string> unbilled_items(const Priced& own, const Priced& rival) {
  std::vector<std::string> items = own.left_out;
  std::erase_if(items, [&](const std::string& item) { return std::ranges::count(rival.left_out, item) > 0; });
  return items;
}

}  // namespace nines::scenarios
