// The names of claims and the addresses that Camunda's chart renders. Source: the _helpers.tpl of the charts 8.5 to 8.10 and of
// elasticsearch-21 in camunda/camunda-platform-helm@b5c494d. tests/real/helm_gate compares them with Helm.
#include <algorithm>
#include <initializer_list>
#include <utility>

#include <boost/algorithm/string/replace.hpp>

#include "scenarios/reader/import/helm/resources.hpp"
#include "scenarios/reader/import/settings/cluster_settings.hpp"
#include "scenarios/reader/import/stores/stores.hpp"

namespace nines::scenarios {
namespace {

class ChartStores {
 public:
  using Value = Said<std::string>;

  ChartStores(Asked values, std::string base, Value release, Value in)
      : values_(std::move(values)), base_(std::move(base)), release_(std::move(release)), in_(std::move(in)) {}

  Value name_of_brokers() { return base_ == "zeebe" ? first_of({"global.zeebeClusterName"}, after_release("zeebe")) : full_name(base_, "zeebe"); }

  Stores stores(BrokerProperties properties, const Deployment& deployment) {
    Stores stores;
    add_brokers(stores.brokers);
    if (stores.brokers.parts.contains(StorePart::storage_class)) identify_folder(properties, stores.brokers);
    const auto storage = std::ranges::find(deployment.components, "secondaryStorage", &ImportedComponent::name);
    if (storage == deployment.components.end() || !storage->on) return stores;
    if (first_of({base_ + ".configuration"}).value.empty()) add_settings(storage->kind, properties);
    identify_service(properties, in_.value, deployment, stores.secondary);
    if (storage->kind == "elasticsearch" && first_of({"elasticsearch.enabled"}).value == "true")
      add_bundled(stores.secondary);
    else
      stores.secondary.parts[StorePart::volumes].place = first_of({"elasticsearch.enabled"}).place;
    return stores;
  }

 private:
  // Of templates, only the name and the namespace of the release are filled in.
  Value first_of(std::initializer_list<std::string> paths, Value otherwise = {}) {
    for (const std::string& path : paths) {
      const Node* node = values_.find(path);
      if (node == nullptr || node->text.empty() || node->text == "0") continue;
      std::string text = node->text;
      std::erase(text, ' ');
      boost::algorithm::replace_all(text, "{{.Release.Name}}", release_.value);
      boost::algorithm::replace_all(text, "{{.Release.Namespace}}", in_.value);
      return {text, {}, node->place};
    }
    return otherwise;
  }

  Value after_release(const std::string& name) const { return {release_.value + '-' + name, {}, release_.place}; }

  Value full_name(const std::string& section, const char* usual) {
    Value name = first_of({section + ".nameOverride"}, {usual, {}, release_.place});
    name.value = release_.value.find(name.value) != std::string::npos ? release_.value : after_release(name.value).value;
    return first_of({section + ".fullnameOverride"}, name);
  }

  static void add_claims(const Value& name, const Value& storage_class, StoreIdentity& store) {
    store.add(StorePart::volumes, printable_name(name.value, name.place));
    store.add(StorePart::storage_class, name_of_class(storage_class));
  }

  void add_brokers(StoreIdentity& store) {
    if (!in_.value.empty()) store.add(StorePart::name_space, printable_name(in_.value, in_.place));
    const Value type = first_of({base_ + ".persistenceType"}, {"disk"}), name = name_of_brokers();
    if (type.value == "disk")
      add_claims({"data-" + name.value, {}, name.place}, first_of({base_ + ".pvcStorageClassName"}), store);
    else
      store.parts[StorePart::volumes].place = type.place;
    Node spec = spec_with_selector("nameOverride", "camunda-platform");
    set_by_path(spec, "selector.labels.app", scalar_node("camunda-platform", {}));
    if (const Node* labels = values_.find("global.labels"))
      for (const Node::Entry& label : labels->entries) set_by_path(spec, "selector.labels." + label.key, label.value);
    if (type.value == "disk") {
      add_claim_template({base_ + ".pvcAnnotations", base_ + ".pvcSelector"}, base_ + ".pvcAccessModes", spec);
      if (const Node* more = values_.find(base_ + ".extraVolumeClaimTemplates"))
        for (const Node& claim : more->items) append_claim(claim, spec);
    }
    add_fixed_fields("values of " + name.value, spec, store);
  }

  // The fixed fields have only what the values decide, so they are not compared with those of manifests.
  Node spec_with_selector(const std::string& path_of_name, const char* usual_name) {
    Node spec = map_node({});
    const Value name = first_of({path_of_name}, {usual_name});
    set_by_path(spec, "selector.name", scalar_node(name.value, name.place));
    set_by_path(spec, "selector.instance", scalar_node(release_.value, release_.place));
    return spec;
  }

  static void append_claim(const Node& claim, Node& spec) {
    set_by_path(spec, "volumeClaimTemplates[" + std::to_string(items_below(spec, {"volumeClaimTemplates"}).size()) + ']', claim);
  }

