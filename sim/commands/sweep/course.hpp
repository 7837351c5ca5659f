// Runs a sweep: determines its units of work, has them processed, and combines the finished ones into one result for each point.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/commands/sweep/crew.hpp"
#include "sim/commands/sweep/journal.hpp"
#include "sim/commands/sweep/points.hpp"
#include "sim/commands/sweep/ranks.hpp"
#include "sim/commands/sweep/rows.hpp"
#include "sim/commands/sweep/shard.hpp"

namespace nines::scenarios {

// The size of a sweep, found by reading all its points once.
struct Survey {
  struct Of {
    std::uint32_t replications = 0;  // 0: the condition `where` excludes the point.
    float guess = 1;                 // The relative time that a replication takes, in an arbitrary unit.
    bool is_restless = false;        // Its timers can fire without any fault, which makes its simulation slow.
  };
  std::vector<Of> points;      // One element for each point. Empty if all points are solved; they are then read only when they are solved.
  std::uint64_t included = 0;  // The number of points that `where` includes, among those that were read.
  Errors invalid;              // The errors of the first few points that are no valid scenarios.
  std::uint64_t invalid_points = 0;
};
Survey survey(const Points& points, Sweep::Method method, int jobs);

// An upper limit of the number of units. A sweep with more than most_units is refused.
double units_in(const Points& points, const Survey& survey, Sweep::Method method);
inline constexpr double most_units = 2e7;

// All units of the sweep, sorted. For an adaptive sweep, whose simulated units are not known beforehand: the units that solve all points.
std::vector<Unit> units_of(const Points& points, const Survey& survey, Sweep::Method method);

struct SweepProgress {
  // The round of an adaptive sweep. Round 0 solves all points; later rounds simulate points whose place in the front or whose expectations are
  // undecided.
  std::uint64_t round = 0;
  std::uint64_t done = 0, of = 0;  // Units of this process in this round.
  double points_per_s = 0;         // Finished points per second. A unit counts as its share of the point's replications.
  std::chrono::duration<double> elapsed{0};
  std::optional<std::chrono::duration<double>> left{};
  std::optional<double> widest{};  // The largest relative error of a downtime, among the points that this process simulated.
};

// The budget of an adaptive sweep, as a share of the replications that a full simulation would need.
inline constexpr double budget_share = 0.2;

using Workforce = std::function<Worked(Queue&, const Execute&, Journal&, const Watch&)>;

struct Working {
  Shard shard{};
  Workforce work = scenarios::work;  // Processes the units: with threads of this process, or with other processes too.
  int jobs = 1;
  int workers = 0;    // The number of parallel workers, if they include other processes; 0: the same as `jobs`.
  Perform perform{};  // Processes one unit, here or in another process. If it is empty, Points::work_on does.
  std::optional<std::chrono::duration<double>> max_time{};
  std::function<bool()> interrupted{};
  std::function<void(const SweepProgress&)> progress{};
};

struct Course {
  Worked worked;
  std::uint64_t rounds = 1;
  std::uint64_t units = 0;     // The number of units in all rounds so far, including those of other processes.
  std::uint64_t finished = 0;  // How many of these units are in the journal.
  Errors invalid;              // Errors of points that are no valid scenarios or cannot be solved.
  std::string why;             // For adaptive sweeps: why no more replications were requested.
  bool complete() const { return finished == units && worked.stop == Stop::budget; }
  std::string stop_reason() const;  // "all 1,000 units"
};

// Processes the units that are not in the journal yet. An adaptive sweep must not run as one of several shards, because shards do not know the
// results of each other.
Course work_through(const Points& points, const Survey& survey, Sweep::Method method, Journal& journal, const Working& working);

// How to process units, and how to report their progress.
struct Tasks {
  Perform perform;
  std::function<double(std::uint64_t point)> guess{};  // See Queue.
  std::function<double(const Unit&)> points_in{};      // For the progress; by default, Unit::points.
  std::function<std::optional<double>()> widest{};     // For the progress.
};

// The same for units of any kind, such as the files of a batch. They are dealt to the shards in their order, and processed by `tasks.perform`.
Course work_through(const std::vector<Unit>& units, Tasks tasks, Journal& journal, const Working& working);

// A row with an alarm for each point of which the journal has no unit, if all of them are restless. Absent if another point has no result.
std::optional<std::vector<Row>> unfinished_rows(const Points& points, const Survey& survey, Sweep::Method method, Journal& journal);

// The result of every point according to the journal, in the order of the points.
class SweepRows {
 public:
  // If a block of a point is missing, the result uses only the blocks before it. A point without blocks has its solved result, or none.
  SweepRows(const Points& points, Journal& journal, int jobs);
  SweepRows(const Points& points, Journal& journal, int jobs, std::vector<Row> unfinished);  // Adds the rows of unfinished_rows().
  // Throws UnreadableJournal, as the constructor does.
  void each(const std::function<void(Row&&)>& to) const;
  // The builds of nines that worked on a point, as indices in Journal::identities().
  std::vector<std::uint32_t> builds_of(std::uint64_t point) const;

 private:
  Journal* journal_;
  std::vector<Journal::Entry> solved_;
  std::string simulated_;                                    // Rows in the format of RowWriter.
  std::map<std::uint64_t, std::set<std::uint32_t>> builds_;  // Empty if only this build worked on the sweep.
};

}  // namespace nines::scenarios
