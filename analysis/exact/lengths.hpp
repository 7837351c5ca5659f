// How long repairs take: what is beyond a certain length, read off many samples of their law, whatever it is.
#pragma once

#include <cstddef>
#include <vector>

#include "models/base/law.hpp"

namespace nines::analysis {

class Lengths {
 public:
  explicit Lengths(const Law& repair);

  double mean_s() const { return beyond_.front().length_s; }
  double chance_beyond(double s) const { return tail(s).chance; }  // That one takes longer.
  // By how much they exceed it on average. Divided by the mean, that is the chance that a repair in hand at a random instant still takes so long.
  double beyond_s(double s) const { return tail(s).length_s - s * tail(s).chance; }

 private:
  struct Tail {
    double chance = 0, length_s = 0;
  };
  const Tail& tail(double s) const;

  std::vector<double> samples_;
  std::vector<Tail> beyond_;  // Of the samples from each one on.
};

}  // namespace nines::analysis
