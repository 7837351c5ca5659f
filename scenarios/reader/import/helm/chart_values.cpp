#include "scenarios/reader/import/helm/chart_values.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <span>
#include <utility>

#include "scenarios/reader/import/gitops/recipe.hpp"
#include "scenarios/reader/import/helm/resources.hpp"
#include "scenarios/reader/import/kubernetes/lists.hpp"
#include "scenarios/reader/import/kubernetes/selector.hpp"
#include "scenarios/reader/text/encoding.hpp"
#include "scenarios/reader/text/table.hpp"

namespace nines::scenarios {
namespace {

constexpr int most_levels = 8;   // How deep the chart's values may lie in a file.
constexpr int most_texts = 100;  // How many texts inside of YAML are searched for them.

// Sections that only Camunda's chart has. Other charts also have 'identity', 'console', 'elasticsearch' and the like.
constexpr std::array own_sections{"orchestration", "zeebe",    "zeebeGateway",      "camundaHub",       "webModeler",
                                  "operate",       "tasklist", "executionIdentity", "identityKeycloak", "zeebe-gateway"};
// Their presence in 'zeebe' means that the file is an application.yaml of a broker or a client.
constexpr std::array settings_of_a_program{"broker", "client", "gateway"};

bool is_own_section(std::string_view key) { return std::find(own_sections.begin(), own_sections.end(), key) != own_sections.end(); }

// Whether this section is not from values, but from an application.yaml or from a file of Docker Compose, where an image is a text.
bool is_of_a_program(const Node::Entry& section) {
  const Node* image = section.value.find("image");
  return (image != nullptr && image->kind == Node::Kind::scalar && !image->text.empty()) ||
         (section.key == "zeebe" &&
          std::any_of(settings_of_a_program.begin(), settings_of_a_program.end(), [&](const char* key) { return section.value.find(key) != nullptr; }));
}

bool has_own_section(const Node& values) {
  return std::any_of(values.entries.begin(), values.entries.end(),
                     [](const Node::Entry& entry) { return is_own_section(entry.key) && !is_of_a_program(entry); });
}

// Whether one of the charts has this key in this section.
bool is_key(const Catalogs& catalogs, std::string_view section, std::string_view key) {
  return std::any_of(catalogs.charts.begin(), catalogs.charts.end(), [&](const ChartDefaults& chart) {
    const auto keys = chart.keys.find(section);
    return keys != chart.keys.end() && std::find(keys->second.begin(), keys->second.end(), key) != keys->second.end();
  });
}

bool has_known_key(const Node::Entry& section, const Catalogs& catalogs) {
  return std::any_of(section.value.entries.begin(), section.value.entries.end(),
                     [&](const Node::Entry& entry) { return is_key(catalogs, section.key, entry.key); });
}

// Whether a map without a name of its own is the values of the chart: one of its sections has keys of the chart, or it has no other sections.
bool has_keys_of_the_chart(const Node& values, const Catalogs& catalogs) {
  const auto is_certain = [&](const Node::Entry& section) {
    return is_own_section(section.key) && !is_of_a_program(section) && has_known_key(section, catalogs);
  };
  const auto is_section = [&](const Node::Entry& section) {
    return section.value.kind == Node::Kind::map && is_key(catalogs, "", section.key) && !is_of_a_program(section);
  };
  return has_own_section(values) &&
         (std::any_of(values.entries.begin(), values.entries.end(), is_certain) || std::all_of(values.entries.begin(), values.entries.end(), is_section));
}

// Deep in a file, the name of a section alone proves nothing: Grafana's values may have a dashboard `zeebe: {url: ...}`.
bool has_only_names_of_the_chart(const Node& values, const Catalogs& catalogs) {
  return !values.entries.empty() && std::all_of(values.entries.begin(), values.entries.end(), [&](const Node::Entry& section) {
    return is_own_section(section.key) && is_key(catalogs, section.key, "enabled") && !has_known_key(section, catalogs);
  });
}

// kubectl keeps a copy of a resource in its annotations. The settings of Camunda's programs have sections with the names of the chart's.
bool holds_no_values(const Node::Entry& entry) {
  const bool is_settings =
      entry.value.kind == Node::Kind::scalar && (entry.key.starts_with("application") || entry.key.starts_with("environment-config"));
  return is_settings || entry.key == "global" || entry.key == "annotations" || entry.key == "depends_on";
}

struct Found {
  Node values;
  std::string path;  // "camunda-platform"
};

// Finds the values below the keys of an umbrella chart, or of a format that is not known here.
class Search {
 public:
  Search(const SourceFile& file, const Catalogs& catalogs, AliasBudget* aliases) : file_(file), catalogs_(catalogs), aliases_(aliases) {}

