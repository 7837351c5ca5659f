// Elements that wait for the same repair crew are not independent. Their law is a weighted sum of worlds in which no repair waits, so whatever is
// solved for independent elements is solved for them too.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "models/base/law.hpp"

namespace nines::analysis {

// A world in which nobody waits, and the crew's repairs take so many times as long: one number for each kind of repair. The weight may be negative.
struct Pace {
  std::vector<double> times;
  double weight = 1;
};

// Exactly the elements S are down with a probability that is proportional to a factor w times their odds (mean repair / mean up-time). The factor depends on how
// many repairs of each kind S holds. A world whose repairs take z times as long has z^k in its place.
struct Crew {
  // Elements that it repairs too and that are no atoms of the model; as if nobody waited.
  struct Other {
    std::size_t kind = 0;
    double unavailability = 0;
  };
  std::string name;
  std::vector<Law> kinds;   // The repairs that it does.
  std::vector<Pace> paces;  // Their weights times z^k, multiplied over the kinds, add up to the factor.
  std::vector<Other> others;
  bool hours = false;  // They wait for working hours instead: each pace is part of the week, and its weight is its share of the time.
  double off = 0;      // What its elements cost may be off by so much, relatively. 0: exact.
};

// Elements that are repaired alike.
struct Repaired {
  Law repair;
  std::size_t elements = 0;
  double per_s = 0;  // How often each one fails while it is up.
};

// The factors for 0 to `most` elements of each kind that are down; the last kind's number changes fastest.
struct Factors {
  std::vector<std::size_t> most;
  std::vector<double> values;
};

// A crew that repairs c at a time in the order of the faults, with exponential repairs of one mean and up-times of any law: max(1, 1/c) * ... * max(1, k/c)
// (Baskett, Chandy, Muntz and Palacios, Journal of the ACM 22, 1975).
Factors exponential_factors(std::size_t crews, std::size_t most);

// The same for repairs of any laws, approximately. When c faults are in repair, others have come since the youngest of these repairs began. That is exact if
// the crew is hardly ever busy; as it is taken relative to exponential repairs of one mean, it is exact for these at any load.
Factors approximate_factors(const std::vector<Repaired>& kinds, std::size_t crews, std::size_t most);

// How many elements may be down together before more are too rare to count: the probability of more is below 1e-20. `load`: the sum of their odds.
std::size_t most_down(std::size_t elements, std::size_t crews, double load);

// `digits`: of the sixteen of a number, as many may be lost to terms that cancel. More of them leave less to states beyond the factors.
std::vector<Pace> paces_of(const Factors& factors, int digits);

inline constexpr std::size_t most_paced = 32;  // Factors of one kind that keep their digits.

}  // namespace nines::analysis
