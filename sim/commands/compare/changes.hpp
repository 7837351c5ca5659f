// The differences between two scenarios: settings that were changed, and items of the monthly bill.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "analysis/report/book.hpp"
#include "models/base/result.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

struct ChangedSetting {
  std::string path;
  std::string base, head;  // The value as a scenario would write it; empty if the scenario lacks the setting.
  Place place;             // Where HEAD sets the value; line 0 if it does not.
  std::string source{};    // Of a machine that no line of a file gives, such as one that an import assumes. Otherwise empty.
};

// Settings that either scenario writes and that have different values in the two. If there are none: defaults that differ. The order is that of HEAD.
// Names, questions, expectations and simulation settings are left out, because they do not change the design.
std::vector<ChangedSetting> changed_settings(const Scenario& base, const Scenario& head);

analysis::Table sheet_of(const std::vector<ChangedSetting>& changed);
// The subjects of the changed settings, each once and worded for a sentence: "the type of machines", "the load".
std::vector<std::string> subjects_of(const std::vector<ChangedSetting>& changed);
std::string line_of(const ChangedSetting& changed);  // "cluster.replication: 3 -> 1 (cluster.yaml:13)"

// The monthly bills of both scenarios, item by item: items that were added, removed or changed, and the totals. Nothing if a scenario has no bill, or
// if the currencies differ.
std::optional<analysis::Table> bill_difference(const Scenario& base, const Scenario& head);

}  // namespace nines::scenarios
