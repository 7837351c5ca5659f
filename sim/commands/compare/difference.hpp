// The difference of one metric between two designs, with its 95 % interval.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/paired.hpp"
#include "sim/commands/compare/side.hpp"

namespace nines::scenarios {

// The direction in which a metric gets worse: +1 if higher is worse, -1 if lower is worse, 0 if neither.
int worse_is(analysis::MetricName name);

// Whether the two designs are known to be equal in everything that this metric depends on.
bool is_one_design(const Side& base, const Side& head, analysis::MetricName metric);

struct Change {
  const analysis::Metric* base = nullptr;
  const analysis::Metric* head = nullptr;
  analysis::Difference by;     // HEAD minus BASE, in the metric's unit. `method` says how the limits were obtained.
  bool sure = false;           // The difference has no simulation noise: both values are exact or from closed forms.
  bool is_one_answer = false;  // Both metrics come from the same design under the same seed.
};

// Compares two answers under the same seed replication by replication, if everything that this needs is known for both. If both come from the same
// design, the difference is exactly 0.
Change change_of(const Side& base, const Side& head, const analysis::Metric& was, const analysis::Metric& is);

struct Pair {
  const analysis::Metric *base, *head;
};

// The metrics of this name in HEAD, one for each cluster, each with its counterpart in BASE. Clusters are matched by name; if each side has only one,
// those two are matched.
std::vector<Pair> pairs_of(const Side& base, const Side& head, const std::string& name);

// Says how many sources of random failures the two designs share: "paired: ... under the same random failures".
std::string pairing_words(const Side& base, const Side& head);

analysis::Difference scaled(analysis::Difference difference, double factor);

}  // namespace nines::scenarios
