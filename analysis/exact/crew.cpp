#include "analysis/exact/crew.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>

#include <Eigen/Eigenvalues>
#include <boost/multiprecision/cpp_bin_float.hpp>

#include "analysis/exact/lengths.hpp"
#include "models/base/check.hpp"

namespace nines::analysis {
namespace {

using Precise = boost::multiprecision::cpp_bin_float_100;
using Counts = std::vector<std::size_t>;  // By kind.

// Calls visit(counts) for all of them up to `most`, the last one's number fastest.
template <class Visit>
void for_each_count(const Counts& most, const Visit& visit) {
  Counts counts(most.size(), 0);
  while (true) {
    visit(counts);
    std::size_t kind = most.size();
    while (kind > 0 && counts[kind - 1] == most[kind - 1]) counts[--kind] = 0;
    if (kind == 0) return;
    ++counts[kind - 1];
  }
}

double choose(std::size_t n, std::size_t k) {
  double ways = 1;
  for (std::size_t i = 0; i < k; ++i) ways *= static_cast<double>(n - i) / static_cast<double>(i + 1);
  return ways;
}

// The roots of a Laguerre polynomial (Golub and Welsch, Mathematics of Computation 23, 1969). The factors of one crew are k!, the moments of an exponential law,
// and its Gauss nodes are these roots; for others, weights at these nodes are small and mostly positive too.
std::vector<double> laguerre_roots(std::size_t degree) {
  const auto n = static_cast<Eigen::Index>(degree);
  Eigen::VectorXd diagonal(n), beside(std::max<Eigen::Index>(n - 1, 0));
  for (Eigen::Index i = 0; i < n; ++i) diagonal[i] = static_cast<double>(2 * i + 1);
  for (Eigen::Index i = 0; i + 1 < n; ++i) beside[i] = static_cast<double>(i + 1);
  Eigen::SelfAdjointEigenSolver<Eigen::MatrixXd> solver;
  solver.computeFromTridiagonal(diagonal, beside, Eigen::EigenvaluesOnly);
  const Eigen::VectorXd& roots = solver.eigenvalues();
  return {roots.data(), roots.data() + roots.size()};
}

// Where the times of one kind lie, and what interpolation needs there: of each node the coefficients of the polynomial that is 1 at it and 0 at the others.
// They alternate in sign, which costs more digits than a double has.
struct Nodes {
  std::vector<double> at;
  std::vector<std::vector<Precise>> polynomials;

