#include "scenarios/reader/catalog/older_profiles.hpp"

#include <algorithm>
#include <string_view>

#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios {

Product product_implied_by_name(const ProfileEntry& entry) {
  const std::string& name = entry.profile.name;
  std::vector<std::string> names = entry.aliases;
  names.push_back(name);
  Product product;
  product.words.name = name.substr(0, name.find('-'));
  if (!entry.has_partitions) product.words.broker = "member";
  if (std::any_of(names.begin(), names.end(), [](const std::string& one) { return one.starts_with("zeebe") || one.starts_with("camunda"); })) {
    product.words.name = "Camunda";
    product.load = LoadUnit::process_instances;
    product.has_region_failover = true;
    product.three_zones_by = "Camunda's reference architecture";
  }
  for (const std::string release : {"8.8", "8.9", "8.10"})
    if (std::find(names.begin(), names.end(), "camunda-" + release) != names.end()) product.chart = release;
  if (name.starts_with("zeebe")) product.equal_zones = EqualZones::first_leads;
  product.compresses = name.starts_with("zeebe-");
  if (constexpr std::string_view family = "zeebe-8."; name.starts_with(family)) {
    const auto minor = read_whole(std::string_view(name).substr(family.size())).value_or(10);
    product.has_continuous_backups = minor >= 9;
    if (minor < 10) product.zone_aware_since = "Camunda 8.10";
  }
  return product;
}

std::string implied_product_as_yaml(const ProfileEntry& entry) {
  const Product product = product_implied_by_name(entry);
  std::string yaml = "{name: \"" + product.words.name + "\", words: {broker: " + product.words.broker + '}';
  if (!product.chart.empty()) yaml += ", chart: \"" + product.chart + '"';
  const auto add = [&](bool applies, const std::string& key, const std::string& value) {
    if (applies) yaml += ", " + key + ": {value: " + value + ", source: \"the name of the base profile\"}";
  };
  add(product.counts_instances(), "load", "process-instances");
  add(product.has_region_failover, "regionFailover", "true");
  add(!product.three_zones_by.empty(), "threeZonesBy", '"' + product.three_zones_by + '"');
  add(product.equal_zones == EqualZones::first_leads, "equalZones", "first-leads");
  add(product.compresses, "compresses", "true");
  add(product.has_continuous_backups, "continuousBackups", "true");
  add(!product.zone_aware_since.empty(), "zoneAwareSince", '"' + product.zone_aware_since + '"');
  return yaml + '}';
}

void imply_rules_of_in_sync(Product& product) {
  product.retries = true;
  product.members.can_change = false;
  product.counts_bytes = true;
  product.runs_raft = false;
  product.truncates_damaged_log = true;
}

}  // namespace nines::scenarios
