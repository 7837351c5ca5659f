#include "sim/run/bill/bill_sheets.hpp"

#include <cstdint>
#include <string>

#include "analysis/stats/text.hpp"

namespace nines::scenarios {
namespace {

using cost::Category;

std::string percent(double share) { return analysis::fixed(100 * share, 1) + " %"; }

double share_of(std::int64_t part, std::int64_t whole) { return whole == 0 ? 0 : static_cast<double>(part) / static_cast<double>(whole); }

analysis::Cell money_cell(std::int64_t micros) { return {cost::rounded(micros, 2), cost::value_of(micros)}; }

std::string unit_price_text(const cost::Item& item, const std::string& currency) {
  return cost::decimal(item.unit_price.micros, 2) + (item.unit_price.currency == currency ? "" : ' ' + item.unit_price.currency) +
         (item.months == 1 ? "" : " / " + std::to_string(item.months));
}

analysis::Table items_of(const cost::Bill& bill, std::int64_t total) {
  const std::string money = bill.currency + "/month";
  analysis::Table sheet{.key = "items",
                        .title = "Items",
                        .method = "quantity x unit price = amount; a unit price followed by / 12 is an annual price",
                        .columns = {{"category", "category", ""},
                                    {"what", "what", ""},
                                    {"quantity", "quantity", "unit"},
                                    {"unit", "unit", ""},
                                    {"unit_price", "unit price", "currency/unit"},
                                    {"unit_price_currency", "", ""},
                                    {"unit_price_months", "", "months"},
                                    {"amount", bill.currency + " a month", money},
                                    {"share", "share", "1"},
                                    {"confidence", "confidence", ""},
                                    {"date", "as of", ""},
                                    {"source", "source", ""},
                                    {"source_title", "", ""}},
                        .rows = {},
                        .shown = 1000,
                        .notes = {}};
  for (const Category category : cost::categories) {
    for (const cost::Item& item : bill.items) {
      if (item.category != category) continue;
      const bool is_given = item.source.key == "scenario";
      sheet.rows.push_back({{cost::name(category)},
                            {item.what},
                            {cost::decimal(item.quantity.millionths, 0), cost::value_of(item.quantity.millionths)},
                            {item.unit},
                            {unit_price_text(item, bill.currency), cost::value_of(item.unit_price.micros)},
                            {item.unit_price.currency},
                            {std::to_string(item.months), item.months},
                            money_cell(item.amount.micros),
                            {percent(share_of(item.amount.micros, total)), share_of(item.amount.micros, total)},
                            {is_given ? "" : std::string(1, cost::letter(item.source.confidence))},
                            {is_given ? "" : cost::text(item.source.date)},
                            {item.source.key},
                            {item.source.title}});
    }
  }
  return sheet;
}

analysis::Table categories_of(const cost::Bill& bill, std::int64_t total) {
  analysis::Table sheet{
      .key = "categories",
      .title = "By category",
      .method = {},
      .columns = {{"category", "category", ""}, {"amount", bill.currency + " a month", bill.currency + "/month"}, {"share", "share", "1"}},
      .rows = {},
      .shown = 1000,
      .notes = {}};
  for (const Category category : cost::categories) {
    const auto part = cost::total(bill, category);
    if (part && part->micros > 0)
      sheet.rows.push_back({{cost::name(category)}, money_cell(part->micros), {percent(share_of(part->micros, total)), share_of(part->micros, total)}});
  }
  sheet.rows.push_back({{"total"}, money_cell(total), {total == 0 ? "" : "100.0 %", 1}});
  return sheet;
}

analysis::Table sources_of(const cost::Bill& bill) {
  analysis::Table sheet{
      .key = "sources",
      .title = "Sources",
      .method = "A: generated from the provider's API; B: a published tool's recorded output; C: from a secondary source, or assumed",
      .columns = {{"source", "source", ""}, {"confidence", "confidence", ""}, {"date", "as of", ""}, {"title", "where", ""}},
      .rows = {},
      .shown = 1000,
      .notes = {}};
  for (const cost::Source& source : cost::used_sources(bill))
    if (source.key != "scenario")
      sheet.rows.push_back({{source.key}, {std::string(1, cost::letter(source.confidence))}, {cost::text(source.date)}, {source.title}});
  return sheet;
}

}  // namespace

std::vector<analysis::Table> bill_sheets(const cost::Bill& bill) {
  const std::int64_t total = cost::total(bill)->micros;
  return {categories_of(bill, total), items_of(bill, total), sources_of(bill)};
}

}  // namespace nines::scenarios
