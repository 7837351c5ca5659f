// The section `footprint:`: what a product needs of disks and memory, and what it limits by itself. A profile gives each value with its source, and a
// scenario overrides some.
#pragma once

#include <cstdint>
#include <string>

#include "scenarios/reader/catalog/catalogs.hpp"
#include "scenarios/reader/catalog/cited.hpp"

namespace nines::scenarios {

struct FootprintDocument {
  Cited<std::int64_t> free_for_commands, free_for_replication, quota, memory_per_replica;
  Cited<Duration> retention;
  Cited<std::int64_t> largest_write{};
};

template <>
struct Table<FootprintDocument> {
  static const char* name() { return "footprint"; }
  static Fields<FootprintDocument> fields();
};

// In a profile, each value is written as {value, source}.
struct SourcedFootprint {
  using Value = FootprintDocument;
  static bool read(const Node& node, FootprintDocument& out, Context& context);
  static std::string schema(Definitions& definitions);
};

void apply(const FootprintDocument& document, Footprint& footprint);

}  // namespace nines::scenarios
