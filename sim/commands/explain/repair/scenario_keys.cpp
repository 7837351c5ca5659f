#include "sim/commands/explain/repair/scenario_keys.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <sstream>
#include <tuple>
#include <utility>

#include <nlohmann/json.hpp>

#include "analysis/report/words.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/schema/shorthand/shorthand.hpp"
#include "scenarios/reader/text/strings.hpp"

namespace nines::scenarios::repair {
namespace {

using Schema = nlohmann::ordered_json;

// Without the sentences about the command line, and about Camunda if the scenario has none.
std::string key_help(const std::string& description, const Scenario& scenario) {
  const bool has_camunda = std::ranges::any_of(
      scenario.clusters, [](const Cluster& one) { return product_of(one).counts_instances(); });
  std::string help;
  for (std::size_t at = 0; at < description.size();) {
    const std::size_t end = std::min(description.find(". ", at), description.size()) + 2;
    const std::string sentence = description.substr(at, end - at);
    const auto has = [&](const char* words) { return sentence.find(words) != std::string::npos; };
    if (!has("--") && !has("'nines ") && (at == 0 || has_camunda || !has("Camunda"))) help += sentence;
    at = end;
  }
  return help;
}

// The values of keys that name an entry of a catalogue, which the schema does not list.
std::vector<std::string> catalogued_values(const std::string& path, const Source& source) {
  const Catalogs& catalogs = source.catalogs();
  std::vector<std::string> names;
  if (path == "catalogs.prices") return catalogs.price_names();
  if (path == "catalogs.faults")
    for (const FaultCatalog& one : catalogs.faults) names.push_back(one.name);
  if (path.ends_with(".disk.type"))
    for (const DiskType& one : catalogs.disks) names.push_back(one.name);
  for (const Cluster& cluster : source.scenario().clusters) {
    if (path != cluster.path + ".client.library") continue;
    for (const auto& one : catalogs.clients)
      if (one->products.empty() || std::ranges::count(one->products, product_of(cluster).words.name) > 0)
        names.push_back(one->name);
  }
  return names;
}

// Goes through the schema and the scenario together. The scenario gives the names of pools, topics and so on.
class KeyWalk {
 public:
  // `enters` says whether a key, or one below it, is wanted.
  KeyWalk(const Source& source, std::function<bool(const std::string&)> enters)
      : source_(source), enters_(std::move(enters)) {}

  std::vector<ScenarioKey> keys() {
    const Node root = tree_of(source_);
    const char* clusters = root.find("clusters") != nullptr ? "clusters" : "cluster";
    const Schema& sections = schema_.at("$defs").at("scenario").at("properties");
    for (const char* key : {clusters, "topology", "operations", "catalogs", "costs", "expect", "management",
                            "faults", "simulation", "metadata"})
      visit(sections.at(key), root.find(key), key);
    return std::move(found_);
  }

 private:
  // The forms that a value may have.
  std::vector<const Schema*> forms_of(const Schema& type) const {
    if (type.contains("$ref"))
      return forms_of(schema_.at(Schema::json_pointer(type.at("$ref").get<std::string>().substr(1))));
    if (type.contains("type") || !type.contains("anyOf")) return {&type};
    std::vector<const Schema*> all;
    for (const Schema& one : type.at("anyOf"))
      for (const Schema* form : forms_of(one)) all.push_back(form);
    return all;
  }

  void visit(const Schema& type, const Node* written, const std::string& path) {
    if (!enters_(path)) return;
    const std::vector<const Schema*> forms = forms_of(type);
    if (forms.size() > 1 || !forms.front()->contains("properties"))
      add(forms, key_help(type.value("description", ""), source_.scenario()), written, path);
    if (type.value("$ref", "") == "#/$defs/law") return;  // A distribution is written as one value.
    for (const Schema* form : forms) {
      if (form->contains("properties"))
        for (const auto& key : form->at("properties").items())
          visit(key.value(), written == nullptr ? nullptr : written->find(key.key()), path + '.' + key.key());
      for (const char* named : {"additionalProperties", "items"})
        if (form->contains(named) && form->at(named).is_object()) visit_named(form->at(named), written, path);
    }
  }

  void visit_named(const Schema& type, const Node* written, const std::string& path) {
    std::map<std::string, const Node*> children;
    if (path == "faults")
      for (const failure::Mode& mode : source_.scenario().faults) children[path + '.' + mode.name] = nullptr;
    if (path == "costs.servicePrices")
      for (const ServiceCount& one : source_.scenario().costs.services)
        children[path + '.' + one.name] = nullptr;
    if (path == "costs.disks")
      for (const NodePool& pool : source_.scenario().topology.pools)
        children[path + '.' + pool.disk.type] = nullptr;
    if (written != nullptr) {
      for (const Node::Entry& entry : written->entries) children[path + '.' + entry.key] = &entry.value;
      for (const Node& item : written->items)
        if (const Node* name = item.find("name")) children[path + '.' + name->text] = &item;
    }
    children.erase("faults.trace");
    for (const auto& [child, node] : children) visit(type, node, child);
  }

