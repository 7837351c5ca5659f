#include "sim/commands/compare/files/kafka_listeners.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include "scenarios/reader/import/values.hpp"

namespace nines::scenarios {
namespace {

// The entries of a list such as "INSIDE://kafka:9092,OUTSIDE://:29092", by the listener's name in lower case.
using ByListener = std::map<std::string, std::string>;

ByListener by_listener(std::string list) {
  std::erase_if(list, [](char c) { return c == ' ' || c == '\n'; });
  ByListener entries;
  std::istringstream stream(lowered(list));
  for (std::string entry; std::getline(stream, entry, ',');)
    entries[entry.substr(0, entry.find(':'))] += entry;
  return entries;
}

// Bitnami's image calls a setting KAFKA_CFG_X, and the others call it KAFKA_X.
bool is_variable_of(const std::string& word, const std::string& setting) {
  return word == word_of_key("KAFKA_" + setting) || word == word_of_key("KAFKA_CFG_" + setting);
}

// The settings of one service, from the Kafka documentation, "Listener Configuration".
struct KafkaListeners {
  ByListener bound, advertised, protocols, of_controllers;
  std::string between_brokers;
  std::string quorum;  // It lists the voters, or the servers of ZooKeeper.
  std::string copies_of_offsets;
  bool is_complete = true;  // It is false if a file or a script may set further values.

  explicit KafkaListeners(const RawTree& service) {
    const RawTree* environment = tree_below(&service, {"environment"});
    const auto value_of = [&](const char* setting) {
      std::string text;
      if (environment == nullptr) return text;
      for (const auto& [name, variable] : environment->children)
        if (is_variable_of(variable.word, setting)) {
          is_complete = is_complete && text.empty() && only_value(&variable);
          text = only_value(&variable).value_or("");
        }
      return lowered(text);
    };
    bound = by_listener(value_of("listeners"));
    advertised = by_listener(value_of("advertisedlisteners"));
    protocols = by_listener(value_of("listenersecurityprotocolmap"));
    of_controllers = by_listener(value_of("controllerlistenernames"));
    between_brokers = value_of("interbrokerlistenername");
    if (between_brokers.empty()) between_brokers = value_of("securityinterbrokerprotocol");
    if (between_brokers.empty()) between_brokers = "plaintext";
    quorum = value_of("controllerquorumvoters") + value_of("zookeeperconnect");
    copies_of_offsets = value_of("offsetstopicreplicationfactor");
    is_complete = is_complete && tree_below(&service, {"envfile"}) == nullptr &&
                  tree_below(&service, {"extends"}) == nullptr &&
                  !contains_text(tree_below(&service, {"volumes"}), ".properties");
  }

  // A cluster on several hosts has a file with one broker for each host.
  bool may_have_peers_elsewhere(const RawTree& root) const {
    const std::string address = quorum.substr(quorum.find('@') + 1),
                      host = address.substr(0, address.find(':'));
    const auto is_host = [&](const auto& part) {
      return part.first == "service " + host || only_value(tree_below(&part.second, {"hostname"})) == host ||
             only_value(tree_below(&part.second, {"containername"})) == host;
    };
    const bool is_here =
        host == "localhost" || host == "127.0.0.1" || std::ranges::any_of(root.children, is_host);
    return !is_here || quorum.find(',') != std::string::npos ||
           (!copies_of_offsets.empty() && copies_of_offsets != "1");
  }

  // Everything that the settings say about one listener.
  std::string definition_of(const std::string& name) const {
    std::string text;
    for (const ByListener* list : {&bound, &advertised})
      text += (list->contains(name) ? list->at(name) : "") + '\n';
    return text + protocol_of(name);
  }

  // It is empty if Kafka would not know it.
  std::string protocol_of(const std::string& name) const {
    if (protocols.contains(name)) return protocols.at(name).substr(name.size());
    if (!protocols.empty()) return "";
    if (of_controllers.contains(name)) return ":plaintext";
    const std::array own{"plaintext", "ssl", "sasl_plaintext", "sasl_ssl"};
    return std::ranges::count(own, name) > 0 ? ':' + name : "";
  }

  std::vector<std::string> between_servers() const {
    std::vector<std::string> names{between_brokers};
    for (const auto& [name, entry] : of_controllers) names.push_back(name);
    return names;
  }

  // A variable in an address may stand for any port.
  bool may_use_port(const std::string& port) const {
    std::string addresses = quorum;
    for (const ByListener* list : {&bound, &advertised})
      for (const auto& [name, entry] : *list) addresses += entry;
    return port.find_first_not_of("0123456789") != std::string::npos ||
           addresses.find(":$") != std::string::npos || addresses.find(':' + port) != std::string::npos;
  }

