#include "scenarios/reader/import/forms.hpp"

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <utility>

#include <boost/algorithm/string/erase.hpp>
#include <boost/algorithm/string/split.hpp>

#include "scenarios/reader/import/compose_services.hpp"
#include "scenarios/reader/import/documents.hpp"
#include "scenarios/reader/import/gitops/follow.hpp"
#include "scenarios/reader/import/gitops/kustomize.hpp"
#include "scenarios/reader/import/gitops/recipe.hpp"
#include "scenarios/reader/import/helm/chart_values.hpp"
#include "scenarios/reader/import/kafka/cluster.hpp"
#include "scenarios/reader/import/kafka/plain_files.hpp"
#include "scenarios/reader/import/kubernetes/backup_jobs.hpp"
#include "scenarios/reader/import/kubernetes/eksctl.hpp"
#include "scenarios/reader/import/kubernetes/kubectl.hpp"
#include "scenarios/reader/import/kubernetes/manifests.hpp"
#include "scenarios/reader/import/kubernetes/volumes.hpp"
#include "scenarios/reader/import/kubernetes/workloads.hpp"
#include "scenarios/reader/import/outline.hpp"
#include "scenarios/reader/import/products/table.hpp"
#include "scenarios/reader/import/seen_components.hpp"
#include "scenarios/reader/import/settings/broker_properties.hpp"
#include "scenarios/reader/import/stores/stores.hpp"
#include "scenarios/reader/import/without_kubernetes.hpp"
#include "scenarios/reader/logs/incident_log.hpp"
#include "scenarios/reader/logs/log_prefixes.hpp"
#include "scenarios/reader/text/encoding.hpp"
#include "scenarios/reader/text/files.hpp"