  void below(const Node& node, const std::string& path, std::vector<const Node*> globals, int level) {
    if (level > most_levels) return;
    if (node.kind == Node::Kind::scalar) return in_text(node, path, level);
    for (const Node& item : node.items) inspect(item, path, globals, level);
    if (const Node* global = node.find("global"); global != nullptr) globals.push_back(global);
    for (const auto& entry : node.entries) {
      const std::string name = path.empty() ? entry.key : path + '.' + entry.key;
      if (is_camundas_chart(entry.key) && entry.value.kind == Node::Kind::map)
        add(entry.value, name, globals);
      else if (!is_own_section(entry.key) && !holds_no_values(entry) && (level == 0 || !has_only_names_of_the_chart(entry.value, catalogs_)))
        inspect(entry.value, name, globals, level);
    }
  }
  std::vector<Found> take() { return std::move(found_); }

 private:
  void inspect(const Node& node, const std::string& path, const std::vector<const Node*>& globals, int level) {
    if (node.kind == Node::Kind::map && has_keys_of_the_chart(node, catalogs_)) return add(node, path, globals);
    below(node, path, globals, level + 1);
  }
  void in_text(const Node& node, const std::string& path, int level) {
    if (node.text.find('\n') == std::string::npos || texts_ == most_texts) return;
    if (std::none_of(own_sections.begin(), own_sections.end(),
                     [&](const char* key) { return node.text.find(std::string(key) + ':') != std::string::npos; }))
      return;
    ++texts_;
    if (const auto inner = read_inner(node, file_, aliases_)) inspect(*inner, path, {}, level);
  }
  // Helm merges the parent's `global` into that of the chart below it, and the parent's values win. Other charts read the keys that this one does not
  // have.
  void add(const Node& values, const std::string& path, const std::vector<const Node*>& globals) {
    Found found{values, path};
    for (auto global = globals.rbegin(); global != globals.rend(); ++global) {
      Node above{.kind = Node::Kind::map, .place = (*global)->place, .entries = {}};
      above.entries.push_back({"global", (*global)->place, **global});
      std::erase_if(above.entries.back().value.entries, [&](const Node::Entry& entry) { return !is_key(catalogs_, "global", entry.key); });
      lay_over(found.values, above);
    }
    found_.push_back(std::move(found));
  }

