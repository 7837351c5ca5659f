#include "scenarios/reader/import/kubernetes/assumed_nodes.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include <fmt/format.h>

#include "scenarios/reader/import/kubernetes/known_nodes.hpp"
#include "scenarios/reader/import/partitioning.hpp"

namespace nines::scenarios {
namespace {

int pinned_zones(const BrokerRules& rules) { return rules.pins.empty() ? 0 : *std::max_element(rules.pins.begin(), rules.pins.end()) + 1; }

// Whether the pinned brokers take so many zones in turn, as with `spread: zone`.
bool are_pinned_in_turn(const BrokerRules& rules, std::size_t zones) {
  for (std::size_t pod = 0; pod < rules.pins.size(); ++pod)
    if (std::cmp_not_equal(rules.pins[pod], pod % zones)) return false;
  return true;
}

Errors assume_regions(const BrokerRules& rules, const ImportSettings& settings, const Catalogs& catalogs, Deployment& deployment) {
  const Scheduling& scheduling = rules.scheduling;
  const Cloud& cloud = *rules.cloud.cloud;
  const int count = rules.regions.value, brokers = deployment.brokers.value;
  if (brokers < count)
    return {{rules.regions.place, fmt::format("there are {} regions for {} brokers, so some regions would have no broker", count, brokers)}};
  const bool are_named = !settings.regions.empty();
  const std::string own = count > 1 ? "" : scheduling.region.empty() ? region_of_zones(scheduling.zones, catalogs) : scheduling.region;
  std::vector<std::string> names = are_named ? settings.regions : std::vector<std::string>(cloud.regions.begin(), cloud.regions.end());
  if (!are_named && !own.empty()) names = {own};
  if (are_named ? static_cast<int>(names.size()) != count : static_cast<int>(names.size()) < count)
    return {{rules.regions.place, fmt::format("{} regions need as many names: --region {}", count, count > 1 ? "NAME,NAME,..." : "NAME")}};
  const bool zones_are_read = count == 1 && !settings.zones && !scheduling.zones.empty();
  const int usual = rules.pins.empty() ? std::min(3, brokers / count) : pinned_zones(rules);
  const int zones = zones_are_read ? static_cast<int>(scheduling.zones.size()) : std::max(pinned_zones(rules), settings.zones.value_or(usual));
  names.resize(static_cast<std::size_t>(count));
  if (!are_named && count > 1) deployment.assumed_regions = names;
  for (const std::string& name : names)
    deployment.regions.push_back({name, zones_are_read ? scheduling.zones : zone_names(cloud, name, zones, catalogs)});
  How& how = deployment.regions_how;
  how = zones_are_read        ? How(scheduling.zones_how + "; ")
        : settings.zones      ? How("--zones; ")
        : !rules.pins.empty() ? How(scheduling.zone.how + "; ")
                              : assumed(std::to_string(zones)) + " zones, because the values do not name any (--zones); ";
  how += are_named                 ? "--region"
         : !own.empty()            ? "the region of its nodes' labels"
         : rules.cloud.how.empty() ? assumed("the region's name (--region)")
                                   : assumed("a region of ") + std::string(cloud.title) + ", based on " + rules.cloud.how + " (--region)";
  if (count > 1) how += "; " + rules.regions.how + ", nodeId = ordinal * " + std::to_string(count) + " + regionId";
  deployment.regions_place = zones_are_read ? scheduling.zones_place : rules.regions.place;
  return {};
}

// Makes a pool of each zone's nodes with brokers. `counts[r][z]` is the number of these nodes in zone z of region r.
void split_pool(const std::vector<std::vector<int>>& counts, const std::string& how, Deployment& deployment) {
  const ImportedPool all = deployment.pools.front();
  deployment.pools.clear();
  int used = 0;
  for (std::size_t r = 0; r < counts.size(); ++r) {
    const ImportedRegion& region = deployment.regions[r];
    for (std::size_t z = 0; z < counts[r].size(); ++z) {
      if (counts[r][z] == 0) continue;
      ImportedPool& pool = deployment.pools.emplace_back(all);
      pool.nodes = counts[r][z];
      pool.name = "brokers-" + region.name + '-' + region.zones[z];
      pool.zones = {region.name + '/' + region.zones[z]};
      pool.nodes_how = how;
      used += pool.nodes;
    }
  }
  if (all.nodes <= used) return;
  ImportedPool others = all;
  others.use = PoolUse::others;
  others.name = "others";
  others.nodes = all.nodes - used;
  others.nodes_how = "the rest: " + all.nodes_how;
  deployment.pools.push_back(std::move(others));
}

// Places the brokers if there are several regions and no spread over zones. The brokers of each region then fill the nodes of one zone after the
// other, which is the worst placement that the values allow.
void stand_zone_by_zone(Deployment& deployment) {
  const int regions = static_cast<int>(deployment.regions.size()), zones = static_cast<int>(deployment.regions.front().zones.size());
  const int brokers = deployment.brokers.value, nodes = std::max(1, deployment.pools.front().nodes / regions);  // `nodes` is for each region.
  deployment.node_of.assign(static_cast<std::size_t>(brokers), 0);
  std::vector<std::vector<int>> counts(deployment.regions.size());
  int used = 0;
  for (int r = 0; r < regions; ++r) {
    const int here = std::min(nodes, (brokers - r + regions - 1) / regions);  // The number of nodes with brokers in this region.
    for (int broker = r, ordinal = 0; broker < brokers; broker += regions, ++ordinal)
      deployment.node_of[static_cast<std::size_t>(broker)] = used + ordinal % here;
    for (int z = 0, left = here; z < zones; ++z)
      left -= counts[static_cast<std::size_t>(r)].emplace_back(std::min(left, nodes / zones + (z < nodes % zones ? 1 : 0)));
    used += here;
  }
  split_pool(counts, "the nodes in this zone that run brokers, out of " + std::to_string(nodes) + " in the region", deployment);
}

// Gives each broker its own node in the zone of its claim.
void place_as_pinned(const BrokerRules& rules, const ImportSettings& settings, Deployment& deployment) {
  const std::size_t regions = deployment.regions.size(), brokers = static_cast<std::size_t>(deployment.brokers.value);
  std::vector<std::vector<int>> counts(regions, std::vector<int>(deployment.regions.front().zones.size()));
  deployment.node_of.assign(brokers, 0);
  int used = 0;
  for (std::size_t r = 0; r < regions; ++r)
    for (std::size_t z = 0; z < counts[r].size(); ++z)
      for (std::size_t broker = r; broker < brokers; broker += regions) {
        if (std::cmp_not_equal(rules.pins[broker / regions], z)) continue;
        deployment.node_of[broker] = used++;
        ++counts[r][z];
      }
  if (const int given = settings.nodes.value_or(used); given != used)
    deployment.warnings.push_back({rules.scheduling.zone.place, fmt::format("the scenario has {} nodes instead of {}. Each broker gets its own node, "
                                                                            "because the volume claims are not spread round-robin over the zones",
                                                                            used, given)});
  split_pool(counts, "one for each broker that is pinned to this zone", deployment);
  deployment.flaw_of_spread = "the volume claims are not spread round-robin over the zones";
}

void assume_spread(const BrokerRules& rules, Deployment& deployment) {
  const Scheduling& scheduling = rules.scheduling;
  const std::string& base = rules.subject;
  const auto zones = deployment.regions.front().zones.size();
  const int brokers = deployment.brokers.value, each = brokers / rules.regions.value;
  const Spread over_zones = scheduling.is_pinned ? Spread::zone : Spread::scheduler;
  deployment.spread = {scheduling.zone.wish == Wish::none ? Spread::node : over_zones, scheduling.zone.how, scheduling.zone.place, scheduling.zone.is_given};
  auto& warnings = deployment.warnings;
  deployment.flaw_of_spread = "no rule spreads the brokers over zones";
  const std::string advice = !rules.spread_advice.empty() ? rules.spread_advice : "topologySpreadConstraints, topologyKey topology.kubernetes.io/zone";
  if (scheduling.zone.wish == Wish::none && zones > 1 && brokers > 1) {
    deployment.spread.how += ", so the worst case applies, in which consecutive brokers share a zone";
    warnings.push_back({scheduling.zone.place, base + ": no rule spreads the brokers over zones, so they may all run in one zone (" + advice + ')'});
  }
  if (scheduling.zone.wish == Wish::soft)
    warnings.push_back({scheduling.zone.place, base + ": the spread over zones is only a preference, so the scheduler may still put brokers into the same zone" +
                                                   (scheduling.has_constraints        ? " (whenUnsatisfiable: DoNotSchedule)"
                                                    : each <= static_cast<int>(zones) ? " (requiredDuringSchedulingIgnoredDuringExecution forbids it)"
                                                                                      : "")});
  if (scheduling.skew > 1)
    warnings.push_back({scheduling.zone.place, base + ": maxSkew " + std::to_string(scheduling.skew) +
                                                   " lets one zone run that many more brokers than another. An even spread needs maxSkew 1"});
  if (scheduling.one_a_zone && each > static_cast<int>(zones))
    warnings.push_back({scheduling.zone.place, base + ": the rules allow only one broker per zone, but there are " + std::to_string(each) +
                                                   " brokers for " + std::to_string(zones) + " zones. Some brokers never start"});
  if (deployment.spread.value == Spread::node && rules.regions.value > 1 && deployment.node_of.empty()) stand_zone_by_zone(deployment);
}

// A pool without zones and nodes. `camunda` is null for other products.
ImportedPool assumed_machines(const BrokerRules& rules, const ImportSettings& settings, const ServiceCatalog* camunda) {
  const ChosenCloud& chosen = rules.cloud;
  ImportedPool pool;
  if (!settings.machine.empty())
    pool.type = {settings.machine, "--machine"};
  else if (!chosen.machine.value.empty())
    pool.type = chosen.machine;
  else if (chosen.cloud->name == "aws" && camunda != nullptr)
    pool.type = {std::string(chosen.cloud->machine),
                 assumed("as in Camunda's reference installation on EKS, because the values name no machine type (--machine)")};
  else
    pool.type = {std::string(chosen.cloud->machine), assumed("a typical machine type on ") + std::string(chosen.cloud->title) +
                                                         (chosen.how.empty() ? "" : ", based on " + chosen.how) + " (--machine)"};
  pool.is_spot = rules.scheduling.nodes.spot;
  return pool;
}

void assume_pool(const Scheduling& scheduling, ImportedPool pool, const ImportSettings& settings, const ServiceCatalog* camunda, Deployment& deployment) {
  for (const auto& region : deployment.regions) pool.zones.push_back(region.name + "/*");
  const int brokers = deployment.brokers.value;
  pool.nodes = settings.nodes.value_or(brokers == 1 ? 1 : 2 * brokers);
  pool.nodes_how = settings.nodes       ? "--nodes"
                   : brokers == 1       ? assumed("one node (--nodes)")
                   : camunda == nullptr ? assumed("two for each member, so that its pod can move (--nodes)")
                                        : assumed("two for each broker, as in Camunda's reference installation on EKS (--nodes)");
  if (scheduling.host.wish == Wish::hard) pool.nodes_how += "; one broker per node, " + scheduling.host.how;
  if (pool.nodes < brokers)
    deployment.warnings.push_back(
        {scheduling.host.place,
         std::to_string(pool.nodes) + " nodes for " + std::to_string(brokers) +
             (scheduling.host.wish == Wish::hard
                  ? " brokers, but the rules allow only one broker per node, so some brokers never start. In the scenario, they share nodes"
                  : " brokers, so one node failure can stop several brokers")});
  pool.nodes_place = deployment.brokers.place;
  deployment.pools.push_back(std::move(pool));
}

// A number of pods or a share of them; absent if it is not given.
std::optional<Said<int>> pods_in_budget(Asked& asked, const std::string& path, int pods) {
  Said<std::string> text;
  asked.word(path, text);
  if (text.value.empty()) return std::nullopt;
  const bool is_share = text.value.back() == '%';
  const auto number = read_kubernetes_quantity(std::string_view(text.value).substr(0, text.value.size() - (is_share ? 1 : 0)));
  if (!number || *number < 0 || *number > 2000 || (!is_share && *number != std::floor(*number))) {
    asked.error(text.place, path + ": expected a whole number or a share such as 50%, not '" + first_word(text.value) + '\'');
    return std::nullopt;
  }
  // Kubernetes rounds a percentage up (disruption controller, GetScaledValueFromIntOrPercent).
  return Said<int>{static_cast<int>(is_share ? std::ceil(*number * pods / 100) : *number), text.how, text.place, text.is_given};
}

// How many of the pods of one installation may be down. Helm takes the number 0 as not given, but not the text "0".
std::optional<Said<int>> most_down(Asked& asked, const std::string& path, int pods) {
  auto least = pods_in_budget(asked, path + ".minAvailable", pods), most = pods_in_budget(asked, path + ".maxUnavailable", pods);
  if (least && (least->value > 0 || !most || asked.find(path + ".minAvailable")->quoted)) {
    least->value = std::max(0, pods - least->value);
    return least;
  }
  if (most) most->value = std::min(pods, most->value);
  return most;
}

}  // namespace

Errors place_on_assumed_nodes(const BrokerRules& rules, const ImportSettings& settings, const Catalogs& catalogs, Deployment& deployment) {
  const Scheduling& scheduling = rules.scheduling;
  const ServiceCatalog* camunda = services_of(deployment, catalogs);
  ImportedPool pool = assumed_machines(rules, settings, camunda);
  if (settings.known_nodes != nullptr && place_on_known_nodes(*settings.known_nodes, rules, settings, deployment)) {
    assume_spread(rules, deployment);
    if (!are_pinned_in_turn(rules, deployment.regions.front().zones.size())) {
      deployment.spread.value = Spread::scheduler;
      deployment.unread.push_back({"the zones of the volume claims",
                                   {},
                                   scheduling.zone.place,
                                   "they are not spread round-robin over the nodes' zones, so import the running pods"});
    }
  } else if (deployment.named_zones.value.empty()) {
    if (Errors errors = assume_regions(in_known_zones(rules, settings), settings, catalogs, deployment); !errors.empty()) return errors;
    assume_pool(scheduling, std::move(pool), settings, camunda, deployment);
    assume_spread(rules, deployment);
    if (!are_pinned_in_turn(rules, deployment.regions.front().zones.size())) place_as_pinned(rules, settings, deployment);
  } else {
    const bool is_in_turn = !rules.pins.empty() && are_pinned_in_turn(rules, static_cast<std::size_t>(pinned_zones(rules)));
    const Spread spread = scheduling.zone.wish == Wish::none ? Spread::node : is_in_turn ? Spread::zone : Spread::scheduler;
    ImportSettings with_zones = settings;
    if (is_in_turn) with_zones.zones = pinned_zones(rules);
    if (Errors errors = place_in_named_zones(pool, spread, *rules.cloud.cloud, with_zones, catalogs, deployment); !errors.empty()) return errors;
    if (settings.nodes) deployment.warnings.push_back({{}, "--nodes has no effect with zone-aware partitioning, because each broker gets one node"});
  }
  if (const int brokers = deployment.brokers.value; brokers > 1) {
    const bool has_own_zones = scheduling.zone.wish == Wish::hard && scheduling.skew <= 1 &&
                               std::cmp_less_equal(brokers, deployment.regions.size() * deployment.regions.front().zones.size());
    deployment.has_own_nodes = scheduling.host.wish == Wish::hard || has_own_zones;
  }
  if (scheduling.host.wish != Wish::hard && deployment.brokers.value > 1) {
    deployment.warnings.push_back({scheduling.host.place, rules.subject + ": no rule keeps brokers on separate nodes, so one node failure could stop "
                                                                          "two of them (podAntiAffinity, topologyKey kubernetes.io/hostname)"});
    if (scheduling.host.wish == Wish::soft)
      deployment.unread.push_back({"podAntiAffinity for kubernetes.io/hostname", "preferred", scheduling.host.place,
                                   "each broker is assumed to have its own node", Bearing::small});
  }
  if ((scheduling.zone.wish == Wish::soft && scheduling.zone.is_given) || scheduling.skew > 1)
    deployment.unread.push_back({"the spread over zones", scheduling.skew > 1 ? "maxSkew " + std::to_string(scheduling.skew) : "preferred",
                                 scheduling.zone.place, "an even spread is assumed", Bearing::small});
  deployment.unread.insert(deployment.unread.end(), scheduling.nodes.unread.begin(), scheduling.nodes.unread.end());
  return {};
}

void read_disruption_budget(Asked& asked, const std::string& path, const std::string& name, Deployment& deployment) {
  std::vector<int> pods;  // Of each installation.
  for (const ImportedZone& zone : deployment.named_zones.value) pods.push_back(zone.brokers);
  const std::size_t regions = std::max<std::size_t>(1, deployment.regions.size());
  const Node* labels = asked.find(path + ".selector.matchLabels");
  if (regions == 1 && labels != nullptr && labels->find("app.kubernetes.io/instance") == nullptr) pods.clear();
  if (pods.empty()) pods.assign(regions, std::max(1, deployment.brokers.value / static_cast<int>(regions)));
  Said<std::optional<int>> all{.value = 0};
  const std::size_t errors = asked.errors().size();
  for (const int count : pods) {
    const auto most = most_down(asked, path, count);
    if (!most || asked.errors().size() > errors) return;
    all = {*all.value + most->value, most->how, most->place, true};
  }
  if (all.place.file.empty()) all.place = asked.find(path + ".enabled") != nullptr ? asked.find(path + ".enabled")->place : Place{};
  if (all.value == 0) {
    deployment.warnings.push_back({all.place, name + " allows no broker to be evicted, so nodes cannot be drained and node upgrades hang"});
    deployment.unread.push_back({"the disruption budget", "0", all.place, "planned work is assumed not to wait", Bearing::small});
    deployment.max_unavailable.is_given = true;
    return;
  }
  if (pods.size() > 1) all.how += fmt::format(", in each of {} {}", pods.size(), deployment.named_zones.value.empty() ? "regions" : "zones");
  if (pods.size() > 1) set_key(deployment, "operations.budgets", {std::to_string(pods.size()), "one for each installation"});
  deployment.max_unavailable = std::move(all);
}

}  // namespace nines::scenarios
