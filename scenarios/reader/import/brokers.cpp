#include "scenarios/reader/import/brokers.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "scenarios/reader/import/helm/chart_version.hpp"
#include "scenarios/reader/import/kubernetes/containers.hpp"
#include "scenarios/reader/import/kubernetes/probe.hpp"
#include "scenarios/reader/import/products/members.hpp"
#include "scenarios/reader/import/products/products.hpp"
#include "scenarios/reader/import/products/table.hpp"
#include "scenarios/reader/import/seen_components.hpp"
#include "scenarios/reader/import/settings/broker_files.hpp"
#include "scenarios/reader/import/settings/broker_table.hpp"
#include "scenarios/reader/import/stores/stores.hpp"
#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios {
namespace {

constexpr std::size_t most_compared_brokers = 16;

// The release of Camunda that the image or the labels name.
Said<std::string> named_release(const SeenProgram& broker, const ImportInputs& inputs) {
  if (const RunningTopology* topology = inputs.topology; topology != nullptr && !release_of_tag(topology->version.value).empty())
    return {release_of_tag(topology->version.value), topology->version.how, topology->version.place, true};
  const Node* image = broker.container->find("image");
  const std::string of_image = broker.image().release;
  const bool is_official = broker.image().repository.find("camunda/") != std::string::npos;
  if (image != nullptr && (of_image.starts_with("8.") || (is_official && !of_image.empty())))
    return {of_image, origin_of(*image, "image " + shown_name(image->text)), image->place, true};
  const std::string chart = broker.label("helm.sh/chart"), version = broker.label("app.kubernetes.io/version");
  const std::string of_label = chart.starts_with("camunda-platform-") ? camunda_release(chart.substr(17)) : release_of_tag(version);
  if (of_label.starts_with("8.")) return {of_label, origin_of(*broker.spec, "the labels of the pods"), broker.spec->place, true};
  return {};
}

// Sets the profile and returns the release, such as "8.9". The release is empty if it is only assumed.
std::string read_release(const SeenProgram& broker, const BrokerProperties& properties, const ImportInputs& inputs, Deployment& deployment) {
  const Said<std::string> named = named_release(broker, inputs);
  const Node* image = broker.container->find("image");
  const bool is_of_image = image != nullptr && named.is_given && broker.image().release == named.value;
  deployment.version = {is_of_image ? broker.image().tag : named.value, {}, named.place};
  if (const std::string& release = inputs.settings.chart_version; !release.empty()) {
    deployment.profile = {"camunda-" + release, "--chart-version", {}, true};
    return release;
  }
  if (named.is_given && inputs.catalogs.profile("camunda-" + named.value) != nullptr) {
    deployment.profile = {"camunda-" + named.value, named.how, named.place, true};
    return named.value;
  }
  const bool is_old = broker.image().name == "zeebe" || (image == nullptr && has_only_old_names(properties));
  const bool is_older = named.is_given && (!named.value.starts_with("8.") || is_too_old(inputs.catalogs, named.value));
  const std::string release = !named.is_given ? (is_old ? "8.7" : "8.9") : is_older ? "8.5" : "8.10";
  const std::string reason = named.is_given ? "Camunda " + named.value + " has no profile" : "the files name no release of Camunda";
  const Place place = named.is_given || image == nullptr ? named.place : image->place;
  deployment.profile = {"camunda-" + release, assumed(reason) + " (--chart-version)", place};
  deployment.warnings.push_back({place, reason + ", so the scenario assumes " + release + ". Choose another with --chart-version"});
  return {};
}

Result<void> read_container(const SeenProgram& broker, const Catalogs& catalogs, Deployment& deployment) {
  Asked container(*broker.container, of_the_operator);
  container.quantity("resources.limits.cpu", 0.001, 1024, "2000m or 2", deployment.cpu);
  Said<std::optional<double>> memory;
  container.quantity("resources.limits.memory", 1048576, 1e15, "3000Mi or 4Gi", memory);
  if (memory.value && memory.place.file.empty()) deployment.defaults = of_the_operator;
  deployment.probe_s = probe_of_container(container);
  read_readiness(broker, catalogs, deployment);
  const ServiceCatalog* services = services_of(deployment, catalogs);
  deployment.requests = read_requests(container, "resources.requests", services == nullptr ? Resources{} : services->broker_request);
  if (const Node* requests = container.find("resources.requests")) deployment.requests_place = requests->place;
  JavaOptions java;
  java.add(broker.configuration.variables, {});
  take_broker_container(read_container_sizes(container, "resources", java), deployment);
  // Kubernetes takes a limit for the request if there is none. Running pods already show this.
  if (broker.set != nullptr && broker.pods.empty()) {
    if (deployment.cpu.value && container.find("resources.requests.cpu") == nullptr) deployment.requests.cpu = deployment.cpu.value;
    if (memory.value && container.find("resources.requests.memory") == nullptr) deployment.requests.memory_bytes = memory.value;
  }
  if (!container.errors().empty()) return fail(std::move(container.errors()));
  return {};
}

// Zeebe's own default is 1. If a part of the configuration may be missing, that of Camunda's chart is more likely.
void assume_number(const char* what, const Brokers& brokers, const ImportInputs& inputs, Said<int>& number, Errors& warnings) {
  if (number.is_given) return;
  const SeenProgram& first = *brokers.front();
  const int processes = processes_of(brokers);
  const bool may_be_missing = !first.pods.empty() || !first.configuration.missing.empty();
  number = {may_be_missing ? std::min(3, processes) : 1, may_be_missing ? assumed("the chart's default") : "Zeebe's default"};
  if (inputs.topology != nullptr || (processes == 1 && first.pods.empty())) return;
  const std::string advice = first.pods.empty() ? "" : ". Since Camunda 8.8 it is in a ConfigMap, so add the output of 'kubectl get configmaps -o json'";
  warnings.push_back({first.replicas.place, std::string("the files do not set the ") + what + ", so the scenario assumes " + std::to_string(number.value) + advice});
}

std::string summary_of(const Deployment& deployment) {
  std::string all = deployment.memory + ' ' + std::to_string(deployment.cpu.value.value_or(0)) + ' ' + deployment.compression.value;
  for (const Said<int>* number : {&deployment.brokers, &deployment.partitions, &deployment.replication}) all += ' ' + std::to_string(number->value);
  for (const ImportedSetting& setting : deployment.settings) all += ' ' + setting.key + '=' + setting.value.value;
  return all;
}

// Reads what one program says about the whole cluster. `deployment` has the profile if the product is Camunda.
Result<void> read_one(const SeenProgram& broker, const std::string& release, const ImportInputs& inputs, Deployment& deployment) {
  if (!broker.runs.is_zeebe())
    if (auto read = read_product(broker, inputs.files, inputs.catalogs, deployment); !read) return read;
  if (auto read = read_container(broker, inputs.catalogs, deployment); !read) return read;
  if (!broker.runs.is_zeebe()) return {};
  if (Errors errors = read_broker_properties(properties_of(broker, inputs), release, deployment); !errors.empty()) return fail(std::move(errors));
  return {};
}

// A scenario has one kind of broker.
void warn_of_differences(const Brokers& brokers, const Deployment& before, const std::string& release, const ImportInputs& inputs, Deployment& deployment) {
  for (std::size_t b = 1; b < std::min(brokers.size(), most_compared_brokers); ++b) {
    Deployment other = before;
    if (read_one(*brokers[b], release, inputs, other) && summary_of(other) == summary_of(deployment)) continue;
    deployment.unread.push_back({"the configuration of " + brokers[b]->name,
                                 {},
                                 brokers[b]->replicas.place,
                                 "it differs from that of " + shown_name(brokers.front()->name) + ", which the scenario uses for all brokers"});
    return;
  }
}

Result<void> read_components(const Brokers& brokers, const std::vector<SeenProgram>& programs, const BrokerProperties& properties,
                             const ImportInputs& inputs, Deployment& deployment) {
  UsedByBrokers used{storage_of(properties), property_named(properties, "camunda.data.secondary-storage.rdbms.url"),
                     property_named(properties, "spring.profiles.active"), property_named(properties, "camunda.security.authentication.method")};
  const SeenProgram& first = *brokers.front();
  const auto is_store = [](const SeenProgram& program) { return program.runs.is_search_engine(); };
  const bool is_all_known = first.pods.empty() && first.configuration.missing.empty() && first.container->find("image") != nullptr;
  const bool has_no_default = deployment.profile.value < "camunda-8.8" && deployment.profile.value != "camunda-8.10";
  if (used.storage.value.empty() && is_all_known && has_no_default && std::none_of(programs.begin(), programs.end(), is_store))
    used.storage = {"none", "read: the brokers have no exporter", first.replicas.place};
  // The chart names the database even if it renders no exporter.
  const auto lists_none = [](const Configuration::File& file) { return file.text->text.find("exporters: {}") != std::string::npos; };
  if (has_no_default && first.configuration.missing.empty() && !has_exporter(properties) && std::ranges::any_of(first.configuration.files, lists_none))
    used.storage = {"none", "read: the brokers have no exporter", first.replicas.place};
  if (auto read = read_seen_components(programs, used, inputs.catalogs, deployment); !read) return read;
  identify_service(properties, first.in, deployment, deployment.stores.secondary);
  return {};
}

}  // namespace

