#include "scenarios/reader/catalog/catalogs.hpp"

#include <algorithm>
#include <set>

#include "scenarios/reader/catalog/catalog_kinds.hpp"
#include "scenarios/reader/catalog/catalog_tables.hpp"
#include "scenarios/reader/catalog/chart.hpp"
#include "scenarios/reader/catalog/client_document.hpp"
#include "scenarios/reader/catalog/mode_document.hpp"
#include "scenarios/reader/catalog/prices_document.hpp"
#include "scenarios/reader/catalog/product.hpp"
#include "scenarios/reader/catalog/profile_bases.hpp"
#include "scenarios/reader/catalog/services_document.hpp"

namespace nines::scenarios {

namespace {

struct FaultsDocument {
  Written<std::string> api_version, kind;
  CatalogMetadata metadata;
  std::vector<ModeDocument> faults;
};

}  // namespace

const char* Table<CatalogMetadata>::name() { return "catalogMetadata"; }

Fields<CatalogMetadata> Table<CatalogMetadata>::fields() {
  static constexpr Field<CatalogMetadata> all[]{
      required<Name, &CatalogMetadata::name>("name", "The name by which scenarios refer to it."),
      optional_field<Text, &CatalogMetadata::description>("description", "A short description."),
      optional_field<List<Sited<Name>>, &CatalogMetadata::aliases>("aliases", "Alternative names."),
  };
  return all;
}

template <>
struct Table<FaultsDocument> {
  static const char* name() { return "faultsCatalog"; }
  static Fields<FaultsDocument> fields() {
    using D = FaultsDocument;
    static constexpr Field<D> all[]{
        required<Constant<CatalogVersion>, &D::api_version>("apiVersion", "The version of this format."),
        required<Name, &D::kind>("kind", "Faults."),
        required<Object<CatalogMetadata>, &D::metadata>("metadata", "Name and description."),
        required<Named<Object<ModeDocument>>, &D::faults>("faults", "Failure modes by name."),
    };
    return all;
  }
};

namespace {

void add_faults(const Node& root, Catalogs& catalogs, Context& context) {
  FaultsDocument document;
  if (!Object<FaultsDocument>::read(root, document, context)) return;
  FaultCatalog catalog{.name = *document.metadata.name, .modes = {}};
  for (const auto& written : document.faults) {
    if (!check_new_mode(written, written.name.place, context)) continue;
    if (!written.source.given)
      context.error(written.name.place, "'" + *written.name + "' has no source. Write 'source: assumption' if nobody has measured it");
    failure::Mode mode = new_mode(*written.name);
    if (!apply(written, mode, context)) continue;
    if (!written.evidence.given) mode.evidence = failure::Evidence::assumed;
    if (!written.evidence.given && !written.duration_evidence.given) mode.is_duration_assumed = true;
    catalog.modes.push_back(std::move(mode));
  }
  catalogs.faults.push_back(std::move(catalog));
}

void add_services(const Node& root, Catalogs& catalogs, Context& context) {
  ServicesDocument document;
  if (Object<ServicesDocument>::read(root, document, context)) catalogs.services.push_back(to_services(document, context));
}

void add_prices(const Node& root, Catalogs& catalogs, Context& context) {
  PricesDocument document;
  auto book = std::make_shared<cost::PriceBook>();
  if (Object<PricesDocument>::read(root, document, context) && to_book(document, *book, context)) catalogs.prices.push_back(std::move(book));
}

void add_file(Result<Node> root, const SourceFile& file, const ProfileBases& bases, Catalogs& catalogs, Context& context) {
  if (!root) {
    for (const auto& error : root.error()) context.error(error.place, error.what);
    return;
  }
  const Node* kind = root->find("kind");
  const std::string name = kind == nullptr ? "" : kind->text;
  if (name == "Profile") return add_profile(std::move(*root), file, bases, catalogs, context);
  if (name == "Distances") return add_distances(*root, catalogs, context);
  if (name == "Disks") return add_disks(*root, catalogs, context);
  if (name == "Machines") return add_machines(*root, catalogs, context);
  if (name == "Faults") return add_faults(*root, catalogs, context);
  if (name == "Prices") return add_prices(*root, catalogs, context);
  if (name == "Services") return add_services(*root, catalogs, context);
  if (name == "Chart") return add_chart(*root, catalogs.charts, context);
  if (name == "Client") return add_client_library(*root, catalogs, context);
  if (name == "Changes") return;  // Only the gate reads it, when it needs it.
  const std::vector<std::string> known{"Profile", "Distances", "Disks", "Machines", "Faults", "Prices", "Services", "Chart", "Client"};
  context.error(kind == nullptr ? root->place : kind->place, "'" + name.substr(0, 60) + "' is not a known kind of catalogue" + did_you_mean(name, known, context));
}

// Reports entries with the same name. The order of the files would decide which one is used.
template <class Entries, class NameOf>
void check_unique(const Entries& entries, const char* what, NameOf name_of, Context& context) {
  std::set<std::string> seen;
  for (const auto& entry : entries)
    for (const auto& name : name_of(entry))
      if (!seen.insert(name).second) context.error(Place{}, std::string("two ") + what + " are called '" + name + "'");
}

Result<Catalogs> finished_catalogs(Catalogs catalogs, Context& context) {
  using Names = std::vector<std::string>;
  check_unique(
      catalogs.profiles, "profiles",
      [](const ProfileEntry& entry) {
        Names names = entry.aliases;
        names.push_back(entry.profile.name);
        return names;
      },
      context);
  check_unique(
      catalogs.distances, "distance catalogues", [](const Distances& entry) { return Names{entry.name}; }, context);
  check_unique(
      catalogs.faults, "failure catalogues", [](const FaultCatalog& entry) { return Names{entry.name}; }, context);
  check_unique(
      catalogs.disks, "disk types", [](const DiskType& entry) { return Names{entry.name}; }, context);
  check_unique(
      catalogs.prices, "price catalogues", [](const auto& book) { return Names{book->name}; }, context);
  check_unique(
      catalogs.machines, "machine types", [](const MachineType& entry) { return Names{entry.name}; }, context);
  check_unique(
      catalogs.charts, "charts", [](const ChartDefaults& entry) { return Names{entry.name}; }, context);
  check_unique(
      catalogs.clients, "client libraries", [](const auto& library) { return Names{library->name}; }, context);
  link_client_libraries(catalogs);
  if (context.error_count() > 0) return fail(context.finish());
  return catalogs;
}

}  // namespace

const ProfileEntry* Catalogs::profile(std::string_view name) const {
  for (const auto& entry : profiles)
    if (entry.profile.name == name || std::find(entry.aliases.begin(), entry.aliases.end(), name) != entry.aliases.end()) return &entry;
  return nullptr;
}

const ServiceCatalog* Catalogs::services_of(std::string_view profile) const {
  const ProfileEntry* entry = this->profile(profile);
  std::vector<std::string_view> names{profile};
  if (entry != nullptr) {
    names.insert(names.end(), entry->services_from.begin(), entry->services_from.end());
    names.emplace_back(product_or_default(entry->product).services_of);
  }
  for (const std::string_view name : names)
    for (const ServiceCatalog& catalog : services)
      if (std::find(catalog.profiles.begin(), catalog.profiles.end(), name) != catalog.profiles.end()) return &catalog;
  return nullptr;
}

std::vector<std::string> Catalogs::price_names() const {
  std::vector<std::string> names;
  for (const auto& book : prices) names.push_back(book->name);
  return names;
}

Result<Node> parse_catalog(const SourceFile& file) { return parse_yaml(file.text, file.name); }

Result<Catalogs> read_catalogs(const std::vector<SourceFile>& files, Result<Node> (*parse)(const SourceFile&)) {
  Catalogs catalogs;
  Context context;
  for (const auto& file : files)
    if (!is_table(file)) add_file(parse(file), file, {.files = files}, catalogs, context);
  add_tables(files, catalogs, context);
  return finished_catalogs(std::move(catalogs), context);
}

Result<Catalogs> read_catalog_file(const SourceFile& file, const ProfileBases& bases) {
  Catalogs catalogs;
  Context context;
  add_file(parse_yaml(file.text, file.name), file, bases, catalogs, context);
  return finished_catalogs(std::move(catalogs), context);
}

}  // namespace nines::scenarios
