// What slow disks and CPUs of brokers add to the figures of requests and latency, and what the usual latency does to requests.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "analysis/load/slow_brokers.hpp"
#include "analysis/stats/metric.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

bool slows_brokers(const world::Options& world);  // Whether any failure mode or scripted fault does.

struct SlowFigures {
  analysis::Latency usual{};
  std::vector<analysis::SlowBrokers> modes{};

  double sum(double analysis::SlowBrokers::*share) const;
  // `metrics` has the cluster's latencies while nothing is slow. Adds latency.p99_slow, and raises the others if
  // enough commands are slowed.
  void put_latencies(const std::string& prefix, analysis::Metrics& metrics) const;
};

// What SlowFigures needs apart from the rates and durations of the faults. It takes almost all of the time.
struct SlowStudy {
  analysis::Latency usual{};
  std::vector<analysis::SlowFaults> faults{};
  // Present if requests may fail even while nothing is slow. It is the largest share of them that can succeed.
  std::optional<double> most_answered{};
  const char* why = "";

  void bound_requests(const std::string& prefix, analysis::Metrics& metrics) const;
  SlowFigures figures(const world::Options& world) const { return {usual, analysis::over_the_years(faults, world.modes)}; }
};

SlowStudy slow_study(const Scenario& scenario, const world::Options& world, std::size_t cluster, const workload::Deployment& deployment);

// Moves requests.succeeded and requests.delayed of one cluster by these shares, if `metrics` has them.
void add_slow_requests(const std::string& prefix, double failed, double delayed, analysis::Metrics& metrics);

}  // namespace nines::scenarios
