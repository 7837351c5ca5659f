#include "scenarios/reader/import/topology.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "scenarios/reader/import/documents.hpp"
#include "scenarios/reader/import/kubernetes/programs.hpp"
#include "scenarios/reader/text/encoding.hpp"
#include "scenarios/reader/text/quantity.hpp"
#include "scenarios/reader/text/strings.hpp"

namespace nines::scenarios {
namespace {

constexpr std::size_t most_status_lines = 400'000;

// zbctl colours roles and health.
std::string without_colours(std::string_view text) {
  std::string plain;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] != '\x1b')
      plain += text[at];
    else
      at = std::min(text.find_first_of("m\n", at), text.size());
  }
  return plain;
}

// Adds one line of `zbctl status` to a tree that has the shape of its JSON.
void add_status_line(std::string_view line, const Place& place, Node& root, Node& brokers) {
  const auto after = [&](std::string_view head) { return without_margins(line.substr(head.size())); };
  const auto word = [&](std::string_view text) { return scalar_node(std::string(text.substr(0, text.find_first_of(" :,"))), place); };
  static constexpr std::pair<std::string_view, const char*> heads[] = {{"Cluster size:", "clusterSize"},
                                                                       {"Partitions count:", "partitionsCount"},
                                                                       {"Replication factor:", "replicationFactor"},
                                                                       {"Gateway version:", "gatewayVersion"}};
  for (const auto& [head, key] : heads)
    if (line.starts_with(head)) put(root, key, word(after(head)));
  if (line.starts_with("Broker ")) {
    Node& broker = brokers.items.emplace_back(map_node(place));
    put(broker, "partitions", {.kind = Node::Kind::list, .place = place, .entries = {}});
    put(broker, "nodeId", word(after("Broker ")));
    if (const std::size_t dash = line.find(" - "); dash != std::string_view::npos) put(broker, "host", word(line.substr(dash + 3)));
  }
  if (brokers.items.empty()) return;
  if (line.starts_with("Version:")) put(brokers.items.back(), "version", word(after("Version:")));
  if (!line.starts_with("Partition ")) return;
  Node& partition = brokers.items.back().entries.front().value.items.emplace_back(map_node(place));
  put(partition, "partitionId", word(after("Partition ")));
  const std::string_view state = without_margins(line.substr(std::min(line.find(':'), line.size() - 1) + 1));
  put(partition, "role", word(state));
  if (const std::size_t comma = state.find(','); comma != std::string_view::npos)
    put(partition, "health", word(without_margins(state.substr(comma + 1))));
}

Result<Node> tree_of_status(const SourceFile& file) {
  const std::string text = without_colours(as_utf8(file.text));
  Node root = map_node({file.name, 1, 1}), brokers{.kind = Node::Kind::list, .place = root.place, .entries = {}};
  std::size_t number = 1;
  for (std::string_view rest = text; !rest.empty(); ++number) {
    if (number > most_status_lines || file.text.size() > most_import_bytes)
      return fail(Place{file.name, 0, 0}, "a status may have at most 400,000 lines and 16 MiB");
    const std::string_view line = rest.substr(0, rest.find_first_of("\r\n"));
    rest.remove_prefix(line.size());
    rest.remove_prefix(rest.starts_with("\r\n") ? 2 : rest.empty() ? 0 : 1);
    const Place place{file.name, static_cast<int>(number), static_cast<int>(std::min(line.find_first_not_of(" \t"), line.size())) + 1};
    if (line.find("Cluster size:") != std::string_view::npos && root.find("clusterSize") != nullptr)
      return fail(place, "this is a second status, but a file may contain only one");
    add_status_line(without_margins(line), place, root, brokers);
  }
  put(root, "brokers", std::move(brokers));
  return root;
}

bool is_word(const std::string& text, std::string_view lower) {
  return std::equal(text.begin(), text.end(), lower.begin(), lower.end(), [](char a, char b) { return (a | 0x20) == b; });
}

// After a region was removed by force, the ids have gaps. If the list is complete, this numbers the brokers in the order of their ids.
void close_gaps(Node& root, RunningTopology& topology) {
  const auto list = std::find_if(root.entries.begin(), root.entries.end(), [](const Node::Entry& entry) { return entry.key == "brokers"; });
  if (list == root.entries.end()) return;
  std::map<std::int64_t, Node*> by_id;
  for (Node& broker : list->value.items) by_id[read_whole(text_below(broker, {"nodeId"})).value_or(-1)] = &broker;
  const int size = topology.brokers.value;
  if (std::cmp_not_equal(by_id.size(), size) || by_id.begin()->first < 0 || by_id.rbegin()->first < size) return;
  topology.warnings.push_back(
      {by_id.rbegin()->second->place, "the ids of the brokers have gaps, as after the removal of a region. The scenario numbers them from 0"});
  int number = 0;
  for (const auto& [id, broker] : by_id) put(*broker, "nodeId", scalar_node(std::to_string(number++), broker->place));
}

