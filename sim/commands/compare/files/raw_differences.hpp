// The values in which the files of two deployments differ.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "sim/commands/compare/files/key_path.hpp"

namespace nines::scenarios {

struct RawDifference : KeyPath {
  std::vector<std::string> shown{};  // The part's name, which may be empty, and the keys that may be printed.
  std::string common_key = "/";      // The beginning of `key` that both sides have.
  // If it lies in an item that only one side has, such as a container: how many of `shown` name that item.
  std::size_t item_depth = 0;
  std::vector<RawValue> was{}, is{};  // Only the values that differ. At most one of the lists is empty.

  const std::string& part() const { return steps.front(); }
  bool is_of_whole_part() const { return common_key == "/" && !shown.front().empty(); }
};

// Both sides of a comparison, for the rules that look around a difference.
struct ComparedFiles {
  const Basis &base, &head;
  const RawTree &before, &after;

  bool have_model() const { return base.limits.empty() && head.limits.empty(); }  // False for outlines.
};

inline constexpr std::size_t most_differences = 20'000;  // The comparison stops at so many.

std::vector<RawDifference> raw_differences(const RawTree& base, const RawTree& head);

}  // namespace nines::scenarios
