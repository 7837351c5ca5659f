#include "sim/commands/compare/kafka/topic_checks.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <string>

#include <fmt/format.h>

#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"
#include "scenarios/reader/catalog/product.hpp"
#include "scenarios/reader/import/kafka/cluster.hpp"
#include "scenarios/reader/schema/kafka/topics.hpp"
#include "sim/commands/compare/steps.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios {
namespace {

using TopicsByName = std::map<std::string, Topic>;

// The one without a name has the defaults for new topics, and no partition.
TopicsByName topics_of_files(const Side& side) {
  TopicsByName all;
  if (const Basis* basis = imported_basis(side))
    for (const Topic& topic : basis->topics) all[topic.name] = topic;
  if (all.contains("")) all[""].partitions = 0;
  return all;
}

// The scenario may override its files. Where they set no limit, its retention is only a figure to plan with.
TopicsByName topics_of_scenario(const Side& side, std::size_t index) {
  const Cluster& cluster = side.scenario->clusters[index];
  if (cluster.controllers == 0) return {};
  TopicsByName all;
  for (const Topic& topic : cluster.topics) all[topic.name] = topic;
  Topic rest = topics_of(cluster).back();
  for (const auto& [name, declared] : topics_of_files(side)) {
    if (name.empty() || declared.holds_offsets()) continue;
    if (!all.contains(name) && rest.name.empty()) {
      Topic& topic = all[name] = rest;
      topic.name = name;
      topic.partitions = declared.partitions;
      rest.partitions -= declared.partitions;
    }
    if (all.contains(name) && declared.retention == Duration::max()) all[name].retention = declared.retention;
  }
  if (rest.name.empty() && rest.partitions > 0) all[""] = rest;
  return all;
}

// With the places of the files, and the partitions and replicas of the scenario.
TopicsByName topics_by_name(const Side& side, std::size_t index) {
  TopicsByName all = topics_of_files(side);
  for (const auto& [name, own] : topics_of_scenario(side, index)) {
    Topic& topic = all.try_emplace(name, own).first->second;
    topic.partitions = own.partitions;
    topic.replication = own.replication;
  }
  return all;
}

struct Weakening {
  std::string what;  // It follows the topic's name.
  std::string was, is;
};

std::string copies_said(const Topic& topic) {
  return fmt::format("{} of {}", topic.min_replicas, topic.replication);
}

std::optional<Weakening> weakening_of(const Topic& was, const Topic& is) {
  const auto time = [](const Topic& one) {
    return one.retention == Duration::max() ? "no limit" : analysis::exact_time_said(seconds(one.retention));
  };
  const auto size = [](const Topic& one) {
    return one.retention_bytes == 0        ? "no limit"
           : one.retention_bytes < 1 << 20 ? "one segment"
                                           : analysis::size_said(static_cast<double>(one.retention_bytes));
  };
  const auto of_copies = [&](const char* what) { return Weakening{what, copies_said(was), copies_said(is)}; };
  if (is.replication < was.replication) return of_copies("has fewer replicas");
  if (is.min_replicas < was.min_replicas) return of_copies("has a lower min.insync.replicas");
  if (is.tolerated() == 0 && was.tolerated() > 0) return of_copies("stops whenever a broker restarts");
  if (is.tolerated() < was.tolerated() && was.min_replicas > 1)
    return of_copies("tolerates fewer failed brokers");
  if (is.unclean_election && !was.unclean_election)
    return Weakening{"may elect an out-of-sync replica as leader", "clean", "unclean"};
  if (is.holds_offsets()) return std::nullopt;
  if (was.is_tiered && !is.is_tiered)
    return Weakening{"loses the records in its object storage", "tiered", "not tiered"};
  if (is.retention < was.retention) return Weakening{"deletes records earlier", time(was), time(is)};
  if (is.retention_bytes > 0 && (was.retention_bytes == 0 || is.retention_bytes < was.retention_bytes))
    return Weakening{"keeps fewer bytes", size(was), size(is)};
  return std::nullopt;
}

// A new topic may have any retention, but its replicas must be safe.
std::optional<Weakening> weakness_of_new(const Topic& is) {
  if (is.name.empty() || !is_weaker(is, {.replication = 3, .min_replicas = 2})) return std::nullopt;
  const char* flaw = is.replication == 1   ? "one replica"
                     : is.tolerated() == 0 ? "no replica to spare"
                     : is.unclean_election ? "unclean elections"
                                           : "min.insync.replicas=1";
  return Weakening{std::string("is new, and has ") + flaw, "-", copies_said(is)};
}

Check check_of_topic(const Topic& topic, const std::string& of, const Weakening& change) {
  const std::string name = (!topic.name.empty()     ? topic_said(topic)
                            : topic.partitions == 0 ? "any new topic"
                                                    : "the usual topic") +
                           of;
  Check check = failed_check(name + " is as safe as it was", name + ' ' + change.what,
                             fmt::format("BASE has {}, and HEAD has {}", change.was, change.is),
                             {analysis::capitalized(name), change.was, change.is});
  if (!topic.places.empty()) check.gate.place = topic.places.front();
  return check;
}

// A name that only one side has may be among the other side's partitions without a name, if it has more of those.
void add_weaker_topics(const TopicsByName& before, const TopicsByName& after, const std::string& of,
                       std::map<std::string, Check>& failed) {
  const auto unnamed = [](const TopicsByName& all) { return all.contains("") ? all.at("").partitions : 0; };
  const auto counterpart = [&](const Topic& topic, const TopicsByName& own,
                               const TopicsByName& other) -> const Topic* {
    if (other.contains(topic.name)) return &other.at(topic.name);
    return unnamed(other) > unnamed(own) && !topic.holds_offsets() ? &other.at("") : nullptr;
  };
  const auto add = [&](const Topic& topic, const std::optional<Weakening>& change) {
    if (change) failed.emplace(topic.name, check_of_topic(topic, of, *change));
  };
  for (const auto& [name, topic] : after) {
    const Topic* old = counterpart(topic, after, before);
    add(topic, old != nullptr ? weakening_of(*old, topic) : weakness_of_new(topic));
  }
  for (const auto& [name, topic] : before) {
    if (after.contains(name) || name.empty() || topic.holds_offsets()) continue;
    const Topic* now = counterpart(topic, before, after);
    add({.name = name},
        now != nullptr ? weakening_of(topic, *now)
                       : Weakening{"is no longer declared, and may be deleted", copies_said(topic), "-"});
  }
}

bool names_all_topics(const Side& side, std::size_t cluster) {
  const Basis* basis = imported_basis(side);
  const auto holds_data = [](const Topic& topic) { return !topic.name.empty() && !topic.holds_offsets(); };
  const Cluster& own = side.scenario->clusters[cluster];
  if (basis == nullptr) return std::ranges::all_of(topics_of(own), holds_data);
  int partitions = 0;
  for (const Topic& topic : basis->topics) partitions += holds_data(topic) ? topic.partitions : 0;
  const auto is_usual = [&](const Topic& topic) {
    return holds_data(topic) && topic.replication == own.replication;
  };
  return own.controllers > 0 && partitions == own.partitions && std::ranges::any_of(basis->topics, is_usual);
}

}  // namespace

