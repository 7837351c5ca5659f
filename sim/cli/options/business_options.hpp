// The types of those options of `nines advise` that take business figures, or describe own sites.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "sim/cli/options/option_value.hpp"
#include "sim/commands/advise/needs.hpp"

namespace nines::scenarios {

OptionValue stated_load(std::optional<StatedLoad>& out, std::uint64_t most_per_s = 100'000);
OptionValue count(std::optional<double>& out, double least, double most, const std::string& expected);  // Also "150k" and "150,000".
OptionValue hours(std::optional<double>& out);                                                          // "8" or "8h"
OptionValue payload(std::optional<std::int64_t>& out);
OptionValue downtime_cost(std::optional<cost::Money>& out);  // "4000EUR", "4,000 EUR/h"
OptionValue hours_of_week(std::string& out);                 // "Mon-Fri 8-18"
OptionValue yearly_growth(std::optional<double>& out);       // "40%". 0% is none.
OptionValue platforms(Needs& out);                           // "kubernetes,vm"
OptionValue storage_kind(std::optional<StorageKind>& out);
OptionValue disk_price(Premises& out);
// A value in YAML. `text` is the member in which `read` keeps it.
OptionValue yaml(Premises& out, Errors (*read)(const Node&, Premises&), std::string Premises::*text, const std::string& expected);

bool is_optional_program(std::string_view name);
bool is_currency_code(std::string_view text);

}  // namespace nines::scenarios
