#include "scenarios/reader/catalog/chart.hpp"

#include <sstream>
#include <utility>

#include "scenarios/reader/catalog/catalog_document.hpp"

namespace nines::scenarios {
namespace {

struct ChartValueDocument {
  Written<std::string> name;
  Written<Node> value;
  Written<std::string> source;
};
struct ChartDocument {
  Written<std::string> api_version, kind;
  CatalogMetadata metadata;
  Written<std::string> brokers;
  std::vector<ChartValueDocument> values;
  Written<Node> keys;
};

// Accepts any value and keeps it as it is, because the chart defines its format.
struct Anything {
  using Value = Node;
  static bool read(const Node& node, Node& out, Context&) {
    out = node;
    return true;
  }
  static std::string schema(Definitions&) { return "{}"; }
};

}  // namespace

template <>
struct Table<ChartValueDocument> {
  static const char* name() { return "chartValue"; }
  static Fields<ChartValueDocument> fields() {
    static constexpr Field<ChartValueDocument> all[]{
        required<Anything, &ChartValueDocument::value>("default", "The value that applies if no values file sets it."),
        required<Text, &ChartValueDocument::source>("source", "Where the chart defines it."),
    };
    return all;
  }
};

template <>
struct Table<ChartDocument> {
  static const char* name() { return "chart"; }
  static Fields<ChartDocument> fields() {
    static constexpr Field<ChartDocument> all[]{
        required<Constant<CatalogVersion>, &ChartDocument::api_version>("apiVersion", "The version of this format."),
        required<Name, &ChartDocument::kind>("kind", "Chart."),
        required<Object<CatalogMetadata>, &ChartDocument::metadata>("metadata", "Name and description."),
        required<Name, &ChartDocument::brokers>("brokers", "The section of the values that holds the brokers."),
        required<Named<Object<ChartValueDocument>>, &ChartDocument::values>("values", "The defaults by key, with dots between the levels."),
        required<Anything, &ChartDocument::keys>(
            "keys", "The keys that the chart reads below each section, with spaces between them. 'top' is the top level."),
    };
    return all;
  }
};

void add_chart(const Node& root, std::vector<ChartDefaults>& charts, Context& context) {
  ChartDocument document;
  if (!Object<ChartDocument>::read(root, document, context)) return;
  ChartDefaults chart{.name = *document.metadata.name, .brokers = *document.brokers, .values = {}, .keys = {}};
  for (const auto& written : document.values) chart.values.push_back({*written.name, *written.value, *written.source});
  for (const auto& section : document.keys->entries) {
    std::vector<std::string>& names = chart.keys[section.key == "top" ? "" : section.key];
    std::istringstream words(section.value.text);
    for (std::string word; words >> word;) names.push_back(word);
  }
  charts.push_back(std::move(chart));
}

}  // namespace nines::scenarios
