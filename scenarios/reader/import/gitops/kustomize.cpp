// https://kubectl.docs.kubernetes.io/references/kustomize/kustomization
#include "scenarios/reader/import/gitops/argo_overrides.hpp"
#include "scenarios/reader/import/gitops/kustomize.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <iterator>
#include <sstream>
#include <utility>

#include <fmt/format.h>

#include "scenarios/reader/import/gitops/configurations.hpp"
#include "scenarios/reader/import/gitops/destinations.hpp"
#include "scenarios/reader/import/gitops/recipe.hpp"
#include "scenarios/reader/import/kubernetes/lists.hpp"
#include "scenarios/reader/import/kubernetes/programs.hpp"

namespace nines::scenarios {
namespace {

constexpr const char* kustomization_names[] = {"kustomization.yaml", "kustomization.yml", "Kustomization"};
constexpr std::size_t most_bases = 32, most_built_resources = 10'000;

// Labels change on all resources alike, so they seldom matter.
constexpr std::pair<const char*, Bearing> transformer_fields[] = {
    {"replicas", Bearing::large},     {"images", Bearing::large},     {"replacements", Bearing::large}, {"vars", Bearing::large},
    {"transformers", Bearing::large}, {"generators", Bearing::large}, {"postBuild", Bearing::large},    {"namePrefix", Bearing::large},
    {"nameSuffix", Bearing::large},   {"labels", Bearing::small},     {"commonLabels", Bearing::small}};

enum class Subfolders : std::uint8_t { left_out, taken };

bool has_charts(const Node& kustomization) {
  return value_below(kustomization, {"helmCharts"}) != nullptr || value_below(kustomization, {"helmChartInflationGenerator"}) != nullptr;
}

Node& map_below(Node& node, const char* key) {
  const auto is_it = [&](const Node::Entry& entry) { return entry.key == key && entry.value.kind == Node::Kind::map; };
  if (std::none_of(node.entries.begin(), node.entries.end(), is_it)) put(node, key, map_node(node.place));
  return std::find_if(node.entries.begin(), node.entries.end(), is_it)->value;
}

enum class Namespaces : std::uint8_t { filled_in, replaced };

void set_namespaces(std::span<Node> resources, const Node* in, Namespaces namespaces) {
  if (in == nullptr) return;
  for (Node& resource : resources) {
    if (!has_charts(resource) && resource.find("metadata") == nullptr) continue;
    Node& holder = has_charts(resource) ? resource : map_below(resource, "metadata");
    if (namespaces == Namespaces::replaced || holder.find("namespace") == nullptr) put(holder, "namespace", *in);
  }
}

// These kinds of resources do not bear on the figures.
Bearing bearing_of_patch(std::string_view kind) {
  static constexpr std::string_view kinds[] = {"Ingress", "HTTPRoute", "GRPCRoute", "Certificate", "ServiceMonitor", "PodMonitor", "PrometheusRule"};
  return std::ranges::count(kinds, kind) > 0 ? Bearing::small : Bearing::large;
}

// "KEY=VALUE"
void put_literal(Node& data, const std::string& literal, const Place& place) {
  const std::size_t sign = literal.find('=');
  if (sign == std::string::npos) return;
  data.entries.push_back({literal.substr(0, sign), place, scalar_node(literal.substr(sign + 1), place)});
}

class Kustomizer {
 public:
  explicit Kustomizer(Repository& repository) : repository_(repository) {}

  // A component changes the resources of the kustomization that names it. A base has its own.
  void add_kustomization(const Node& kustomization, std::vector<Node>& resources) {
    const std::string& file = kustomization.place.file;
    open_.push_back(file);
    for (const char* field : {"resources", "bases"})
      for (const Node& entry : list_in(kustomization, field, refused_)) add_entry(entry, field, resources);
    for (const Node& generator : list_in(kustomization, "configMapGenerator", refused_)) generate(generator, "ConfigMap", resources);
    for (const Node& generator : list_in(kustomization, "secretGenerator", refused_)) generate(generator, "Secret", resources);
    if (has_charts(kustomization)) {
      resources.push_back(kustomization);
      needs_helm_ = true;
    }
    for (const Node& entry : list_in(kustomization, "components", refused_))
      if (const Lookup found = kustomization_in({entry.text, entry.place}); !add_base(found, entry.place, resources))
        miss(entry, "components", found);
    name_steps(kustomization);
    set_namespaces(resources, value_below(kustomization, {"namespace"}), Namespaces::replaced);
    open_.pop_back();
  }

  Lookup kustomization_in(const Reference& folder) {
    Lookup found;
    for (const char* name : kustomization_names)
      if (found.file == nullptr && found.obstacle.empty()) found = repository_.find(folder / name);
    return found;
  }

