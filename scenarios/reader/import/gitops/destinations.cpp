#include "scenarios/reader/import/gitops/destinations.hpp"

#include <string>

#include "scenarios/reader/import/gitops/recipe.hpp"
#include "scenarios/reader/import/kubernetes/lists.hpp"

namespace nines::scenarios {

StoreName cluster_of_argo(const Node& spec, const Node* generators) {
  const Node* destination = value_below(spec, {"destination"});
  if (destination == nullptr) return {.name = {}, .place = spec.place};
  const char* key = text_below(*destination, {"server"}).empty() ? "name" : "server";
  StoreName cluster{text_below(*destination, {key}), destination->place, {}, key};
  if (cluster.name.ends_with('/')) cluster.name.pop_back();
  for (const char* own : {"in-cluster", "https://kubernetes.default.svc", "https://kubernetes.default.svc.cluster.local"})
    if (cluster.name == own || cluster.name == std::string(own) + ":443") cluster.name.clear();
  // nines does not fill in templates, so any change of the generators may change the cluster or the namespace.
  if (generators != nullptr && destination->flow().find("{{") != std::string::npos) {
    cluster.name += generators->flow();
    cluster.terms = cluster.name;
  }
  return cluster;
}

StoreName cluster_of_flux(const Node& spec) {
  const Node* configuration = value_below(spec, {"kubeConfig"});
  if (configuration == nullptr) return {{}, spec.place, {}, "kubeConfig"};
  std::string name = text_below(*configuration, {"secretRef", "name"}) + text_below(*configuration, {"configMapRef", "name"});
  if (const std::string key = text_below(*configuration, {"secretRef", "key"}); key != "value" && key != "value.yaml") name += key;
  return {name, configuration->place, {}, "kubeConfig"};
}

StoreName cluster_of_crossplane(const Node& spec) {
  const Node* name = value_below(spec, {"providerConfigRef", "name"});
  return {name == nullptr || name->text == "default" ? "" : name->text, name == nullptr ? spec.place : name->place, {}, "providerConfigRef"};
}

// Without a context, Helmfile uses the current one. nines does not know which environment is chosen.
StoreName cluster_of_helmfile(const StoreName& own, std::span<const Node> documents) {
  StoreName cluster = own;
  std::string of_environments;
  for (const Node& document : documents) {
    if (const Node* context = value_below(document, {"kubeContext"})) return {context->text, context->place, {}, "kubeContext"};
    if (!own.name.empty()) continue;
    if (const Node* context = value_below(document, {"helmDefaults", "kubeContext"})) cluster = {context->text, context->place};
    if (const Node* environments = document.find("environments"))
      for (const Node::Entry& one : environments->entries)
        if (const Node* context = one.value.find("kubeContext")) of_environments += ' ' + one.key + '=' + context->text;
  }
  cluster.name += of_environments;
  cluster.terms = cluster.name.empty() ? "" : "kubeContext" + of_environments;
  return cluster;
}

}  // namespace nines::scenarios
