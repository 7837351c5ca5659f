#include "sim/commands/compare/files/compose_network.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string>

namespace nines::scenarios {
namespace {

using NetworkNames = std::set<std::string>;
using JoinedNetworks = std::map<std::string, NetworkNames>;  // By the key of the service.

bool is_blank(const RawValue& value) {
  return value.text == "null" || value.text == "{}" || value.text == "[]";
}

NetworkNames networks_of_service(const RawTree& service) {
  if (tree_below(&service, {"networkmode"}) != nullptr) return {};
  NetworkNames names;
  if (const RawTree* networks = tree_below(&service, {"networks"})) {
    for (const RawValue& value : networks->values)
      if (!is_blank(value)) names.insert(value.text);
    for (const auto& [name, options] : networks->children) names.insert(name);
  }
  return names.empty() ? NetworkNames{"default"} : names;
}

JoinedNetworks networks_of_cluster(const RawTree& root, const BrokerReach& reach) {
  JoinedNetworks joined;
  for (const auto& [key, part] : root.children)
    if (part.word == compose_service_word && !reach.bystanders.contains(key))
      joined[key] = networks_of_service(part);
  return joined;
}

// A plain network is a bridge that only this project uses. It is not plain if it is not declared.
bool is_plain_network(const RawTree& root, const std::string& name) {
  const RawTree* declared = KeyPath{.steps = {"compose", "networks"}}.find_in(root);
  if (declared == nullptr || !declared->children.contains(name)) return name == "default";
  const auto is_bridge = [](const auto& option) {
    return option.first == "driver" && only_value(&option.second) == "bridge";
  };
  return std::ranges::all_of(declared->children.at(name).children, is_bridge);
}

bool share_network(const NetworkNames& one, const NetworkNames& other) {
  return std::ranges::any_of(one, [&](const std::string& name) { return other.contains(name); });
}

// Servers outside the files can be on a network that is not plain, so no service may leave such a network.
// It may join one only in addition to a plain one.
bool stays_connected(const JoinedNetworks& before, const JoinedNetworks& after, const ComparedFiles& files) {
  for (const auto& entry : before) {
    const std::string& service = entry.first;
    const NetworkNames& old_names = entry.second;
    if (!after.contains(service)) return false;
    const NetworkNames& names = after.at(service);
    const auto may_leave = [&](const std::string& name) {
      return names.contains(name) || is_plain_network(files.before, name);
    };
    const auto is_usable = [&](const std::string& name) {
      return old_names.contains(name) || is_plain_network(files.after, name);
    };
    if (!std::ranges::all_of(old_names, may_leave)) return false;
    if (names != old_names && std::ranges::none_of(names, is_usable)) return false;
    for (const auto& [other, its_old_names] : before)
      if (share_network(old_names, its_old_names) &&
          (!after.contains(other) || !share_network(names, after.at(other))))
        return false;
  }
  return true;
}

// A server with several addresses may tell its peers one that they cannot reach.
bool have_servers_same_networks(const JoinedNetworks& joined, const Basis& basis, const BrokerReach& reach) {
  std::set<NetworkNames> kinds;
  for (const std::string& server : basis.servers)
    if (const auto found = joined.find("service " + server);
        found != joined.end() && !reach.clients.contains(found->first))
      kinds.insert(found->second);
  return kinds.size() == 1;
}

bool is_about_plain_network(const RawDifference& one, const ComparedFiles& files) {
  if (one.key.starts_with("/compose/services/#/networks/"))
    return !one.is_of_whole_part() && one.steps.size() <= 3;
  if (!one.key.starts_with("/compose/networks/") || one.steps.size() < 3) return false;
  const auto is_plain_or_absent = [&](const RawTree& root) {
    return one.find_in(root, one.steps.size() - 3) == nullptr || is_plain_network(root, one.steps[2]);
  };
  return is_plain_or_absent(files.before) && is_plain_or_absent(files.after);
}

// Compose refuses a project in which a service joins a network that is not declared.
bool loses_declaration(const RawDifference& one, const ComparedFiles& files, const JoinedNetworks& joined) {
  if (one.part() != "compose" || one.steps[2] == "default") return false;
  const auto joins_it = [&](const auto& service) { return service.second.contains(one.steps[2]); };
  return one.find_in(files.after, one.steps.size() - 3) == nullptr && std::ranges::any_of(joined, joins_it);
}

}  // namespace

bool keeps_cluster_connected(const RawDifference& one, const ComparedFiles& files,
                             const BrokerReach& old_reach, const BrokerReach& new_reach) {
  if (!is_about_plain_network(one, files)) return false;
  const JoinedNetworks before = networks_of_cluster(files.before, old_reach);
  const JoinedNetworks after = networks_of_cluster(files.after, new_reach);
  return stays_connected(before, after, files) && have_servers_same_networks(after, files.head, new_reach) &&
         !loses_declaration(one, files, after);
}

}  // namespace nines::scenarios
