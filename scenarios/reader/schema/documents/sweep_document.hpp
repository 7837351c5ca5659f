// The section `sweep:` of a scenario as it is written. An axis has a list of values, a range, or several paths that change together.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "scenarios/reader/schema/scenario.hpp"
#include "scenarios/reader/text/decode.hpp"

namespace nines::scenarios {

enum class Spacing : std::uint8_t { linear, geometric };
template <>
struct Words<Spacing> {
  static constexpr std::pair<const char*, Spacing> words[] = {{"linear", Spacing::linear}, {"geometric", Spacing::geometric}};
};
template <>
struct Words<Sweep::Method> {
  using enum Sweep::Method;
  static constexpr std::pair<const char*, Sweep::Method> words[] = {{"simulate", simulate}, {"exact", exact}, {"adaptive", adaptive}};
};

// {path: values, ...}, in the order of the file.
struct Axes {
  using Value = std::vector<Axis>;
  static bool read(const Node& node, Value& out, Context& context);
  static std::string schema(Definitions& definitions);
};

// The text of a condition with the place of its first letter, for errors within it.
struct ConditionText {
  using Value = WrittenText;
  static bool read(const Node& node, WrittenText& out, Context& context);
  static std::string schema(Definitions& definitions);
};

struct SweepDocument {
  std::vector<Axis> axes;
  WrittenText where;
  Written<int> repeats;
  Written<Sweep::Method> method;
  std::vector<Written<std::string>> expect;
};
template <>
struct Table<SweepDocument> {
  static const char* name() { return "sweep"; }
  static Fields<SweepDocument> fields();
};

// A range: `{from: 10/s, to: 1000/s, values: 5, spacing: geometric}` or `{from: 1, to: 9, step: 2}`.
struct RangeDocument {
  Written<std::string> from, to, step;
  Written<int> values;
  Written<Spacing> spacing;
};
// Appends the values of the range to `out`, each as a user would write it in a list.
bool write_out(const RangeDocument& range, const Place& place, std::vector<WrittenText>& out, Context& context);

inline constexpr std::size_t most_values = 10'000;  // The largest number of values of one axis.

}  // namespace nines::scenarios
