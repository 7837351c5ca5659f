#include "scenarios/import/helm/resources.hpp"

#include <algorithm>
#include <utility>

#include "scenarios/text/quantity.hpp"

namespace nines::scenarios {
namespace {

std::string text_at(const Node& node, std::initializer_list<std::string_view> path) {
  const Node* at = &node;
  for (const std::string_view key : path)
    if ((at = at->find(key)) == nullptr) return {};
  return at->kind == Node::Kind::scalar ? at->text : std::string();
}

const Node* node_at(const Node& node, std::initializer_list<std::string_view> path) {
  const Node* at = &node;
  for (const std::string_view key : path)
    if ((at = at->find(key)) == nullptr) return nullptr;
  return at->kind == Node::Kind::missing ? nullptr : at;
}

// The line of the file with this number, counted from 1.
std::string_view line_of(std::string_view text, int number) {
  for (int line = 1; line < number; ++line) {
    const std::size_t end = text.find('\n');
    if (end == std::string_view::npos) return {};
    text.remove_prefix(end + 1);
  }
  return text.substr(0, text.find('\n'));
}

std::size_t indentation(std::string_view line) { return std::min(line.find_first_not_of(' '), line.size()); }

// The file whose resources may hold further YAML as text.
struct OuterFile {
  const SourceFile& source;
  AliasBudget* aliases;
};

// Adds values that a resource holds as a map or as a text.
Result<void> add_values(const Node* values, const OuterFile& file, Release& release) {
  if (values == nullptr || (values->kind == Node::Kind::scalar && values->text.find_first_not_of(" \n\r\t") == std::string::npos)) return {};
  if (values->kind == Node::Kind::map) {
    lay_over(release.values, *values);
    return {};
  }
  if (values->kind != Node::Kind::scalar) return fail(values->place, release.name + ": expected the values of a chart, as a map or as a text");
  const auto inner = read_inner(*values, file.source, file.aliases);
  if (!inner) return fail(inner.error());
  lay_over(release.values, *inner);
  return {};
}

// Adds values that a resource sets one by one, as `helm --set` does.
void add_parameters(const Node* parameters, Release& release) {
  if (parameters == nullptr) return;
  for (const Node& parameter : parameters->items)
    if (const Node* value = parameter.find("value"); value != nullptr) set_by_path(release.values, text_at(parameter, {"name"}), *value);
  for (const auto& entry : parameters->entries) set_by_path(release.values, entry.key, entry.value);
}

// Values in other files or resources override the chart's defaults too, but they are not part of this file.
void warn_of_others(const Node* others, const char* key, const Release& release, Errors& warnings) {
  if (others == nullptr) return;
  std::string names;
  const auto add = [&](const Node& node) {
    const std::string name = node.kind == Node::Kind::scalar ? node.text : std::string_view(key) == "values" ? "" : text_at(node, {"name"});
    if (!name.empty()) names += (names.empty() ? "" : ", ") + first_word(name);  // A URL may hold credentials.
  };
  add(*others);
  for (const Node& item : others->items) add(item);
  if (!names.empty())
    warnings.push_back({others->place, release.name + ": the values in " + names + " (" + key + ") are not read; add them as files before this one (-f)"});
}

Release begin(const Node& node, const std::string& kind, const std::string& name) {
  Release release;
  release.name = kind + (name.empty() ? "" : " '" + shown_name(name) + '\'');
  release.place = node.place;
  return release;
}

void set_version(const Node* version, Release& release) {
  if (version == nullptr || version->kind != Node::Kind::scalar) return;
  release.version = {version->text, basename_of(version->place.file) + ':' + std::to_string(version->place.line) + " version of the chart", version->place, true};
}

// https://argo-cd.readthedocs.io/en/stable/user-guide/helm/: parameters override valuesObject, which replaces values, which override valueFiles.
Result<void> read_application(const Node& spec, const std::string& name, const OuterFile& file, std::vector<Release>& releases) {
  std::vector<const Node*> sources;
  if (const Node* one = node_at(spec, {"source"})) sources.push_back(one);
  if (const Node* several = node_at(spec, {"sources"}))
    for (const Node& source : several->items) sources.push_back(&source);
  for (const Node* source : sources) {
    Release release = begin(*source, "Application", name);
    release.chart = text_at(*source, {"chart"});
    if (release.chart.empty() && node_at(*source, {"helm"}) == nullptr) continue;  // A source of plain files.
    if (!release.chart.empty()) set_version(source->find("targetRevision"), release);
    const Node* object = node_at(*source, {"helm", "valuesObject"});
    if (auto done = add_values(object != nullptr ? object : node_at(*source, {"helm", "values"}), file, release); !done) return done;
    add_parameters(node_at(*source, {"helm", "parameters"}), release);
    warn_of_others(node_at(*source, {"helm", "valueFiles"}), "valueFiles", release, release.warnings);
    releases.push_back(std::move(release));
  }
  return {};
}

// https://fluxcd.io/flux/components/helm/helmreleases/: values override valuesFrom.
Result<void> read_flux(const Node& spec, const std::string& name, const OuterFile& file, std::vector<Release>& releases) {
  Release release = begin(spec, "HelmRelease", name);
  release.chart = text_at(spec, {"chart", "spec", "chart"});
  set_version(node_at(spec, {"chart", "spec", "version"}), release);
  if (release.chart.empty()) {  // The older Helm operator.
    release.chart = text_at(spec, {"chart", "name"});
    set_version(node_at(spec, {"chart", "version"}), release);
  }
  if (auto done = add_values(node_at(spec, {"values"}), file, release); !done) return done;
  warn_of_others(node_at(spec, {"valuesFrom"}), "valuesFrom", release, release.other_resources);
  releases.push_back(std::move(release));
  return {};
}

// https://docs.k3s.io/helm: `set` overrides valuesContent, and a HelmChartConfig overrides the HelmChart with the same name.
Result<void> read_k3s(const Node& spec, const std::string& kind, const std::string& name, const OuterFile& file, std::vector<Release>& releases) {
  Release release = begin(spec, kind, name);
  release.chart = text_at(spec, {"chart"});
  if (kind == "HelmChartConfig") release.layer = Layer::over;
  set_version(node_at(spec, {"version"}), release);
  if (auto done = add_values(node_at(spec, {"valuesContent"}), file, release); !done) return done;
  if (auto done = add_values(node_at(spec, {"values"}), file, release); !done) return done;
  add_parameters(node_at(spec, {"set"}), release);
  releases.push_back(std::move(release));
  return {};
}

// https://github.com/crossplane-contrib/provider-helm
Result<void> read_crossplane(const Node& parameters, const std::string& name, const OuterFile& file, std::vector<Release>& releases) {
  Release release = begin(parameters, "Release", name);
  release.chart = text_at(parameters, {"chart", "name"});
  set_version(node_at(parameters, {"chart", "version"}), release);
  if (auto done = add_values(node_at(parameters, {"values"}), file, release); !done) return done;
  add_parameters(node_at(parameters, {"set"}), release);
  warn_of_others(node_at(parameters, {"valuesFrom"}), "valuesFrom", release, release.other_resources);
  releases.push_back(std::move(release));
  return {};
}

// An entry of Kustomize's `helmCharts` or of Helmfile's `releases`.
Result<void> read_entry(const Node& entry, const OuterFile& file, std::vector<Release>& releases) {
  std::string chart = text_at(entry, {"chart"});  // In Helmfile, `name` is the name of the release.
  if (chart.empty()) chart = text_at(entry, {"name"});
  if (chart.empty()) chart = text_at(entry, {"chartName"});
  Release release = begin(entry, "the chart", chart);
  release.chart = chart;
  set_version(node_at(entry, {entry.find("chartVersion") != nullptr ? "chartVersion" : "version"}), release);
  if (auto done = add_values(node_at(entry, {"valuesInline"}), file, release); !done) return done;
  warn_of_others(node_at(entry, {"valuesFile"}), "valuesFile", release, release.warnings);
  warn_of_others(node_at(entry, {"additionalValuesFiles"}), "additionalValuesFiles", release, release.warnings);
  if (const Node* values = node_at(entry, {"values"})) {
    for (const Node& layer : values->items)
      if (layer.kind == Node::Kind::map) lay_over(release.values, layer);
    warn_of_others(values, "values", release, release.warnings);
  }
  add_parameters(node_at(entry, {"set"}), release);
  releases.push_back(std::move(release));
  return {};
}

bool is_list_of_charts(const Node* node) {
  return node != nullptr && node->kind == Node::Kind::list && !node->items.empty() &&
         std::all_of(node->items.begin(), node->items.end(),
                     [](const Node& item) { return item.kind == Node::Kind::map && item.find("name") != nullptr; });
}

Result<bool> done(const Result<void>& result) {
  if (!result) return fail(result.error());
  return true;
}

}  // namespace

void set_place(Node& node, const Place& place) {
  node.place = place;
  for (Node& item : node.items) set_place(item, place);
  for (auto& entry : node.entries) {
    entry.place = place;
    set_place(entry.value, place);
  }
}

void move_places(Node& node, int lines, int columns) {
  const auto move = [&](Place& place) {
    place.line += lines;
    place.column += columns;
  };
  move(node.place);
  for (Node& item : node.items) move_places(item, lines, columns);
  for (auto& entry : node.entries) {
    move(entry.place);
    move_places(entry.value, lines, columns);
  }
}

Result<Node> read_inner(const Node& text, const SourceFile& file, AliasBudget* aliases) {
  auto inner = read_values(SourceFile{file.name, text.text}, aliases);
  // A block begins in the line below its '|'. Any other text has one place: that of its first character.
  const std::size_t first = std::min(text.text.find_first_not_of('\n'), text.text.size());
  const std::string_view wanted = line_of(std::string_view(text.text).substr(first), 1);
  int line = text.place.line;
  std::string_view written;
  for (int after = 0; after < 2; ++after) {
    written = line_of(file.text, text.place.line + after);
    line = text.place.line + after;
    if (!wanted.empty() && written.size() >= wanted.size() && written.substr(indentation(written)).starts_with(wanted.substr(indentation(wanted))))
      break;
    written = {};
  }
  const bool is_block = !written.empty() && text.text.find('\n') != std::string::npos;
  const int lines = line - 1 - static_cast<int>(first), columns = static_cast<int>(indentation(written)) - static_cast<int>(indentation(wanted));
  if (!inner) {
    Errors errors = inner.error();
    for (Error& error : errors) {
      if (error.place.line == 0 || !is_block) {
        error.place = text.place;
      } else {
        error.place.line += lines;
        error.place.column += columns;
      }
    }
    return fail(std::move(errors));
  }
  if (is_block)
    move_places(*inner, lines, columns);
  else
    set_place(*inner, text.place);
  return inner;
}

void set_by_path(Node& values, std::string_view path, const Node& value) {
  Node* at = &values;
  while (!path.empty()) {
    std::string key;
    std::size_t end = 0;
    for (; end < path.size() && path[end] != '.' && path[end] != '['; ++end) {
      if (path[end] == '\\' && end + 1 < path.size()) ++end;
      key += path[end];
    }
    if (!key.empty()) {
      if (at->kind != Node::Kind::map) *at = Node{.kind = Node::Kind::map, .place = value.place, .entries = {}};
      auto found = std::find_if(at->entries.begin(), at->entries.end(), [&](const Node::Entry& entry) { return entry.key == key; });
      if (found == at->entries.end()) found = at->entries.insert(found, {key, value.place, Node{.place = value.place, .entries = {}}});
      at = &found->value;
    }
    path.remove_prefix(end);
    if (path.starts_with('[')) {
      const std::size_t close = std::min(path.find(']'), path.size());
      const auto index = read_whole(path.substr(1, close - 1));
      if (!index || *index < 0 || *index > 1000) return;  // Helm refuses it.
      if (at->kind != Node::Kind::list) *at = Node{.kind = Node::Kind::list, .place = value.place, .entries = {}};
      while (at->items.size() <= static_cast<std::size_t>(*index)) at->items.push_back(Node{.place = value.place, .entries = {}});
      at = &at->items[static_cast<std::size_t>(*index)];
      path.remove_prefix(std::min(close + 1, path.size()));
    }
    if (path.starts_with('.')) path.remove_prefix(1);
  }
  *at = value;
}

Result<bool> read_releases(const Node& document, const SourceFile& source, std::vector<Release>& releases, AliasBudget* aliases) {
  const OuterFile file{source, aliases};
  const std::string kind = text_at(document, {"kind"}), name = text_at(document, {"metadata", "name"});
  const Node* spec = node_at(document, {"spec"});
  const Node* items = node_at(document, {"items"});
  if (kind.ends_with("List") && items != nullptr) {
    for (const Node& item : items->items)
      if (auto read = read_releases(item, source, releases, aliases); !read) return read;
    return true;
  }
  if (kind == "Application" && spec != nullptr) return done(read_application(*spec, name, file, releases));
  if (kind == "ApplicationSet" && spec != nullptr) {
    const Node* inner = node_at(*spec, {"template", "spec"});
    return inner == nullptr ? Result<bool>(true) : done(read_application(*inner, name, file, releases));
  }
  if (kind == "HelmRelease" && spec != nullptr) return done(read_flux(*spec, name, file, releases));
  if ((kind == "HelmChart" || kind == "HelmChartConfig") && spec != nullptr) return done(read_k3s(*spec, kind, name, file, releases));
  if (kind == "Release" && spec != nullptr)
    if (const Node* parameters = node_at(*spec, {"forProvider"})) return done(read_crossplane(*parameters, name, file, releases));
  if (kind == "OCIRepository" && spec != nullptr) {  // It names the version for a HelmRelease with a chartRef.
    Release release = begin(document, kind, name);
    release.chart = text_at(*spec, {"url"});
    release.layer = Layer::under;
    for (const char* key : {"semver", "tag"}) set_version(node_at(*spec, {"ref", key}), release);
    releases.push_back(std::move(release));
    return true;
  }
  if (kind == "HelmChartInflationGenerator") return done(read_entry(document, file, releases));
  bool any = false;
  for (const char* key : {"helmCharts", "helmChartInflationGenerator", "releases"})
    if (const Node* charts = node_at(document, {key}); is_list_of_charts(charts) || (charts != nullptr && std::string_view(key) != "releases")) {
      any = true;
      for (const Node& chart : charts->items)
        if (const auto read = read_entry(chart, file, releases); !read) return fail(read.error());
    }
  return any;
}

}  // namespace nines::scenarios
