#include "scenarios/reader/import/kafka/plain_files.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "scenarios/reader/import/kafka/config_def.hpp"
#include "scenarios/reader/import/products/rules.hpp"
#include "scenarios/reader/import/products/table.hpp"
#include "scenarios/reader/text/encoding.hpp"
#include "scenarios/reader/text/properties.hpp"

namespace nines::scenarios {
namespace {

// A setting that only a server of Kafka has.
bool is_of_server(const std::string& key) {
  return key == "process.roles" || key == "zookeeper.connect" || key == "log.dirs";
}

// Files of nodes that are both broker and controller name the others that are.
std::size_t count_of_brokers(const std::vector<SeenProgram>& programs, std::set<std::string> ids) {
  std::size_t combined = 0;
  for (const SeenProgram& program : programs) {
    if (!is_broker_of_kafka(program)) continue;
    if (const auto id = find_value(program, "node_id");
        id && id->text.find_first_not_of("0123456789") == std::string::npos)
      ids.insert(id->text);
    if (votes_in_kafka(program)) combined = std::max(combined, listed_controllers(program).size());
  }
  return std::max(ids.size(), combined);
}

}  // namespace

// YAML may hold the same lines, but only below a key.
bool is_server_properties(const std::string& text) {
  const auto mentions = [&](const char* key) { return text.find(key) != std::string::npos; };
  if (!mentions("process.roles") && !mentions("zookeeper.connect") && !mentions("log.dirs")) return false;
  const auto all = read_properties(text);
  if (!all) return text.starts_with("process.roles") || mentions("\nprocess.roles") || mentions("\nlog.dirs");
  const auto is_yaml_word = [](const Property& one) {
    return one.key.find('.') == std::string::npos && one.key != "listeners" && one.key != "port";
  };
  const bool may_be_yaml = std::ranges::any_of(*all, is_yaml_word);
  return std::ranges::any_of(*all, [&](const Property& one) {
    return is_of_server(one.key) && (!may_be_yaml || one.indentation == 0);
  });
}

Result<void> PlainKafkaFiles::add(const SourceFile& file) {
  const std::string text = as_utf8(file.text);
  if (is_server_properties(text)) {
    if (const auto all = read_properties(text, file.name); !all) return fail(all.error());
    servers.push_back(scalar_node(text, {file.name, 0, 0}));
  }
  if (!is_topic_description(text)) return {};
  auto described = read_described_topics(text, file.name);
  if (!described) return fail(std::move(described.error()));
  std::ranges::move(described->topics, std::back_inserter(topics));
  brokers.merge(described->brokers);
  warnings.insert(warnings.end(), described->warnings.begin(), described->warnings.end());
  return {};
}

std::vector<SeenProgram> programs_of_plain_files(const PlainKafkaFiles& files, MadeNodes& made) {
  std::vector<SeenProgram> programs;
  const auto add = [&](const std::string& file) -> SeenProgram& {
    const Node& nothing = made.emplace_back(map_node({file, 1, 1}));
    return programs.emplace_back(SeenProgram{.runs = {.product = &kafka_partitions_product()},
                                             .name = basename_of(file),
                                             .in = {},
                                             .replicas = {1, "read: " + basename_of(file), nothing.place},
                                             .spec = &nothing,
                                             .container = &nothing});
  };
  for (const Node& text : files.servers)
    add(text.place.file).configuration.files.push_back({"server.properties", &text});
  if (programs.empty()) {
    const Place& place = files.topics.front().name.place;
    add(place.file)
        .configuration.missing.push_back(
            {"server.properties", {}, place, "give both files together to 'nines import'"});
  }
  const auto broker = std::ranges::find_if(programs, is_broker_of_kafka);
  const auto others = static_cast<std::ptrdiff_t>(count_of_brokers(programs, files.brokers)) -
                      std::ranges::count_if(programs, is_broker_of_kafka);
  if (broker == programs.end() || others <= 0) return programs;
  broker->replicas.value += static_cast<int>(others);
  broker->replicas.how = "read: the brokers that the files name";
  return programs;
}

int count_of_racks(const Brokers& brokers) {
  std::set<std::string> racks;
  for (const SeenProgram* broker : brokers) {
    const std::string rack = find_value(*broker, "broker_rack").value_or(ProductValue{}).text;
    const bool is_computed =
        rack.find_first_of("${") != std::string::npos || lowered(rack).ends_with("placeholder");
    const bool stands_for_others =
        broker->set == nullptr && (broker->replicas.value > 1 || brokers.size() == 1);
    if (rack.empty() || is_computed || stands_for_others) return 0;
    racks.insert(rack);
  }
  return static_cast<int>(racks.size());
}

std::set<std::string> listed_controllers(const SeenProgram& program) {
  std::optional<ProductValue> list = find_value(program, "controller_quorum_voters");
  if (!list) list = find_value(program, "controller_quorum_bootstrap_servers");
  if (!list || list->text.find(':') == std::string::npos || list->text.starts_with('$')) return {};
  std::set<std::string> names;
  for (const std::string& one : kafka_list(list->text)) names.insert(one.substr(0, one.find('@')));
  return names;
}

}  // namespace nines::scenarios
