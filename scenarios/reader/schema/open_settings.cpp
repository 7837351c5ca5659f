#include "scenarios/reader/schema/open_settings.hpp"

#include <algorithm>
#include <array>
#include <filesystem>

#include <boost/algorithm/string/case_conv.hpp>
#include <fmt/format.h>

namespace nines::scenarios {
namespace {

// A key of `cluster` that replaces a setting whose name ends with these letters.
struct SuppliedSetting {
  std::string_view letters, section, key;
};

constexpr std::array supplied_settings{SuppliedSetting{"clusterreplicationfactor", "", "replication"},
                                       SuppliedSetting{"defaultreplicationfactor", "", "replication"},
                                       SuppliedSetting{"clustersize", "", "brokers"},
                                       SuppliedSetting{"clusterpartitioncount", "", "partitions"},
                                       SuppliedSetting{"clusterpartitionscount", "", "partitions"},
                                       SuppliedSetting{"numpartitions", "", "partitions"},
                                       SuppliedSetting{"electiontimeout", "raft", "electionTimeout"},
                                       SuppliedSetting{"raftheartbeatinterval", "raft", "heartbeat"},
                                       SuppliedSetting{"clusterheartbeatinterval", "raft", "heartbeat"},
                                       SuppliedSetting{"mininsyncreplicas", "inSync", "minReplicas"}};

// Whether the scenario or a --set gives the value, and not the import.
bool is_supplied(const std::string& name, const Node& root, const Basis& basis) {
  std::string letters = boost::algorithm::to_lower_copy(name);
  std::erase_if(letters, [](char c) { return c < 'a' || c > 'z'; });
  return std::ranges::any_of(supplied_settings, [&](const SuppliedSetting& setting) {
    const Node* node = letters.ends_with(setting.letters) ? root.find("cluster") : nullptr;
    for (const std::string_view key : {setting.section, setting.key})
      if (node != nullptr && !key.empty()) node = node->find(key);
    return node != nullptr && std::ranges::count(basis.files, node->place.file, &SourceFile::name) == 0;
  });
}

bool is_confirmed_name(const std::string& name, const Node& root) {
  const Node* confirmed = root.find("confirmed");
  return confirmed != nullptr && std::ranges::count(confirmed->items, name, &Node::text) > 0;
}

}  // namespace

Errors open_settings(const Node& root, const Basis& basis) {
  Errors all;
  // A confirmation must hold in every working directory, so the name has no folder.
  for (const Error& missing : basis.missing) {
    const std::string file = std::filesystem::path(missing.place.file).filename().string();
    all.push_back({missing.place, fmt::format("the values that {}:{} refers to", file, missing.place.line)});
  }
  for (const FileSetting& setting : basis.settings)
    if (setting.may_matter && !setting.is_read) all.push_back({setting.place, setting.name});
  std::erase_if(all, [&](const Error& one) { return is_confirmed_name(one.what, root) || is_supplied(one.what, root, basis); });
  return all;
}

}  // namespace nines::scenarios
