#include "scenarios/reader/import/kafka/settings.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <utility>

#include "scenarios/reader/import/kafka/config_def.hpp"
#include "scenarios/reader/import/products/lookup.hpp"
#include "scenarios/reader/schema/kafka/names.hpp"
#include "scenarios/reader/text/properties.hpp"
#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios {
namespace {

// "log.dirs" for KAFKA_LOG_DIRS. Empty for a variable that is no setting.
std::string setting_of_variable(const std::string& variable) {
  std::string name = lowered(variable);
  std::ranges::replace(name, '_', '.');
  for (const std::string_view prefix : {"kafka.cfg.", "kafka."})
    if (name.starts_with(prefix)) return name.substr(prefix.size());
  return variable.find('.') == std::string::npos ? "" : name;
}

bool is_read_elsewhere(const std::string& name) {
  constexpr std::array prefixes{"process.roles",
                                "node.id",
                                "broker.id",
                                "broker.rack",
                                "log.dirs",
                                "metadata.log.dir",
                                "heap.opts",
                                "remote.log.storage.system.enable",
                                "controller.quorum.voters",
                                "controller.quorum.bootstrap",
                                "controller.quorum.fetch.timeout",
                                "controller.quorum.election",
                                "default.replication.factor",
                                "num.partitions",
                                "offsets.topic.replication",
                                "offsets.topic.num"};
  const KafkaSetting* setting = kafka_setting(name);
  if (setting != nullptr &&
      (setting->of == KafkaSetting::Of::broker || setting->of == KafkaSetting::Of::both))
    return true;
  return std::ranges::any_of(prefixes, [&](const char* prefix) { return name.starts_with(prefix); });
}

bool is_name_of_setting(const std::string& key) {
  const auto is_allowed = [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '.' || c == '_' || c == '-';
  };
  return (key.find('.') != std::string::npos || key == "listeners" || key == "port") &&
         std::isalpha(static_cast<unsigned char>(key.front())) != 0 && std::ranges::all_of(key, is_allowed);
}

// People also write the largest number that Java has.
bool means_no_limit(const std::string& time, std::string_view unit) {
  return time == unlimited_retention ||
         read_seconds(time + std::string(unit)).value_or(0) > 99 * seconds(year);
}

}  // namespace

std::optional<Node> value_of_broker(const SeenProgram& broker, std::string name, const ImportInputs& inputs) {
  std::ranges::replace(name, '.', '_');
  const std::optional<ProductValue> found = find_value(broker, name);
  return found ? std::optional(scalar_node(found->text, place_in_file(*found, inputs.files))) : std::nullopt;
}

KafkaValues KafkaSettingsReader::of_broker(const SeenProgram& broker) {
  KafkaValues values;
  for (const KafkaSetting& setting : kafka_settings()) {
    if (setting.of != KafkaSetting::Of::broker && setting.of != KafkaSetting::Of::both) continue;
    const std::string name(setting.name);
    if (const std::optional<Node> value = value_of_broker(broker, name, inputs_)) take(name, *value, values);
  }
  note_others(broker);
  return values;
}

KafkaValues KafkaSettingsReader::of_topic(const Node& config) {
  KafkaValues values;
  for (const Node::Entry& entry : config.entries) {
    const KafkaSetting* setting = kafka_setting(entry.key);
    if (setting != nullptr &&
        (setting->of == KafkaSetting::Of::topic || setting->of == KafkaSetting::Of::both))
      take(entry.key, scalar_node(as_kafka_reads(entry.key, entry.value.flow()), entry.value.place), values);
    else
      note({first_word(entry.key), entry.value.text, entry.value.place, {}, Bearing::small});
  }
  return values;
}

void KafkaSettingsReader::note(UnreadSetting setting) {
  constexpr std::size_t most_small_ones = 200;
  if (setting.bearing == Bearing::small && unread_.size() > most_small_ones) return;
  if (std::ranges::count(unread_, setting.name, &UnreadSetting::name) == 0)
    unread_.push_back(std::move(setting));
}

void KafkaSettingsReader::take(const std::string& name, const Node& value, KafkaValues& values) {
  const KafkaSetting& setting = *kafka_setting(name);
  if (setting.key.empty()) {
    if (lowered(value.text) != setting.usual) note({name, value.text, value.place, std::string(setting.why)});
    return;
  }
  // It would replace the interval by the default.
  if (name == "auto.leader.rebalance.enable" && lowered(value.text) == "true") return;
  Context ignored;
  const bool is_unlimited = setting.key == retention_key && means_no_limit(value.text, setting.unit);
  const std::string ours =
      is_unlimited ? unlimited_retention : value_of_kafka_name(name, value, ignored).value_or(Node{}).text;
  const bool is_word =
      !ours.empty() && std::ranges::all_of(ours, [](unsigned char c) { return std::isalnum(c) != 0; });
  KafkaValues tried = values;
  tried[std::string(setting.key)] = {{ours, origin_of(value, name), value.place, true}, name};
  if (is_unlimited || (is_word && are_valid(tried)))
    values = std::move(tried);
  else
    note({name, value.text, value.place, "scenarios do not support this value"});
}

bool KafkaSettingsReader::are_valid(const KafkaValues& values) {
  constexpr std::string_view smallest =
      "{apiVersion: nines/v1, kind: Scenario, metadata: {name: a}, catalogs: {faults: none}, "
      "topology: {regions: [{name: a, zones: [a]}], nodePools: {a: {zones: a/a, nodes: 1, type: "
      "m6i.large}}}, "
      "cluster: {profile: kafka-4, brokers: 1, replication: 1, load: none}}";
  std::vector<Setting> settings;
  std::string all;
  for (const auto& [key, said] : values) {
    if (said.value == unlimited_retention) continue;
    settings.push_back({"cluster." + key, said.value});
    all += key + said.value;
  }
  const auto [known, is_new] = is_valid_.try_emplace(all);
  if (is_new) known->second = read_scenario(smallest, "settings", inputs_.catalogs, settings).has_value();
  return known->second;
}

void KafkaSettingsReader::note_others(const SeenProgram& broker) {
  const auto consider = [&](const std::string& name, const std::string& value, const Place& place) {
    if (!name.empty() && !is_read_elsewhere(name)) note({first_word(name), value, place, {}, Bearing::small});
  };
  for (const Node& variable : broker.configuration.variables)
    consider(setting_of_variable(text_below(variable, {"name"})), text_below(variable, {"value"}),
             variable.place);
  for (const Configuration::File& file : broker.configuration.files) {
    if (!file.path.ends_with("server.properties")) continue;
    const auto place_of = [&](int line) {
      return place_in_file({{}, {}, file.text->place, line}, inputs_.files);
    };
    const auto all = read_properties(file.text->text);
    if (!all) {
      note({"the file " + file.path, {}, place_of(all.error().front().place.line), all.error().front().what});
      continue;
    }
    // A key that is no name of a setting may be the rest of a password, or of a line that was wrapped.
    for (const Property& one : *all)
      if (is_name_of_setting(one.key) && !one.is_bare)
        consider(one.key, one.value, place_of(one.line));
      else if (!one.key.empty() || !one.value.empty())
        note({"a line of server.properties", one.key + '=' + one.value, place_of(one.line),
              "it sets nothing in Kafka; if it continues the line above, join them"});
  }
}

}  // namespace nines::scenarios
