// Reads the resources and files of each deployment tool as recipes. The order of the layers is that of the tool.
#include <algorithm>
#include <filesystem>
#include <iterator>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "scenarios/reader/import/gitops/argo_overrides.hpp"
#include "scenarios/reader/import/gitops/destinations.hpp"
#include "scenarios/reader/import/gitops/recipe.hpp"
#include "scenarios/reader/import/helm/chart_values.hpp"
#include "scenarios/reader/import/kubernetes/lists.hpp"
#include "scenarios/reader/import/kubernetes/programs.hpp"

namespace nines::scenarios {
namespace {

Recipe recipe_at(const Node& node, const std::string& kind, const std::string& name) {
  Recipe recipe;
  recipe.release.name = kind + (name.empty() ? "" : " '" + shown_name(name) + '\'');
  recipe.release.place = node.place;
  return recipe;
}

// The first of these values that is given.
Said<std::string> first_text(std::initializer_list<const Node*> nodes) {
  for (const Node* node : nodes)
    if (node != nullptr && !node->text.empty()) return {node->text, {}, node->place, true};
  return {};
}

std::string manifest_command(const std::string& release, const std::string& in) {
  return "helm get manifest " + as_shell_word(release.empty() ? "RELEASE" : release) + (in.empty() ? "" : " -n " + as_shell_word(in));
}

// Null unless the field is a map. Another shape gives a warning, as in list_in().
const Node* map_in(const Node& holder, const char* field, Recipe& recipe) {
  const Node* value = value_below(holder, {field});
  if (value == nullptr || value->kind == Node::Kind::map) return value;
  if (!value->text.empty() || !value->items.empty())
    recipe.release.other_resources.push_back({value->place, fmt::format("'{}' is not read: expected a map", field)});
  return nullptr;
}

void refuse_entry(const Node& entry, const char* field, const char* expected, Recipe& recipe) {
  recipe.release.other_resources.push_back({entry.place, fmt::format("an entry of '{}' is not read: expected {}", field, expected)});
}

void add_unapplied(const Node& holder, std::initializer_list<const char*> fields, std::vector<Unapplied>& steps, Bearing bearing = Bearing::large) {
  for (const char* field : fields)
    if (const Node* step = value_below(holder, {field})) steps.push_back({fmt::format("the field '{}'", field), *step, bearing});
}

ValuesLayer file_layer(const Node& path, const char* field, PathFrom from = PathFrom::file) {
  return {Reference{path.text, path.place, from}, field, path.text};
}

bool has_value_at(const Node& values, std::string_view path) {
  path = path.substr(0, path.find('['));
  const std::size_t dot = path.find('.');
  const Node* next = values.find(path.substr(0, dot));
  return next != nullptr && (dot == std::string_view::npos || has_value_at(*next, path.substr(dot + 1)));
}

// An entry of `valuesFrom`. Crossplane and the older Helm operator of Flux write `configMapKeyRef` and `secretKeyRef`.
ValuesLayer layer_of_values_from(const Node& entry, const std::string& in, const char* usual_key = "values.yaml") {
  const Node *of_map = entry.find("configMapKeyRef"), *of_secret = entry.find("secretKeyRef");
  const Node& named = of_map != nullptr ? *of_map : of_secret != nullptr ? *of_secret : entry;
  for (const Node* other : {below(entry, {"externalSourceRef", "url"}), below(entry, {"chartFileRef", "path"})})
    if (other != nullptr) return file_layer(*other, "valuesFrom", PathFrom::package);
  const std::string key = text_below(named, {&named == &entry ? "valuesKey" : "key"}), own = text_below(named, {"namespace"});
  const ConfigurationKey source{.kind = of_secret != nullptr || text_below(entry, {"kind"}) == "Secret" ? "Secret" : "ConfigMap",
                                .name = text_below(named, {"name"}),
                                .in = own.empty() ? in : own,
                                .key = key.empty() ? usual_key : key,
                                .place = entry.place,
                                .is_optional = text_below(named, {"optional"}) == "true"};
  return {source, "valuesFrom", source.name, text_below(entry, {"targetPath"})};
}

// Values that a resource sets one by one, as `helm --set` does. `valueFrom` is of Crossplane; `file` and `values` are of Helmfile.
void add_parameters(const Node& holder, const char* field, Recipe& recipe) {
  for (const Node& parameter : list_in(holder, field, recipe.release.other_resources)) {
    const Node *from = value_below(parameter, {"valueFrom"}), *file = value_below(parameter, {"file"});
    const Node* value = parameter.find(parameter.find("values") != nullptr ? "values" : "value");
    const std::string name = text_below(parameter, {"name"});
    if (name.empty() || (from == nullptr && file == nullptr && value == nullptr)) {
      if (path_may_matter(name)) refuse_entry(parameter, field, "a name and a value", recipe);
      continue;
    }
    recipe.layers.push_back(from != nullptr   ? layer_of_values_from(*from, {}, "value")
                            : file != nullptr ? file_layer(*file, field)
                                              : ValuesLayer{*value});
    recipe.layers.back().field = field;
    recipe.layers.back().target = name;
  }
}

// A path of Argo CD counts from the chart's folder, from the top of the repository ("/"), or from the top of another source ("$name/").
Reference argo_reference(const Node& path, const Recipe& recipe) {
  const std::string& text = path.text;
  if (text.find("://") != std::string::npos) return {text, path.place};
  if (const std::size_t slash = text.find('/'); text.starts_with('$') && !text.starts_with("$ARGOCD_") && slash != std::string::npos)
    return {text.substr(slash + 1), path.place, PathFrom::top};
  if (!recipe.chart_folder) return {text, path.place, PathFrom::package};
  return {text.starts_with('/') ? text.substr(1) : (*recipe.chart_folder / text).path, path.place, PathFrom::top};
}

bool is_list_of_charts(const Node* node) {
  return node != nullptr && node->kind == Node::Kind::list && !node->items.empty() &&
         std::all_of(node->items.begin(), node->items.end(),
                     [](const Node& item) { return item.kind == Node::Kind::map && item.find("name") != nullptr; });
}

class RecipeReader {
 public:
  RecipeReader(Repository& repository, Configurations& configurations, std::vector<Recipe>& recipes)
      : repository_(repository), configurations_(configurations), recipes_(recipes) {}

