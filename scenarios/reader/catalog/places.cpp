#include "scenarios/reader/catalog/places.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "scenarios/reader/text/table.hpp"
#include "models/base/characters.hpp"

namespace nines::scenarios {
namespace {

constexpr std::string_view european_union = "the EU";

// The countries in which the clouds have regions, with their codes, and the members of the EU among them.
constexpr std::array<std::pair<std::string_view, std::string_view>, 38> countries{{{"ae", "United Arab Emirates"},
                                                                                   {"at", "Austria"},
                                                                                   {"au", "Australia"},
                                                                                   {"be", "Belgium"},
                                                                                   {"bh", "Bahrain"},
                                                                                   {"br", "Brazil"},
                                                                                   {"ca", "Canada"},
                                                                                   {"ch", "Switzerland"},
                                                                                   {"cl", "Chile"},
                                                                                   {"de", "Germany"},
                                                                                   {"es", "Spain"},
                                                                                   {"fi", "Finland"},
                                                                                   {"fr", "France"},
                                                                                   {"gb", "United Kingdom"},
                                                                                   {"hk", "Hong Kong"},
                                                                                   {"id", "Indonesia"},
                                                                                   {"ie", "Ireland"},
                                                                                   {"il", "Israel"},
                                                                                   {"in", "India"},
                                                                                   {"it", "Italy"},
                                                                                   {"jp", "Japan"},
                                                                                   {"kr", "South Korea"},
                                                                                   {"mx", "Mexico"},
                                                                                   {"my", "Malaysia"},
                                                                                   {"nl", "Netherlands"},
                                                                                   {"no", "Norway"},
                                                                                   {"nz", "New Zealand"},
                                                                                   {"pl", "Poland"},
                                                                                   {"qa", "Qatar"},
                                                                                   {"sa", "Saudi Arabia"},
                                                                                   {"se", "Sweden"},
                                                                                   {"sg", "Singapore"},
                                                                                   {"th", "Thailand"},
                                                                                   {"tw", "Taiwan"},
                                                                                   {"uk", "United Kingdom"},
                                                                                   {"us", "United States"},
                                                                                   {"usa", "United States"},
                                                                                   {"za", "South Africa"}}};
constexpr std::array<std::string_view, 11> eu_members{"Austria", "Belgium", "Germany",     "Spain",  "Finland", "France",
                                                      "Ireland", "Italy",   "Netherlands", "Poland", "Sweden"};

// Lower case, without the accents that these names have, and with hyphens between words.
std::string as_typed_place(std::string_view typed) {
  const std::string joined = with_joined_accents(typed);
  std::string_view text = joined;
  constexpr std::array<std::pair<std::string_view, char>, 6> accents{{{"ü", 'u'}, {"ä", 'a'}, {"ã", 'a'}, {"é", 'e'}, {"ó", 'o'}, {"ö", 'o'}}};
  std::string plain;
  while (!text.empty()) {
    const auto accent = std::find_if(accents.begin(), accents.end(), [&](const auto& one) { return text.starts_with(one.first); });
    const char c = accent == accents.end() ? text.front() : accent->second;
    text.remove_prefix(accent == accents.end() ? 1 : accent->first.size());
    if (c != '.') plain += c == ' ' || c == '_' ? '-' : c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  }
  return plain;
}

}  // namespace

const cost::Region* region_at(const cost::PriceBook& cloud, std::string_view place) {
  if (const cost::Region* named = cost::find_region(cloud, place)) return named;
  const std::string wanted = as_typed_place(place);
  std::string joined = wanted;  // Azure's portal shows germanywestcentral as "Germany West Central".
  std::erase(joined, '-');
  for (const std::string& name : {wanted, joined})
    if (const cost::Region* named = cost::find_region(cloud, name)) return named;
  const cost::Region* best = nullptr;
  for (const auto field : {&cost::Region::city, &cost::Region::country}) {
    for (const cost::Region& region : cloud.regions)
      if (!wanted.empty() && as_typed_place(region.*field) == wanted &&
          (best == nullptr || std::min<std::size_t>(3, region.zones.size()) > best->zones.size()))
        best = &region;
    if (best != nullptr) break;
  }
  return best;
}

std::vector<std::string> cities_of(const cost::PriceBook& cloud) {
  std::vector<std::string> cities;
  for (const cost::Region& region : cloud.regions)
    if (!region.city.empty()) cities.push_back(as_typed_place(region.city));
  return cities;
}

std::optional<UnknownRegion> unknown_region(const cost::PriceBook& prices, const std::string& name) {
  if (cost::find_region(prices, name) != nullptr) return {};  // Listing the regions reads every price, and an advice checks thousands of designs.
  const auto is_everywhere = [](const auto& rows) { return std::any_of(rows.begin(), rows.end(), [](const auto& row) { return row.region.empty(); }); };
  if (is_everywhere(prices.machines) || is_everywhere(prices.hardware)) return {};
  const std::vector<std::string> known = cost::regions(prices);
  if (known.empty() || std::find(known.begin(), known.end(), name) != known.end()) return {};
  UnknownRegion unknown{.text = "the price catalogue '" + prices.name + "' has no region '" + name + '\'', .meant = nearest(name, known)};
  unknown.is_misspelt = !unknown.meant.empty();
  if (const cost::Region* in_city = unknown.is_misspelt ? nullptr : region_at(prices, name)) unknown.meant = in_city->name;
  if (!unknown.meant.empty()) unknown.text += "; did you mean '" + unknown.meant + "'?";
  return unknown;
}

std::optional<std::string> area_named(std::string_view text) {
  const std::string wanted = as_typed_place(text);
  if (wanted == "eu" || wanted == "the-eu" || wanted == "european-union") return std::string(european_union);
  for (const auto& [code, name] : countries)
    if (wanted == code || wanted == as_typed_place(name)) return std::string(name);
  return std::nullopt;
}

bool lies_in(const cost::Region& region, std::string_view area) {
  return area == european_union ? std::find(eu_members.begin(), eu_members.end(), region.country) != eu_members.end() : region.country == area;
}

}  // namespace nines::scenarios
