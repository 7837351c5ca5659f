// Finds a setting among the properties of a broker by its new or old names, and names those that bear on the answer and were not read.
#pragma once

#include <array>
#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/reader/import/deployment.hpp"
#include "scenarios/reader/import/settings/broker_properties.hpp"

namespace nines::scenarios {

// The name since 8.8, then older ones. Unused elements are empty.
using SettingNames = std::array<std::string_view, 3>;

class BrokerLookup {
 public:
  BrokerLookup(const BrokerProperties& properties, std::string_view release, Deployment& deployment);

  // The property that takes effect, or null. Warns of others that have no effect. All of them count as read from then on.
  const BrokerProperty* find(const SettingNames& names);
  // What precedes `end` in the names of properties that have it: "zeebe.broker.exporters.mine." for "args.url".
  std::vector<std::string> prefixes_of(std::string_view end) const;
  std::map<std::string, const BrokerProperty*> physical_tenants() const;  // The first property of each.
  void leave_unread(const BrokerProperty& property, std::string advice, Bearing bearing = Bearing::large);
  void name_the_rest();  // Call it last.

 private:
  const BrokerProperty* take(std::string_view name);
  void ignore(const BrokerProperty& property, const std::string& why, std::string_view instead);

  std::vector<BrokerProperty> properties_;
  std::vector<bool> is_taken_;
  std::map<std::string, std::vector<std::size_t>> by_name_;  // By flat name, in rising order of precedence.
  std::string release_;
  Deployment& deployment_;
};

}  // namespace nines::scenarios
