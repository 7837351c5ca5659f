// The one evaluation of a design that every command reads. It chooses the method and computes each figure when it is first needed: a price takes
// microseconds, a solved downtime a fraction of a second, a simulated one seconds. Commands only choose and print.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "analysis/report/report.hpp"
#include "analysis/stats/event_sum.hpp"
#include "sim/run/answer.hpp"
#include "sim/run/source/source.hpp"

namespace nines::analysis {
class GapSum;
}

namespace nines::scenarios {

class CostAnswer;
struct Diagnosis;
class SharedWork;
class UncertainDesign;

struct Request {
  // `automatic` solves what the solver can express and simulates the rest. Only `exact` and `rare` can refuse a design.
  // It stops as soon as the answer is enough for a decision (effort.hpp), unless replications or a relative error are given.
  enum class Method : std::uint8_t { automatic, simulate, exact, rare };
  // `full` gives the figures of `nines run` with the same method. `ranking` is for many designs: similar ones share their sampled elections,
  // `automatic` simulates fewer years, and a report has the slow figures only if `expect:` asks for them.
  enum class Effort : std::uint8_t { full, ranking };

  Method method = Method::automatic;
  Effort effort = Effort::full;
  int jobs = 1;
  std::optional<std::uint64_t> replications{};  // If absent, those of the scenario.
  // See Question for the following members.
  std::uint64_t first = 0;
  std::optional<std::chrono::duration<double>> max_time{};
  std::optional<double> relative_error{};
  std::optional<double> level{};
  std::function<bool()> interrupted{};
  std::function<void(const Progress&)> progress{};
  Merge also{};
  bool judges_all{};  // `automatic` also simulates if the solver has no figure for a line of `expect:`.
  bool may_solve{};   // `simulate` gives way to the solver if the simulation is too slow for `max_time`.
  bool also_weighs_twins{};
  std::shared_ptr<EarlierWork> earlier{};
};
const char* word(Request::Method method);  // As in --method.

// Only report() accounts for the problems in the alarms. The other figures are those of a design without them, for searches that judge its layout.
// Copies share what is computed. Only one thread at a time may use an evaluation and its copies.
class Evaluation {
 public:
  const Scenario& scenario() const;
  const world::Options& world() const;

  Request::Method method() const;  // The one that was chosen; never `automatic`.
  // Why the requested method cannot answer; empty if it can. A refused design has only a price and a capacity.
  const Errors& refusal() const;

  const CostAnswer& costs() const;
  std::optional<double> price() const;  // Of a month, in the currency of the bill.
  // Commands a second while everything runs, and in the worst state in which all partitions have a leader.
  double capacity(std::size_t cluster) const;
  double always_carried(std::size_t cluster) const;
  // The share of time in which some partition has no quorum, without the mechanisms that need a simulation. It takes less than a millisecond and
  // serves to rank designs. With a mode's name: if the faults of that mode were `times` as frequent.
  double quorum_bound(std::size_t cluster, std::string_view mode = {}, double times = 1) const;
  // A lower bound of the share of the commands that fail, or 0 if none is sure. It tells whether a design is worth solving.
  double failures_without_gaps(std::size_t cluster) const;
  const analysis::GapSum* gaps(std::size_t cluster) const;  // Null unless the design is solved.
  // The share of time in which the cluster is up but carries less than `per_s`, from so many simulated replications.
  analysis::Estimate shortfall(std::size_t cluster, double per_s, std::uint64_t replications) const;

  // A figure by its name in `expect:`, without the cluster's name. Computes only what this figure needs. Absent if the design has no such figure.
  std::optional<analysis::Metric> metric(std::size_t cluster, std::string_view name) const;
  // The figures of all clusters that need no availability: cost, capacity, layout, lost data, and what single faults do.
  analysis::Metrics calculated() const;
  // The figures of all clusters on uptime, quorum losses and failovers. They depend on neither prices nor capacity.
  const analysis::Metrics& availability() const;
  // Computes what the lines need, and returns a verdict for each.
  std::vector<analysis::Expectation> check(const std::vector<Expectation>& lines) const;
  // The downtime as a function of the failure rates, for ranking_of(). Null if the downtime has no value.
  std::shared_ptr<const UncertainDesign> uncertain(std::size_t cluster) const;
  // Why the design is down as often as it is.
  const Diagnosis& diagnosis() const;
  // All figures, verdicts and alarms. The caller adds the program's version and its command line.
  const analysis::Report& report() const;

  // Whether method() by itself would have sampled more.
  bool has_stopped_early() const;
  // Makes this a variant of `base`, of which only the difference matters. It simulates the same years, and takes over the sampled elections if
  // the change leaves them alone. Call it before any figure is read.
  void compare_with(const Evaluation& base);

  // Whether the work so far was cut short, and the replications that broke an invariant.
  Stop stop() const;
  const std::vector<Broken>& broken() const;

 private:
  friend class Evaluator;
  class State;
  explicit Evaluation(std::shared_ptr<State> state);
  std::shared_ptr<State> state_;
};

// The value of --method with which `nines run` repeats an automatic evaluation.
const char* repeating_method(const Evaluation& evaluation);

// Makes evaluations, and keeps the work that similar designs share. Copies share it too. Can be used on several threads at once. No figure depends on
// what was evaluated before.
class Evaluator {
 public:
  Evaluator();
  // For variations of `base`. With Effort::ranking, designs that differ from each other only in fault rates share their sampled elections, which are
  // drawn with `seed`.
  Evaluator(const world::Options& base, std::uint64_t seed, std::size_t memory_bytes = std::size_t{256} << 20);

  Evaluation evaluate(const Source& source, const Request& request = {}) const;
  // For a scenario whose trace is read, such as a point of a sweep.
  Evaluation evaluate(Scenario scenario, const Request& request = {}) const;
  // For a world that the caller has built. The question's scenario must outlive the evaluation.
  Evaluation evaluate(Question question, Request::Method method, Request::Effort effort = Request::Effort::full) const;

  const SharedWork& shared() const { return *shared_; }

 private:
  std::shared_ptr<SharedWork> shared_;
};

}  // namespace nines::scenarios
