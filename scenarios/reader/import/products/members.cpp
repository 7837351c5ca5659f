#include "scenarios/reader/import/products/members.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "scenarios/reader/import/products/lookup.hpp"
#include "scenarios/reader/import/products/table.hpp"
#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios {
namespace {

// The number of members in "a=URL,b=URL" of etcd or "1@HOST,2@HOST" of Kafka. It is 0 if the list is computed at the start.
int names_in(std::string_view list) {
  std::set<std::string_view> names;
  while (!list.empty()) {
    const std::string_view one = list.substr(0, list.find(','));
    list.remove_prefix(std::min(list.size(), one.size() + 1));
    const std::size_t end = one.find_first_of("=@");
    if (end == std::string_view::npos || one.starts_with('$')) return 0;
    names.insert(one.substr(0, end));
  }
  return static_cast<int>(names.size());
}

int members_listed_in(const ProductValue& list, const JoinRule& rule) {
  if (!rule.all_members.empty()) return names_in(list.text);
  return static_cast<int>(std::clamp<std::int64_t>(read_whole(list.text).value_or(0), 0, 2000));
}

// The setting with which a product writes nothing to its disk.
std::optional<ProductValue> setting_for_memory(const SeenProgram& member) {
  for (const MemorySetting& setting : member.product().data.in_memory)
    if (auto value = find_value(member, setting.name); value && setting.means_memory(value->text)) return value;
  if (auto folder = find_value(member, "data_dir"); folder && folder->text.starts_with("/dev/shm")) return folder;
  return std::nullopt;
}

}  // namespace

bool is_resource_of_operator(const SeenProgram& program) { return program.set != nullptr && program.set->find("metadata") == nullptr; }

bool votes(const SeenProgram& program) { return program.product().members.votes == nullptr || program.product().members.votes(program); }

bool only_stores(const SeenProgram& program) {
  const auto stores = program.product().members.only_stores;
  return stores != nullptr && !votes(program) && stores(program);
}

std::string operated_cluster_of(const SeenProgram& program) {
  const std::string_view key = program.product().operated.cluster_label;
  return key.empty() ? std::string() : program.label(std::string(key));
}

void note_limits_of_operator(const SeenProgram& member, Deployment& deployment) {
  const ProductOperator& maker = member.product().operated;
  const auto has_label = [&](const auto& label) { return member.label(label.first) == label.second; };
  if (maker.labels.empty() ? operated_cluster_of(member).empty() : !std::ranges::all_of(maker.labels, has_label)) return;
  deployment.cannot_shrink = maker.cannot_shrink;
  deployment.cannot_grow = maker.cannot_grow;
}

void count_members(std::span<const SeenProgram* const> members, std::span<const SourceFile> files, Deployment& deployment) {
  const SeenProgram& last = *members.back();
  const JoinRule& rule = last.product().joins;
  if (rule.all_members.empty() && rule.sizes.empty()) return;
  const std::string_view setting = rule.all_members.empty() ? rule.sizes.front() : rule.all_members;
  // A member that was added later lists all earlier ones.
  std::optional<ProductValue> list;
  int listed = 0;
  for (const SeenProgram* member : members.last(std::min(members.size(), most_compared_members)))
    if (auto own = find_value(*member, setting); own && members_listed_in(*own, rule) >= listed) {
      listed = members_listed_in(*own, rule);
      list = std::move(own);
    }
  const int started = deployment.brokers.value;
  // Kafka lists its controllers. They show the number of its brokers only if the files start one node with both roles.
  if (last.product().members.groups == RaftGroups::none && (started > 1 || !last.product().members.only_stores(last))) return;
  // Members may have joined a running cluster later, and a number that they wait for is only the least one.
  const bool is_least = rule.all_members.empty() || !last.pods.empty();
  if (!list || listed == 0 || listed == started || (listed < started && is_least)) return;
  const Place place = place_in_file(*list, files);
  if (listed > started && last.pods.empty())
    deployment.brokers = {listed, origin_of(scalar_node({}, place), shown_name(list->name)), place, true};
  else
    deployment.warnings.push_back(
        {place, fmt::format("the number of members is {1} in {0}, but the files start {2}. The scenario has one cluster of the members that start",
                            shown_name(list->name), listed, started)});
}

void read_store_in_memory(const SeenProgram& member, std::span<const SourceFile> files, Deployment& deployment) {
  const std::optional<ProductValue> setting = setting_for_memory(member);
  if (!setting) return;
  const Place place = place_in_file(*setting, files);
  deployment.disk_type = {"memory", origin_of(scalar_node({}, place), shown_name(setting->name)) + ": the data is only in memory", place, true};
  deployment.lifetime = {"container", deployment.disk_type.how, place, true};
}

}  // namespace nines::scenarios
