// The traffic on a bill: between zones, between regions and to the internet.
#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "models/cost/traffic.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/schema/writes.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "sim/run/bill/bill_of_draft.hpp"

namespace nines::scenarios::billing {
namespace {

constexpr const char* replication_flow = "replication";

ZoneId zone_of(const Draft& draft, const world::Replica& replica) {
  return draft.world.topology.nodes[draft.world.brokers[replica.broker.index()].node.index()].zone;
}

cost::Site site_of(const Draft& draft, ZoneId zone) {
  const topology::Zone& found = draft.world.topology.zones[zone.index()];
  return {draft.world.topology.regions[found.region.index()].name, found.name};
}

// Buys a service that is priced by the bytes that it carries.
void buy_traffic(Draft& draft, const char* path, const char* service, const std::string& what, const std::string& region, double bytes_per_s) {
  const cost::ServicePrice* row = cost::find_service(draft.book, service, region, cost::Reach::nearest);
  if (row == nullptr) return cost::add(draft.priced.bill, cost::Gap{Category::traffic, fmt::format("{} in {}", service, region)});
  const double a_month = bytes_per_s * 3600 * cost::hours_per_month / (row->per == cost::Unit::gib ? bytes_per_gib : 1e9);
  draft.buy_in(region, path, Category::traffic, service, what, draft.measured(path, a_month));
}

// Adds traffic to another region. Scenarios rarely name that region, so the first other region on the same continent is assumed.
void send_away(Draft& draft, const char* path, const char* what, double bytes_per_s) {
  const std::string home = draft.regions().front();
  const cost::Region* here = cost::find_region(draft.book, home);
  std::string there = draft.scenario.operations.value_or(Operations{}).recovery_region;
  const std::string named = there.empty() ? "another region" : there;
  for (const cost::Region& region : draft.book.regions)
    if (there.empty() && region.name != home && here != nullptr && region.continent == here->continent) there = region.name;
  const cost::TransferPrice* price = cost::find_transfer(draft.book, cost::Scope::cross_region, home, there, cost::Reach::nearest);
  if (price == nullptr) return cost::add(draft.priced.bill, cost::Gap{Category::traffic, fmt::format("traffic {} to {}", home, named)});
  const auto amount = cost::gigabytes_a_month(bytes_per_s * (price->per == cost::Unit::gib ? 1e9 / bytes_per_gib : 1));
  if (!amount) return draft.error(path, "this amount is too large to compute a price");
  draft.put(path, {.category = Category::traffic,
                   .what = fmt::format("{}, {} to {}", what, home, named),
                   .quantity = *amount,
                   .unit = cost::name(price->per),
                   .unit_price = draft.money(price->per_gb_out + price->per_gb_in),
                   .source = draft.source(price->source),
                   .borrowed_from = !price->from.empty() && price->from != home ? price->from : std::string(),
                   .purpose = what});
}

double load_of(const Cluster& cluster) { return log_bytes_per_s(cluster.load); }

// The share of one cluster in traffic that the scenario gives for all clusters together: by load or, if there is no load, by partitions.
double share_of(const Draft& draft, std::size_t cluster) {
  double loads = 0, partitions = 0;
  for (const Cluster& one : draft.scenario.clusters) {
    loads += load_of(one);
    partitions += one.partitions;
  }
  const Cluster& own = draft.scenario.clusters[cluster];
  return loads > 0 ? load_of(own) / loads : own.partitions / partitions;
}

bool exports(const Draft& draft) { return draft.costs.traffic.exporter || has_secondary_storage(draft); }

// Bytes per second of some partitions together.
struct Rates {
  double log = 0, clients = 0, exporter = 0, snapshots = 0;
  double consumers = 0;
  bool has_consumers = false;
  bool is_mirrored = false;      // A standby of the same shape gets the log as from a producer.
  bool followers_serve = false;  // Consumers read from a replica in their own zone, if there is one.
};

Rates rates_of(const Draft& draft, std::size_t cluster, double partitions) {
  const Cluster& own = draft.scenario.clusters[cluster];
  const double part = partitions / own.partitions, share = share_of(draft, cluster) * part;
  Rates rates;
  const double written = draft.costs.traffic.log ? *draft.costs.traffic.log * share : load_of(own) * draft.costs.traffic.mean_load * part;
  rates.log = draft.costs.traffic.log ? written : written / own.compression_ratio;
  rates.clients = draft.costs.traffic.clients ? *draft.costs.traffic.clients * share
                  : draft.costs.traffic.log   ? written
                                              : client_bytes_per_s(own.load) * draft.costs.traffic.mean_load * part;
  rates.exporter = !exports(draft) ? 0 : draft.costs.traffic.exporter ? *draft.costs.traffic.exporter * share : written;
  rates.consumers = written * own.load.consumer_groups;
  rates.has_consumers = product_of(own).has_topics();
  rates.followers_serve = product_of(own).do_followers_serve();
  rates.is_mirrored = is_mirrored(draft, own);
  rates.snapshots = draft.costs.traffic.snapshots * share;
  return rates;
}

// Producers and consumers are spread over all zones of the cluster, and each uses every partition. `sites` starts with the leader's site.
void add_producers_and_consumers(cost::Traffic& traffic, const Rates& rates, const std::vector<cost::Site>& sites,
                                 const std::map<std::string, std::set<std::string>>& zones) {
  double all = 0;
  for (const auto& [region, in] : zones) all += static_cast<double>(in.size());
  for (const auto& [region, in] : zones)
    for (const std::string& zone : in) {
      const cost::Site here{region, zone};
      const auto is_here = [&](const cost::Site& site) { return site.region == here.region && site.zone == here.zone; };
      traffic.send("producers", here, sites.front(), rates.clients / all);
      if (!rates.followers_serve || std::ranges::none_of(sites, is_here)) traffic.send("consumers", sites.front(), here, rates.consumers / all);
    }
}

// `sites` starts with the leader's site. Exported records go to the secondary storage of every region. Within a region, clients, exporters and
// copies in secondary storage choose their targets regardless of zones.
void add_partitions(const Draft& draft, cost::Traffic& traffic, const Rates& rates, const std::vector<cost::Site>& sites,
                    const std::map<std::string, std::set<std::string>>& zones) {
  const cost::Site& leader = sites.front();
  const std::vector<cost::Site> followers(sites.begin() + 1, sites.end());
  cost::replicate(traffic, replication_flow, leader, followers, rates.log);
  cost::replicate(traffic, "snapshots", leader, followers, rates.snapshots);
  if (rates.is_mirrored) {
    cost::replicate(traffic, "replication in the standby", leader, followers, rates.log);
    traffic.send_within("writes to the standby", leader.region, zones.at(leader.region).size(), rates.log);
  }
  if (rates.has_consumers)
    add_producers_and_consumers(traffic, rates, sites, zones);
  else
    traffic.send_within("clients", leader.region, zones.at(leader.region).size(), rates.clients);
  const int copies = draft.costs.secondary_storage ? draft.costs.secondary_storage->replicas : 1;
  for (const auto& [region, in] : zones) {
    if (region == leader.region)
      traffic.send_within("exporter", region, in.size(), rates.exporter);
    else
      traffic.send("exporter", leader, {region, {}}, rates.exporter);
    traffic.send_within("copies in secondary storage", region, in.size(), rates.exporter * copies);
  }
}

// A transit gateway charges for what it receives from the network of its own region, but not for what its peers send to it.
void add_flows(Draft& draft, const std::vector<cost::Flow>& flows) {
  if (auto added = cost::add_traffic(draft.priced.bill, draft.book, flows); !added)
    draft.error("topology.regions." + draft.regions().front() + ".name", added.error().front().what);
  if (draft.costs.interconnect != Interconnect::transit_gateway) return;
  std::map<std::pair<std::string, std::string>, double> processed;
  for (const cost::Flow& flow : flows)
    if (flow.scope == cost::Scope::cross_region) processed[{flow.what, flow.from}] += flow.bytes_per_s;
  for (const auto& [flow, bytes_per_s] : processed)
    buy_traffic(draft, "costs.interconnect", "transit-gateway-traffic", fmt::format("{}, through the transit gateway of {}", flow.first, flow.second),
                flow.second, bytes_per_s);
}

}  // namespace

// Backups go to object storage, not over a peering of networks. Some providers have a separate price for that.
void send_backups(Draft& draft, double bytes_per_s) {
  constexpr const char *path = "operations.backup.place", *service = "object-storage-traffic";
  const std::string home = draft.regions().front(), there = draft.scenario.operations.value_or(Operations{}).recovery_region;
  if (cost::find_service(draft.book, service, home, cost::Reach::nearest) == nullptr) return send_away(draft, path, "backups", bytes_per_s);
  buy_traffic(draft, path, service, "backups, " + home + " to " + (there.empty() ? "another region" : there), home, bytes_per_s);
}

void send_log_to_standby(Draft& draft) {
  double log = 0;
  for (const Cluster& cluster : draft.scenario.clusters) log += log_bytes_per_s(cluster.load) * draft.costs.traffic.mean_load;
  send_away(draft, "operations.standby.kind", "log for the standby", draft.costs.traffic.log.value_or(log));
}

void add_log_traffic(Draft& draft) {
  cost::Traffic traffic;
  for (std::size_t c = 0; c < draft.world.clusters.size(); ++c) {
    // How many partitions have their replicas in these zones, the leader first. Each counts by its load.
    std::map<std::vector<ZoneId>, double> alike;
    for (std::size_t p = 0; p < draft.world.clusters[c].partitions.size(); ++p) {
      const std::vector<world::Replica> replicas = world::holders_of(draft.world.clusters[c], p);
      std::vector<ZoneId> places;
      places.reserve(replicas.size());
      for (const world::Replica& replica : replicas) places.push_back(zone_of(draft, replica));
      const auto primary = std::max_element(replicas.begin(), replicas.end(), [](const auto& a, const auto& b) { return a.priority < b.priority; });
      std::swap(places.front(), places[static_cast<std::size_t>(primary - replicas.begin())]);
      alike[places] += draft.world.clusters[c].weight_of(replicas.front());
    }
    std::map<std::string, std::set<std::string>> zones;  // The zones that hold replicas of this cluster, by region.
    std::vector<std::pair<std::vector<cost::Site>, double>> placed;
    for (const auto& [places, count] : alike) {
      std::vector<cost::Site>& sites = placed.emplace_back(std::vector<cost::Site>{}, count).first;
      for (const ZoneId zone : places) {
        sites.push_back(site_of(draft, zone));
        zones[sites.back().region].insert(sites.back().zone);
      }
    }
    for (const auto& [sites, count] : placed) add_partitions(draft, traffic, rates_of(draft, c, count), sites, zones);
  }
  if (draft.costs.traffic.internet > 0) traffic.send_out("users outside", draft.regions().front(), draft.costs.traffic.internet);
  std::vector<cost::Flow> flows = traffic.flows();
  const auto others = std::stable_partition(flows.begin(), flows.end(), [](const cost::Flow& flow) { return flow.what == replication_flow; });
  const std::int64_t before = draft.sum_so_far();
  add_flows(draft, {flows.begin(), others});
  draft.priced.replication_micros = draft.sum_so_far() - before;
  add_flows(draft, {others, flows.end()});
}

// Each gateway has an attachment for the network of its region and one for each other gateway. Both ends of a peering pay.
void add_transit_gateways(Draft& draft) {
  constexpr const char* service = "transit-gateway-attachment";
  const std::vector<std::string> all = draft.regions();
  if (draft.costs.interconnect != Interconnect::transit_gateway || all.size() < 2) return;
  for (const std::string& region : all) {
    if (cost::find_service(draft.book, service, region, cost::Reach::nearest) == nullptr)
      cost::add(draft.priced.bill, cost::Gap{Category::platform, fmt::format("{} in {}", service, region)});
    else
      draft.buy_in(region, "costs.interconnect", Category::platform, service,
                   fmt::format("transit gateway, {} attachments in {}", all.size(), region), whole(static_cast<std::int64_t>(all.size())));
  }
}

// Says that the ratio is assumed, or what compression would save if replication is a fifth of the bill or more.
void add_compression(Draft& draft) {
  if (draft.priced.replication_micros <= 0 || draft.costs.traffic.log) return;
  const std::vector<Cluster>& clusters = draft.scenario.clusters;
  for (const Cluster& cluster : clusters)
    if (cluster.is_ratio_assumed)
      draft.note(fmt::format("Compression is assumed to divide the replication traffic by {}. Set {}.compressionRatio to your own measurement.",
                             cluster.compression_ratio, cluster.path));
  const auto could_compress = [](const Cluster& one) { return one.compression == Compression::none && product_of(one).compresses; };
  if (!std::all_of(clusters.begin(), clusters.end(), could_compress) || draft.priced.replication_micros < draft.sum_so_far() / 5) return;
  const double ratio = assumed_ratio(Compression::gzip);
  draft.priced.compression_saves_micros = std::llround(static_cast<double>(draft.priced.replication_micros) * (1 - 1 / ratio));
  draft.note(fmt::format(
      "Replication traffic costs {0} {1} a month. 'compression: gzip' would save {2} {1} at an assumed ratio of {3}, and needs some CPU.",
      cost::rounded(draft.priced.replication_micros, 0), draft.priced.bill.currency, cost::rounded(draft.priced.compression_saves_micros, 0), ratio));
}

bool has_log(const Draft& draft) {
  const auto writes = [](const Cluster& cluster) { return load_of(cluster) > 0; };
  return draft.costs.traffic.log ? *draft.costs.traffic.log > 0 : std::any_of(draft.scenario.clusters.begin(), draft.scenario.clusters.end(), writes);
}

}  // namespace nines::scenarios::billing
