// The samples of earlier evaluations, from which a later one of the same world continues: the next look, the confirmation of an
// advice, or a page. It gets the same bits as if it had sampled them again. Several threads may use one object at once.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "scenarios/reader/translate/memo.hpp"
#include "sim/sampling/episodes/episode_budget.hpp"
#include "sim/sampling/gaps.hpp"

namespace nines::scenarios {

struct Question;
class Simulator;
class Tally;

struct EarlierWork {
  static constexpr std::size_t most_bytes = std::size_t{1} << 20;  // Of each kind.
  static std::shared_ptr<EarlierWork> of_process();

  // The sums over the first replications.
  struct Years {
    std::string tally;
    analysis::EpisodeBudget episodes;
    std::size_t bytes() const { return tally.size(); }
  };
  // The sums over the first GapLives::least() runs.
  struct Elections {
    std::vector<std::uint32_t> times;
    std::vector<analysis::GapSum> sums;
    std::size_t bytes() const;
  };

  Memo<Years> years{most_bytes};
  Memo<Elections> elections{most_bytes};
};

// One simulation's access to Question::earlier. It does nothing without one, or if the simulation's length is open.
class EarlierYears {
 public:
  EarlierYears(const Question& question, const Tally& empty);

  // Fills an empty tally with as many replications as are known, and returns their number.
  std::uint64_t restore(Tally& tally) const;
  // Call it after each replication. It keeps the tally at the lengths of Looks, and at the end.
  void offer(std::uint64_t merged, const Tally& tally, const Simulator& simulator) const;

 private:
  const Question& question_;
  std::string name_;
  std::vector<std::uint64_t> lengths_;  // The longest comes first.
};

}  // namespace nines::scenarios
