#include "scenarios/reader/catalog/catalog_tables.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "models/base/decimal.hpp"
#include "scenarios/reader/text/csv.hpp"

namespace nines::scenarios {

namespace {

using cost::PriceBook;

// Reads the fields of a table by the names of its columns.
class TableReader {
 public:
  TableReader(const CsvTable& csv, Context& context) : csv_(csv), context_(context) {}

  // Finds the columns with these names. text() and number() then take a column's position in `names`. Returns false, after an error, if one is
  // missing.
  bool find(const std::vector<std::string_view>& names) {
    for (const std::string_view name : names) {
      const auto found = std::find(csv_.names.begin(), csv_.names.end(), name);
      if (found == csv_.names.end()) return context_.error(Place{csv_.file, 1, 1}, "the column '" + std::string(name) + "' is missing");
      columns_.push_back(static_cast<std::size_t>(found - csv_.names.begin()));
    }
    return true;
  }

  bool has(std::string_view name) const { return std::find(csv_.names.begin(), csv_.names.end(), name) != csv_.names.end(); }

  // The text in a column that may be missing; then it is empty.
  std::string optional_text(const CsvRecord& record, std::string_view name) const {
    const auto column = static_cast<std::size_t>(std::find(csv_.names.begin(), csv_.names.end(), name) - csv_.names.begin());
    return column == csv_.names.size() ? std::string() : record.fields[column];
  }

  // The number in a column that may be missing or empty; then 0.
  double optional_number(const CsvRecord& record, std::string_view name) {
    const auto column = static_cast<std::size_t>(std::find(csv_.names.begin(), csv_.names.end(), name) - csv_.names.begin());
    if (column == csv_.names.size() || record.fields[column].empty()) return 0;
    const double value = number_in(record, record.fields[column]);
    if (!(value > 0)) error(record, "'" + std::string(name) + "' must be above 0, or empty");
    return value;
  }

  const std::vector<CsvRecord>& records() const { return csv_.records; }
  const std::string& text(const CsvRecord& record, std::size_t column) const { return record.fields[columns_[column]]; }

  double number(const CsvRecord& record, std::size_t column) { return number_in(record, text(record, column)); }

  std::int64_t money(const CsvRecord& record, const std::string& cell) {
    const auto micros = cost::read_millionths(cell);
    if (!micros || *micros < 0) error(record, "'" + cell.substr(0, 80) + "' is not a price");
    return micros.value_or(0);
  }

  void error(const CsvRecord& record, std::string what) { context_.error(Place{csv_.file, record.line, 1}, std::move(what)); }

 private:
  double number_in(const CsvRecord& record, const std::string& cell) {
    const auto value = parse_double(cell);
    if (!value) error(record, "'" + cell.substr(0, 80) + "' is not a number");
    return value.value_or(0);
  }

