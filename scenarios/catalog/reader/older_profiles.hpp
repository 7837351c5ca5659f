// Profiles that users saved before there was a section `product:`. Their rules followed from their names, and this is the only code that reads those.
#pragma once

#include "scenarios/catalog/reader/catalogs.hpp"
#include "scenarios/catalog/reader/product.hpp"

namespace nines::scenarios {

// The rules that a profile with this name and these aliases had.
Product product_implied_by_name(const ProfileEntry& entry);

}  // namespace nines::scenarios
