#include "scenarios/reader/schema/unfit_incidents.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "scenarios/reader/schema/resolve/resolve.hpp"
#include "scenarios/reader/schema/shorthand/tree.hpp"

namespace nines::scenarios {
namespace {

Errors errors_of_tree(const Node& root, const Catalogs& catalogs) {
  Context context;
  const std::vector<std::string> nothing;
  context.only = &nothing;
  read_tree(root, root.place.file, catalogs, context);
  return context.finish();
}

}  // namespace

bool leave_out_unfit_incidents(Node& root, const SourceFile& scenario, const Basis* basis, const std::vector<Setting>& settings,
                               const Catalogs& catalogs, Context& context) {
  const auto changes_incident = [](const Setting& setting) { return setting.path.starts_with("incidents"); };
  if (root.find("incidents") == nullptr || settings.empty() || std::any_of(settings.begin(), settings.end(), changes_incident)) return false;
  if (errors_of_tree(root, catalogs).empty()) return false;
  Node trial = root;
  tree::erase(&trial, "incidents");
  Context ignored;
  const auto unchanged = scenario_tree(scenario, basis, {}, &catalogs, ignored);
  if (!errors_of_tree(trial, catalogs).empty() || !unchanged || !errors_of_tree(*unchanged, catalogs).empty()) return false;
  Node& incidents = *tree::entry(&root, "incidents");
  std::erase_if(incidents.entries, [&](const Node::Entry& incident) {
    tree::put(trial, "incidents", tree::map({incident}, incidents.place));
    const Errors errors = errors_of_tree(trial, catalogs);
    if (!errors.empty())
      context.warning(errors.front().place, fmt::format("the incident '{}' does not fit this design and is left out: {}", incident.key, errors.front().what));
    return !errors.empty();
  });
  if (incidents.entries.empty()) tree::erase(&root, "incidents");
  return true;
}

}  // namespace nines::scenarios
