#include "scenarios/reader/import/gitops/recipe.hpp"

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <iterator>
#include <set>
#include <sstream>
#include <string_view>
#include <system_error>
#include <utility>

#include <boost/algorithm/string/replace.hpp>
#include <fmt/format.h>
#include <fnmatch.h>

#include "scenarios/reader/import/file_settings.hpp"
#include "scenarios/reader/import/helm/chart_values.hpp"
#include "scenarios/reader/import/kubernetes/lists.hpp"
#include "scenarios/reader/import/kubernetes/programs.hpp"
#include "scenarios/reader/text/file_digest.hpp"

namespace nines::scenarios {
namespace {

bool is_glob(std::string_view path) { return path.find_first_of("*?[") != std::string_view::npos; }
bool has_template(std::string_view text) { return text.find("{{") != std::string_view::npos; }

// SOPS encrypts the values of a file, and keeps its keys.
bool hides_what_matters(const Node& node) {
  return node.text.starts_with("ENC[") || std::any_of(node.items.begin(), node.items.end(), hides_what_matters) ||
         std::any_of(node.entries.begin(), node.entries.end(),
                     [](const Node::Entry& entry) { return entry.key != "sops" && path_may_matter(entry.key) && hides_what_matters(entry.value); });
}

// How many parts at the end of a reference a file's name shares. A template matches any text, so its folder must match too.
int shared_ending(std::string reference, const std::string& file) {
  for (std::size_t open = reference.find("{{"); open != std::string::npos; open = reference.find("{{", open))
    reference.replace(open, std::min(reference.find("}}", open), reference.size()) + 2 - open, "*");
  std::error_code ignored;
  const std::filesystem::path whole = reference;
  int parts = 0;
  for (std::filesystem::path pattern = whole, name = std::filesystem::absolute(file, ignored).lexically_normal();
       pattern.has_filename() && name.has_filename(); ++parts) {
    if (::fnmatch(pattern.filename().c_str(), name.filename().c_str(), 0) != 0) break;
    pattern = pattern.parent_path();
    name = name.parent_path();
  }
  return parts == 1 && whole.has_parent_path() && is_glob(whole.filename().string()) ? 0 : parts;
}

// False for resources of Kubernetes and for a topology, which may be given next to a release.
bool may_be_values(const SourceFile& file) {
  AliasBudget aliases;
  const auto documents = read_value_documents(file, &aliases);
  const auto is_other = [](const Node& document) { return document.find("kind") != nullptr || document.find("brokers") != nullptr; };
  return documents ? std::none_of(documents->begin(), documents->end(), is_other) : file.name.ends_with(".gotmpl");
}

void add_digests(const Node& node, Repository& repository, std::string& out) {
  const auto is_file = [&](const char* ending) { return node.text.ends_with(ending); };
  static constexpr const char* endings[] = {".yaml", ".yml", ".json", ".gotmpl", ".hcl"};
  if (std::any_of(std::begin(endings), std::end(endings), is_file))
    if (const SourceFile* file = repository.find({node.text, node.place}).file) out += file_digest(file->text);
  for (const Node& item : node.items) add_digests(item, repository, out);
  for (const Node::Entry& entry : node.entries) add_digests(entry.value, repository, out);
}

class LayerMerger {
 public:
  LayerMerger(Recipe recipe, Repository& repository, Configurations& configurations)
      : recipe_(std::move(recipe)), release_(recipe_.release), repository_(repository), configurations_(configurations) {}

  Result<Release> merged() && {
    for (Error& refused : release_.other_resources) refused.what += ". Correct that, or " + rendering_advice(recipe_.command);
    if (recipe_.chart_folder) read_chart(*recipe_.chart_folder);
    expand_globs();
    const std::vector<Lookup> files = find_files();
    Node defaults = map_node(release_.place);
    for (std::size_t i = 0; i < recipe_.layers.size(); ++i) {
      const ValuesLayer& layer = recipe_.layers[i];
      if (const auto* values = std::get_if<Node>(&layer.source)) add_written(layer, *values);
      if (const auto* reference = std::get_if<Reference>(&layer.source)) add_file(layer, *reference, files[i]);
      if (const auto* key = std::get_if<ConfigurationKey>(&layer.source)) add_configuration(layer, *key);
      if (layer.field == of_the_chart) std::swap(defaults, release_.values);
    }
    lay_over(defaults, release_.values);
    release_.values = std::move(defaults);
    if (release_.is_umbrella) keep_dependency();
    if (!errors_.empty()) return fail(std::move(errors_));
    if (uses_templates_) recipe_.unapplied.insert(recipe_.unapplied.end(), recipe_.inputs_of_templates.begin(), recipe_.inputs_of_templates.end());
    for (const Unapplied& step : recipe_.unapplied) release_.unread.push_back(as_unread(step, recipe_.command, repository_));
    return std::move(release_);
  }

