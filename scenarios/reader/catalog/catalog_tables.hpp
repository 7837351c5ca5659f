// Reads the CSV files of the catalogue: prices, regions and machine types of the large clouds, and exchange rates. scenarios/catalog/prices/update.py
// writes most of them. They are read after the YAML files, whose prices take precedence.
#pragma once

#include <vector>

#include "scenarios/reader/catalog/catalogs.hpp"
#include "scenarios/reader/text/decode.hpp"

namespace nines::scenarios {

bool is_table(const SourceFile& file);  // Whether this is a CSV file, such as "prices/aws.csv".

void add_tables(const std::vector<SourceFile>& files, Catalogs& catalogs, Context& context);

}  // namespace nines::scenarios
