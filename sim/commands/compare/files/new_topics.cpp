#include "sim/commands/compare/files/new_topics.hpp"

#include <algorithm>
#include <array>
#include <set>
#include <sstream>
#include <string>
#include <vector>

namespace nines::scenarios {
namespace {

// A script keeps "--replication-factor 1" in one value, and a command splits it into a key and a value.
bool asks_for_single_replica(const RawTree& tree) {
  const auto is_single = [&](const RawValue& value) {
    if (tree.word == "replicationfactor" || tree.word == "replicas" || tree.word == "r")
      return value.text == "1" || value.text.starts_with('$');
    for (const std::string option : {"factor", "--replicas", " -r"})
      for (const char* amount : {" 1", "=1", "1", " $", "=$"})
        if (value.text.find(option + amount) != std::string::npos) return true;
    return false;
  };
  const auto is_below = [](const auto& child) {
    return child.first == "-r1" || asks_for_single_replica(child.second);
  };
  return std::ranges::any_of(tree.values, is_single) || std::ranges::any_of(tree.children, is_below);
}

// Kafka's tools need one of these words to change or remove what exists, or to give a topic own settings.
constexpr std::array changing_words{"delete",     "alter",  "config",         "reassign", "assignment",
                                    "election",   "remove", "reset",          "upgrade",  "downgrade",
                                    "unregister", "format", "zookeeper-shell"};

// Redpanda's rpk has further such commands. It sets a topic's options with "-c", so their names are listed.
constexpr std::array changing_words_of_rpk{"trim",    "decommission", "maintenance", "move",    "recover",
                                           "disable", "retention",    "replication", "caching", "cleanup"};

// A mount can hold a script or the brokers' data. These files hold only records to send.
bool mounts_only_records(const RawTree& service) {
  const auto is_of_records = [](const RawValue& mount) {
    const std::string source = mount.text.substr(0, mount.text.find(':'));
    return source.ends_with(".json") || source.ends_with(".csv");
  };
  const RawTree* mounts = tree_below(&service, {"volumes"});
  return tree_below(&service, {"volumesfrom"}) == nullptr &&
         (mounts == nullptr ||
          (mounts->children.empty() && std::ranges::all_of(mounts->values, is_of_records)));
}

bool only_creates_topics(const RawTree& service) {
  const auto mentions = [&](const char* text) { return contains_text(&service, text); };
  const auto runs = [&](const char* text) {
    return contains_text(tree_below(&service, {"command"}), text) ||
           contains_text(tree_below(&service, {"entrypoint"}), text);
  };
  const bool is_rpk = mentions("redpanda") && runs("topic") && !runs(".sh") &&
                      std::ranges::none_of(changing_words_of_rpk, mentions);
  return (is_rpk || mentions("kafka-topics")) && mentions("create") && mounts_only_records(service) &&
         std::ranges::none_of(changing_words, mentions);
}

std::set<std::string> entries_of(const std::vector<RawValue>& lists) {
  std::set<std::string> entries;
  for (const RawValue& list : lists) {
    std::istringstream stream(list.text);
    for (std::string entry; std::getline(stream >> std::ws, entry, ',');) entries.insert(entry);
  }
  return entries;
}

// An entry is NAME:PARTITIONS:REPLICAS, and may end in a cleanup policy.
int replicas_in(const std::string& entry) {
  std::istringstream stream(entry);
  std::string skipped;
  int replicas = 0;
  std::getline(std::getline(stream, skipped, ':'), skipped, ':') >> replicas;
  return replicas;
}

}  // namespace

bool adds_only_topics(const RawDifference& one, const ComparedFiles& files, BrokerCount brokers) {
  const RawTree& service = files.after.children.at(one.part());
  if (!only_creates_topics(service)) return false;
  if (brokers == BrokerCount::several) return one.was.empty() && !asks_for_single_replica(service);
  return one.was.empty() || only_creates_topics(files.before.children.at(one.part()));
}

bool extends_list_of_topics(const RawDifference& one, BrokerCount brokers) {
  if (one.key != "/compose/services/#/environment/kafkacreatetopics/") return false;
  const std::set<std::string> was = entries_of(one.was), is = entries_of(one.is);
  const int fewest_replicas = brokers == BrokerCount::one ? 1 : 2;
  const auto is_allowed = [&](const std::string& entry) {
    return was.contains(entry) || replicas_in(entry) >= fewest_replicas;
  };
  return std::ranges::includes(is, was) && std::ranges::all_of(is, is_allowed);
}

}  // namespace nines::scenarios
