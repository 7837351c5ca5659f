// Large clusters, and the comparison of their sampled gaps with raw simulated years.
#pragma once

#include <cmath>
#include <cstdio>
#include <memory>
#include <stdexcept>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "sim/engine/cluster/simulate.hpp"
#include "sim/sampling/gaps.hpp"
#include "tests/sim/run/operated.hpp"

namespace nines::scenarios::large_clusters {

using analysis::Excess;
using analysis::GapSampler;
using analysis::GapSum;
using operated::fault;
using operated::lognormal;

struct Large {
  std::string profile = "camunda-8.9";
  int regions = 1, nodes = 48, brokers = 48, partitions = 48, replication = 3;
  std::string placement = "round-robin";
  std::string operations{};
  std::string faults = fault("crash", "broker", "stop", 8, lognormal("2min")) + fault("zone", "zone", "stop", 1, lognormal("20min")) +
                       fault("slip", "cluster", "stop", 1, lognormal("5min"));

  std::string text() const {
    const bool three = regions == 3;
    return fmt::format(
        "apiVersion: nines/v1\nkind: Scenario\nmetadata: {{name: large}}\ncatalogs: {{faults: none}}\ntopology:\n  regions: [{}]\n"
        "  nodePools: {{brokers: {{zones: [{}], nodes: {}}}}}\n"
        "cluster: {{profile: {}, state: 1MiB, brokers: {}, partitions: {}, replication: {}, placement: {}}}\noperations: {{{}}}\nfaults:\n{}",
        three ? "{name: eu-west-1, zones: [a]}, {name: eu-west-2, zones: [a]}, {name: eu-central-1, zones: [a]}" : "{name: eu-west-1, zones: [a, b, c]}",
        three ? "eu-west-1/*, eu-west-2/*, eu-central-1/*" : "eu-west-1/*", nodes, profile, brokers, partitions, replication, placement, operations, faults);
  }

  std::shared_ptr<const world::Plan> plan() const {
    static const Catalogs catalogs = read_catalogs(embedded_files("catalog")).value();
    const auto scenario = read_scenario(text(), "large.yaml", catalogs, {});
    if (!scenario) throw std::runtime_error(scenario.error().front().what);
    return std::make_shared<const world::Plan>(to_world(*scenario));
  }
};

inline GapSum sampled(const GapSampler& sampler, std::uint64_t lives) {
  return analysis::sum_of(analysis::live(sampler, lives), sampler.rates(), 1).front();
}

// The mean of a figure over simulated years, per second.
inline GapSum::Mean mean_of(const std::vector<Excess>& years, double Excess::*what) {
  const auto n = static_cast<double>(years.size());
  GapSum::Mean mean;
  double squares = 0;
  for (const Excess& one : years) mean.value += one.*what / n;
  for (const Excess& one : years) squares += std::pow(one.*what - mean.value, 2);
  mean.error = std::sqrt(squares / (n - 1) / n);
  return mean;
}

// The time in which some partition is down.
struct Compared {
  GapSum::Mean sampled, solved, raw;  // `sampled` lacks what is extrapolated for other slices.
  double difference() const { return solved.value / raw.value - 1; }
};

inline Compared compare_with_years(const Large& large, const std::shared_ptr<const world::Plan>& plan, const GapSampler& sampler, std::uint64_t seed,
                                   std::size_t simulated_years) {
  const GapSum sum = sampled(sampler, 120);
  std::vector<Excess> years(simulated_years);
  for (std::size_t r = 0; r < years.size(); ++r)
    years[r].add(analysis::excess_of(world::simulate(plan, seed, r), Instant{}, 0, static_cast<std::uint32_t>(large.partitions)), 1 / seconds(year));
  // With nine degrees of freedom, five standard errors are a false alarm in one of 1,400 comparisons at most. The seeds are fixed.
  const auto expect_near = [&](const GapSum::Mean& solved, double Excess::*what, const char* name) {
    const GapSum::Mean simulated = mean_of(years, what);
    EXPECT_NEAR(solved.value, simulated.value, 5 * std::hypot(solved.error, simulated.error)) << name << ", seed " << seed << '\n' << large.text();
  };
  expect_near(sum.of_mean(), &Excess::mean_s, "mean");
  expect_near(sum.failovers(), &Excess::failovers, "failovers");
  expect_near(sum.some(), &Excess::some_s, "some");
  return {sum.sampled_some(), sum.some(), mean_of(years, &Excess::some_s)};
}

// The same, but it returns only the relative difference.
inline double expect_what_is_simulated(const Large& large, const std::shared_ptr<const world::Plan>& plan, const GapSampler& sampler,
                                       std::uint64_t seed, std::size_t simulated_years = 10) {
  return compare_with_years(large, plan, sampler, seed, simulated_years).difference();
}

}  // namespace nines::scenarios::large_clusters