  bool read(const Node& document) {
    const std::string kind = text_below(document, {"kind"}), name = text_below(document, {"metadata", "name"});
    const Node* spec = value_below(document, {"spec"});
    if (kind.ends_with("List") && value_below(document, {"items"}) != nullptr) {
      for (const Node& item : items_below(document, {"items"})) read(item);
      return true;
    }
    const std::size_t before = recipes_.size();
    if (spec == nullptr) return read_file_of_charts(document, kind);
    if (kind == "Application" || kind == "ApplicationSet")
      read_argo(document, *spec, kind, name);
    else if (kind == "HelmRelease")
      read_flux(document, *spec, name);
    else if (kind == "HelmChart" || kind == "HelmChartConfig")
      read_k3s(document, *spec, kind, name);
    else if (kind == "Release" && value_below(*spec, {"forProvider"}) != nullptr)
      read_crossplane(document, *spec->find("forProvider"), name);
    else if (kind == "OCIRepository")
      read_oci_repository(document, name);
    return kind.starts_with("Application") || recipes_.size() > before;
  }
  Errors& errors() { return errors_; }

 private:
  // Values that a resource holds as a map or as a text.
  Node written_values(const Node* values, const Recipe& recipe) {
    Result<Node> tree = map_node(recipe.release.place);
    if (values == nullptr || (values->kind == Node::Kind::scalar && has_no_values({{}, values->text}))) return *tree;
    if (values->kind == Node::Kind::map) return *values;
    tree = values->kind == Node::Kind::scalar ? read_inner(*values, repository_.file_of(values->place), repository_.aliases())
                                              : fail(values->place, recipe.release.name + ": expected the values of a chart, as a map or as a text");
    if (!tree && errors_.empty()) errors_ = tree.error();
    return std::move(tree).value_or(map_node(values->place));
  }
  void add_written(const Node* values, Recipe& recipe) { recipe.layers.push_back({written_values(values, recipe)}); }

