#include "sim/server/changes.hpp"

#include <utility>

#include "scenarios/reader/text/quantity.hpp"
#include "sim/server/controls/trip_fields.hpp"
#include "sim/server/field_change.hpp"
#include "sim/server/proposed_settings.hpp"

namespace nines::scenarios::serve {
namespace {

// The second and third region can only be named, and get a round trip, once they exist. So their changes move behind the new number of regions, or are dropped.
void follow_regions(std::vector<FieldChange>& changes, const std::string& regions) {
  std::vector<FieldChange> names;
  std::erase_if(changes, [&](const FieldChange& one) {
    const std::size_t index = one.field == "rtt" || one.field.starts_with(trip_prefix) ? 1 : region_index_of(one.field).value_or(0);
    if (index > 0 && std::cmp_less(index, read_whole(regions).value_or(0))) names.push_back(one);
    return index > 0;
  });
  changes.insert(changes.end(), names.begin(), names.end());
}

std::vector<FieldChange> latest_of_each_field(const std::vector<FieldChange>& changes) {
  std::vector<FieldChange> latest;
  for (const FieldChange& change : changes) {
    // A region or a machine that was chosen after a cloud exists only there, so that change of the cloud must stay.
    if (change.field == "cloud" && !latest.empty() && latest.back().field == "cloud") latest.pop_back();
    if (change.field != settings_field && change.field != "cloud")
      std::erase_if(latest, [&](const FieldChange& one) { return one.field == change.field; });
    latest.push_back(change);
    if (change.field == "regions") follow_regions(latest, change.value);
  }
  return latest;
}

Result<ChangedDesign> applied_in_order(const OpenDesign& base, const std::vector<FieldChange>& changes, const Source& start) {
  ChangedDesign result{base, {}};
  for (const FieldChange& change : changes) {
    auto next = with_change(result.design, change.field, change.value, start);
    if (!next) {
      for (Error& error : next.error()) error.place = {change.field, 0, 0};
      return fail(next.error());
    }
    if (identity_of(next->source) == identity_of(result.design.source)) {
      result.design.notes = std::move(next->notes);
      continue;
    }
    result.design = std::move(*next);
    result.changes.push_back(change);
  }
  return result;
}

}  // namespace

Result<ChangedDesign> with_changes(const OpenDesign& base, const std::vector<FieldChange>& changes, const Source& start) {
  const std::vector<FieldChange> latest = latest_of_each_field(changes);
  auto result = applied_in_order(base, latest, start);
  if (!result && latest != changes) return applied_in_order(base, changes, start);
  return result;
}

}  // namespace nines::scenarios::serve