  const SourceFile& file_;
  const Catalogs& catalogs_;
  AliasBudget* aliases_;
  std::vector<Found> found_;
  int texts_ = 0;
};

std::string shortened_keys(const Node& values) {
  std::string out;
  for (std::size_t i = 0; i < values.entries.size() && i < 5; ++i) {
    const Node::Entry& entry = values.entries[i];  // Between braces, the part of a value after a comma becomes a key without a value.
    out += (out.empty() ? "" : ", ") + (entry.value.kind == Node::Kind::missing ? "a key without a value" : '\'' + first_word(entry.key) + '\'');
  }
  return out + (values.entries.size() > 5 ? ", ..." : "");
}

std::string places_of(const std::vector<Release>& releases) {
  std::string out;
  for (std::size_t i = 0; i < releases.size() && i < 5; ++i)
    out += (out.empty() ? "" : ", ") + releases[i].name + " in line " + std::to_string(releases[i].place.line);
  return out + (releases.size() > 5 ? ", ..." : "");
}

// Explains why nothing in a map belongs to the chart.
tl::unexpected<Errors> nothing_found(const Node& values) {
  const std::vector<std::string> known(own_sections.begin(), own_sections.end());
  for (const auto& entry : values.entries) {
    if ((is_of_a_program(entry) && entry.value.find("image") == nullptr) || (entry.key == "camunda" && entry.value.find("cluster") != nullptr))
      return fail(entry.place,
                  "this is an application.yaml of a broker or a client, not a file of Helm values; the chart accepts such a text under "
                  "'orchestration.configuration'");
    const std::size_t dot = entry.key.find('.');
    if (dot != std::string::npos && is_own_section(std::string_view(entry.key).substr(0, dot)))
      return fail(entry.place, "the key '" + first_word(entry.key) + "' has no effect. In a values file, nest the parts of the key, as in '" +
                                   entry.key.substr(0, dot) + ": {" + first_word(entry.key.substr(dot + 1)) + ": ...}'");
    if (const std::string near = nearest(entry.key, known); !near.empty() && near != entry.key && entry.value.kind == Node::Kind::map)
      return fail(entry.place,
                  "nothing here belongs to Camunda's chart: it has no section '" + first_word(entry.key) + "'; did you mean '" + near + "'?");
  }
  return fail(values.entries.empty() ? values.place : values.entries.front().place,
              "nothing here belongs to Camunda's chart: there is only " + shortened_keys(values) +
                  "; the chart reads its brokers from 'orchestration', and up to 8.7 from 'zeebe'");
}

Release release_of(Found found) {
  Release release;
  release.place = found.values.place;
  release.name = found.path.empty() ? "the values" : '\'' + shown_name(found.path) + '\'';
  release.values = std::move(found.values);
  return release;
}

// Below an umbrella chart, the chart has the name of its key, and its pods carry that name as a label. The key may also be that of another tool.
void name_by_alias(Found& found) {
  if (found.path.empty() || is_camundas_chart(found.path) || found.values.find("nameOverride") != nullptr) return;
  const Place place = found.values.place;
  found.values.entries.push_back({"nameOverride", place, {.kind = Node::Kind::scalar, .place = place, .text = unknown_label_value, .entries = {}}});
}

// The values of one document that is not a known resource.
void read_plain(const Node& document, const SourceFile& file, const Catalogs& catalogs, AliasBudget* aliases, std::vector<Release>& releases) {
  const Node* kind = document.find("kind");
  const bool is_resource = document.find("apiVersion") != nullptr && kind != nullptr;
  const bool has_known_sections = std::all_of(document.entries.begin(), document.entries.end(), [&](const Node::Entry& entry) {
    return (is_key(catalogs, "", entry.key) && !is_of_a_program(entry)) || entry.key.starts_with("x-") || entry.key == "common" || entry.key == "tags";
  });
  const bool is_direct = !is_resource && (has_own_section(document) || has_known_sections);
  const bool has_own_keys = is_direct && has_keys_of_the_chart(document, catalogs);
  const bool names_chart = std::any_of(document.entries.begin(), document.entries.end(),
                                       [](const Node::Entry& entry) { return is_camundas_chart(entry.key) && entry.value.kind == Node::Kind::map; });
  // An umbrella chart may have sections such as 'zeebe' for its own templates. Camunda's chart does not see them.
  Search search(file, catalogs, aliases);
  if (!is_direct || names_chart || (!has_own_keys && !has_known_sections)) search.below(document, {}, {}, 0);
  std::vector<Found> found = search.take();
  const bool has_both = has_own_keys && !found.empty();
  if (is_direct && found.empty()) found.push_back({document, {}});
  for (Found& one : found) {
    if (!is_resource) name_by_alias(one);
    releases.push_back(release_of(std::move(one)));
    Release& release = releases.back();
    if (is_resource && (kind->text == "ConfigMap" || kind->text == "Secret")) release.layer = Layer::under;
    if (has_both)
      release.warnings.push_back({release.place, "these values are read as those of an umbrella chart. Camunda's chart receives only " +
                                                     release.name + " and 'global', not the other top-level sections"});
  }
}

// Appends the part of a release that the chart receives, if there is one.
void add_the_charts(const Release& release, const SourceFile& file, const Catalogs& catalogs, AliasBudget* aliases, std::vector<Release>& out) {
  if (!release.is_umbrella && (is_camundas_chart(release.chart) || has_own_section(release.values))) {
    out.push_back(release);
    if (!is_camundas_chart(release.chart)) out.back().version = {};  // The version of another chart, which has this one inside.
    return;
  }
  Search search(file, catalogs, aliases);
  search.below(release.values, {}, {}, 0);
  for (Found& found : search.take()) {
    Release part = release;
    part.values = std::move(found.values);
    part.name += ", '" + shown_name(found.path) + '\'';
    if (!release.is_umbrella) part.version = {};
    out.push_back(std::move(part));
  }
}

// If a release names Camunda's chart, the files of the other releases are not read.
Result<std::vector<Release>> releases_of(std::vector<Recipe> recipes, const std::vector<Node>& documents, Repository& repository, Configurations& configurations) {
  const auto names_chart = [](const Recipe& recipe) { return recipe.release.layer == Layer::whole && is_camundas_chart(recipe.release.chart); };
  const bool is_named = std::any_of(recipes.begin(), recipes.end(), names_chart);
  Repository no_files(std::span<const SourceFile>{});
  Configurations none({}, no_files);
  std::vector<Release> releases;
  for (Recipe& recipe : recipes) {
    const bool is_followed = !is_named || names_chart(recipe) || recipe.release.layer != Layer::whole;
    if (is_followed && recipe.is_of_helmfile) add_helmfile_state(documents, recipe);
    auto release = is_followed ? release_of(std::move(recipe), repository, configurations) : release_of(std::move(recipe), no_files, none);
    if (!release) return fail(std::move(release.error()));
    releases.push_back(std::move(*release));
  }
  return releases;
}

Errors why_no_values(const std::vector<Release>& named, const std::vector<Node>& documents) {
  if (named.empty()) return documents.empty() ? Errors() : nothing_found(documents.front()).value();
  Errors errors{{named.front().place, "nothing here belongs to Camunda's chart: " + places_of(named) + (named.size() == 1 ? " sets" : " set") +
                                          " none of its values. For another chart, import the output of 'helm template'"}};
  for (std::size_t i = 0; i < named.size() && i < 5; ++i)
    errors.insert(errors.end(), named[i].other_resources.begin(), named[i].other_resources.end());
  return errors;
}

Result<ChartValues> merged_releases(std::vector<Release> releases, ValuesHolder holder) {
  std::vector<Release> whole;
  std::copy_if(releases.begin(), releases.end(), std::back_inserter(whole), [](const Release& release) { return release.layer == Layer::whole; });
  if (whole.size() > 1)
    return fail(whole[1].place,
                "the file has values for several releases of the chart: " + places_of(whole) + ". Put the values of one release into a separate file");
  ChartValues out;
  out.holder = holder;
  std::stable_sort(releases.begin(), releases.end(), [](const Release& a, const Release& b) { return a.layer < b.layer; });
  for (const Release& release : releases) {
    lay_over(out.values, release.values);
    if (!release.version.value.empty()) out.version = release.version;
    if (!release.installed_as.value.empty()) out.installed_as = release.installed_as;
    if (!release.in.value.empty()) out.in = release.in;
    if (release.cluster) out.cluster = release.cluster;
    out.warnings.insert(out.warnings.end(), release.warnings.begin(), release.warnings.end());
    out.missing.insert(out.missing.end(), release.other_resources.begin(), release.other_resources.end());
    out.unread.insert(out.unread.end(), release.unread.begin(), release.unread.end());
    out.has_references = out.has_references || release.has_references;
  }
  return out;
}

}  // namespace

bool is_camundas_chart(std::string_view name) {
  while (name.ends_with('/')) name.remove_suffix(1);
  return name.substr(name.find_last_of('/') + 1).starts_with("camunda-platform");
}

bool is_specific_to_chart(const Node& values) { return has_own_section(values) || below(values, {"global", "multiregion"}) != nullptr; }

Result<ChartValues> find_chart_values(const SourceFile& source, const Catalogs& catalogs, AliasBudget* aliases) {
  const SourceFile file{source.name, as_utf8(source.text)};
  Repository repository({&file, 1});
  if (aliases != nullptr) repository.share(*aliases);
  repository.begin(file);
  const auto documents = read_value_documents(file, repository.aliases());
  if (!documents) return fail(documents.error());
  if (documents->empty()) return read_values(file).and_then([](const Node& empty) -> Result<ChartValues> { return nothing_found(empty); });
  auto found = find_chart_values(*documents, PlainValues::searched, catalogs, repository);
  if (found && found->holder == ValuesHolder::none) return fail(std::move(found->warnings));
  if (found) found->warnings.insert(found->warnings.end(), found->missing.begin(), found->missing.end());
  return found;
}

Result<ChartValues> find_chart_values(const std::vector<Node>& documents, PlainValues plain, const Catalogs& catalogs, Repository& repository) {
  std::vector<Recipe> recipes;
  std::vector<const Node*> others;
  Configurations configurations(documents, repository);
  for (const Node& document : documents) {
    const auto is_known = read_recipes(document, repository, configurations, recipes);
    if (!is_known) return fail(is_known.error());
    if (!*is_known && plain == PlainValues::searched) others.push_back(&document);
  }
  if (std::any_of(documents.begin(), documents.end(), is_helmfile)) others.clear();  // Its environments hold no values of the chart.
  auto named = releases_of(std::move(recipes), documents, repository, configurations);
  if (!named) return fail(std::move(named.error()));
  std::vector<Release> of_tools, releases;
  for (const Release& release : *named) add_the_charts(release, repository.file_of(release.place), catalogs, repository.aliases(), of_tools);
  const auto is_whole = [](const Release& release) { return release.layer == Layer::whole; };
  // A HelmChart already includes its HelmChartConfig.
  const auto is_config = [](const Release& release) { return release.layer == Layer::over; };
  if (std::ranges::any_of(of_tools, is_whole)) std::erase_if(of_tools, is_config);
  const bool is_flux = std::any_of(of_tools.begin(), of_tools.end(), [](const Release& release) { return release.takes_only_references; });
  for (const Node* document : others) {
    const auto is_it = [&](const Place& place) { return place.file == document->place.file && place.line == document->place.line; };
    if (std::none_of(configurations.used().begin(), configurations.used().end(), is_it))
      read_plain(*document, repository.file_of(document->place), catalogs, repository.aliases(), releases);
  }
  if (is_flux) std::erase_if(releases, [](const Release& release) { return release.layer == Layer::under; });
  const ValuesHolder holder = is_flux                                                   ? ValuesHolder::flux
                              : !std::ranges::all_of(of_tools, is_config)               ? ValuesHolder::release
                              : std::any_of(releases.begin(), releases.end(), is_whole) ? ValuesHolder::file
                                                                                        : ValuesHolder::configuration;
  std::move(of_tools.begin(), of_tools.end(), std::back_inserter(releases));
  if (std::none_of(releases.begin(), releases.end(), [&](const Release& release) { return is_whole(release) || !release.values.entries.empty(); }))
    return ChartValues{.version = {}, .warnings = why_no_values(*named, documents)};
  auto found = merged_releases(std::move(releases), holder);
  if (!found) return found;
  found->used = configurations.used();
  found->unread.insert(found->unread.end(), configurations.unread().begin(), configurations.unread().end());
  return found;
}

}  // namespace nines::scenarios
