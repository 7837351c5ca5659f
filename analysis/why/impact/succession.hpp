// Predicts which replica leads a partition before a fault, and which one during it.
#pragma once

#include <cstddef>
#include <vector>

#include "models/world/consequences.hpp"
#include "models/world/plan.hpp"

namespace nines::analysis {

// One case that a fault can meet in a single partition. A broker that does not exist leaves the choice to the priorities.
struct Succession {
  BrokerId leader{};     // Before the fault.
  BrokerId successor{};  // Only set if a cut link forces an election whose winner matters to clients.
  double probability = 1;
};

// The brokers that lead a single partition equally often, the primary first. Empty if the primaries lead, as at the start of an incident.
std::vector<BrokerId> possible_leaders(const world::Cluster& cluster);

// Of one fault in one cluster.
class Successions {
 public:
  using Replicas = std::vector<world::Replica>;

  // `plan` and `hit` must outlive it.
  Successions(const world::Plan& plan, std::size_t cluster, failure::Effect effect, const world::Consequence& hit)
      : plan_(plan), index_(cluster), cluster_(plan.options.clusters[cluster]), effect_(effect), hit_(hit) {}

  // The probabilities add up to 1. There is one case if the primaries lead, or if the quorum is lost anyway.
  std::vector<Succession> all() const;
  static const world::Replica& leader_before(const Replicas& replicas, const Succession& succession);
  // Null if no replica has a quorum.
  const world::Replica* leader_during(const Replicas& replicas, const Succession& succession) const;
  // The number of replicas that one of them reaches, itself included.
  std::ptrdiff_t reached(const Replicas& replicas, const world::Replica& one) const;

 private:
  bool are_apart(const world::Replica& a, const world::Replica& b) const;  // By a cut.
  std::ptrdiff_t entrances_without(const world::Replica& one) const;
  bool is_outdated(const Replicas& replicas, const world::Replica& leader, const world::Replica& one) const;
  std::vector<const world::Replica*> candidates(const Replicas& replicas, const world::Replica& leader) const;

  const world::Plan& plan_;
  std::size_t index_;
  const world::Cluster& cluster_;
  failure::Effect effect_;
  const world::Consequence& hit_;
};

}  // namespace nines::analysis
