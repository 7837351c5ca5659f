#include "scenarios/reader/import/outline.hpp"

#include <algorithm>
#include <string>

#include "scenarios/reader/import/kafka/cluster.hpp"
#include "scenarios/reader/import/kubernetes/strimzi.hpp"
#include "scenarios/reader/import/products/lookup.hpp"
#include "scenarios/reader/import/products/products.hpp"
#include "scenarios/reader/import/products/table.hpp"
#include "scenarios/reader/text/release.hpp"

namespace nines::scenarios {
namespace {

// A program, or a resource of Strimzi.
struct OutlinedServer {
  Said<std::string> kafka_release{};  // Empty for another product, or if the files name no release.
  bool uses_zookeeper = false;
  bool keeps_protocol = false;  // During an upgrade, new brokers speak the protocol of the old ones.
};

// With ZooKeeper, a rolling upgrade needs a fixed inter.broker.protocol.version: Kafka docs, "Upgrading".
OutlinedServer outlined_program(const SeenProgram& program) {
  const Node* image = program.container->find("image");
  if (program.product().profile.name != kafka_controllers_profile || image == nullptr) return {};
  const bool uses_zookeeper = find_value(program, "zookeeper_connect").has_value();
  return {{tag_of_product(program), {}, image->place}, uses_zookeeper, find_value(program, "inter_broker_protocol_version").has_value()};
}

// The operator holds the protocol back itself: strimzi-kafka-operator, ZooKeeperVersionChangeCreator.java.
OutlinedServer outlined_resource(const Node& kafka) {
  OutlinedServer server{.uses_zookeeper = below(kafka, {"spec", "zookeeper"}) != nullptr, .keeps_protocol = true};
  if (const Node* version = below(kafka, {"spec", "kafka", "version"})) server.kafka_release = {version->text, {}, version->place};
  return server;
}

void open_if_configuration(const Node& reference, const std::string& path, const ReadNeighbour& read_neighbour) {
  const auto ends = {".cfg", ".conf", ".properties", ".env"};
  if (std::ranges::any_of(ends, [&](const char* end) { return path.ends_with(end); })) read_neighbour(reference.place.file, path);
}

void open_files_of_service(const Node& service, const ReadNeighbour& read_neighbour) {
  for (const Node& mount : items_below(service, {"volumes"})) {
    const std::string source = mount.text.substr(0, mount.text.find(':'));
    open_if_configuration(mount, source.empty() ? text_below(mount, {"source"}) : source, read_neighbour);
  }
  const Node* files = service.find("env_file");
  if (files == nullptr) return;
  if (!files->text.empty()) read_neighbour(files->place.file, files->text);
  for (const Node& file : files->items) read_neighbour(file.place.file, file.text.empty() ? text_below(file, {"path"}) : file.text);
}

}  // namespace

Result<void> add_outline_of_programs(const std::vector<SeenProgram>& programs, const std::vector<Node>& resources, Deployment& outline) {
  std::vector<OutlinedServer> servers;
  int processes = 0;
  for (const Node& resource : resources)
    if (is_of_strimzi(resource, "Kafka")) servers.push_back(outlined_resource(resource));
  for (const SeenProgram& program : programs) {
    if (program.runs.product == nullptr) continue;
    outline.servers.push_back(program.name);
    const std::vector<UnreadSetting>& missing = program.configuration.missing;
    outline.unread.insert(outline.unread.end(), missing.begin(), missing.end());
    servers.push_back(outlined_program(program));
    processes += program.replicas.value;
  }
  for (const OutlinedServer& server : servers)
    if (server.uses_zookeeper && numbers_of_release(server.kafka_release.value) >= std::vector{4})
      return fail(server.kafka_release.place, "Kafka 4 and later cannot use ZooKeeper; migrate to KRaft first");
  const auto upgrades_with_first = [&](const OutlinedServer& server) {
    return server.kafka_release.value == servers.front().kafka_release.value && (server.keeps_protocol || processes == 1);
  };
  if (!servers.empty() && std::ranges::all_of(servers, upgrades_with_first)) outline.version = servers.front().kafka_release;
  return {};
}

void open_files_of_zookeeper(const std::vector<Node>& compose, const ReadNeighbour& read_neighbour) {
  for (const Node& document : compose) {
    const Node* services = document.find("services");
    if (services == nullptr || !read_neighbour) continue;
    for (const Node::Entry& service : services->entries)
      if (text_below(service.value, {"image"}).find("zookeeper") != std::string::npos) open_files_of_service(service.value, read_neighbour);
  }
}

}  // namespace nines::scenarios
