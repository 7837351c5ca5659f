// The incident that `--fault MODE --for TIME --on PLACE` describes.
#pragma once

#include <optional>
#include <string>

#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

struct SingleFault {
  std::string mode;                 // A failure mode, or an effect such as "pause".
  std::string on;                   // One place, or two with a comma between them. Empty: a place that suits the mode, the leader's if there is one.
  std::optional<Duration> lasts{};  // Default: 5 minutes.
};

// The fault begins after a minute. If `length` is short, both of these times are at most a third of it.
Result<Incident> incident_of(const SingleFault& fault, std::optional<Duration> length, const Scenario& scenario, const Catalogs& catalogs, Errors& warnings);

}  // namespace nines::scenarios
