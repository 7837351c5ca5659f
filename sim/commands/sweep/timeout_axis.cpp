#include "sim/commands/sweep/detail/timeout_axis.hpp"

#include <algorithm>
#include <utility>
#include <cmath>

#include <fmt/format.h>

#include "analysis/report/words.hpp"
#include "scenarios/reader/translate/support.hpp"
#include "scenarios/reader/translate/translate.hpp"

namespace nines::scenarios {
namespace {

bool sets_timeouts(const Dimension& path) {
  return (path.name == "election-timeout" || path.name.ends_with(".raft.electionTimeout")) && path.numbers.size() > 1;
}

struct TimeoutLimits {
  LeastElectionTimeout least{};
  std::optional<double> default_s{};
};

// `path` is that of the timeout, and names its cluster if there are several.
TimeoutLimits timeout_limits_at(const Space& space, const std::string& path, std::uint64_t point) {
  auto read = space.without_trace(point);
  if (!read || !*read) return {};
  Scenario& scenario = **read;
  scenario.trace.reset();  // It is not read, and the distances do not depend on it.
  std::size_t cluster = 0;
  for (std::size_t c = 0; c < scenario.clusters.size(); ++c)
    if (path.starts_with("clusters." + scenario.clusters[c].name + '.')) cluster = c;
  const ProfileEntry* entry = space.catalogs().profile(scenario.clusters[cluster].profile_name);
  return {least_election_timeout(scenario.clusters[cluster], to_world(scenario), cluster),
          entry == nullptr ? std::nullopt : std::optional(seconds(entry->profile.election_timeout))};
}

}  // namespace

std::optional<TimeoutAxis> TimeoutAxis::of(const Space& space) {
  const auto is_of_raft = [](const Dimension& path) { return path.name.find(".raft.") != std::string::npos; };
  for (std::size_t axis = 0; axis < space.dimensions().size(); ++axis) {
    const Dimension& whole = space.dimensions()[axis];
    if (whole.also.empty() && sets_timeouts(whole)) return TimeoutAxis(space, axis, whole);
    const auto part = std::find_if(whole.also.begin(), whole.also.end(), sets_timeouts);
    if (part != whole.also.end() && std::all_of(whole.also.begin(), whole.also.end(), is_of_raft)) return TimeoutAxis(space, axis, *part);
  }
  return std::nullopt;
}

TimeoutAxis::TimeoutAxis(const Space& space, std::size_t axis, const Dimension& timeouts) : space_(&space), timeouts_(&timeouts) {
  for (std::size_t later = axis + 1; later < space.dimensions().size(); ++later) stride_ *= space.dimensions()[later].labels.size();
}

std::size_t TimeoutAxis::index_at(std::uint64_t point) const { return point / stride_ % timeouts_->numbers.size(); }

std::uint64_t TimeoutAxis::line_of(std::uint64_t point) const { return point - index_at(point) * stride_; }

std::uint64_t TimeoutAxis::preferred(const std::vector<std::uint64_t>& points) const {
  if (points.size() == 1) return points.front();
  const double least_s = timeout_limits_at(*space_, timeouts_->name, points.front()).least.seconds;
  const auto order = [&](std::uint64_t point) {
    const bool is_too_short = seconds_at(point) < least_s;
    return std::pair(is_too_short, is_too_short ? -seconds_at(point) : seconds_at(point));
  };
  return *std::min_element(points.begin(), points.end(), [&](std::uint64_t a, std::uint64_t b) { return order(a) < order(b); });
}

std::optional<std::uint64_t> TimeoutAxis::with_default(const std::vector<std::uint64_t>& points) const {
  if (points.size() == 1) return std::nullopt;
  const TimeoutLimits limits = timeout_limits_at(*space_, timeouts_->name, points.front());
  if (!limits.default_s || *limits.default_s < limits.least.seconds) return std::nullopt;
  const auto found = std::ranges::find_if(points, [&](std::uint64_t point) { return std::fabs(seconds_at(point) - *limits.default_s) < 1e-6; });
  return found == points.end() ? std::nullopt : std::optional(*found);
}

std::string TimeoutAxis::reason(std::uint64_t preferred) const {
  const LeastElectionTimeout least = timeout_limits_at(*space_, timeouts_->name, preferred).least;
  const std::string limit = fmt::format("{} round trips ({})", least.round_trips, analysis::time_said(least.seconds));
  return seconds_at(preferred) < least.seconds ? "shorter than the advisable " + limit + ", but the longest one" : "the shortest one of at least " + limit;
}

}  // namespace nines::scenarios