  explicit Nodes(std::size_t most) : at{0} {
    if (most > 0)
      for (const double root : laguerre_roots(most)) at.push_back(root);
    for (std::size_t q = 0; q < at.size(); ++q) {
      std::vector<Precise>& polynomial = polynomials.emplace_back(1, Precise(1));
      for (std::size_t other = 0; other < at.size(); ++other) {
        if (other == q) continue;
        const Precise root = at[other], scale = 1 / (Precise(at[q]) - root);
        polynomial.emplace_back(0);
        for (std::size_t k = polynomial.size(); k-- > 0;) polynomial[k] = scale * ((k > 0 ? polynomial[k - 1] : Precise(0)) - root * polynomial[k]);
      }
    }
  }
};

// With all nodes `spread` times as far away. Kind by kind, numbers of elements become nodes.
std::vector<Pace> interpolate(const Factors& factors, const std::vector<Nodes>& nodes, double spread) {
  std::vector<Precise> weights(factors.values.begin(), factors.values.end());
  std::size_t stride = 1;
  for (std::size_t kind = nodes.size(); kind-- > 0;) {
    const std::size_t count = factors.most[kind] + 1;
    std::vector<Precise> next(weights.size(), Precise(0));
    for (std::size_t i = 0; i < weights.size(); ++i) {
      const std::size_t q = i / stride % count, first = i - q * stride;
      Precise shrinks = 1;
      for (std::size_t k = 0; k < count; ++k, shrinks /= spread) next[i] += weights[first + k * stride] * nodes[kind].polynomials[q][k] * shrinks;
    }
    weights = std::move(next);
    stride *= count;
  }
  std::vector<Pace> paces;
  std::size_t i = 0;
  for_each_count(factors.most, [&](const Counts& q) {
    const auto weight = static_cast<double>(weights[i++]);
    SIM_CHECK(std::isfinite(weight), "a pace has a weight");
    if (weight == 0) return;
    Pace& pace = paces.emplace_back(Pace{{}, weight});
    for (std::size_t kind = 0; kind < q.size(); ++kind) pace.times.push_back(spread * nodes[kind].at[q[kind]]);
  });
  return paces;
}

// By how much the terms of a sum over the paces exceed the sum, at worst while up to `together` elements are down.
double cancelled_by(const std::vector<Pace>& paces, const Factors& factors, std::size_t together) {
  double worst = 0;
  std::size_t i = 0;
  for_each_count(factors.most, [&](const Counts& counts) {
    const double factor = factors.values[i++];
    if (std::accumulate(counts.begin(), counts.end(), std::size_t{0}) > together) return;
    double sum = 0;
    for (const Pace& pace : paces) {
      double term = std::abs(pace.weight);
      for (std::size_t kind = 0; kind < counts.size(); ++kind) term *= std::pow(pace.times[kind], static_cast<double>(counts[kind]));
      sum += term;
    }
    worst = std::max(worst, sum / factor);
  });
  return worst;
}

// 1, x, x^2, ... x^most of each x, all values of one power together.
std::vector<std::vector<double>> powers(const std::vector<double>& values, std::size_t most) {
  std::vector<std::vector<double>> all{std::vector<double>(values.size(), 1.0)};
  for (std::size_t k = 0; k < most; ++k) {
    all.push_back(all.back());
    for (std::size_t i = 0; i < values.size(); ++i) all.back()[i] *= values[i];
  }
  return all;
}

// What happens while the youngest repair in hand grows older, at ages between nothing and far beyond the longest repair.
class Busy {
 public:
  Busy(const std::vector<Repaired>& kinds, std::size_t crews, const Counts& most) : crews_(crews) {
    double faults = 0, repairs = 0;
    std::vector<Lengths> lengths;
    for (const Repaired& kind : kinds) {
      lengths.emplace_back(kind.repair);
      faults += static_cast<double>(kind.elements) * kind.per_s;
      repairs += static_cast<double>(kind.elements) * kind.per_s * lengths.back().mean_s();
    }
    const double mean_s = repairs / faults;
    std::vector<double> ages{0};
    for (int i = 0; i < 860; ++i) ages.push_back(1e-5 * std::pow(1.03, i) * mean_s);  // Up to a million repairs.
    for (std::size_t m = 0; m < kinds.size(); ++m) {
      OfKind& of = of_kind_.emplace_back();
      of.others.resize(most[m] + 1);
      std::vector<double> left, waited;
      for (std::size_t i = 0; i + 1 < ages.size(); ++i) {
        const double middle = (ages[i] + ages[i + 1]) / 2 * kinds[m].per_s;
        left.push_back(lengths[m].beyond_s(ages[i + 1]) / lengths[m].mean_s());
        waited.push_back(-std::expm1(-middle) / kinds[m].per_s / lengths[m].mean_s());
        for (std::size_t down = 0; down <= most[m]; ++down)
          of.others[down].push_back(std::exp(-middle * static_cast<double>(kinds[m].elements - down)));
      }
      of.left = powers(left, std::min(crews, most[m]));
      of.waited = powers(waited, most[m]);
      of.longer = lengths[m].mean_s() / mean_s;
    }
    for (std::size_t i = 0; i + 1 < ages.size(); ++i) exponential_.push_back(std::exp(-ages[i + 1] / mean_s * static_cast<double>(crews)));
  }

