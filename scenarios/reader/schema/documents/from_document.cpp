#include "scenarios/reader/schema/documents/from_document.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "scenarios/reader/schema/resolve/resolve.hpp"

namespace nines::scenarios {
namespace {

constexpr std::size_t most_from_files = 100;

// The scenario's reader checks the value, after it has become `cluster.load`.
struct RateOrLoad {
  using Value = std::string;
  static bool read(const Node& node, std::string& out, Context& context) {
    out = node.written();
    return node.kind != Node::Kind::list || context.error(node.place, "expected a rate such as 100/s, or a map with the keys of cluster.load");
  }
  static std::string schema(Definitions&) { return called(types_schema({"string", "object"}), "a rate, or the keys of 'cluster.load'"); }
};

// YAML takes 8.10 for a number, but the text is what counts.
struct ReleaseText {
  using Value = std::string;
  static bool read(const Node& node, std::string& out, Context& context) {
    out = node.text;
    return check_scalar(node, "a release such as 8.9", context);
  }
  static std::string schema(Definitions&) { return called(types_schema({"string", "number"}), "a release"); }
};

// Adds the typed values of these keys. apply_settings() would treat `region`, `machine` and `load` as short names for other paths.
void take_settings(Node& keys, const std::vector<Setting>& settings, Context& context) {
  for (const Setting& setting : settings) {
    if (!is_import_key(setting.path)) continue;
    const bool is_list = setting.path == "region" && setting.value.find(',') != std::string::npos && !setting.value.starts_with('[');
    const Place place = setting.place.line > 0 ? setting.place : Place{fmt::format("--set {}={:.200}", setting.path, setting.value), 0, 0};
    auto value = value_of({is_list ? '[' + setting.value + ']' : setting.value, place});
    std::erase_if(keys.entries, [&](const Node::Entry& entry) { return entry.key == setting.path; });
    if (value)
      keys.entries.push_back({setting.path, place, std::move(*value)});
    else
      context.error(place, "the value is empty or not valid YAML");
  }
}

// Without `from`, the scenario's reader would only list the sections that the files were to fill.
bool is_misspelt_from(const Node::Entry& entry) { return entry.key == "form" || entry.key == "From" || entry.key == "files"; }

}  // namespace

template <>
struct Table<FromDocument> {
  static const char* name() { return "from"; }
  static Fields<FromDocument> fields() {
    using D = FromDocument;
    static constexpr Field<D> all[]{
        required<List<Sited<Text>, 1, Single::allowed>, &D::files>(
            "from", "The files that describe the deployment, relative to the scenario. Later files override earlier ones."),
        optional_field<List<Sited<Name>, 1, Single::allowed>, &D::regions>("region", "The name of the region, or of each region."),
        optional_field<Name, &D::machine>("machine", "The machine type of the brokers' nodes."),
        optional_field<RateOrLoad, &D::load>("load", "The load that clients put on the cluster. Default: 10/s, with a warning."),
        optional_field<Integer<1, 26>, &D::zones>("zones", "The number of zones in each region. Default: 3."),
        optional_field<Integer<1, 10'000>, &D::nodes>("nodes",
                                                      "The number of nodes for brokers, in all zones together. Default: two for each broker."),
        optional_field<ReleaseText, &D::chart_version>("chartVersion", "The release of Camunda or of its chart whose defaults apply to Helm values."),
    };
    return all;
  }
};

bool is_from_key(std::string_view key) {
  const Fields<FromDocument> all = Table<FromDocument>::fields();
  return std::any_of(all.begin(), all.end(), [&](const AnyField& field) { return key == field.name; });
}

bool is_import_key(std::string_view key) { return key != "load" && is_from_key(key); }

Result<std::optional<FromDocument>> read_from_document(const SourceFile& scenario, const std::vector<Setting>& settings) {
  auto keys = parse_yaml(scenario.text, scenario.name);
  if (!keys) return std::nullopt;
  if (keys->find("from") == nullptr) {
    const auto typo = std::find_if(keys->entries.begin(), keys->entries.end(), is_misspelt_from);
    if (typo == keys->entries.end() || keys->find("topology") != nullptr) return std::nullopt;
    return fail(typo->place, "unknown key '" + typo->key + "'; did you mean 'from'?");
  }
  std::erase_if(keys->entries, [](const Node::Entry& entry) { return !is_from_key(entry.key); });
  Context context;
  take_settings(*keys, settings, context);
  FromDocument document;
  if (context.error_count() == 0) read_fields(*keys, Table<FromDocument>::fields(), document, context);
  if (document.files.size() > most_from_files)
    context.error(document.files[most_from_files].place, fmt::format("'from' accepts at most {} files", most_from_files));
  if (context.error_count() > 0) return fail(context.finish());
  return document;
}

std::string from_schema(Definitions& definitions) { return Object<FromDocument>::schema(definitions); }

}  // namespace nines::scenarios
