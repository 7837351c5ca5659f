#include "scenarios/sweep/axis_words.hpp"

#include <algorithm>
#include <set>
#include <string_view>

#include "analysis/report/layout.hpp"
#include "analysis/stats/text.hpp"
#include "scenarios/text/quantity.hpp"

namespace nines::scenarios {
namespace {

std::string title_among(const std::vector<Dimension>& all, const Dimension& own) {
  const std::string& path = own.name;
  for (std::size_t dot = path.rfind('.'); dot != std::string::npos && dot > 0; dot = path.rfind('.', dot - 1)) {
    const auto ends_alike = [&](const Dimension& other) { return &other != &own && ('.' + other.name).ends_with(path.substr(dot)); };
    if (std::any_of(all.begin(), all.end(), ends_alike)) continue;
    const std::string title = path.substr(dot + 1);
    const bool is_taken = std::any_of(all.begin(), all.end(), [](const Dimension& other) { return other.name == "replicas" || other.name.ends_with(".replicas"); });
    return title == "replication" && !is_taken ? "replicas" : title;
  }
  return path;
}

// The items of "[a, b]", or the text itself.
std::vector<std::string> items_in(std::string_view label) {
  if (!label.starts_with('[') || !label.ends_with(']')) return {std::string(label)};
  std::vector<std::string> items;
  for (label = label.substr(1, label.size() - 2);; label.remove_prefix(items.back().size() + 2)) {
    items.emplace_back(label.substr(0, label.find(", ")));
    if (items.back().size() == label.size()) return items;
  }
}

// The region that all zones of an axis are in. Empty if there is none, or if the axis sets something else.
std::string common_region(const Dimension& dimension) {
  if (!dimension.name.ends_with(".zones")) return {};
  std::set<std::string> regions;
  for (const std::string& label : dimension.labels)
    for (const std::string& zone : items_in(label)) regions.insert(zone.find('/') == std::string::npos ? "" : zone.substr(0, zone.find('/')));
  return regions.size() == 1 ? *regions.begin() : std::string();
}

std::string zones_without(const std::string& region, const std::string& label) {
  std::string text;
  for (const std::string& item : items_in(label)) {
    const std::string zone = item.substr(region.size() + 1);
    text += (text.empty() ? "" : ", ") + (zone == "*" ? "all" : zone);
  }
  return text;
}

// "0.632/year" for "0.632456/year".
std::string with_fewer_digits(const std::string& label) {
  constexpr int digits = 3;
  const std::size_t end = std::min(label.find_first_not_of("0123456789."), label.size()), point = label.find('.');
  const auto number = point < end ? read_number(label.substr(0, end)) : std::nullopt;
  if (!number) return label;
  const std::string rounded = analysis::significant(*number, digits);
  return rounded.size() + 2 <= end && rounded.find('e') == std::string::npos ? rounded + label.substr(end) : label;
}

}  // namespace

AxisWords::AxisWords(const Space& space) : space_(&space) {
  for (const Dimension& dimension : space.dimensions()) {
    Words& words = axes_.emplace_back(Words{title_among(space.dimensions(), dimension), common_region(dimension), {}});
    for (const std::string& label : dimension.labels)
      words.values.push_back(!words.region.empty() ? zones_without(words.region, label) : dimension.numbers.empty() ? label : with_fewer_digits(label));
    if (std::set<std::string>(words.values.begin(), words.values.end()).size() == words.values.size()) continue;
    words.values = dimension.labels;  // The short forms must not look alike.
    words.region.clear();
  }
}

template <class Wanted>
std::string AxisWords::said(std::uint64_t point, Wanted is_wanted) const {
  const std::vector<std::size_t> at = space_->coordinates(point);
  std::string text;
  for (std::size_t axis = 0; axis < at.size(); ++axis) {
    const Dimension& dimension = space_->dimensions()[axis];
    if (!is_wanted(dimension)) continue;
    text += (text.empty() ? "" : ", ") + title(axis) + ' ' + (region(axis).empty() ? value(axis, at[axis]) : dimension.labels[at[axis]]);
  }
  return analysis::plain(text);
}

std::string AxisWords::design(std::uint64_t point) const {
  return said(point, [](const Dimension& dimension) { return !dimension.is_condition; });
}

std::string AxisWords::conditions(std::uint64_t point) const {
  return said(point, [](const Dimension& dimension) { return dimension.is_condition; });
}

}  // namespace nines::scenarios
