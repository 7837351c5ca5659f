#include "tests/reference/drawn_scenario.hpp"

#include <algorithm>
#include <initializer_list>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/commands/fuzz/dice.hpp"

namespace nines::reference {
namespace {

// The keys that only drawn_with_all_keys() uses. The texts for the disks, the cluster and the repairs begin with a comma.
struct FurtherKeys {
  enum class Pool : std::uint8_t { none, main, other };
  Pool spot = Pool::none;            // With `other`, the brokers run on both pools.
  Pool second_cluster = Pool::none;  // A copy of the first cluster.
  std::string of_disks, of_cluster, of_repairs, of_evictions;
  double election_timeout_s = 0;

  bool has_other_pool() const { return spot == Pool::other || second_cluster == Pool::other; }
};

FurtherKeys further_keys(std::uint64_t seed) {
  fuzz::Dice dice(seed, 80);
  const auto pool = [&] {
    return dice.chance(0.65) ? FurtherKeys::Pool::none : dice.chance(0.5) ? FurtherKeys::Pool::main : FurtherKeys::Pool::other;
  };
  FurtherKeys keys;
  keys.spot = pool();
  keys.second_cluster = pool();
  if (dice.chance(0.2)) keys.of_disks = dice.chance(0.7) ? ", lifetime: pod" : ", lifetime: container";
  if (dice.chance(0.35)) keys.of_cluster = dice.chance(0.5) ? ", placement: across-zones" : ", placement: random";
  if (dice.chance(0.25)) keys.election_timeout_s = dice.magnitude(3.0, 20.0);
  if (dice.chance(0.15)) keys.of_repairs += ", repair: {crews: 1}";
  if (dice.chance(0.2)) keys.of_repairs += ", arrival: {weibull: {shape: 0.7}}";
  if (dice.chance(0.15)) keys.of_repairs += ", ends: node";
  keys.of_evictions = fmt::format("rate: {:.2f}/year", dice.magnitude(1.0, 12.0));
  return keys;
}

class ScenarioDrawer {
 public:
  ScenarioDrawer(std::uint64_t seed, bool is_kafka, FurtherKeys further = {})
      : seed_(seed), dice_(seed, 0), is_kafka_(is_kafka), further_(std::move(further)) {}

  // Each draw has a statement of its own, because the order in which arguments are evaluated is unspecified.
  std::string text(const std::string& catalog) {
    std::string text = fmt::format("apiVersion: nines/v1\nkind: Scenario\nmetadata: {{name: drawn-{}}}\ncatalogs: {{faults: {}}}\n", seed_, catalog);
    text += cluster();
    text += operations();
    if (further_.spot != FurtherKeys::Pool::none)
      text += further_.spot == FurtherKeys::Pool::main ? "costs: {purchase: spot}\n" : "costs: {pools: {other: {purchase: spot}}}\n";
    if (catalog == "none") text += faults();
    return text;
  }

 private:
  template <class T>
  T one_of(std::initializer_list<T> choices) {
    return *(choices.begin() + dice_.between(0, static_cast<int>(choices.size()) - 1));
  }
  std::string word(std::initializer_list<const char*> choices) { return one_of(choices); }

  std::string law(double low_s, double high_s) {
    const double s = dice_.magnitude(low_s, high_s);
    const int kind = dice_.between(0, 3);
    if (kind == 0) return fmt::format("{:.2f}s", s);
    if (kind == 1) return fmt::format("{{exponential: {{mean: {:.2f}s}}}}", s);
    if (kind == 2) return fmt::format("{{uniform: {{low: {:.2f}s, high: {:.2f}s}}}}", s / 2, 1.5 * s);
    return fmt::format("{{lognormal: {{median: {:.2f}s, sigma: 0.7}}}}", s / 1.3);
  }