  // Empty unless the key takes only words, or words and a map. The keys of such a map have their own fields.
  static std::vector<std::string> words_for(const std::vector<const Schema*>& forms) {
    std::vector<std::string> words;
    for (const Schema* form : forms) {
      if (form->value("type", Schema()) == "boolean" && forms.size() == 1) return {"true", "false"};
      if (!form->contains("enum") && !form->contains("properties")) return {};
      for (const Schema& word : form->value("enum", Schema::array()))
        if (word.is_string()) words.push_back(word.get<std::string>());
    }
    return words;
  }

  void add(const std::vector<const Schema*>& forms, const std::string& help, const Node* written,
           const std::string& path) {
    ScenarioKey key{path, key_label(path), help};
    const std::vector<Explanation>& known = source_.scenario().explanations;
    if (written != nullptr)
      key.written = written->kind == Node::Kind::scalar ? written->text : written->written();
    else if (const auto usual = std::ranges::find(known, path, &Explanation::path); usual != known.end())
      key.usual = usual->value;
    key.words = catalogued_values(path, source_);
    if (key.words.empty()) key.words = words_for(forms);
    found_.push_back(std::move(key));
  }

  const Schema schema_ = Schema::parse(json_schema());
  const Source& source_;
  std::function<bool(const std::string&)> enters_;
  std::vector<ScenarioKey> found_;
};

bool has_all_words(const std::string& text, const std::string& query) {
  const std::string plain = lowered(text);
  std::istringstream words(lowered(query));
  for (std::string word; words >> word;)
    if (plain.find(word) == std::string::npos) return false;
  return true;
}

// "client keep alive" of "client.keepAlive".
std::string path_in_words(std::string_view path) {
  std::string words;
  for (const char letter : path) {
    if (letter == '.' || (letter >= 'A' && letter <= 'Z')) words += ' ';
    if (letter != '.') words += letter;
  }
  return lowered(words);
}

}  // namespace

std::vector<ScenarioKey> keys_at(const Source& source, const std::vector<std::string>& paths) {
  const auto enters = [&](const std::string& at) {
    return std::ranges::any_of(paths,
                               [&](const std::string& one) { return one == at || is_key_below(one, at); });
  };
  std::vector<ScenarioKey> all = KeyWalk(source, enters).keys();
  std::erase_if(all, [&](const ScenarioKey& one) { return std::ranges::count(paths, one.path) == 0; });
  return all;
}

std::vector<ScenarioKey> searched_keys(const Source& source, const std::string& query) {
  std::vector<ScenarioKey> all = KeyWalk(source, [](const std::string&) { return true; }).keys();
  const auto names = [](const ScenarioKey& one) { return one.path + ' ' + one.label + ' '; };
  std::erase_if(all, [&](const ScenarioKey& one) { return !has_all_words(names(one) + one.help, query); });
  std::ranges::stable_sort(all, {}, [&](const ScenarioKey& one) {
    return std::tuple(!has_all_words(names(one), query), one.written.empty() && one.usual.empty(),
                      std::ranges::count(one.path, '.'));
  });
  return all;
}

std::string key_label(const std::string& path) {
  // These paths do not say what they are.
  static const std::map<std::string, const char*> labels{
      {"catalogs.distances", "Catalogue of round trips"},
      {"catalogs.faults", "Failure rates"},
      {"catalogs.prices", "Cloud or own hardware"},
      {"cluster.components.secondaryStorage.kind", "Secondary storage"},
      {"cluster.components.secondaryStorage.replicas", "Nodes of the secondary storage"},
      {"cluster.footprint.retention", "Retention"},
      {"cluster.inSync.uncleanElection", "Unclean leader election"},
      {"costs.convertTo", "Currency"},
      {"expect", "Requirements"},
      {"operations.coverage", "Hours on call"},
      {"topology.clients", "Location of the clients"},
      {"topology.distances", "List of all round trips"}};
  if (const auto own = labels.find(path); own != labels.end()) return own->second;
  for (const std::string section : {"topology.nodePools.", "cluster.topics.", "clusters.", "faults.",
                                    "costs.servicePrices.", "costs.disks."}) {
    const std::size_t end = path.starts_with(section) ? path.find('.', section.size()) : std::string::npos;
    if (end != std::string::npos)
      return analysis::capitalized(path_in_words(path.substr(end + 1))) + " (" +
             path.substr(section.size(), end - section.size()) + ')';
  }
  return analysis::capitalized(path_in_words(path.substr(path.find('.') + 1)));
}

bool is_key_below(std::string_view path, std::string_view section) {
  return path.starts_with(section) && path.substr(section.size()).starts_with('.');
}

Node tree_of(const Source& source) {
  const SourceFile& file = source.inputs().scenario;
  Node root = parse_yaml(file.text, file.name).value_or(Node{});
  Context ignored;
  apply_changes(root, parsed_settings(source.settings(), ignored), &source.catalogs(), ignored);
  return root;
}

}  // namespace nines::scenarios::repair
