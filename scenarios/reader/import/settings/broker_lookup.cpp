#include "scenarios/reader/import/settings/broker_lookup.hpp"

#include <algorithm>
#include <optional>
#include <utility>

namespace nines::scenarios {
namespace {

// Spring ignores case, hyphens and underscores in a file, but not the levels.
std::string levels_of(std::string_view name) {
  std::string levels = lowered(name);
  std::replace(levels.begin(), levels.end(), '[', '.');
  std::erase_if(levels, [](char c) { return c == '-' || c == '_' || c == ']'; });
  return levels;
}

std::string variable_for(std::string_view name) {
  std::string variable = levels_of(name);
  for (char& c : variable) c = c == '.' ? '_' : c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
  return variable;
}

struct SettingGroup {
  std::string_view prefix;
  std::optional<Bearing> bearing;  // Absent: names, addresses and credentials, which change no answer.
};
// The first group that fits counts. Settings outside of these groups change no answer.
constexpr SettingGroup setting_groups[] = {{"camunda.cluster.name", {}},
                                           {"camunda.cluster.id", {}},
                                           {"camunda.cluster.cluster-id", {}},
                                           {"camunda.cluster.node-id", {}},
                                           {"camunda.cluster.gateway-id", {}},
                                           {"camunda.cluster.zone", {}},
                                           {"camunda.cluster.initial-contact-points", {}},
                                           {"camunda.cluster.global-listeners", Bearing::small},
                                           {"camunda.cluster.metadata", Bearing::small},
                                           {"camunda.cluster.membership", Bearing::small},
                                           {"camunda.cluster.network.heartbeat", Bearing::small},
                                           {"camunda.cluster.network", {}},
                                           {"camunda.cluster", Bearing::large},
                                           {"camunda.processing.flow-control", Bearing::large},
                                           {"camunda.processing", Bearing::small},
                                           {"camunda.data.primary-storage.backup.checkpoint-interval", Bearing::small},
                                           {"camunda.data.primary-storage.backup.retention", Bearing::small},
                                           {"camunda.data.primary-storage.backup", {}},
                                           {"camunda.data.primary-storage.disk", Bearing::large},
                                           {"camunda.data.primary-storage", Bearing::small},
                                           {"camunda.data.secondary-storage.retention", Bearing::small},
                                           {"zeebe.broker.cluster.clusterName", {}},
                                           {"zeebe.broker.cluster.clusterId", {}},
                                           {"zeebe.broker.cluster.nodeId", {}},
                                           {"zeebe.broker.cluster.initialContactPoints", {}},
                                           {"zeebe.broker.cluster.configManager", Bearing::small},
                                           {"zeebe.broker.cluster.membership", Bearing::small},
                                           {"zeebe.broker.cluster", Bearing::large},
                                           {"zeebe.broker.network.heartbeat", Bearing::small},
                                           {"zeebe.broker.gateway.cluster.requestTimeout", Bearing::large},
                                           {"zeebe.broker.flowControl", Bearing::large},
                                           {"zeebe.broker.backpressure", Bearing::large},
                                           {"zeebe.broker.processing", Bearing::small},
                                           {"zeebe.broker.data.backup", {}},
                                           {"zeebe.broker.data.disk", Bearing::large},
                                           {"zeebe.broker.data", Bearing::small},
                                           {"zeebe.broker.experimental.disableExplicitRaftFlush", Bearing::large},
                                           {"zeebe.broker.experimental.partitioning", Bearing::large},
                                           {"zeebe.broker.experimental.raft", Bearing::large},
                                           {"zeebe.broker.experimental", Bearing::small}};

// A scenario has one secondary storage, whose indices have a replica. An exporter of another maker can stop the compaction of the log.
std::optional<Bearing> bearing_of_export(const std::string& name, const std::string& value) {
  if (name.ends_with("numberofreplicas"))
    return value == "0" ? std::optional(Bearing::large) : value == "1" ? std::nullopt : std::optional(Bearing::small);
  if (name.ends_with("numberofshards") || name.ends_with("bulksize") || name.ends_with("bulkdelay")) return Bearing::small;
  if (!name.ends_with("classname")) return std::nullopt;
  if (!value.starts_with("io.camunda.")) return Bearing::large;
  for (const char* usual : {"exporterselasticsearchclassname", "exportersopensearchclassname", "exporterscamundaexporterclassname"})
    if (name.ends_with(usual)) return std::nullopt;
  return Bearing::small;
}

std::string levels_of(const BrokerProperty& property) {
  std::string name = property.name;
  if (property.source == BrokerProperty::Source::variable) std::replace(name.begin(), name.end(), '_', '.');
  return levels_of(name);
}

struct TenantSetting {
  std::string tenant, name;  // The name of the cluster's setting that it overrides.
};

std::optional<TenantSetting> of_tenant(const BrokerProperty& property) {
  const std::string name = levels_of(property);
  for (const std::string_view prefix : {"camunda.physicaltenants.", "camunda.physical.tenants."})
    if (const std::size_t end = name.find('.', prefix.size()); name.starts_with(prefix) && end != std::string::npos)
      return TenantSetting{name.substr(prefix.size(), end - prefix.size()), "camunda" + name.substr(end)};
  return std::nullopt;
}

std::optional<Bearing> bearing_of(const BrokerProperty& property) {
  const std::string name = flat_name(of_tenant(property).value_or(TenantSetting{{}, property.name}).name);
  if (name.empty()) return property.obstacle.empty() ? std::nullopt : std::optional(Bearing::large);  // A whole file.
  for (const char* secret : {"password", "secret", "token", "credential", "accesskey"})
    if (name.find(secret) != std::string::npos) return std::nullopt;
  for (const SettingGroup& group : setting_groups)
    if (name.starts_with(flat_name(group.prefix))) return group.bearing;
  for (const char* exports : {"zeebebrokerexporters", "camundadataexporters", "camundadatasecondarystorage", "camundadatabaseindex"})
    if (name.starts_with(exports)) return bearing_of_export(name, property.value);
  return std::nullopt;
}

}  // namespace

BrokerLookup::BrokerLookup(const BrokerProperties& properties, std::string_view release, Deployment& deployment)
    : properties_(properties.ranked()), is_taken_(properties_.size()), release_(release), deployment_(deployment) {
  for (std::size_t i = 0; i < properties_.size(); ++i) by_name_[flat_name(properties_[i].name)].push_back(i);
}

const BrokerProperty* BrokerLookup::take(std::string_view name) {
  const auto found = name.empty() ? by_name_.end() : by_name_.find(flat_name(name));
  if (found == by_name_.end()) return nullptr;
  const BrokerProperty* strongest = nullptr;
  for (const std::size_t index : found->second) {
    const BrokerProperty& property = properties_[index];
    if (property.source != BrokerProperty::Source::variable && levels_of(property.name) != levels_of(name)) continue;
    if (property.obstacle.empty())
      strongest = &property;
    else if (!is_taken_[index])
      leave_unread(property, property.obstacle);
    is_taken_[index] = true;
  }
  return strongest;
}

void BrokerLookup::ignore(const BrokerProperty& property, const std::string& why, std::string_view instead) {
  const std::string name = property.source == BrokerProperty::Source::variable ? variable_for(instead) : std::string(instead);
  deployment_.warnings.push_back({property.place, property.label + " has no effect: " + why + (instead.empty() ? "" : "; set " + name)});
}

// Since 8.8, an old name counts only if nothing sets the new one (UnifiedConfigurationHelper.java in camunda/camunda).
const BrokerProperty* BrokerLookup::find(const SettingNames& names) {
  const BrokerProperty* now = take(names[0]);
  const BrokerProperty* before = take(names[1]);
  if (const BrokerProperty* other = take(names[2]); before == nullptr) before = other;
  if (now == nullptr) return before;
  if (release_.size() == 3 && release_ < "8.8") {
    ignore(*now, "Camunda " + release_ + " does not read it", names[1]);
    return before;
  }
  if (before != nullptr && before->value != now->value)
    ignore(*before, "since 8.8, the new name takes precedence, and " + now->label + " sets it", names[0]);
  return now;
}

std::vector<std::string> BrokerLookup::prefixes_of(std::string_view end) const {
  std::vector<std::string> prefixes;
  for (const BrokerProperty& property : properties_) {
    const std::string name = levels_of(property);
    if (name.ends_with(end)) prefixes.push_back(name.substr(0, name.size() - end.size()));
  }
  return prefixes;
}

std::map<std::string, const BrokerProperty*> BrokerLookup::physical_tenants() const {
  std::map<std::string, const BrokerProperty*> all;
  for (const BrokerProperty& property : properties_)
    if (const auto setting = of_tenant(property)) all.emplace(setting->tenant, &property);
  return all;
}

void BrokerLookup::leave_unread(const BrokerProperty& property, std::string advice, Bearing bearing) {
  const bool has_own_name = !property.name.empty() && property.source != BrokerProperty::Source::chart;
  deployment_.unread.push_back(
      {has_own_name ? first_word(property.name, property.name.size()) : property.label, property.value, property.place, std::move(advice), bearing});
}

void BrokerLookup::name_the_rest() {
  for (std::size_t i = 0; i < properties_.size(); ++i) {
    const BrokerProperty& property = properties_[i];
    if (is_taken_[i] || (!property.name.empty() && by_name_.at(flat_name(property.name)).back() != i)) continue;
    if (const auto bearing = bearing_of(property)) leave_unread(property, property.obstacle, *bearing);
  }
}

}  // namespace nines::scenarios
