// The unit of a number in a scenario, so that times are compared only with times.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace nines::scenarios {

struct Measure {
  int seconds = 0;  // This and the next two are exponents: a rate has seconds = -1, bytes a second also have bytes = 1.
  int bytes = 0;
  int money = 0;
  std::string currency;  // Set if `money` is not 0.
  bool operator==(const Measure&) const = default;

  std::string word() const;    // For messages: "a time", "a rate", "a number".
  std::string symbol() const;  // The unit as the CF conventions for scientific data write it: "s", "1/s", "B", "1", "USD".
};

struct Quantity {
  double value = 0;  // In seconds, bytes and units of the currency. 50 % is 0.5.
  Measure measure;
};

// Reads a text such as "3", "99.95%", "2.5s", "100/s", "64Gi", "10MB/s", "1500 USD" or "5000 USD/h". Empty if the text is not a quantity.
std::optional<Quantity> read_quantity(std::string_view text);

}  // namespace nines::scenarios