  bool add_base(const Lookup& found, const Place& place, std::vector<Node>& resources) {
    if (found.file == nullptr || !errors_.empty()) return false;
    if (std::find(open_.begin(), open_.end(), found.file->name) != open_.end())
      errors_.push_back({place, fmt::format("the kustomizations form a cycle: {} includes itself through this entry", shown_name(found.file->name, 200))});
    else if (open_.size() == most_bases)
      errors_.push_back({place, "the kustomizations are nested more than 32 levels deep"});
    else
      for (const Node& kustomization : documents_in(*found.file)) add_kustomization(kustomization, resources);
    return true;
  }

  // Without a kustomization, Argo CD and Flux apply all manifests of the folder.
  bool add_folder(const Reference& folder, Subfolders subfolders, std::vector<Node>& resources) {
    std::vector<Node> own;
    const bool is_base = add_base(kustomization_in(folder), folder.place, own);
    std::move(own.begin(), own.end(), std::back_inserter(resources));
    const std::vector<std::string> names = is_base ? std::vector<std::string>() : repository_.names_in(folder);
    for (const std::string& name : names) {
      if (name.ends_with('/') && subfolders == Subfolders::taken) add_folder(folder / name, subfolders, resources);
      if (const SourceFile* file = is_name_of_manifest(name) ? repository_.find(folder / name).file : nullptr) add_manifests(*file, resources);
    }
    return is_base || !names.empty();
  }

  // Also for the fields of the same names in resources of Argo CD and Flux.
  void name_steps(const Node& kustomization) {
    for (const char* field : {"patches", "patchesStrategicMerge", "patchesJson6902"})
      for (const Node& patch : list_in(kustomization, field, refused_)) name_patch(patch, field);
    for (const auto& [field, bearing] : transformer_fields)
      if (const Node* step = value_below(kustomization, {field})) name_step({fmt::format("the field '{}' of Kustomize", field), *step, bearing});
  }
  void name_step(Unapplied step) { steps_.push_back(std::move(step)); }
  Errors& refused() { return refused_; }

  void miss(const Node& entry, const char* field, const Lookup& found) {
    missing_.push_back({entry.place, fmt::format("{} ({}) is not read: {}", first_word(entry.text, 120), field, found.reason())});
  }

  Result<Built> finish(std::vector<Node> resources, std::string command) {
    if (!errors_.empty()) return fail(std::move(errors_));
    for (Error& error : missing_) error.what += ". Correct the path, or " + rendering_advice(command);
    for (Error& error : refused_) error.what += ". Correct that, or " + rendering_advice(command);
    missing_.insert(missing_.end(), refused_.begin(), refused_.end());
    Built built{std::move(resources), std::move(missing_)};
    for (const Unapplied& step : steps_) built.unread.push_back(as_unread(step, command, repository_));
    built.command = std::move(command);
    return built;
  }

  std::string command_for(const std::string& kustomization) const {
    const std::string folder = std::filesystem::path(kustomization).parent_path().string();
    return fmt::format("kustomize build {}{}", needs_helm_ ? "--enable-helm " : "", folder.empty() ? "." : as_shell_word(folder));
  }

 private:
  std::vector<Node> documents_in(const SourceFile& file) {
    if (has_no_values(file) || !errors_.empty()) return {};
    auto documents = read_documents(file, repository_.aliases());
    if (!documents) errors_ = documents.error();
    return std::move(documents).value_or(std::vector<Node>());
  }

  void add_manifests(const SourceFile& file, std::vector<Node>& resources) {
    for (Node& document : documents_in(file)) {
      if (++count_ == most_built_resources)
        errors_.push_back({document.place, "the kustomization has 10,000 resources or more; give only those of one cluster"});
      if (document.find("kind") != nullptr) resources.push_back(std::move(document));
    }
  }

  void add_entry(const Node& entry, const char* field, std::vector<Node>& resources) {
    const Reference reference{entry.text, entry.place};
    Lookup found = repository_.find(reference);
    if (found.file != nullptr) return add_manifests(*found.file, resources);
    if (found.obstacle.empty() && !is_name_of_manifest(entry.text)) found = kustomization_in(reference);
    std::vector<Node> own;
    if (!add_base(found, entry.place, own)) miss(entry, field, found);
    std::move(own.begin(), own.end(), std::back_inserter(resources));
  }

