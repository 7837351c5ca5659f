#include "scenarios/reader/schema/shorthand/varied.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "scenarios/reader/schema/documents/document.hpp"
#include "scenarios/reader/schema/resolve/resolve.hpp"
#include "scenarios/reader/schema/shorthand/shorthand.hpp"
#include "scenarios/reader/schema/shorthand/tree.hpp"
#include "scenarios/reader/text/detail/stated_load.hpp"

namespace nines::scenarios {
namespace {

// The position of the next comma outside brackets and quotes, or the size of the text.
std::size_t next_comma(std::string_view text, std::size_t at) {
  int depth = 0;
  for (char quote = 0; at < text.size() && (text[at] != ',' || depth > 0 || quote != 0); ++at) {
    const char c = text[at];
    if (quote != 0)
      quote = c == quote ? '\0' : quote;
    else if (c == '"' || c == '\'')
      quote = c;
    else
      depth += c == '[' || c == '{' ? 1 : c == ']' || c == '}' ? -1 : 0;
  }
  return at;
}

// The length of the first value.
std::size_t first_value(std::string_view text) {
  const std::size_t unit = std::min(text.size(), text.find_first_not_of("0123456789,")), end_of_load = next_comma(text, unit);
  return read_load(text.substr(0, end_of_load)) ? end_of_load : next_comma(text, 0);
}

// Turns a key of the cluster, such as "spread", into its path. Short names and sections come first.
std::string with_cluster_path(const std::string& name) {
  const Fields<ClusterDocument> keys = Table<ClusterDocument>::fields();
  const bool is_key = std::any_of(keys.begin(), keys.end(), [&](const AnyField& key) { return name == key.name; });
  return is_key && !is_short_name(name) && !is_section(name) ? "cluster." + name : name;
}

// A name without a dot is a short name or a whole section.
void check_name(const std::string& name, const Place& place, Context& context) {
  if (name.find('.') != std::string::npos || is_short_name(name) || is_section(name)) return;
  context.error(place, fmt::format("'{:.60}' cannot be varied. The short names are {}; any other value has a path, such as operations.coverage", name,
                                   fmt::join(short_names(), ", ")));
}

Node::Entry axis_entry(const std::string& text, Context& context) {
  const Place place{"--vary " + text.substr(0, 200), 0, 0};
  const std::size_t equals = std::min(text.find('='), text.size());
  Node::Entry entry{with_cluster_path(text.substr(0, equals)), place, tree::list({}, place)};
  check_name(entry.key, place, context);
  for (const std::string& written : varied_values(std::string_view(text).substr(std::min(equals + 1, text.size())))) {
    if (auto value = value_of({written, place}))
      entry.value.items.push_back(std::move(*value));
    else
      context.error(place, "a value is empty or not valid YAML");
  }
  return entry;
}

bool sets_the_same(const Axis& axis, const std::string& path) {
  return axis.name == path || stands_for(path, axis.name) || std::any_of(axis.paths.begin(), axis.paths.end(), [&](const AxisPath& own) {
           return own.path == path || own.path.starts_with(path + '.') || stands_for(path, own.path) || stands_for(own.path, path);
         });
}

}  // namespace

std::vector<std::string> varied_values(std::string_view text) {
  std::vector<std::string> values;
  for (;; text.remove_prefix(values.back().size() + 1)) {
    values.emplace_back(text.substr(0, first_value(text)));
    if (values.back().size() == text.size()) return values;
  }
}

Result<void> add_varied_axes(const std::vector<std::string>& varied, Sweep& sweep) {
  if (varied.empty()) return {};
  Context context;
  Node written = tree::map({}, {"--vary", 0, 0});
  for (const std::string& text : varied) {
    Node::Entry entry = axis_entry(text, context);
    for (const Node::Entry& earlier : written.entries)
      if (entry.key == earlier.key || stands_for(entry.key, earlier.key) || stands_for(earlier.key, entry.key))
        context.error(entry.place, fmt::format("'{:.60}' is varied already", earlier.key));
    written.entries.push_back(std::move(entry));
  }
  std::vector<Axis> axes;
  if (context.error_count() > 0 || !Axes::read(written, axes, context)) return fail(context.finish());
  for (const Axis& axis : axes) std::erase_if(sweep.axes, [&](const Axis& own) { return sets_the_same(own, axis.name); });
  sweep.axes.insert(sweep.axes.end(), axes.begin(), axes.end());
  return {};
}

}  // namespace nines::scenarios
