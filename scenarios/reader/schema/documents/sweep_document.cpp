#include "scenarios/reader/schema/documents/sweep_document.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace nines::scenarios {

namespace {

// Any scalar: a number with or without a unit, or a label.
struct OneWord {
  using Value = std::string;
  static bool read(const Node& node, std::string& out, Context& context) {
    if (!check_scalar(node, "one value", context)) return false;
    if (node.text.size() > 100) return context.error(node.place, "this value is longer than 100 bytes");
    out = node.text;
    return true;
  }
  static std::string schema(Definitions&) { return called(types_schema({"string", "number"}), "a value"); }
};

struct AxisDocument {
  RangeDocument range;
  Written<std::vector<AxisPath>> zip;
  Written<std::vector<Written<std::string>>> labels;
};

struct Zip {
  using Value = std::vector<AxisPath>;
  static bool read(const Node& node, Value& out, Context& context);
  static std::string schema(Definitions& definitions);
};

}  // namespace

template <>
struct Table<AxisDocument> {
  static const char* name() { return "axis"; }
  static Fields<AxisDocument> fields() {
    static constexpr Field<AxisDocument> all[]{
        inner_field<OneWord, &AxisDocument::range, &RangeDocument::from>("from", "", "", "The first value, such as 10/s."),
        inner_field<OneWord, &AxisDocument::range, &RangeDocument::to>(
            "to", "", "", "The last value. With 'step', the range ends at the last step that does not go beyond this value."),
        inner_field<OneWord, &AxisDocument::range, &RangeDocument::step>("step", "", "",
                                                                         "The difference between two values. Give either step or values."),
        inner_field<Integer<2, most_values>, &AxisDocument::range, &RangeDocument::values>("values", "", "",
                                                                                           "The number of values, including the first and the last."),
        inner_field<Enum<Spacing>, &AxisDocument::range, &RangeDocument::spacing>(
            "spacing", "", "",
            "Only with 'values': whether neighbouring values have equal differences ('linear') or equal ratios ('geometric'). Default: linear."),
        optional_field<Zip, &AxisDocument::zip>("zip", "Several paths that change together, each with its values. They form a single axis."),
        optional_field<List<Sited<OneWord>, 1>, &AxisDocument::labels>("labels", "Only with zip: a name for each of the combined values."),
    };
    return all;
  }
};

