// The subject of the gate is data, quorum and capacity. This file finds the changes that lie outside it.
#pragma once

#include <optional>
#include <set>
#include <string>

#include "sim/commands/compare/files/raw_differences.hpp"

namespace nines::scenarios {

// Why a setting cannot affect the subject, whatever its value is. Nothing if it can.
std::optional<std::string> why_unrelated(const KeyPath& path);

// The same for a difference between two trees. It also looks at what surrounds the setting.
std::optional<std::string> why_unrelated(const RawDifference& one, const RawTree& before,
                                         const RawTree& after);

// The same for the keys of a Compose service that depend on the other services. It also holds for a store.
// `bystanders` are those of the new files: see BrokerReach.
std::optional<std::string> why_unrelated_in_compose(const RawDifference& one, const ComparedFiles& files,
                                                    const std::set<std::string>& bystanders);

}  // namespace nines::scenarios
