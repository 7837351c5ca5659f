// Resolves the section `costs:`: looks up the price catalogue and the exchange rates, and checks the scenario's own costs.
#include <algorithm>
#include <utility>

#include "scenarios/reader/schema/resolve/resolve.hpp"

namespace nines::scenarios {

namespace {

constexpr const char* own_prices = "own-hardware";

// The first price that the scenario gives for the machines of a pool; null if there is none.
const cost::Money* own_price(const Scenario& scenario) {
  for (const NodePool& pool : scenario.topology.pools)
    if (pool.month) return &*pool.month;
  return nullptr;
}

void resolve_prices(const Document& document, const Catalogs& catalogs, Scenario& scenario, Context& context) {
  const auto& written = document.catalogs.prices;
  if (!written.ok) return;
  const std::string name = !written.given && own_price(scenario) != nullptr ? own_prices : *written;
  if (name != *written) context.explain_default("catalogs.prices", name, "the machines have prices of their own");
  scenario.catalogs.prices = name;
  if (name == "none") return;
  const auto found = std::find_if(catalogs.prices.begin(), catalogs.prices.end(), [&](const auto& book) { return book->name == name; });
  if (found != catalogs.prices.end()) {
    scenario.prices = *found;
    return;
  }
  context.error(written.place, "there is no price catalogue named '" + name + "'" + did_you_mean(name, catalogs.price_names(), context));
}

// The exchange rate between two currencies. `rates` start from the euro, so the result combines two of them.
std::optional<cost::Exchange> rate_of(const std::vector<cost::Exchange>& rates, const std::string& from, const std::string& to) {
  const auto per_euro = [&](const std::string& currency) -> const cost::Exchange* {
    const auto found = std::find_if(rates.begin(), rates.end(), [&](const cost::Exchange& rate) { return rate.to == currency; });
    return found == rates.end() ? nullptr : &*found;
  };
  const cost::Exchange *a = per_euro(from), *b = per_euro(to);
  if ((a == nullptr && from != "EUR") || (b == nullptr && to != "EUR") || (a == nullptr && b == nullptr)) return std::nullopt;
  const double worth = (b == nullptr ? 1 : cost::value_of(b->rate.millionths)) / (a == nullptr ? 1 : cost::value_of(a->rate.millionths));
  const cost::Exchange& older = a == nullptr   ? *b
                                : b == nullptr ? *a
                                               : std::min(*a, *b, [](const auto& x, const auto& y) { return x.date < y.date; });
  return cost::Exchange{from, to, {cost::to_millionths(worth).value_or(0)}, older.date, older.source};
}

// Adds the catalogue's exchange rate for each currency for which the scenario gives none.
void add_known_rates(const std::vector<cost::Exchange>& rates, Costs& costs) {
  const auto add = [&](const std::string& from) {
    if (from == costs.currency) return;
    if (std::any_of(costs.exchanges.begin(), costs.exchanges.end(), [&](const cost::Exchange& one) { return one.from == from; })) return;
    if (auto rate = rate_of(rates, from, costs.currency)) costs.exchanges.push_back(std::move(*rate));
  };
  add("EUR");
  for (const cost::Exchange& rate : rates) add(rate.to);
}

void resolve_exchange(const CostsDocument& written, const Catalogs& catalogs, Scenario& scenario, Context& context) {
  Costs& costs = scenario.costs;
  if (written.currency.ok) costs.currency = *written.currency;
  if (const cost::Money* own = own_price(scenario); costs.currency.empty() && own != nullptr && scenario.catalogs.prices == own_prices)
    costs.currency = own->currency;
  if (costs.currency.empty() && scenario.prices) costs.currency = scenario.prices->currency;
  for (const auto& one : written.exchange) {
    if (!one.rate.ok || !one.date.ok || !one.source.ok) continue;
    if (*one.rate == 0) context.error(one.rate.place, "an exchange rate must be above 0");
    if (*one.name == costs.currency) context.error(one.name.place, "the bill is in " + costs.currency + " already");
    if (costs.currency.empty()) context.error(one.name.place, "an exchange rate needs a target currency; set costs.currency");
    costs.exchanges.push_back({*one.name, costs.currency, {*one.rate}, *one.date, *one.source});
  }
  if (!costs.currency.empty()) add_known_rates(catalogs.rates, costs);
  if (!written.convert_to.ok || costs.currency.empty() || *written.convert_to == costs.currency || context.error_count() > 0) return;
  const std::string& wanted = *written.convert_to;
  const auto back = std::find_if(costs.exchanges.begin(), costs.exchanges.end(), [&](const cost::Exchange& one) { return one.from == wanted; });
  if (back == costs.exchanges.end()) {
    context.error(written.convert_to.place, "no exchange rate between " + costs.currency + " and " + wanted + " is known; give one: costs.exchange." +
                                                wanted + ": {rate: what 1 " + wanted + " is worth in " + costs.currency + ", date: ..., source: ...}");
    return;
  }
  const cost::Exchange there{costs.currency, wanted, {cost::to_millionths(1 / cost::value_of(back->rate.millionths)).value_or(0)}, back->date, back->source};
  std::vector<cost::Exchange> exchanges{there};
  for (const cost::Exchange& one : costs.exchanges) {
    if (one.from == wanted) continue;
    const double worth = cost::value_of(one.rate.millionths) * cost::value_of(there.rate.millionths);
    exchanges.push_back({one.from, wanted, {cost::to_millionths(worth).value_or(0)}, std::min(one.date, there.date), one.source});
  }
  costs.priced_in = std::exchange(costs.currency, wanted);
  costs.exchanges = std::move(exchanges);
}

void resolve_pool_costs(const CostsDocument& written, Scenario& scenario, Context& context) {
  std::vector<std::string> known;
  for (const auto& pool : scenario.topology.pools) known.push_back(pool.name);
  for (const auto& one : written.pools) {
    if (std::find(known.begin(), known.end(), *one.name) == known.end())
      context.error(one.name.place, "there is no node pool named '" + *one.name + "'" + did_you_mean(*one.name, known, context));
    scenario.costs.pools.push_back({*one.name, *one.purchase});
  }
}

void resolve_service_prices(const CostsDocument& written, Costs& costs, Context& context) {
  for (const OwnServicePriceDocument& own : written.service_prices) {
    if (std::ranges::count(costs.services, *own.name, &ServiceCount::name) == 0)
      context.warning(own.name.place, "'costs.servicePrices." + *own.name + "' has no effect: 'costs.services' does not count this service");
    else if (own.price.ok)
      costs.service_prices.push_back({*own.name, *own.price});
  }
}

void resolve_extras(const CostsDocument& written, Costs& costs) {
  if (written.secondary_storage) {
    const SecondaryStorageDocument& storage = *written.secondary_storage;
    costs.secondary_storage = SecondaryStorageCosts{.nodes = *storage.nodes,
                                                    .type = *storage.type,
                                                    .disk_type = *storage.disk.type,
                                                    .disk_bytes = *storage.disk.size,
                                                    .speed = {.iops = *storage.disk.iops, .bytes_per_s = *storage.disk.throughput},
                                                    .replicas = *storage.replicas};
  }
  if (written.backups) {
    costs.backups = BackupCosts{};
    if (written.backups->size.ok) costs.backups->bytes = *written.backups->size;
    if (written.backups->kept.ok) costs.backups->kept = *written.backups->kept;
    costs.backups->is_kept_given = written.backups->kept.given;
    if (written.backups->requests.ok) costs.backups->requests_per_month = *written.backups->requests;
  }
  if (written.licence.ok)
    costs.licence = LicenceCosts{.money = written.licence->money, .months = written.licence->per == "year" ? cost::months_per_year : 1};
}

void resolve_staff(const StaffDocument& written, Costs& costs, Context& context) {
  if (written.off.ok) return;
  costs.staff = StaffCosts{};
  if (written.engineers.ok) costs.staff->engineers = cost::Quantity{*written.engineers};
  if (written.salary.ok) {
    const bool by_year = written.salary->per == "year";
    const auto year = cost::times(written.salary->money, cost::whole(by_year ? 1 : cost::months_per_year));
    if (year)
      costs.staff->per_year = *year;
    else
      context.error(written.salary.place, "this salary is too large");
  }
  if (written.on_call_share.ok) costs.staff->on_call_share = {*cost::to_millionths(*written.on_call_share)};
}

}  // namespace

cost::Money converted(const Costs& costs, const cost::Money& money) {
  const auto rate = std::find_if(costs.exchanges.begin(), costs.exchanges.end(), [&](const cost::Exchange& one) { return one.from == money.currency; });
  if (costs.priced_in.empty() || rate == costs.exchanges.end()) return money;
  return cost::convert(money, *rate).value_or(money);
}

void resolve_costs(const Document& document, const Catalogs& catalogs, Scenario& scenario, Context& context) {
  resolve_prices(document, catalogs, scenario, context);
  const CostsDocument& written = document.costs;
  Costs& costs = scenario.costs;
  if (written.purchase.ok) costs.purchase = *written.purchase;
  if (written.kubernetes_fee.ok) costs.kubernetes_fee = *written.kubernetes_fee;
  if (written.interconnect.ok) costs.interconnect = *written.interconnect;
  resolve_exchange(written, catalogs, scenario, context);
  resolve_pool_costs(written, scenario, context);
  for (const auto& one : written.services)
    if (one.millionths.ok) costs.services.push_back({*one.name, {*one.millionths}});
  resolve_service_prices(written, costs, context);
  resolve_extras(written, costs);
  if (written.staff) resolve_staff(*written.staff, costs, context);
  const auto set = [](const Written<double>& from, std::optional<double>& to) {
    if (from.ok) to = *from;
  };
  set(written.traffic.log, costs.traffic.log);
  set(written.traffic.clients, costs.traffic.clients);
  set(written.traffic.exporter, costs.traffic.exporter);
  costs.traffic.snapshots = *written.traffic.snapshots;
  costs.traffic.internet = *written.traffic.internet;
  if (written.traffic.mean_load.ok) costs.traffic.mean_load = *written.traffic.mean_load;
  for (const OwnDiskPriceDocument& disk : written.disks) {
    const auto& pools = scenario.topology.pools;
    const bool is_used = std::any_of(pools.begin(), pools.end(), [&](const NodePool& pool) { return pool.disk.type == *disk.name; }) ||
                         (costs.secondary_storage && costs.secondary_storage->disk_type == *disk.name);
    if (!is_used) context.warning(disk.name.place, "'costs.disks." + *disk.name + "' has no effect: no disk has this type");
    if (disk.per_gib.ok) costs.disks.push_back({*disk.name, *disk.per_gib});
  }
}

}  // namespace nines::scenarios