  // https://argo-cd.readthedocs.io/en/stable/user-guide/helm: valueFiles, then valuesObject or else values, then parameters.
  void read_argo(const Node& document, const Node& outer, const std::string& kind, const std::string& name) {
    const Node* spec = kind == "Application" ? &outer : value_below(outer, {"template", "spec"});
    if (spec == nullptr) return;
    std::vector<const Node*> sources;
    for (const Node& source : items_below(*spec, {"sources"})) sources.push_back(&source);
    if (const Node* one = value_below(*spec, {"source"}); one != nullptr && sources.empty()) sources.push_back(one);
    Node origins = map_node(spec->place);  // nines reads the files of this checkout, whatever repository and revision the sources name.
    for (const Node* source : sources)
      if (const Node* ref = source->find("ref"); ref != nullptr && origins.entries.size() < 100)
        origins.entries.push_back(
            {ref->text, ref->place, scalar_node(text_below(*source, {"repoURL"}) + ' ' + text_below(*source, {"targetRevision"}), ref->place)});
    const Node* application = kind == "Application" ? below(document, {"metadata", "name"}) : below(outer, {"template", "metadata", "name"});
    for (const Node* source : sources) {
      Recipe recipe = recipe_at(*source, "Application", name);
      recipe.command = "argocd app manifests " + (kind == "Application" && !name.empty() ? as_shell_word(name) : "APPLICATION");
      const Node whole = with_argo_overrides(*source, first_text({application}).value, repository_, recipe.release.other_resources);
      if (!read_argo_source(whole, recipe)) continue;
      recipe.release.installed_as = first_text({below(whole, {"helm", "releaseName"}), application});
      recipe.release.in = first_text({below(*spec, {"destination", "namespace"})});
      recipe.release.cluster = cluster_of_argo(*spec, outer.find("generators"));
      add_unapplied(whole, {"plugin"}, recipe.unapplied);
      if (!origins.entries.empty()) recipe.unapplied.push_back({"the repository and revision of the values", origins, Bearing::small});
      recipe.renders_templates = kind == "ApplicationSet";
      add_unapplied(outer, {"generators"}, recipe.inputs_of_templates);
      add_unapplied(outer, {"templatePatch"}, recipe.unapplied);
      recipes_.push_back(std::move(recipe));
    }
  }

  bool read_argo_source(const Node& source, Recipe& recipe) {
    const Node *helm = map_in(source, "helm", recipe), *path = value_below(source, {"path"});
    const std::string address = text_below(source, {"repoURL"});
    std::string& chart = recipe.release.chart;
    chart = text_below(source, {"chart"});
    if (chart.empty() && address.starts_with("oci://")) chart = address;
    if (!chart.empty()) set_version(source.find("targetRevision"), recipe.release);
    if (chart.empty() && address.find("/camunda-platform-helm") != std::string::npos) chart = "camunda-platform";
    if (chart.empty() && path != nullptr) recipe.chart_folder = Reference{path->text, path->place, PathFrom::top, helm == nullptr};
    if (helm == nullptr) return !chart.empty() || path != nullptr;
    for (const Node& file : list_in(*helm, "valueFiles", recipe.release.other_resources)) {
      Reference reference = argo_reference(file, recipe);
      reference.is_optional = text_below(*helm, {"ignoreMissingValueFiles"}) == "true";
      recipe.layers.push_back({std::move(reference), "valueFiles", file.text});
    }
    const Node* object = value_below(*helm, {"valuesObject"});
    add_written(object != nullptr ? object : value_below(*helm, {"values"}), recipe);
    add_parameters(*helm, "parameters", recipe);
    for (const Node& parameter : list_in(*helm, "fileParameters", recipe.release.other_resources))
      if (const Node* file = parameter.find("path"))
        recipe.layers.push_back({argo_reference(*file, recipe), "fileParameters", file->text, text_below(parameter, {"name"})});
      else
        refuse_entry(parameter, "fileParameters", "a name and a path", recipe);
    return true;
  }

