#include "sim/server/review/own_files.hpp"

#include <algorithm>
#include <utility>

#include "sim/server/review/helm_keys.hpp"
#include "sim/server/review/kafka_keys.hpp"

namespace nines::scenarios::serve::review {
namespace {

// A change without a key in the files can still point to the line from which its value was read.
void add_lines_of_values(const Deployment& deployment, OwnFiles& own) {
  const auto add = [&](const std::string& path, const Place& place) {
    if (place.line > 0 && std::ranges::count(own.keys, path, &OwnKey::role) == 0)
      own.keys.push_back({.role = path, .file = basename_of(place.file), .line = place.line});
  };
  add("cluster.profile", deployment.profile.place);
  for (const auto& [key, count] : {std::pair{"cluster.brokers", &deployment.brokers},
                                   {"cluster.partitions", &deployment.partitions},
                                   {"cluster.replication", &deployment.replication}})
    if (count->is_given) add(key, count->place);
  for (const ImportedSetting& setting : deployment.settings)
    if (setting.value.is_given) add(setting.key, setting.value.place);
  for (const ImportedPool& pool : deployment.pools)
    if (pool.use == PoolUse::brokers && deployment.disk_bytes.is_given)
      add("topology.nodePools." + pool.name + ".disk.size", deployment.disk_bytes.place);
}

}  // namespace

OwnKey own_key(std::string role, std::string resource, std::string key, const Node* node) {
  OwnKey own{std::move(role), std::move(resource), std::move(key)};
  if (node == nullptr || node->kind != Node::Kind::scalar) return own;
  own.value = first_word(node->text);  // A typing mistake can join a value with the secret in the next line.
  own.file = basename_of(node->place.file);
  own.line = node->place.line;
  return own;
}

OwnFiles own_files_of(const std::vector<SourceFile>& files, const Deployment& deployment,
                      const Source& imported) {
  OwnFiles own{.scenario = imported.inputs().scenario.text};
  if (!deployment.has_raft_groups)
    add_kafka_keys(files, deployment, own);
  else if (deployment.values.kind == Node::Kind::map)
    add_helm_keys(deployment, imported, own);
  add_lines_of_values(deployment, own);
  return own;
}

}  // namespace nines::scenarios::serve::review
