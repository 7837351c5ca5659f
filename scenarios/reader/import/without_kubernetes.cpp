#include "scenarios/reader/import/without_kubernetes.hpp"

#include <algorithm>
#include <utility>

#include "scenarios/reader/import/compose_services.hpp"
#include "scenarios/reader/import/kafka/cluster.hpp"
#include "scenarios/reader/import/kafka/plain_files.hpp"
#include "scenarios/reader/import/kubernetes/assumed_nodes.hpp"
#include "scenarios/reader/import/kubernetes/known_nodes.hpp"
#include "scenarios/reader/import/kubernetes/pod_fitting.hpp"
#include "scenarios/reader/import/products/data_folder.hpp"
#include "scenarios/reader/import/products/joins.hpp"
#include "scenarios/reader/import/products/members.hpp"
#include "scenarios/reader/import/products/table.hpp"
#include "scenarios/reader/import/settings/broker_files.hpp"
#include "scenarios/reader/import/stores/stores.hpp"

namespace nines::scenarios {
namespace {

Result<void> place_on_own_machines(const ImportInputs& inputs, Deployment& deployment) {
  ImportSettings settings = inputs.settings;
  const int brokers = deployment.brokers.value;
  if (!settings.nodes && deployment.named_zones.value.empty() && settings.known_nodes == nullptr) settings.nodes = brokers;
  BrokerRules rules{.subject = "the cluster", .scheduling = {}, .cloud = {}};
  rules.scheduling.zone = rules.scheduling.host = {Wish::hard, assumed("the files do not say where the brokers run"), deployment.brokers.place, false};
  rules.scheduling.is_pinned = deployment.platform.value != "kubernetes";
  rules.regions = {std::max(1, static_cast<int>(settings.regions.size())), "--region"};
  if (inputs.topology != nullptr && inputs.topology->regions.is_given && settings.regions.empty()) {
    rules.regions = inputs.topology->regions;
    deployment.warnings.push_back(
        {rules.regions.place, "the brokers alternate between " + std::to_string(rules.regions.value) +
                                  " namespaces, so the scenario assumes one region for each. Name the real regions with --region"});
  }
  rules.cloud = choose_cloud(CloudSigns{{}, region_of(rules.scheduling, deployment, inputs.catalogs)}, settings, inputs.catalogs);
  if (Errors errors = place_on_assumed_nodes(rules, settings, inputs.catalogs, deployment); !errors.empty()) return fail(std::move(errors));
  if (settings.nodes != inputs.settings.nodes) deployment.pools.front().nodes_how = assumed("one for each broker (--nodes)");
  if (brokers > 1 && deployment.named_zones.value.empty())
    deployment.warnings.push_back({deployment.brokers.place,
                                   "the files do not say where the brokers run, so the scenario assumes that they are spread over "
                                   "machines and zones" +
                                       as_hint(" (--zones, --nodes, --region, --machine)")});
  return {};
}

void place_on_one_machine(const ImportSettings& settings, const Place& place, Deployment& deployment) {
  const std::string region = settings.regions.empty() ? "local" : settings.regions.front();
  deployment.regions = {{region, {"a"}}};
  deployment.regions_how = settings.regions.empty() ? assumed("the region's name (--region)") : "--region";
  deployment.pools = {
      {.zones = {region + "/a"}, .nodes = 1, .nodes_how = "read: Compose runs all services on one machine", .type = {settings.machine, "--machine"}}};
  deployment.pools.front().nodes_place = place;
  deployment.spread = {deployment.brokers.value == 1 ? Spread::zone : Spread::none, "read: Compose runs all services on one machine", place, true};
  if (deployment.brokers.value > 1)
    deployment.warnings.push_back({place, "all brokers run on one machine, so replication does not help when that machine fails"});
  if (settings.zones || settings.nodes || settings.regions.size() > 1)
    deployment.warnings.push_back({{}, "--zones, --nodes and additional regions have no effect, because Compose runs all services on one machine"});
}

void name_unread_keys(const SeenProgram& broker, Deployment& deployment) {
  const Node& service = *broker.spec;
  if (const Node* placement = below(service, {"deploy", "placement"}))
    deployment.unread.push_back({"deploy.placement", {}, placement->place, "Docker Swarm is not imported; describe its machines under topology"});
  const Node* restart = service.find("restart");
  if ((restart == nullptr || restart->text == "no") && below(service, {"deploy", "restart_policy"}) == nullptr)
    deployment.unread.push_back({"restart", "no", restart == nullptr ? broker.replicas.place : restart->place,
                                 "without a policy, Docker does not restart a broker that crashes, but the scenario assumes that something does"});
}

void choose_disk(const Catalogs& catalogs, Deployment& deployment) {
  deployment.disk_bytes = {0x1p35, assumed("the files do not specify it")};
  choose_catalogs(catalogs, deployment, {}, {});
}

// A folder of the host keeps the data, because these brokers never move.
void choose_disk_under(const DataVolume& volume, const Catalogs& catalogs, Deployment& deployment) {
  if (volume.is_on_host) return choose_disk(catalogs, deployment);
  deployment.loses_disk = volume.is_lost;
  take_lifetime(volume, deployment);
  choose_disk(catalogs, deployment);
  if (volume.is_lost.value) deployment.disk_type.place = volume.is_lost.place;
  if (volume.is_in_memory) deployment.disk_type = {"memory", volume.is_lost.how + ": the data is only in memory", volume.is_lost.place, true};
}

}  // namespace

Result<Deployment> read_compose(const std::vector<Node>& documents, const ReadNeighbour& read_neighbour, const ImportInputs& inputs) {
  Deployment deployment;
  deployment.platform = {"vm", "read: a Compose file"};
  MadeNodes made;
  auto programs = read_services(documents, read_neighbour, made, deployment);
  if (!programs) return fail(programs.error());
  if (!inputs.settings.profile.empty()) choose_kafka_partitions(*programs);
  auto brokers = choose_brokers(*programs, deployment.warnings);
  if (!brokers) return fail(brokers.error());
  if (brokers->empty()) {
    if (Errors reasons = why_no_brokers(*programs); !reasons.empty()) return fail(std::move(reasons));
    Errors errors{{documents.front().place,
                   "no service of this Compose file runs a broker: an image such as camunda/camunda or camunda/zeebe, or one of " + other_products_said()}};
    for (const UnreadSetting& unread : deployment.unread)
      errors.push_back({unread.place, shown_name(unread.name, 100) + " is not read; " + unread.advice});
    return fail(std::move(errors));
  }
  keep_one_cluster(*brokers, *programs, inputs, deployment);
  if (auto read = read_brokers(*brokers, *programs, inputs, deployment); !read) return fail(std::move(read.error()));
  const int services = processes_of(*brokers), size = deployment.brokers.value;
  const bool is_size_known = deployment.brokers.is_given || !brokers->front()->configuration.missing.empty();
  if (services > size || (services > 1 && !is_size_known && inputs.topology == nullptr))
    return fail(brokers->back()->replicas.place, std::to_string(services) + " services are brokers, and the size of the cluster is " +
                                                     (is_size_known ? std::to_string(size) : "1 by default") + "; give the services of one cluster");
  if (auto finished = finish_brokers(inputs, deployment); !finished) return fail(std::move(finished.error()));
  if (services == size) {
    std::erase_if(deployment.settings, [](const ImportedSetting& setting) { return setting.key.starts_with("cluster.placement"); });
    place_on_one_machine(inputs.settings, brokers->front()->replicas.place, deployment);
  } else {
    deployment.warnings.push_back({deployment.brokers.place, "the files start " + std::to_string(services) + " of " + std::to_string(size) +
                                                                 " brokers. The scenario assumes that the others run on other machines"});
    if (auto placed = place_on_own_machines(inputs, deployment); !placed) return fail(std::move(placed.error()));
  }
  name_unread_keys(*brokers->front(), deployment);
  choose_disk_under(volume_of_services(*brokers, inputs, deployment.warnings), inputs.catalogs, deployment);
  read_store_in_memory(*brokers->front(), inputs.files, deployment);
  identify_services(*brokers, *programs, inputs, deployment);
  return finish_kafka(*brokers, *programs, {}, inputs, deployment).map([&] { return std::move(deployment); });
}

Result<Deployment> read_plain_kafka(const ImportInputs& inputs) {
  Deployment deployment;
  deployment.platform = {"vm", assumed("Kafka's own files do not specify it")};
  MadeNodes made;
  std::vector<SeenProgram> programs = programs_of_plain_files(*inputs.kafka, made);
  choose_kafka_partitions(programs);
  const auto brokers = choose_brokers(programs, deployment.warnings);
  if (!brokers) return fail(brokers.error());
  if (auto read = read_brokers(*brokers, programs, inputs, deployment); !read) return fail(std::move(read.error()));
  if (auto finished = finish_brokers(inputs, deployment); !finished) {
    finished.error().front().what += "; also give the files of the other brokers, or the output of 'kafka-topics --describe'";
    return fail(std::move(finished.error()));
  }
  ImportSettings settings = inputs.settings;
  if (const int racks = count_of_racks(*brokers); racks > 0 && racks < 3 && !settings.zones) settings.zones = racks;
  if (auto placed = place_on_own_machines({inputs.files, settings, inputs.catalogs}, deployment); !placed) return fail(std::move(placed.error()));
  if (settings.zones != inputs.settings.zones) deployment.regions_how = assumed("a zone for each broker.rack, and the region's name (--region)");
  choose_disk(inputs.catalogs, deployment);
  return finish_kafka(*brokers, programs, {}, inputs, deployment).map([&] { return std::move(deployment); });
}

bool is_static_pod(const SeenProgram& program) {
  if (!program.product().members.runs_as_static_pod || program.set == nullptr || text_below(*program.set, {"kind"}) != "Pod") return false;
  return program.label("tier") == "control-plane" || text_below(*program.spec, {"hostNetwork"}) == "true";
}

Result<void> read_static_pods(const Brokers& members, const DataVolume& volume, const ImportInputs& inputs, Deployment& deployment) {
  const Place& place = members.front()->replicas.place;
  deployment.platform = {"vm", "read: a static pod never moves to another node", place, true};
  if (auto read = read_brokers(members, {}, inputs, deployment); !read) return read;
  if (deployment.brokers.value == 1)
    deployment.warnings.push_back(
        {place, "a static pod lists only the members that existed when its node joined. If there are more, give the file of the last node"});
  ImportSettings settings = inputs.settings;
  if (std::exchange(settings.known_nodes, nullptr) != nullptr)
    deployment.unread.push_back(
        {"the list of nodes", {}, place, "to place the members, also give the output of 'kubectl get pods -n kube-system -o json'"});
  if (auto placed = place_on_own_machines({inputs.files, settings, inputs.catalogs}, deployment); !placed) return placed;
  fit_pods_on_nodes({}, settings, inputs.catalogs, deployment);
  choose_disk_under(volume, inputs.catalogs, deployment);
  return {};
}

Result<Deployment> read_without_places(const ImportInputs& inputs) {
  const RunningTopology* topology = inputs.topology;
  const Place place = topology != nullptr ? topology->brokers.place : Place{inputs.applications.front().text->place.file, 1, 1};
  const Node nothing = map_node(place);
  const SeenProgram broker{
      .runs = {.product = &camunda_product()}, .name = {}, .in = {}, .replicas = {1, "Zeebe's default", place}, .spec = &nothing, .container = &nothing};
  Deployment deployment;
  if (auto read = read_brokers({&broker}, {}, inputs, deployment); !read) return fail(std::move(read.error()));
  if (topology != nullptr) deployment.brokers = topology->brokers;
  if (!deployment.brokers.is_given && !deployment.partitions.is_given && !deployment.replication.is_given)
    return fail(place,
                "this configuration does not set the size of the cluster; add camunda.cluster.size, or also give the Compose file, the "
                "manifests or the response of /v2/topology");
  for (const auto& [number, what] : {std::pair(&deployment.brokers, "size of the cluster"), std::pair(&deployment.partitions, "number of partitions"),
                                     std::pair(&deployment.replication, "replication")})
    if (!number->is_given && topology == nullptr)
      deployment.warnings.push_back({place, std::string("the configuration does not set the ") + what + ". Zeebe's default is 1, unless a variable sets it"});
  // Unless a setting names the secondary storage, the answers are about the brokers only.
  if (deployment.components.front().place.file.empty()) deployment.components.clear();
  deployment.platform = {"kubernetes", assumed("Camunda's recommended platform")};
  if (topology != nullptr && topology->is_on_kubernetes.value)
    deployment.platform = {"kubernetes", topology->is_on_kubernetes.how, topology->is_on_kubernetes.place, true};
  const auto placed = finish_brokers(inputs, deployment).and_then([&] { return place_on_own_machines(inputs, deployment); });
  if (!placed) return fail(placed.error());
  choose_disk(inputs.catalogs, deployment);
  if (!inputs.applications.empty()) identify_folder(properties_of(broker, inputs), deployment.stores.brokers);
  return deployment;
}

}  // namespace nines::scenarios