  void name_patch(const Node& patch, const char* field) {
    const bool is_path = patch.kind == Node::Kind::scalar && patch.text.find_first_of("\n{") == std::string::npos;
    const Node* path = is_path ? &patch : value_below(patch, {"path"});
    if (path == nullptr) {
      const std::string kind = first_word(text_below(patch, {"target", "kind"})), name = first_word(text_below(patch, {"target", "name"}));
      return name_step({kind.empty() && name.empty() ? "a patch" : "the patch of " + kind + (kind.empty() || name.empty() ? "" : " ") + name, patch,
                        bearing_of_patch(kind)});
    }
    const Lookup found = repository_.find({path->text, path->place});
    if (found.file == nullptr) return miss(*path, field, found);
    Node step = scalar_node({}, {found.file->name, 1, 1});  // Comments and layout are no change.
    const auto documents = read_documents(*found.file, repository_.aliases());
    if (const Node* target = patch.find("target")) step.text = target->written();
    for (const Node& document : documents.value_or(std::vector<Node>{scalar_node(found.file->text, {})})) step.text += document.written();
    std::string kind = text_below(patch, {"target", "kind"});
    if (patch.find("target") == nullptr && documents && documents->size() == 1) kind = text_below(documents->front(), {"kind"});
    name_step({"the patch " + basename_of(found.file->name), std::move(step), bearing_of_patch(kind)});
  }

  // The files of Secrets are seldom in the repository. A release that needs one reports it.
  Node generated_data(const Node& generator, const std::string& kind) {
    Node data = map_node(generator.place);
    const auto file_at = [&](const Node& entry, const std::string& path) {
      const Lookup found = repository_.find({path, entry.place});
      if (found.file == nullptr && kind == "ConfigMap") miss(scalar_node(path, entry.place), "configMapGenerator", found);
      return found.file;
    };
    for (const Node& entry : list_in(generator, "files", refused_)) {
      const std::size_t sign = entry.text.find('=');
      const std::string path = entry.text.substr(sign + 1), key = sign == std::string::npos ? basename_of(path) : entry.text.substr(0, sign);
      if (const SourceFile* file = file_at(entry, path)) data.entries.push_back({key, entry.place, scalar_node(file->text, {file->name, 0, 0})});
    }
    for (const Node& entry : list_in(generator, "literals", refused_)) {
      put_literal(data, entry.text, entry.place);
      if (data.entries.empty()) continue;
      std::string& text = data.entries.back().value.text;
      if (text.size() >= 2 && text.front() == text.back() && (text.front() == '"' || text.front() == '\'')) text = text.substr(1, text.size() - 2);
    }
    std::vector<Node> lists = list_in(generator, "envs", refused_);
    if (const Node* one = value_below(generator, {"env"})) lists.push_back(*one);
    for (const Node& entry : lists) {
      const SourceFile* file = file_at(entry, entry.text);
      if (file == nullptr) continue;
      std::istringstream lines(file->text);
      int number = 1;
      for (std::string line; std::getline(lines, line) && data.entries.size() < most_built_resources; ++number) {
        line.erase(line.find_last_not_of('\r') + 1).erase(0, line.find_first_not_of(" \t"));
        if (!line.starts_with('#')) put_literal(data, line, {file->name, number, 1});
      }
    }
    return data;
  }

  // Kustomize appends a hash to the name, and to the references to it. Both stay as they are here.
  void generate(const Node& generator, const std::string& kind, std::vector<Node>& resources) {
    if (++count_ >= most_built_resources) {
      if (errors_.empty()) errors_.push_back({generator.place, "the kustomization has 10,000 resources or more; give only those of one cluster"});
      return;
    }
    const std::string name = text_below(generator, {"name"}), in = text_below(generator, {"namespace"});
    auto resource = std::find_if(resources.begin(), resources.end(), [&](const Node& one) { return is_configuration(one, kind, name, in); });
    const bool merges = resource != resources.end() && text_below(generator, {"behavior"}) == "merge";
    if (resource == resources.end()) {
      resource = resources.insert(resource, map_node(generator.place));
      put(*resource, "apiVersion", scalar_node("v1", generator.place));
      put(*resource, "kind", scalar_node(kind, generator.place));
      put(map_below(*resource, "metadata"), "name", scalar_node(name, generator.place));
      if (!in.empty()) put(map_below(*resource, "metadata"), "namespace", scalar_node(in, generator.place));
    }
    if (!merges) std::erase_if(resource->entries, [](const Node::Entry& entry) { return entry.key == "data" || entry.key == "stringData"; });
    lay_over(map_below(*resource, kind == "Secret" ? "stringData" : "data"), generated_data(generator, kind));
  }

