// Campaigns over the profiles that differ most.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/commands/fuzz/campaign.hpp"
#include "tests/support/worlds.hpp"

namespace nines::fuzz::swarm {

inline std::vector<raft::Profile> profiles() {
  return {testing_worlds::zeebe(), testing_worlds::etcd(raft::PreVote::off), testing_worlds::etcd(raft::PreVote::freshness), testing_worlds::raft_paper()};
}

inline Campaign campaign(std::uint64_t seeds, int jobs) {
  Campaign c;
  c.profiles = profiles();
  c.seeds = seeds;
  c.jobs = jobs;
  return c;
}

inline std::string text_of(const Report& report) {
  return report.finding ? "seed " + std::to_string(report.seed) + ": " + report.finding->property + ": " + report.finding->what : std::string();
}

}  // namespace nines::fuzz::swarm
