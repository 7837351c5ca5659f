#include "scenarios/reader/schema/resolve/resolve_writer.hpp"

#include <algorithm>
#include <functional>
#include <string>
#include <vector>

#include <fmt/format.h>

namespace nines::scenarios {
namespace {

using By = services::Writer::By;
using Failover = services::Writer::Failover;

struct UsualFailover {
  Failover failover;
  const char* source;
};
constexpr UsualFailover to_another_zone{{By::automatic, 90s}, "Amazon RDS User Guide, Multi-AZ: typically 60 to 120 s"};
constexpr UsualFailover to_another_node{{By::automatic, 30s}, "Patroni's dynamic configuration, the default of ttl"};
constexpr UsualFailover to_another_region{{By::automatic, 3min}, "assumption: detection, and a promotion in another region"};
constexpr UsualFailover promotion_by_hand{{By::hand, usual_promotion_by_hand}, "assumption: an alarm, a decision and the promotion"};

std::string region_part_of(const std::string& zone) { return zone.substr(0, zone.find('/')); }

const char* failover_word(By by) { return by == By::none ? "none" : by == By::hand ? "by-hand" : "auto"; }

// Resolves the writers of the components of one section, for the cluster that uses them.
class WriterResolver {
 public:
  WriterResolver(const Scenario& scenario, const Cluster& cluster, Context& context) : cluster_(cluster), context_(context) {
    for (const Region& region : scenario.topology.regions)
      for (const Zone& zone : region.zones) zones_.push_back(zone.name);
    for (const NodePool& pool : scenario.topology.pools)
      if (std::ranges::count(cluster.pools, pool.name) > 0) occupied_.insert(occupied_.end(), pool.occupied.begin(), pool.occupied.end());
  }

  void resolve(const std::vector<ComponentDocument>& written, const std::string& section, std::vector<Component>& components) {
    for (Component& component : components) {
      const auto own = std::ranges::find_if(written, [&](const ComponentDocument& one) { return *one.name == component.spec.name; });
      const bool is_given = own != written.end() && own->writer;
      path_ = section + '.' + component.spec.name + ".writer";
      const bool has_own_standby = component.spec.runs == Runs::process && component.spec.replicas > 1 && is_database(component);
      if (component.of_management || (component.spec.runs != Runs::external && !has_own_standby)) {
        if (is_given)
          context_.warning(own->name.place,
                           "'" + path_ + "' has no effect unless the component runs as an external service, or is a database with several replicas");
      } else if (is_given || has_own_standby || (is_database(component) && spans_zones())) {
        component.writer = writer_of(is_given ? own->writer.value_or(WriterDocument{}) : WriterDocument{}, component.spec.runs);
      }
    }
  }

 private:
  bool is_database(const Component& component) const {
    const std::string& name = component.spec.name;
    return name == "database" || name == "managementDatabase" || (name == "secondaryStorage" && cluster_.storage.is_relational);
  }
  bool has_brokers_outside(const std::string& region) const {
    return std::ranges::any_of(occupied_, [&](const std::string& zone) { return region_part_of(zone) != region; });
  }
  bool spans_zones() const { return std::ranges::adjacent_find(occupied_, std::not_equal_to()) != occupied_.end(); }

  // Camunda wants the writer where the leaders are (camunda-docs of 8.10, multi-region-rdbms.md@0625473, Requirements).
  std::string usual_zone() const {
    const auto first = std::ranges::max_element(cluster_.shares, {}, &ZoneShare::priority);
    const auto leads = [&](const std::string& zone) { return zone == first->zone || region_part_of(zone) == first->zone; };
    const auto found = first == cluster_.shares.end() ? occupied_.end() : std::ranges::find_if(occupied_, leads);
    return found != occupied_.end() ? *found : occupied_.front();
  }

  std::optional<Component::Writer> writer_of(const WriterDocument& written, Runs runs) {
    if (occupied_.empty()) return std::nullopt;
    const std::string zone = written.zone.ok ? *written.zone : usual_zone();
    if (std::ranges::count(zones_, zone) == 0) {
      context_.error(written.zone.place, "there is no zone named '" + zone + "'" + did_you_mean(zone, zones_, context_));
      return std::nullopt;
    }
    if (runs == Runs::process)
      ignore(written.zone, "zone", "because the first replica of the database is its writer");
    else if (!written.zone.given)
      context_.explain_default(path_ + ".zone", zone, "assumption: the first zone of the brokers with the highest priority");
    const std::string region = region_part_of(zone);
    Failover from_region{};
    if (has_brokers_outside(region)) {
      from_region = failover_of("regionFailover", written.region_failover, written.region_failover_takes, promotion_by_hand, to_another_region);
    } else {
      const char* why = "because the database is recovered together with the brokers of its region";
      ignore(written.region_failover, "regionFailover", why);
      ignore(written.region_failover_takes, "regionFailoverTakes", why);
    }
    // Without a second zone in its region, the standby is in another region.
    const bool has_second_zone = std::ranges::count(zones_, region, region_part_of) > 1;
    const UsualFailover nearby = runs == Runs::process ? to_another_node : to_another_zone;
    const UsualFailover usual =
        has_second_zone || runs == Runs::process ? nearby : UsualFailover{from_region, "as regionFailover, because the region has one zone"};
    return Component::Writer{zone, failover_of("zoneFailover", written.zone_failover, written.zone_failover_takes, usual, nearby), from_region};
  }

  Failover failover_of(const std::string& key, const Written<By>& by, const Written<Duration>& takes, UsualFailover usual, UsualFailover automatic) {
    if (!by.given) context_.explain_default(path_ + '.' + key, failover_word(usual.failover.by), usual.source);
    if (by.ok && *by != usual.failover.by) usual = *by == By::none ? UsualFailover{{}, ""} : *by == By::hand ? promotion_by_hand : automatic;
    if (usual.failover.by == By::none) {
      ignore(takes, key + "Takes", "without a failover");
      return {};
    }
    if (!takes.given) context_.explain_default(path_ + '.' + key + "Takes", fmt::format("{:g}s", seconds(usual.failover.takes)), usual.source);
    return {usual.failover.by, takes.ok ? *takes : usual.failover.takes};
  }

  template <class Value>
  void ignore(const Written<Value>& written, const std::string& key, const char* why) {
    if (written.given) context_.warning(written.place, fmt::format("'{}.{}' has no effect {}", path_, key, why));
  }

  const Cluster& cluster_;
  Context& context_;
  std::vector<std::string> zones_, occupied_;  // All zones, and those with brokers of the cluster.
  std::string path_;                           // Of the writer at hand.
};

}  // namespace

void resolve_writers(const Document& document, Scenario& scenario, Context& context) {
  const auto resolve_one = [&](const ClusterDocument& written, Cluster& cluster) {
    if (!cluster.has_services) return;
    WriterResolver(scenario, cluster, context).resolve(written.components.value, cluster.path + ".components", cluster.components);
  };
  if (document.cluster && !scenario.clusters.empty()) resolve_one(*document.cluster, scenario.clusters.front());
  for (const ClusterDocument& written : *document.clusters)
    for (Cluster& cluster : scenario.clusters)
      if (cluster.path == "clusters." + *written.name) resolve_one(written, cluster);
  if (!scenario.management || !document.management) return;
  Management& management = *scenario.management;
  const auto managed = std::ranges::find_first_of(scenario.clusters, management.manages, {}, &Cluster::name);
  if (managed != scenario.clusters.end())
    WriterResolver(scenario, *managed, context).resolve(document.management->components, "management.components", management.components);
}

}  // namespace nines::scenarios
