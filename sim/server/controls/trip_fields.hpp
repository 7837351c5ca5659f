// One field for the round trip of each pair of regions or sites. The form of a design and that of an advice
// give it the same name, so a distance that is entered in one of them reaches the other.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "scenarios/reader/text/context.hpp"
#include "sim/server/fields.hpp"

namespace nines::scenarios::serve {

inline constexpr std::string_view trip_prefix = "rtt:";
std::string trip_field(const std::string& one, const std::string& other);  // "rtt:augsburg,munich", sorted.

// A value is empty unless the scenario gives that round trip. With more than five regions, the pairs would fill
// the form, so there is only the field `rtt` for all of them.
std::vector<FieldValue> trip_values(Node& root, const std::vector<std::string>& regions);

// An empty time removes the scenario's own value. A design that lacks one of the two regions stays as it is,
// so that a distance can be given to all candidates.
void set_trip(Node& root, const std::string& field, const std::string& time, Context& context);

}  // namespace nines::scenarios::serve