// The brokers of each partition, with the leader first.
Result<broker::Partitions> listed_replicas(const Node& root, RunningTopology& topology) {
  broker::Partitions partitions(static_cast<std::size_t>(topology.partitions.value));
  std::set<int> seen;
  const Node* sick = nullptr;
  for (const Node& broker : items_below(root, {"brokers"})) {
    Asked asked(broker, {});
    Said<int> id;  // The JSON of gRPC leaves out a 0.
    asked.whole("nodeId", 0, topology.brokers.value - 1, id);
    if (asked.errors().empty() && !seen.insert(id.value).second)
      asked.error(broker.place, "the broker " + std::to_string(id.value) + " is listed twice");
    if (!asked.errors().empty()) return fail(std::move(asked.errors()));
    for (const Node& partition : items_below(broker, {"partitions"})) {
      Asked of_partition(partition, {});
      Said<int> number;
      of_partition.whole("partitionId", 1, topology.partitions.value, number);
      if (of_partition.errors().empty() && !number.is_given) of_partition.error(partition.place, "a partition without partitionId");
      if (!of_partition.errors().empty()) return fail(std::move(of_partition.errors()));
      const std::string role = text_below(partition, {"role"}), health = text_below(partition, {"health"});
      auto& replicas = partitions[static_cast<std::size_t>(number.value - 1)];
      replicas.insert(role.empty() || is_word(role, "leader") ? replicas.begin() : replicas.end(), {id.value, 1});
      if (sick == nullptr && (is_word(role, "inactive") || (!health.empty() && !is_word(health, "healthy")))) sick = &partition;
    }
  }
  if (sick != nullptr)
    topology.warnings.push_back({sick->place, "this replica is currently unhealthy, but the scenario starts with a healthy cluster"});
  return partitions;
}

std::set<int> brokers_of(const broker::Partition& partition) {
  std::set<int> brokers;
  for (const broker::Assignment& replica : partition) brokers.insert(replica.broker);
  return brokers;
}

// Keeps the list only if it is complete and differs from round robin. Leaders change at any time, so they do not make a difference.
void keep_replicas(broker::Partitions listed, const Node& brokers, RunningTopology& topology) {
  const int replication = topology.replication.value;
  const broker::Partitions usual = broker::round_robin(topology.brokers.value, topology.partitions.value, replication);
  bool is_usual = true;
  for (std::size_t p = 0; p < listed.size(); ++p) {
    const std::set<int> members = brokers_of(listed[p]);
    if (std::cmp_not_equal(members.size(), replication) || members.size() != listed[p].size()) {
      topology.warnings.push_back({brokers.place, "partition " + std::to_string(p + 1) + " is listed with " + std::to_string(listed[p].size()) +
                                                      " of " + std::to_string(replication) + " replicas, so the scenario assumes round robin"});
      return;
    }
    is_usual = is_usual && members == brokers_of(usual[p]);
    int priority = replication;
    for (broker::Assignment& replica : listed[p]) replica.priority = priority--;
  }
  if (!is_usual)
    topology.replicas = {std::move(listed), origin_of(brokers, "brokers; assumed: the current leaders are the preferred ones"), brokers.place, true};
}

void read_hosts(const Node& root, RunningTopology& topology) {
  const Node* version = root.find("gatewayVersion");
  const auto& brokers = items_below(root, {"brokers"});
  for (auto broker = brokers.rbegin(); broker != brokers.rend(); ++broker) {
    if (!text_below(*broker, {"version"}).empty()) version = broker->find("version");
    if (const Node* host = broker->find("host"); host != nullptr && (host->text.ends_with(".svc") || host->text.find(".svc.") != std::string::npos))
      topology.is_on_kubernetes = {true, origin_of(*host, "the host is a Kubernetes service"), host->place, true};
  }
  if (version != nullptr) topology.version = {version->text, origin_of(*version, "version " + shown_name(version->text)), version->place, true};
}

