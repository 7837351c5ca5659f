#include "scenarios/compare/files/kafka_listeners.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <sstream>
#include <string>

#include "scenarios/import/values.hpp"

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

}  // namespace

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
