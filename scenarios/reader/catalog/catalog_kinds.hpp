// The readers of the larger kinds of catalogue. Each adds the entries of one file, or its errors.
#pragma once

#include <optional>

#include "scenarios/reader/catalog/catalogs.hpp"
#include "scenarios/reader/text/context.hpp"
#include "scenarios/reader/text/table.hpp"

namespace nines::scenarios {

void add_distances(const Node& root, Catalogs& catalogs, Context& context);
void add_disks(const Node& root, Catalogs& catalogs, Context& context);
void add_machines(const Node& root, Catalogs& catalogs, Context& context);

// `base` is the profile that the file extends, or null. Returns nothing after an error.
std::optional<ProfileEntry> read_profile(Node root, const SourceFile& file, const ProfileEntry* base, Context& context);

// The keys of two sections of a profile.
AnyFields keys_of_raft_section();
AnyFields keys_of_service_section();

}  // namespace nines::scenarios
