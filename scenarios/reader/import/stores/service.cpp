// The service that the brokers' settings name as their secondary storage.
#include <algorithm>
#include <map>
#include <string_view>

#include <boost/algorithm/string/replace.hpp>

#include "scenarios/reader/import/stores/stores.hpp"

namespace nines::scenarios {
namespace {

// Host, port and path. The protocol, credentials, options and the longer names of a Service do not lead to other data.
std::string plain_address(std::string url, const std::string& in) {
  if (const std::size_t slashes = url.find("//"); slashes != std::string::npos) url.erase(0, slashes + 2);
  url.erase(std::min(url.find('?'), url.size()));
  url.erase(0, url.rfind('@') + 1);
  if (!url.ends_with('/')) url += '/';
  for (const char* usual_port : {":80/", ":443/", ":9200/", ":5432/"}) boost::algorithm::replace_first(url, usual_port, "/");
  const std::size_t end = url.find_first_of(":/");
  std::string host = lowered(url.substr(0, end));
  for (const std::string& domain : {std::string(".cluster.local"), std::string(".svc"), '.' + in})
    if (host.ends_with(domain)) host.resize(host.size() - domain.size());
  return host + url.substr(end);
}

bool is_address_of_exporter(std::string_view name) {
  if (!name.starts_with("zeebebrokerexporters") && !name.starts_with("camundadataexporters")) return false;
  return name.ends_with("argsconnecturl") || (name.ends_with("argsurl") && name.find("search") != std::string_view::npos);
}

}  // namespace

void identify_service(const BrokerProperties& properties, const std::string& in, const Deployment& deployment, StoreIdentity& store) {
  const auto storage = std::ranges::find(deployment.components, "secondaryStorage", &ImportedComponent::name);
  if (storage == deployment.components.end() || !storage->on || storage->kind.empty()) return;
  store.add(StorePart::product, printable_name(storage->kind, storage->place));
  std::map<std::string, BrokerProperty> effective;
  for (const BrokerProperty& property : properties.ranked()) effective[flat_name(property.name)] = property;
  const std::string section = "camundadatasecondarystorage" + storage->kind;
  for (const auto& [name, property] : effective) {
    const bool is_of_exporter = is_address_of_exporter(name);
    if (is_of_exporter) store.add(StorePart::export_address, plain_address(property.value, in), property.place);
    // Up to 8.7, only the exporters have an address.
    if (name == section + "url" || (is_of_exporter && !effective.contains(section + "url")))
      store.add(StorePart::address, plain_address(property.value, in), property.place);
  }
  if (!effective.contains(section + "url")) {
    // Operate and Tasklist then import from the indices of the exporter.
    const BrokerProperty& prefix = effective["zeebebrokerexporters" + storage->kind + "argsindexprefix"];
    if (store.parts.contains(StorePart::export_address))
      store.add(StorePart::export_prefix, prefix.value.empty() ? "zeebe-record" : prefix.value, prefix.place);
    return;
  }
  const BrokerProperty& prefix = effective[section + (storage->kind == "rdbms" ? "prefix" : "indexprefix")];
  store.add(StorePart::prefix, prefix.value, prefix.place);
}

}  // namespace nines::scenarios