 private:
  static constexpr std::string_view of_the_chart = "the chart's own values";

  // https://helm.sh/docs/topics/charts: Chart.yaml names the dependencies, and values.yaml is the lowest layer.
  void read_chart(const Reference& folder) {
    const SourceFile* file = repository_.find(folder / "Chart.yaml").file;
    if (file == nullptr && (folder.is_optional || is_camundas_chart(release_.chart))) return;
    Reference values = folder / "values.yaml";
    values.is_optional = file != nullptr;
    recipe_.layers.insert(recipe_.layers.begin(), {values, std::string(of_the_chart), values.path});
    if (file == nullptr) return;
    const Node chart = read_values(*file, repository_.aliases()).value_or(Node{});
    release_.chart = text_below(chart, {"name"});
    set_version(chart.find("version"), release_);
    for (const Node& dependency : items_below(chart, {"dependencies"})) {
      if (!is_camundas_chart(text_below(dependency, {"name"}))) continue;
      release_.is_umbrella = true;
      release_.version = {};
      set_version(dependency.find("version"), release_);
      condition_ = text_below(dependency, {"condition"});
      dependency_ = text_below(dependency, {value_below(dependency, {"alias"}) != nullptr ? "alias" : "name"});
    }
  }

  // Helm leaves a dependency out if the first of these paths that exists is false.
  void name_false_condition() {
    std::istringstream paths(condition_);
    for (std::string path; std::getline(paths >> std::ws, path, ',');) {
      const Node* value = Asked(release_.values, {}).find(path);
      if (value == nullptr) continue;
      if (value->text == "false") recipe_.unapplied.push_back({"the condition " + first_word(path) + ", which removes Camunda's chart,", *value});
      return;
    }
  }

  // Camunda's chart gets only its own section and `global`. Its alias becomes its name.
  void keep_dependency() {
    name_false_condition();
    const Node* given = value_below(release_.values, {dependency_.c_str()});
    Node section = given != nullptr ? *given : map_node(release_.place);
    if (!is_camundas_chart(dependency_) && section.find("nameOverride") == nullptr)
      put(section, "nameOverride", scalar_node(dependency_, section.place));
    std::erase_if(release_.values.entries, [](const Node::Entry& entry) { return entry.key != "global"; });
    put(release_.values, "camunda-platform", std::move(section));
  }

  // Argo CD takes the matches in alphabetical order. A file that is also named keeps that position. Helmfile allows only one match
  // (helmfile/helmfile, pkg/state/state.go).
  void expand_globs() {
    std::set<std::string> taken;
    for (const ValuesLayer& layer : recipe_.layers)
      if (const auto* reference = std::get_if<Reference>(&layer.source)) taken.insert(reference->path);
    std::vector<ValuesLayer> layers;
    for (ValuesLayer& layer : recipe_.layers) {
      const auto* reference = std::get_if<Reference>(&layer.source);
      const std::filesystem::path pattern = reference != nullptr ? reference->path : "";
      int matches = 0;
      if (reference != nullptr && is_glob(pattern.filename().string())) {
        const Reference folder{pattern.parent_path().string(), reference->place, reference->from, reference->is_optional};
        for (const std::string& name : repository_.names_in(folder)) {
          if (::fnmatch(pattern.filename().c_str(), name.c_str(), FNM_PATHNAME) != 0) continue;
          ++matches;
          if (recipe_.is_of_helmfile || taken.insert((folder / name).path).second)
            layers.push_back({folder / name, layer.field, (folder / name).path});
        }
        if (recipe_.is_of_helmfile && matches > 1) {
          layers.erase(layers.end() - matches, layers.end());
          miss(layer, reference->place, "Helmfile refuses a pattern that matches several files", "list the files");
        }
      }
      if (matches == 0) layers.push_back(std::move(layer));
    }
    recipe_.layers = std::move(layers);
  }

