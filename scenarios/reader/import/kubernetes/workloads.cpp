#include "scenarios/reader/import/kubernetes/workloads.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "scenarios/reader/import/products/lookup.hpp"
#include "scenarios/reader/import/products/table.hpp"
#include "scenarios/reader/import/products/written_files.hpp"
#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios {
namespace {

constexpr std::size_t most_programs = 2000, most_mounted_files = 1000;

// The container of a pod that runs known software, or else the first one. Labels apply to the first container, unless another one has the image or the variables of it.
std::optional<SeenProgram> program_in(const Node& pod, const Node& owner) {
  const Node* spec = pod.find("spec");
  const auto& containers = items_below(pod, {"spec", "containers"});
  if (spec == nullptr || containers.empty()) return std::nullopt;
  SeenProgram program{.name = text_below(owner, {"metadata", "name"}),
                      .in = text_below(owner, {"metadata", "namespace"}),
                      .replicas = {},
                      .labels = labels_of(below(pod, {"metadata", "labels"})),
                      .spec = spec,
                      .container = &containers.front()};
  program.runs = software_of(containers.front(), program.labels);
  for (const Node& container : containers) {
    const Software own = software_of(container, {});
    if (!own.is_known() || own != (program.runs.is_known() ? program.runs : software_of(container, program.labels))) continue;
    program.runs = own;
    program.container = &container;
    break;
  }
  return program;
}

const Node* config_map(const Lists& lists, const std::string& name, const std::string& in) {
  const auto found = std::find_if(lists.configurations.rbegin(), lists.configurations.rend(), [&](const Node* one) {
    return text_below(*one, {"metadata", "name"}) == name && is_same_namespace(text_below(*one, {"metadata", "namespace"}), in);
  });
  return found == lists.configurations.rend() ? nullptr : *found;
}

void name_as_missing(const Node& reference, Configuration& configuration) {
  const std::string name = "the ConfigMap '" + text_below(reference, {"name"}) + '\'';
  const auto& known = configuration.missing;
  if (text_below(reference, {"optional"}) == "true" || std::any_of(known.begin(), known.end(), [&](const auto& one) { return one.name == name; }))
    return;
  configuration.missing.push_back({name, {}, reference.place, "it is not in the files, so add the output of 'kubectl get configmaps -o json'"});
}

void add_variables(const Lists& lists, const Node& container, const std::string& in, Configuration& configuration) {
  for (const Node& source : items_below(container, {"envFrom"})) {
    const Node* reference = source.find("configMapRef");
    if (reference == nullptr || configuration.variables.size() > most_variables) continue;
    const Node* map = config_map(lists, text_below(*reference, {"name"}), in);
    if (map == nullptr) name_as_missing(*reference, configuration);
    if (const Node* data = map == nullptr ? nullptr : map->find("data"))
      for (const auto& entry : data->entries) configuration.set(text_below(source, {"prefix"}) + entry.key, entry.value);
  }
  for (const Node& variable : items_below(container, {"env"})) {
    const Node* value = variable.find("value");
    if (const Node* reference = below(variable, {"valueFrom", "configMapKeyRef"}))
      if (const Node* map = config_map(lists, text_below(*reference, {"name"}), in))
        value = below(*map, {"data", text_below(*reference, {"key"}).c_str()});
    if (value == nullptr) value = variable.find("valueFrom");
    if (value != nullptr) configuration.set(text_below(variable, {"name"}), *value);
  }
}

// Adds the files that one mount makes of one ConfigMap.
void add_mounted(const Node& mount, const Node& reference, const Lists& lists, SeenProgram& program) {
  const std::string path = text_below(mount, {"mountPath"}), only = text_below(mount, {"subPath"});
  const Node* map = config_map(lists, text_below(reference, {"name"}), program.in);
  const std::string_view usual = program.runs.product == nullptr ? "" : program.product().configuration.folder;
  const bool may_configure = path.find("conf") != std::string::npos || path.ends_with("ml") || (!usual.empty() && path.starts_with(usual)) ||
                             path.ends_with(".properties") || (!path.empty() && configuration_path(*program.container).starts_with(path));
  if (map == nullptr && may_configure) name_as_missing(reference, program.configuration);
  const Node* data = map == nullptr ? nullptr : map->find("data");
  if (data == nullptr) return;
  const auto& chosen = items_below(reference, {"items"});
  for (const auto& entry : data->entries) {
    const auto item = std::find_if(chosen.begin(), chosen.end(), [&](const Node& one) { return text_below(one, {"key"}) == entry.key; });
    if (!chosen.empty() && item == chosen.end()) continue;
    const std::string name = chosen.empty() ? entry.key : text_below(*item, {"path"});
    if (program.configuration.files.size() == most_mounted_files) return;
    if (only.empty() || only == name) program.configuration.files.push_back({only.empty() ? fmt::format("{}/{}", path, name) : path, &entry.value});
  }
}

// Names a Secret that holds the configuration of a product other than Camunda. Those with credentials do not count.
void name_secret(const Node& mount, const std::string& name, const Lists& lists, SeenProgram& program) {
  const std::string path = text_below(mount, {"mountPath"}), both = lowered(path + ' ' + name);
  const auto has = [&](const char* part) { return both.find(part) != std::string::npos; };
  const auto ends = {".hcl", ".json", ".yaml", ".yml", ".toml", ".properties", ".d"};
  const auto credentials = {"tls", "cert", "ssl", "password", "token", "license", "/secrets", "/userconfig/"};
  const bool is_named = !path.empty() && configuration_path(*program.container).starts_with(path);
  const bool may_configure = has("conf") || is_named || std::any_of(ends.begin(), ends.end(), [&](const char* end) { return path.ends_with(end); });
  if (program.runs.is_zeebe() || !may_configure || (!is_named && std::any_of(credentials.begin(), credentials.end(), has))) return;
  UnreadSetting unread{"the Secret '" + name + '\'', {}, mount.place, "the scenario uses the product's defaults for the settings in it"};
  for (const Node* secret : lists.others)
    if (text_below(*secret, {"kind"}) == "Secret" && text_below(*secret, {"metadata", "name"}) == name)
      for (const char* key : {"data", "stringData"})
        if (const Node* data = secret->find(key)) unread.value += data->written();
  auto& missing = program.configuration.missing;
  if (std::none_of(missing.begin(), missing.end(), [&](const UnreadSetting& one) { return one.name == unread.name; }))
    missing.push_back(std::move(unread));
}

void add_files(const Lists& lists, SeenProgram& program) {
  // RKE2 keeps the configuration of etcd on the node, and repeats its members here (rancher/rke2, staticpod.go).
  if (const Node* members = program.set == nullptr ? nullptr : below(*program.set, {"metadata", "annotations", "etcd.k3s.io/initial"}))
    program.configuration.files.push_back({"config", members});
  const auto& volumes = items_below(*program.spec, {"volumes"});
  std::vector<const Node*> containers{program.container};
  // Charts of other products let an init container copy the configuration.
  if (!program.runs.is_zeebe())
    for (const Node& container : items_below(*program.spec, {"initContainers"})) containers.push_back(&container);
  for (const Node* container : containers)
    for (const Node& mount : items_below(*container, {"volumeMounts"})) {
      const std::string name = text_below(mount, {"name"});
      const auto volume = std::find_if(volumes.begin(), volumes.end(), [&](const Node& one) { return text_below(one, {"name"}) == name; });
      if (volume == volumes.end()) continue;
      if (const Node* reference = volume->find("configMap")) add_mounted(mount, *reference, lists, program);
      if (const Node* secret = volume->find("secret")) name_secret(mount, text_below(*secret, {"secretName"}), lists, program);
      for (const Node& source : items_below(*volume, {"projected", "sources"})) {
        if (const Node* reference = source.find("configMap")) add_mounted(mount, *reference, lists, program);
        if (const Node* secret = source.find("secret")) name_secret(mount, text_below(*secret, {"name"}), lists, program);
      }
      if (const std::string path = text_below(mount, {"mountPath"}); volume->find("secret") != nullptr && path.find("/application") != std::string::npos)
        program.configuration.missing.push_back({"the file " + path, {}, mount.place, "it is in a Secret; give it as a further file"});
    }
  if (!volumes.empty() || !program.runs.is_zeebe()) return;
  // The lists were shortened, so they do not say which ConfigMap is the brokers'.
  for (const Node* map : lists.configurations)
    if (const Node* data = map->find("data"); data != nullptr && is_same_namespace(text_below(*map, {"metadata", "namespace"}), program.in))
      for (const auto& entry : data->entries)
        if (entry.value.text.find("cluster:") != std::string::npos && program.configuration.files.size() < most_mounted_files)
          program.configuration.files.push_back({"application.yaml", &entry.value});
}

// An image with a private name may get all its settings from ConfigMaps.
Software software_by_configuration(const Lists& lists, SeenProgram program) {
  add_variables(lists, *program.container, program.in, program.configuration);
  add_files(lists, program);
  return software_configured_in(std::move(program));
}

// "camunda-zeebe" for the pod "camunda-zeebe-0".
std::string stem_of(const std::string& name) { return name.substr(0, name.find_last_of('-')); }

// It can be sorted, unlike a pointer.
using SoftwareKey = std::pair<Role, std::string_view>;
SoftwareKey key_of(const Software& software) { return {software.role, software.product == nullptr ? "" : software.product->title}; }

void add_running(const Lists& lists, std::vector<SeenProgram>& programs) {
  std::map<std::tuple<SoftwareKey, std::string, std::string>, std::size_t> known;
  for (const Node* pod : lists.pods) {
    auto program = program_in(*pod, *pod);
    if (!program || !program->runs.is_known()) continue;
    const bool is_static = text_below(*pod, {"metadata", "labels", "tier"}) == "control-plane";  // kubeadm names these pods after their nodes.
    program->name = is_static ? program->label("component") : stem_of(program->name);
    const auto [found, is_new] = known.emplace(std::tuple(key_of(program->runs), program->in, program->name), programs.size());
    if (is_new) {
      program->replicas = {0, origin_of(*pod, "pods " + shown_name(program->name) + "-*"), pod->place, true};
      programs.push_back(std::move(*program));
    }
    programs[found->second].pods.push_back(pod);
    ++programs[found->second].replicas.value;
  }
}

// A resource from which an operator makes the pods of a component.
struct Operated {
  const char *group, *kind;
  Role role;
  const char* list;  // The key of its groups of pods below `spec`; null if `spec` is the only group.
  const char* count;
};
constexpr Operated operated[] = {{"elasticsearch.k8s.elastic.co/", "Elasticsearch", Role::elasticsearch, "nodeSets", "count"},
                                 {"opensearch.", "OpenSearchCluster", Role::opensearch, "nodePools", "replicas"},
                                 {"k8s.keycloak.org/", "Keycloak", Role::keycloak, nullptr, "instances"},
                                 {"postgresql.cnpg.io/", "Cluster", Role::postgresql, nullptr, "instances"}};

// The labels by which ECK marks the roles of its pods. Empty if the group lists no roles.
Labels labels_of_roles(const Node& group) {
  Labels labels;
  for (const Node* roles : {below(group, {"config", "node.roles"}), below(group, {"config", "node", "roles"}), group.find("roles")}) {
    if (roles == nullptr) continue;
    const auto has = [text = roles->flow()](const char* role) { return text.find(role) != std::string::npos; };
    labels = {{"elasticsearch.k8s.elastic.co/node-master", has("master") || has("cluster_manager") ? "true" : "false"},
              {"elasticsearch.k8s.elastic.co/node-data", has("data") ? "true" : "false"}};
  }
  return labels;
}

Result<void> add_operated(const Node& resource, const Operated& kind, std::vector<SeenProgram>& programs) {
  const Node* spec = resource.find("spec");
  if (spec == nullptr || text_below(resource, {"kind"}) != kind.kind || !text_below(resource, {"apiVersion"}).starts_with(kind.group)) return {};
  std::vector<const Node*> groups;
  if (kind.list == nullptr)
    groups.push_back(spec);
  else
    for (const Node& group : items_below(*spec, {kind.list})) groups.push_back(&group);
  const std::string name = text_below(resource, {"metadata", "name"});
  for (const Node* group : groups) {
    const auto replicas = read_replicas(group->find(kind.count), *group, std::string(kind.kind) + ' ' + shown_name(name) + ' ' + kind.count, 1);
    if (!replicas) return fail(replicas.error());
    const Node* pod = below(*group, {"podTemplate", "spec"});
    const auto& containers = items_below(*group, {"podTemplate", "spec", "containers"});
    programs.push_back({.runs = {kind.role},
                        .name = name,
                        .in = text_below(resource, {"metadata", "namespace"}),
                        .replicas = *replicas,
                        .labels = labels_of_roles(*group),
                        .spec = pod == nullptr ? group : pod,
                        .container = containers.empty() ? group : &containers.front(),
                        .set = &resource,
                        .group = group});
  }
  return {};
}

Result<std::vector<SeenProgram>> declared_programs(const Lists& lists, MadeNodes& made) {
  std::vector<SeenProgram> programs;
  for (const Node* workload : lists.sets) {
    const Node* pod = below(*workload, {"spec", "template"});
    auto program = program_in(pod == nullptr ? *workload : *pod, *workload);
    if (program && !program->runs.is_known() && text_below(*workload, {"kind"}) == "StatefulSet")
      program->runs = software_by_configuration(lists, *program);
    if (!program || !program->runs.is_known()) continue;
    const auto replicas = read_replicas(below(*workload, {"spec", "replicas"}), *workload, "replicas of " + shown_name(program->name), 1);
    if (!replicas) return fail(replicas.error());
    program->replicas = *replicas;
    program->set = workload;
    programs.push_back(std::move(*program));
  }
  for (const Node* resource : lists.others)
    for (const Operated& kind : operated)
      if (auto added = add_operated(*resource, kind, programs); !added) return fail(std::move(added.error()));
  // In reverse order, because an operator of etcd gives way to the products that are already found.
  for (auto product = known_products().rbegin(); product != known_products().rend(); ++product)
    if (const auto add = product->operated.add_programs)
      if (auto added = add(*product, lists.others, made, programs); !added) return fail(std::move(added.error()));
  return programs;
}

}  // namespace

