#include "scenarios/reader/import/kubernetes/programs.hpp"

#include <algorithm>
#include <span>
#include <utility>

#include "scenarios/reader/import/products/table.hpp"
#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios {
namespace {

struct RoleName {
  std::string_view name;
  Role role;
};

// The label app.kubernetes.io/component in Camunda's chart.
constexpr std::string_view labels_of_zeebe[] = {"zeebe-broker", "orchestration", "core"};
constexpr RoleName component_labels[] = {
    {"zeebe-gateway", Role::gateway}, {"operate", Role::operate},     {"tasklist", Role::tasklist},
    {"identity", Role::identity},     {"optimize", Role::optimize},   {"connectors", Role::connectors},
    {"console", Role::console},       {"restapi", Role::web_modeler}, {"web-modeler-restapi", Role::web_modeler}};

// Images that count only in a repository of Camunda, because other products have the same names.
constexpr RoleName images_of_camunda[] = {{"identity", Role::identity}, {"console", Role::console},       {"console-sm", Role::console},
                                          {"hub", Role::hub},           {"connectors", Role::connectors}, {"optimize", Role::optimize}};

constexpr RoleName component_images[] = {{"operate", Role::operate},
                                         {"tasklist", Role::tasklist},
                                         {"connectors-bundle", Role::connectors},
                                         {"web-modeler-restapi", Role::web_modeler},
                                         {"modeler-restapi", Role::web_modeler},
                                         {"elasticsearch", Role::elasticsearch},
                                         {"elasticsearch-oss", Role::elasticsearch},
                                         {"opensearch", Role::opensearch},
                                         {"keycloak", Role::keycloak},
                                         {"postgres", Role::postgresql},
                                         {"postgresql", Role::postgresql}};

Role role_named(std::span<const RoleName> table, std::string_view name) {
  const auto found = std::find_if(table.begin(), table.end(), [&](const RoleName& one) { return one.name == name; });
  return found == table.end() ? Role::other : found->role;
}

bool mentions(std::string_view text, std::string_view part) { return text.find(part) != std::string_view::npos; }

std::string value_of_label(const Labels& labels, const std::string& key) {
  const auto found = labels.find(key);
  return found == labels.end() ? std::string() : found->second;
}

std::string value_of_variable(const Node& container, std::string_view name) {
  std::string value;
  for (const Node& variable : items_below(container, {"env"}))
    if (text_below(variable, {"name"}) == name) value = text_below(variable, {"value"});
  return value;
}

// The words of an image's name, each between hyphens.
std::string hyphenated_name(const Image& image) {
  std::string name = '-' + image.name + '-';
  std::replace(name.begin(), name.end(), '_', '-');
  return name;
}

template <class Test>
const KnownProduct* first_product(const Test& is_it) {
  const auto found = std::ranges::find_if(known_products(), is_it);
  return found == known_products().end() ? nullptr : &*found;
}

Software zeebe_software() { return {.product = &camunda_product()}; }

// Whether a line of the command runs these words, and does not only name them as an argument or as a folder.
bool runs_words(std::string_view command, std::string_view words) {
  constexpr std::size_t longest_path = 100;
  for (std::size_t at = command.find(words); at != std::string_view::npos; at = command.find(words, at + 1)) {
    std::string_view before = command.substr(at - std::min(at, longest_path), std::min(at, longest_path));
    // In "/opt/etcd -x", the last part of the path is the program.
    const bool is_path = before.ends_with('/') && before.substr(before.rfind(' ') + 1).starts_with('/') && mentions(words, " ");
    if (is_path || before.ends_with("bin/") || before.ends_with(" /") || before.ends_with(" ./")) before = before.substr(0, before.rfind(' ') + 1);
    if (!before.ends_with(' ') && !before.ends_with('\n')) continue;
    before = before.substr(0, before.find_last_not_of(' ') + 1);
    const auto starts = {"\n", ";", "&&", " exec", "\nexec", " -c", " -ec", " -ce", " -exc", " --", " rpk", "/rpk"};
    if (before.empty() || std::any_of(starts.begin(), starts.end(), [&](const char* start) { return before.ends_with(start); })) return true;
  }
  return false;
}

const KnownProduct* product_by_command(const Node& container, const Image& image) {
  const std::string command = command_text(container) + '-';  // A server may have no flags.
  const auto is_started = [&](const KnownProduct& one) { return !one.images.command.empty() && runs_words(command, one.images.command); };
  if (const KnownProduct* product = first_product(is_started)) return product;
  if (mentions(image.name, "backup") || mentions(image.name, "operator") || mentions(image.name, "exporter")) return nullptr;
  const auto has_variable = [&](std::string_view name) { return !value_of_variable(container, name).empty(); };
  const auto has_flag = [&](std::string_view flag) { return mentions(command, ' ' + std::string(flag)); };
  return first_product([&](const KnownProduct& one) {
    return std::ranges::any_of(one.images.own_variables, has_variable) || std::ranges::any_of(one.images.own_flags, has_flag);
  });
}

// A pod may run an image of any name. Exporters of metrics have the same labels.
Software software_by_labels(const Labels& labels, const Image& image) {
  const bool is_for_metrics = value_of_label(labels, "app.kubernetes.io/component") == "metrics" || mentions(image.name, "exporter");
  if (is_for_metrics || mentions(image.name, "operator")) return {};
  if (labels.contains("cnpg.io/instanceName")) return {Role::postgresql};
  std::string name = value_of_label(labels, "app.kubernetes.io/name");
  if (name.empty()) name = value_of_label(labels, "common.k8s.elastic.co/type");
  if (const Role role = role_named(component_images, name); role >= Role::elasticsearch) return {role};
  const auto is_named = [&](const KnownProduct& one) { return one.images.is_named_by_label && one.images.names.front() == name; };
  return {.product = mentions(image.name, name) ? first_product(is_named) : nullptr};
}

bool has_variables_of_broker(const Node& container) {
  const auto& env = items_below(container, {"env"});
  return std::any_of(env.begin(), env.end(), [](const Node& variable) {
    const std::string name = text_below(variable, {"name"});
    return name.starts_with("ZEEBE_BROKER_CLUSTER_") || name.starts_with("CAMUNDA_CLUSTER_PARTITION") ||
           name.starts_with("CAMUNDA_CLUSTER_REPLICATION");
  });
}

// The images of Zeebe and Camunda also run gateways and web applications.
Software software_in_image_of_brokers(const Node& container, const Image& image) {
  const std::string profiles = value_of_variable(container, "SPRING_PROFILES_ACTIVE");
  if (value_of_variable(container, "ZEEBE_STANDALONE_GATEWAY") == "true") return {Role::gateway};
  for (const Node* word : command_of(container)) {
    if (word->text.ends_with("bin/gateway") || word->text == "gateway") return {Role::gateway};
    if (word->text.ends_with("bin/operate")) return {Role::operate};
    if (word->text.ends_with("bin/tasklist")) return {Role::tasklist};
  }
  if (mentions(profiles, "broker")) return zeebe_software();
  if (mentions(profiles, "gateway")) return {Role::gateway};
  if (image.name == "camunda" && mentions(profiles, "operate")) return {Role::operate};
  if (image.name == "camunda" && mentions(profiles, "tasklist")) return {Role::tasklist};
  return zeebe_software();
}

}  // namespace