  // Confluent's image binds the advertised listeners if no others are given.
  bool can_start() const {
    const ByListener& sockets = bound.empty() ? advertised : bound;
    std::set<std::string> ports;
    for (const auto& [name, entry] : sockets)
      if (protocol_of(name).empty() || !ports.insert(entry.substr(entry.rfind(':') + 1)).second) return false;
    const auto is_bound = [&](const auto& listener) { return sockets.contains(listener.first); };
    return std::ranges::all_of(advertised, is_bound) && advertised.contains(between_brokers);
  }
};

bool is_about_listeners(const RawDifference& one) {
  if (!one.key.starts_with("/compose/services/#/environment/") || one.steps.size() != 3) return false;
  const std::string word = word_of_key(one.steps.back());
  return std::ranges::any_of(std::array{"listeners", "advertisedlisteners", "listenersecurityprotocolmap",
                                        "interbrokerlistenername"},
                             [&](const char* setting) { return is_variable_of(word, setting); });
}

// "KAFKA_CFG_SSL_CLIENT_AUTH" gives "sslclientauth". It is empty if the key is no variable of Kafka.
std::string setting_of_variable(const RawDifference& one) {
  if (!one.key.starts_with("/compose/services/#/environment/") || one.steps.size() != 3) return "";
  const std::string word = word_of_key(one.steps.back());
  for (const std::string_view prefix : {"kafkacfg", "kafka"})
    if (word.starts_with(prefix)) return word.substr(prefix.size());
  return "";
}

// A setting such as ssl.keystore.location applies to every listener with that protocol. One that begins with
// listener.name.NAME applies only to that listener.
bool may_apply_to(const std::string& setting, const std::string& listener, const KafkaListeners& listeners) {
  if (listener.find('$') != std::string::npos) return true;
  if (setting.starts_with("listenername")) return setting.starts_with("listenername" + word_of_key(listener));
  const std::string protocol = listeners.protocol_of(listener);
  return protocol.empty() || protocol.find('$') != std::string::npos ||
         protocol.find(setting.starts_with("ssl") ? "ssl" : "sasl") != std::string::npos;
}

bool secures_only_clients(const RawDifference& one, const KafkaListeners& was, const KafkaListeners& is) {
  const std::string setting = setting_of_variable(one);
  const auto is_about = [&](const char* protocol) {
    return setting.starts_with(protocol) ||
           (setting.starts_with("listenername") && setting.find(protocol) != std::string::npos);
  };
  if (!is_about("ssl") && !is_about("sasl")) return false;
  for (const KafkaListeners* side : {&was, &is})
    for (const std::string& listener : side->between_servers())
      if (may_apply_to(setting, listener, *side)) return false;
  // Kafka does not start if one of its listeners lacks a setting.
  const auto needs_it = [&](const auto& listener) { return may_apply_to(setting, listener.first, is); };
  return !one.is.empty() || std::ranges::none_of(is.bound.empty() ? is.advertised : is.bound, needs_it);
}

// A published port is written as "HOST:CONTAINER", and may begin with an address.
bool publishes_other_port(const RawValue& value, const KafkaListeners& listeners) {
  std::istringstream stream(value.text);
  for (std::string part; std::getline(stream, part, ':');)
    if (part.find('.') == std::string::npos && listeners.may_use_port(part)) return false;
  return true;
}

}  // namespace

std::optional<std::string> why_unrelated_in_kafka(const RawDifference& one, const ComparedFiles& files) {
  if (!files.before.children.contains(one.part()) || !files.after.children.contains(one.part()))
    return std::nullopt;
  const KafkaListeners was(files.before.children.at(one.part())), is(files.after.children.at(one.part()));
  if (!was.is_complete || !is.is_complete || !is.can_start()) return std::nullopt;
  if (secures_only_clients(one, was, is)) return "it secures only the listeners for clients";
  const bool shares_ports = tree_below(&files.after.children.at(one.part()), {"networkmode"}) != nullptr;
  const auto is_taken = [&](const RawValue& port) { return shares_ports || is.may_use_port(port.text); };
  if (setting_of_variable(one) == "jmxport" && std::ranges::none_of(one.is, is_taken))
    return "it changes only the monitoring";
  const auto is_other = [&](const RawValue& value) { return publishes_other_port(value, is); };
  if (one.key == "/compose/services/#/ports/" && std::ranges::all_of(one.was, is_other))
    return "no listener of Kafka uses the port";
  return std::nullopt;
}

bool changes_only_client_listeners(const RawDifference& one, const ComparedFiles& files,
                                   BrokerCount brokers) {
  const bool is_port = one.key == "/compose/services/#/ports/";
  if (one.is_of_whole_part() || (!is_port && !is_about_listeners(one))) return false;
  if (!files.before.children.contains(one.part()) || !files.after.children.contains(one.part())) return false;
  const KafkaListeners was(files.before.children.at(one.part())), is(files.after.children.at(one.part()));
  if (!was.is_complete || !is.is_complete || !is.can_start()) return false;
  const auto is_kept = [&](const std::string& name) {
    return was.definition_of(name) == is.definition_of(name);
  };
  if (!std::ranges::all_of(is.of_controllers, is_kept, &ByListener::value_type::first)) return false;
  const bool is_alone = brokers == BrokerCount::one && !was.may_have_peers_elsewhere(files.before) &&
                        !is.may_have_peers_elsewhere(files.after);
  // Another protocol needs certificates or logins, even if the broker only calls itself.
  if (is_alone) return is.protocol_of(is.between_brokers) == ":plaintext" || is_kept(is.between_brokers);
  return !is_port && was.between_brokers == is.between_brokers && is_kept(is.between_brokers);
}

}  // namespace nines::scenarios
