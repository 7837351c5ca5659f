#include "scenarios/reader/import/products/joins.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "scenarios/reader/import/products/lookup.hpp"
#include "scenarios/reader/import/products/members.hpp"
#include "scenarios/reader/import/products/table.hpp"
#include "scenarios/reader/import/settings/broker_files.hpp"
#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios {
namespace {

constexpr std::size_t most_peers = 200;

const JoinRule& join_rule_of(const Brokers& brokers) { return brokers.front()->product().joins; }

bool are_joined_by_label(const Brokers& brokers) {
  return std::ranges::any_of(brokers, [](const SeenProgram* one) { return !operated_cluster_of(*one).empty(); });
}

// The hosts in a list of addresses or in a block, without keys, paths, credentials and ports. On the network of the host or of another service, a
// loopback address with its port is one too.
void add_hosts(std::string_view text, const SeenProgram& program, std::set<std::string>& hosts) {
  constexpr std::string_view separators = " \t\r\n,;[]{}\"'=\\";
  for (std::size_t at = text.find_first_not_of(separators); at != std::string_view::npos && hosts.size() < most_peers;) {
    const std::size_t end = std::min(text.find_first_of(separators, at), text.size()), next = text.find_first_not_of(" \"'", end);
    std::string_view word = text.substr(at, end - at);
    const bool is_key = word.ends_with(':') || (next != std::string_view::npos && (text[next] == '=' || text[next] == ':'));
    const bool is_computed = word.find('$') != std::string_view::npos || text.substr(0, at).ends_with("${") || text.substr(0, at).ends_with('}');
    at = text.find_first_not_of(separators, end);
    if (const std::size_t scheme = word.find("://"); scheme != std::string_view::npos) word.remove_prefix(scheme + 3);
    word.remove_prefix(word.rfind('@') + 1);
    word = word.substr(0, word.find('/'));
    const std::string host = lowered(word.substr(0, word.find(':')));
    if (is_key || is_computed || host.find_first_not_of("0123456789-") == std::string::npos) continue;
    if (host != "localhost" && host != "0.0.0.0" && !host.starts_with("127."))
      hosts.insert(host);
    else if (const std::string network = text_below(*program.spec, {"network_mode"}); network == "host" || network.find(':') != std::string::npos)
      hosts.insert(fmt::format("{}/{}", network, word));
  }
}

// The names under which others reach a program.
std::set<std::string> host_names_of(const SeenProgram& program) {
  std::set<std::string> names{lowered(program.name), lowered(text_below(*program.spec, {"container_name"})), lowered(text_below(*program.spec, {"hostname"}))};
  if (program.set != nullptr) names.insert(text_below(*program.set, {"spec", "serviceName"}));
  if (const Node* networks = program.spec->find("networks"))
    for (const auto& network : networks->entries) {
      names.insert(text_below(network.value, {"ipv4_address"}));
      for (const Node& alias : items_below(network.value, {"aliases"})) names.insert(lowered(alias.text));
    }
  names.erase("");
  return names;
}

// What the settings of one or several programs say about their cluster.
struct JoinedGroup {
  Brokers members;
  std::set<std::string> own_names, peers{};
  std::string name{};        // Of the cluster; empty if any name would fit.
  int size = 0;              // The number of members that it waits for.
  bool is_unknown = false;   // It may have further settings.
  bool is_by_guess = false;  // No setting joins all of its members.
  bool is_computed = false;  // It has a list of peers that is only known at run time.
  std::string_view setting_of_name{};
  std::optional<std::string> cookie{};  // See FoundPeers.

