#include "sim/cli/commands/stored_design.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "analysis/export/sweep_reading.hpp"
#include "analysis/report/words.hpp"
#include "scenarios/reader/schema/resources.hpp"
#include "sim/cli/commands/advise_inputs.hpp"
#include "sim/cli/load.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/recall.hpp"
#include "sim/commands/report/sweep_designs.hpp"

namespace nines::scenarios {
namespace {

// Reads the rows only if the file does not name its choice.
std::optional<std::uint64_t> advised_point_in(const std::string& file, const analysis::Provenance& from, const Space& space) {
  if (const auto point = advised_design(from); point && *point < space.points()) return point;
  const auto stream = analysis::stream_sweep(file);
  return stream && stream->points == space.points() ? advised_point(*stream, space) : std::nullopt;
}

// The paths that the sweep varies and that no typed setting fixes.
std::vector<std::string> open_axes(const Space& space, const std::vector<Setting>& typed) {
  std::vector<std::string> paths;
  const auto add = [&](const Dimension& axis) {
    if (std::none_of(typed.begin(), typed.end(), [&](const Setting& setting) { return setting.path == axis.name; })) paths.push_back(axis.name);
  };
  for (const Dimension& dimension : space.dimensions()) {
    if (dimension.also.empty()) add(dimension);
    std::for_each(dimension.also.begin(), dimension.also.end(), add);
  }
  return paths;
}

}  // namespace

std::optional<std::uint64_t> advised_point(const analysis::SweepStream& stream, const Space& space) {
  if (const auto point = advised_design(stream.provenance); point && *point < space.points()) return point;
  const Designs designs = sweep_designs(space, stream, StoredAdvice{});
  return designs.chosen ? std::optional(designs.all[*designs.chosen].point) : std::nullopt;
}

tl::expected<Arguments, Exit> with_stored_design(const Arguments& typed, const analysis::StoredInputs& stored) {
  const std::string& file = typed.operands.front();
  auto again = with_stored_scenario(typed, stored);
  if (!again) {
    log_errors(again.error());
    return tl::unexpected(Exit::input_or_output);
  }
  if (stored.kind != analysis::StoredInputs::Kind::sweep) return std::move(*again);

  const auto sweep = stored_sweep(stored.provenance, stored.sweep_text, *again);
  const auto space = sweep ? Space::of(sweep->source, *sweep->catalogs) : Result<Space>(fail(Errors{}));
  const bool is_advice = recorded_arguments(stored.provenance.command).value().command == Command::advise;
  if (const auto point = is_advice && space ? advised_point_in(file, stored.provenance, *space) : std::nullopt) {
    again->settings = space->settings(*point);
    again->settings.insert(again->settings.end(), typed.settings.begin(), typed.settings.end());
    if (!typed.quiet)
      log_plain(fmt::format("This is the advised design of {}{}.\n", file, typed.settings.empty() ? "" : ", changed by your settings"));
    return std::move(*again);
  }
  if (typed.settings.empty()) {
    log_error(file + " contains several designs. Choose one with --set");
    return tl::unexpected(Exit::usage);
  }
  const std::vector<std::string> open = space ? open_axes(*space, typed.settings) : std::vector<std::string>();
  log_warning(fmt::format("{} contains several designs{}. This is {}, changed by your settings{}", file,
                          is_advice ? ", and none is marked as the advised one" : "", is_advice ? "the first one" : "the scenario that the sweep starts from",
                          open.empty() ? "" : ". It keeps its own " + analysis::listed(open)));
  return std::move(*again);
}

}  // namespace nines::scenarios
