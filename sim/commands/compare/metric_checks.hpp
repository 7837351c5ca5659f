// The gate's checks that compare one metric of HEAD with the same metric of BASE.
#pragma once

#include <optional>
#include <string>

#include "sim/commands/compare/check.hpp"
#include "sim/commands/compare/difference.hpp"
#include "sim/commands/compare/solved_change.hpp"

namespace nines::scenarios {

class MetricChecks {
 public:
  MetricChecks(const Side& base, const Side& head, const GateRules& rules);  // All three must outlive it.

  // One check for each cluster and each metric that `name` stands for. Among the default checks, a pattern gives one check for each cluster: that of
  // its worst metric.
  Checks of(const std::string& name);
  // The check of a metric that cannot be compared. It affects the verdict if the rules are strict or if the user named the metric.
  Check cannot(analysis::MetricName name, const std::string& why) const;

 private:
  Checks of_metric(const std::string& name);
  std::optional<Check> of_pair(analysis::MetricName name, Pair pair);
  Check of_change(const Change& change) const;
  bool is_named(analysis::MetricName name) const;
  bool is_left_out(analysis::MetricName name, const Pair& pair) const;
  std::string text_of(analysis::MetricName name) const;

  const Side &base_, &head_;
  const GateRules& rules_;
  SolvedChanges solved_;
};

}  // namespace nines::scenarios
