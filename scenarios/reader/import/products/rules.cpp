#include "scenarios/reader/import/products/rules.hpp"

#include <algorithm>
#include <array>
#include <initializer_list>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "scenarios/reader/import/products/lookup.hpp"

namespace nines::scenarios {
namespace {

bool is_stateful_set(const SeenProgram& program) { return program.set != nullptr && text_below(*program.set, {"kind"}) == "StatefulSet"; }

// Compose files also use a product's image for clients and set-up steps. These have a command that starts no server.
bool may_start_server(const SeenProgram& program, std::initializer_list<std::string_view> signs) {
  const auto command = command_of(*program.container);
  const auto has_sign = [&](const Node* word) {
    return std::ranges::any_of(signs, [&](std::string_view sign) { return word->text.find(sign) != std::string::npos; });
  };
  return program.set != nullptr || !program.pods.empty() || command.empty() || std::ranges::any_of(command, has_sign);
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

// Whether the storage of a Vault is not in the files, and its pods have a volume claim.
bool is_raft_assumed(const SeenProgram& server) { return !storage_of_vault(server) && !has_word(server, "-dev") && has_claim_for_data(server); }

// Vault docs, "seal stanza": without one, and without VAULT_SEAL_TYPE, it uses Shamir keys.
void read_seal(const SeenProgram& server, std::span<const SourceFile> files, Deployment& deployment) {
  std::optional<ProductValue> seal = label_of_block(server, "seal");
  if (const Node* type = server.configuration.variable("VAULT_SEAL_TYPE")) seal = {"VAULT_SEAL_TYPE", type->text, type->place};
  if (!seal) return set_key(deployment, "cluster.unseal", {"by-hand", assumed("the files name no seal")});
  const Place place = place_in_file(*seal, files);
  set_key(deployment, "cluster.unseal", {seal->text == "shamir" ? "by-hand" : "auto", origin_of(scalar_node({}, place), seal->name), place, true});
}

}  // namespace

bool votes_in_etcd(const SeenProgram& program) {
  return !has_word(program, "grpc-proxy") && !has_word(program, "gateway") && !has_word(program, "sleep infinity") &&
         (is_stateful_set(program) || !has_word(program, "etcdctl") || has_word(program, "etcd "));
}

bool votes_in_kafka(const SeenProgram& program) {
  if (!program.label("strimzi.io/cluster").empty()) return program.label("strimzi.io/controller-role") == "true";
  if (const auto roles = find_value(program, "process_roles")) return roles->text.find("controller") != std::string::npos;
  const std::string component = program.label("app.kubernetes.io/component");
  if (!component.empty() && component != "kafka") return component.starts_with("controller");
  return !find_value(program, "zookeeper_connect") && !has_word(program, "kafka-topics") && may_start_server(program, {"server-start", "/run"});
}

bool is_broker_of_kafka(const SeenProgram& program) {
  const std::string is_broker = program.label("strimzi.io/broker-role");
  if (!is_broker.empty() || !program.label("strimzi.io/cluster").empty()) return is_broker == "true";
  if (const auto roles = find_value(program, "process_roles")) return roles->text.find("broker") != std::string::npos;
  const std::string component = program.label("app.kubernetes.io/component");
  if (!component.empty() && component != "kafka") return component == "broker" || component == "controller-eligible";
  return !has_word(program, "kafka-topics") && may_start_server(program, {"server-start", "/run"});
}

bool votes_in_redpanda(const SeenProgram& program) {
  return !has_word(program, "topic ") && !has_word(program, "rpk cluster") && may_start_server(program, {"start", "entrypoint"});
}

// Only JetStream replicates. A configuration that is not in the files may switch it on.
bool may_have_jetstream(const SeenProgram& server) {
  const auto is_on = [](const std::string& value) { return !value.starts_with("false") && !value.starts_with("disable") && !value.starts_with("off"); };
  const std::vector<std::string> values = whole_values(server, "jetstream");
  return has_word(server, "-js") || has_word(server, "--js") || !server.configuration.missing.empty() || std::any_of(values.begin(), values.end(), is_on);
}

bool votes_in_rabbitmq(const SeenProgram& program) {
  const bool runs_tool = has_word(program, "rabbitmqctl") || has_word(program, "rabbitmqadmin");
  return !runs_tool || may_start_server(program, {"rabbitmq-server", "entrypoint", ".sh"});
}

bool votes_in_consul(const SeenProgram& program) {
  if (const auto mode = find_value(program, "agent_mode")) return mode->text == "server";  // Of Bitnami's image.
  const auto server = find_value(program, "server");
  return (server && server->text != "false") || find_value(program, "bootstrap_expect") || program.label("component") == "server" ||
         has_word(program, "-dev") || command_of(*program.container).empty();
}

bool votes_in_cockroachdb(const SeenProgram& program) { return has_word(program, "start") || is_stateful_set(program); }

bool votes_in_nomad(const SeenProgram& program) { return has_word(program, "-server") || find_value(program, "bootstrap_expect"); }

bool votes_in_vault(const SeenProgram& server) {
  const auto storage = storage_of_vault(server);
  return storage ? storage->text == "raft" : is_raft_assumed(server);
}

Error refusal_of_vault(const SeenProgram& server) {
  const std::string only = "only Vault with Raft storage (Integrated Storage) is simulated, by the profile 'vault'";
  if (const auto storage = storage_of_vault(server))
    return {storage->place, fmt::format("this Vault has the storage '{}', and {}{}", first_word(storage->text), only,
                                        storage->text == "consul" || storage->text == "etcd" ? "; import the servers of that storage instead" : "")};
  if (has_word(server, "-dev")) return {server.replicas.place, "this Vault runs in development mode, with its data in memory; " + only};
  const auto& missing = server.configuration.missing;
  if (missing.empty()) return {server.replicas.place, "the files name no storage backend for this Vault; " + only};
  return {missing.front().place,
          fmt::format("the storage of this Vault is not known, because {} is not read; {}. If that is its storage, set the variable "
                      "VAULT_RAFT_NODE_ID",
                      shown_name(missing.front().name, 100), only)};
}

void read_more_of_vault(const SeenProgram& server, std::span<const SourceFile> files, Deployment& deployment) {
  if (is_raft_assumed(server))
    deployment.warnings.push_back(
        {server.replicas.place,
         "the files name no storage backend for this Vault. The scenario assumes Raft storage, because its pods have a volume claim"});
  read_seal(server, files, deployment);
}

std::vector<std::string> folders_of_camunda() { return {"/usr/local/zeebe/data/", "/usr/local/camunda/data/"}; }

// Each image has only one of them (Dockerfile and camunda.Dockerfile in camunda/camunda).
std::vector<std::string> usual_folders_of_camunda(const SeenProgram& broker) {
  const Image image = broker.image();
  if (image.repository.find("camunda/") == std::string::npos) return {};
  if (image.name == "zeebe" || image.name == "camunda") return {"/usr/local/" + image.name + "/data/"};
  return folders_of_camunda();
}

// nats-server, server/jetstream.go.
std::vector<std::string> usual_folders_of_nats(const SeenProgram& server) {
  const auto& files = server.configuration.files;
  const auto may_name_folder = [](const std::string& text) {
    return std::ranges::any_of(std::array{"store_dir", "include", ".sh", "$"}, [&](const char* part) { return text.find(part) != std::string::npos; });
  };
  const std::string repository = server.image().repository;
  if (repository != "nats" && !repository.ends_with("library/nats")) return {};
  if (files.empty() && (has_word(server, "-c") || has_word(server, "--config"))) return {};
  if (may_name_folder(command_text(*server.container))) return {};
  if (std::ranges::any_of(files, [&](const Configuration::File& file) { return may_name_folder(file.text->text); })) return {};
  return {"/tmp/nats/jetstream/"};
}

bool is_size_of_zero(std::string_view size) {
  return size.starts_with('0') && size.substr(0, size.find(',')).find_first_of("123456789") == std::string_view::npos;
}

}  // namespace nines::scenarios
