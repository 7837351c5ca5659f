// Short names for the values that most people change, such as `members=5` or `zones=2`. Each moves all keys that belong together. They work wherever
// the path of a key does: in `--set`, in `--vary` and as the axis of a sweep. They are also keys of a scenario.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/reader/schema/scenario.hpp"
#include "scenarios/reader/text/context.hpp"

namespace nines::scenarios {

const std::vector<std::string>& short_names();
bool is_short_name(std::string_view path);

// Whether the short name and the path are two names of one value: `replicas` and `cluster.replication`, or `members` and `brokers`.
bool stands_for(std::string_view name, std::string_view path);

// A setting whose value is parsed.
struct ParsedSetting {
  std::string path;
  Node value;
  Place place;
};
std::vector<ParsedSetting> parsed_settings(const std::vector<Setting>& settings, Context& context);

// `contradictory`: no cluster has all these numbers, such as 5 replicas on 3 brokers. The context has an error then, too.
enum class Combination : std::uint8_t { possible, contradictory };

// Replaces the short names that a file has as keys: any of them at the top level, and `members` in a cluster. apply_changes() begins with this.
void expand_short_keys(Node& root, const Catalogs& catalogs, Context& context);

// Applies changes in their order. The short names for the shape of a cluster are applied together, in the place of the first one, so their own order
// does not matter. They need `catalogs`.
Combination apply_changes(Node& root, const std::vector<ParsedSetting>& changes, const Catalogs* catalogs, Context& context);

}  // namespace nines::scenarios
