#include "scenarios/reader/import/kubernetes/pins.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "scenarios/reader/import/kubernetes/programs.hpp"
#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios {
namespace {

// The zones that a storage class allows. Empty if it allows any. Each CSI driver has its own key, such as topology.gke.io/zone.
std::set<std::string> zones_of_class(const Node& storage_class) {
  std::set<std::string> zones;
  for (const Node& term : items_below(storage_class, {"allowedTopologies"})) {
    const std::vector<Node>& rules = items_below(term, {"matchLabelExpressions"});
    const auto rule = std::find_if(rules.begin(), rules.end(), [](const Node& one) { return text_below(one, {"key"}).ends_with("/zone"); });
    if (rule == rules.end()) return {};
    for (const Node& value : items_below(*rule, {"values"})) zones.insert(value.text);
  }
  return zones;
}

bool has_one_zone_per_region(const std::set<std::string>& zones, std::size_t regions) {
  std::set<std::string> seen;
  for (const std::string& zone : zones)
    if (const std::string region = region_of_zone(zone); !is_place_name(zone) || !seen.insert(region.empty() ? zone : region).second) return false;
  return !zones.empty() && zones.size() <= regions;
}

}  // namespace

void read_pins(const Lists& lists, const std::function<bool(std::string_view)>& is_of_brokers, BrokerRules& rules, Deployment& deployment) {
  const std::vector<ImportedZone>& named = deployment.named_zones.value;
  const std::size_t regions = std::max(static_cast<std::size_t>(rules.regions.value), named.size());
  const int pods = named.empty() ? (deployment.brokers.value + rules.regions.value - 1) / rules.regions.value : named.front().brokers;
  std::map<std::string, std::string> zone_of_class;
  for (const Node* one : lists.storage_classes)
    if (const std::set<std::string> zones = zones_of_class(*one); has_one_zone_per_region(zones, regions))
      zone_of_class[text_below(*one, {"metadata", "name"})] = *zones.begin();
  std::map<std::int64_t, std::string> zone_of_pod;
  const Node* first = nullptr;
  for (const Node* claim : lists.claims) {
    const std::string name = text_below(*claim, {"metadata", "name"});
    const std::size_t dash = name.rfind('-');
    const auto pod = dash == std::string::npos ? std::nullopt : read_whole(std::string_view(name).substr(dash + 1));
    const auto zone = zone_of_class.find(text_below(*claim, {"spec", "storageClassName"}));
    if (!pod || *pod < 0 || *pod >= pods || zone == zone_of_class.end() || !is_of_brokers(std::string_view(name).substr(0, dash))) continue;
    zone_of_pod[*pod] = zone->second;
    if (first == nullptr) first = claim;
  }
  if (first == nullptr) return;
  if (std::cmp_less(zone_of_pod.size(), pods)) {
    deployment.warnings.push_back({first->place, fmt::format("only {} of {} brokers have a volume claim that pins them to a zone, so the scenario "
                                                             "ignores these claims; add one for each broker",
                                                             zone_of_pod.size(), pods)});
    return;
  }
  std::vector<std::string> zones;
  std::vector<int> pins;
  for (const auto& [pod, zone] : zone_of_pod) {
    const auto index = std::find(zones.begin(), zones.end(), zone) - zones.begin();
    if (std::cmp_equal(index, zones.size())) zones.push_back(zone);
    pins.push_back(static_cast<int>(index));
  }
  if (zones.size() > most_zones_of_a_region) return;
  rules.pins = std::move(pins);
  Scheduling& scheduling = rules.scheduling;
  const std::string how = origin_of(*first, "volume claims that pin each broker to a zone");
  scheduling.zone = {Wish::hard, how, first->place, true};
  scheduling.skew = 1;
  scheduling.is_pinned = true;
  if (regions > 1) return;
  scheduling.zones = std::move(zones);
  scheduling.zones_how = how;
  scheduling.zones_place = first->place;
}

}  // namespace nines::scenarios