namespace nines::scenarios {
namespace {

constexpr std::size_t most_neighbour_bytes = std::size_t{1} << 20;

// Calls `is_it` with each resource and its kind, also inside of lists.
template <class Test>
bool has_resource(const Node& document, const Test& is_it, const std::string& usual_kind = {}) {
  std::string kind = text_below(document, {"kind"});
  if (kind.empty()) kind = usual_kind;
  const Node* items = document.kind == Node::Kind::list ? &document : kind.ends_with("List") ? document.find("items") : nullptr;
  if (items == nullptr) return is_it(document, kind);
  const std::string of_items = kind.substr(0, kind.size() - std::min<std::size_t>(4, kind.size()));
  return std::any_of(items->items.begin(), items->items.end(), [&](const Node& item) { return has_resource(item, is_it, of_items); });
}

template <class Test>
bool has_resource_in(const std::vector<Node>& documents, const Test& is_it) {
  return std::any_of(documents.begin(), documents.end(), [&](const Node& document) { return has_resource(document, is_it); });
}

bool runs_brokers(const Node& resource, const std::string& kind) {
  if (kind != "StatefulSet" && kind != "Deployment" && kind != "Pod") return false;
  const Node* pod = kind == "Pod" ? &resource : below(resource, {"spec", "template"});
  if (pod == nullptr) return false;
  const auto& containers = items_below(*pod, {"spec", "containers"});
  const Labels labels = labels_of(below(*pod, {"metadata", "labels"}));
  return std::any_of(containers.begin(), containers.end(), [&](const Node& container) { return software_of(container, labels).is_zeebe(); });
}

// Resources of Argo CD, Flux, k3s, Kustomize and Crossplane.
bool installs_chart(const Node& /*resource*/, const std::string& kind) {
  return kind.starts_with("Helm") || kind == "Application" || kind == "ApplicationSet" || kind == "Kustomization" || kind == "Release";
}

// A ConfigMap or a Secret may hold values, unless its files are those of programs.
bool may_hold_values(const Node& resource, const std::string& kind) {
  const Node* data = resource.find(kind == "Secret" ? "stringData" : "data");
  const auto is_of_program = [](const Node::Entry& file) { return file.key.starts_with("application") || file.key.starts_with("environment-config"); };
  return (kind == "ConfigMap" || kind == "Secret") && data != nullptr && std::none_of(data->entries.begin(), data->entries.end(), is_of_program);
}

bool is_usual_resource(const Node& /*resource*/, const std::string& kind) {
  static constexpr std::string_view kinds[] = {"StatefulSet", "Deployment", "Pod", "Node", "Service"};
  const auto is_of_operator = [&](const KnownProduct& product) { return std::ranges::count(product.operated.kinds, kind) > 0; };
  return std::ranges::count(kinds, kind) > 0 || std::ranges::any_of(known_products(), is_of_operator);
}

Form form_of_resources(const SourceFile& file, const std::vector<Node>& documents, const Catalogs& catalogs) {
  if (has_resource_in(documents, runs_brokers)) return Form::manifests;
  if (has_resource_in(documents, installs_chart) && (!has_resource_in(documents, is_usual_resource) || find_chart_values(file, catalogs)))
    return Form::helm_values;
  if (has_resource_in(documents, is_usual_resource)) return Form::manifests;
  const auto holds_programs = [](const Node& resource, const std::string& kind) { return kind == "ConfigMap" && !may_hold_values(resource, kind); };
  return !has_resource_in(documents, holds_programs) && find_chart_values(file, catalogs) ? Form::helm_values : Form::manifests;
}

// Also true for the configuration of a client, a gateway, Operate, Tasklist or Optimize, whose keys resemble those of the chart.
bool is_application(const std::string& text, const std::string& name) {
  static constexpr std::string_view of_values[] = {"orchestration", "global.", "camunda-platform"};
  static constexpr std::string_view of_programs[] = {"zeebe.broker",
                                                     "zeebe.client",
                                                     "zeebe.gateway.cluster.initial",
                                                     "zeebe.gateway.network.port",
                                                     "camunda.cluster",
                                                     "camunda.data",
                                                     "camunda.system",
                                                     "camunda.client",
                                                     "camunda.security",
                                                     "camunda.operate.elasticsearch",
                                                     "camunda.operate.zeebe",
                                                     "camunda.tasklist.elasticsearch",
                                                     "camunda.tasklist.zeebe",
                                                     "es.connection",
                                                     "opensearch.connection",
                                                     "container.ports"};
  BrokerProperties properties;
  properties.add_file(scalar_node(text, {name, 0, 0}), {});
  bool has_settings = false;
  for (const BrokerProperty& property : properties.ranked()) {
    const std::string flat = flat_name(property.name);
    const auto begins_with = [&](std::string_view prefix) { return flat.starts_with(flat_name(prefix)); };
    if (std::any_of(std::begin(of_values), std::end(of_values), begins_with)) return false;
    if (flat.ends_with("zeebeclustersize") || flat.ends_with("orchestrationclustersize")) return false;
    has_settings = has_settings || std::any_of(std::begin(of_programs), std::end(of_programs), begins_with);
  }
  return has_settings;
}

struct FileOfForm {
  const SourceFile* file = nullptr;
  Form form = Form::unknown;
  Result<std::vector<Node>> documents{};
};

FileOfForm with_form(const SourceFile& file, const Catalogs& catalogs, AliasBudget& aliases) {
  const std::string text = as_utf8(file.text);
  if (is_file_of_nines(text)) return {&file, Form::nines};
  if (is_status_text(text)) return {&file, Form::topology};
  if (is_topic_description(text) || is_server_properties(text)) return {&file, Form::kafka};
  // `helm get all` prints the manifests after the values.
  if (text.find("USER-SUPPLIED VALUES:") != std::string::npos || text.find("COMPUTED VALUES:") != std::string::npos)
    return {&file, Form::helm_values};
  // Only these forms may be larger than Helm values. The reader of values refuses any other large file without parsing it.
  const bool is_large = has_too_many_values(text);
  const auto has = [&](const char* key) { return text.find(key) != std::string::npos; };
  if (is_large && !(has("kind") && (has("apiVersion") || has("metadata") || has("List"))) && !has("brokers") && !has("services"))
    return {&file, Form::helm_values};
  FileOfForm read{&file, Form::unknown, read_documents(file, &aliases)};
  if (aliases.is_exceeded()) return read;
  const auto is_resource = [](const Node& resource, const std::string& kind) {
    return !kind.empty() && (resource.find("metadata") != nullptr || resource.find("apiVersion") != nullptr);
  };
  const auto is_empty_list = [](const Node& document) { return text_below(document, {"kind"}).ends_with("List"); };
  const auto any = [&](const auto& is_it) { return read.documents && std::any_of(read.documents->begin(), read.documents->end(), is_it); };
  if (any(is_eksctl))
    read.form = Form::eksctl;
  else if (any(is_kustomization) && read.documents->size() == 1)
    read.form = Form::kustomization;
  else if (any(is_empty_list) || (read.documents && has_resource_in(*read.documents, is_resource)))
    read.form = form_of_resources(file, *read.documents, catalogs);
  else if (any(is_topology))
    read.form = Form::topology;
  else if (any(is_compose))
    read.form = Form::compose;
  else if (any(is_helmfile) || (is_large && read.documents))
    return {&file, Form::helm_values};
  else if (text.size() <= most_import_bytes && is_application(text, file.name))
    read.form = Form::application;
  else if (find_chart_values(file, catalogs))
    read.form = Form::helm_values;
  return read;
}

// Joins each of the longest lines with the next one, as if a terminal had wrapped them.
std::string without_wrapping(const std::string& text) {
  std::vector<std::string> lines;
  boost::algorithm::split(lines, boost::algorithm::erase_all_copy(text, "\r"), [](char c) { return c == '\n'; });
  const std::size_t width = std::ranges::max(lines, {}, &std::string::size).size();
  std::string joined;
  for (const std::string& line : lines) joined += line.size() == width ? line : line + '\n';
  return joined;
}

Errors why_not_read(const FileOfForm& read, const Catalogs& catalogs) {
  const Place start{read.file->name, 1, 1};
  if (read.form == Form::nines) return {{start, "this is already a nines file, so there is nothing to import. Use 'nines run' to run a scenario"}};
  if (is_log(read.file->text)) return {{start, "this is a log of incidents, not a deployment; 'nines fit' reads it"}};
  if (describes_deployment(form_of({start.file, without_line_prefixes(as_utf8(read.file->text))}, catalogs)))
    return {{start, "each line begins with the prefix of a log, such as a time or the name of a service; remove it"}};
  if (!read.file->text.empty() && read.file->text.size() <= most_neighbour_bytes && read.documents &&
      describes_deployment(form_of({start.file, without_wrapping(as_utf8(read.file->text))}, catalogs)))
    return {{start, "the lines of this file are wrapped, as in a copy from a terminal; give the original file"}};
  if (as_utf8(read.file->text).find_first_not_of(" \t\r\n") == std::string::npos) return {{{read.file->name, 0, 0}, "the file is empty"}};
  if (std::filesystem::path(read.file->name).filename() == ".env")
    return {{start, "give only the Compose file. The .env next to it is read automatically"}};
  if (!read.documents && basename_of(start.file).starts_with("helmfile") && read.file->text.find("{{") != std::string::npos)
    return {{read.documents.error().front().place,
             "this file is a template, which nines does not render; " + rendering_advice("helmfile -f " + as_shell_word(start.file) + " template")}};
  if (!read.documents) return read.documents.error();
  if (read.documents->size() == 1 && is_specific_to_chart(read.documents->front()))
    if (auto values = read_values(*read.file); !values) return values.error();
  Errors errors{
      {start,
       "the format of this file is not recognised. nines imports Helm values, Kubernetes resources, Compose files, a broker's application.yaml, "
       "/v2/topology, 'zbctl status', Kafka's server.properties, 'kafka-topics --describe' and eksctl's ClusterConfig. For the values of "
       "another chart, import the output of 'helm template'"}};
  const auto values = find_chart_values(*read.file, catalogs);
  if (!values && read.documents->front().kind == Node::Kind::map)
    errors.push_back({values.error().front().place, "if it is meant as Helm values: " + values.error().front().what});
  return errors;
}

// The files of one import, by their form.
struct SortedFiles {
  std::vector<const SourceFile*> values;
  const Followed* followed = nullptr;  // Only needed for values.
  std::vector<Node> resources, compose;
  MadeNodes made;
  std::vector<Configuration::File> applications;
  std::optional<RunningTopology> topology;
  KnownNodes nodes;
  std::optional<StoreName> cluster_of_nodes;
  PlainKafkaFiles kafka;
};

Result<void> add_file(FileOfForm read, const Catalogs& catalogs, SortedFiles& sorted) {
  const SourceFile& file = *read.file;
  switch (read.form) {
    case Form::unknown:
    case Form::nines: return fail(why_not_read(read, catalogs));
    case Form::kustomization:
    case Form::helm_values: sorted.values.push_back(&file); break;
    case Form::manifests: std::move(read.documents->begin(), read.documents->end(), std::back_inserter(sorted.resources)); break;
    case Form::compose: std::move(read.documents->begin(), read.documents->end(), std::back_inserter(sorted.compose)); break;
    case Form::application:
      sorted.applications.push_back({"application.yaml", &sorted.made.emplace_back(scalar_node(as_utf8(file.text), {file.name, 0, 0}))});
      break;
    case Form::kafka: return sorted.kafka.add(file);
    case Form::topology: return read_topology(file).map([&](RunningTopology topology) { sorted.topology = std::move(topology); });
    case Form::eksctl:
      for (Node& document : *read.documents) {
        if (const Node* metadata = document.find("metadata"); metadata != nullptr && is_eksctl(document))
          sorted.cluster_of_nodes = {text_below(*metadata, {"name"}) + ' ' + text_below(*metadata, {"region"}), metadata->place};
        if (!is_eksctl(document))
          sorted.resources.push_back(std::move(document));
        else if (auto added = add_eksctl(document, sorted.nodes); !added)
          return added;
      }
      break;
  }
  return {};
}

// Resources next to Helm values can add nodes and a secondary storage. The others are named.
Result<Deployment> read_values_with(const SortedFiles& sorted, const Lists& lists, const std::vector<SeenProgram>& programs, const ImportInputs& inputs) {
  if (!sorted.applications.empty())
    return fail(
        Place{sorted.applications.front().text->place.file, 1, 1},
        "Helm does not read this file; put its settings into the values, under 'orchestration.configuration' or 'orchestration.extraConfiguration'");
  ImportSettings settings = inputs.settings;
  settings.resources = &lists;
  auto deployment = read_followed_values(sorted.values, *sorted.followed, settings, inputs.catalogs);
  if (!deployment) return deployment;
  const auto names_chart = [&](const SourceFile* file) {
    const auto& found = sorted.followed->given.at(file).values;
    return found && !found->version.value.empty();
  };
  if (!deployment->brokers.is_given && !is_specific_to_chart(deployment->values) && std::none_of(sorted.values.begin(), sorted.values.end(), names_chart))
    deployment->warnings.insert(
        deployment->warnings.begin(),
        {{sorted.values.front()->name, 1, 1},
         "these values could belong to any chart. The scenario assumes Camunda's chart, with its default settings for the brokers"});
  const auto has_storage = read_seen_storage(programs, inputs.catalogs, *deployment);
  if (!has_storage) return fail(has_storage.error());
  if (*has_storage) {
    take_storage_volumes(programs, lists, *deployment);
    identify_storage(programs, lists, inputs, *deployment);
  }
  const char* advice = "to have it read, import the output of 'helm template' instead of the values";
  for (const SeenProgram& program : programs)
    if (!*has_storage || !program.runs.is_search_engine())
      deployment->unread.push_back({"the workload " + program.name, {}, program.replicas.place, advice});
  for (const auto& [list, kind] : {std::pair(&lists.budgets, "PodDisruptionBudget"), std::pair(&lists.storage_classes, "StorageClass"),
                                   std::pair(&lists.configurations, "ConfigMap")})
    for (const Node* resource : *list)
      if (resource->find("allowedTopologies") == nullptr ? list != &lists.storage_classes : deployment->spread.value == Spread::scheduler)
        deployment->unread.push_back({std::string("the ") + kind + ' ' + text_below(*resource, {"metadata", "name"}), {}, resource->place, advice});
  if (inputs.topology != nullptr)
    if (auto taken = take_topology(*inputs.topology, *deployment); !taken) return fail(std::move(taken.error()));
  return deployment;
}

tl::unexpected<Errors> no_brokers(const SortedFiles& sorted, const Lists& lists, const std::vector<SeenProgram>& programs) {
  if (Errors reasons = why_no_brokers(programs); !reasons.empty()) return fail(std::move(reasons));
  if (sorted.resources.empty() && sorted.nodes.regions.empty()) return fail(Place{}, "the files have no resources that nines can read");
  if (sorted.resources.empty())
    return fail(sorted.nodes.zones.place, "this file describes only nodes; also give the Helm values or the rendered manifests of the cluster");
  if (lists.sets.empty() && lists.others.empty())
    return fail(Place{}, "none of " + std::to_string(lists.pods.size()) +
                             " pods is a Zeebe broker (label app.kubernetes.io/component: zeebe-broker). Give the output of 'kubectl get pods -n "
                             "NAMESPACE -o json', or the Helm values");
  return fail(sorted.resources.front().place,
              "none of these resources runs a broker of Camunda, or " + other_products_said() +
                  ". If an operator creates the pods, give the output of 'kubectl get nodes,statefulsets,pods,configmaps -o json'");
}

// With Elasticsearch or OpenSearch, all parts of a backup need one id, which the user supplies. The brokers' own schedule is meant for a relational
// database (camunda-docs of 8.9, operational-guides/backup-restore/backup-and-restore.md). Continuous backups get an alarm of their own.
void drop_partial_backups(Deployment& deployment) {
  const auto setting = [&](std::string_view key) {
    return std::find_if(deployment.settings.begin(), deployment.settings.end(), [&](const ImportedSetting& one) { return one.key == key; });
  };
  const auto needs_no_id = [](const ImportedComponent& one) { return one.name == "secondaryStorage" && (!one.on || one.kind == "rdbms"); };
  const auto every = setting("operations.backup.every");
  if (every == deployment.settings.end() || setting("operations.backup.continuous") != deployment.settings.end() ||
      std::any_of(deployment.components.begin(), deployment.components.end(), needs_no_id))
    return;
  deployment.unread.push_back({"the schedule of backups", every->value.value, every->value.place,
                               "it does not back up Elasticsearch or OpenSearch, so the cluster cannot be restored from it. If your own job backs up "
                               "all parts, give 'operations.backup.every'"});
  deployment.settings.erase(every);
}

Result<void> check_files_of_kafka(const SortedFiles& sorted, const ImportSettings& settings, Deployment& deployment) {
  if (!settings.profile.empty() && deployment.has_raft_groups)
    return fail(Place{}, sorted.kafka.empty() ? "these files do not describe Kafka, so they cannot have the profile " + settings.profile
                                              : "some files describe Kafka, and others describe another product; import them separately");
  if (!sorted.compose.empty() || deployment.platform.value == "kubernetes")
    for (const Node& server : sorted.kafka.servers)
      deployment.unread.push_back(
          {basename_of(server.place.file), server.text, {server.place.file, 1, 1}, "only the files that a container mounts apply to it"});
  return {};
}

Result<Deployment> read_sorted(SortedFiles& sorted, const std::vector<SourceFile>& files, ImportSettings settings, const Catalogs& catalogs,
                               const ReadNeighbour& read_neighbour) {
  const auto lists = sorted_resources(sorted.resources);
  if (!lists) return fail(lists.error());
  auto programs = programs_of(*lists, sorted.made);
  if (!programs) return fail(programs.error());
  if (!sorted.kafka.empty()) settings.profile = kafka_partitions_profile;
  if (!settings.profile.empty()) choose_kafka_partitions(*programs);
  Errors warnings;
  auto brokers = choose_brokers(*programs, warnings);
  if (!brokers) return fail(brokers.error());
  // Nodes that exist say more than the configuration that made them.
  if (!lists->nodes.empty() && !sorted.nodes.regions.empty())
    warnings.push_back({std::exchange(sorted.nodes, {}).zones.place, "this file is not read, because the list of nodes is more detailed"});
  add_listed_nodes(lists->nodes, settings, sorted.nodes);
  if (!lists->nodes.empty() || !sorted.nodes.regions.empty()) settings.known_nodes = &sorted.nodes;
  const ImportInputs inputs{files, settings, catalogs, sorted.applications, sorted.topology ? &*sorted.topology : nullptr, &sorted.kafka};
  if (!sorted.compose.empty() && (!sorted.values.empty() || !sorted.resources.empty() || settings.known_nodes != nullptr))
    return fail(sorted.compose.front().place, "this is a Compose file, and other files describe Kubernetes; import them separately");
  if (!sorted.values.empty() && !brokers->empty() && brokers->front()->runs.is_zeebe())
    return fail(brokers->front()->replicas.place,
                "these brokers are also described by the Helm values in " + basename_of(sorted.values.front()->name) + "; give only one of the two");
  auto deployment = !sorted.values.empty()                            ? read_values_with(sorted, *lists, *programs, inputs)
                    : !sorted.compose.empty()                         ? read_compose(sorted.compose, read_neighbour, inputs)
                    : !brokers->empty()                               ? read_manifests(*brokers, *programs, *lists, inputs)
                    : !sorted.kafka.empty()                           ? read_plain_kafka(inputs)
                    : !sorted.applications.empty() || sorted.topology ? read_without_places(inputs)
                                                                      : Result<Deployment>(no_brokers(sorted, *lists, *programs));
  if (!deployment) return deployment;
  const bool has_own_brokers = !brokers->empty() && sorted.values.empty();
  if (has_own_brokers)
    if (auto read = finish_kafka(*brokers, *programs, *lists, inputs, *deployment); !read) return fail(std::move(read.error()));
  if (auto checked = check_files_of_kafka(sorted, settings, *deployment); !checked) return fail(std::move(checked.error()));
  deployment->warnings.insert(deployment->warnings.begin(), warnings.begin(), warnings.end());
  if (sorted.cluster_of_nodes) identify_cluster(StorePart::machines, *sorted.cluster_of_nodes, *deployment);
  drop_partial_backups(*deployment);
  read_backup_jobs(*lists, has_own_brokers ? brokers->front() : nullptr, *deployment);
  return deployment;
}

std::string names_of_files(const std::vector<SourceFile>& files) {
  std::string names;
  for (std::size_t i = 0; i < files.size() && i < 8; ++i) names += ' ' + (files[i].name == "<stdin>" ? "-" : basename_of(files[i].name));
  return files.size() > 8 ? names + " ..." : names;
}

Result<Deployment> outline_of_sorted(SortedFiles& sorted, const Catalogs& catalogs, const ReadNeighbour& read_neighbour) {
  auto outline = sorted.values.empty() ? Deployment() : outline_of_values(sorted.values, *sorted.followed, catalogs);
  if (!outline) return outline;
  const auto lists = sorted_resources(sorted.resources);
  if (!lists) return fail(lists.error());
  auto programs = sorted.compose.empty() ? programs_of(*lists, sorted.made) : read_services(sorted.compose, read_neighbour, sorted.made, *outline);
  if (!programs && !programs.error().front().is_limit) return fail(programs.error());
  open_files_of_zookeeper(sorted.compose, read_neighbour);
  return add_outline_of_programs(programs.value_or(std::vector<SeenProgram>()), sorted.resources, *outline).map([&] { return std::move(*outline); });
}

// Follows the references of the files, sorts them by their form, and calls `read_all`.
Result<Deployment> read_by_form(const std::vector<SourceFile>& files, const ImportSettings& settings, const Catalogs& catalogs,
                                const std::function<Result<Deployment>(SortedFiles&)>& read_all) {
  std::vector<FileOfForm> all;
  all.reserve(files.size());
  AliasBudget aliases;
  for (const SourceFile& file : files) {
    all.push_back(with_form(file, catalogs, aliases));
    if (aliases.is_exceeded()) return fail(all.back().documents.error());
  }
  const auto may_refer = [&](const SourceFile& file) {
    const Form form = all[static_cast<std::size_t>(&file - files.data())].form;
    return form == Form::helm_values || form == Form::kustomization;
  };
  auto followed = follow_references(files, may_refer, settings.access, catalogs);
  if (!followed) return fail(std::move(followed.error()));
  const auto gave_values = [&](const Node& resource) { return followed->is_used(resource); };
  const bool has_values = std::any_of(files.begin(), files.end(), may_refer);
  SortedFiles sorted;
  sorted.followed = &*followed;
  std::vector<SourceFile> names;
  Errors errors;
  for (FileOfForm& read : all) {
    FollowedFile& one = followed->given.at(read.file);
    if (one.is_left_out || (read.form == Form::manifests && std::all_of(read.documents->begin(), read.documents->end(), gave_values))) continue;
    names.push_back({read.file->name, {}});
    std::move(one.resources.begin(), one.resources.end(), std::back_inserter(sorted.resources));
    if (one.is_followed && !one.values) continue;
    if (read.form == Form::unknown && has_values) read.form = Form::helm_values;  // Their reader says what is wrong with it.
    if (auto added = add_file(std::move(read), catalogs, sorted); !added) errors.insert(errors.end(), added.error().begin(), added.error().end());
  }
  if (!errors.empty()) return fail(std::move(errors));
  std::erase_if(sorted.resources, gave_values);
  auto deployment = followed->noted_in(read_all(sorted));
  if (deployment && sorted.values.size() < names.size()) deployment->origin = "Imported by 'nines import" + names_of_files(names) + "'.";
  return deployment;
}

}  // namespace

bool is_file_of_nines(std::string_view text) {
  const std::size_t at = text.find("nines/v");
  for (std::size_t next = at; next != std::string_view::npos; next = text.find("nines/v", next + 1)) {
    const std::string_view near = text.substr(next - std::min<std::size_t>(next, 80), std::min<std::size_t>(next, 80));
    const std::string_view before = near.substr(near.find_last_of("\r\n") + 1);
    // A ConfigMap may hold a scenario, which is then indented.
    const bool is_at_top =
        before.starts_with("apiVersion") || before.find("\"apiVersion\"") != std::string_view::npos || before.find('{') != std::string_view::npos;
    if (is_at_top && before.find("apiVersion") != std::string_view::npos && before.find('#') == std::string_view::npos) return true;
  }
  return false;
}

Form form_of(const SourceFile& file, const Catalogs& catalogs) {
  AliasBudget aliases;
  return with_form(file, catalogs, aliases).form;
}

std::string_view name_of(Form form) {
  switch (form) {
    case Form::unknown: break;
    case Form::nines: return "a file of nines";
    case Form::helm_values: return "a file of Helm values";
    case Form::manifests: return "a file of Kubernetes resources";
    case Form::compose: return "a Compose file";
    case Form::application: return "the configuration of a broker or of another service";
    case Form::topology: return "the topology of a running cluster";
    case Form::eksctl: return "a configuration of eksctl";
    case Form::kafka: return "a file of Kafka";
    case Form::kustomization: return "a kustomization";
  }
  return "in an unknown format";
}

Errors other_forms_than_values(const std::vector<SourceFile>& files, const Catalogs& catalogs) {
  Errors errors;
  AliasBudget aliases;
  for (const SourceFile& file : files) {
    const Form form = with_form(file, catalogs, aliases).form;
    if (form == Form::unknown || form == Form::helm_values || form == Form::kustomization) continue;
    const std::string command = (form == Form::nines ? "nines validate " : "nines import ") + (file.name == "<stdin>" ? "-" : harmless(file.name, 200));
    errors.push_back({{file.name, 1, 1}, "this is " + std::string(name_of(form)) + ", not a file of Helm values; use '" + command + '\''});
  }
  return errors;
}

std::optional<std::string> path_of_neighbour(const std::string& file, const std::string& path) {
  const std::filesystem::path relative = std::filesystem::path(path).lexically_normal();
  if (file == "<stdin>" || relative.empty() || relative.is_absolute() || *relative.begin() == "..") return std::nullopt;
  return (std::filesystem::path(file).parent_path() / relative).string();
}

std::optional<SourceFile> neighbour_on_disk(const std::string& file, const std::string& path) {
  const auto name = path_of_neighbour(file, path);
  std::error_code ignored;
  if (!name || *name == "-" || !std::filesystem::is_regular_file(*name, ignored)) return std::nullopt;
  auto text = read_text(*name, most_neighbour_bytes);
  if (!text || text->size() > most_neighbour_bytes) return std::nullopt;
  return SourceFile{*name, as_utf8(std::move(*text))};
}

Result<Deployment> read_deployment(const std::vector<SourceFile>& files, const ImportSettings& settings, const Catalogs& catalogs, const ReadNeighbour& read_neighbour) {
  return read_by_form(files, settings, catalogs,
                      [&](SortedFiles& sorted) { return read_sorted(sorted, sorted.followed->texts(), settings, catalogs, read_neighbour); });
}

Result<Deployment> read_outline(const std::vector<SourceFile>& files, const ImportSettings& settings, const Catalogs& catalogs, const ReadNeighbour& read_neighbour) {
  return read_by_form(files, settings, catalogs, [&](SortedFiles& sorted) { return outline_of_sorted(sorted, catalogs, read_neighbour); });
}

Result<Deployment> with_kafka_data(ImportSettings settings, const std::function<Result<Deployment>(const ImportSettings&)>& read) {
  const bool is_only_controllers = settings.profile == kafka_controllers_profile;
  if (is_only_controllers) settings.profile.clear();
  auto first = read(settings);
  if (first && is_only_controllers && first->profile.value != kafka_controllers_profile)
    return fail(Place{}, std::string("these files describe no Kafka controllers in containers, so they cannot have the profile ") +
                             std::string(kafka_controllers_profile));
  if (!first || is_only_controllers || first->topics.empty() || !first->has_raft_groups) return first;
  settings.profile = kafka_partitions_profile;
  auto whole = read(settings);
  if (whole) return whole;
  first->warnings.insert(first->warnings.begin(), whole.error().front());
  return first;
}

Result<Deployment> read_with_data(const std::vector<SourceFile>& files, ImportSettings settings, const Catalogs& catalogs, const ReadNeighbour& read_neighbour) {
  return with_kafka_data(std::move(settings), [&](const ImportSettings& tried) { return read_deployment(files, tried, catalogs, read_neighbour); });
}

Result<Deployment> read_kubectl(const std::vector<SourceFile>& files, const ImportSettings& settings, const Catalogs& catalogs) {
  SortedFiles sorted;
  Errors errors;
  AliasBudget aliases;
  for (const SourceFile& file : files) {
    auto documents = read_documents(file, &aliases);
    if (documents)
      std::move(documents->begin(), documents->end(), std::back_inserter(sorted.resources));
    else
      errors.insert(errors.end(), documents.error().begin(), documents.error().end());
  }
  if (!errors.empty()) return fail(std::move(errors));
  auto deployment = read_sorted(sorted, files, settings, catalogs, {});
  if (deployment)
    deployment->origin = "Imported by 'nines import kubectl" + names_of_files(files) + "'. It describes the cluster as it was running at that time.";
  return deployment;
}

}  // namespace nines::scenarios