const std::vector<Node>& items_below(const Node& node, std::initializer_list<const char*> path) {
  static const std::vector<Node> none;
  const Node* at = below(node, path);
  return at == nullptr ? none : at->items;
}

Node scalar_node(std::string text, const Place& place) {
  return {.kind = Node::Kind::scalar, .place = place, .text = std::move(text), .entries = {}};
}

Node map_node(const Place& place) { return {.kind = Node::Kind::map, .place = place, .entries = {}}; }

void put(Node& map, std::string key, Node value) {
  std::erase_if(map.entries, [&](const Node::Entry& entry) { return entry.key == key; });
  Place place = value.place;
  map.entries.push_back({std::move(key), std::move(place), std::move(value)});
}

std::string release_of_tag(std::string_view tag) {
  if (tag.starts_with('v')) tag.remove_prefix(1);
  const std::size_t dot = tag.find_first_not_of("0123456789");
  if (dot == 0 || dot > 4 || dot + 1 >= tag.size() || tag[dot] != '.' || !is_digit(tag[dot + 1])) return {};
  return std::string(tag.substr(0, std::min(tag.find_first_not_of("0123456789", dot + 1), dot + 4)));
}

Node default_zone_spread() {
  Node rule = map_node({});
  rule.is_default = true;
  put(rule, "topologyKey", operator_default("topology.kubernetes.io/zone"));
  put(rule, "whenUnsatisfiable", operator_default("ScheduleAnyway"));
  return rule;
}

Image image_of(std::string_view text) {
  text = text.substr(0, text.find('@'));  // A digest may follow the tag.
  const std::size_t name = text.rfind('/') + 1, colon = text.find(':', name);
  const std::string tag(colon == std::string_view::npos ? std::string_view() : text.substr(colon + 1));
  return {std::string(text.substr(0, colon)), std::string(text.substr(name, colon - name)), tag, release_of_tag(tag)};
}

