// Finds the regions of a cloud by their city or country, and tells whether a region lies in a country or in the EU.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/cost/prices.hpp"

namespace nines::scenarios {

// The region with this name, or else the one with the most zones in this city or country. Case, accents and blanks do not matter. Null if there is
// none.
const cost::Region* region_at(const cost::PriceBook& cloud, std::string_view place);
std::vector<std::string> cities_of(const cost::PriceBook& cloud);  // In lower case, as users type them: "sao-paulo".

struct UnknownRegion {
  std::string text;          // "the price catalogue 'aws' has no region 'frankfurt'; did you mean 'eu-central-1'?"
  std::string meant{};       // The region that the text suggests, if any.
  bool is_misspelt = false;  // A known name is spelt almost the same.
};
// Absent if the prices know the region, or if their machines cost the same everywhere.
std::optional<UnknownRegion> unknown_region(const cost::PriceBook& prices, const std::string& name);

// An area in which data must stay, by its usual name: "the EU" for "eu", "Germany" for "germany" and "DE". Absent if no cloud has a region there.
std::optional<std::string> area_named(std::string_view text);
bool lies_in(const cost::Region& region, std::string_view area);  // `area` is a result of area_named().

}  // namespace nines::scenarios