  // A given file replaces the reference that cannot be followed and ends most like its name. It may come from another repository.
  std::vector<Lookup> find_files() {
    std::vector<Lookup> files(recipe_.layers.size());
    std::vector<std::pair<Lookup*, const Reference*>> open;
    for (std::size_t i = 0; i < files.size(); ++i) {
      const auto* reference = std::get_if<Reference>(&recipe_.layers[i].source);
      if (reference == nullptr) continue;
      files[i] = repository_.find(*reference);
      if (files[i].file == nullptr && files[i].obstacle.empty() && is_glob(std::filesystem::path(reference->path).parent_path().string()))
        files[i].obstacle = "nines expands a pattern only in the last part of a path";
      if (files[i].file == nullptr) open.emplace_back(&files[i], reference);
    }
    for (const SourceFile& given : repository_.given()) {
      if (!repository_.is_free(given)) continue;
      Lookup* best = nullptr;
      int most = 0;
      for (const auto& [lookup, reference] : open)
        if (const int parts = lookup->file == nullptr ? shared_ending(reference->path, given.name) : 0; parts > most) {
          best = lookup;
          most = parts;
        }
      if (best == nullptr || !may_be_values(given)) continue;
      *best = {&given};
      repository_.mark_as_named(given);
    }
    return files;
  }

  // Returns whether the value itself is a template. Lists stay whole.
  bool remove_templates(Node& value, const std::string& path) {
    std::vector<Node::Entry> kept;
    for (Node::Entry& entry : value.entries)
      if (!remove_templates(entry.value, path.empty() ? entry.key : path + '.' + entry.key)) kept.push_back(std::move(entry));
    value.entries = std::move(kept);
    if (!has_template(value.text) || value.text.find('\n') != std::string::npos || !path_may_matter(path)) return false;
    recipe_.unapplied.push_back({"the template in " + first_word(path, 100), value});
    return true;
  }

  void add_written(const ValuesLayer& layer, Node values) {
    uses_templates_ = uses_templates_ || (recipe_.renders_templates && has_template(values.written()));
    if (!recipe_.renders_templates || !remove_templates(values, layer.target)) add(layer, values);
  }

  void add(const ValuesLayer& layer, const Node& values) {
    if (!layer.target.empty())
      set_by_path(release_.values, layer.target, values);
    else if (layer.null == NullMeans::no_value)
      lay_over_defaults(release_.values, values);
    else
      lay_over(release_.values, values);
  }

  void add_documents(const ValuesLayer& layer, const Place& place, const Result<std::vector<Node>>& documents) {
    if (!documents && (release_.is_umbrella || is_camundas_chart(release_.chart)))
      errors_.insert(errors_.end(), documents.error().begin(), documents.error().end());
    if (!documents) return miss(layer, place, documents.error().front().what, "correct the file");
    for (const Node& values : *documents) {
      if (hides_what_matters(values))
        miss(layer, place, "they are encrypted", "keep the non-secret settings in an unencrypted file");
      else if (values.find("sops") == nullptr)
        add(layer, values);
    }
  }

  void add_file(const ValuesLayer& layer, const Reference& reference, const Lookup& found) {
    uses_templates_ = uses_templates_ || has_template(reference.path);
    if (found.file == nullptr) {
      // These are the chart's defaults. A file of that name next to the reference shows that the user expects something else.
      if (reference.from == PathFrom::package && reference.path == "values.yaml" && !repository_.peek({reference.path, reference.place})) return;
      if (reference.is_optional && found.obstacle.empty()) return layer.field == of_the_chart ? void() : note_absence(layer, reference.place);
      return miss(layer, reference.place, found.reason(), "correct the path, or give a file of that name too");
    }
    const SourceFile& file = *found.file;
    release_.has_references = true;
    if (!layer.target.empty()) return add(layer, scalar_node(file.text, {file.name, 0, 0}));
    if (!file.name.ends_with(".gotmpl") || !has_template(file.text))
      return add_documents(layer, reference.place, read_value_documents(file, repository_.aliases()));
    uses_templates_ = true;
    recipe_.unapplied.push_back({"the template " + basename_of(file.name), scalar_node(file_digest(file.text), {file.name, 1, 1})});
  }

