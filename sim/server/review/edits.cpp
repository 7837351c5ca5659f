#include "sim/server/review/edits.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include <fmt/format.h>

#include "scenarios/reader/schema/product_rules.hpp"
#include "sim/server/review/helm_keys.hpp"
#include "sim/server/review/kafka_edits.hpp"

namespace nines::scenarios::serve::review {
namespace {

// These keys say what is asked of a cluster, or what is known about its surroundings. Nobody installs them.
bool describes_the_world(const std::string& path) {
  constexpr std::array sections{"catalogs.distances",
                                "catalogs.faults",
                                "cluster.load",
                                "cluster.service",
                                "cluster.state",
                                "costs.convertTo",
                                "costs.currency",
                                "confirmed",
                                "costs.disks",
                                "costs.servicePrices",
                                "expect",
                                "faults",
                                "simulation",
                                "topology.assumedRegions",
                                "topology.clients",
                                "topology.distances",
                                "unread"};
  return path.ends_with(".price") || std::ranges::any_of(sections, [&](const std::string& section) {
           return path == section || path.starts_with(section + '.');
         });
}

// The keys of one product mean nothing to another.
bool have_one_product(const Scenario& before, const Scenario& after) {
  if (before.clusters.size() != 1 || after.clusters.size() != 1) return false;
  const Product &was = product_of(before.clusters.front()), &is = product_of(after.clusters.front());
  return was.words.name == is.words.name && was.has_topics() == is.has_topics();
}

}  // namespace

const OwnKey* EditList::key_for(std::string_view role, std::string_view topic) const {
  const auto key = std::ranges::find_if(own.keys, [&](const OwnKey& one) {
    return one.role == role && one.topic == topic && !one.key.empty();
  });
  return key == own.keys.end() ? nullptr : &*key;
}

const Difference* EditList::difference_at(std::string_view path) const {
  const auto at = std::ranges::find(differences, path, &Difference::path);
  return at == differences.end() ? nullptr : &*at;
}

void EditList::edit(OwnKey at, std::string to, const std::string& note) {
  if (at.value == to) return;
  if (!note.empty()) at.note = note;
  found.edits.push_back({std::move(at), std::move(to)});
}

void EditList::explain(const std::string& path, std::string note) {
  const Difference* difference = difference_at(path);
  if (difference == nullptr || !covered.insert(path).second) return;
  found.others.push_back({difference->said(), {.role = path, .note = std::move(note)}});
}

std::string kubernetes_size(std::int64_t bytes) {
  constexpr std::int64_t mib = 1 << 20, gib = 1 << 30;
  return bytes % gib == 0 ? fmt::format("{}Gi", bytes / gib) : fmt::format("{}Mi", (bytes + mib - 1) / mib);
}

bool is_spread_over_zones(const Cluster& cluster) {
  return cluster.spread == Spread::zone || cluster.spread == Spread::scheduler;
}

std::string zone_constraint(const std::string& labels) {
  return "{maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, "
         "labelSelector: {matchLabels: {" +
         labels + "}}}";
}

Edits edits_for(const OwnFiles& own, const Source& before, const Source& after) {
  EditList list{own, before.scenario(), after.scenario(), differences_between(before, after)};
  const bool is_same_product = have_one_product(list.before, list.after);
  if (is_same_product && own.kind == OwnFiles::Kind::helm) add_helm_edits(list);
  if (is_same_product && (own.kind == OwnFiles::Kind::strimzi || own.kind == OwnFiles::Kind::kafka))
    add_kafka_edits(list);
  if (!list.found.edits.empty())
    list.explain("cluster.profile", "The keys above are those of the release that was imported.");
  for (const Difference& one : list.differences) {
    if (list.covered.contains(one.path) || describes_the_world(one.path)) continue;
    OtherChange& other = list.found.others.emplace_back(OtherChange{one.said(), {one.path}});
    if (one.path.empty()) other.at.note = "The cluster needs machines in all of them.";
    if (const auto known = std::ranges::find(own.keys, one.path, &OwnKey::role); known != own.keys.end()) {
      other.at.file = known->file;
      other.at.line = known->line;
    }
  }
  return std::move(list.found);
}

}  // namespace nines::scenarios::serve::review
