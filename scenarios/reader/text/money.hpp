// Codecs for amounts of money, dates and currencies.
#pragma once

#include <cstdint>
#include <string>

#include "models/cost/money.hpp"
#include "scenarios/reader/text/decode.hpp"

namespace nines::scenarios {

// "2026-07-20".
struct DateText {
  using Value = cost::Date;
  static bool read(const Node& node, cost::Date& out, Context& context);
  static std::string schema(Definitions&);
};

// A decimal number from 0 on, read exactly: "0.192". The value is in millionths.
struct Decimal {
  using Value = std::int64_t;
  static bool read(const Node& node, std::int64_t& out, Context& context);
  static std::string schema(Definitions&);
};

// "USD".
struct Currency {
  using Value = std::string;
  static bool read(const Node& node, std::string& out, Context& context);
  static std::string schema(Definitions&);
};

// The price of a month: "250 EUR", "250 EUR/month" or "3000 EUR/year".
struct MonthlyPrice {
  using Value = cost::Money;
  static bool read(const Node& node, cost::Money& out, Context& context);
  static std::string schema(Definitions&);
};

// A number under a name that the user chooses.
struct CountDocument {
  Written<std::string> name;
  Written<std::int64_t> millionths;
};
struct CountText {
  using Value = CountDocument;
  static bool read(const Node& node, CountDocument& out, Context& context) { return read_into<Decimal>(node, out.millionths, context); }
  static std::string schema(Definitions& definitions) { return Decimal::schema(definitions); }
};

}  // namespace nines::scenarios
