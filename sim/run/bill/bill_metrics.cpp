#include "sim/run/bill/bill_metrics.hpp"

#include <algorithm>
#include <set>

#include "models/base/check.hpp"

namespace nines::scenarios {

using cost::Category;

const char* word(Category category) {
  switch (category) {
    case Category::compute: return "machines";
    case Category::storage: return "disks";
    case Category::traffic: return "traffic";
    case Category::platform: return "platform";
    case Category::staff: return "staff";
    case Category::licence: return "licence";
    case Category::downtime: return "downtime";
  }
  return "?";
}

std::string no_price_for(const std::vector<cost::Gap>& gaps) {
  std::string out = "no price for " + gaps.front().what;
  if (gaps.size() == 2) out += " and " + gaps[1].what;
  if (gaps.size() > 2) out += ", " + gaps[1].what + " and " + std::to_string(gaps.size() - 2) + " more";
  return out;
}

analysis::Metrics metrics_of(const cost::Bill& bill) {
  analysis::Metrics metrics;
  const std::string method = "exact arithmetic; " + provenance_of(bill);
  const auto add = [&](std::string name, std::int64_t micros, bool is_whole) {
    analysis::Metric metric;
    metric.name = std::move(name);
    (is_whole ? metric.value : metric.low) = cost::value_of(micros);
    metric.unit = bill.currency + "/month";
    metric.method = is_whole ? method : method + "; " + no_price_for(bill.gaps);
    metric.exact = is_whole;
    metric.origin = analysis::Origin::calculated;
    metrics.push_back(std::move(metric));
  };
  const auto of = [&](Category category) {
    const auto sum = cost::total(bill, category);
    SIM_CHECK(sum, "a bill whose parts do not fit");
    return sum->micros;
  };
  const auto all = cost::total(bill);
  SIM_CHECK(all, "a bill that does not fit");
  add("cost.month", all->micros - of(Category::downtime), bill.gaps.empty());
  for (const Category category : {Category::compute, Category::storage, Category::traffic, Category::platform, Category::staff})
    add(std::string("cost.") + cost::name(category), of(category),
        std::none_of(bill.gaps.begin(), bill.gaps.end(), [&](const cost::Gap& gap) { return gap.category == category; }));
  return metrics;
}

std::string PriceInWords::sentence() const {
  return total + " a month" + (parts.empty() ? "" : ": " + parts) + (left_out.empty() ? "" : "; " + left_out);
}

PriceInWords in_words(const Scenario& scenario, const Priced& priced) {
  const cost::Bill& bill = priced.bill;
  PriceInWords words;
  std::vector<std::pair<std::int64_t, std::string>> parts;
  std::int64_t all = 0;
  for (const Category category : cost::categories) {
    const auto sum = cost::total(bill, category);
    if (category == Category::downtime || !sum || sum->micros == 0) continue;
    all += sum->micros;
    parts.emplace_back(sum->micros, word(category));
  }
  // Bills from 10 currency units on are rounded to whole units, smaller ones to cents.
  const int decimals = all >= 10 * cost::millionths_of_one ? 0 : 2;
  words.total = (bill.gaps.empty() ? priced.approximate ? "about " : "" : "at least ") + cost::rounded(all, decimals) + ' ' + bill.currency;
  std::stable_sort(parts.begin(), parts.end(), [](const auto& a, const auto& b) { return a.first > b.first; });
  for (const auto& [micros, name] : parts) words.parts += (words.parts.empty() ? "" : ", ") + name + ' ' + cost::rounded(micros, decimals);
  if (!bill.gaps.empty()) words.left_out = no_price_for(bill.gaps);
  if (!scenario.costs.licence) words.left_out += words.left_out.empty() ? "no licence" : "; no licence";
  return words;
}

namespace {

struct PriceSources {
  std::string dates{};  // Empty if the scenario has all prices itself.
  cost::Confidence best = cost::Confidence::c, worst = cost::Confidence::a;
};

PriceSources price_sources_of(const cost::Bill& bill) {
  PriceSources all;
  std::vector<cost::Date> dates;
  for (const cost::Source& source : cost::used_sources(bill)) {
    if (source.key == "scenario") continue;
    dates.push_back(source.date);
    all.best = std::min(all.best, source.confidence);
    all.worst = std::max(all.worst, source.confidence);
  }
  const auto [first, last] = std::minmax_element(dates.begin(), dates.end());
  if (!dates.empty()) all.dates = "from " + cost::text(*first) + (*first == *last ? "" : " to " + cost::text(*last));
  return all;
}

}  // namespace

std::optional<std::string> dates_of_prices(const cost::Bill& bill) {
  const auto [dates, best, worst] = price_sources_of(bill);
  if (dates.empty()) return std::nullopt;
  return dates + ", confidence " + cost::letter(best) + (worst == best ? "" : std::string(" to ") + cost::letter(worst));
}

std::string dates_for_readers(const cost::Bill& bill) {
  const auto [dates, best, worst] = price_sources_of(bill);
  return worst != cost::Confidence::c ? dates : dates + (best == worst ? ". They" : ". Some") + " are estimates";
}

std::string provenance_of(const cost::Bill& bill) {
  const auto dates = dates_of_prices(bill);
  return dates ? "prices " + *dates : "no catalogue prices used";
}

std::vector<cost::Source> old_sources(const cost::Bill& bill, const cost::Date& as_of) {
  std::vector<cost::Source> old = cost::used_sources(bill);
  std::erase_if(old, [&](const cost::Source& source) { return source.key == "scenario" || !cost::is_stale(source.date, as_of); });
  return old;
}

std::vector<std::string> doubts_about(const Scenario& scenario, const cost::Bill& bill, const cost::Date& as_of) {
  std::vector<std::string> doubts;
  const auto stale = [&](const std::string& what, const cost::Date& date) {
    if (cost::is_stale(date, as_of))
      doubts.push_back(what + " dates from " + cost::text(date) + ", " + std::to_string(cost::day_number(as_of) - cost::day_number(date)) +
                       " days before " + cost::text(as_of));
  };
  for (const cost::Source& source : old_sources(bill, as_of)) stale("the price source '" + source.key + "'", source.date);
  for (const cost::Exchange& exchange : cost::used_exchanges(bill))
    stale("the exchange rate from " + exchange.from + " to " + exchange.to, exchange.date);
  if (!scenario.prices) return doubts;
  std::set<std::string> types;
  for (const NodePool& pool : scenario.topology.pools) types.insert(pool.type);
  if (scenario.costs.secondary_storage) types.insert(scenario.costs.secondary_storage->type);
  for (const cost::Outlier& outlier : cost::outliers(*scenario.prices)) {
    const bool is_here = outlier.region.empty() || std::any_of(scenario.topology.regions.begin(), scenario.topology.regions.end(),
                                                               [&](const Region& region) { return region.name == outlier.region; });
    if (is_here && types.contains(outlier.type)) doubts.push_back("an unlikely price: " + outlier.what);
  }
  return doubts;
}

}  // namespace nines::scenarios
