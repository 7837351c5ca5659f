// Decides which designs meet the requirements. Price and capacity rule out most designs. The availability of the others is evaluated, and designs with
// the same layout share one evaluation: machines and disks only matter for their capacity and price.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "analysis/stats/metric.hpp"
#include "models/workload/carried.hpp"
#include "models/world/record.hpp"
#include "sim/commands/advise/choices.hpp"
#include "sim/commands/advise/figures.hpp"
#include "sim/commands/sweep/space.hpp"
#include "sim/run/exact_point.hpp"

namespace nines::scenarios {

struct EarlierWork;
class Evaluation;
class PriceList;
class Source;

// What a design must achieve.
struct Aim {
  double per_s = 0;                                       // The usual load.
  double peak_per_s = 0;                                  // The load that it must carry while everything runs.
  double uptime = 0;                                      // The share of time in which it must carry the usual load.
  double promise = 0;                                     // The service level that 95 of 100 months must keep.
  double cost = std::numeric_limits<double>::infinity();  // Of a month.
  // Whether the design may miss the usual load in some states, such as when one broker leads many partitions, as long as these states are rare enough.
  enum class Carries : std::uint8_t { often_enough, always } carries = Carries::often_enough;
  std::vector<Expectation> lines{};  // Further lines of `expect:` that it must meet.
  // What counts of an uptime with a wide interval. Its upper limit suits a search whose result is confirmed afterwards.
  enum class Rough : std::uint8_t { estimate, upper_limit } rough = Rough::estimate;
  bool excludes_obstacles{};  // The design must not raise an alarm, for example because a pod does not fit or it is often overloaded.
  double succeeded{};         // The share of the commands that must succeed.
  // Where Judge::must_simulate(), a layout is not simulated if the formulas estimate that a larger share of its commands fails.
  double most_estimated{1};
};

inline constexpr double minutes_a_year = 525'960;

// The availability of a design, without regard to its load.
struct Availability {
  analysis::Metrics metrics{};  // As in the result of a sweep. Empty if there is no solution.
  double up = 0, low = 0;       // The share of time in which all partitions accept writes, and its lower limit.
  double worst = 0;             // The same if failures are more frequent, within the catalogue's ranges.
  double high = 0;              // The upper limit of `up`.
  // The share of the commands that succeed, and half the width of its interval. Stored results without it are judged by `up`.
  double succeeded = 0, succeeded_error = 0;
  static Availability of(const analysis::Metrics& metrics);
  // Of an average year. NaN if there is no solution.
  double down_minutes() const { return metrics.empty() ? std::numeric_limits<double>::quiet_NaN() : (1 - up) * minutes_a_year; }
};

class Judge {
 public:
  using Among = std::function<bool(std::uint64_t design)>;

  // The first two arguments must outlive the object. `figures` has an element for each design. `solutions` are known from an earlier search.
  Judge(const Choices& choices, const Space& space, const std::vector<Figures>& figures, std::map<std::size_t, Availability> solutions, int jobs,
        std::function<bool()> interrupted = {});
  Judge(const Choices& choices, const Space& space, std::shared_ptr<PriceList> prices, std::map<std::size_t, Availability> solutions, int jobs,
        std::function<bool()> interrupted);
  ~Judge();

  void keep_samples_in(std::shared_ptr<EarlierWork> earlier);

  // The cheapest design that meets the aim, among those for which `among` is true. Without prices, the first design in the order of the space.
  std::optional<std::uint64_t> cheapest(const Aim& aim, const Among& among);

  // The most available design that carries the load for at most the cost of the aim, whatever uptime the aim has.
  std::optional<std::uint64_t> most_available(const Aim& aim, const Among& among);

  // Whether the availability of each layout takes a simulation, because the solver cannot model the product.
  bool must_simulate() const;
  // Evaluated when it is first requested.
  const Availability& availability(std::uint64_t design);
  // The service level that 95 of 100 months keep.
  double promise(std::uint64_t design);
  // The load that the design carries whenever all of its partitions have a leader, whichever broker leads them.
  double always_carried(std::uint64_t design);

  // The solutions so far, by layout: an index in Choices::layouts.
  const std::map<std::size_t, Availability>& solutions() const { return solutions_; }
  // Whether a design with this availability reaches the uptime of the aim, if it always carries its load.
  static bool is_enough(const Availability& available, const Aim& aim);

  Scenario scenario(std::uint64_t design) const;

 private:
  friend class Adviser;
  friend class Reasons;
  struct Memory;

  Evaluation rank(Scenario scenario) const;
  Evaluation in_full(const Source& source) const;
  Evaluation with_usual_disk(std::uint64_t design) const;
  const Evaluation& of_layout(std::uint64_t design);
  Availability availability_of(const Evaluation& evaluation) const;
  void stop_if_interrupted() const;

  // Designs with the same site and number of copies. With more brokers and partitions, more can fail, and the design is not more available.
  using Family = std::pair<std::size_t, int>;
  Family family_of(std::uint64_t design) const;
  // The share of time in which all partitions have a quorum. It is known in less than a millisecond, and no design is more available.
  double upper_bound(std::uint64_t design);
  // The share of time in which a design with this availability may miss its load.
  static double spare(double available, const Aim& aim);
  bool always_carries(std::uint64_t design, double per_s);
  // Whether a simulation could show that the design carries its load often enough.
  bool may_carry(std::uint64_t design, const Aim& aim);
  double least_failures(std::uint64_t design);
  bool is_available(std::uint64_t design, const Aim& aim);
  bool carries_often_enough(std::uint64_t design, const Aim& aim);
  bool is_known_to_miss_recovery(std::uint64_t design, const Aim& aim) const;  // Without evaluating anything.

  // The lines of the aim, in the order of the work that they need: those that follow from a formula, from the layout, and from simulated leaders.
  bool meets_formulas(std::uint64_t design, const Aim& aim);
  bool meets_losses(std::uint64_t design, const Aim& aim);
  bool meets_with_layout(std::uint64_t design, const Aim& aim);
  bool meets_over_time(std::uint64_t design, const Aim& aim);
  std::uint64_t most_replications(std::uint64_t design);

  const Choices& choices_;
  const Space& space_;
  std::shared_ptr<PriceList> prices_;
  int jobs_;
  std::map<std::size_t, Availability> solutions_;
  std::function<bool()> interrupted_;
  std::unique_ptr<Memory> memory_;
};

}  // namespace nines::scenarios
