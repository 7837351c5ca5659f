#include "models/cost/prices.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <map>
#include <set>

#include "models/cost/great_circle.hpp"

namespace nines::cost {

namespace {

template <class Rows, class Fits>
auto best(const Rows& rows, std::string_view region, Fits fits) -> const typename Rows::value_type* {
  const typename Rows::value_type* everywhere = nullptr;
  for (const auto& row : rows) {
    if (!fits(row)) continue;
    if (row.region == region) return &row;
    if (row.region.empty() && everywhere == nullptr) everywhere = &row;
  }
  return everywhere;
}

// The fitting row whose region is nearest; of equally near ones the first.
template <class Rows, class Fits, class RegionOf>
auto nearest(const PriceBook& book, const Rows& rows, std::string_view region, Fits fits, RegionOf region_of) -> const typename Rows::value_type* {
  const Region* here = find_region(book, region);
  if (here == nullptr) return nullptr;
  const typename Rows::value_type* found = nullptr;
  double least = std::numeric_limits<double>::infinity();
  for (const auto& row : rows) {
    if (!fits(row)) continue;
    const Region* there = find_region(book, region_of(row));
    if (there == nullptr) continue;
    const double far = great_circle_km(*here, *there);
    if (far < least) {
      least = far;
      found = &row;
    }
  }
  return found;
}

template <class Rows, class Fits>
auto best(const PriceBook& book, const Rows& rows, std::string_view region, Reach reach, Fits fits) -> const typename Rows::value_type* {
  const auto* row = best(rows, region, fits);
  if (row != nullptr || reach == Reach::here) return row;
  return nearest(book, rows, region, fits, [](const auto& one) -> const std::string& { return one.region; });
}

std::vector<std::string> sorted(const std::set<std::string>& names) { return {names.begin(), names.end()}; }

double median(std::vector<double> values) {
  std::sort(values.begin(), values.end());
  const std::size_t middle = values.size() / 2;
  return values.size() % 2 == 1 ? values[middle] : (values[middle - 1] + values[middle]) / 2;
}

double per_hour(const MachinePrice& row) { return value_of(row.price.micros) / (row.per == Unit::month ? hours_per_month : 1); }

std::string times_text(double ratio) {
  const auto tenths = to_millionths(ratio);
  return tenths ? rounded(*tenths, 2) : std::string("many");
}

std::string where(const MachinePrice& row) { return row.type + (row.region.empty() ? "" : " in " + row.region); }

// Burstable types are left out. Most have two vCPUs, and their prices follow their memory.
void add_family_outliers(const PriceBook& book, std::vector<Outlier>& found) {
  std::map<std::string, std::vector<double>> families;
  for (const auto& row : book.machines)
    if (row.purchase == Purchase::on_demand) families[row.family].push_back(per_hour(row) / row.vcpus);
  std::map<std::string, double> medians;
  for (auto& [family, prices] : families) medians[family] = median(std::move(prices));
  for (const auto& row : book.machines) {
    if (row.purchase != Purchase::on_demand || row.family == "burstable") continue;
    const double ratio = per_hour(row) / row.vcpus / medians[row.family];
    if (ratio >= 0.3 && ratio <= 3) continue;
    found.push_back({row.type, row.region, "a vCPU of " + where(row) + " costs " + times_text(ratio) + " times the median of the family '" + row.family + "'"});
  }
}

// How dear a region is: the median, over machines, of its price to the same machine's in the region where most machines are priced. A machine far off
// its region's level is an artefact of the list, not of the market.
void add_regional_outliers(const PriceBook& book, std::vector<Outlier>& found) {
  std::map<std::string, std::map<std::string, double>> by_type;
  std::map<std::string, int> counts;
  for (const auto& row : book.machines) {
    if (row.purchase != Purchase::on_demand || row.region.empty()) continue;
    by_type[row.type][row.region] = per_hour(row);
    ++counts[row.region];
  }
  std::string base;
  for (const auto& [region, count] : counts)
    if (base.empty() || count > counts[base]) base = region;
  std::map<std::string, std::vector<double>> ratios;
  for (const auto& [type, prices] : by_type) {
    const auto at_base = prices.find(base);
    if (at_base == prices.end()) continue;
    for (const auto& [region, price] : prices) ratios[region].push_back(price / at_base->second);
  }
  std::map<std::string, double> levels;
  for (auto& [region, all] : ratios) levels[region] = median(std::move(all));
  for (const auto& [type, prices] : by_type) {
    const auto at_base = prices.find(base);
    if (at_base == prices.end()) continue;
    for (const auto& [region, price] : prices) {
      const double ratio = price / at_base->second, level = levels[region];
      if (ratio <= 1.5 * level && level <= 1.5 * ratio) continue;
      found.push_back({type, region,
                       type + " costs in " + region + " " + times_text(ratio) + " times as much as in " + base + "; other machines " + times_text(level) + " times"});
    }
  }
}

}  // namespace

char letter(Confidence confidence) { return confidence == Confidence::a ? 'A' : confidence == Confidence::b ? 'B' : 'C'; }

const char* name(Purchase purchase) {
  switch (purchase) {
    case Purchase::on_demand: return "on-demand";
    case Purchase::reserved_1y: return "reserved-1y";
    case Purchase::reserved_3y: return "reserved-3y";
    case Purchase::spot: return "spot";
  }
  return "?";
}

const char* name(Unit unit) {
  switch (unit) {
    case Unit::hour: return "h";
    case Unit::month: return "month";
    case Unit::year: return "year";
    case Unit::gb: return "GB";
    case Unit::gib_month: return "GiB-month";
    case Unit::thousand: return "thousand";
    case Unit::gib: return "GiB";
  }
  return "?";
}

const char* name(Scope scope) {
  switch (scope) {
    case Scope::cross_zone: return "cross-zone";
    case Scope::cross_region: return "cross-region";
    case Scope::internet: return "internet";
  }
  return "?";
}

Quantity paid_a_month(const MachinePrice& row) {
  const std::int64_t units = row.per == Unit::hour ? hours_per_month : 1;
  return {units * (millionths_of_one - row.whole_month.millionths)};
}

std::optional<Money> month_of(const MachinePrice& row, const std::string& currency) { return times({row.price.micros, currency}, paid_a_month(row)); }

const Region* nearest_region(const PriceBook& book, std::string_view from, std::size_t zones) {
  return nearest(
      book, book.regions, from, [&](const Region& region) { return region.zones.size() >= zones; },
      [](const Region& region) -> const std::string& { return region.name; });
}

std::vector<const Region*> regions_around(const PriceBook& book, std::string_view from) {
  const Region* here = find_region(book, from);
  if (here == nullptr) return {};
  std::vector<std::pair<double, const Region*>> by_distance;
  for (const Region& region : book.regions)
    if (&region != here) by_distance.emplace_back(great_circle_km(*here, region), &region);
  std::stable_sort(by_distance.begin(), by_distance.end(), [](const auto& a, const auto& b) { return a.first < b.first; });
  std::vector<const Region*> around;
  around.reserve(by_distance.size());
  for (const auto& [far, region] : by_distance) around.push_back(region);
  return around;
}

const Region* find_region(const PriceBook& book, std::string_view name) {
  const auto found = std::find_if(book.regions.begin(), book.regions.end(), [&](const Region& region) { return region.name == name; });
  return found == book.regions.end() ? nullptr : &*found;
}

std::string_view current_name(const PriceBook& book, std::string_view machine_type) {
  for (const auto& one : book.older_names)
    if (one.older == machine_type) return one.name;
  return machine_type;
}

const MachinePrice* find_machine(const PriceBook& book, std::string_view type, std::string_view region, Purchase purchase, Reach reach) {
  const std::string_view name = current_name(book, type);
  return best(book, book.machines, region, reach, [&](const MachinePrice& row) { return row.purchase == purchase && row.type == name; });
}

const HardwarePrice* find_hardware(const PriceBook& book, std::string_view type, std::string_view region) {
  return best(book.hardware, region, [&](const HardwarePrice& row) { return row.type == type; });
}

const Discount* find_discount(const PriceBook& book, Purchase purchase) {
  const auto found = std::find_if(book.discounts.begin(), book.discounts.end(), [&](const Discount& row) { return row.purchase == purchase; });
  return found == book.discounts.end() ? nullptr : &*found;
}

const DiskPrice* find_disk(const PriceBook& book, std::string_view type, std::string_view region, Reach reach) {
  return best(book, book.disks, region, reach, [&](const DiskPrice& row) { return row.type == type; });
}

const ServicePrice* find_service(const PriceBook& book, std::string_view name, std::string_view region, Reach reach) {
  return best(book, book.services, region, reach, [&](const ServicePrice& row) { return row.name == name; });
}

const TransferPrice* find_transfer(const PriceBook& book, Scope scope, std::string_view from, std::string_view to, Reach reach) {
  const Region* target = find_region(book, to);
  const std::string_view continent = target == nullptr ? std::string_view() : target->continent;
  const auto arrives = [&](const TransferPrice& row) {
    return row.scope == scope && (row.to.empty() || row.to == to) && (row.to_continent.empty() || row.to_continent == continent);
  };
  const TransferPrice* found = nullptr;
  int fit = -1;
  for (const auto& row : book.transfers) {
    if (!arrives(row) || (!row.from.empty() && row.from != from)) continue;
    const int here = (row.from.empty() ? 0 : 2) + (row.to.empty() ? 0 : 2) + (row.to_continent.empty() ? 0 : 1);
    if (here > fit) {
      found = &row;
      fit = here;
    }
  }
  if (found != nullptr || reach == Reach::here) return found;
  return nearest(book, book.transfers, from, arrives, [](const TransferPrice& row) -> const std::string& { return row.from; });
}

std::vector<std::string> machine_types(const PriceBook& book) {
  std::set<std::string> names;
  for (const auto& row : book.machines) names.insert(row.type);
  for (const auto& row : book.hardware) names.insert(row.type);
  for (const auto& one : book.older_names)
    if (names.contains(one.name)) names.insert(one.older);
  return sorted(names);
}

std::vector<std::string> disk_types(const PriceBook& book) {
  std::set<std::string> names;
  for (const auto& row : book.disks) names.insert(row.type);
  return sorted(names);
}

std::vector<std::string> service_names(const PriceBook& book) {
  std::set<std::string> names;
  for (const auto& row : book.services) names.insert(row.name);
  return sorted(names);
}

std::vector<std::string> regions(const PriceBook& book) {
  std::set<std::string> names;
  for (const auto& row : book.machines) names.insert(row.region);
  for (const auto& row : book.disks) names.insert(row.region);
  for (const auto& row : book.services) names.insert(row.region);
  for (const auto& row : book.hardware) names.insert(row.region);
  for (const auto& region : book.regions) names.insert(region.name);
  names.erase("");
  return sorted(names);
}

bool is_stale(const Date& priced, const Date& as_of) { return day_number(as_of) - day_number(priced) > stale_after_days; }

std::vector<Outlier> outliers(const PriceBook& book) {
  std::vector<Outlier> found;
  add_family_outliers(book, found);
  add_regional_outliers(book, found);
  return found;
}

}  // namespace nines::cost
