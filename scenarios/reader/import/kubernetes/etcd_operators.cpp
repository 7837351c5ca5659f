#include "scenarios/reader/import/kubernetes/etcd_operators.hpp"

#include <algorithm>
#include <initializer_list>
#include <iterator>
#include <string>
#include <utility>

#include "scenarios/reader/import/helm/resources.hpp"
#include "scenarios/reader/import/kubernetes/workloads.hpp"

namespace nines::scenarios {
namespace {

// What an operator makes of the resource's `spec`.
struct EtcdPods {
  Node pod, container, set;
  Labels labels;
  Configuration configuration{};
};

void take_etcd_keys(const Node* from, std::initializer_list<const char*> keys, Node& to) {
  for (const char* key : keys)
    if (const Node* value = from == nullptr ? nullptr : from->find(key)) put(to, key, *value);
}

void take_etcd_scheduling(const Node* from, Node& pod) {
  take_etcd_keys(from, {"affinity", "nodeSelector", "tolerations", "topologySpreadConstraints", "serviceAccountName"}, pod);
}

void take_etcd_claim(const Node* claim_spec, Node& set) {
  if (claim_spec != nullptr && !claim_spec->entries.empty()) set_by_path(set, "spec.volumeClaimTemplates[0].spec", *claim_spec);
}

EtcdPods pods_of_etcd_io(const Node& spec, const std::string& name, EtcdPods pods) {
  pods.labels = labels_of(below(spec, {"podTemplate", "metadata", "labels"}));
  pods.labels.insert({{"app", name}, {"controller", name}});
  take_etcd_scheduling(below(spec, {"podTemplate", "spec"}), pods.pod);
  take_etcd_keys(below(spec, {"podTemplate", "spec"}), {"resources"}, pods.container);
  if (const Node* options = spec.find("etcdOptions")) put(pods.container, "args", *options);
  if (const Node* size = below(spec, {"storageSpec", "volumeSizeRequest"}))
    set_by_path(pods.set, "spec.volumeClaimTemplates[0].spec.resources.requests.storage", *size);
  if (const Node* kind = below(spec, {"storageSpec", "storageClassName"}))
    set_by_path(pods.set, "spec.volumeClaimTemplates[0].spec.storageClassName", *kind);
  return pods;
}

EtcdPods pods_of_coreos(const Node& spec, const std::string& name, EtcdPods pods) {
  pods.labels = labels_of(below(spec, {"pod", "labels"}));
  pods.labels.insert({{"app", "etcd"}, {"etcd_cluster", name}});
  take_etcd_scheduling(spec.find("pod"), pods.pod);
  take_etcd_keys(spec.find("pod"), {"resources"}, pods.container);
  if (const Node* variables = below(spec, {"pod", "etcdEnv"})) put(pods.container, "env", *variables);
  if (const Node* apart = below(spec, {"pod", "antiAffinity"}); apart != nullptr && apart->text == "true" && pods.pod.find("affinity") == nullptr) {
    const std::string term = "affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].";
    set_by_path(pods.pod, term + "topologyKey", scalar_node("kubernetes.io/hostname", apart->place));
    set_by_path(pods.pod, term + "labelSelector.matchLabels.etcd_cluster", scalar_node(name, apart->place));
  }
  const Node* claim = below(spec, {"pod", "persistentVolumeClaimSpec"});
  take_etcd_claim(claim, pods.set);
  if (claim != nullptr)
    pods.configuration.missing.push_back(
        {"the lifetime of the claims", {}, claim->place, "this operator gives each new pod an empty volume, but the scenario keeps the data"});
  return pods;
}

EtcdPods pods_of_aenix(const Node& spec, const std::string& name, EtcdPods pods) {
  pods.labels = labels_of(below(spec, {"podTemplate", "metadata", "labels"}));
  pods.labels.insert({{"app.kubernetes.io/name", "etcd"}, {"app.kubernetes.io/instance", name}, {"app.kubernetes.io/managed-by", "etcd-operator"}});
  take_etcd_scheduling(below(spec, {"podTemplate", "spec"}), pods.pod);
  for (const Node& container : items_below(spec, {"podTemplate", "spec", "containers"}))
    if (text_below(container, {"name"}) == "etcd") take_etcd_keys(&container, {"image", "resources", "env", "envFrom", "args"}, pods.container);
  if (const Node* options = spec.find("options"))
    for (const auto& option : options->entries) pods.configuration.set(option.key, option.value);
  if (const Node* folder = below(spec, {"storage", "emptyDir"}); folder != nullptr && folder->kind == Node::Kind::map) {
    set_by_path(pods.pod, "volumes[0].name", scalar_node("data", folder->place));
    set_by_path(pods.pod, "volumes[0].emptyDir", *folder);
    set_by_path(pods.container, "volumeMounts[0].name", scalar_node("data", folder->place));
    set_by_path(pods.container, "volumeMounts[0].mountPath", scalar_node("/var/run/etcd", folder->place));
  } else {
    take_etcd_claim(below(spec, {"storage", "volumeClaimTemplate", "spec"}), pods.set);
  }
  if (const Node* budget = spec.find("podDisruptionBudgetTemplate"); budget != nullptr && budget->kind == Node::Kind::map) {
    Node limits = map_node(budget->place);
    take_etcd_keys(budget->find("spec"), {"minAvailable", "maxUnavailable"}, limits);
    // Without limits, the budget keeps a quorum.
    if (const auto members = read_replicas(spec.find("replicas"), spec, {}, 3); members && limits.entries.empty())
      put(limits, "minAvailable", scalar_node(std::to_string(members->value / 2 + 1), budget->place));
    put(pods.set, "podDisruptionBudget", std::move(limits));
  }
  return pods;
}

EtcdPods pods_of_improbable(const Node& spec, const std::string& name, EtcdPods pods) {
  pods.labels = {{"app.kubernetes.io/name", "etcd"}, {"etcd.improbable.io/cluster-name", name}};
  take_etcd_scheduling(spec.find("podTemplate"), pods.pod);
  take_etcd_keys(spec.find("podTemplate"), {"resources"}, pods.container);
  take_etcd_claim(below(spec, {"storage", "volumeClaimTemplate"}), pods.set);
  return pods;
}

struct EtcdOperator {
  const char *group, *count;
  int usual_count;  // 0: the resource must give it.
  EtcdPods (*pods)(const Node& spec, const std::string& name, EtcdPods empty);
};
constexpr EtcdOperator etcd_operators[] = {{"operator.etcd.io/", "size", 0, pods_of_etcd_io},
                                           {"etcd.database.coreos.com/", "size", 0, pods_of_coreos},
                                           {"etcd.aenix.io/", "replicas", 3, pods_of_aenix},
                                           {"etcd.improbable.io/", "replicas", 0, pods_of_improbable}};

Result<SeenProgram> program_of_etcd(const KnownProduct& product, const Node& cluster, const EtcdOperator& maker, MadeNodes& made) {
  const std::string name = text_below(cluster, {"metadata", "name"});
  const Node* count = below(cluster, {"spec", maker.count});
  if (count == nullptr && maker.usual_count == 0)
    return fail(cluster.place, "the EtcdCluster " + shown_name(name) + " needs spec." + maker.count + ", the number of its members");
  const auto replicas = read_replicas(count, cluster, maker.count + (" of the EtcdCluster " + shown_name(name)), maker.usual_count);
  if (!replicas) return fail(replicas.error());
  const Node empty = map_node(cluster.place);
  const Node* spec = cluster.find("spec");
  EtcdPods pods = maker.pods(spec == nullptr ? empty : *spec, name, {empty, empty, empty, {}});
  if (const Node* version = below(cluster, {"spec", "version"}); version != nullptr && pods.container.find("image") == nullptr)
    put(pods.container, "image", scalar_node("etcd:" + version->text, version->place));
  // One operator does not take over the claims of another.
  if (!items_below(pods.set, {"spec", "volumeClaimTemplates"}).empty()) {
    const std::string claim = maker.group + text_below(cluster, {"spec", "storage", "volumeClaimTemplate", "metadata", "name"});
    set_by_path(pods.set, "spec.volumeClaimTemplates[0].metadata.name", scalar_node(claim, cluster.place));
  }
  pods.labels.emplace("app.kubernetes.io/instance", name);  // It keeps two resources from counting as one cluster.
  return SeenProgram{.runs = {.product = &product},
                     .name = name,
                     .in = text_below(cluster, {"metadata", "namespace"}),
                     .replicas = *replicas,
                     .labels = std::move(pods.labels),
                     .spec = &made.emplace_back(std::move(pods.pod)),
                     .container = &made.emplace_back(std::move(pods.container)),
                     .set = &made.emplace_back(std::move(pods.set)),
                     .configuration = std::move(pods.configuration)};
}

}  // namespace

Result<void> add_etcd_clusters(const KnownProduct& product, const std::vector<const Node*>& resources, MadeNodes& made, std::vector<SeenProgram>& programs) {
  const auto is_other_product = [&](const SeenProgram& one) {
    return one.runs.product != nullptr && one.runs.product != &product && !one.runs.is_auxiliary();
  };
  if (std::any_of(programs.begin(), programs.end(), is_other_product)) return {};
  constexpr int most_clusters = 200;
  int clusters = 0;
  for (const Node* cluster : resources) {
    const auto is_maker = [&](const EtcdOperator& one) { return text_below(*cluster, {"apiVersion"}).starts_with(one.group); };
    const auto* maker = std::find_if(std::begin(etcd_operators), std::end(etcd_operators), is_maker);
    if (maker == std::end(etcd_operators) || text_below(*cluster, {"kind"}) != "EtcdCluster") continue;
    if (++clusters > most_clusters) return fail(cluster->place, "more than 200 resources of etcd; give only those of one cluster");
    auto program = program_of_etcd(product, *cluster, *maker, made);
    if (!program) return fail(std::move(program.error()));
    const auto is_its_set = [&](const SeenProgram& one) {
      return one.runs.product == &product && one.name == program->name && is_same_namespace(one.in, program->in);
    };
    if (std::none_of(programs.begin(), programs.end(), is_its_set)) programs.push_back(std::move(*program));
  }
  return {};
}

}  // namespace nines::scenarios