Result<Brokers> choose_brokers(const std::vector<SeenProgram>& programs, Errors& warnings) {
  Brokers members, others;
  for (const SeenProgram& program : programs)
    if (program.runs.product != nullptr && program.replicas.value > 0) (votes(program) ? members : others).push_back(&program);
  const auto is_next_to_others = [](const SeenProgram* program) { return program->runs.is_auxiliary(); };
  std::erase_if(others, is_next_to_others);
  if (!std::all_of(members.begin(), members.end(), is_next_to_others)) std::erase_if(members, is_next_to_others);
  if (members.empty() && !others.empty() && !others.front()->product().members.without_voters.empty())
    return fail_at_limit(others.front()->replicas.place, std::string(others.front()->product().members.without_voters));
  if (members.empty()) return members;
  const KnownProduct& product = (*std::ranges::min_element(members, {}, [](const SeenProgram* one) { return one->product().rank; }))->product();
  std::set<std::string_view> named{product.title};
  for (const SeenProgram* program : members) {
    const std::string_view title = program->product().title;
    if (!named.insert(title).second) continue;
    if (product.rank != ProductRank::main)
      return fail_at_limit(program->replicas.place, fmt::format("the files describe {} and {}; give only those of one cluster", product.title, title));
    if (program->label("tier") != "control-plane")
      warnings.push_back({program->replicas.place,
                          fmt::format("{} ({}) is left out, because the scenario describes {}", title, shown_name(program->name), product.title)});
  }
  std::erase_if(members, [&](const SeenProgram* program) { return program->runs.product != &product; });
  std::erase_if(others, [&](const SeenProgram* program) { return program->runs.product != &product || !only_stores(*program); });
  if (!others.empty() && !product.members.voters.empty())
    warnings.push_back(
        {others.front()->replicas.place, fmt::format("the {} brokers of {} do not vote, so they are left out. The scenario describes the {}",
                                                     processes_of(others), product.title, product.members.voters)});
  if (processes_of(members) > 2000) return fail(Place{}, "more than 2,000 brokers; at most 2,000 are simulated");
  return members;
}

