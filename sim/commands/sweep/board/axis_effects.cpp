#include "sim/commands/sweep/board/axis_effects.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <string_view>
#include <tuple>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/stats/known_metrics.hpp"

namespace nines::scenarios::board {
namespace {

using BoardDesign = analysis::board::Design;

// "3 zones instead of 1". Designs that differ in several axes are named by all of these.
std::string exchange_said(const BoardDesign& from, const BoardDesign& to) {
  std::vector<std::string> was, is;
  std::string value;
  for (std::size_t axis = 0; axis < to.keys.size(); ++axis) {
    if (from.keys[axis].value == to.keys[axis].value) continue;
    was.push_back(from.keys[axis].phrase);
    is.push_back(to.keys[axis].phrase);
    value = was.back().starts_with("zone ") ? was.back() : from.keys[axis].value;
  }
  if (was.size() == 1) was = {value};
  return fmt::format("{} instead of {}", fmt::join(is, ", "), fmt::join(was, ", "));
}

double spread_of(std::span<const BoardDesign* const> line) {
  double least = HUGE_VAL, most = 0;
  for (const BoardDesign* design : line) {
    const double minutes = design->value(analysis::named::downtime).value_or(0);
    if (minutes > 0) least = std::min(least, minutes);
    most = std::max(most, minutes);
  }
  return most > 0 ? std::log(most / least) : 0;
}

}  // namespace

std::string key_phrase(const std::string& title, const std::string& value) {
  constexpr std::array<std::string_view, 9> counted{
      "zones", "regions", "brokers", "members", "nodes", "replicas", "partitions", "servers", "controllers"};
  const bool is_count = !value.empty() && value.find_first_not_of("0123456789") == std::string::npos;
  if (!is_count && title == "zones" && value == "all") return "all zones";
  if (!is_count && title == "zones" && value.find_first_of(",*") == std::string::npos) return "zone " + value;
  if (!is_count || std::ranges::count(counted, title) == 0) return title + ' ' + value;
  return value + ' ' + (value == "1" ? title.substr(0, title.size() - 1) : title);
}

std::string unusable_said(std::span<const BoardDesign* const> line, const BoardDesign& anchor,
                          std::size_t axis) {
  std::vector<std::string> phrases;
  for (const BoardDesign* design : line) {
    if (design == &anchor) continue;
    if (design->verdict.obstacles.empty()) return {};
    phrases.push_back(design->keys[axis].phrase);
  }
  return fmt::format("No design with {} works and is supported.", fmt::join(phrases, " or "));
}

AxisEffect axis_effect(std::span<const BoardDesign* const> line, const BoardDesign& anchor,
                       std::span<const std::string> varied) {
  const auto at = std::ranges::find(line, &anchor) - line.begin();
  const auto pair_with = [&](std::ptrdiff_t other) {
    const BoardDesign* partner = line[static_cast<std::size_t>(other)];
    return other < at ? std::pair(partner, &anchor) : std::pair(&anchor, partner);
  };
  // A design on an unknown machine is not supported, and has no throughput.
  const auto cannot_work = [](const BoardDesign* design) {
    return design->verdict.kind == analysis::DesignVerdict::Kind::cannot_work ||
           (!design->verdict.obstacles.empty() && !design->value(analysis::named::throughput_healthy));
  };
  // The first step that gains something says most. Without one, the longest step does.
  const auto rank = [&](std::ptrdiff_t other) {
    const auto [from, to] = pair_with(other);
    const bool gains = gains_anything(*from, *to, varied);
    return std::tuple(cannot_work(from) || cannot_work(to), !gains, to->is_ruled_out(),
                      gains ? other : -std::abs(other - at));
  };
  std::ptrdiff_t best = at == 0 ? 1 : 0;
  for (std::ptrdiff_t other = 0; other < std::ssize(line); ++other)
    if (other != at && rank(other) < rank(best)) best = other;

  const auto [from, to] = pair_with(best);
  const BoardDesign* partner = from == &anchor ? to : from;
  if (cannot_work(partner))
    return {fmt::format("With {}, the design is ruled out ({}).", exchange_said(anchor, *partner),
                        objection_to(*partner)),
            partner, spread_of(line)};
  std::string words =
      "With " + exchange_said(*from, *to) + ", the design " + effect_said(*from, *to, varied) + '.';
  if (to->is_ruled_out()) words += " It is ruled out (" + objection_to(*to) + ").";
  words += held_back_said(*from, *to);
  return {std::move(words), partner, spread_of(line)};
}

}  // namespace nines::scenarios::board