// The host of a pod is POD.SERVICE.NAMESPACE.svc. Camunda's chart gives a broker the id "ordinal * regions + regionId".
void read_regions(const Node& root, RunningTopology& topology) {
  if (!topology.is_on_kubernetes.value) return;
  std::map<std::int64_t, std::string> site_of;
  std::set<std::string> sites;
  for (const Node& broker : items_below(root, {"brokers"})) {
    const std::string host = text_below(broker, {"host"});
    const std::size_t begin = host.find('.'), end = host.find(".svc");
    if (end != std::string::npos) sites.insert(site_of[read_whole(text_below(broker, {"nodeId"})).value_or(0)] = host.substr(begin, end - begin));
  }
  const int count = static_cast<int>(sites.size());
  if (count < 2) return;
  std::map<std::int64_t, std::string> of_region;
  const auto fits = [&](const auto& one) { return of_region.emplace(one.first % count, one.second).first->second == one.second; };
  const Place& place = topology.is_on_kubernetes.place;
  if (std::all_of(site_of.begin(), site_of.end(), fits))
    topology.regions = {count, origin_of(scalar_node({}, place), "the namespaces of the hosts"), place, true};
  else
    topology.warnings.push_back({place, "the brokers belong to " + std::to_string(count) + " services, but the scenario does not use them to place the brokers"});
}

Result<Node> tree_of_topology(const SourceFile& file) {
  if (is_status_text(as_utf8(file.text))) return tree_of_status(file);
  auto documents = read_documents(file);
  if (!documents) return fail(std::move(documents.error()));
  if (documents->size() > 1) return fail((*documents)[1].place, "this is a second topology, but a file may contain only one");
  return std::move(documents->front());
}

}  // namespace

bool is_status_text(std::string_view text) {
  const std::size_t at = text.find("Cluster size: ");
  if (at == std::string_view::npos || text.find("Partitions count: ") == std::string_view::npos) return false;
  const std::string_view before = text.substr(0, at), in_line = before.substr(before.find_last_of("\r\n") + 1);
  // An indented status is from a ticket or a web page, unless a resource of Kubernetes holds it.
  return in_line.empty() || (without_margins(in_line).empty() && text.find("apiVersion") == std::string_view::npos);
}

bool is_topology(const Node& document) {
  return document.find("clusterSize") != nullptr && document.find("partitionsCount") != nullptr && document.find("brokers") != nullptr;
}

Result<RunningTopology> read_topology(const SourceFile& file) {
  auto root = tree_of_topology(file);
  if (!root) return fail(root.error());
  RunningTopology topology;
  Asked asked(*root, {});
  const auto read = [&](const char* key, int most, Said<int>& out) {
    asked.whole(key, 1, most, out);
    if (asked.find(key) == nullptr) asked.error(root->place, std::string("the topology has no ") + key + "; give the whole response");
  };
  read("clusterSize", 2000, topology.brokers);
  read("partitionsCount", 20'000, topology.partitions);
  read("replicationFactor", std::min(15, topology.brokers.is_given ? topology.brokers.value : 15), topology.replication);
  if (!asked.errors().empty()) return fail(std::move(asked.errors()));
  close_gaps(*root, topology);
  auto listed = listed_replicas(*root, topology);
  if (!listed) return fail(std::move(listed.error()));
  const Node* brokers = root->find("brokers");
  keep_replicas(std::move(*listed), brokers == nullptr ? *root : *brokers, topology);
  read_hosts(*root, topology);
  read_regions(*root, topology);
  return topology;
}

Result<void> take_topology(const RunningTopology& topology, Deployment& deployment) {
  if (topology.brokers.value != deployment.brokers.value)
    return fail(topology.brokers.place, "the running cluster has " + std::to_string(topology.brokers.value) +
                                            " brokers, and the other files describe " + std::to_string(deployment.brokers.value) +
                                            "; import them separately");
  const auto take = [&](const Said<int>& running, Said<int>& configured, const char* what) {
    if (configured.is_given && configured.value != running.value)
      deployment.warnings.push_back({configured.place, std::string("the ") + what + " is " + std::to_string(configured.value) + " here and " +
                                                           std::to_string(running.value) +
                                                           " in the running cluster. The scenario uses the value of the running cluster"});
    configured = running;
  };
  take(topology.partitions, deployment.partitions, "number of partitions");
  take(topology.replication, deployment.replication, "replication factor");
  std::erase_if(deployment.settings, [](const ImportedSetting& setting) { return setting.key.starts_with("cluster.placement"); });
  deployment.replicas = topology.replicas;
  deployment.warnings.insert(deployment.warnings.end(), topology.warnings.begin(), topology.warnings.end());
  return {};
}

}  // namespace nines::scenarios
