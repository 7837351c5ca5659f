// A shortcut for clusters whose brokers are of a few kinds, each on a node of its own. Given the state of the shared switches, the probability that a
// quorum is lost is a polynomial in the probabilities q of these kinds. It is worked out once, so that the hundreds of draws of a band cost little.
//
// The degree of a kind is at most the number of its brokers. So one Polynomial holds all monomials, if each q stands for a suitable power of x (Kronecker's
// substitution). The largest kind comes last, and only its first powers are kept.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "analysis/exact/polynomial.hpp"
#include "analysis/exact/quorum.hpp"

namespace nines::analysis {

class QuorumSolver::Expansion {
 public:
  static constexpr double tolerance = 1e-9;  // The powers that are left out change an answer by at most this share.

  Expansion(const Model& model, const Part& part);

  // Absent if the shortcut does not suit the part or the laws. `part` must be equal to that of the constructor.
  std::optional<Many> some_lost(const Part& part, std::span<const Many> laws) const;

 private:
  struct Kind {
    std::vector<std::size_t> nodes;  // Those that fail alike in the model.
    std::size_t powers = 0;          // How many powers of its q are kept, from 0 on.
  };
  // A node of a decision diagram over the shared switches. It comes after the nodes that it refers to.
  struct Choice {
    std::optional<std::size_t> shared;  // Absent in a leaf.
    std::uint32_t if_off = 0, if_on = 0;
    std::vector<double> lost{};  // The factors of a leaf's polynomial.
  };
  class Builder;

  Many value_at(const std::vector<Many>& of_kinds, const std::vector<Many>& switches) const;

  std::vector<Kind> kinds_;
  std::vector<Choice> choices_;  // Empty if the shortcut does not suit the part.
  std::uint32_t root_ = 0;
};

}  // namespace nines::analysis