  // By how much likelier it is than with exponential repairs of one mean that exactly so many are down, the crew being busy.
  double likelier(const Counts& down) const {
    Counts most = down;
    for (std::size_t& count : most) count = std::min(count, crews_);
    double own = 0, exponential = 0;
    for_each_count(most, [&](const Counts& repaired) {
      if (std::accumulate(repaired.begin(), repaired.end(), std::size_t{0}) != crews_) return;
      double ways = 1, longer = 1;
      for (std::size_t m = 0; m < down.size(); ++m) {
        ways *= choose(down[m], repaired[m]);
        longer *= std::pow(of_kind_[m].longer, static_cast<double>(down[m] - repaired[m]));
      }
      double left = 1, left_exponential = 1;
      for (std::size_t i = 0; i < exponential_.size(); ++i) {
        double then = 1, others = ways;
        for (std::size_t m = 0; m < down.size(); ++m) {
          const OfKind& of = of_kind_[m];
          then *= of.left[repaired[m]][i];
          others *= of.others[down[m]][i] * of.waited[down[m] - repaired[m]][i];
        }
        own += (left - then) * others;
        exponential += (left_exponential - exponential_[i]) * others * longer;
        left = then;
        left_exponential = exponential_[i];
      }
    });
    return own / exponential;
  }

 private:
  // At each age, the powers of: the probability that a repair in hand takes longer; for how long one that has failed since then could have waited, in mean
  // repairs; and, by how many of the kind are down, the probability that the others have not failed.
  struct OfKind {
    std::vector<std::vector<double>> left, waited, others;
    double longer = 1;  // Its mean repair, in those of all kinds.
  };
  std::size_t crews_;
  std::vector<OfKind> of_kind_;
  std::vector<double> exponential_;  // A repair in hand takes longer, if all are exponential, for all of the crew.
};

}  // namespace

Factors exponential_factors(std::size_t crews, std::size_t most) {
  SIM_CHECK(crews > 0, "somebody repairs");
  Factors factors{{most}, {1}};
  for (std::size_t k = 1; k <= most; ++k)
    factors.values.push_back(factors.values.back() * std::max(1.0, static_cast<double>(k) / static_cast<double>(crews)));
  return factors;
}

Factors approximate_factors(const std::vector<Repaired>& kinds, std::size_t crews, std::size_t most) {
  Factors factors;
  for (const Repaired& kind : kinds) factors.most.push_back(std::min(most, kind.elements));
  const std::vector<double> exponential = exponential_factors(crews, std::accumulate(factors.most.begin(), factors.most.end(), std::size_t{0})).values;
  const Busy busy(kinds, crews, factors.most);
  for_each_count(factors.most, [&](const Counts& down) {
    const std::size_t k = std::accumulate(down.begin(), down.end(), std::size_t{0});
    factors.values.push_back(exponential[k] * (k < crews ? 1 : busy.likelier(down)));
  });
  return factors;
}

// The odds of all sets of k elements add up to at most load^k / k!. A majority of the largest partitions always counts, however rarely it fails.
std::size_t most_down(std::size_t elements, std::size_t crews, double load) {
  constexpr double negligible = 1e-20;
  constexpr std::size_t always = 12;
  double probability = 1;
  for (std::size_t k = 1; k <= elements; ++k) {
    probability *= load / static_cast<double>(std::min(k, crews));
    if (k > always && probability < negligible && load < static_cast<double>(crews) / 2) return k - 1;
  }
  return elements;
}

// The nearer the nodes, the less is made up for states beyond the factors, and the more terms cancel.
std::vector<Pace> paces_of(const Factors& factors, int digits) {
  std::vector<Nodes> nodes;
  for (const std::size_t most : factors.most) {
    SIM_CHECK(most < most_paced, "so many factors keep their digits");
    nodes.emplace_back(most);
  }
  const std::size_t together = std::max<std::size_t>(3, *std::max_element(factors.most.begin(), factors.most.end()) / 2);
  std::vector<Pace> best;
  double least = infinity;
  for (int doublings = -5; doublings <= 10; ++doublings) {
    std::vector<Pace> paces = interpolate(factors, nodes, std::exp2(doublings));
    const double cancelled = cancelled_by(paces, factors, together);
    if (cancelled < least) {
      least = cancelled;
      best = std::move(paces);
    }
    if (cancelled < std::pow(10, digits)) break;
  }
  return best;
}

}  // namespace nines::analysis
