// A polynomial in x, of which only the first terms are kept. It is a Number as in dual.hpp.
#pragma once

#include <algorithm>
#include <cstddef>
#include <limits>
#include <vector>

#include "analysis/exact/dual.hpp"

namespace nines::analysis {

struct Polynomial {
  std::vector<double> factors{};                                     // Of 1, x, x^2, ...
  std::size_t most_terms = std::numeric_limits<std::size_t>::max();  // A result keeps as many as the shorter of its operands.
};

inline Polynomial& operator+=(Polynomial& a, const Polynomial& b) {
  a.most_terms = std::min(a.most_terms, b.most_terms);
  a.factors.resize(std::max(a.factors.size(), b.factors.size()));
  for (std::size_t k = 0; k < b.factors.size(); ++k) a.factors[k] += b.factors[k];
  return a;
}

// Fastest if most factors of `b` are 0.
inline Polynomial operator*(const Polynomial& a, const Polynomial& b) {
  Polynomial product{.most_terms = std::min(a.most_terms, b.most_terms)};
  if (a.factors.empty() || b.factors.empty()) return product;
  product.factors.resize(std::min(product.most_terms, a.factors.size() + b.factors.size() - 1));
  for (std::size_t j = 0; j < b.factors.size(); ++j) {
    if (b.factors[j] == 0) continue;
    const std::size_t end = std::min(product.factors.size(), j + a.factors.size());
    for (std::size_t k = j; k < end; ++k) product.factors[k] += a.factors[k - j] * b.factors[j];
  }
  return product;
}

inline Polynomial not_(Polynomial a) {
  for (double& factor : a.factors) factor = -factor;
  return a += Polynomial{.factors = {1}};
}

inline bool is_nothing(const Polynomial& a) {
  return std::all_of(a.factors.begin(), a.factors.end(), [](double factor) { return factor == 0; });
}

template <>
inline Polynomial surely<Polynomial>() {
  return {.factors = {1}};
}

}  // namespace nines::analysis
