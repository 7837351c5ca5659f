#include "sim/commands/advise/helm/helm_file.hpp"

#include <algorithm>
#include <cmath>
#include <sstream>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/report/words.hpp"
#include "models/base/characters.hpp"
#include "models/base/check.hpp"

namespace nines::scenarios {

PodZones zones_by_region(const std::vector<std::string>& zones) {
  PodZones regions;
  for (const std::string& zone : zones) {
    const std::string region = zone.substr(0, zone.find('/') + 1);
    const auto found = std::find_if(regions.begin(), regions.end(), [&](const auto& one) { return one.front().starts_with(region); });
    (found != regions.end() ? *found : regions.emplace_back()).push_back(zone);
  }
  return regions;
}

const NodePool& HelmDesign::pool(const std::string& name) const {
  const std::vector<NodePool>& pools = scenario.topology.pools;
  const auto found = std::find_if(pools.begin(), pools.end(), [&](const NodePool& one) { return one.name == name; });
  SIM_CHECK(found != pools.end(), "the reader has checked the names of the pools");
  return *found;
}

const Component* HelmDesign::component(std::string_view name) const {
  for (const Component& one : cluster.components)
    if (one.spec.name == name) return &one;
  if (scenario.management)
    for (const Component& one : scenario.management->components)
      if (one.spec.name == name) return &one;
  return nullptr;
}

bool HelmDesign::is_in_cloud() const {
  const std::string& prices = scenario.catalogs.prices;
  return !has_own_machines && (prices == "aws" || prices == "azure" || prices == "gcp");
}

std::string HelmDesign::selector(const std::string& name, const std::string& zone_label) const {
  const std::string& type = pool(name).type;
  return "{pool: " + helm_string(name) + (is_in_cloud() && !type.empty() ? ", node.kubernetes.io/instance-type: " + helm_string(type) : "") +
         (zone_label.empty() ? "" : ", topology.kubernetes.io/zone: " + helm_string(zone_label)) + '}';
}

void HelmDesign::set_broker_variable(const std::string& name, const std::string& old_name, const std::string& value, HelmFile& file, std::string remark) const {
  file.set_variable("orchestration", release == "8.8" ? old_name : name, value, std::move(remark));
}

FileKey& HelmFile::at(std::string_view path) {
  FileKey* key = &root_;
  while (!path.empty()) {
    const std::string_view name = path.substr(0, path.find('.'));
    path.remove_prefix(std::min(path.size(), name.size() + 1));
    const auto found = std::find_if(key->below.begin(), key->below.end(), [&](const FileKey& one) { return one.name == name; });
    key = found != key->below.end() ? &*found : &key->below.emplace_back(FileKey{std::string(name)});
  }
  return *key;
}

void HelmFile::set(std::string_view path, std::string value, std::string_view remark) {
  FileKey& key = at(path);
  key.value = std::move(value);
  key.remark = safe_line(remark);
}

void HelmFile::append(std::string_view path, std::initializer_list<FileKey> item) {
  FileKey& list = at(path);
  for (const FileKey& key : item) list.below.push_back({(&key == item.begin() ? "- " : "  ") + key.name, key.value, safe_line(key.remark)});
}

void HelmFile::set_variable(const std::string& section, const std::string& name, const std::string& value, std::string remark) {
  append(section + ".env", {{"name", name}, {"value", helm_string(value), std::move(remark)}});
}

void HelmFile::set_secret_variable(const std::string& section, const std::string& name, const std::string& key) {
  append(section + ".env", {{"name", name}, {"valueFrom", fmt::format("{{secretKeyRef: {{name: {}, key: {}}}}}", secret_name, secret_key(key))}});
}

std::string HelmFile::secret_key(const std::string& key) {
  if (std::find(secret_keys_.begin(), secret_keys_.end(), key) == secret_keys_.end()) secret_keys_.push_back(key);
  return key;
}

void HelmFile::set_secret(const std::string& path, const std::string& key) {
  set(path + ".secret", fmt::format("{{existingSecret: {}, existingSecretKey: {}}}", secret_name, secret_key(key)));
}

void HelmFile::spread_over_zones(const std::string& section, const std::string& labels) {
  append(section + ".topologySpreadConstraints", {{"topologyKey", "topology.kubernetes.io/zone"},
                                                  {"maxSkew", "1"},
                                                  {"whenUnsatisfiable", "DoNotSchedule"},
                                                  {"labelSelector", "{matchLabels: {" + labels + "}}"}});
}

bool HelmFile::has(std::string_view section, std::string_view name) const {
  const auto found = std::ranges::find(root_.below, section, &FileKey::name);
  return found != root_.below.end() && std::ranges::find(found->below, name, &FileKey::name) != found->below.end();
}

std::string HelmFile::text(std::vector<std::string> head) const {
  constexpr std::size_t columns = 108;
  std::vector<std::string> tasks{"Replace every FILL-IN."};
  if (!secret_keys_.empty()) tasks.push_back(fmt::format("Create the Secret {} with the keys {}.", secret_name, fmt::join(secret_keys_, ", ")));
  tasks.insert(tasks.end(), tasks_.begin(), tasks_.end());
  head.insert(head.end(), {"", "You still need to do the following. The figures assume that you have done all of it."});
  for (const std::string& task : tasks) {
    std::istringstream lines(analysis::wrapped(safe_line(task), "  ", columns).replace(0, 1, "*"));
    for (std::string line; std::getline(lines, line);) head.push_back(line);
  }
  for (std::string& line : head) line = safe_line(line);
  std::vector<FileKey> sections = root_.below;
  const auto move_to_end = [](std::vector<FileKey>& keys, std::string_view name) {
    std::stable_partition(keys.begin(), keys.end(), [&](const FileKey& key) { return key.name != name; });
  };
  move_to_end(sections, "global");
  move_to_end(sections.back().below, "extraManifests");  // It is the longest part, and the least often read.
  return commented_text(head, sections);
}

std::string helm_string(std::string text) {
  return Node{.kind = Node::Kind::scalar, .quoted = true, .place = {}, .text = std::move(text), .entries = {}}.written();
}

std::string helm_size(std::int64_t bytes) { return size_value(std::max<std::int64_t>(1, (bytes + (1 << 20) - 1) >> 20) << 20); }

std::string helm_resources(const Resources& resources) {
  const std::string cpu = resources.cpu > 0 ? fmt::format("{}m", std::llround(resources.cpu * 1000)) : "null";
  return fmt::format("{{cpu: {}, memory: {}}}", cpu, helm_size(resources.memory_bytes));
}

int whole_days(Duration time) { return std::max(1, static_cast<int>((time + 24h - 1ns) / 24h)); }

}  // namespace nines::scenarios
