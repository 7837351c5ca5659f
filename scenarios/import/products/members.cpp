#include "scenarios/import/products/members.hpp"

#include <algorithm>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "scenarios/import/products/lookup.hpp"
#include "scenarios/text/quantity.hpp"

namespace nines::scenarios {
namespace {

// The number of members in "a=URL,b=URL" of etcd or "1@HOST,2@HOST" of Kafka. It is 0 if the list is computed at the start.
int names_in(std::string_view list) {
  std::set<std::string_view> names;
  while (!list.empty()) {
    const std::string_view one = list.substr(0, list.find(','));
    list.remove_prefix(std::min(list.size(), one.size() + 1));
    const std::size_t end = one.find_first_of("=@");
    if (end == std::string_view::npos || one.starts_with('$')) return 0;
    names.insert(one.substr(0, end));
  }
  return static_cast<int>(names.size());
}

int members_listed_in(const ProductValue& list, Role product) {
  if (product != Role::consul && product != Role::nomad) return names_in(list.text);
  return static_cast<int>(std::clamp<std::int64_t>(read_whole(list.text).value_or(0), 0, 2000));
}

// Only JetStream replicates. A configuration that is not in the files may switch it on.
bool may_have_jetstream(const SeenProgram& server) {
  const auto is_on = [](const std::string& value) { return !value.starts_with("false") && !value.starts_with("disable") && !value.starts_with("off"); };
  const std::vector<std::string> values = whole_values(server, "jetstream");
  return has_word(server, "-js") || has_word(server, "--js") || !server.configuration.missing.empty() || std::any_of(values.begin(), values.end(), is_on);
}

// Vault docs, "storage stanza" and "Integrated storage". `backend` is the stanza's older name.
std::optional<ProductValue> storage_of_vault(const SeenProgram& server) {
  for (const char* block : {"storage", "backend"})
    if (auto storage = label_of_block(server, block)) return storage;
  for (const Node& variable : server.configuration.variables)
    if (std::string name = text_below(variable, {"name"}); name == "VAULT_RAFT_NODE_ID" || name == "VAULT_RAFT_PATH")
      return ProductValue{std::move(name), "raft", variable.place};
  return std::nullopt;
}

// The setting with which a product writes nothing to its disk. Sources: nats-server, server/opts.go, and `fileStore.enabled` in its chart; Consul
// docs, "agent -dev"; CockroachDB docs, "cockroach start", --store.
std::optional<ProductValue> setting_for_memory(const SeenProgram& member) {
  const auto is_zero = [](std::string_view size) {
    return size.starts_with('0') && size.substr(0, size.find(',')).find_first_of("123456789") == std::string_view::npos;
  };
  if (member.role == Role::nats)
    for (const char* name : {"max_file_store", "max_file"})
      if (auto most = find_value(member, name); most && is_zero(most->text)) return most;
  if (auto mode = member.role == Role::consul ? find_value(member, "dev") : std::nullopt; mode && mode->text != "false") return mode;
  if (auto store = member.role == Role::cockroachdb ? find_value(member, "store") : std::nullopt; store && store->text.find("type=mem") != std::string::npos)
    return store;
  if (auto folder = find_value(member, "data_dir"); folder && folder->text.starts_with("/dev/shm")) return folder;
  return std::nullopt;
}

// A claim for audit logs says nothing about the storage.
bool has_claim_for_data(const SeenProgram& server) {
  const auto is_for_data = [](const std::string& name) { return name.find("audit") == std::string::npos && name.find("log") == std::string::npos; };
  const auto is_template = [&](const Node& claim) { return is_for_data(text_below(claim, {"metadata", "name"})); };
  const auto is_claim = [&](const Node& volume) {
    return volume.find("persistentVolumeClaim") != nullptr && is_for_data(text_below(volume, {"name"}));
  };
  return std::ranges::any_of(items_below(*server.spec, {"volumes"}), is_claim) ||
         (server.set != nullptr && std::ranges::any_of(items_below(*server.set, {"spec", "volumeClaimTemplates"}), is_template));
}

}  // namespace

bool is_resource_of_operator(const SeenProgram& program) { return program.set != nullptr && program.set->find("metadata") == nullptr; }

bool is_raft_assumed(const SeenProgram& server) {
  return server.role == Role::vault && !storage_of_vault(server) && !has_word(server, "-dev") && has_claim_for_data(server);
}

bool votes(const SeenProgram& program) {
  const std::string component = program.label("app.kubernetes.io/component");
  const auto command = command_of(*program.container);
  const bool is_stateful_set = program.set != nullptr && text_below(*program.set, {"kind"}) == "StatefulSet";
  // Compose files also use a product's image for clients and set-up steps. These have a command that starts no server.
  const auto may_start = [&](std::initializer_list<std::string_view> signs) {
    const auto has_sign = [&](const Node* word) {
      return std::any_of(signs.begin(), signs.end(), [&](std::string_view sign) { return word->text.find(sign) != std::string::npos; });
    };
    return program.set != nullptr || !program.pods.empty() || command.empty() || std::any_of(command.begin(), command.end(), has_sign);
  };
  switch (program.role) {
    case Role::kafka: {
      if (!program.label("strimzi.io/cluster").empty()) return program.label("strimzi.io/controller-role") == "true";
      if (const auto roles = find_value(program, "process_roles")) return roles->text.find("controller") != std::string::npos;
      if (!component.empty() && component != "kafka") return component.starts_with("controller");
      return !find_value(program, "zookeeper_connect") && !has_word(program, "kafka-topics") && may_start({"server-start", "/run"});
    }
    case Role::consul: {
      if (const auto mode = find_value(program, "agent_mode")) return mode->text == "server";  // Of Bitnami's image.
      const auto server = find_value(program, "server");
      return (server && server->text != "false") || find_value(program, "bootstrap_expect") || program.label("component") == "server" ||
             has_word(program, "-dev") || command.empty();
    }
    case Role::nats: return may_have_jetstream(program);
    case Role::vault: {
      const auto storage = storage_of_vault(program);
      return storage ? storage->text == "raft" : is_raft_assumed(program);
    }
    case Role::nomad: return has_word(program, "-server") || find_value(program, "bootstrap_expect");
    case Role::cockroachdb: return has_word(program, "start") || is_stateful_set;
    case Role::etcd:
      return !has_word(program, "grpc-proxy") && !has_word(program, "gateway") && !has_word(program, "sleep infinity") &&
             (is_stateful_set || !has_word(program, "etcdctl") || has_word(program, "etcd "));
    case Role::redpanda: return !has_word(program, "topic ") && !has_word(program, "rpk cluster") && may_start({"start", "entrypoint"});
    case Role::rabbitmq:
      return (!has_word(program, "rabbitmqctl") && !has_word(program, "rabbitmqadmin")) || may_start({"rabbitmq-server", "entrypoint", ".sh"});
    default: return true;
  }
}

Error refusal_of_vault(const SeenProgram& server) {
  const std::string only = "only Vault with Raft storage (Integrated Storage) is simulated, by the profile 'vault'";
  if (const auto storage = storage_of_vault(server))
    return {storage->place, fmt::format("this Vault has the storage '{}', and {}{}", first_word(storage->text), only,
                                        storage->text == "consul" || storage->text == "etcd" ? "; import the servers of that storage instead" : "")};
  if (has_word(server, "-dev")) return {server.replicas.place, "this Vault runs in development mode, with its data in memory; " + only};
  const auto& missing = server.configuration.missing;
  if (missing.empty()) return {server.replicas.place, "the files name no storage of this Vault; " + only};
  return {missing.front().place,
          fmt::format("the storage of this Vault is not known, because {} is not read; {}. If that is its storage, set the variable "
                      "VAULT_RAFT_NODE_ID",
                      shown_name(missing.front().name, 100), only)};
}

void count_members(std::span<const SeenProgram* const> members, std::span<const SourceFile> files, Deployment& deployment) {
  const SeenProgram& last = *members.back();
  const char* setting = last.role == Role::etcd ? "initial_cluster" : last.role == Role::kafka ? "controller_quorum_voters" : "bootstrap_expect";
  // A member that was added later lists all earlier ones.
  std::optional<ProductValue> list;
  int listed = 0;
  for (const SeenProgram* member : members.last(std::min(members.size(), most_compared_members)))
    if (auto own = find_value(*member, setting); own && members_listed_in(*own, last.role) >= listed) {
      listed = members_listed_in(*own, last.role);
      list = std::move(own);
    }
  const int started = deployment.brokers.value;
  // Members may have joined a running cluster later, and Consul's number is only the least one.
  const bool is_least = last.role == Role::consul || last.role == Role::nomad || !last.pods.empty();
  if (!list || listed == 0 || listed == started || (listed < started && is_least)) return;
  const Place place = place_in_file(*list, files);
  if (listed > started && last.pods.empty())
    deployment.brokers = {listed, origin_of(scalar_node({}, place), shown_name(list->name)), place, true};
  else
    deployment.warnings.push_back({place, fmt::format("{} names {} and the files start {} members; the scenario has one cluster of the latter",
                                                      shown_name(list->name), listed, started)});
}

void read_store_in_memory(const SeenProgram& member, std::span<const SourceFile> files, Deployment& deployment) {
  const std::optional<ProductValue> setting = setting_for_memory(member);
  if (!setting) return;
  const Place place = place_in_file(*setting, files);
  deployment.disk_type = {"memory", origin_of(scalar_node({}, place), shown_name(setting->name)) + ": the data is only in memory", place, true};
}

}  // namespace nines::scenarios