void Configuration::set(const std::string& name, Node value) {
  if (variables.size() == most_variables) missing.push_back({"every variable after the first 10,000", {}, value.place});
  if (variables.size() > most_variables) return;
  Node& variable = variables.emplace_back(map_node(value.place));
  put(variable, "name", scalar_node(name, value.place));
  const char* key = value.kind == Node::Kind::map ? "valueFrom" : "value";
  put(variable, key, std::move(value));
}

const Node* Configuration::variable(std::string_view name) const {
  const auto found = std::find_if(variables.rbegin(), variables.rend(), [&](const Node& one) { return one.entries.front().value.text == name; });
  return found == variables.rend() ? nullptr : found->find("value");
}

std::string SeenProgram::label(const std::string& key) const { return value_of_label(labels, key); }

std::vector<const Node*> command_of(const Node& container) {
  std::vector<const Node*> words;
  for (const char* key : {"command", "args"}) {
    const Node* part = container.find(key);
    if (part == nullptr) continue;
    if (part->kind == Node::Kind::scalar) words.push_back(part);
    for (const Node& word : part->items) words.push_back(&word);
  }
  return words;
}

std::string command_text(const Node& container) {
  std::string text = " ";
  for (const Node* word : command_of(container)) text += word->text + ' ';
  for (std::size_t at = text.find("\\\n"); at != std::string::npos; at = text.find("\\\n", at)) text.replace(at, 2, "  ");
  text.erase(std::unique(text.begin(), text.end(), [](char a, char b) { return a == ' ' && b == ' '; }), text.end());
  return text;
}

std::string configuration_path(const Node& container) {
  const std::string command = command_text(container);
  for (const std::string_view flag : {"-config-file", "-config-dir", "-config", " -c"})
    for (std::size_t at = command.find(flag); at != std::string::npos; at = command.find(flag, at + 1)) {
      const std::size_t end = at + flag.size();
      if (command.compare(end, 2, "=/") != 0 && command.compare(end, 2, " /") != 0) continue;
      std::string path = command.substr(end + 1, command.find_first_of(" \n;", end + 1) - end - 1);
      const bool is_of_shell = flag == " -c" && std::string_view(command).substr(0, at).ends_with("sh");
      if (!is_of_shell) return path;
    }
  return {};
}

bool Software::is_zeebe() const { return product == &camunda_product(); }

bool Software::is_auxiliary() const { return product != nullptr && product->rank == ProductRank::auxiliary; }

Software software_of_image(const Image& image) {
  if (image.name.empty()) return {};
  if (first_product([&](const KnownProduct& one) { return one.joins.coordinator == image.name; }) != nullptr) return {.is_coordinator = true};
  const auto ends_with = [name = hyphenated_name(image)](std::string_view ending) { return name.ends_with(ending); };
  const auto is_its_image = [&](const KnownProduct& one) {
    return std::ranges::count(one.images.names, image.name) > 0 || std::ranges::any_of(one.images.endings, ends_with);
  };
  if (const KnownProduct* product = first_product(is_its_image)) return {.product = product};
  const Role role = role_named(component_images, image.name);
  return {role == Role::other && mentions(image.repository, "camunda") ? role_named(images_of_camunda, image.name) : role};
}

Software software_of(const Node& container, const Labels& labels) {
  const Image image = image_of(text_below(container, {"image"}));
  const std::string component = value_of_label(labels, "app.kubernetes.io/component"), name = value_of_label(labels, "app.kubernetes.io/name");
  const bool is_of_chart = value_of_label(labels, "app.kubernetes.io/part-of") == "camunda-platform" || name == "camunda-platform";
  const Software by_image = software_of_image(image);
  const Software by_label = std::ranges::count(labels_of_zeebe, component) > 0 ? zeebe_software() : Software{role_named(component_labels, component)};
  const bool is_common_word = component == "core" || component == "orchestration" || component == "console" || component == "restapi";
  if (by_image.role == Role::hub) return by_image;
  if (by_label.is_known() && (!is_common_word || is_of_chart || name == "web-modeler" || mentions(image.repository, "camunda"))) return by_label;
  if (by_image.is_zeebe() && is_of_chart && !component.empty() && !has_variables_of_broker(container)) return {};  // An importer.
  if (by_image.is_zeebe() || (!by_image.is_known() && has_variables_of_broker(container))) return software_in_image_of_brokers(container, image);
  if (by_image.product != nullptr && !by_image.product->images.needs_word.empty())
    return mentions(command_text(container), ' ' + std::string(by_image.product->images.needs_word)) ? by_image : Software{};
  if (by_image.is_known()) return by_image;
  if (const KnownProduct* product = product_by_command(container, image)) return {.product = product};
  return software_by_labels(labels, image);
}

}  // namespace nines::scenarios
