// Which strata a run can afford. Its episodes depend on its length in no other way.
#pragma once

#include <algorithm>
#include <cstdint>
#include <limits>

namespace nines::analysis {

class EpisodeBudget {
 public:
  EpisodeBudget() = default;
  // The effort for each replication, of which at most `most_replications` count.
  EpisodeBudget(double each, double most_replications) : each_(each), most_replications_(most_replications) {}

  // Decides on a stratum, and remembers the decision.
  bool admits(double effort, std::uint64_t replications) {
    if (effort > of_run(replications)) {
      least_refused_ = std::min(least_refused_, effort);
      return false;
    }
    most_admitted_ = std::max(most_admitted_, effort);
    return true;
  }
  bool admits_the_same_for(std::uint64_t replications) const {
    return most_admitted_ <= of_run(replications) && of_run(replications) < least_refused_;
  }

 private:
  double of_run(std::uint64_t replications) const { return each_ * std::min(static_cast<double>(replications), most_replications_); }

  double each_ = 0, most_replications_ = 0;
  double most_admitted_ = 0, least_refused_ = std::numeric_limits<double>::infinity();
};

}  // namespace nines::analysis
