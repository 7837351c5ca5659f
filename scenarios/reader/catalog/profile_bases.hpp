// Finds the profiles that a profile extends, and reads them before it.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "scenarios/reader/catalog/catalogs.hpp"
#include "scenarios/reader/text/context.hpp"

namespace nines::scenarios {

// Where `extends` looks for a name. The files come first, in any order, because they replace known profiles.
struct ProfileBases {
  std::span<const SourceFile> files{};  // They may be of any kind, and may include the extension itself.
  const Catalogs* known = nullptr;      // Null if there are no other profiles.
};

// Adds the profile that `file` defines, or its errors. `root` is the parsed file.
void add_profile(Node root, const SourceFile& file, const ProfileBases& bases, Catalogs& catalogs, Context& context);

// The names of those of `bases.files` that a profile inherits from, the nearest first.
std::vector<std::string> files_of_bases(const Node& root, const ProfileBases& bases);

// As read_catalogs() for a single file, which may extend one of `bases`.
Result<Catalogs> read_catalog_file(const SourceFile& file, const ProfileBases& bases);

}  // namespace nines::scenarios