Result<Said<int>> read_replicas(const Node* count, const Node& owner, const std::string& name, int otherwise) {
  if (count == nullptr || count->kind == Node::Kind::missing) return Said<int>{otherwise, origin_of(owner, name + ": not given"), owner.place, true};
  const auto value = count->kind == Node::Kind::scalar ? read_whole(count->text) : std::nullopt;
  if (!value || *value < 0 || *value > 2000)
    return fail(count->place, name + ": expected a whole number from 0 to 2000, not '" + first_word(count->text) + '\'');
  return Said<int>{static_cast<int>(*value), origin_of(*count, name), count->place, true};
}

Result<std::vector<SeenProgram>> programs_of(const Lists& lists, MadeNodes& made) {
  std::vector<SeenProgram> programs;
  add_running(lists, programs);
  std::set<SoftwareKey> running;
  for (SeenProgram& program : programs) {
    running.insert(key_of(program.runs));
    for (const Node* set : lists.sets)
      if (text_below(*set, {"metadata", "name"}) == program.name && is_same_namespace(text_below(*set, {"metadata", "namespace"}), program.in))
        program.set = set;
  }
  auto declared = declared_programs(lists, made);
  if (!declared) return declared;
  for (SeenProgram& program : *declared)
    if (!running.contains(key_of(program.runs))) programs.push_back(std::move(program));
  if (programs.size() > most_programs) return fail(Place{}, "more than 2,000 workloads; give only the resources of one cluster");
  for (SeenProgram& program : programs) {
    if (program.runs.product == nullptr && program.runs.role != Role::connectors) continue;
    add_variables(lists, *program.container, program.in, program.configuration);
    add_files(lists, program);
    for (const Node& container : items_below(*program.spec, {"initContainers"})) {
      Configuration own;
      add_variables(lists, container, program.in, own);
      add_written_files(container, own, made, program);
    }
    add_written_files(*program.container, program.configuration, made, program);
  }
  return programs;
}

}  // namespace nines::scenarios