  // "kv-0.kv.team.svc" names the StatefulSet kv.
  bool is_named_by(const std::string& host) const {
    const std::string first = host.substr(0, host.find('.')), stem = first.substr(0, first.find_last_not_of("0123456789") + 1);
    const bool has_ordinals = members.front()->set != nullptr || !members.front()->pods.empty();
    return own_names.contains(host) || own_names.contains(first) ||
           (has_ordinals && stem.ends_with('-') && own_names.contains(stem.substr(0, stem.size() - 1)));
  }
  bool names_strangers() const {
    return std::any_of(peers.begin(), peers.end(), [&](const std::string& host) { return !is_named_by(host); });
  }
};

// The image or a script may hold settings that the files do not show.
bool may_have_more_settings(const SeenProgram& program) {
  const auto& sources = items_below(*program.container, {"envFrom"});
  const bool names_file = !configuration_path(*program.container).empty() || command_text(*program.container).find(".sh ") != std::string::npos;
  return !program.configuration.missing.empty() || program.spec->find("build") != nullptr || (names_file && program.configuration.files.empty()) ||
         std::any_of(sources.begin(), sources.end(), [](const Node& source) { return source.find("secretRef") != nullptr; });
}

void add_peers(const std::vector<std::string>& lists, JoinedGroup& group) {
  for (const std::string& list : lists) {
    add_hosts(list, *group.members.front(), group.peers);
    if (list.find('$') != std::string::npos) group.is_unknown = group.is_computed = true;
  }
}

// Each member may name another one of the same coordinators.
void add_peers_of_coordinators(const std::vector<SeenProgram>& programs, const JoinRule& rule, std::vector<JoinedGroup>& groups) {
  std::size_t seen = 0;
  for (const SeenProgram& program : programs) {
    if (!program.runs.is_coordinator || program.image().name != rule.coordinator || ++seen > most_compared_members) continue;
    JoinedGroup coordinator{.members = {&program}, .own_names = host_names_of(program)};
    for (const std::string_view setting : rule.peers_of_coordinator) add_peers(whole_values(program, setting), coordinator);
    for (JoinedGroup& group : groups)
      if (is_same_namespace(group.members.front()->in, program.in) &&
          std::ranges::any_of(group.peers, [&](const std::string& host) { return coordinator.is_named_by(host); }))
        group.peers.insert(coordinator.peers.begin(), coordinator.peers.end());
  }
}

JoinedGroup joined_group_of(const SeenProgram& program, const JoinRule& rule, const ImportInputs& inputs) {
  JoinedGroup group{.members = {&program}, .own_names = host_names_of(program), .is_unknown = may_have_more_settings(program)};
  const bool is_zeebe = program.runs.is_zeebe();
  const BrokerProperties properties = is_zeebe ? properties_of(program, inputs) : BrokerProperties();
  const auto value_of = [&](const NameList& settings) {
    std::string value;
    for (const std::string_view setting : settings)
      if (value.empty()) value = is_zeebe ? property_named(properties, setting).value : find_value(program, setting).value_or(ProductValue{}).text;
    return value;
  };
  for (const std::string_view setting : rule.peers) {
    const bool is_overridden = setting == rule.replaced_by_flag.first && has_word(program, rule.replaced_by_flag.second);
    if (!is_overridden) add_peers(is_zeebe ? std::vector{property_named(properties, setting).value} : whole_values(program, setting), group);
  }
  if (rule.more_peers != nullptr) {
    FoundPeers peers = rule.more_peers(program);
    add_peers(peers.addresses, group);
    group.cookie = std::move(peers.cookie);
    group.is_unknown = group.is_unknown || peers.runs_unread_script;
  }
  group.name = value_of(rule.names);
  const auto setting_of_name = std::find_if(rule.names.begin(), rule.names.end(), [&](std::string_view one) { return !value_of({one}).empty(); });
  if (!rule.names.empty()) group.setting_of_name = setting_of_name == rule.names.end() ? rule.names.front() : *setting_of_name;
  if (const auto name = value_in_block(program, rule.name_in_block.block, rule.name_in_block.key)) group.name = *name;
  if (group.name.empty() && !group.is_unknown) group.name = rule.usual_name;
  group.name = group.name.find('$') == std::string::npos ? lowered(group.name.substr(0, group.name.find_first_of(",}"))) : "";
  group.size = static_cast<int>(std::clamp<std::int64_t>(read_whole(value_of(rule.sizes)).value_or(0), 0, 2000));
  return group;
}

// A short host name means something else in each namespace.
bool names_member_or_seed(const JoinedGroup& one, const JoinedGroup& other) {
  const std::string &here = one.members.front()->in, &there = other.members.front()->in;
  return std::any_of(one.peers.begin(), one.peers.end(), [&](const std::string& host) {
    const bool reaches = is_same_namespace(here, there) || (host + '.').find('.' + there + '.') != std::string::npos;
    return reaches && (other.is_named_by(host) || other.peers.contains(host));
  });
}

bool may_join_unseen(const JoinedGroup& one, const JoinedGroup& other) {
  const auto is_short = [](const JoinedGroup& group) { return processes_of(group.members) < group.size; };
  // Some lists have all members. The others may have only a seed.
  const bool is_complete = !join_rule_of(one.members).all_members.empty() && std::cmp_less_equal(one.peers.size(), processes_of(one.members));
  const bool may_be_seed = other.peers.empty() && one.names_strangers() && !is_complete;
  // Members that share a cookie may be joined by hand, or by another service.
  const bool share_cookie = one.cookie && other.cookie && (one.cookie == other.cookie || one.cookie->empty()) && one.peers.empty() && other.peers.empty();
  return one.is_unknown || may_be_seed || share_cookie || (is_short(one) && (is_short(other) || (other.size == 0 && other.peers.empty())));
}

template <class Test>
void merge_groups(std::vector<JoinedGroup>& groups, const Test& belong_together, Joining certainty) {
  for (std::size_t a = 0; a < groups.size(); ++a)
    for (std::size_t b = a + 1; b < groups.size(); ++b) {
      JoinedGroup &one = groups[a], &other = groups[b];
      const bool names_differ = !one.name.empty() && !other.name.empty() && one.name != other.name;
      if (names_differ || is_resource_of_operator(*one.members.front()) || is_resource_of_operator(*other.members.front())) continue;
      if (!belong_together(one, other) && !belong_together(other, one)) continue;
      one.members.insert(one.members.end(), other.members.begin(), other.members.end());
      one.own_names.merge(other.own_names);
      one.peers.merge(other.peers);
      if (one.name.empty()) one.name = other.name;
      one.size = std::max(one.size, other.size);
      one.is_unknown = one.is_unknown || other.is_unknown;
      one.is_computed = one.is_computed || other.is_computed;
      one.is_by_guess = one.is_by_guess || other.is_by_guess || certainty == Joining::unknown;
      groups.erase(groups.begin() + static_cast<std::ptrdiff_t>(b));
      b = a;  // The larger group may reach one that was passed.
    }
}

std::vector<JoinedGroup> joined_groups(const Brokers& brokers, const std::vector<SeenProgram>& programs, const ImportInputs& inputs) {
  std::vector<JoinedGroup> groups;
  groups.reserve(brokers.size());
  for (const SeenProgram* program : brokers) groups.push_back(joined_group_of(*program, join_rule_of(brokers), inputs));
  add_peers_of_coordinators(programs, join_rule_of(brokers), groups);
  merge_groups(groups, names_member_or_seed, Joining::joined);
  merge_groups(groups, may_join_unseen, Joining::unknown);
  return groups;
}

std::string names_of_members(const Brokers& members) {
  std::string names = shown_name(members.front()->name);
  for (std::size_t i = 1; i < std::min<std::size_t>(members.size(), 3); ++i) names += ", " + shown_name(members[i]->name);
  return members.size() > 3 ? fmt::format("{} and {} more", names, members.size() - 3) : names;
}

void warn_of_unseen_joins(const JoinedGroup& cluster, const JoinRule& rule, Errors& warnings) {
  const int members = processes_of(cluster.members);
  const bool names_no_peer = members > 1 && cluster.peers.empty() && !cluster.is_computed && !is_resource_of_operator(*cluster.members.front());
  if (!cluster.is_by_guess && !names_no_peer) return;
  const std::string finding = cluster.is_unknown
                                  ? "a part of the configuration is computed or not read, so it is not known whether it has a setting such as"
                                  : "the files show no setting such as";
  warnings.push_back(
      {cluster.members.front()->replicas.place, fmt::format("{}: {} {} that joins the members. The scenario assumes that all {} form one cluster",
                                                            names_of_members(cluster.members), finding, rule.peers.front(), members)});
}

bool warn_of_too_many_members(const Brokers& brokers, Errors& warnings) {
  if (brokers.size() <= most_compared_members) return false;
  warnings.push_back({brokers.front()->replicas.place,
                      fmt::format("the files have more than {0} services or workloads of brokers, so the import does not check that their settings "
                                  "join them. It checks only the volumes of the first {0}. The scenario assumes that all {1} form one cluster",
                                  most_compared_members, processes_of(brokers))});
  return true;
}

}  // namespace

