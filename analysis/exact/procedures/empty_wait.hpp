// Solves the wait of a new member (sim/engine/cluster/group/recovery.hpp). In most products a broker that has lost its disk votes only after a leader has added
// it again, and that takes a quorum without it. So if it was needed for the quorum when its machine came back, the loss goes on until one of the other
// missing members returns.
#pragma once

#include <optional>
#include <vector>

#include "analysis/exact/procedures/derived.hpp"

namespace nines::analysis {

class SolvedEmptyWait {
 public:
  SolvedEmptyWait(Model& model, const world::Options& options, std::size_t cluster, const std::vector<Impact>& impacts, std::uint32_t margin);

  void derive_single(const Derivation& /*derivation*/) const {}  // The wait takes two faults.
  void derive_overlaps(const Derivation& derivation) const;

 private:
  // The faults of one mode that cost no quorum by themselves.
  struct Kind {
    std::uint16_t mode = 0;
    std::vector<std::uint32_t> faults{};
    std::optional<std::uint32_t> added{};  // Only if they empty disks.
    double later_s = 0;                    // How much people and the starts of brokers prolong them.
    bool is_coupled = false;
    double weight = 0;  // Times their share of time: in proportion to the chance that a member for which an empty one waits has such a fault.
  };
  double mean_wait_s(const Derivation& derivation) const;

  std::uint32_t margin_;
  bool heals_;
  std::vector<Kind> kinds_;
  double others_ = 1;  // How many further faults are present when a member waits, on average.
  std::optional<Submodel> tolerated_;
};

}  // namespace nines::analysis