  std::string cluster() {
    const std::string profile = is_kafka_ ? "kafka-4"
                                          : word({"camunda-8.9", "camunda-8.9", "zeebe-8.6", "etcd-3.6", "etcd-3.5", "kafka-kraft-4", "redpanda-24",
                                                  "nats-2.14", "rabbitmq-4", "consul-1", "tikv", "cockroachdb"});
    is_zeebe_ = profile.starts_with("camunda") || profile.starts_with("zeebe");
    can_fail_over_ = is_zeebe_ || profile == "tikv" || profile == "cockroachdb" || profile == "redpanda-24";  // The others change one member at a time.
    const bool is_one_group = profile.starts_with("etcd") || profile == "kafka-kraft-4" || profile.starts_with("consul");
    regions_ = one_of({1, 1, 1, 2, 2, 3});
    zones_ = one_of({1, 2, 3, 3});
    const int replicas = regions_ == 2 ? one_of({2, 3, 4, 4, 5}) : regions_ == 3 ? one_of({3, 5}) : one_of({1, 2, 3, 3, 3, 3, 4, 5});
    const int brokers = replicas + (is_one_group ? 0 : one_of({0, 0, 1, 3}));
    const int partitions = is_one_group ? 1 : dice_.between(1, 4);
    has_racks_ = dice_.chance(0.2);
    has_outside_clients_ = dice_.chance(0.2);
    std::vector<std::string> zones, regions, all;
    zones.reserve(static_cast<std::size_t>(zones_));
    for (int z = 0; z < zones_; ++z)
      zones.push_back(has_racks_ ? fmt::format("{{name: {:c}, racks: [r1, r2]}}", 'a' + z) : fmt::format("{:c}", 'a' + z));
    for (int r = 1; r <= regions_; ++r) {
      regions.push_back(fmt::format("{{name: eu-west-{}, zones: [{}]}}", r, fmt::join(zones, ", ")));
      all.push_back(fmt::format("eu-west-{}/*", r));
    }
    has_load_ = dice_.chance(0.6);
    const char* load = !has_load_ ? "none" : is_zeebe_ ? "{processInstances: 5/s}" : "{appends: 5/s}";
    const std::string state = word({"1MiB", "100MiB", "1GiB"});
    const std::string product = sibling_of(profile);
    const Members members = is_kafka_ ? in_sync_rules(brokers, replicas) : members_of(product, replicas);
    const int all_brokers = brokers + members.learners;
    const std::string pool = fmt::format("{{zones: [{}], nodes: {}, type: m6i.xlarge, disk: {{type: gp3, size: 32Gi{}}}}}", fmt::join(all, ", "),
                                         std::max(all_brokers, regions_ * zones_), lifetime());
    const std::string keys = fmt::format("profile: {}, brokers: {}, partitions: {}, replication: {}, spread: {}, state: {}, load: {}, {}",
                                         product + members.keys + readiness(product), all_brokers, partitions, replicas,
                                         (brokers + partitions) % 2 == 0 ? "zone" : "scheduler", state, load, clients() + history());
    return fmt::format("topology:\n  regions: [{}]\n  clients: {}\n  nodePools: {{main: {}{}}}\n", fmt::join(regions, ", "),
                       has_outside_clients_ ? "outside" : "inside", pool, further_.has_other_pool() ? ", other: " + pool : "") +
           clusters_with(keys + further_.of_cluster + timers(profile));
  }

  std::string clusters_with(const std::string& keys) const {
    using enum FurtherKeys::Pool;
    const char* pools = !further_.has_other_pool() ? "" : further_.spot == other ? ", nodePool: [main, other]" : ", nodePool: main";
    if (further_.second_cluster == none) return fmt::format("cluster: {{{}{}}}\n", keys, pools);
    return fmt::format("clusters:\n  one: {{{0}{1}}}\n  two: {{{0}, nodePool: {2}}}\n", keys, pools, further_.second_cluster == other ? "other" : "main");
  }

  // The other products have fixed timers, or more of them that must fit together.
  std::string timers(const std::string& profile) const {
    if (further_.election_timeout_s <= 0 || !(is_zeebe_ || profile.starts_with("etcd"))) return {};
    return fmt::format(", raft: {{electionTimeout: {:.0f}s}}", further_.election_timeout_s);
  }

  // Vault and Nomad take some of Consul's draws. The result may include further keys of the cluster.
  std::string sibling_of(const std::string& profile) const {
    fuzz::Dice dice(seed_, 68);
    if (profile != "consul-1" || dice.chance(0.3)) return profile;
    if (dice.chance(0.25)) return dice.chance(0.5) ? "nomad" : "vault, unseal: auto";
    const double unseal_s = dice.magnitude(30.0, 600.0);
    return fmt::format("vault, start: {{unseal: {:.0f}s, callOut: {:.0f}s}}", unseal_s, dice.magnitude(60.0, 3600.0));
  }

  // A local disk, which a replaced node loses.
  std::string lifetime() const { return fuzz::Dice(seed_, 74).chance(0.15) ? ", lifetime: node" : further_.of_disks; }

