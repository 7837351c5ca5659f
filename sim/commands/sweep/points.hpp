// The points of a design space as simulated worlds. They are read when they are needed, and processed in units.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "models/world/options.hpp"
#include "models/world/plan.hpp"
#include "sim/commands/sweep/journal.hpp"
#include "sim/commands/sweep/rows.hpp"
#include "sim/commands/sweep/selection.hpp"
#include "sim/commands/sweep/space.hpp"
#include "sim/commands/sweep/unit.hpp"
#include "sim/run/exact_point.hpp"
#include "sim/run/tally.hpp"

namespace nines::scenarios {

class Simulator;

class Point {
 public:
  explicit Point(Scenario read);
  const Scenario scenario;
  const world::Options world;
  const std::vector<double> levels;  // The uptime levels that the expectations name: see promised_levels.
  // Created by the first call. Can be called on any thread.
  const std::shared_ptr<const world::Plan>& plan() const;
  const Simulator& simulator() const;

 private:
  mutable std::once_flag once_;
  mutable std::shared_ptr<const world::Plan> plan_;
  mutable std::shared_ptr<const Simulator> simulator_;
};

// Thrown if a point is no valid scenario or cannot be solved, for example because the values of its axes contradict each other.
class InvalidPoint : public std::runtime_error {
 public:
  explicit InvalidPoint(Errors all) : std::runtime_error(all.front().what), errors(std::move(all)) {}
  Errors errors;
};

// Copies of an object share their cached data.
class Points {
 public:
  // `base` is the world whose failure rates are used to measure the failovers of solved points, see ExactPoints. The most recently used points are
  // cached.
  Points(Space space, Selection selection, const world::Options& base, std::uint64_t seed, Sweep::Method method);

  const Space& space() const { return space_; }
  // Can be called on any thread. Null if `where` or the selection excludes the point. Throws InvalidPoint.
  std::shared_ptr<const Point> at(std::uint64_t point) const;

  // Processes a unit and returns what is stored in the journal: the bytes of a tally, or the rows of solved points. Some points cannot be solved, for
  // example unstable ones. They get a row without metrics. If the sweep only solves, the row has an alarm with the reason, or this throws InvalidPoint
  // if the base scenario cannot be solved either. Can be called on any thread.
  std::string work_on(const Unit& unit) const;
  // How this build can use the result of a unit that another build of nines stored.
  enum class Use : std::uint8_t {
    none,       // It has another format.
    any_point,  // Like a result of this build.
    // The other build simulated the point with other failure modes, repair times or loads. The result can only be merged with results of that build.
    whole_point,
  };
  Use use_of(const Unit& unit, std::string_view payload, std::string_view identity = {}) const;  // `identity`: see Journal::identities().

  // The largest relative error of a downtime among the points that this process simulated, for their first cluster. Used in progress messages.
  std::optional<double> widest() const;

  // Merges the blocks of a point in their order. Throws UnreadableJournal.
  Tally tally(const Point& point, const Journal& journal, std::span<const Journal::Entry> blocks) const;
  // The result of a simulated point, from the tally of all its replications. Adaptive sweeps evaluate a point repeatedly, so their limits are wider
  // (see for_looking_again).
  Row row(std::uint64_t index, const Point& point, const Tally& tally) const;

 private:
  struct Kept;
  struct Seen;
  Row solved(std::uint64_t index, const Point& point) const;
  std::optional<Tally> stored(std::uint64_t index, const Point& point, std::string_view payload, std::string_view identity) const;

  Space space_;
  Selection selection_;
  std::shared_ptr<Kept> kept_;
  std::shared_ptr<Seen> seen_;
  std::shared_ptr<const ExactPoints> solver_;
  Sweep::Method method_;
  bool can_solve_base_;
};

// The row of a point that has no answer. Its expectations are undecided.
Row row_without_figures(std::uint64_t index, const Point& point, analysis::Alarm why);

}  // namespace nines::scenarios
