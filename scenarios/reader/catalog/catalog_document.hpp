// The keys at the top of every catalogue file: version and metadata.
#pragma once

#include <string>
#include <vector>

#include "scenarios/reader/text/decode.hpp"

namespace nines::scenarios {

struct CatalogVersion {
  static constexpr const char* text = "nines/v1";
};

struct CatalogMetadata {
  Written<std::string> name, description;
  std::vector<Written<std::string>> aliases;
};
template <>
struct Table<CatalogMetadata> {
  static const char* name();
  static Fields<CatalogMetadata> fields();
};

}  // namespace nines::scenarios