  // https://fluxcd.io/flux/components/helm/helmreleases: valuesFrom in its order, then values. An entry with a targetPath also overrides values.
  void read_flux(const Node& document, const Node& spec, const std::string& name) {
    Recipe recipe = recipe_at(spec, "HelmRelease", name);
    const std::string in = text_below(document, {"metadata", "namespace"}), target = text_below(spec, {"targetNamespace"});
    Said<std::string>& release = recipe.release.installed_as;
    release = first_text({spec.find("releaseName"), below(document, {"metadata", "name"})});
    if (text_below(spec, {"releaseName"}).empty() && !name.empty() && !target.empty()) release.value = target + '-' + name;
    recipe.release.in = first_text({spec.find("targetNamespace"), below(document, {"metadata", "namespace"})});
    recipe.command = manifest_command(release.value, in);
    recipe.release.cluster = cluster_of_flux(spec);
    recipe.release.takes_only_references = true;
    const Node* chart = value_below(spec, {"chart", "spec"});
    if (chart == nullptr) chart = value_below(spec, {"chart"});  // The older Helm operator.
    if (chart != nullptr) {
      recipe.release.chart = text_below(*chart, {chart->find("chart") != nullptr ? "chart" : "name"});
      set_version(chart->find("version"), recipe.release);
      const bool is_in_git = text_below(*chart, {"sourceRef", "kind"}) == "GitRepository";
      if (is_in_git) recipe.chart_folder = Reference{recipe.release.chart, chart->place, PathFrom::top};
      for (const Node& file : list_in(*chart, "valuesFiles", recipe.release.other_resources)) {
        recipe.layers.push_back(file_layer(file, "valuesFiles", is_in_git ? PathFrom::top : PathFrom::package));
        std::get<Reference>(recipe.layers.back().source).is_optional = text_below(*chart, {"ignoreMissingValuesFiles"}) == "true";
      }
    }
    Node values = written_values(value_below(spec, {"values"}), recipe);
    std::vector<ValuesLayer> last;
    for (const Node& entry : list_in(spec, "valuesFrom", recipe.release.other_resources)) {
      ValuesLayer layer = layer_of_values_from(entry, in);
      (!layer.target.empty() && has_value_at(values, layer.target) ? last : recipe.layers).push_back(std::move(layer));
    }
    recipe.layers.push_back({std::move(values)});
    std::move(last.begin(), last.end(), std::back_inserter(recipe.layers));
    add_unapplied(spec, {"postRenderers"}, recipe.unapplied);
    recipes_.push_back(std::move(recipe));
  }

  // It names the version for a HelmRelease with a chartRef.
  void read_oci_repository(const Node& document, const std::string& name) {
    Recipe recipe = recipe_at(document, "OCIRepository", name);
    recipe.release.chart = text_below(document, {"spec", "url"});
    recipe.release.layer = Layer::under;
    for (const char* key : {"semver", "tag"}) set_version(below(document, {"spec", "ref", key}), recipe.release);
    recipes_.push_back(std::move(recipe));
  }

  void add_k3s_values(const Node& spec, Recipe& recipe) {
    add_written(value_below(spec, {"valuesContent"}), recipe);
    add_written(value_below(spec, {"values"}), recipe);
    for (const Node& secret : list_in(spec, "valuesSecrets", recipe.release.other_resources)) {
      const std::string name = text_below(secret, {"name"});
      if (value_below(secret, {"keys"}) == nullptr) refuse_entry(secret, "valuesSecrets", "a name and keys", recipe);
      for (const Node& key : list_in(secret, "keys", recipe.release.other_resources))
        recipe.layers.push_back({ConfigurationKey{"Secret", name, {}, key.text, key.place}, "valuesSecrets", name});
    }
  }

  // k3s-io/docs, docs/add-ons/helm.md: the values of the HelmChart, those of the HelmChartConfig with its name, then the HelmChart's `set`.
  void read_k3s(const Node& document, const Node& spec, const std::string& kind, const std::string& name) {
    Recipe recipe = recipe_at(spec, kind, name);
    Release& release = recipe.release;
    release.chart = text_below(spec, {"chart"});
    release.installed_as = first_text({below(document, {"metadata", "name"})});
    release.in = first_text({spec.find("targetNamespace")});
    recipe.command = manifest_command(name, release.in.value);
    set_version(spec.find("version"), release);
    add_k3s_values(spec, recipe);
    if (kind == "HelmChartConfig") {
      release.layer = Layer::over;
    } else {
      const ConfigurationKey key{"HelmChartConfig", name, text_below(document, {"metadata", "namespace"}), {}, spec.place};
      const auto configs = configurations_.resources(key, is_camundas_chart(release.chart) ? Reach::neighbours : Reach::given_files);
      if (configs.size() > 1)
        release.other_resources.push_back({spec.place, "the HelmChartConfig is not read: several files next to this one have it"});
      if (const Node* more = configs.size() == 1 ? configs.front()->find("spec") : nullptr) add_k3s_values(*more, recipe);
    }
    if (const Node* set = map_in(spec, "set", recipe))
      for (const auto& entry : set->entries)
        if (!entry.key.empty()) recipe.layers.push_back({.source = entry.value, .target = entry.key});
    recipes_.push_back(std::move(recipe));
  }

