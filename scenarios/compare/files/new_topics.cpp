#include "scenarios/compare/files/new_topics.hpp"

#include <algorithm>
#include <array>
#include <string>

namespace nines::scenarios {
namespace {

// A script keeps "--replication-factor 1" in one value, and a command splits it into a key and a value.
bool asks_for_single_replica(const RawTree& tree) {
  const auto is_single = [&](const RawValue& value) {
    if (tree.word == "replicationfactor") return value.text == "1" || value.text.starts_with('$');
    return std::ranges::any_of(std::array{"factor 1", "factor=1", "factor $", "factor=$"},
                               [&](const char* text) { return value.text.find(text) != std::string::npos; });
  };
  const auto is_below = [](const auto& child) { return asks_for_single_replica(child.second); };
  return std::ranges::any_of(tree.values, is_single) || std::ranges::any_of(tree.children, is_below);
}

// Kafka's tools need one of these words to change or remove what exists, or to give a topic own settings.
constexpr std::array changing_words{"delete",     "alter",  "config",         "reassign", "assignment",
                                    "election",   "remove", "reset",          "upgrade",  "downgrade",
                                    "unregister", "format", "zookeeper-shell"};

}  // namespace

bool adds_only_topics(const RawDifference& one, const RawTree& after, BrokerCount brokers) {
  const RawTree& service = after.children.at(one.part());
  const auto mentions = [&](const char* text) { return contains_text(&service, text); };
  // A mount can hold a script or the brokers' data.
  return one.was.empty() && !mentions("volumes") && mentions("kafka-topics") && mentions("create") &&
         std::ranges::none_of(changing_words, mentions) &&
         (brokers == BrokerCount::one || !asks_for_single_replica(service));
}

}  // namespace nines::scenarios
