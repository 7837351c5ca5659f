// Prices changes to a design. A saving is the difference between two evaluations under the same random failures.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/commands/explain/against.hpp"
#include "sim/commands/explain/protect.hpp"
#include "sim/run/evaluation.hpp"
#include "sim/run/figures/detail/ranking.hpp"
#include "sim/run/steps.hpp"

namespace nines::scenarios {

class Variants {
 public:
  // The deadline of the request applies to all variants together. Without `reread`, with() finds no variant.
  Variants(Evaluation base, Request request, Reread reread = {});
  Variants(Evaluation base, Request request, const Source& source);  // `base` is the evaluation of `source`.

  const Evaluation& base() const { return base_; }
  // Absent if the settings make the scenario invalid, or lead to a design that cannot work or that the product's release does not support.
  std::optional<Evaluation> with(const std::vector<Setting>& settings, std::size_t cluster) const;
  Evaluation of(Scenario changed) const;

  // By how many minutes a year a variant is down less than the base.
  struct Saving {
    double minutes = 0;
    bool is_significant = false;  // The two intervals do not overlap.
  };
  // `uptime` is the name of a metric. Absent if one of the two has no value, or if the work was stopped.
  std::optional<Saving> saving(const Evaluation& variant, std::size_t cluster, std::string_view uptime = "uptime.all");
  // The saving in the first fifth of the simulated years, which have the same faults for both. Absent where that would spare no time.
  std::optional<double> early_saving(const Evaluation& variant, std::size_t cluster, std::string_view uptime);
  // In how many draws of the failure rates a variant is down less than the base.
  std::optional<Ranking> ranking(const Evaluation& variant, std::size_t cluster);
  // How much more a variant costs a month.
  std::optional<double> extra_price(const Evaluation& variant) const;

  const Outcome& outcome() const { return outcome_; }

 private:
  const Evaluation& first_with_world_of(const Evaluation& variant);
  Evaluation evaluate(Scenario scenario, Request request) const;

  Evaluation base_;
  Request request_;
  Reread reread_;
  WallTime start_;
  Outcome outcome_;
  std::optional<Evaluation> early_base_;
  std::map<std::string, Evaluation> by_world_;  // Several proposals can lead to the same world.
};

// The share of the commands that fail without a quorum, on their way, or with full disks. It needs no sampled elections.
double calculated_failures(const Evaluation& design, std::size_t cluster);

std::optional<Protection> protection_of(const Variants& variants, std::size_t cluster);

}  // namespace nines::scenarios
