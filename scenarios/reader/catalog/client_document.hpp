// Reads catalogue files with `kind: Client`, and finds their libraries and options by name.
#pragma once

#include <string>

#include "scenarios/reader/catalog/catalogs.hpp"
#include "scenarios/reader/catalog/client_library.hpp"
#include "scenarios/reader/text/context.hpp"

namespace nines::scenarios {

void add_client_library(const Node& root, Catalogs& catalogs, Context& context);

ClientChoice client_called(const std::string& name, const Catalogs& catalogs);
void link_client_libraries(Catalogs& catalogs);  // Gives each profile the library that it names.

// Null, and an error, if the library has no such option.
const ClientLibrary::Option* checked_option(const ClientLibrary& library, const Written<std::string>& name, Context& context);

}  // namespace nines::scenarios
