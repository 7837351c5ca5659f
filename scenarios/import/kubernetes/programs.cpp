#include "scenarios/import/kubernetes/programs.hpp"

#include <algorithm>
#include <span>
#include <utility>

#include "scenarios/text/quantity.hpp"

namespace nines::scenarios {
namespace {

struct RoleName {
  std::string_view name;
  Role role;
};

// The label app.kubernetes.io/component in Camunda's chart.
constexpr RoleName component_labels[] = {
    {"zeebe-broker", Role::zeebe},    {"orchestration", Role::zeebe}, {"core", Role::zeebe},          {"zeebe-gateway", Role::gateway},
    {"operate", Role::operate},       {"tasklist", Role::tasklist},   {"identity", Role::identity},   {"optimize", Role::optimize},
    {"connectors", Role::connectors}, {"console", Role::console},     {"restapi", Role::web_modeler}, {"web-modeler-restapi", Role::web_modeler}};

// Images that count only in a repository of Camunda, because other products have the same names.
constexpr RoleName images_of_camunda[] = {{"identity", Role::identity}, {"console", Role::console},       {"console-sm", Role::console},
                                          {"hub", Role::hub},           {"connectors", Role::connectors}, {"optimize", Role::optimize}};

constexpr RoleName known_images[] = {{"zeebe", Role::zeebe},
                                     {"camunda", Role::zeebe},
                                     {"zeebe-with-hazelcast-exporter", Role::zeebe},
                                     {"operate", Role::operate},
                                     {"tasklist", Role::tasklist},
                                     {"connectors-bundle", Role::connectors},
                                     {"web-modeler-restapi", Role::web_modeler},
                                     {"modeler-restapi", Role::web_modeler},
                                     {"elasticsearch", Role::elasticsearch},
                                     {"elasticsearch-oss", Role::elasticsearch},
                                     {"opensearch", Role::opensearch},
                                     {"keycloak", Role::keycloak},
                                     {"postgres", Role::postgresql},
                                     {"postgresql", Role::postgresql},
                                     {"etcd", Role::etcd},
                                     {"etcd-amd64", Role::etcd},
                                     {"kafka", Role::kafka},
                                     {"kafka-native", Role::kafka},
                                     {"cp-kafka", Role::kafka},
                                     {"cp-server", Role::kafka},
                                     {"redpanda", Role::redpanda},
                                     {"consul", Role::consul},
                                     {"consul-enterprise", Role::consul},
                                     {"cockroach", Role::cockroachdb},
                                     {"nats", Role::nats},
                                     {"nats-server", Role::nats},
                                     {"rabbitmq", Role::rabbitmq},
                                     {"vault", Role::vault},
                                     {"vault-enterprise", Role::vault},
                                     {"nomad", Role::nomad},
                                     {"tikv", Role::tikv}};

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

bool has_variables_of_broker(const Node& container) {
  const auto& env = items_below(container, {"env"});
  return std::any_of(env.begin(), env.end(), [](const Node& variable) {
    const std::string name = text_below(variable, {"name"});
    return name.starts_with("ZEEBE_BROKER_CLUSTER_") || name.starts_with("CAMUNDA_CLUSTER_PARTITION") ||
           name.starts_with("CAMUNDA_CLUSTER_REPLICATION");
  });
}

// The images of Zeebe and Camunda also run gateways and web applications.
Role role_in_image_of_brokers(const Node& container, const Image& image) {
  const std::string profiles = value_of_variable(container, "SPRING_PROFILES_ACTIVE");
  if (value_of_variable(container, "ZEEBE_STANDALONE_GATEWAY") == "true") return Role::gateway;
  for (const Node* word : command_of(container)) {
    if (word->text.ends_with("bin/gateway") || word->text == "gateway") return Role::gateway;
    if (word->text.ends_with("bin/operate")) return Role::operate;
    if (word->text.ends_with("bin/tasklist")) return Role::tasklist;
  }
  if (mentions(profiles, "broker")) return Role::zeebe;
  if (mentions(profiles, "gateway")) return Role::gateway;
  if (image.name == "camunda" && mentions(profiles, "operate")) return Role::operate;
  if (image.name == "camunda" && mentions(profiles, "tasklist")) return Role::tasklist;
  return Role::zeebe;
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

Image image_of(std::string_view text) {
  text = text.substr(0, text.find('@'));  // A digest may follow the tag.
  const std::size_t name = text.rfind('/') + 1, colon = text.find(':', name);
  return {std::string(text.substr(0, colon)), std::string(text.substr(name, colon - name)),
          colon == std::string_view::npos ? std::string() : release_of_tag(text.substr(colon + 1))};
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

Role role_of(const Node& container, const Labels& labels) {
  const Image image = image_of(text_below(container, {"image"}));
  const std::string component = value_of_label(labels, "app.kubernetes.io/component"), name = value_of_label(labels, "app.kubernetes.io/name");
  const bool is_of_chart = value_of_label(labels, "app.kubernetes.io/part-of") == "camunda-platform" || name == "camunda-platform";
  Role by_image = role_named(known_images, image.name);
  if (by_image == Role::other && mentions(image.repository, "camunda")) by_image = role_named(images_of_camunda, image.name);
  const Role by_label = role_named(component_labels, component);
  const bool is_common_word = component == "core" || component == "orchestration" || component == "console" || component == "restapi";
  if (by_image == Role::hub) return by_image;
  if (by_label != Role::other && (!is_common_word || is_of_chart || name == "web-modeler" || mentions(image.repository, "camunda"))) return by_label;
  if (by_image == Role::zeebe && is_of_chart && !component.empty() && !has_variables_of_broker(container)) return Role::other;  // An importer.
  if (by_image == Role::zeebe || (by_image == Role::other && has_variables_of_broker(container))) return role_in_image_of_brokers(container, image);
  if (by_image == Role::vault) {  // Its image also runs the agent next to other programs.
    const auto words = command_of(container);
    return std::any_of(words.begin(), words.end(), [](const Node* word) { return mentions(' ' + word->text, " server"); }) ? by_image : Role::other;
  }
  if (by_image != Role::other) return by_image;
  // A pod of these products may run an image of any name. Their exporters of metrics have the same label.
  if (component == "metrics" || mentions(image.name, "exporter") || mentions(image.name, "operator")) return Role::other;
  if (labels.contains("cnpg.io/instanceName")) return Role::postgresql;
  const Role by_name = role_named(known_images, name.empty() ? value_of_label(labels, "common.k8s.elastic.co/type") : name);
  return by_name >= Role::elasticsearch || (by_name == Role::etcd && mentions(image.name, "etcd")) ? by_name : Role::other;
}

}  // namespace nines::scenarios
