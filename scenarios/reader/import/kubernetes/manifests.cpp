#include "scenarios/reader/import/kubernetes/manifests.hpp"

#include <algorithm>
#include <utility>

#include "scenarios/reader/import/kubernetes/assumed_nodes.hpp"
#include "scenarios/reader/import/kubernetes/pins.hpp"
#include "scenarios/reader/import/kubernetes/pod_fitting.hpp"
#include "scenarios/reader/import/kubernetes/running_pods.hpp"
#include "scenarios/reader/import/kubernetes/volumes.hpp"
#include "scenarios/reader/import/products/data_folder.hpp"
#include "scenarios/reader/import/products/joins.hpp"
#include "scenarios/reader/import/products/members.hpp"
#include "scenarios/reader/import/products/table.hpp"
#include "scenarios/reader/import/seen_components.hpp"
#include "scenarios/reader/import/settings/broker_files.hpp"
#include "scenarios/reader/import/stores/stores.hpp"
#include "scenarios/reader/import/without_kubernetes.hpp"

namespace nines::scenarios {
namespace {

std::string names_of_brokers(const Brokers& brokers) {
  std::string names;
  for (std::size_t i = 0; i < brokers.size() && i < 6; ++i) names += (names.empty() ? "" : ", ") + shown_name(brokers[i]->name);
  return names;
}

tl::unexpected<Errors> several_clusters(const Brokers& brokers) {
  return fail_at_limit(brokers[1]->replicas.place,
                       "these workloads do not form one cluster: " + names_of_brokers(brokers) + "; give the manifests of one");
}

// Unless their settings join them, workloads of one cluster have the same release, or the same label of their operator.
bool are_of_one_cluster(const Brokers& brokers, const ImportInputs& inputs) {
  return brokers.size() == 1 || joining_of(brokers, inputs) == Joining::joined || std::all_of(brokers.begin(), brokers.end(), [&](const SeenProgram* one) {
           const SeenProgram& first = *brokers.front();
           const bool is_single_pod = one->replicas.value == 1 || one->product().members.has_pools;
           return is_same_namespace(one->in, first.in) && operated_cluster_of(*one) == operated_cluster_of(first) &&
                  one->label("app.kubernetes.io/instance") == first.label("app.kubernetes.io/instance") &&
                  (is_single_pod || !one->label("app.kubernetes.io/instance").empty());
         });
}

// Settles the number of brokers: the manifests may describe one of several regions or zones, or a cluster that was scaled.
Result<void> count_brokers(const Brokers& brokers, const Said<int>& regions, const ImportInputs& inputs, Deployment& deployment) {
  const SeenProgram& first = *brokers.front();
  Said<int>& size = deployment.brokers;
  if (!deployment.named_zones.value.empty()) return {};
  const bool is_per_region = regions.value > 1;
  const int pods = is_per_region ? first.replicas.value * regions.value : processes_of(brokers);
  const bool is_one = !first.runs.is_zeebe() ? are_of_one_cluster(brokers, inputs)
                      : is_per_region        ? std::cmp_less_equal(brokers.size(), regions.value)
                                             : size.is_given && size.value == pods;
  if (brokers.size() > 1 && !is_one) return several_clusters(brokers);
  if (pods > 2000) return fail(first.replicas.place, "more than 2,000 brokers; at most 2,000 are simulated");
  const std::string both =
      "the cluster has a size of " + std::to_string(size.value) + ", and " + std::to_string(pods) + (pods == 1 ? " broker starts" : " brokers start");
  if (size.is_given && size.value > pods && !is_per_region)
    return fail(size.place, both + ". Correct the size or the replicas, or add the manifests of the other brokers");
  if (size.is_given && size.value > pods) {
    deployment.warnings.push_back({size.place, both + " in " + std::to_string(regions.value) + " regions. The others never start, but the scenario includes them"});
    return {};
  }
  if (size.is_given && size.value < pods)
    deployment.warnings.push_back(
        {size.place, both + ". The scenario assumes that the cluster was scaled, and that its partitions are placed round-robin"});
  if (!size.is_given && pods > 1 && first.configuration.missing.empty())
    deployment.warnings.push_back(
        {size.place, "the files do not set the size of the cluster, so the scenario assumes that all pods form one cluster"});
  if (size.value != pods) size = {pods, first.replicas.how, first.replicas.place, true};
  return {};
}

// A cluster may have one workload for each zone.
void spread_by_workloads(const Brokers& brokers, Scheduling& scheduling) {
  std::vector<std::string> zones;
  for (const SeenProgram* broker : brokers) {
    Asked spec(*broker->spec, {});
    Errors ignored;
    const Scheduling own = read_pod_scheduling(spec, broker->labels, ignored);
    if (own.zones.size() != 1 || broker->replicas.value != brokers.front()->replicas.value) return;
    if (std::find(zones.begin(), zones.end(), own.zones.front()) != zones.end()) return;
    zones.push_back(own.zones.front());
  }
  if (zones.size() > most_zones_of_a_region) return;
  scheduling.zones = std::move(zones);
  scheduling.zone = {Wish::hard, scheduling.zones_how + ": one workload for each zone", scheduling.zones_place, true};
  scheduling.is_pinned = true;
  if (brokers.front()->replicas.value == 1) scheduling.host = scheduling.zone;
}

const Node* account_annotations(const SeenProgram& broker, const Lists& lists) {
  for (const Node* account : lists.accounts)
    if (text_below(*account, {"metadata", "name"}) == text_below(*broker.spec, {"serviceAccountName"}))
      return below(*account, {"metadata", "annotations"});
  return nullptr;
}

Result<BrokerRules> rules_of(const Brokers& brokers, const Lists& lists, const DataVolume& volume, const ImportInputs& inputs, Deployment& deployment) {
  const SeenProgram& first = *brokers.front();
  Asked spec(*first.spec, of_the_operator);
  BrokerRules rules{.subject = shown_name(first.name), .scheduling = read_pod_scheduling(spec, first.labels, deployment.warnings), .cloud = {}};
  if (!spec.errors().empty()) return fail(std::move(spec.errors()));
  rules.regions = regions_in_script(first);
  if (brokers.size() > 1 && rules.regions.value == 1) {
    const std::vector<std::string> own = rules.scheduling.zones;
    spread_by_workloads(brokers, rules.scheduling);
    if (own == rules.scheduling.zones)
      deployment.unread.push_back({"the scheduling rules of " + brokers[1]->name, {}, brokers[1]->spec->place, "all brokers get those of " + rules.subject});
  }
  for (Scheduling::Apart* rule : {&rules.scheduling.zone, &rules.scheduling.host})
    if (rule->place.file.empty()) rule->place = first.spec->place;
  const CloudSigns signs{rules.scheduling.nodes, region_of(rules.scheduling, deployment, inputs.catalogs), volume.storage_class,
                         account_annotations(first, lists)};
  rules.cloud = choose_cloud(signs, inputs.settings, inputs.catalogs);
  return rules;
}

PodChoices choices_of(const NodeChoice& brokers, const std::vector<SeenProgram>& programs, const Deployment& deployment) {
  PodChoices choices{.brokers = brokers};
  for (const ImportedComponent& component : deployment.components) {
    const auto found = programs_of_component(programs, component);
    if (found.empty()) continue;
    Asked spec(*found.front()->spec, {});
    choices.components[component.name] = read_node_choice(spec, {}, spec.find("nodeSelector"));
  }
  return choices;
}

Result<void> place_by_rules(const Brokers& brokers, const std::vector<SeenProgram>& programs, const Lists& lists, const DataVolume& volume,
                            const ImportInputs& inputs, Deployment& deployment) {
  auto rules = rules_of(brokers, lists, volume, inputs, deployment);
  if (!rules) return fail(rules.error());
  if (auto counted = count_brokers(brokers, rules->regions, inputs, deployment); !counted) return counted;
  if (auto finished = finish_brokers(inputs, deployment); !finished) return finished;
  const auto is_of_brokers = [&](std::string_view claim) {
    const SeenProgram& first = *brokers.front();
    const auto names_it = [&](const Node& one) { return claim == text_below(one, {"metadata", "name"}) + '-' + first.name; };
    return first.set != nullptr && std::ranges::any_of(items_below(*first.set, {"spec", "volumeClaimTemplates"}), names_it);
  };
  if (brokers.size() == 1 || rules->regions.value > 1 || !deployment.named_zones.value.empty()) read_pins(lists, is_of_brokers, *rules, deployment);
  if (Errors errors = place_on_assumed_nodes(*rules, inputs.settings, inputs.catalogs, deployment); !errors.empty()) return fail(std::move(errors));
  repeat_components(std::max(rules->regions.value, static_cast<int>(deployment.regions.size())), deployment);
  fit_pods_on_nodes(choices_of(rules->scheduling.nodes, programs, deployment), inputs.settings, inputs.catalogs, deployment);
  return {};
}

// The programs in the brokers' namespaces. Of manifests for several regions, those of the first one stand for all.
std::vector<SeenProgram> neighbours_of(const Brokers& brokers, const std::vector<SeenProgram>& programs) {
  const SeenProgram& first = *brokers.front();
  const bool is_one_of_several = first.pods.empty() && brokers.size() > 1 && regions_in_script(first).value > 1;
  std::vector<SeenProgram> neighbours;
  for (const SeenProgram& program : programs) {
    const auto is_near = [&](const SeenProgram* broker) { return is_same_namespace(broker->in, program.in); };
    if (program.runs.product != nullptr || std::none_of(brokers.begin(), brokers.end(), is_near)) continue;
    if (!is_one_of_several || (is_near(&first) && program.replicas.place.file == first.replicas.place.file)) neighbours.push_back(program);
  }
  return neighbours;
}

}  // namespace

Result<void> read_budgets(const SeenProgram& broker, const Lists& lists, Deployment& deployment) {
  const Node* found = nullptr;
  for (const Node* budget : lists.budgets) {
    if (!is_same_namespace(text_below(*budget, {"metadata", "namespace"}), broker.in)) continue;
    const std::string name = text_below(*budget, {"metadata", "name"});
    if (!selects(below(*budget, {"spec", "selector"}), broker.labels)) {
      if (name == broker.name || name == broker.name + "-pdb")
        deployment.warnings.push_back({budget->place, "the PodDisruptionBudget '" + shown_name(name) + "' does not select the brokers' pods, so it has no effect"});
    } else if (found == nullptr) {
      found = budget;
    } else {
      deployment.unread.push_back({"the PodDisruptionBudget " + name,
                                   {},
                                   budget->place,
                                   "it is the second budget for the brokers, and Kubernetes does not evict a pod that has two"});
    }
  }
  const bool is_of_operator = found == nullptr && broker.set != nullptr && broker.set->find("podDisruptionBudget") != nullptr;
  if (found == nullptr && !is_of_operator) return {};
  Asked asked(is_of_operator ? *broker.set : *found, of_the_operator);
  read_disruption_budget(asked, is_of_operator ? "podDisruptionBudget" : "spec", "the PodDisruptionBudget", deployment);
  if (!asked.errors().empty()) return fail(std::move(asked.errors()));
  return {};
}

Result<Deployment> read_manifests(Brokers& brokers, const std::vector<SeenProgram>& programs, const Lists& lists, const ImportInputs& inputs) {
  Deployment deployment;
  if (brokers.front()->runs.is_zeebe())
    check_joins(brokers, inputs, deployment.warnings);
  else
    keep_one_cluster(brokers, programs, inputs, deployment);
  const SeenProgram& first = *brokers.front();
  const auto volume = volume_of_pods(brokers, lists, inputs, deployment.warnings);
  if (!volume) return fail(volume.error());
  identify_brokers(brokers, programs, lists, inputs, deployment);
  // read_brokers() gets only the neighbours, which lack the servers.
  for (const SeenProgram& program : programs)
    if (program.runs.product != nullptr) deployment.servers.push_back(program.name);
  if (is_static_pod(first)) return read_static_pods(brokers, *volume, inputs, deployment).map([&] { return std::move(deployment); });
  const std::vector<SeenProgram> neighbours = neighbours_of(brokers, programs);
  deployment.platform.how = "read: Kubernetes resources";
  const auto place = [&] {
    if (first.pods.empty()) return place_by_rules(brokers, neighbours, lists, *volume, inputs, deployment);
    if (!first.runs.is_zeebe() && !are_of_one_cluster(brokers, inputs)) return Result<void>(several_clusters(brokers));
    if (inputs.settings.zones || inputs.settings.nodes)
      deployment.warnings.push_back({{}, "--zones and --nodes have no effect, because the files say where the pods run"});
    if (const auto& zones = deployment.named_zones; !zones.value.empty())
      deployment.unread.push_back(
          {"the brokers' ids in zone-aware partitioning", {}, zones.place, "check the placement, or import the manifests instead"});
    return place_as_running(brokers, neighbours, lists, inputs.settings, deployment).and_then([&] { return finish_brokers(inputs, deployment); });
  };
  const auto read =
      read_brokers(brokers, neighbours, inputs, deployment).and_then(place).and_then([&] { return read_budgets(first, lists, deployment); });
  if (!read) return fail(read.error());
  if (first.runs.is_zeebe() && brokers.size() > 1 && joining_of(brokers, inputs) == Joining::separate) return several_clusters(brokers);
  take_volume(*volume, lists, inputs.catalogs, deployment);
  note_limits_of_operator(first, deployment);
  read_store_in_memory(first, inputs.files, deployment);
  take_storage_volumes(neighbours, lists, deployment);
  identify_storage(neighbours, lists, inputs, deployment);
  return deployment;
}

}  // namespace nines::scenarios
