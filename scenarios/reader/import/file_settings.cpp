#include "scenarios/reader/import/file_settings.hpp"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

#include <boost/algorithm/string/case_conv.hpp>

#include "scenarios/reader/import/helm/chart_version.hpp"

namespace nines::scenarios {
namespace {

// The order of keys is no change, and neither are quotes.
Node with_sorted_keys(Node node) {
  node.quoted = false;
  for (Node& item : node.items) item = with_sorted_keys(std::move(item));
  for (Node::Entry& entry : node.entries) entry.value = with_sorted_keys(std::move(entry.value));
  std::stable_sort(node.entries.begin(), node.entries.end(), [](const Node::Entry& a, const Node::Entry& b) { return a.key < b.key; });
  return node;
}

Undisclosed undisclosed(const Node& value) { return Undisclosed(with_sorted_keys(value).written()); }

class HelmKeys {
 public:
  HelmKeys(const ChartDefaults* chart, const Deployment& deployment, const std::vector<Place>& sources, std::vector<FileSetting>& out)
      : chart_(chart), out_(out) {
    for (const Place& place : sources) used_.emplace(place.file, place.line, place.column);
    for (const UnreadSetting& unread : deployment.unread) named_.insert(unread.name);
    if (!deployment.disk_type.is_given)
      used_.erase({deployment.disk_type.place.file, deployment.disk_type.place.line, deployment.disk_type.place.column});
  }

  void add_map(const Node& map, const std::string& above) {
    const Node* enabled = map.find("enabled");
    for (const auto& [key, place, value] : map.entries) {
      const std::string path = above + key;
      const bool is_switched_off = enabled != nullptr && enabled->text == "false" && key != "enabled";
      const bool is_selector = above.ends_with("nodeSelector.");  // Its keys are the user's labels.
      if (is_switched_off || (is_beside_the_point(key) && !is_selector) || named_.contains(path) || is_property_of_brokers(path)) continue;
      if (value.kind == Node::Kind::map)
        add_map(value, path + '.');
      else if (key == "env")
        add_variables(value, path + '.');
      else if (!value.text.empty() || !value.items.empty())
        out_.push_back({first_word(path, 200), undisclosed(value), value.place, is_used(value) || has_default(path)});
    }
  }

 private:
  void add_variables(const Node& list, const std::string& above) {
    for (const Node& variable : list.items) {
      const Node *name = variable.find("name"), *value = variable.find("value");
      if (name == nullptr || value == nullptr) continue;
      std::string joined = name->text;
      std::erase(joined, '_');
      if (!is_beside_the_point(joined) && !name->text.starts_with("LOGGING_"))
        out_.push_back({first_word(above + name->text, 200), undisclosed(*value), value->place, is_used(variable)});
    }
  }

  // The table of the brokers' settings decides which of these matter, and lists the unread ones.
  bool is_property_of_brokers(const std::string& path) const {
    const std::string brokers = chart_ == nullptr ? "" : chart_->brokers;
    return path == brokers + ".env" || path == brokers + ".configuration" || path == brokers + ".extraConfiguration";
  }

  // The catalogue has a default for each key that the import always reads. A storage class is read only if its name tells the type of disk.
  bool has_default(const std::string& path) const {
    if (chart_ == nullptr || path.ends_with("StorageClassName")) return false;
    const auto is_it = [&](const ChartDefaults::Value& one) { return path == one.key || path.starts_with(one.key + '.'); };
    return std::any_of(chart_->values.begin(), chart_->values.end(), is_it);
  }

  bool is_used(const Node& node) const {
    return used_.contains({node.place.file, node.place.line, node.place.column}) ||
           std::any_of(node.items.begin(), node.items.end(), [&](const Node& item) { return is_used(item); }) ||
           std::any_of(node.entries.begin(), node.entries.end(), [&](const Node::Entry& entry) { return is_used(entry.value); });
  }

  const ChartDefaults* chart_;
  std::set<std::tuple<std::string, int, int>> used_;
  std::set<std::string> named_;
  std::vector<FileSetting>& out_;
};

}  // namespace

bool is_beside_the_point(const std::string& key) {
  static const std::set<std::string> whole{"image",   "service", "metrics",   "logging", "log4j2",      "debug", "auth",    "tls",
                                           "users",   "clients", "firstuser", "realm",   "mail",        "host",  "port",    "scheme",
                                           "license", "prefix",  "user",      "nodeenv", "clustername", "oidc",  "protocol"};
  static constexpr const char* parts[] = {"secret",   "password", "token",     "credential",  "label",        "annotation",     "ingress",
                                          "security", "loglevel", "url",       "contextpath", "nameoverride", "serviceaccount", "servicemonitor",
                                          "username", "apikey",   "accesskey", "privatekey",  "clustername"};
  const std::string lower = boost::algorithm::to_lower_copy(key);
  return whole.contains(lower) ||
         std::any_of(std::begin(parts), std::end(parts), [&](const char* part) { return lower.find(part) != std::string::npos; });
}

std::vector<FileSetting> file_settings(const Deployment& deployment, const std::vector<Place>& sources, const Catalogs& catalogs) {
  std::vector<FileSetting> all;
  for (const UnreadSetting& unread : deployment.unread)
    all.push_back({shown_name(unread.name, 300), Undisclosed(unread.value.empty() ? "(set)" : unread.value), unread.place, false,
                   unread.bearing == Bearing::large, unread.rendering});
  const std::string& profile = deployment.profile.value;
  HelmKeys(find_chart(catalogs, profile.substr(profile.find('-') + 1)), deployment, sources, all).add_map(deployment.values, "");
  return all;
}

}  // namespace nines::scenarios