  const CsvTable& csv_;
  Context& context_;
  std::vector<std::size_t> columns_;
};

struct SourceLine {
  std::string cloud;
  cost::Source source;
};

// The speeds of each family of processors, and their source. The other members are empty.
using ProcessorTable = std::map<std::string, MachineType>;

MachineType speeds_in(TableReader& table, const CsvRecord& record, std::size_t speed_column) {
  return {.name = {},
          .speed = table.number(record, speed_column),
          .source = {},
          .thread_speed = table.optional_number(record, "thread_speed"),
          .speed_high = table.optional_number(record, "speed_high"),
          .thread_speed_high = table.optional_number(record, "thread_speed_high"),
          .threads_per_core = static_cast<int>(std::clamp(table.optional_number(record, "threads_per_core"), 0.0, 8.0))};
}

ProcessorTable processors_of(TableReader table) {
  ProcessorTable processors;
  if (!table.find({"processor", "speed", "source"})) return processors;
  for (const CsvRecord& record : table.records())
    (processors[table.text(record, 0)] = speeds_in(table, record, 1)).source = table.text(record, 2) + "; ";
  return processors;
}

// A table names the processor of each type, or has the speeds itself.
void add_machines(TableReader table, const ProcessorTable& processors, std::vector<MachineType>& machines, PriceBook& book) {
  const bool has_speeds = table.has("speed") || !table.has("processor");
  if (!table.find({"type", "older_name", "family", "cores", "memory_gib", has_speeds ? "speed" : "processor", "network_gbit_s", "source"})) return;
  for (const CsvRecord& record : table.records()) {
    const auto processor = processors.find(table.text(record, 5));
    if (!has_speeds && processor == processors.end()) {
      table.error(record, "machines/processors.csv has no processor '" + table.text(record, 5).substr(0, 80) + "'");
      continue;
    }
    MachineType& type = machines.emplace_back(has_speeds ? speeds_in(table, record, 5) : processor->second);
    type.name = table.text(record, 0);
    type.older_name = table.text(record, 1);
    type.family = table.text(record, 2);
    type.cores = static_cast<int>(table.number(record, 3));
    type.memory_bytes = static_cast<std::int64_t>(table.number(record, 4) * 0x1p30);
    type.network_bytes_per_s = table.number(record, 6) * 1e9 / 8;
    type.source += table.text(record, 7);
    type.sustained_share = table.optional_number(record, "sustained_share");
    if (type.sustained_share > 1) table.error(record, "'sustained_share' must be at most 1");
    type.disk_iops = table.optional_number(record, "disk_iops");
    type.disk_bytes_per_s = table.optional_number(record, "disk_mb_s") * 1e6;
    if (!type.older_name.empty()) book.older_names.push_back({type.older_name, type.name});
  }
}

void add_regions(TableReader table, PriceBook& book) {
  if (!table.find({"region", "continent", "latitude", "longitude", "zones", "source"})) return;
  for (const CsvRecord& record : table.records()) {
    cost::Region region{.name = table.text(record, 0),
                        .continent = table.text(record, 1),
                        .latitude = table.number(record, 2),
                        .longitude = table.number(record, 3),
                        .source = table.text(record, 5),
                        .city = table.optional_text(record, "city"),
                        .country = table.optional_text(record, "country")};
    const std::string& zones = table.text(record, 4);
    for (std::size_t at = 0; at < zones.size();) {
      const std::size_t end = std::min(zones.find(' ', at), zones.size());
      region.zones.push_back(zones.substr(at, end - at));
      at = end + 1;
    }
    book.regions.push_back(std::move(region));
  }
}

// Reads a table of prices. Each line says what is sold, its name, its unit or part, and its price in each region. A price in the column "all" applies
// to every region.
class PriceTable {
 public:
  PriceTable(const CsvTable& csv, Context& context, const std::vector<SourceLine>& sources, const std::vector<MachineType>& machines, PriceBook& book)
      : csv_(csv), table_(csv, context), sources_(sources), book_(book), by_hand_(book.machines.size()) {
    for (const MachineType& machine : machines) machines_.emplace(machine.name, &machine);
  }

  void read() {
    if (!table_.find({"what", "name", "of", "off", "source"})) return;
    for (const CsvRecord& record : csv_.records) {
      const std::string& what = table_.text(record, 0);
      const std::string& name = table_.text(record, 1);
      const std::string& of = table_.text(record, 2);
      source_ = source_of(record);
      if (what == "machine")
        machine(record, name, of);
      else if (what == "disk")
        disk(record, name, of);
      else if (what == "service")
        each(record, [&](const std::string& region, std::int64_t micros) {
          book_.services.push_back({name, region, unit_of(record, of), {micros, source_}});
        });
      else if (what == "transfer")
        transfer(record, name, unit_of(record, of));
      else
        table_.error(record, "'" + what.substr(0, 80) + "' must be machine, disk, service or transfer");
    }
  }

 private:
  template <class Use>
  void each(const CsvRecord& record, Use use) {
    static const std::string everywhere;
    constexpr std::size_t first_region = 5;
    for (std::size_t i = first_region; i < record.fields.size(); ++i)
      if (!record.fields[i].empty()) use(csv_.names[i] == "all" ? everywhere : csv_.names[i], table_.money(record, record.fields[i]));
  }