namespace {

std::string schema_of_values(Definitions& definitions) {
  return any_of({called(any_list_schema(1), "a list of values"), Object<AxisDocument>::schema(definitions)});
}

enum class Together : std::uint8_t { refused, allowed };

// `together` is refused for the paths of a zip. Their values may repeat, as long as no combination does.
bool read_list(const Node& node, Together together, std::vector<WrittenText>& out, Context& context) {
  if (node.items.size() > most_values) return context.error(node.place, "an axis can have at most " + std::to_string(most_values) + " values");
  bool good = true;
  std::map<std::string, int, std::less<>> seen;
  for (const Node& item : node.items) {
    std::string text = item.written();
    if (item.kind == Node::Kind::missing || (item.kind == Node::Kind::scalar && item.text.empty()))
      good = context.error(item.place, "this element has no value");
    else if (!seen.emplace(text, 0).second && together == Together::allowed)
      good = context.error(item.place, item.flow() + " is given twice. The values of an axis must be different");
    else
      out.push_back({std::move(text), item.place});
  }
  return good;
}

// Reports a combination of values that a zip contains twice.
bool check_combinations(const Axis& axis, Context& context) {
  bool good = true;
  std::set<std::vector<std::string_view>> seen;
  for (std::size_t i = 0; i < axis.size(); ++i) {
    std::vector<std::string_view> combination;
    for (const AxisPath& path : axis.paths)
      if (i < path.values.size()) combination.push_back(path.values[i].text);
    if (!seen.insert(std::move(combination)).second)
      good = context.error(axis.paths.front().values[i].place,
                           axis.paths.front().values[i].text + " is given twice with the same other values. Each combination must be different");
  }
  return good;
}

// Reads a list of values, a range or, if `together` allows it, several paths that change together.
bool read_axis(const Node::Entry& entry, Together together, Axis& out, Context& context) {
  out.name = entry.key;
  out.place = entry.place;
  const Node& node = entry.value;
  AxisPath path{.path = entry.key, .place = entry.place, .values = {}};
  if (node.kind == Node::Kind::list && !node.items.empty()) {
    const bool good = read_list(node, together, path.values, context);
    out.paths.push_back(std::move(path));
    return good;
  }
  if (node.kind != Node::Kind::map) return context.error(entry.place, "an axis needs a list of values");
  AxisDocument document;
  if (!Object<AxisDocument>::read(node, document, context)) return false;
  const RangeDocument& range = document.range;
  const bool has_range = range.from.given || range.to.given || range.step.given || range.values.given || range.spacing.given;
  if (!document.zip.given) {
    if (document.labels.given) return context.error(document.labels.place, "'labels' applies only to 'zip'");
    const bool good = write_out(range, entry.place, path.values, context);
    out.paths.push_back(std::move(path));
    return good;
  }
  if (together == Together::refused) return context.error(document.zip.place, "'zip' cannot be nested. List all paths in one 'zip'");
  if (has_range) return context.error(entry.place, "give either 'zip' or 'from' and 'to', but not both");
  out.paths = *document.zip;
  for (const auto& label : *document.labels) out.labels.push_back(*label);
  bool good = true;
  for (const auto& other : out.paths)
    if (other.values.size() != out.size())
      good = context.error(other.place, "all paths of a zip need the same number of values, but there are " + std::to_string(other.values.size()) +
                                            " here and " + std::to_string(out.size()) + " for '" + out.paths.front().path + "'");
  if (document.labels.given && out.labels.size() != out.size())
    good = context.error(document.labels.place, std::to_string(out.labels.size()) + " labels are given for " + std::to_string(out.size()) + " values");
  good = good && check_combinations(out, context);
  for (std::size_t i = 0; i < out.labels.size(); ++i)
    if (std::find(out.labels.begin(), out.labels.begin() + static_cast<std::ptrdiff_t>(i), out.labels[i]) != out.labels.begin() + static_cast<std::ptrdiff_t>(i))
      good = context.error(document.labels->at(i).place, "the label '" + out.labels[i] + "' is given twice");
  return good;
}

bool Zip::read(const Node& node, Value& out, Context& context) {
  if (node.kind != Node::Kind::map || node.entries.empty())
    return context.error(node.place, "expected paths and their values, {path: [value, value]}");
  bool good = check_map(node, {}, context);
  for (const auto& entry : node.entries) {
    Axis axis;
    good = read_axis(entry, Together::refused, axis, context) && good;
    if (!axis.paths.empty()) out.push_back(std::move(axis.paths.front()));
  }
  return good;
}
std::string Zip::schema(Definitions& definitions) { return map_schema(schema_of_values(definitions), 1); }

// Is `path` equal to `outer` or below it?
bool lies_within(std::string_view path, std::string_view outer) {
  return path.substr(0, outer.size()) == outer && (path.size() == outer.size() || path[outer.size()] == '.');
}

// Reports paths that cannot vary, and paths that two axes would change.
bool check_paths(const std::vector<Axis>& axes, Context& context) {
  bool good = true;
  std::vector<std::string_view> before;
  for (const auto& axis : axes) {
    if (axis.name == "repeat") good = context.error(axis.place, "an axis cannot be called 'repeat', because 'repeats' uses that name");
    for (const auto& one : axis.paths) {
      for (const char* fixed : {"apiVersion", "kind", "sweep"})
        if (lies_within(one.path, fixed)) good = context.error(one.place, "'" + std::string(fixed) + "' cannot vary");
      for (const auto& earlier : before) {
        if (!lies_within(earlier, one.path)) continue;
        const std::string name(earlier.substr(0, 80));
        good = context.error(one.place, one.path == earlier ? "'" + name + "' varies twice"
                                                            : "'" + name + "' is inside this path and would be overwritten. Put this axis before it");
        break;
      }
      before.push_back(one.path);
    }
  }
  return good;
}

}  // namespace

bool Axes::read(const Node& node, Value& out, Context& context) {
  if (node.kind != Node::Kind::map || node.entries.empty()) return context.error(node.place, "expected axes, {path: [value, value]}");
  if (node.entries.size() > 30) return context.error(node.place, "a sweep can have at most 30 axes");
  bool good = check_map(node, {}, context);
  for (const auto& entry : node.entries) {
    const Context::Step step(context, entry.key);
    const Context::OneValue whole(context, entry.value, true);
    Axis axis;
    if (read_axis(entry, Together::allowed, axis, context))
      out.push_back(std::move(axis));
    else
      good = false;
  }
  return check_paths(out, context) && good;
}

std::string Axes::schema(Definitions& definitions) { return map_schema(schema_of_values(definitions), 1, 30); }

bool ConditionText::read(const Node& node, WrittenText& out, Context& context) {
  if (!Text::read(node, out.text, context)) return false;
  out.place = node.place;
  if (node.quoted) ++out.place.column;
  return true;
}
std::string ConditionText::schema(Definitions& definitions) { return Text::schema(definitions); }

Fields<SweepDocument> Table<SweepDocument>::fields() {
  using D = SweepDocument;
  static constexpr Field<D> all[]{
      required<Axes, &D::axes>("axes", "The settings that the sweep varies. Each key is the path of a setting, followed by the values to try."),
      optional_field<ConditionText, &D::where>(
          "where", "A condition that selects combinations of values, such as 'replication <= brokers'. Default: all combinations."),
      field<Integer<1, 10'000>, &D::repeats>("repeats", "1", "", "How many times each combination is simulated, each time with a different seed."),
      field<Enum<Sweep::Method>, &D::method>(
          "method", "simulate", "works for every scenario",
          "How the designs are evaluated. 'simulate' simulates each one, and 'exact' computes each one analytically. "
          "'adaptive' computes all of them analytically, and then simulates those that are too close to call."),
      optional_field<List<Sited<Text>, 1, Single::allowed>, &D::expect>(
          "expect", "The targets that every combination must meet, in addition to the scenario's own targets."),
  };
  return all;
}

}  // namespace nines::scenarios
