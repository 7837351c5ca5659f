// Does what was simulated agree with what was solved? Part of every answer that has both.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace nines::analysis {

struct SelfCheck {
  static constexpr double alarm = 1e-4;  // A smaller p-value is taken for a mistake in one of the two methods.

  std::string cluster;
  std::optional<double> quorum;  // p-value of the losses of quorum simulated, if the solution holds; absent: too few to be informative.
  std::optional<double> gaps;    // Of the time lost beside the quorum.
  std::string quorum_over;       // "934 quorum losses, 956 expected"
  std::string gaps_over;

  // The quorum losses that begin with the faults of one mode. `quorum` is at most the smallest of their p-values.
  struct Mode {
    std::string name;
    std::uint64_t seen = 0;
    double expected = 0;
    std::optional<double> p{};   // Of their number and their lengths. Absent if they are too few to compare.
    double share = 0;            // Roughly, of the solved time without a quorum.
    std::uint64_t episodes = 0;  // Forced faults that `p` also rests on. `seen` and `expected` are of the plain years.
  };
  std::vector<Mode> modes{};  // Those that cost a quorum in the solution or in the simulation, the largest share first.

  bool flagged() const { return (quorum && *quorum < alarm) || (gaps && *gaps < alarm); }
};

}  // namespace nines::analysis
