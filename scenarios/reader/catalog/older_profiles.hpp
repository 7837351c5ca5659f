// Profiles that users saved before there was a section `product:`, or before it had all of today's keys. Their rules followed from their names and
// from their section `inSync:`. This is the only code that draws such conclusions.
#pragma once

#include <string>

#include "scenarios/reader/catalog/catalogs.hpp"
#include "scenarios/reader/catalog/product.hpp"

namespace nines::scenarios {

// The rules that a profile with this name and these aliases had.
Product product_implied_by_name(const ProfileEntry& entry);

// The same rules as the YAML of a section `product:`, so that an extension with another name inherits them.
std::string implied_product_as_yaml(const ProfileEntry& entry);

// Gives a product the rules that a section `inSync:` once implied.
void imply_rules_of_in_sync(Product& product);

}  // namespace nines::scenarios
