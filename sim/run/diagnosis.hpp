// Why a design is down as often as it is, as values. `nines explain` and the page of `nines report` print them.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "analysis/exact/capability.hpp"
#include "analysis/why/data_loss.hpp"
#include "analysis/why/sensitivity.hpp"
#include "sim/run/solved.hpp"

namespace nines::scenarios {

struct Diagnosis {
  struct Solved {
    analysis::Attribution why;
    analysis::GapSum gaps;
    Result<analysis::Sensitivity> sensitivity;
    bool repairs_wait = false;  // For a crew or for working hours.
  };
  struct Cluster {
    // The places that can fail, and the sets of them that stop a partition. Their probabilities hold only if the cluster is solved.
    analysis::Model places;
    analysis::CutSets cuts;
    std::optional<Solved> solved;  // If absent, only the simulated shares downtime.share.MODE are known.
    Result<analysis::DataLoss> data_loss;
  };
  std::vector<Cluster> clusters;
  std::vector<std::optional<analysis::CapabilityAnswer>> capabilities;  // Empty if the design is not solved.
  std::string assumptions;                                              // What the solution assumes, or why there is none.
};

// The diagnosis of a solved world. `causes` has an entry for each cluster.
Diagnosis diagnose(const world::Options& world, const SolvedWorld& solved, const std::vector<Causes>& causes);
// What can be said without a solution.
Diagnosis diagnose_places(const world::Options& world, std::string why_unsolved);

}  // namespace nines::scenarios
