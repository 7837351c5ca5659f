#include "sim/server/controls/limit_fields.hpp"

#include <algorithm>

#include "analysis/report/detail/verdict.hpp"
#include "analysis/report/words.hpp"
#include "scenarios/reader/schema/shorthand/tree.hpp"

namespace nines::scenarios::serve {
namespace {

std::size_t start_of_limit(const Expectation& line) {
  return std::min(line.text.find_first_not_of("<>= ", line.text.find_first_of("<>")), line.text.size());
}

std::string limit_field(const Expectation& line) {
  const std::string start = line.text.substr(0, start_of_limit(line));
  return std::string(limit_prefix) + start.substr(0, start.find_last_not_of(' ') + 1);
}

}  // namespace

std::vector<KeyControl> limit_controls(const Scenario& scenario, const analysis::Report& report) {
  std::vector<KeyControl> all;
  for (const analysis::Expectation& missed : analysis::verdict_of(report).missed) {
    const auto line = std::ranges::find(scenario.expect, missed.text, &Expectation::text);
    if (line == scenario.expect.end() || is_target(*line)) continue;
    const std::string name = limit_field(*line);
    all.push_back(
        {"expect",
         {name, "Limit for " + analysis::metric_called(line->metric),
          "You require " + analysis::requirement_said(missed) + ". An empty field removes that requirement."},
         {name, line->text.substr(start_of_limit(*line))}});
  }
  return all;
}

void set_limit(Node& root, const Scenario& scenario, const std::string& field, const std::string& limit) {
  std::vector<std::string> lines;
  for (const Expectation& line : scenario.expect) {
    if (limit_field(line) != field)
      lines.push_back(line.text);
    else if (!limit.empty())
      lines.push_back(field.substr(limit_prefix.size()) + ' ' + limit);
  }
  if (lines.empty()) return tree::erase(&root, "expect");
  tree::put(root, "expect", tree::list(lines, {}));
}

}  // namespace nines::scenarios::serve