  // The index of the record's source in the price book. A source is added to the book when a record first refers to it.
  std::size_t source_of(const CsvRecord& record) {
    const std::string& key = table_.text(record, 4);
    const auto known = std::find_if(book_.sources.begin(), book_.sources.end(), [&](const cost::Source& one) { return one.key == key; });
    if (known != book_.sources.end()) return static_cast<std::size_t>(known - book_.sources.begin());
    const auto line =
        std::find_if(sources_.begin(), sources_.end(), [&](const SourceLine& one) { return one.cloud == book_.name && one.source.key == key; });
    if (line == sources_.end()) {
      table_.error(record, "no line of sources.csv has the key '" + key.substr(0, 80) + "' for " + book_.name);
      return 0;
    }
    book_.sources.push_back(line->source);
    return book_.sources.size() - 1;
  }

  cost::Unit unit_of(const CsvRecord& record, const std::string& word) {
    if (word == "hour") return cost::Unit::hour;
    if (word == "GiB") return cost::Unit::gib;
    if (word != "GB") table_.error(record, "'" + word.substr(0, 80) + "' must be hour, GB or GiB");
    return cost::Unit::gb;
  }

  void machine(const CsvRecord& record, const std::string& name, const std::string& purchase) {
    const auto type = machines_.find(name);
    if (type == machines_.end()) return table_.error(record, "no machine type is called '" + name.substr(0, 80) + "'");
    const std::string& off = table_.text(record, 3);
    cost::MachinePrice row{.type = name,
                           .family = type->second->family,
                           .vcpus = type->second->cores,
                           .purchase = purchase == "spot" ? cost::Purchase::spot : cost::Purchase::on_demand,
                           .whole_month = {off.empty() ? 0 : table_.money(record, off) / 100}};
    const auto is_same = [&](const cost::MachinePrice& other) {
      return other.type == name && other.region == row.region && other.purchase == row.purchase;
    };
    each(record, [&](const std::string& region, std::int64_t micros) {
      row.region = region;
      row.price = {micros, source_};
      const auto end = book_.machines.begin() + static_cast<std::ptrdiff_t>(by_hand_);
      if (std::find_if(book_.machines.begin(), end, is_same) == end) book_.machines.push_back(row);
    });
  }

  // Adds one part of a disk type's price: "GiBMonth", "iops above 3000", "MBps above 125", or the price of a disk of one size, "64Gi". Only the YAML
  // file may say which speed a type includes and what more speed costs; this then applies to every region.
  void disk(const CsvRecord& record, const std::string& name, const std::string& part) {
    const std::size_t number = part.find_first_of("0123456789");
    const std::int64_t count = number == std::string::npos ? 0 : std::atoll(part.c_str() + number);
    each(record, [&](const std::string& region, std::int64_t micros) {
      cost::DiskPrice& row = disk_in(name, region);
      if (part == "GiBMonth") {
        row.per_gib_month = micros;
        row.source = source_;
      } else if (part.starts_with("iops above ")) {
        row.iops_included = count;
        row.per_iops_month = micros;
      } else if (part.starts_with("MBps above ")) {
        row.mbps_included = count;
        row.per_mbps_month = micros;
      } else if (count > 0 && part.ends_with("Gi")) {
        row.tiers.push_back({count, micros, source_});
        row.source = source_;
      } else {
        table_.error(record, "'" + part.substr(0, 80) + "' is not a known part of a disk's price");
      }
    });
  }

  cost::DiskPrice& disk_in(const std::string& name, const std::string& region) {
    const auto [at, is_new] = disks_.emplace(std::pair(name, region), book_.disks.size());
    if (!is_new) return book_.disks[at->second];
    const auto like = std::find_if(book_.disks.begin(), book_.disks.end(), [&](const cost::DiskPrice& one) { return one.type == name; });
    cost::DiskPrice row = like == book_.disks.end() ? cost::DiskPrice{.type = name} : *like;
    row.region = region;
    row.tiers.clear();
    return book_.disks.emplace_back(std::move(row));
  }

