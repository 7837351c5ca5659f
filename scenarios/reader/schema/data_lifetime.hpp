// Data live as long as what holds them. This decides which stops cost the brokers their data.
#pragma once

#include <optional>
#include <vector>

#include "models/failure/mode.hpp"
#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

// The pools on which brokers or controllers run.
std::vector<const NodePool*> pools_with_brokers(const Scenario& scenario);

class DataLifetime {
 public:
  explicit DataLifetime(const Scenario& scenario);

  // What a fault with this effect does to the brokers. `ends` is that of its failure mode, if it has one.
  failure::Effect effect_of(failure::Effect effect, failure::Scope scope, std::optional<failure::Holder> ends = {}) const;
  bool is_in_memory() const { return is_in_memory_; }

 private:
  failure::Holder ended_by(failure::Effect effect, failure::Scope scope) const;

  failure::Holder holder_ = failure::Holder::container;  // A fault that ends it empties the brokers of all pools.
  bool is_in_memory_ = true;                             // All brokers keep their data in memory.
  bool evicts_pods_;                                     // The platform replaces the pods of a machine that is down.
  bool replaces_crashed_pods_;                           // It does not restart a container inside its pod.
};

}  // namespace nines::scenarios
