// What a decision paper says about the loss of a node, a zone and a region: the time to recover (RTO) and the data lost (RPO).
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "analysis/report/detail/verdict.hpp"
#include "models/world/options.hpp"
#include "scenarios/report/paper.hpp"

namespace nines::scenarios {

struct PlaceWords {
  const char* zone = "zone";
  const char* region = "region";
};

struct ClusterInWorld {
  const world::Options* world = nullptr;  // Null if it is not known.
  std::size_t cluster = 0;
  const analysis::DesignVerdict* verdict = nullptr;  // A cell is marked as bad only if it misses a requirement. May be null.
};

// Each kind of place has a row for its most frequent outage, and one for its most frequent permanent loss. Equal rows are joined. Deleted data have the last row. The figures are the
// metrics rto.FAULT and rpo.FAULT, except that a backup counts with its greatest age.
std::vector<Paper::Row> loss_rows(const std::vector<ClusterInWorld>& clusters, const PlaceWords& places);

// How often the faults of those rows occur: "a node fails once in 5 years; a zone fails ...".
std::string failure_rates_said(const world::Options& world, std::size_t cluster, const PlaceWords& places);

}  // namespace nines::scenarios