std::vector<Topic> declared_topics(const Side& side, std::size_t cluster) {
  std::vector<Topic> all;
  for (const auto& [name, topic] : topics_by_name(side, cluster)) all.push_back(topic);
  return all;
}

Checks topic_checks(const Side& base, const Side& head, const ClusterPair& pair) {
  std::map<std::string, Check> failed;
  const auto compare = [&](const TopicsByName& before, const TopicsByName& after) {
    const bool are_known = !before.empty() && !after.empty();
    if (are_known) add_weaker_topics(before, after, pair.of, failed);
    return are_known;
  };
  const bool has_files = compare(topics_of_files(base), topics_of_files(head));
  TopicsByName before = topics_of_scenario(base, pair.base);
  const TopicsByName after = topics_of_scenario(head, pair.head);
  // An import lists the offsets as soon as another topic is stronger.
  if (has_files && !before.empty())
    before.try_emplace(offsets_topic, topics_of_files(base).at(offsets_topic));
  if (!compare(before, after) && !has_files) return {};
  Checks checks;
  for (const bool is_of_users : {true, false})
    for (const auto& [name, check] : failed)
      if (is_of_users == (!name.empty() && name != offsets_topic)) checks.push_back(check);
  if (checks.empty())
    checks.push_back(passed_check("each topic" + pair.of + " is as safe as it was", "none is weaker",
                                  {"Weaker topics" + pair.of, "-", "none"}));
  return checks;
}