  // https://github.com/crossplane-contrib/provider-helm: valuesFrom, values, then `set`.
  void read_crossplane(const Node& document, const Node& parameters, const std::string& name) {
    Recipe recipe = recipe_at(parameters, "Release", name);
    recipe.release.installed_as =
        first_text({below(document, {"metadata", "annotations", "crossplane.io/external-name"}), below(document, {"metadata", "name"})});
    recipe.release.in = first_text({parameters.find("namespace")});
    recipe.release.cluster = cluster_of_crossplane(*document.find("spec"));
    recipe.command = manifest_command(recipe.release.installed_as.value, recipe.release.in.value);
    recipe.release.chart = text_below(parameters, {"chart", "name"});
    set_version(below(parameters, {"chart", "version"}), recipe.release);
    for (const Node& entry : list_in(parameters, "valuesFrom", recipe.release.other_resources))
      recipe.layers.push_back(layer_of_values_from(entry, {}));
    add_written(value_below(parameters, {"values"}), recipe);
    add_parameters(parameters, "set", recipe);
    add_unapplied(parameters, {"patchesFrom"}, recipe.unapplied);
    recipes_.push_back(std::move(recipe));
  }

  bool read_file_of_charts(const Node& document, const std::string& kind) {
    const std::size_t before = recipes_.size();
    if (kind == "HelmChartInflationGenerator") read_kustomize(document, document, text_below(document, {"chartHome"}));
    for (const char* field : {"helmCharts", "helmChartInflationGenerator"})
      for (const Node& entry : items_below(document, {field})) read_kustomize(document, entry, text_below(document, {"helmGlobals", "chartHome"}));
    if (is_list_of_charts(document.find("releases")))
      for (const Node& entry : document.find("releases")->items) read_helmfile(entry, document);
    return recipes_.size() > before;
  }

  // Kustomize's HelmChartInflationGenerator.go: valuesFile and valuesInline become one file by valuesMerge, and additionalValuesFiles follow it.
  void read_kustomize(const Node& document, const Node& entry, const std::string& home) {
    const std::string chart = text_below(entry, {entry.find("chartName") != nullptr ? "chartName" : "name"});
    Recipe recipe = recipe_at(entry, "the chart", chart);
    const std::string folder = std::filesystem::path(entry.place.file).parent_path().string();
    recipe.command = "kustomize build --enable-helm " + (folder.empty() ? "." : as_shell_word(folder));
    recipe.release.chart = chart;
    set_version(entry.find(entry.find("chartVersion") != nullptr ? "chartVersion" : "version"), recipe.release);
    recipe.release.installed_as = first_text({entry.find("releaseName"), entry.find("nameTemplate")});
    if (!recipe.release.installed_as.is_given) recipe.release.installed_as = {"release-name", {}, entry.place};  // The default of `helm template`.
    recipe.release.in = first_text({entry.find("namespace"), document.find("namespace")});
    if (entry.find("repo") == nullptr && entry.find("chartRepoUrl") == nullptr)
      recipe.chart_folder = Reference{home.empty() ? "charts" : home, entry.place} / chart;
    const Node* file = value_below(entry, {entry.find("chartName") != nullptr ? "values" : "valuesFile"});
    const Node values = written_values(value_below(entry, {"valuesInline"}), recipe);
    const std::string merge = values.entries.empty() ? "" : text_below(entry, {"valuesMerge"});
    if (!merge.empty() && merge != "merge" && merge != "override" && merge != "replace")
      errors_.push_back({entry.find("valuesMerge")->place, "valuesMerge: expected merge, override or replace"});
    if (merge == "merge" && file == nullptr)  // The chart's own values.yaml then overrides them.
      recipe.unapplied.push_back({"valuesInline, which the chart's defaults override by valuesMerge,", values});
    if (merge == "merge" && file != nullptr) recipe.layers.push_back({values});
    if (merge != "replace" && file != nullptr) recipe.layers.push_back(file_layer(*file, "valuesFile"));
    if (merge != "merge") recipe.layers.push_back({.source = values, .null = merge == "replace" ? NullMeans::no_default : NullMeans::no_value});
    for (const Node& more : list_in(entry, "additionalValuesFiles", recipe.release.other_resources))
      recipe.layers.push_back(file_layer(more, "additionalValuesFiles"));
    recipes_.push_back(std::move(recipe));
  }

