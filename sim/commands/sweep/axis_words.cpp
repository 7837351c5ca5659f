#include "sim/commands/sweep/axis_words.hpp"

#include <algorithm>
#include <iterator>
#include <set>
#include <string_view>

#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/text.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/schema/shorthand/shorthand.hpp"
#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios {
namespace {

// The last `keys` keys of a path as words, which a heading can wrap: "raft election timeout".
std::string last_keys(std::string_view path, std::size_t keys) {
  std::size_t begin = path.size();
  for (; begin > 0 && (path[begin - 1] != '.' || --keys > 0); --begin) {
  }
  std::string words;
  for (const char c : path.substr(begin)) {
    const bool begins_word = c >= 'A' && c <= 'Z' && !words.empty() && words.back() >= 'a' && words.back() <= 'z';
    if (c == '.' || begins_word) words += ' ';
    if (c != '.') words += begins_word ? static_cast<char>(c - 'A' + 'a') : c;
  }
  return words;
}

std::string usual_title(const Dimension& axis) {
  const std::string& path = axis.name;
  if (!axis.also.empty() || (is_short_name(path) && path.find('.') != std::string::npos)) return path;
  std::string key = last_keys(path, 1);
  if (key == "replication") return "replicas";
  if (path.ends_with(".load.processInstances") || path.ends_with(".load.appends")) return "load";
  if (key == "type" && !path.ends_with(".disk.type")) return "machine";
  const bool needs_parent = key == "every" || key == "rate" || key == "kind" || key == "size" || key == "type";
  return needs_parent ? last_keys(path, 2) : key;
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

// "3" for the label "3, 3" of an axis that gives the same value to several paths.
std::string without_repeats(const Dimension& axis, std::size_t index) {
  const std::string& first = axis.also.front().labels[index];
  std::string repeated = first;
  for (std::size_t path = 1; path < axis.also.size(); ++path) repeated += ", " + first;
  return axis.labels[index] == repeated ? first : axis.labels[index];
}

std::string short_value(const Dimension& axis, const std::string& region, std::size_t index) {
  if (!region.empty()) return zones_without(region, axis.labels[index]);
  if (!axis.also.empty()) return without_repeats(axis, index);
  return axis.numbers.empty() ? axis.labels[index] : with_fewer_digits(axis.labels[index]);
}

}  // namespace

// Titles that several axes would share get more keys of their paths.
std::vector<std::string> axis_titles(const std::vector<Dimension>& axes) {
  std::vector<std::string> titles;
  std::transform(axes.begin(), axes.end(), std::back_inserter(titles), usual_title);
  constexpr std::size_t most_keys = 6;
  for (std::size_t keys = 2; keys <= most_keys; ++keys) {
    const std::vector<std::string> before = titles;
    for (std::size_t i = 0; i < axes.size(); ++i)
      if (std::count(before.begin(), before.end(), before[i]) > 1) titles[i] = last_keys(axes[i].name, keys);
  }
  return titles;
}

analysis::ProductWords product_words(const Space& space, std::uint64_t point) {
  const auto sets_product = [](const Dimension& path) { return path.name.ends_with("profile") || path.name == "product"; };
  const auto changes_product = [&](const Dimension& axis) { return sets_product(axis) || std::ranges::any_of(axis.also, sets_product); };
  const auto read = space.without_trace(point);
  return !read || !*read || std::ranges::any_of(space.dimensions(), changes_product) ? analysis::ProductWords{} : table_words_of(**read);
}

std::vector<std::string> chosen_regions_said(const Space& space, const std::vector<std::uint64_t>& points) {
  if (std::ranges::count(space.dimensions(), "regions", &Dimension::name) == 0) return {};
  std::set<std::string> all;
  for (const std::uint64_t point : points) {
    const std::optional<Scenario> read = space.without_trace(point).value_or(std::nullopt);
    if (!read || read->topology.regions.size() < 2) continue;
    std::vector<std::string> names(read->topology.regions.size());
    std::ranges::transform(read->topology.regions, names.begin(), &Region::name);
    all.insert("The " + std::to_string(names.size()) + " regions are " + analysis::listed(names) + '.');
  }
  return {all.begin(), all.end()};
}

AxisWords::AxisWords(const Space& space) : space_(&space) {
  const std::vector<std::string> titles = axis_titles(space.dimensions());
  for (const Dimension& dimension : space.dimensions()) {
    Words& words = axes_.emplace_back(Words{titles[axes_.size()], common_region(dimension), {}});
    for (std::size_t i = 0; i < dimension.labels.size(); ++i) words.values.push_back(short_value(dimension, words.region, i));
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

std::string AxisWords::conditions(std::uint64_t point, std::optional<std::size_t> except) const {
  return said(point, [&](const Dimension& dimension) { return dimension.is_condition && !(except && &dimension == &space_->dimensions()[*except]); });
}

}  // namespace nines::scenarios
