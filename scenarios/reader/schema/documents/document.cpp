// The field tables of a scenario file. README.md says where a new key goes.
#include "scenarios/reader/schema/documents/document.hpp"

#include "scenarios/reader/schema/catalog_paths.hpp"

namespace nines::scenarios {

template <>
struct Words<Fidelity> {
  static constexpr std::pair<const char*, Fidelity> words[] = {{"sleep", Fidelity::sleep}, {"full", Fidelity::full}};
};

namespace {

struct KindScenario {
  static constexpr const char* text = "Scenario";
};

struct Seed {
  using Value = std::uint64_t;
  static bool read(const Node& node, std::uint64_t& out, Context& context) {
    std::int64_t value = 0;
    if (!read_integer(node, value, 0, INT64_MAX, context)) return false;
    out = static_cast<std::uint64_t>(value);
    return true;
  }
  static std::string schema(Definitions&) { return count_schema("integer"); }
};

struct CatalogFileText {
  using Value = std::string;
  static bool read(const Node& node, std::string& out, Context& context) {
    if (!Text::read(node, out, context)) return false;
    return is_catalog_path(out) || context.error(node.place, "expected the path of a file that ends in .yaml or .yml, such as 'ours.yaml'");
  }
  static std::string schema(Definitions&) { return called(pattern_schema("\\.ya?ml$"), "a path"); }
};

// The name of a built-in catalogue, or the path of a file.
struct CatalogText {
  using Value = std::string;
  static bool read(const Node& node, std::string& out, Context& context) {
    const bool is_path = is_catalog_path(node.text) || node.text.find('/') != std::string::npos;
    return is_path ? CatalogFileText::read(node, out, context) : Name::read(node, out, context);
  }
  static std::string schema(Definitions& definitions) { return any_of({Name::schema(definitions), CatalogFileText::schema(definitions)}); }
};

}  // namespace

Fields<MetadataDocument> Table<MetadataDocument>::fields() {
  static constexpr Field<MetadataDocument> all[]{
      required<Name, &MetadataDocument::name>("name", "The name of the scenario in the output and in result files."),
      optional_field<Text, &MetadataDocument::question>("question", "The question that the scenario answers."),
  };
  return all;
}

template <>
struct Table<CatalogsDocument> {
  static const char* name() { return "catalogs"; }
  static Fields<CatalogsDocument> fields() {
    static constexpr Field<CatalogsDocument> all[]{
        field<CatalogText, &CatalogsDocument::prices>("prices", "none", "costs are calculated only if you choose a price catalogue",
                                                      "The price catalogue, or 'none'."),
        field<CatalogText, &CatalogsDocument::distances>("distances", "aws", "the provider with the most published round-trip times",
                                                         "The catalogue of round-trip times between regions and zones."),
        field<CatalogText, &CatalogsDocument::faults>("faults", "public-cloud", "most clusters run in a public cloud",
                                                      "The catalogue of failure modes, or 'none'."),
        optional_field<List<CatalogFileText, 0, Single::allowed>, &CatalogsDocument::files>(
            "files", "Your own catalogues of machines, disks, profiles and services."),
    };
    return all;
  }
};

template <>
struct Table<SimulationDocument> {
  static const char* name() { return "simulation"; }
  static Fields<SimulationDocument> fields() {
    static constexpr Field<SimulationDocument> all[]{
        field<Real<1, 200'000>, &SimulationDocument::years>(
            "years", "1", "availability is given per year",
            "The number of years that one replication simulates. A replication is one independent repetition of the simulation."),
        field<Integer<1, 10'000'000>, &SimulationDocument::replications>(
            "replications", "1000", "a fault that happens once in 10 years then occurs about 100 times",
            "How many times the simulation is repeated, each time with different random faults."),
        field<Enum<Fidelity>, &SimulationDocument::fidelity>(
            "fidelity", "sleep", "same results as full, in less time",
            "'sleep' skips the time in which nothing changes in a Raft group. 'full' simulates every heartbeat. Both give the same results."),
        field<Seed, &SimulationDocument::seed>("seed", "1", "an arbitrary choice",
                                               "The seed of all random numbers. The same seed gives the same result."),
    };
    return all;
  }
};

template <>
struct Table<Document> {
  static const char* name() { return "scenario"; }
  static Fields<Document> fields() {
    static constexpr Field<Document> all[]{
        required<Constant<ApiVersion>, &Document::api_version>("apiVersion", "The version of the file format."),
        required<Constant<KindScenario>, &Document::kind>("kind", "The kind of the file."),
        required<Object<MetadataDocument>, &Document::metadata>("metadata",
                                                                "A name for the output and, optionally, the question that this file answers."),
        field<Object<CatalogsDocument>, &Document::catalogs>("catalogs", "{}", "", "The catalogues of prices, distances and failure modes."),
        required<Object<TopologyDocument>, &Document::topology>("topology", "The regions, zones and machines."),
        optional_field<Object<ClusterDocument>, &Document::cluster>("cluster", "The cluster to evaluate. Set either 'cluster' or 'clusters'."),
        optional_field<Named<Object<ClusterDocument>>, &Document::clusters>("clusters", "Several clusters, each under its own name."),
        optional_field<Object<ManagementDocument>, &Document::management>(
            "management", "The cluster that runs the management tools, such as Console and Web Modeler."),
        optional_field<Object<OperationsDocument>, &Document::operations>("operations",
                                                                          "On-call hours, the platform, backups and failover procedures."),
        field<Object<CostsDocument>, &Document::costs>("costs", "{}", "", "Cost items that cannot be derived from the rest of the scenario."),
        optional_field<FaultsText, &Document::faults>("faults", "Failure modes that you add, change or switch off, each under its name."),
        optional_field<List<ScriptText>, &Document::script>("script", "Faults and membership changes that occur in every run at given times."),
        field<Object<SimulationDocument>, &Document::simulation>("simulation", "{}", "",
                                                                 "The length of the simulation, the number of repetitions and the random seed."),
        optional_field<Named<IncidentText>, &Document::incidents>("incidents", "Incidents for 'nines incident', by name."),
        optional_field<List<Sited<Text>, 1, Single::allowed>, &Document::expect>(
            "expect", "The targets that the design must meet, such as 'uptime.all >= 99.95%'."),
        optional_field<Object<SweepDocument>, &Document::sweep>("sweep", "The values that 'nines sweep' varies."),
        optional_field<List<Sited<Text>, 0>, &Document::unread>(
            "unread",
            "Settings in your deployment files that the import did not read, although they may affect the results. They leave the "
            "verdict undecided."),
        optional_field<List<Sited<Text>, 0>, &Document::confirmed>(
            "confirmed", "The names of unread settings that you have checked, as the verdict prints them. They no longer affect the verdict."),
    };
    return all;
  }
};

bool is_section(std::string_view key) {
  const Fields<Document> all = Table<Document>::fields();
  return std::any_of(all.begin(), all.end(), [&](const AnyField& field) { return key == field.name; });
}

bool read_document(const Node& root, Document& out, Context& context) { return Object<Document>::read(root, out, context); }

std::string document_schema(Definitions& definitions) { return Object<Document>::schema(definitions); }

}  // namespace nines::scenarios