  // https://helmfile.readthedocs.io: files and maps of `values` in their order, `secrets`, then `set` and `setString`.
  void read_helmfile(const Node& entry, const Node& document) {
    const std::string chart = text_below(entry, {entry.find("chart") != nullptr ? "chart" : "name"});
    Recipe recipe = recipe_at(entry, "the chart", chart);
    recipe.command = "helmfile -f " + as_shell_word(entry.place.file) + " template";
    recipe.release.chart = chart;
    set_version(entry.find("version"), recipe.release);
    recipe.release.installed_as = first_text({entry.find("name")});
    recipe.release.in = first_text({document.find("namespace"), entry.find("namespace")});
    recipe.release.cluster = {text_below(entry, {"kubeContext"}), entry.place};
    const bool is_local = chart.starts_with('.');  // "charts/flow" may be a folder or a chart of a registry.
    if (is_local || chart.starts_with("charts/")) recipe.chart_folder = Reference{chart, entry.place, PathFrom::file, !is_local};
    const std::string handler = text_below(entry, {"missingFileHandler"});
    for (const char* field : {"values", "secrets"})
      for (const Node& layer : list_in(entry, field, recipe.release.other_resources)) {
        if (layer.kind == Node::Kind::map) recipe.layers.push_back({layer});
        if (layer.kind == Node::Kind::list) refuse_entry(layer, field, "a path or a map", recipe);
        if (layer.kind == Node::Kind::scalar)
          recipe.layers.push_back({Reference{layer.text, layer.place, PathFrom::file, !handler.empty() && handler != "Error"}, field, layer.text});
      }
    for (const char* field : {"set", "setString"}) add_parameters(entry, field, recipe);
    add_unapplied(entry,
                  {"inherit", "valuesTemplate", "setTemplate", "jsonPatches", "strategicMergePatches", "transformers", "postRenderer", "condition"},
                  recipe.unapplied);
    if (text_below(entry, {"installed"}) != "true") add_unapplied(entry, {"installed"}, recipe.unapplied);
    if (entry.find("inherit") != nullptr) add_unapplied(document, {"templates"}, recipe.unapplied);
    recipe.is_of_helmfile = recipe.renders_templates = true;
    recipes_.push_back(std::move(recipe));
  }

  Repository& repository_;
  Configurations& configurations_;
  std::vector<Recipe>& recipes_;
  Errors errors_;
};

}  // namespace

Result<bool> read_recipes(const Node& document, Repository& repository, Configurations& configurations, std::vector<Recipe>& recipes) {
  RecipeReader reader(repository, configurations, recipes);
  const bool is_known = reader.read(document);
  if (!reader.errors().empty()) return fail(std::move(reader.errors()));
  return is_known;
}

const std::vector<Node>& list_in(const Node& holder, const char* field, Errors& warnings) {
  if (const Node* value = value_below(holder, {field}); value != nullptr && (!value->text.empty() || !value->entries.empty()))
    warnings.push_back({value->place, fmt::format("'{}' is not read: expected a list, not {}. Begin each entry with '- '", field,
                                                  value->kind == Node::Kind::map ? "a map" : "a text")});
  return items_below(holder, {field});
}

void add_helmfile_state(std::span<const Node> documents, Recipe& recipe) {
  for (const Node& document : documents) add_unapplied(document, {"environments", "values", "bases"}, recipe.inputs_of_templates);
  recipe.release.cluster = cluster_of_helmfile(recipe.release.cluster.value_or(StoreName{}), documents);
}

bool is_helmfile(const Node& document) {
  const auto has_chart = [](const Node& release) { return release.find("chart") != nullptr; };
  const Node* releases = document.find("releases");
  return is_list_of_charts(releases) && std::any_of(releases->items.begin(), releases->items.end(), has_chart);
}

}  // namespace nines::scenarios