  // A Vault that is unsealed by hand has its own `start` already.
  std::string readiness(const std::string& product) const {
    fuzz::Dice dice(seed_, 75);
    if (product.find("start:") != std::string::npos || dice.chance(0.75)) return {};
    return fmt::format(", start: {{readyAfter: {:.0f}s}}", dice.magnitude(1.0, 300.0));
  }

  // Its own nodes, or an external service whose writer may fail over between zones.
  std::string storage() const {
    fuzz::Dice dice(seed_, 76);
    if (zones_ == 1 || dice.chance(0.5)) {
      if (dice.chance(0.5)) return "runs: external";
      return fmt::format("replicas: 3, resources: {{requests: {{cpu: 0.1}}}}, replicated: {}", dice.chance(0.5));
    }
    return fmt::format("runs: external, writer: {{zone: eu-west-1/a, zoneFailover: auto, zoneFailoverTakes: {:.0f}s}}", dice.magnitude(10.0, 600.0));
  }

  struct Members {
    int learners = 0;
    std::string keys;  // Each begins with a comma.
  };

  // Learners, a witness and healing, mostly for the products that have them.
  Members members_of(const std::string& product, int replicas) const {
    fuzz::Dice dice(seed_, 69);
    const auto is_among = [&](std::initializer_list<const char*> names) {
      return std::any_of(names.begin(), names.end(), [&](const char* name) { return product.starts_with(name); });
    };
    const bool removes = is_among({"consul", "vault", "nomad"}), copies = is_among({"tikv", "cockroachdb", "redpanda"});
    Members members;
    if ((removes || is_among({"etcd", "kafka", "tikv", "cockroachdb"})) && dice.chance(0.3)) {
      members.learners = product == "etcd-3.5" ? 1 : dice.between(1, 3);
      members.keys = fmt::format(", learners: {}", members.learners);
      if (dice.chance(0.6))
        members.keys += dice.chance(0.5) ? ", promotion: redundancy-zones" : dice.chance(0.7) ? ", promotion: by-hand" : ", promotion: never";
    }
    if (replicas >= 3 && dice.chance(product == "tikv" ? 0.4 : 0.05))
      members.keys += fmt::format(", witness: {}", dice.between(1, (replicas - 1) / 2));
    if (!(removes || copies) || dice.chance(0.4)) return members;
    const double after_s = dice.magnitude(10.0, 20'000.0);
    const std::string least = removes && dice.chance(0.5) ? fmt::format(", minQuorum: {}", dice.between(1, replicas)) : "";
    members.keys += dice.chance(0.2) ? ", selfHealing: off" : fmt::format(", selfHealing: {{after: {:.0f}s{}}}", after_s, least);
    return members;
  }

  Members in_sync_rules(int brokers, int replicas) const {
    fuzz::Dice dice(seed_, 73);
    std::vector<std::string> rules{fmt::format("minReplicas: {}", dice.chance(0.5) ? replicas / 2 + 1 : dice.between(1, replicas))};
    for (const char* rule :
         {"acks: leader", "uncleanElection: true", "eligibleLeaders: false", "preferredLeadersEvery: 0", "writeback: 0", "followerFetching: true"})
      if (dice.chance(0.2)) rules.emplace_back(rule);
    if (dice.chance(0.3)) rules.push_back(fmt::format("session: {:.1f}s", dice.magnitude(3.0, 45.0)));
    if (dice.chance(0.3)) rules.push_back(fmt::format("lag: {:.1f}s", dice.magnitude(5.0, 60.0)));
    const bool are_apart = dice.chance(0.5);
    const int controllers = dice.chance(0.8) && (are_apart || brokers >= 3) ? 3 : 1;
    const char* placement = dice.chance(0.8) ? "across-zones" : "random";
    return {.keys = fmt::format(", placement: {}, controllers: {{count: {}{}}}, inSync: {{{}}}", placement, controllers,
                                are_apart ? ", nodePool: main" : "", fmt::join(rules, ", "))};
  }

  std::string member_replacement() const {
    fuzz::Dice dice(seed_, 70);
    if (dice.chance(0.75)) return {};
    if (dice.chance(0.15)) return "  memberReplacement: {by: nobody}\n";
    const char* by = dice.chance(0.5) ? "people" : "operator";
    const std::string takes = dice.chance(0.6) ? fmt::format(", takes: {:.0f}s", dice.magnitude(30.0, 30'000.0)) : "";
    return fmt::format("  memberReplacement: {{by: {}{}}}\n", by, takes);
  }

  // These have dice of their own, so that the cluster and its faults do not depend on them.
  std::string clients() {
    fuzz::Dice dice(seed_, 1);
    if (is_kafka_) return fmt::format("client: {{keepAlive: {:.0f}s}}", dice.magnitude(5.0, 100.0));  // Its producers accept no more.
    std::vector<std::string> keys;
    if (dice.chance(0.3)) keys.emplace_back(dice.chance(0.5) ? "way: leader" : dice.chance(0.5) ? "way: any-member" : "way: gateway");
    const double wait_s = dice.magnitude(5.0, 1200.0);
    if (dice.chance(0.6))
      keys.push_back(dice.chance(0.5) ? fmt::format("keepAlive: {:.0f}s", wait_s) : fmt::format("keepAlive: {{min: {:.0f}s, max: {:.0f}s}}", wait_s / 2, wait_s));
    if (fuzz::Dice of_proxy(seed_, 11); of_proxy.chance(0.25)) {
      const double removes_s = of_proxy.magnitude(5.0, 120.0);
      keys.push_back(fmt::format("via: {{kind: proxy, removesAfter: {:.0f}s, closesConnections: {}}}", removes_s, of_proxy.chance(0.5)));
    }
    has_programs_ = is_zeebe_ && dice.chance(0.5);
    if (!has_programs_) return fmt::format("client: {{{}}}", fmt::join(keys, ", "));
    keys.push_back(fmt::format("tokenLifetime: {:.0f}s", dice.magnitude(60.0, 3600.0)));
    const int gateways = dice.between(1, 3);
    const char* provider = dice.chance(0.5) ? "process" : "external";
    return fmt::format(
        "client: {{{}}}, components: {{gateway: {{runs: process, replicas: {}}}, identityProvider: {{runs: {}}}, secondaryStorage: {{{}}}}}",
        fmt::join(keys, ", "), gateways, provider, storage());
  }

  std::string history() const {
    fuzz::Dice dice(seed_, 71);
    return is_zeebe_ && has_load_ && dice.chance(0.6) ? fmt::format(", history: {{size: {:.0f}GiB}}", dice.magnitude(10.0, 5000.0)) : "";
  }

  std::string deletion() const {
    fuzz::Dice dice(seed_, 72);
    if (dice.chance(0.8)) return {};
    const double per_year = dice.magnitude(0.2, 1.0);
    const double lasts_s = dice.magnitude(60.0, 10'000.0);
    return fmt::format("  deletion: {{scope: cluster, effect: replace, deletes: true, rate: {:.2f}/year, duration: {:.0f}s{}}}\n", per_year, lasts_s,
                       dice.chance(0.7) ? ", repair: people" : "");
  }

  std::string operations() {
    std::string text = "operations:\n  platform: " + word({"kubernetes", "kubernetes", "ecs", "vm", "bare-metal"}) + '\n';
    text += "  coverage: " + word({"24x7", "24x7", "24x7", "16x7", "12x5", "8x5"}) + '\n';
    if (dice_.chance(0.2)) text += "  rebalance: " + word({"daily", "never"}) + '\n';
    if (dice_.chance(0.3)) text += "  maxUnavailable: " + word({"1", "1", "2"}) + '\n';
    if (dice_.chance(0.5)) {
      text += "  backup: {every: 1h, place: " + word({"another-region", "another-region", "same-region"});
      text += ", decision: " + law(300, 3600);
      text += ", download: " + law(300, 30'000) + "}\n";
      if (dice_.chance(0.3)) text += "  standby: {kind: " + word({"cold", "warm", "hot"}) + "}\n";
    }
    if (regions_ > 1 && can_fail_over_ && dice_.chance(0.7)) text += "  failover: {decision: " + law(120, 3600) + "}\n";
    if (dice_.chance(0.3)) text += "  lastReplica: {decision: " + law(300, 10'000) + "}\n";
    if (dice_.chance(0.25)) {
      text += "  upgrades: {every: 30days, by: " + word({"broker", "broker", "zone"});
      text += ", waitFor: " + word({"ready", "caught-up", "pause"}) + ", pause: 5min}\n";
    }
    replaces_nodes_ = dice_.chance(0.15);
    if (replaces_nodes_) text += "  nodeReplacement: {spareNodes: " + word({"0", "1"}) + "}\n";
    return text + member_replacement();
  }

  std::string place(bool may_be_cluster) {
    if (has_racks_ && dice_.chance(0.3)) return "rack";
    return may_be_cluster ? word({"broker", "node", "node", "node", "zone", "zone", "region", "cluster", "pool-in-zone"})
                          : word({"broker", "node", "zone", "region"});
  }
  std::string link() { return regions_ > 1 && dice_.chance(0.5) ? "region-pair" : zones_ > 1 && dice_.chance(0.3) ? "zone-pair" : place(false); }

  // The rates and durations let a fault of each kind be present for up to about 2 % of the time on each element.
  std::string fault(const std::string& effect) {
    const auto with = [&](const std::string& scope, double least_s, double most_s, const std::string& more = {}) {
      const bool is_wide = scope == "region" || scope == "cluster" || scope == "backbone";
      const double per_year = is_wide ? dice_.magnitude(0.2, 2.0) : dice_.magnitude(1.0, 8.0);
      return fmt::format("{{scope: {}, effect: {}, rate: {:.2f}/year, duration: {}{}}}", scope, effect, per_year, law(least_s, most_s), more);
    };
    if (effect == "cut") return with(regions_ > 1 && dice_.chance(0.2) ? "backbone" : link(), 60, 20'000);
    if (effect == "cut-out" || effect == "cut-one-way") return with(link(), 30, 1800);
    if (effect == "slow") return with(link(), 30, 600, ", extraDelay: 50ms");
    if (effect == "lossy") return with(link(), 10, 60, ", loss: 5%");
    if (effect == "slow-disk") return with(place(false), 10, 120, ", extraDelay: 20ms");
    if (effect == "pause" || effect == "hung-disk") return with(place(false), 0.5, 40);
    if (effect == "cut-clients") return with(word({"broker", "region", "cluster", "backbone"}), 60, 3600);
    if (effect == "export-stop") return with("cluster", 3600, 400'000);
    const std::string scope = place(true);
    if (effect == "planned-stop") return with(scope, 60, 10'000);
    std::string more = dice_.chance(0.15) ? ", repair: people" : "";
    if (scope == "node" && dice_.chance(0.15)) more += ", escalates: {to: zone, probability: 10%}";
    return with(scope, effect == "stop" ? 600 : 20, 80'000, more);
  }

  std::string faults() {
    std::string text = "faults:\n  repair: {scope: node, effect: stop, rate: 4/year, duration: " + law(1800, 50'000) + further_.of_repairs + "}\n";
    if (further_.spot != FurtherKeys::Pool::none) text += "  eviction: {" + further_.of_evictions + "}\n";
    if (replaces_nodes_) text += "  node-replacement: {scope: node, effect: stop, rate: 4/year, duration: 15min}\n";
    if (has_programs_) text += "  program: {scope: component, effect: stop, rate: 12/year, duration: {exponential: {mean: 10min}}}\n";
    for (int left = dice_.between(2, 4); left > 0; --left) {
      std::string effect = word({"stop", "stop", "planned-stop", "replace", "replace", "replace", "corrupt", "corrupt", "pause", "cut", "cut",
                                 "cut-out", "cut-one-way", "slow", "lossy", "slow-disk", "hung-disk"});
      if (left == 1 && has_outside_clients_) effect = "cut-clients";
      if (left == 2 && is_zeebe_ && has_load_ && dice_.chance(0.3)) effect = "export-stop";
      text += fmt::format("  {}-{}: {}\n", effect, left, fault(effect));
    }
    return text + deletion();
  }

  std::uint64_t seed_;
  fuzz::Dice dice_;
  bool is_kafka_;
  FurtherKeys further_;
  int regions_ = 1, zones_ = 1;
  bool has_programs_ = false;
  bool is_zeebe_ = false, can_fail_over_ = false, has_load_ = false, has_racks_ = false, has_outside_clients_ = false, replaces_nodes_ = false;
};

}  // namespace

std::string drawn_scenario(std::uint64_t seed) { return ScenarioDrawer(seed, seed >= first_kafka_seed).text("none"); }
std::string drawn_with_all_keys(std::uint64_t seed) { return ScenarioDrawer(seed, false, further_keys(seed)).text("none"); }
std::string drawn_with_catalog(std::uint64_t seed) { return ScenarioDrawer(seed, seed >= first_kafka_seed).text("public-cloud"); }

}  // namespace nines::reference
