#include "scenarios/import/helm/chart_values.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "scenarios/import/documents.hpp"
#include "scenarios/import/kubernetes/lists.hpp"
#include "scenarios/import/helm/resources.hpp"
#include "scenarios/import/kubernetes/selector.hpp"
#include "scenarios/text/table.hpp"
#include "scenarios/text/encoding.hpp"

namespace nines::scenarios {
namespace {

constexpr int most_levels = 8;  // How deep the chart's values may lie in a file.
constexpr std::size_t most_documents = 10'000;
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
                  "this is an application.yaml of a broker or a client, not a file of Helm values; the chart takes such a text as "
                  "'orchestration.configuration'");
    const std::size_t dot = entry.key.find('.');
    if (dot != std::string::npos && is_own_section(std::string_view(entry.key).substr(0, dot)))
      return fail(entry.place, "the key '" + first_word(entry.key) + "' has no effect: in a file of values, each part is a level of its own, as in '" +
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
      release.warnings.push_back({release.place, "these are taken for the values of an umbrella chart: Camunda's chart gets only " + release.name +
                                                     " and 'global', and not the other sections at the top"});
  }
}

// Appends the part of a release that the chart receives, if there is one.
void add_the_charts(Release& release, const SourceFile& file, const Catalogs& catalogs, AliasBudget* aliases, std::vector<Release>& out) {
  if (is_camundas_chart(release.chart) || has_own_section(release.values)) {
    if (!is_camundas_chart(release.chart)) release.version = {};  // The version of another chart, which has this one inside.
    out.push_back(std::move(release));
    return;
  }
  Search search(file, catalogs, aliases);
  search.below(release.values, {}, {}, 0);
  for (Found& found : search.take()) {
    Release part = release;
    part.values = std::move(found.values);
    part.name += ", '" + shown_name(found.path) + '\'';
    part.version = {};
    out.push_back(std::move(part));
  }
}

struct YamlDocument {
  SourceFile file;
  int lines_before = 0;
};

// The YAML documents of a file, without empty ones.
std::vector<YamlDocument> documents_of(const SourceFile& file) {
  std::vector<YamlDocument> documents;
  std::string_view rest = file.text;
  std::string text;
  int line_number = 0, first_line = 0;
  bool has_content = false;
  const auto finish = [&] {
    if (has_content) documents.push_back({{file.name, text}, first_line});
    text.clear();
    first_line = line_number;
    has_content = false;
  };
  while (!rest.empty()) {
    const std::size_t end = std::min(rest.find('\n'), rest.size() - 1) + 1;
    const std::string_view line = rest.substr(0, end);
    rest.remove_prefix(end);
    const bool begins = line.starts_with("---") && (line.size() == 3 || std::string_view(" \t\r\n").find(line[3]) != std::string_view::npos);
    if (begins) finish();
    const std::size_t first = line.find_first_not_of(" \t\r\n", begins ? 3 : 0);
    if (first != std::string_view::npos && line[first] != '#' && !line.starts_with("...") && !line.starts_with('%')) has_content = true;
    text += line;
    ++line_number;
  }
  finish();
  if (documents.empty()) documents.push_back({file, 0});
  return documents;
}

// `helm get` prints a title above the values. `helm get all` also prints other parts, which this function removes. The lines keep their numbers.
SourceFile without_titles(const SourceFile& file) {
  if (file.text.find("SUPPLIED VALUES:") == std::string::npos && file.text.find("COMPUTED VALUES:") == std::string::npos) return file;
  SourceFile out{file.name, {}};
  std::string_view rest = file.text;
  bool is_kept = true;
  std::size_t no_values = std::string::npos;  // Where `out` has the "{}" that stands for them.
  while (!rest.empty()) {
    const std::size_t end = std::min(rest.find('\n'), rest.size() - 1) + 1;
    std::string_view line = rest.substr(0, end);
    rest.remove_prefix(end);
    const std::string_view word = line.substr(0, line.find_last_not_of(" \r\n") + 1);
    if (word == "USER-SUPPLIED VALUES:" || word == "COMPUTED VALUES:") {
      out.text.assign(static_cast<std::size_t>(std::count(out.text.begin(), out.text.end(), '\n')), '\n');
      no_values = out.text.size();
      out.text += "{}\n";  // Replaced by the values below, if there are any.
      is_kept = true;
      continue;
    }
    if (word == "HOOKS:" || word == "MANIFEST:") is_kept = false;
    if (is_kept && !word.empty() && word != "null" && word != "{}") {
      if (no_values != std::string::npos) out.text.erase(std::exchange(no_values, std::string::npos), 2);
      out.text += line;
    } else {
      out.text += '\n';
    }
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
  AliasBudget own;
  if (aliases == nullptr) aliases = &own;
  const SourceFile file = without_titles({source.name, as_utf8(source.text)});
  std::vector<Release> releases, named;
  Errors errors;
  Node first;
  const std::vector<YamlDocument> documents = documents_of(file);
  if (documents.size() > most_documents) return fail(Place{file.name, 0, 0}, "more than 10,000 YAML documents; a file of values has one");
  if (documents.size() > 1)
    if (auto counted = check_value_count(file.name, file.text); !counted) return fail(std::move(counted.error()));
  for (const YamlDocument& document : documents) {
    auto root = read_values(document.file, aliases);
    if (!root) {
      for (Error& error : root.error()) {
        if (error.place.line > 0) error.place.line += document.lines_before;
        errors.push_back(error);
      }
      if (aliases->is_exceeded()) break;
      continue;
    }
    move_places(*root, document.lines_before, 0);
    if (first.kind == Node::Kind::missing) first = *root;
    const auto is_known = read_releases(*root, file, named, aliases);
    if (!is_known) {
      errors.insert(errors.end(), is_known.error().begin(), is_known.error().end());
      if (aliases->is_exceeded()) break;
      continue;
    }
    if (!*is_known) read_plain(*root, file, catalogs, aliases, releases);
  }
  if (!errors.empty()) return fail(std::move(errors));
  for (Release& release : named) add_the_charts(release, file, catalogs, aliases, releases);
  if (std::none_of(releases.begin(), releases.end(),
                   [](const Release& release) { return release.layer == Layer::whole || !release.values.entries.empty(); }))
    releases.clear();
  if (releases.empty() && !named.empty())
    return fail(named.front().place,
                "nothing here belongs to Camunda's chart: " + places_of(named) + (named.size() == 1 ? " sets" : " set") + " no values of it");
  if (releases.empty()) return nothing_found(first);
  std::vector<Release> whole;
  std::copy_if(releases.begin(), releases.end(), std::back_inserter(whole), [](const Release& release) { return release.layer == Layer::whole; });
  if (whole.size() > 1)
    return fail(whole[1].place,
                "the file has values for several releases of the chart: " + places_of(whole) + "; write those of one release to a file of its own");

  ChartValues out;
  const bool has_layers = std::any_of(releases.begin(), releases.end(),
                                      [](const Release& release) { return release.layer == Layer::under && !release.values.entries.empty(); });
  std::stable_sort(releases.begin(), releases.end(), [](const Release& a, const Release& b) { return a.layer < b.layer; });
  for (Release& release : releases) {
    lay_over(out.values, release.values);
    if (!release.version.value.empty()) out.version = release.version;
    out.warnings.insert(out.warnings.end(), release.warnings.begin(), release.warnings.end());
    if (!has_layers) out.warnings.insert(out.warnings.end(), release.other_resources.begin(), release.other_resources.end());
  }
  return out;
}

}  // namespace nines::scenarios
