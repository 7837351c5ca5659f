// The client that the metrics client.ZONE.* describe: a probe with one open request, which changes its server
// after each timeout. Libraries stay longer with a silent server.
#pragma once

#include <algorithm>
#include <cstdint>

#include "models/clients/disruption.hpp"

namespace nines::clients {

// The time without an answer. `leader_silent` is here an election after the leader fell silent.
inline Duration outage_of_probe(const Rules& rules, Disruption::Kind kind, Duration length) {
  using enum Disruption::Kind;
  if (rules.retries && kind == leader_silent) return std::max(length, rules.keep_alive.most);
  if (rules.retries && kind != leader_unreached) return length;
  if (rules.timeout <= 0ns || (kind == leader_frozen && length <= rules.timeout)) return length;
  const std::int64_t tries = (length + rules.timeout - 1ns) / rules.timeout;
  return std::max<std::int64_t>(1, tries) * rules.timeout;
}

}  // namespace nines::clients
