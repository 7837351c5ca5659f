#include "scenarios/reader/import/kafka/cluster.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "scenarios/reader/import/kafka/config_def.hpp"
#include "scenarios/reader/import/kafka/controller_settings.hpp"
#include "scenarios/reader/import/kafka/images.hpp"
#include "scenarios/reader/import/kafka/plain_files.hpp"
#include "scenarios/reader/import/kafka/settings.hpp"
#include "scenarios/reader/import/kafka/strimzi_resources.hpp"
#include "scenarios/reader/import/kubernetes/scheduling.hpp"
#include "scenarios/reader/import/kubernetes/volumes.hpp"
#include "scenarios/reader/import/products/lookup.hpp"
#include "scenarios/reader/import/products/members.hpp"
#include "scenarios/reader/import/products/rules.hpp"
#include "scenarios/reader/import/products/table.hpp"
#include "scenarios/reader/schema/kafka/topics.hpp"
#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios {
namespace {

constexpr int most_controllers = 15;

bool runs_kafka(const SeenProgram& program) {
  return program.runs.product != nullptr && program.product().title == kafka_partitions_product().title;
}

// Whether the program belongs to the member's cluster, and has a role.
bool is_node_with(bool (*has_role)(const SeenProgram&), const SeenProgram& program,
                  const SeenProgram& member) {
  return program.runs == member.runs && program.replicas.value > 0 &&
         is_same_namespace(program.in, member.in) &&
         operated_cluster_of(program) == operated_cluster_of(member) && has_role(program);
}

Brokers kafka_nodes_with(bool (*has_role)(const SeenProgram&), const SeenProgram& member,
                         const std::vector<SeenProgram>& programs) {
  Brokers found;
  for (const SeenProgram& program : programs)
    if (is_node_with(has_role, program, member)) found.push_back(&program);
  return found;
}

void read_rack_of_brokers(const Brokers& brokers, const ImportInputs& inputs, Deployment& deployment) {
  const std::optional<Node> rack = value_of_broker(*brokers.front(), "broker.rack", inputs);
  if (!rack) return;
  const int racks = count_of_racks(brokers);
  if (racks > 1 && racks < std::min<std::ptrdiff_t>(deployment.brokers.value,
                                                    std::ssize(deployment.regions.front().zones)))
    deployment.unread.push_back({"the number of racks",
                                 {},
                                 rack->place,
                                 fmt::format("the scenario has more zones; give --zones {}", racks)});
  if (racks != 1)
    set_key(
        deployment, "cluster.placement",
        {"across-zones", origin_of(*rack, "broker.rack; ") + assumed("a rack is a zone"), rack->place, true});
}

// apache/kafka#14594 made Kafka 3.7 cap the minimum.
void read_age_of_kafka(const SeenProgram& broker, Deployment& deployment) {
  const Place& place = deployment.version.place;
  if (is_kafka_before(broker, 4, 1))
    set_key(deployment, "cluster.inSync.eligibleLeaders", {"false", "Kafka's default before 4.1", place});
  if (is_kafka_before(broker, 3, 7))
    set_key(deployment, "cluster.inSync.capsMinimum", {"false", "Kafka's rule before 3.7", place});
}

Result<void> check_roles(const Brokers& nodes, const ImportInputs& inputs) {
  for (const SeenProgram* node : nodes) {
    const std::optional<Node> roles = value_of_broker(*node, "process.roles", inputs);
    if (!roles || roles->text.find_first_of("${") != std::string::npos) continue;
    for (const std::string& role : kafka_list(roles->text))
      if (role != "broker" && role != "controller")
        return fail(roles->place,
                    "Kafka refuses these roles; expected 'broker', 'controller' or "
                    "'broker,controller', without quotes, brackets or a trailing comment");
  }
  return {};
}

void warn_of_ignored_variables(const SeenProgram& broker, Deployment& deployment) {
  const auto& all = broker.configuration.variables;
  const auto is_ignored = [&](const Node& one) {
    return is_ignored_by_kafka_image(broker, text_below(one, {"name"}));
  };
  if (const auto first = std::ranges::find_if(all, is_ignored); first != all.end())
    deployment.warnings.push_back({first->place,
                                   "this image ignores variables that begin with KAFKA_CFG_, and so does the "
                                   "scenario; leave out CFG_"});
}

// A start script in the image may set anything.
void note_hidden_settings(const SeenProgram& broker, Deployment& deployment) {
  const Node* image = broker.container->find("image");
  const bool is_default = deployment.brokers.value == 1 && broker.configuration.variables.empty();
  if (image != nullptr && !is_default && operated_cluster_of(broker).empty() &&
      broker.configuration.missing.empty() && !find_value(broker, "process_roles"))
    deployment.unread.push_back(
        {"the configuration inside the image",
         {},
         image->place,
         "the files give no process.roles, so the scenario assumes Kafka's defaults "
         "for replicas and partitions; give the output of 'kafka-topics --describe'"});
}

void read_stop_timeout(const SeenProgram& broker, Deployment& deployment) {
  constexpr std::int64_t kafka_gives_up_s = 300;
  const Node* grace = broker.spec->find("terminationGracePeriodSeconds");
  const std::int64_t grace_s = grace == nullptr ? -1 : read_whole(grace->text).value_or(-1);
  if (grace_s >= 0)
    set_key(deployment, "cluster.inSync.stopTimeout",
            {fmt::format("{}s", std::min(grace_s, kafka_gives_up_s)),
             origin_of(*grace, "terminationGracePeriodSeconds"), grace->place, true});
}

// Brokers are compared with the first broker, and controllers with the first controller.
void note_other_settings(const Brokers& brokers, const Brokers& controllers, const ImportInputs& inputs,
                         Deployment& deployment) {
  constexpr std::size_t most_compared = 16;
  std::vector<UnreadSetting> ignored;
  KafkaSettingsReader reader(inputs, ignored);
  const auto summary_of = [&](const SeenProgram& node) {
    std::string summary;
    for (const auto& [key, said] : reader.of_broker(node)) summary += key + '=' + said.value + ' ';
    for (const char* setting :
         {"default_replication_factor", "num_partitions", "offsets_topic_replication_factor"})
      summary += find_value(node, setting).value_or(ProductValue{}).text + ' ';
    return summary;
  };
  for (const Brokers* nodes : {&brokers, &controllers}) {
    const std::string usual = nodes->empty() ? "" : summary_of(*nodes->front());
    for (const SeenProgram* node : std::span(*nodes).first(std::min(nodes->size(), most_compared))) {
      if (summary_of(*node) == usual) continue;
      deployment.unread.push_back(
          {"what differs in " + node->name,
           {},
           node->replicas.place,
           "the scenario uses the settings of " + shown_name(nodes->front()->name) + " for all nodes"});
      return;
    }
  }
}

Result<void> read_all_topics(const SeenProgram& broker, const std::vector<SeenProgram>& programs,
                             const Lists& lists, const ImportInputs& inputs, Deployment& deployment) {
  std::vector<WrittenTopic> topics = strimzi_topics(broker, lists, deployment);
  if (inputs.kafka != nullptr && !inputs.kafka->topics.empty()) {
    std::set<std::string> declared;  // The operator makes these as their resources say.
    for (const WrittenTopic& topic : topics) declared.insert(topic.name.text);
    for (const WrittenTopic& topic : inputs.kafka->topics)
      if (!declared.contains(topic.name.text)) topics.push_back(topic);
    deployment.warnings.insert(deployment.warnings.end(), inputs.kafka->warnings.begin(),
                               inputs.kafka->warnings.end());
    deployment.unread.push_back(
        {"the brokers of each partition", {}, inputs.kafka->topics.front().name.place, {}, Bearing::small});
  } else {
    for (const SeenProgram& program : programs)
      if (command_text(*program.container).find("kafka-topics") != std::string::npos ||
          program.configuration.variable("KAFKA_CREATE_TOPICS") != nullptr)
        deployment.unread.push_back({"the topics that " + program.name + " creates",
                                     {},
                                     program.replicas.place,
                                     "also give the output of 'kafka-topics --describe'"});
  }
  return read_topics(broker, topics, inputs, deployment);
}

// For a scenario that describes only the controllers.
void note_topics(const SeenProgram& controller, const std::vector<SeenProgram>& programs, const Lists& lists,
                 const ImportInputs& inputs, Deployment& deployment) {
  const Brokers brokers = kafka_nodes_with(is_broker_of_kafka, controller, programs);
  if (brokers.empty()) return;
  Deployment whole;
  whole.brokers.value = processes_of(brokers);
  if (auto read = read_all_topics(*brokers.front(), programs, lists, inputs, whole); !read)
    deployment.warnings.push_back(read.error().front());
  deployment.topics = whole.topics;
  if (whole.topics.size() > 2)
    std::erase_if(whole.topics, [](const Topic& topic) { return topic.name.empty(); });
  const auto weakest = std::ranges::min_element(whole.topics, is_weaker);
  std::string name = "the topics' data (see the profile kafka-4";
  if (weakest != whole.topics.end() && weakest->tolerated() == 0)
    name += "; each restart stops " + (weakest->name.empty() ? "topics" : topic_said(*weakest));
  name += ')';
  deployment.unread.insert(deployment.unread.begin(),
                           {name,
                            {},
                            controller.replicas.place,
                            "the scenario covers only Kafka's controllers. Use --profile kafka-4 to import "
                            "the data partitions too"});
}

// Kafka spreads its replicas over all volumes of a broker (JBOD), and a scenario has one disk for each node.
void join_volumes(const SeenProgram& broker, const Lists& lists, Deployment& deployment) {
  if (!is_resource_of_operator(broker)) return;
  const std::vector<Node>& claims = items_below(*broker.set, {"spec", "volumeClaimTemplates"});
  double bytes = 0;
  for (const Node& claim : claims)
    if (const auto volume = named_volume_of(broker, text_below(claim, {"metadata", "name"}), lists))
      bytes += volume->bytes.value.value_or(0);
  if (claims.size() < 2 || bytes <= 0) return;
  deployment.disk_bytes.value = bytes;
  deployment.volumes = claims.size();
  deployment.disk_bytes.how += fmt::format("; the sum of {} volumes", claims.size());
  deployment.warnings.push_back(
      {claims[1].place,
       fmt::format("the {} volumes of a broker are modelled as one disk. Set its throughput to their sum",
                   claims.size())});
}

void add_pool_of_controllers(int count, const Place& place, Deployment& deployment) {
  ImportedPool pool{.use = PoolUse::others,
                    .name = "controllers",
                    .zones = {},
                    .nodes = count,
                    .nodes_how = assumed("a node for each controller"),
                    .type = {deployment.pools.front().type.value, assumed("the machines of the brokers")},
                    .nodes_place = place,
                    .cores = deployment.pools.front().cores,
                    .memory_bytes = deployment.pools.front().memory_bytes};
  for (const ImportedRegion& region : deployment.regions) pool.zones.push_back(region.name + "/*");
  deployment.pools.push_back(std::move(pool));
  set_key(deployment, "cluster.controllers.nodePool",
          {"controllers", "read: the controllers are separate from the brokers", place, true});
}

// Their pool must be the last one.
void read_pods_of_controllers(const Brokers& controllers, const Lists& lists, Deployment& deployment) {
  const SeenProgram& first = *controllers.front();
  const DataVolume volume = data_volume_of(first, lists).value_or(DataVolume{});
  deployment.pools.back().disk_bytes = volume.bytes;
  if (volume.is_lost.value && !deployment.loses_disk.value)
    deployment.warnings.push_back({volume.is_lost.place,
                                   "the controllers have no persistent volume, which the figures ignore. If "
                                   "most of their pods are deleted, the "
                                   "cluster can lose its topics"});
  if (!volume.is_lost.value && !deployment.lifetime.value.empty())
    deployment.warnings.push_back(
        {first.replicas.place,
         "the controllers have persistent volumes, but the scenario assumes that they lose their data as "
         "easily as the brokers. This overstates the downtime"});
  std::erase_if(deployment.unread, [&](const UnreadSetting& setting) {
    return setting.name == "the size of the volumes of " + first.name;
  });
  Asked spec(*first.spec, {});
  Errors ignored;
  if (processes_of(controllers) > 1 && controllers.size() == 1 &&
      read_pod_scheduling(spec, first.labels, ignored).zone.wish != Wish::hard)
    deployment.warnings.push_back({first.replicas.place,
                                   "the scenario assumes that the controllers run in different zones, but no "
                                   "rule enforces that (topologySpreadConstraints)"});
}

Said<int> count_of_controllers(const SeenProgram& broker, const Brokers& controllers) {
  const auto listed = static_cast<int>(listed_controllers(broker).size());
  const int started = processes_of(controllers);
  // A dynamic quorum may list only some of them.
  const bool is_complete = find_value(broker, "controller_quorum_voters").has_value();
  if (listed > started || (listed > 0 && listed < started && is_complete))
    return {listed, "read: the brokers list them", broker.replicas.place, true};
  if (controllers.empty()) return {};
  if (broker.container->entries.empty() && broker.set == nullptr && listed == 0)
    return {started < 3 ? 1 : 3, assumed("the first brokers are the controllers")};
  return {started, controllers.front()->replicas.how, controllers.front()->replicas.place, true};
}

Result<void> read_controllers(const SeenProgram& broker, const Brokers& controllers, const Lists& lists,
                              Deployment& deployment) {
  const Said<int> count = count_of_controllers(broker, controllers);
  if (count.value == 0)
    return fail_at_limit(
        broker.replicas.place,
        "no node of this Kafka has the role controller; add its KafkaNodePool or its file. ZooKeeper "
        "has no profile");
  if (count.value > most_controllers)
    return fail(count.place, fmt::format("{} controllers; a Raft group can have at most 15", count.value));
  set_key(deployment, "cluster.controllers.count",
          {std::to_string(count.value), count.how, count.place, count.is_given});
  const auto combined =
      std::ranges::count_if(controllers, [](const SeenProgram* one) { return is_broker_of_kafka(*one); });
  if (combined > 0 && combined == std::ssize(controllers) && count.value <= deployment.brokers.value)
    return {};
  if (combined > 0)
    deployment.unread.push_back({"the role broker of some controllers",
                                 {},
                                 count.place,
                                 "the scenario runs all controllers separately from the brokers"});
  if (broker.project != nullptr && !controllers.empty()) {
    set_key(
        deployment, "cluster.controllers.nodePool",
        {deployment.pools.front().name, "read: Compose runs all services on one machine", count.place, true});
    return {};
  }
  add_pool_of_controllers(count.value, count.place, deployment);
  if (!controllers.empty() && controllers.front()->set != nullptr)
    read_pods_of_controllers(controllers, lists, deployment);
  return {};
}

}  // namespace

