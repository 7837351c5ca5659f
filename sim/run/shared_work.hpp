// The results that similar designs share. Gaps are measured once for all designs of a kind: those whose worlds differ only in how often faults occur
// and how long they last. A design takes milliseconds, and each new kind takes seconds. All functions can be called on several threads at once.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "sim/run/exact_point.hpp"
#include "sim/run/figures/load_answer.hpp"
#include "sim/run/solved.hpp"

namespace nines::scenarios {

class FaultImpacts;

class SharedWork {
 public:
  // If a design changes the fault rates of `base`, its gaps are measured with rates derived from `base`: see analysis::canonical(). Without `seed`,
  // each design's own is used.
  SharedWork(std::vector<failure::Mode> base, std::optional<std::uint64_t> seed, std::size_t memory_bytes);
  ~SharedWork();

  // The world must be one that analysis::expressible() accepts. A broken invariant is thrown as an exception.
  SolvedWorld solved(const Question& question);
  // The runs that solved() has sampled with the question's own failure modes and seed, or null.
  std::shared_ptr<const analysis::Lives> known_lives(const Question& question) const;
  // The figures on load that need no simulation.
  std::shared_ptr<const LoadAnswer> load(const Question& question);
  std::shared_ptr<const FaultImpacts> impacts(const Question& question);
  // Simulates the replications of `work`, or takes their records from an earlier design with the same world.
  Done simulate(const Question& question, const Work& work, const Merge& merge);

  ExactPoints::Counts counts() const;

 private:
  struct Memory;
  std::unique_ptr<Memory> memory_;
};

}  // namespace nines::scenarios
