// The figures of a design by the methods `exact` and `rare`. Each part is computed once, when it is first needed. Figures without a closed form come
// from a short simulation.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/run/evaluation.hpp"
#include "sim/run/shared_work.hpp"

namespace nines::scenarios {

class SolvedDesign {
 public:
  // `question`, `shared` and `outcome` must outlive the object.
  SolvedDesign(const Question& question, SolvedWorld solved, Request::Effort effort, WallTime start, SharedWork& shared, Outcome& outcome);

  const SolvedWorld& solved() const { return solved_; }
  const std::vector<Causes>& causes();

  // The figures on availability, durability and capacity, and those that are named. Costs are not among them.
  analysis::Metrics figures(const std::vector<std::string>& names);
  // The figures of a report: those that `expect:` and the alarms need, and with full effort all others that have a closed form.
  analysis::Metrics reported();

 private:
  analysis::Metrics assemble(const std::vector<std::string>& names, const LoadAnswer& load);
  void add_simulated(const std::vector<std::string>& names, std::uint64_t replications, analysis::Metrics& metrics);
  const LoadAnswer& load_over(std::uint64_t replications);
  const LoadAnswer& load_for_alarms();
  std::uint64_t enough_replications() const;
  void simulate(std::uint64_t replications, const Merge& merge);

  const Question& question_;
  Request::Effort effort_;
  WallTime start_;
  SharedWork& shared_;
  Outcome& outcome_;
  SolvedWorld solved_;
  std::optional<std::vector<Causes>> causes_;
  std::map<std::uint64_t, std::shared_ptr<const LoadAnswer>> loads_;  // By the number of simulated replications.
  std::optional<analysis::Metrics> history_;
};

}  // namespace nines::scenarios
