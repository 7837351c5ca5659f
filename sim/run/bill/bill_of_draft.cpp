#include "sim/run/bill/bill_of_draft.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "scenarios/reader/text/decode.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/run/bill/meant.hpp"

namespace nines::scenarios::billing {

Draft::Draft(const Scenario& priced_scenario)
    : scenario(priced_scenario), book(*scenario.prices), costs(scenario.costs), world(clusters_in_place(scenario)) {
  priced.bill.currency = costs.currency.empty() ? book.currency : costs.currency;
  priced.bill.exchanges = costs.exchanges;
}

void Draft::error(const std::string& path, std::string what) {
  const Place place = scenario.place_of(path);
  const auto is_said = [&](const Error& one) { return one.place.line == place.line && one.place.column == place.column && one.what == what; };
  if (std::none_of(errors.begin(), errors.end(), is_said)) errors.push_back({place, std::move(what)});
}

void Draft::no_price(const std::string& path, Category category, const std::string& what, const std::string& word,
                     const std::vector<std::string>& known, const std::string& gap) {
  const bool is_known = std::find(known.begin(), known.end(), word) != known.end();
  const std::string unknown = "the price catalogue '" + book.name + "' has no " + what + " '" + word + "'";
  if (const std::string near = is_known ? std::string() : meant(word, known); !near.empty())
    return error(path, unknown + "; did you mean '" + near + "'?");
  if (!is_known) {
    const std::string hint = did_you_mean(word, known);
    note("T" + unknown.substr(1) + hint + (hint.ends_with('?') ? "" : "."));
  }
  cost::add(priced.bill, cost::Gap{category, gap});
}

void Draft::note(std::string sentence) {
  if (std::find(priced.notes.begin(), priced.notes.end(), sentence) == priced.notes.end()) priced.notes.push_back(std::move(sentence));
}

void Draft::put(const std::string& path, Item item) {
  if (item.quantity.millionths == 0) return;
  if (!item.borrowed_from.empty()) item.what += ", at the price of " + item.borrowed_from;
  if (auto added = cost::add(priced.bill, std::move(item)); !added) error(path, added.error().front().what);
}

Quantity Draft::measured(const std::string& path, double value) {
  const auto found = cost::to_millionths(value);
  if (!found) error(path, "this amount is too large to compute a price");
  return {found.value_or(0)};
}

std::vector<std::string> Draft::regions() const {
  std::set<std::string> used;
  for (std::size_t n = 0; n < world.topology.nodes.size(); ++n) used.insert(region_of(NodeId{n}));
  std::vector<std::string> ordered;
  for (const auto& region : scenario.topology.regions)
    if (used.contains(region.name)) ordered.push_back(region.name);
  return ordered;
}

void Draft::buy(const std::string& path, Category category, const std::string& name, const std::string& what, Quantity count) {
  buy_in(regions().front(), path, category, name, what, count);
}

void Draft::buy_in(const std::string& region, const std::string& path, Category category, const std::string& name, const std::string& what, Quantity count) {
  const cost::ServicePrice* row = cost::find_service(book, name, region, cost::Reach::nearest);
  const auto own = std::ranges::find(costs.service_prices, name, &OwnServicePrice::name);
  if (own != costs.service_prices.end()) {
    const bool is_by_time = row == nullptr || row->per == cost::Unit::hour || row->per == cost::Unit::year;
    return put(path, {.category = category,
                      .what = what,
                      .quantity = count,
                      .unit = cost::name(is_by_time ? cost::Unit::month : row->per),
                      .unit_price = own->price,
                      .source = own_source(),
                      .product = name,
                      .purpose = name});
  }
  if (row == nullptr) return no_price(path, category, "service", name, cost::service_names(book), name + " in " + region);
  const bool by_hour = row->per == cost::Unit::hour;
  if (by_hour && count.millionths > INT64_MAX / cost::hours_per_month) return error(path, "this amount is too large to compute a price");
  put(path, {.category = category,
             .what = what,
             .quantity = {by_hour ? count.millionths * cost::hours_per_month : count.millionths},
             .unit = cost::name(row->per),
             .unit_price = money(row->price.micros),
             .months = row->per == cost::Unit::year ? cost::months_per_year : 1,
             .source = source(row->price.source),
             .borrowed_from = lender(row->region, region),
             .product = name,
             .purpose = name});
}

cost::Source own_source() { return {.key = "scenario", .title = "the scenario", .date = {}, .confidence = cost::Confidence::c}; }

std::string lender(const std::string& of_row, const std::string& region) { return of_row.empty() || of_row == region ? std::string() : of_row; }

bool has_standby(const Draft& draft, Standby::Kind kind) {
  return draft.scenario.operations && draft.scenario.operations->standby && draft.scenario.operations->standby->kind == kind;
}

bool has_secondary_storage(const Draft& draft) {
  const auto has_storage = [](const Cluster& cluster) {
    return std::any_of(cluster.components.begin(), cluster.components.end(),
                       [](const Component& component) { return component.spec.name == "secondaryStorage"; });
  };
  return draft.costs.secondary_storage || std::any_of(draft.scenario.clusters.begin(), draft.scenario.clusters.end(), has_storage);
}

}  // namespace nines::scenarios::billing
