// Explains how a cluster handles its load: the throughput in each state, the effect of larger or additional machines, and how long the cluster runs
// while its exporter is stuck.
#pragma once

#include <cstddef>
#include <string>

#include "analysis/report/book.hpp"
#include "models/world/options.hpp"
#include "scenarios/reader/schema/scenario.hpp"
#include "sim/commands/explain/explain_structure.hpp"

namespace nines::scenarios {

// `of` is appended to the keys of the tables: ".orders" if there are several clusters.
void add_load(const Scenario& scenario, const world::Options& world, std::size_t cluster, Numbers throughput, const std::string& of, analysis::Book& book);

// The latency at many shares of the capacity, with all nodes and without the most important one: enough points for a smooth curve.
analysis::Table latency_against_load(const Scenario& scenario, const world::Options& world, std::size_t cluster);

}  // namespace nines::scenarios
