// A solved world in a few kilobytes, so that a sweep can keep ten thousand of them. Most worlds of a sweep differ only in their numbers, and share the
// names, units, methods and warnings.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "scenarios/reader/translate/memo.hpp"
#include "sim/run/solved.hpp"

namespace nines::scenarios {

class PackedWorld {
 public:
  // What worlds share. Each number of a metric is replaced by its index among those of a world.
  struct Texts {
    analysis::Metrics availability, durability;
    std::vector<std::string> warnings;
    std::string stop_reason;

    std::size_t bytes() const;
  };

  // The world must have no self-checks, and its first gaps must be its gaps. The gaps lose their failover times, whose percentiles are metrics.
  PackedWorld(SolvedWorld world, Memo<Texts>& known);

  SolvedWorld unpack() const;
  std::size_t bytes() const;

 private:
  std::shared_ptr<const Texts> texts_;
  bool is_first_with_texts_ = false;  // Then they count as its memory: `known` may forget them.
  std::vector<double> numbers_;
  std::vector<analysis::GapSum> gaps_;
  std::vector<analysis::Disasters> disasters_;
  double election_s_;
  std::uint64_t replications_;
};

// 32 bytes that stand for a long key of a Memo. Two keys have the same digest with a chance of 2^-256.
std::string digest_of(const std::string& key);

}  // namespace nines::scenarios
