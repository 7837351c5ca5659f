#include "scenarios/reader/schema/shorthand/shape.hpp"

#include <algorithm>
#include <iterator>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "analysis/stats/text.hpp"
#include "models/raft/types.hpp"
#include "scenarios/reader/catalog/product.hpp"
#include "scenarios/reader/schema/resolve/resolve.hpp"
#include "scenarios/reader/schema/shorthand/pool_places.hpp"
#include "scenarios/reader/schema/shorthand/tree.hpp"
#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios {
namespace {

struct ClusterCounts {
  int brokers = 0, replicas = 0, learners = 0, partitions = 0;
};

// The numbers that the user asks for.
struct AskedCounts {
  std::optional<int> brokers, replicas, partitions, zones, regions;
};

std::optional<int> count_in(const ParsedSetting* change, int most, Context& context) {
  if (change == nullptr) return std::nullopt;
  const auto number = read_whole(change->value.text);
  if (number && *number >= 1 && *number <= most) return static_cast<int>(*number);
  context.error(change->place, fmt::format("expected a number from 1 to {}, not '{:.60}'", most, change->value.flow()));
  return std::nullopt;
}

int odd_at_least(int number) { return number | 1; }

// The replicas with which a cluster outlives one of its regions. Two regions need people for that, and the vendor's number if it has one.
int replicas_for_regions(int regions, int replicas, const VendorSupport& support) {
  const int odd = odd_at_least(replicas - 1);
  if (regions == 2 && support.two_region_replicas > 0) return support.two_region_replicas;
  return std::max(odd, odd_at_least(regions));
}

class Reshaping {
 public:
  Reshaping(Node& root, tree::ClusterNode cluster, const ProfileEntry& profile, const ShapeChanges& changes, const Place& place, Context& context)
      : root_(root),
        cluster_(std::move(cluster)),
        profile_(profile),
        product_(product_or_default(profile.product)),
        changes_(changes),
        place_(place),
        context_(context),
        old_{number("brokers", 0), number("replication", 0), number("learners", 0), number("partitions", 1)} {}