void put_steps_of_topics(const Side& base, const Side& head, const ClusterPair& pair, Transitions& all) {
  const std::string& path = head.scenario->clusters[pair.head].path;
  if (names_all_topics(base, pair.base) && names_all_topics(head, pair.head))
    std::erase_if(all, [&](const Transition& step) {
      return step.setting == path + ".partitions" || step.setting == path + ".replication";
    });
  const TopicsByName before = topics_by_name(base, pair.base);
  for (const Topic& is : declared_topics(head, pair.head)) {
    const auto old = before.find(is.name);
    if (old == before.end() || is.name.empty()) continue;
    // The side may describe only the controllers, whose procedures are others.
    const StepProcedures& steps =
        embedded_catalogs().profile(std::string(kafka_partitions_profile))->product->steps;
    const Topic& was = old->second;
    const auto add = [&](const char* confirmation, const char* label, int Topic::*number,
                         const std::optional<std::string>& how) {
      all.push_back(
          {confirmation, label + is.name, std::to_string(was.*number), std::to_string(is.*number), {}, how});
      if (!is.places.empty()) all.back().place = is.places.front();
    };
    if (is.partitions < was.partitions)
      add("fewer-partitions", "Fewer partitions of ", &Topic::partitions, steps.fewer_partitions);
    if (is.partitions > was.partitions)
      add("", "More partitions of ", &Topic::partitions, steps.more_partitions);
    if (is.replication != was.replication)
      add("replication", "Changed replication of ", &Topic::replication, steps.replication);
  }
}

// The worst RPO does not show these settings, because a destroyed region takes more in any case.
std::optional<Check> in_sync_check(const world::Cluster& before, const world::Cluster& after,
                                   const std::string& of) {
  if (!before.in_sync || !after.in_sync) return std::nullopt;
  const auto risk_of = [](const world::Cluster& cluster) -> std::pair<int, std::string> {
    const world::InSyncRules& rules = cluster.in_sync.value().rules;
    if (rules.acks == world::Acks::leader) return {3, "acks=1"};
    if (cluster.topics.empty() ? rules.unclean_election
                               : std::ranges::any_of(cluster.topics, &world::TopicRules::unclean_election))
      return {2, "unclean election"};
    const auto needs_one = [&](const std::vector<world::Replica>& replicas) {
      return cluster.needed_of(replicas) < 2;
    };
    return std::ranges::any_of(cluster.partitions, needs_one) ? std::pair{1, "min. ISR 1"}
                                                              : std::pair{0, "none"};
  };
  const auto [was, is] = std::pair{risk_of(before), risk_of(after)};
  const std::string text = "acknowledged records" + of + " are as safe as they were";
  const analysis::Gate::Row row{"Risk to records" + of, was.second, is.second};
  if (is.first <= was.first)
    return passed_check(text, "HEAD adds no risk", row,
                        is.first < was.first ? Check::Finding::better : Check::Finding::same);
  return failed_check(text, "acknowledged records" + of + " can be lost more easily", "HEAD has " + is.second,
                      row);
}

}  // namespace nines::scenarios
