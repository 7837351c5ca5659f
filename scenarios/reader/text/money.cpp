#include "scenarios/reader/text/money.hpp"

#include <algorithm>

#include "models/cost/prices.hpp"

namespace nines::scenarios {

bool DateText::read(const Node& node, cost::Date& out, Context& context) {
  static const char* const expected = "a day such as '2026-07-20'";
  if (!check_scalar(node, expected, context)) return false;
  const auto date = cost::read_date(node.text);
  if (!date) return context.error(node.place, std::string("expected ") + expected + ", not '" + node.text.substr(0, 60) + "'");
  out = *date;
  context.explain(node, node.text);
  return true;
}
// The schema names no type for a date: JSON Schema has none, and some YAML readers do not read an unquoted date as a string.
std::string DateText::schema(Definitions&) { return called(date_schema(), "a date"); }

bool Decimal::read(const Node& node, std::int64_t& out, Context& context) {
  static const char* const expected = "a non-negative number with at most six decimals, such as '0.192'";
  if (!check_scalar(node, expected, context)) return false;
  const auto value = cost::read_millionths(node.text);
  if (!value || *value < 0) return context.error(node.place, std::string("expected ") + expected + ", not '" + node.text.substr(0, 60) + "'");
  out = *value;
  context.explain(node, node.text);
  return true;
}
std::string Decimal::schema(Definitions&) { return called(count_schema("number"), "a number, 0 or more"); }

bool Currency::read(const Node& node, std::string& out, Context& context) {
  static const char* const expected = "a three-letter currency code such as 'USD'";
  if (!check_scalar(node, expected, context)) return false;
  const bool good = node.text.size() == 3 && std::all_of(node.text.begin(), node.text.end(), [](char c) { return c >= 'A' && c <= 'Z'; });
  if (!good) return context.error(node.place, std::string("expected ") + expected + ", not '" + node.text.substr(0, 60) + "'");
  out = node.text;
  context.explain(node, node.text);
  return true;
}
std::string Currency::schema(Definitions&) { return called(pattern_schema("^[A-Z]{3}$"), "a currency"); }

bool MonthlyPrice::read(const Node& node, cost::Money& out, Context& context) {
  static const char* const expected = "a price with its currency, such as '250 EUR/month' or '3000 EUR/year'";
  if (!check_scalar(node, expected, context)) return false;
  const auto value = read_money(node.text);
  if (!value || value->money.micros < 0 || !(value->per.empty() || value->per == "month" || value->per == "year"))
    return context.error(node.place, std::string("expected ") + expected + ", not '" + node.text.substr(0, 60) + "'");
  out = value->money;
  if (value->per == "year") out.micros /= cost::months_per_year;
  context.explain(node, node.text);
  return true;
}

std::string MonthlyPrice::schema(Definitions&) { return called(pattern_schema('^' + money_pattern("month|year") + "?$"), "a price per month"); }

}  // namespace nines::scenarios
