// Says which clients the figures describe, and which of their settings are assumed.
#pragma once

#include "analysis/report/report.hpp"
#include "scenarios/reader/catalog/product.hpp"

namespace nines::scenarios {

// Sets `clients` and `short_clients`. They stay empty unless the product's clients have a library.
void put_client_words(const Product& product, analysis::Subject::Cluster& cluster);

}  // namespace nines::scenarios
