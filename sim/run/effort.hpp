// When an answer is precise enough for a decision. It depends only on the figures, never on threads or the clock.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "analysis/stats/metric.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

// Of the downtime. The range of the failure rates is many times as wide.
inline constexpr double decision_error = 0.05;

// The relative error of the cluster whose downtime is known least precisely. Absent if some cluster has no two-sided interval yet.
std::optional<double> downtime_error(const analysis::Metrics& metrics);

// Whether more samples can change the verdict on a line. The limits are widened, because a later look is another chance of a wrong verdict.
bool has_open_line(const std::vector<Expectation>& lines, analysis::Metrics metrics);

// The lengths of the simulations that are tried: 100 replications, then three times as many each time, and at last `most`. Each continues
// the one before (earlier_work.hpp), and `--replications` repeats its answer.
class Looks {
 public:
  static constexpr std::uint64_t growth = 3;

  explicit Looks(std::uint64_t most);

  std::uint64_t replications() const { return replications_; }
  bool is_last() const { return replications_ == most_; }
  // False if these figures of replications() are enough. Otherwise it moves on to the first length that may be.
  bool go_on(const std::vector<Expectation>& lines, const analysis::Metrics& metrics);

 private:
  void move_to(std::uint64_t replications);

  std::uint64_t most_;
  std::uint64_t replications_ = 0;
};

}  // namespace nines::scenarios