  Repository& repository_;
  std::vector<std::string> open_;  // The kustomizations that lead to the current one.
  std::vector<Unapplied> steps_;
  Errors missing_, errors_;
  Errors refused_;  // The fields and overrides that are not read, because they have the wrong shape.
  std::size_t count_ = 0;
  bool needs_helm_ = false;
};

}  // namespace

bool is_kustomization(const Node& document) {
  const std::string kind = text_below(document, {"kind"}), name = basename_of(document.place.file);
  if (!kind.empty()) return (kind == "Kustomization" || kind == "Component") && document.find("spec") == nullptr;
  const bool has_its_name = std::find(std::begin(kustomization_names), std::end(kustomization_names), name) != std::end(kustomization_names);
  return document.kind == Node::Kind::map &&
         (has_charts(document) || (has_its_name && (document.find("resources") != nullptr || document.find("bases") != nullptr)));
}

bool is_name_of_manifest(std::string_view name) { return name.ends_with(".yaml") || name.ends_with(".yml") || name.ends_with(".json"); }

Result<Built> build_kustomization(const Node& kustomization, Repository& repository) {
  Kustomizer kustomizer(repository);
  std::vector<Node> resources;
  kustomizer.add_kustomization(kustomization, resources);
  return kustomizer.finish(std::move(resources), kustomizer.command_for(kustomization.place.file));
}

Result<Built> build_folder(const Reference& folder, Repository& repository) {
  Kustomizer kustomizer(repository);
  std::vector<Node> resources;
  const Lookup found = kustomizer.kustomization_in(folder);
  if (!kustomizer.add_base(found, folder.place, resources)) return Built{};
  return kustomizer.finish(std::move(resources), kustomizer.command_for(found.file->name));
}

// https://argo-cd.readthedocs.io/en/stable/user-guide/kustomize and https://fluxcd.io/flux/components/kustomize/kustomizations
Result<Built> build_named_folders(std::span<const Node> documents, Repository& repository) {
  Kustomizer kustomizer(repository);
  std::vector<Node> resources;
  std::string command;
  const auto add = [&](const Node& source, const Node* steps, Subfolders subfolders) {
    const Node* path = value_below(source, {"path"});
    if (path == nullptr) return false;
    const Reference folder{path->text.substr(std::min(path->text.find_first_not_of('/'), path->text.size())), path->place, PathFrom::top};
    const std::size_t first = resources.size();
    if (!kustomizer.add_folder(folder, subfolders, resources)) kustomizer.miss(*path, "path", repository.find(folder));
    if (steps != nullptr) kustomizer.name_steps(*steps);
    for (const Node* in : {value_below(source, {"targetNamespace"}), value_below(source, {"kustomize", "namespace"})})
      set_namespaces(std::span(resources).subspan(first), in, Namespaces::replaced);
    if (const Node* plugin = value_below(source, {"plugin"})) kustomizer.name_step({"the field 'plugin'", *plugin});
    for (const char* field : {"components", "include", "exclude"})
      for (const Node* holder : {steps, source.find("directory")})
        if (const Node* step = holder == nullptr ? nullptr : value_below(*holder, {field}))
          kustomizer.name_step({fmt::format("the field '{}'", field), *step});
    return true;
  };
  std::vector<Destination> destinations;
  const auto note_destination = [&](StoreName cluster, std::size_t first) {
    Destination& destination = destinations.emplace_back(Destination{std::move(cluster)});
    for (const Node& resource : std::span(resources).subspan(first)) destination.files.insert(resource.place.file);
  };
  for (const Node& document : documents) {
    const std::size_t first = resources.size();
    const std::string kind = text_below(document, {"kind"}), name = as_shell_word(text_below(document, {"metadata", "name"}));
    const Node* spec = value_below(document, {"spec"});
    if (spec != nullptr && kind == "Kustomization" && add(*spec, spec, Subfolders::taken))
      command = fmt::format("flux build kustomization {} --path {} --kustomization-file {} --dry-run", name,
                            as_shell_word(text_below(*spec, {"path"})), as_shell_word(document.place.file));
    if (spec != nullptr && kind == "Kustomization") note_destination(cluster_of_flux(*spec), first);
    if (spec == nullptr || kind != "Application") continue;
    std::vector<Node> sources = items_below(*spec, {"sources"});
    if (const Node* one = value_below(*spec, {"source"}); one != nullptr && sources.empty()) sources.push_back(*one);
    for (const Node& written : sources) {
      const Node source = with_argo_overrides(written, text_below(document, {"metadata", "name"}), repository, kustomizer.refused());
      const bool is_chart = source.find("helm") != nullptr ||
                            repository.find({text_below(source, {"path"}) + "/Chart.yaml", source.place, PathFrom::top}).file != nullptr;
      if (!is_chart && add(source, source.find("kustomize"), text_below(source, {"directory", "recurse"}) == "true" ? Subfolders::taken : Subfolders::left_out))
        command = "argocd app manifests " + name;
    }
    set_namespaces(std::span(resources).subspan(first), value_below(*spec, {"destination", "namespace"}), Namespaces::filled_in);
    note_destination(cluster_of_argo(*spec, nullptr), first);
  }
  auto built = kustomizer.finish(std::move(resources), command);
  if (built) built->destinations = std::move(destinations);
  return built;
}

}  // namespace nines::scenarios
