// The clouds and their regions as choices. People know a region by its city, so that comes first.
#pragma once

#include <string>
#include <vector>

#include "sim/server/fields.hpp"

namespace nines::scenarios::serve {

std::vector<Choice> cloud_choices(const Catalogs& catalogs);  // "azure" is called "Azure".
// "Frankfurt (eu-central-1)", sorted by that text. Of two regions in one city, the one with more zones is first.
std::vector<Choice> region_choices(const cost::PriceBook& cloud);

// For the form of the advice, a list with an object for each region of each cloud. It has `cloud`, `value`, `text`,
// `city`, and under `nearest` the region of each cloud that replaces it when the user chooses that cloud.
std::string regions_json(const Catalogs& catalogs);

}  // namespace nines::scenarios::serve