  Combination apply(PoolPlaces& places) {
    const std::size_t errors = context_.error_count();
    AskedCounts asked{count_in(changes_.brokers, 2000, context_), count_in(changes_.replicas, raft::max_members, context_),
                      count_in(changes_.partitions, 20'000, context_), count_in(changes_.zones, 26, context_), count_in(changes_.regions, 15, context_)};
    if (context_.error_count() > errors || old_.brokers == 0 || old_.replicas == 0) return Combination::possible;
    if (!asked.brokers && is_fixed("brokers")) asked.brokers = old_.brokers;
    if (!asked.replicas && is_fixed("replication")) asked.replicas = old_.replicas;
    if (asked.brokers && counts_voters(asked)) {
      asked.replicas = asked.brokers;
      asked.brokers = *asked.brokers + old_.learners;
    }
    const int regions_before = places.regions();
    if (asked.regions && !places.use_regions(*asked.regions, changes_.regions->place)) return Combination::possible;
    if (asked.zones && !places.use_zones(*asked.zones, changes_.zones->place)) return Combination::possible;
    if (asked.zones) asked.zones = places.zones();  // Each needs a broker.
    const ClusterCounts counts = counts_for(asked, places.regions() == regions_before ? std::nullopt : asked.regions);
    if (const std::string why = contradiction(asked, counts); !why.empty()) {
      context_.error(place_, why);
      return Combination::contradictory;
    }
    // Spare nodes stay, since other programs run on them.
    const int nodes = counts.brokers == old_.brokers ? places.nodes() : counts.brokers + std::max(0, places.nodes() - old_.brokers);
    if (!places.add_nodes(std::max({nodes, asked.zones.value_or(1), asked.regions.value_or(1)}) - places.nodes(), place_))
      return Combination::possible;
    places.write(changes_.fixed_paths, place_);
    write(counts);
    follow_with_placement(counts, places);
    if (changes_.election_timeout != nullptr) set_election_timeout(*changes_.election_timeout);
    if (places.regions() != regions_before) follow_with_failover(places.regions());
    return Combination::possible;
  }

 private:
  int number(const char* key, int otherwise) const { return tree::number_at(cluster_.node, key, otherwise); }
  bool is_fixed(const char* key) const { return std::count(changes_.fixed_paths.begin(), changes_.fixed_paths.end(), cluster_.path + '.' + key) > 0; }

  // In a product with one group, `members` is the number of voters, unless the replicas are given as another number.
  bool counts_voters(const AskedCounts& asked) const {
    return product_.is_one_group && changes_.brokers != nullptr && changes_.brokers->path == "members" && (!asked.replicas || asked.replicas == asked.brokers);
  }

  ClusterCounts counts_for(const AskedCounts& asked, std::optional<int> new_regions) const {
    ClusterCounts counts = old_;
    counts.partitions = asked.partitions.value_or(old_.partitions);
    if (new_regions) counts.replicas = replicas_for_regions(*new_regions, old_.replicas, profile_.support);
    counts.replicas = asked.replicas.value_or(counts.replicas);
    const int places = std::max(asked.zones.value_or(1), asked.regions.value_or(1));
    if (product_.is_one_group) {  // Every broker is a member.
      const int without_vote = std::max(old_.brokers - old_.replicas, old_.learners);
      counts.brokers = counts.replicas + without_vote;
      counts.brokers = asked.brokers.value_or(asked.replicas || counts.brokers >= places ? counts.brokers : odd_at_least(places));
      if (!asked.replicas) counts.replicas = std::max(std::min(counts.replicas, counts.brokers), counts.brokers - without_vote);
    } else {
      counts.brokers = std::max({old_.brokers, counts.replicas + old_.learners, places});
      // Round robin keeps the replicas of every partition apart only if the regions have equal numbers of brokers.
      if (new_regions) counts.brokers = (counts.brokers + *new_regions - 1) / *new_regions * *new_regions;
      counts.brokers = asked.brokers.value_or(counts.brokers);
      if (!asked.replicas && counts.replicas > counts.brokers) counts.replicas = counts.brokers;
      if (!asked.replicas && counts.replicas != old_.replicas && product_.needs_odd_replicas) counts.replicas = odd_at_least(counts.replicas - 1);
    }
    if (!is_fixed("learners")) counts.learners = std::clamp(counts.brokers - counts.replicas, 0, old_.learners);
    return counts;
  }

  std::string contradiction(const AskedCounts& asked, const ClusterCounts& counts) const {
    for (const auto& [count, noun] :
         {std::pair(counts.replicas, "replicas"), {asked.zones.value_or(1), "zones"}, {asked.regions.value_or(1), "regions"}})
      if (count > counts.brokers) return fmt::format("{} {} need as many {}s, not {}", count, noun, product_.words.broker, counts.brokers);
    return {};
  }

  void write(const ClusterCounts& counts) {
    const auto put = [&](const char* key, int now, int before, const ParsedSetting* own) {
      if (now != before || own != nullptr) tree::put(*cluster_.node, key, tree::scalar(std::to_string(now), own != nullptr ? own->place : place_));
    };
    put("brokers", counts.brokers, old_.brokers, changes_.brokers);
    put("replication", counts.replicas, old_.replicas, changes_.replicas);
    put("partitions", counts.partitions, old_.partitions, changes_.partitions);
    put("learners", counts.learners, old_.learners, nullptr);
    if (counts.learners < old_.learners)
      context_.warning(place_, fmt::format("this design has room for {} of the {} next to its {}", counts.learners,
                                           analysis::counted(static_cast<std::uint64_t>(old_.learners), "learners"),
                                           analysis::counted(static_cast<std::uint64_t>(counts.replicas), "voters")));
    const int witnesses = number("witness", 0), most_witnesses = (counts.replicas - 1) / 2;
    if (witnesses <= most_witnesses || is_fixed("witness")) return;
    put("witness", most_witnesses, witnesses, nullptr);
    context_.warning(place_, fmt::format("witnesses must be a minority of the voters, so this design has {} instead of {}", most_witnesses, witnesses));
  }

  // A placement that lists brokers or zones does not fit another shape.
  void follow_with_placement(const ClusterCounts& counts, const PoolPlaces& places) {
    Node* placement = tree::entry(cluster_.node, "placement");
    const bool breaks_list = counts.brokers != old_.brokers || counts.partitions != old_.partitions;
    const bool breaks_shares = counts.brokers < old_.brokers || places.has_moved();
    const bool is_broken = tree::entry(placement, "fixed") != nullptr ? breaks_list : breaks_shares;
    if (placement == nullptr || placement->kind != Node::Kind::map || (!is_broken && counts.replicas == old_.replicas)) return;
    context_.warning(place_, "the scenario's 'placement' does not fit this design, so the product's usual placement is used");
    tree::erase(cluster_.node, "placement");
  }

  // Some products refuse a timeout of too few heartbeats. The others get as many as etcd needs, or one late heartbeat would start an election.
  void set_election_timeout(const ParsedSetting& change) {
    const auto timeout_s = read_seconds(change.value.text);
    const double heartbeat_s = read_seconds(tree::text_at(tree::entry(cluster_.node, "raft"), "heartbeat")).value_or(seconds(profile_.profile.heartbeat));
    lay_over(*cluster_.node, "raft.electionTimeout", change.value, change.place, context_);
    if (!timeout_s || is_fixed("raft.heartbeat")) return;
    const int heartbeats = product_.least_heartbeats > 0 ? product_.least_heartbeats : 5;
    const auto longest = std::chrono::floor<std::chrono::milliseconds>(from_seconds(*timeout_s) / heartbeats);
    if (longest > 0ms && longest < from_seconds(heartbeat_s))
      lay_over(*cluster_.node, "raft.heartbeat", tree::scalar(fmt::format("{}ms", longest.count()), change.place), change.place, context_);
  }

  // This may add a key to the root, so it must be the last step.
  void follow_with_failover(int regions) {
    Node* operations = tree::entry(&root_, "operations");
    if (regions != 2) return tree::erase(operations, "failover");
    if (product_.has_region_failover && tree::entry(operations, "failover") == nullptr)
      lay_over(root_, "operations.failover", tree::map({}, place_), place_, context_);
  }

  Node& root_;
  tree::ClusterNode cluster_;
  const ProfileEntry& profile_;
  const Product& product_;
  const ShapeChanges& changes_;
  const Place& place_;  // Of the keys that are moved along.
  Context& context_;
  ClusterCounts old_;
};

// Sets the round trip between all regions. If the brokers have one region and its number is not asked for, the sites are its zones.
void set_round_trip(Node& root, const ShapeChanges& changes, const Catalogs& catalogs, Context& context) {
  const ParsedSetting& rtt = *changes.rtt;
  constexpr double longest_s = 60;
  if (const auto trip_s = read_seconds(rtt.value.text); !trip_s || *trip_s < 0 || *trip_s > longest_s) {
    context.error(rtt.place, fmt::format("expected a round-trip time such as 80ms, not '{:.60}'", rtt.value.flow()));
    return;
  }
  const PoolPlaces places(root, catalogs, context);
  if (!places.is_valid()) return;
  const bool is_of_regions = places.regions() > 1 || changes.regions != nullptr;
  const std::vector<std::string> sites = is_of_regions ? places.region_names() : places.zone_names();
  if (sites.size() < 2 && changes.regions == nullptr && changes.zones == nullptr)
    context.error(rtt.place, "this scenario has only one zone. Add sites with --set zones=3 or --set regions=3");
  Node* topology = tree::entry(&root, "topology");
  const Node* own = tree::entry(topology, "distances");
  if (topology == nullptr || sites.size() < 2 || (own != nullptr && own->kind != Node::Kind::list)) return;
  Node distances = own != nullptr ? *own : tree::list({}, rtt.place);
  std::erase_if(distances.items, [&](const Node& distance) {
    const std::vector<std::string> ends = tree::texts_of(distance.find("between"));
    return std::all_of(ends.begin(), ends.end(), [&](const std::string& end) { return std::count(sites.begin(), sites.end(), end) > 0; });
  });
  const Node trip = tree::map({{"p50", rtt.place, rtt.value}}, rtt.place);
  for (auto a = sites.begin(); a != sites.end(); ++a)
    for (auto b = std::next(a); b != sites.end(); ++b)
      distances.items.push_back(tree::map({{"between", rtt.place, tree::list({*a, *b}, rtt.place)}, {"rtt", rtt.place, trip}}, rtt.place));
  tree::put(*topology, "distances", std::move(distances));
}

Combination reshape_cluster(Node& root, const ShapeChanges& changes, const ParsedSetting& first, const Catalogs& catalogs, Context& context) {
  const std::vector<tree::ClusterNode> clusters = tree::clusters_of(root);
  if (clusters.size() > 1)
    context.error(first.place, fmt::format("'{}' needs a scenario with one cluster, and this one has {}. Use the path of a key, such as {}.brokers",
                                           first.path, clusters.size(), clusters.front().path));
  if (clusters.size() != 1) return Combination::possible;
  const ProfileEntry* profile = catalogs.profile(tree::text_at(clusters.front().node, "profile"));
  PoolPlaces places(root, catalogs, context);
  if (profile == nullptr || !places.is_valid()) return Combination::possible;
  return Reshaping(root, clusters.front(), *profile, changes, first.place, context).apply(places);
}

}  // namespace

Combination reshape(Node& root, const ShapeChanges& changes, const Catalogs& catalogs, Context& context) {
  const auto of_cluster = {changes.brokers, changes.replicas, changes.regions, changes.zones, changes.partitions, changes.election_timeout};
  const auto first = std::find_if(of_cluster.begin(), of_cluster.end(), [](const ParsedSetting* change) { return change != nullptr; });
  const Combination combination = first == of_cluster.end() ? Combination::possible : reshape_cluster(root, changes, **first, catalogs, context);
  if (changes.rtt != nullptr) set_round_trip(root, changes, catalogs, context);
  return combination;
}

}  // namespace nines::scenarios