Joining joining_of(const Brokers& brokers, const ImportInputs& inputs) {
  if (brokers.size() > most_compared_members || are_joined_by_label(brokers)) return Joining::unknown;
  const std::vector<JoinedGroup> groups = joined_groups(brokers, {}, inputs);
  return groups.size() > 1 ? Joining::separate : groups.front().is_by_guess ? Joining::unknown : Joining::joined;
}

void check_joins(const Brokers& brokers, const ImportInputs& inputs, Errors& warnings) {
  // A configuration that is missing has a warning of its own.
  if (warn_of_too_many_members(brokers, warnings) || !brokers.front()->configuration.missing.empty()) return;
  const std::vector<JoinedGroup> groups = joined_groups(brokers, {}, inputs);
  if (groups.size() == 1) warn_of_unseen_joins(groups.front(), join_rule_of(brokers), warnings);
}

void keep_one_cluster(Brokers& brokers, const std::vector<SeenProgram>& programs, const ImportInputs& inputs, Deployment& deployment) {
  if (processes_of(brokers) == 1 || are_joined_by_label(brokers) || warn_of_too_many_members(brokers, deployment.warnings)) return;
  const JoinRule& rule = join_rule_of(brokers);
  const std::vector<JoinedGroup> groups = joined_groups(brokers, programs, inputs);
  const JoinedGroup& kept = *std::max_element(
      groups.begin(), groups.end(), [](const JoinedGroup& a, const JoinedGroup& b) { return processes_of(a.members) < processes_of(b.members); });
  std::erase_if(brokers, [&](const SeenProgram* one) { return std::count(kept.members.begin(), kept.members.end(), one) == 0; });
  const std::string own = names_of_members(brokers);
  for (const JoinedGroup& other : groups) {
    if (&other == &kept) continue;
    const bool names_differ = !other.name.empty() && !kept.name.empty() && other.name != kept.name;
    const bool is_operated = is_resource_of_operator(*other.members.front()) || is_resource_of_operator(*kept.members.front());
    const std::string why = is_operated    ? "an operator creates a separate cluster for each resource"
                            : names_differ ? fmt::format("they differ in {}", other.setting_of_name)
                                           : fmt::format("no setting such as {} joins them", rule.peers.front());
    UnreadSetting unread{"the cluster of " + names_of_members(other.members),
                         {},
                         other.members.front()->replicas.place,
                         fmt::format("the files have {} clusters, and the scenario describes that of {}. They are separate because {}", groups.size(), own, why)};
    for (const SeenProgram* member : other.members) unread.value += std::to_string(member->replicas.value) + member->spec->written();
    if (const SeenProgram& first = *other.members.front(); is_resource_of_operator(first))
      unread.value += first.container->written() + first.set->written();
    deployment.unread.push_back(std::move(unread));
  }
  warn_of_unseen_joins(kept, rule, deployment.warnings);
}

}  // namespace nines::scenarios