Errors why_no_brokers(const std::vector<SeenProgram>& programs) {
  for (const SeenProgram& program : programs)
    if (program.runs.product != nullptr && program.product().members.refusal != nullptr && program.replicas.value > 0) {
      Error refusal = program.product().members.refusal(program);
      refusal.is_limit = true;
      return {refusal};
    }
  return {};
}

int processes_of(const Brokers& brokers) {
  int processes = 0;
  for (const SeenProgram* program : brokers) processes += program->replicas.value;
  return processes;
}

Result<void> read_brokers(const Brokers& brokers, const std::vector<SeenProgram>& programs, const ImportInputs& inputs, Deployment& deployment) {
  for (const SeenProgram& program : programs)
    if (program.runs.product != nullptr) deployment.servers.push_back(program.name);
  const SeenProgram& first = *brokers.front();
  const bool is_zeebe = first.runs.is_zeebe();
  if (!is_zeebe && (inputs.topology != nullptr || !inputs.applications.empty()))
    return fail(first.replicas.place,
                "this is " + std::string(first.product().title) + ", and the other files describe Camunda; import them separately");
  deployment.brokers = {processes_of(brokers), first.replicas.how, first.replicas.place, !is_zeebe};
  if (brokers.size() > 1) deployment.brokers.how += ", and " + std::to_string(brokers.size() - 1) + " more";
  if (!is_zeebe) count_members(brokers, inputs.files, deployment);
  const BrokerProperties properties = is_zeebe ? properties_of(first, inputs) : BrokerProperties();
  const std::string release = is_zeebe ? read_release(first, properties, inputs, deployment) : std::string();
  const Deployment before = deployment;
  if (auto read = read_one(first, release, inputs, deployment); !read) return read;
  warn_of_differences(brokers, before, release, inputs, deployment);
  deployment.unread.insert(deployment.unread.end(), first.configuration.missing.begin(), first.configuration.missing.end());
  for (const Node& source : items_below(*first.container, {"envFrom"}))
    if (const Node* secret = source.find("secretRef"))
      deployment.unread.push_back({"the variables of the Secret " + text_below(*secret, {"name"}), {}, secret->place, {}, Bearing::small});
  if (!is_zeebe) return {};
  assume_number("number of partitions", brokers, inputs, deployment.partitions, deployment.warnings);
  assume_number("replication", brokers, inputs, deployment.replication, deployment.warnings);
  return read_components(brokers, programs, properties, inputs, deployment);
}

Result<void> finish_brokers(const ImportInputs& inputs, Deployment& deployment) {
  if (inputs.topology != nullptr)
    if (auto taken = take_topology(*inputs.topology, deployment); !taken) return taken;
  if (deployment.replication.value > deployment.brokers.value)
    return fail(deployment.replication.place, "a replication factor of " + std::to_string(deployment.replication.value) +
                                                  " needs at least as many brokers, but the cluster has " + std::to_string(deployment.brokers.value));
  if (deployment.has_raft_groups) warn_of_replication(deployment, "a replication of");
  return {};
}

}  // namespace nines::scenarios
