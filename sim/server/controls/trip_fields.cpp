#include "sim/server/controls/trip_fields.hpp"

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "scenarios/reader/schema/shorthand/tree.hpp"
#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios::serve {
namespace {

std::string field_of_distance(const Node& distance) {
  const std::vector<std::string> ends = tree::texts_of(distance.find("between"));
  return ends.size() == 2 ? trip_field(ends.front(), ends.back()) : "";
}

std::string median_of(Node& distance) {
  return tree::text_at(&distance, "rtt") + tree::text_at(tree::entry(&distance, "rtt"), "p50");
}

// Empty unless the scenario gives one time for all regions.
FieldValue common_trip(std::vector<Node>& distances) {
  std::set<std::string> times;
  for (Node& one : distances)
    if (joins_regions(one)) times.insert(median_of(one));
  return times.size() == 1 ? FieldValue{"rtt", *times.begin(), {}, *times.begin() + " apart"}
                           : FieldValue{"rtt", ""};
}

}  // namespace

std::string trip_field(const std::string& one, const std::string& other) {
  return fmt::format("{}{},{}", trip_prefix, std::min(one, other), std::max(one, other));
}

std::vector<FieldValue> trip_values(Node& root, const std::vector<std::string>& regions) {
  constexpr std::size_t most_regions = 5;
  const Node* written = tree::entry(tree::entry(&root, "topology"), "distances");
  std::vector<Node> distances = written == nullptr ? std::vector<Node>() : written->items;
  if (regions.size() > most_regions) return {common_trip(distances)};
  std::vector<FieldValue> all;
  for (auto a = regions.begin(); a != regions.end(); ++a)
    for (auto b = std::next(a); b != regions.end(); ++b) {
      FieldValue& value = all.emplace_back(FieldValue{trip_field(*a, *b), ""});
      const std::string pair = *a + " to " + *b;
      value.label = regions.size() == 2 ? "" : "Round trip " + pair;
      for (Node& one : distances)
        if (field_of_distance(one) == value.name) value.value = median_of(one);
      if (!value.value.empty())
        value.said = regions.size() == 2 ? value.value + " apart" : pair + ' ' + value.value;
    }
  return all;
}

void set_trip(Node& root, const std::string& field, const std::string& time, Context& context) {
  if (!time.empty() && !read_seconds(time)) {
    context.error({}, fmt::format("expected a round-trip time such as 4ms, not '{:.60}'", time));
    return;
  }
  Node* topology = tree::entry(&root, "topology");
  Node* regions = tree::entry(topology, "regions");
  const std::size_t comma = field.find(',');
  if (regions == nullptr || comma == std::string::npos) return;
  const std::vector ends{field.substr(trip_prefix.size(), comma - trip_prefix.size()),
                         field.substr(comma + 1)};
  for (const std::string& end : ends)
    if (std::ranges::none_of(regions->items, [&](Node& one) { return tree::text_at(&one, "name") == end; }))
      return;

  const Node* written = topology->find("distances");
  Node distances = written == nullptr ? tree::list({}, {}) : *written;
  auto at = std::ranges::find(distances.items, trip_field(ends.front(), ends.back()), field_of_distance);
  if (at == distances.items.end())
    at = distances.items.insert(at, tree::map({{"between", {}, tree::list(ends, {})}}, {}));
  // The other quantiles belonged to the earlier median. The link's other properties stay.
  if (median_of(*at) != time) tree::put(*at, "rtt", tree::map({{"p50", {}, tree::scalar(time, {})}}, {}));
  if (time.empty()) distances.items.erase(at);
  if (distances.items.empty()) return tree::erase(topology, "distances");
  tree::put(*topology, "distances", std::move(distances));
}

}  // namespace nines::scenarios::serve
