#include "scenarios/reader/text/suggest.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "scenarios/reader/text/decode.hpp"
#include "scenarios/reader/text/shortened.hpp"

namespace nines::scenarios {
namespace {

std::vector<std::string_view> parts_of_name(std::string_view name) {
  std::vector<std::string_view> parts;
  while (!name.empty()) {
    const std::string_view part = name.substr(0, name.find_first_of("-_./ "));
    if (!part.empty()) parts.push_back(part);
    name.remove_prefix(std::min(name.size(), part.size() + 1));
  }
  return parts;
}

// The letters of `word` that a name lacks, part by part: "etcd" is near "etcd-five-nodes". A part that begins with another letter is further away.
std::size_t distance_by_parts(std::string_view word, std::string_view name) {
  std::size_t sum = 0;
  for (const std::string_view part : parts_of_name(word)) {
    std::size_t least = part.size() + 1;
    for (const std::string_view other : parts_of_name(name))
      least = std::min(least, other.starts_with(part) ? 0 : edit_distance(part, other) + (part.front() == other.front() ? 0 : 1));
    sum += least;
  }
  return sum;
}

}  // namespace

std::size_t edit_distance(std::string_view a, std::string_view b) {
  std::vector<std::size_t> before(b.size() + 1), above(b.size() + 1), row(b.size() + 1);
  for (std::size_t j = 0; j <= b.size(); ++j) above[j] = j;
  for (std::size_t i = 1; i <= a.size(); ++i) {
    row[0] = i;
    for (std::size_t j = 1; j <= b.size(); ++j) {
      const std::size_t cost = a[i - 1] == b[j - 1] ? 0 : 1;
      row[j] = std::min({above[j] + 1, row[j - 1] + 1, above[j - 1] + cost});
      if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1]) row[j] = std::min(row[j], before[j - 2] + 1);
    }
    std::swap(before, above);
    std::swap(above, row);
  }
  return above[b.size()];
}

std::string suggest(std::string_view word, const std::vector<std::string>& known) {
  if (const std::string near = nearest(word, known); !near.empty()) return "; did you mean '" + near + "'?";
  constexpr std::size_t most_listed = 30;
  if (known.size() <= most_listed) return known.empty() ? "" : fmt::format("; the choices are {}", fmt::join(known, ", "));
  word = word.substr(0, longest_name);
  std::vector<std::tuple<std::size_t, std::size_t, std::string_view>> ranked;
  ranked.reserve(known.size());
  for (const std::string& name : known) ranked.emplace_back(distance_by_parts(word, name), edit_distance(word, name), name);
  std::sort(ranked.begin(), ranked.end());
  return fmt::format("; the closest of the {} choices are {}, {} and {}", known.size(), std::get<2>(ranked[0]), std::get<2>(ranked[1]), std::get<2>(ranked[2]));
}

}  // namespace nines::scenarios
