#include "sim/cli/moved_settings.hpp"

#include <algorithm>
#include <set>
#include <vector>

#include <fmt/format.h>

#include "scenarios/reader/schema/shorthand/moved.hpp"
#include "scenarios/reader/schema/shorthand/shorthand.hpp"
#include "sim/cli/options/words.hpp"
#include "analysis/report/words.hpp"

namespace nines::scenarios {
namespace {

std::string note_on_changes(const std::vector<Setting>& settings, const std::vector<std::string>& changes, const std::string& prefix) {
  if (changes.empty()) return {};
  std::set<std::string> names;
  for (const Setting& setting : settings)
    if (is_short_name(setting.path)) names.insert(setting.path);
  const std::string subject = names.size() == 1 ? shown(*names.begin()) + " also changes" : "to apply your settings, nines also changes";
  return fmt::format("{}: note: {} {}\n", prefix, subject, analysis::listed(changes));
}

}  // namespace

std::string note_on_moved_settings(const Source& source, const std::string& prefix) {
  constexpr std::size_t longest_value = 60;
  std::vector<std::string> changes;
  for (const auto& [path, value] : moved_settings(source.inputs().scenario, source.inputs().basis.get(), source.settings(), source.catalogs()))
    changes.push_back(value.size() > longest_value ? path : fmt::format("{} ({})", path, value.empty() ? "removed" : "now " + value));
  return note_on_changes(source.settings(), changes, prefix);
}

std::string note_on_moved_settings(const SpaceSource& source, const Space& space) {
  constexpr std::uint64_t most_compared = 256;
  constexpr std::uint64_t stride = 1'000'000'007;  // A prime, so that the points differ in every axis.
  std::set<std::string> paths;
  for (std::uint64_t i = 0; i < std::min(space.points(), most_compared); ++i)
    for (const MovedSetting& moved : moved_settings({source.file, source.text}, source.basis.get(), space.settings(i * stride % space.points()), space.catalogs()))
      paths.insert(moved.path);
  return note_on_changes(space.settings(0), {paths.begin(), paths.end()}, "nines");
}

}  // namespace nines::scenarios