void choose_kafka_partitions(std::vector<SeenProgram>& programs) {
  for (SeenProgram& program : programs) {
    if (!runs_kafka(program)) continue;
    program.runs.product = &kafka_partitions_product();
    std::erase_if(program.configuration.missing,
                  [](const UnreadSetting& setting) { return setting.name == "rack"; });
  }
  for (SeenProgram& program : programs) {
    if (!runs_kafka(program) || votes_in_kafka(program)) continue;
    const auto is_controller = [&](const SeenProgram& other) {
      return is_node_with(votes_in_kafka, other, program);
    };
    if (const auto found = std::ranges::find_if(programs, is_controller); found != programs.end())
      let_controller_decide(*found, program);
  }
}

Result<void> finish_kafka(const Brokers& brokers, const std::vector<SeenProgram>& programs,
                          const Lists& lists, const ImportInputs& inputs, Deployment& deployment) {
  const SeenProgram& first = *brokers.front();
  if (!runs_kafka(first)) return {};
  if (auto checked = check_roles(brokers, inputs); !checked) return checked;
  if (deployment.has_raft_groups) {
    note_topics(first, programs, lists, inputs, deployment);
    return {};
  }
  read_age_of_kafka(first, deployment);
  read_stop_timeout(first, deployment);
  warn_of_ignored_variables(first, deployment);
  note_controller_settings(first, inputs, deployment);
  if (inputs.kafka == nullptr || inputs.kafka->topics.empty()) note_hidden_settings(first, deployment);
  if (auto read = read_all_topics(first, programs, lists, inputs, deployment); !read) return read;
  join_volumes(first, lists, deployment);
  set_key(deployment, "cluster.placement",
          {"random", "read: the brokers do not use zones as racks", first.replicas.place});
  if (const Node* kafka = kafka_resource_of(first, lists))
    read_kafka_resource(*kafka, lists, deployment);
  else
    read_rack_of_brokers(brokers, inputs, deployment);
  const Brokers controllers = kafka_nodes_with(votes_in_kafka, first, programs);
  note_other_settings(brokers, controllers, inputs, deployment);
  return read_controllers(first, controllers, lists, deployment);
}

}  // namespace nines::scenarios
