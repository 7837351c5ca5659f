// Helps a user who has named a profile that does not exist.
#pragma once

#include <string>
#include <string_view>

#include "scenarios/reader/catalog/catalogs.hpp"

namespace nines::scenarios {

// The end of the error, as did_you_mean() writes it. If the named product has other releases, it names the nearest one.
std::string profile_meant_by(std::string_view name, const Catalogs& catalogs);

}  // namespace nines::scenarios