  void add_configuration(const ValuesLayer& layer, const ConfigurationKey& key) {
    release_.has_references = true;
    const ConfigurationValue found = configurations_.find(key);
    if (!found.text) {
      if (key.is_optional && found.is_absent) return note_absence(layer, key.place);
      return miss(layer, key.place, found.reason,
                  key.kind == "Secret" ? "give a Secret of that name too, with only the non-secret settings ('values.yaml: {}' if there are none)"
                                       : "give the file that has it too");
    }
    const Node& text = *found.text;
    if (!layer.target.empty()) return add(layer, single_value(text));
    if (has_no_values({{}, text.text})) return;
    const SourceFile& file = repository_.file_of(text.place);
    if (text.place.line == 0) return add_documents(layer, key.place, read_value_documents(file, repository_.aliases()));
    add_documents(layer, key.place, read_inner(text, file, repository_.aliases()).map([](Node values) { return std::vector<Node>{std::move(values)}; }));
  }

  // Flux removes the quotes around it.
  static Node single_value(Node value) {
    std::string& text = value.text;
    text.erase(text.find_last_not_of("\r\n") + 1);
    if (text.size() >= 2 && text.front() == text.back() && (text.front() == '"' || text.front() == '\'')) text = text.substr(1, text.size() - 2);
    return value;
  }

  void miss(const ValuesLayer& layer, const Place& place, const std::string& reason, const char* remedy) {
    if (!path_may_matter(layer.target)) return;
    const std::string other_way = recipe_.command.empty() ? "" : "; or " + rendering_advice(recipe_.command);
    release_.other_resources.push_back({place, fmt::format("{}: the values in {} ({}) are not read: {}. To have them read, {}{}", release_.name,
                                                           first_word(layer.written, 120), layer.field, reason, remedy, other_way)});
  }

  // It may exist in the cluster, or in another repository.
  void note_absence(const ValuesLayer& layer, const Place& place) {
    if (path_may_matter(layer.target))
      release_.unread.push_back({fmt::format("{} (optional, and not found)", first_word(layer.written, 120)), {}, place, {}, Bearing::small});
  }

  Recipe recipe_;
  Release& release_;
  Repository& repository_;
  Configurations& configurations_;
  std::string dependency_;  // The key of Camunda's chart in the values of an umbrella chart.
  std::string condition_;
  bool uses_templates_ = false;
  Errors errors_;
};

}  // namespace

Result<Release> release_of(Recipe recipe, Repository& repository, Configurations& configurations) {
  return LayerMerger(std::move(recipe), repository, configurations).merged();
}

bool path_may_matter(std::string_view path) {
  while (!path.empty()) {
    const std::string key(path.substr(0, path.find('.')));
    if (key != "image" && is_beside_the_point(key)) return false;
    path.remove_prefix(std::min(path.size(), key.size() + 1));
  }
  return true;
}

void set_version(const Node* version, Release& release) {
  if (version != nullptr && version->kind == Node::Kind::scalar)
    release.version = {version->text, origin_of(*version, "version of the chart"), version->place, true};
}

UnreadSetting as_unread(const Unapplied& unapplied, const std::string& command, Repository& repository) {
  std::string value = unapplied.step.written();
  add_digests(unapplied.step, repository, value);
  return {unapplied.name,    std::move(value), unapplied.step.place, "such steps are not applied, so " + rendering_advice(command),
          unapplied.bearing, command};
}

std::string rendering_advice(const std::string& command) { return "import the rendered manifests: " + command + " | nines import -"; }

std::string as_shell_word(const std::string& text) {
  std::string word = shown_name(text, 200);
  if (!word.empty() && word.find_first_of(" !\"#$&'()*;<>?[\\]`{|}~") == std::string::npos) return word;
  return '\'' + boost::algorithm::replace_all_copy(word, "'", "'\\''") + '\'';
}

const Node* value_below(const Node& node, std::initializer_list<const char*> path) {
  const Node* value = below(node, path);
  return value != nullptr && value->kind != Node::Kind::missing ? value : nullptr;
}

}  // namespace nines::scenarios