  // Names of traffic are "internet", "cross-region" or, to one continent only, "cross-region to europe".
  void transfer(const CsvRecord& record, const std::string& name, cost::Unit per) {
    constexpr std::string_view to = " to ";
    const std::size_t end = std::min(name.find(to), name.size());
    cost::TransferPrice row{.source = source_, .to_continent = end == name.size() ? std::string() : name.substr(end + to.size()), .per = per};
    bool is_known = false;
    for (const cost::Scope scope : {cost::Scope::cross_zone, cost::Scope::cross_region, cost::Scope::internet}) {
      if (name.substr(0, end) != cost::name(scope)) continue;
      row.scope = scope;
      is_known = true;
    }
    if (!is_known) return table_.error(record, "'" + name.substr(0, 80) + "' is not a known kind of traffic");
    each(record, [&](const std::string& region, std::int64_t micros) {
      row.from = region;
      row.per_gb_out = micros;
      book_.transfers.push_back(row);
    });
  }

  const CsvTable& csv_;
  TableReader table_;
  const std::vector<SourceLine>& sources_;
  std::map<std::string_view, const MachineType*> machines_;
  PriceBook& book_;
  const std::size_t by_hand_;  // Number of machine prices from the YAML file. They take precedence.
  std::map<std::pair<std::string, std::string>, std::size_t> disks_;
  std::size_t source_ = 0;
};

std::vector<SourceLine> sources_of(TableReader table) {
  std::vector<SourceLine> sources;
  if (!table.find({"cloud", "key", "confidence", "date", "title"})) return sources;
  for (const CsvRecord& record : table.records()) {
    const auto date = cost::read_date(table.text(record, 3));
    if (!date) table.error(record, "'" + table.text(record, 3).substr(0, 80) + "' is not a date such as 2026-07-20");
    const std::string& letter = table.text(record, 2);
    const auto confidence = letter == "A" ? cost::Confidence::a : letter == "B" ? cost::Confidence::b : cost::Confidence::c;
    sources.push_back({table.text(record, 0), {table.text(record, 1), table.text(record, 4), date.value_or(cost::Date{}), confidence}});
  }
  return sources;
}

void add_rates(TableReader table, std::vector<cost::Exchange>& rates) {
  if (!table.find({"currency", "per_euro", "date", "source"})) return;
  for (const CsvRecord& record : table.records()) {
    const auto date = cost::read_date(table.text(record, 2));
    if (!date) table.error(record, "'" + table.text(record, 2).substr(0, 80) + "' is not a date such as 2026-07-20");
    rates.push_back({"EUR", table.text(record, 0), {table.money(record, table.text(record, 1))}, date.value_or(cost::Date{}), table.text(record, 3)});
  }
}

}  // namespace

bool is_table(const SourceFile& file) { return file.name.ends_with(".csv"); }

void add_tables(const std::vector<SourceFile>& files, Catalogs& catalogs, Context& context) {
  std::map<std::string, CsvTable> tables;
  for (const SourceFile& file : files) {
    if (!is_table(file)) continue;
    auto table = read_csv(file.text, file.name);
    if (table)
      tables.emplace(file.name, std::move(*table));
    else
      for (const Error& error : table.error()) context.error(error.place, error.what);
  }
  const auto with = [&](const std::string& name, auto use) {
    if (const auto found = tables.find(name); found != tables.end()) use(found->second);
  };
  with("prices/rates.csv", [&](const CsvTable& csv) { add_rates(TableReader(csv, context), catalogs.rates); });
  std::vector<SourceLine> sources;
  with("prices/sources.csv", [&](const CsvTable& csv) { sources = sources_of(TableReader(csv, context)); });
  ProcessorTable processors;
  with("machines/processors.csv", [&](const CsvTable& csv) { processors = processors_of(TableReader(csv, context)); });
  for (auto& book : catalogs.prices) {
    const std::string name = '/' + book->name + ".csv";
    if (!tables.contains("machines" + name) && !tables.contains("regions" + name) && !tables.contains("prices" + name)) continue;
    auto whole = std::make_shared<PriceBook>(*book);
    with("machines" + name, [&](const CsvTable& csv) { add_machines(TableReader(csv, context), processors, catalogs.machines, *whole); });
    with("regions" + name, [&](const CsvTable& csv) { add_regions(TableReader(csv, context), *whole); });
    with("prices" + name, [&](const CsvTable& csv) { PriceTable(csv, context, sources, catalogs.machines, *whole).read(); });
    book = std::move(whole);
  }
}

}  // namespace nines::scenarios
