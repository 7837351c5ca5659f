// Finds out which release of Camunda's chart the values are for.
#pragma once

#include <string>
#include <string_view>

#include "models/base/result.hpp"
#include "scenarios/reader/import/helm/helm.hpp"
#include "scenarios/reader/import/values.hpp"

namespace nines::scenarios {

// The release of Camunda that a version of its chart belongs to: "12.8.1", "~12.0" and "8.7.3" give "8.7". Empty if the text has no such version.
std::string camunda_release(std::string_view version);

// Null if there is no chart of this release in the catalogue.
const ChartDefaults* find_chart(const Catalogs& catalogs, std::string_view release);

bool is_too_old(const Catalogs& catalogs, const std::string& release);  // Older than every chart in the catalogue.

// Why there is no chart of this release, and what to do.
std::string no_chart(const Catalogs& catalogs, const std::string& release);

// The release that the user asks for with this version. Fails if the catalogue has no chart of it.
Result<std::string> known_release(const std::string& version, const Catalogs& catalogs);

// The release of the chart, in this order: --chart-version, the version that the file names, the tag of an image, the keys of the values.
// Fails if the catalogue has no chart of it. For the release before the oldest chart, that chart is assumed.
Result<Said<std::string>> choose_release(const ImportSettings& settings, const Said<std::string>& version, const Node& values, const Catalogs& catalogs);

// The tag of the brokers' image if the values have one, or else `release` if that is not assumed.
Said<std::string> version_of_brokers(const Node& values, const Said<std::string>& release);

// The chart for which values are read.
struct ChartRelease {
  std::string name;     // The release of Camunda: "8.9".
  std::string version;  // The version of the chart as the user wrote it, such as "14.7.0" or "~14.7". Empty if it is not known: the newest is assumed.
  ChartDefaults chart;  // Without the keys that came after this version.
};
// `release` is a result of choose_release, and `version` is the one that the files name.
ChartRelease chart_release(const std::string& release, const ImportSettings& settings, const Said<std::string>& version, const Catalogs& catalogs);

// The first version of this release's chart that reads a key: "14.8.0". Empty if all versions treat the key alike.
std::string first_chart_with(std::string_view release, std::string_view key);

// Removes the values that only later versions of the chart read, each with a warning.
void remove_later_keys(Node& values, const ChartRelease& release, Errors& warnings);

}  // namespace nines::scenarios
