// Finds keys in a file of values that the chart does not read, because they are misspelt or belong to another release.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "models/base/result.hpp"
#include "scenarios/reader/import/deployment.hpp"
#include "scenarios/reader/import/values.hpp"

namespace nines::scenarios {

// How many keys of the values the chart does not read, with those below them.
std::size_t count_unknown_keys(const Node& values, const ChartDefaults& chart);

// Adds a warning for each unknown key, with the key that was probably meant.
void warn_of_unknown_keys(const Node& values, const ChartDefaults& chart, const std::string& release, Errors& warnings);

// Removes the unknown keys below the brokers' section, so that nothing reads them.
void remove_unknown_keys_of_brokers(Node& values, const ChartDefaults& chart);

// Whether the chart of 8.8 takes the brokers' settings from 'zeebe', as up to 8.7.
bool reads_old_sections(const Node& values);

// A pre-release may read keys that the final chart does not have. Names those that may matter as not read, so that the gate does not pass them.
void name_keys_of_pre_release(const Node& values, const ChartDefaults& chart, std::vector<UnreadSetting>& unread);

}  // namespace nines::scenarios