  void add_claim_template(std::initializer_list<std::string> paths, const std::string& path_of_modes, Node& spec) {
    Node claim = map_node({});
    const Node* modes = values_.find(path_of_modes);
    put(claim, "accessModes", modes != nullptr ? *modes : scalar_node("ReadWriteOnce", {}));
    for (const std::string& path : paths)
      if (const Node* value = values_.find(path)) put(claim, path.substr(path.rfind('.') + 1), *value);
    append_claim(claim, spec);
  }

  void add_fixed_fields_of_group(const std::string& section, const std::string& name, StoreIdentity& store) {
    Node spec = spec_with_selector("elasticsearch.nameOverride", "elasticsearch");
    const Value policy = first_of({section + ".podManagementPolicy"}, {"Parallel"}), service = first_of({section + ".servicenameOverride"});
    put(spec, "podManagementPolicy", scalar_node(policy.value, policy.place));
    put(spec, "serviceName", scalar_node(service.value, service.place));
    const std::string claims = section + ".persistence.";
    if (first_of({claims + "enabled"}).value != "false" && first_of({claims + "existingClaim"}).value.empty())
      add_claim_template(
          {claims + "annotations", claims + "selector", claims + "existingVolume", "elasticsearch.commonAnnotations", "elasticsearch.commonLabels"},
          claims + "accessModes", spec);
    add_fixed_fields("values of " + name, spec, store);
  }

  void add_bundled(StoreIdentity& store) {
    const Value tag = first_of({"elasticsearch.image.tag"});
    store.release = {tag.value, tag.place, {}, "elasticsearch"};
    const Value in = first_of({"elasticsearch.namespaceOverride"}, in_);
    if (!in.value.empty()) store.add(StorePart::name_space, printable_name(in.value, in.place));
    for (const std::string group : {"master", "data"}) {
      const std::string section = "elasticsearch." + group;
      if (first_of({section + ".replicaCount"}).value.empty()) continue;
      Value name = full_name("elasticsearch", "elasticsearch");
      name.value += '-' + first_of({section + ".nameOverride"}, {group}).value;
      name = first_of({section + ".fullnameOverride"}, name);
      add_fixed_fields_of_group(section, name.value, store);
      if (const Value persists = first_of({section + ".persistence.enabled"}); persists.value == "false") {
        store.parts[StorePart::volumes].place = persists.place;
        continue;
      }
      add_claims(
          first_of({section + ".persistence.existingClaim"}, {"data-" + name.value, {}, name.place}),
          first_of({"global.storageClass", "elasticsearch.global.storageClass", section + ".persistence.storageClass", "global.defaultStorageClass"}), store);
    }
  }

  Value address_of(const std::string& kind) {
    const std::string own = "optimize.database." + kind + ".url", shared = "global." + kind + ".url";
    Value address = first_of({own + ".host", shared + ".host", shared}, kind == "elasticsearch" ? after_release(kind) : Value{});
    if (const Value port = first_of({own + ".port", shared + ".port"}); !port.value.empty()) address.value += ':' + port.value;
    return first_of({base_ + ".data.secondaryStorage." + kind + ".url"}, address);
  }

  // The user's variables and files override these settings.
  void add_settings(const std::string& kind, BrokerProperties& properties) {
    const auto add = [&](const std::string& name, const Value& value) {
      properties.add({BrokerProperty::Source::chart, name, value.value, value.place, {}, {}});
    };
    if (base_ == "zeebe") {
      add("zeebe.broker.exporters." + kind + ".args.index.prefix", first_of({"global." + kind + ".prefix"}));
      return add("zeebe.broker.exporters." + kind + ".args.url", address_of(kind));
    }
    const std::string section = "camunda.data.secondary-storage." + kind;
    add(section + ".url", address_of(kind));
    add(section + ".index-prefix", first_of({base_ + ".index.prefix"}));
    if (kind != "rdbms") add("zeebe.broker.exporters.camundaexporter.args.connect.url", address_of(kind));
  }

  Asked values_;  // Its errors are dropped, because the other readers report those that matter.
  std::string base_;
  Value release_, in_;
};

}  // namespace

void identify_stores_of_chart(const Asked& values, const std::string& base, const ChartValues& release, std::span<const SourceFile> files, Deployment& deployment) {
  Asked asked = values;
  Errors ignored;
  const BrokerProperties properties = properties_in_values(asked, base, files, ignored);
  ChartStores of_any(values, base, {"RELEASE"}, {"(namespace)"});
  deployment.stores_of_any_release = of_any.stores(properties, deployment);
  deployment.chart_names.value = of_any.name_of_brokers().value;
  if (!release.installed_as.value.empty())
    deployment.stores = ChartStores(values, base, release.installed_as, release.in).stores(properties, deployment);
}

}  // namespace nines::scenarios
