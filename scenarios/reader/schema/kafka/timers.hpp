// The timers with which Kafka refuses to start.
#pragma once

#include "scenarios/reader/catalog/product.hpp"

namespace nines::scenarios {

inline bool is_lag_below_fetch_wait(const Product& product) {
  constexpr Duration fetch_wait = 500ms;  // Kafka's ReplicationConfigs, replica.fetch.wait.max.ms.
  return product.in_sync && product.in_sync->rules.lag < fetch_wait;
}

}  // namespace nines::scenarios
