// An interface for processes that were started together to process one sweep. The first rank has the queue, the journal and the result, and sends
// units to the others.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "sim/commands/sweep/unit.hpp"

namespace nines::scenarios {

// Processes a unit and returns what is stored in the journal, see Points::work_on.
using Perform = std::function<std::string(const Unit&)>;

class Ranks {
 public:
  Ranks() = default;
  Ranks(const Ranks&) = delete;
  Ranks& operator=(const Ranks&) = delete;
  virtual ~Ranks() = default;

  virtual int rank() const = 0;
  virtual int count() const = 0;

  // For the first rank, once: tells the other ranks which sweep to process, with `jobs` threads on each rank.
  virtual void begin(std::string_view identity, int jobs) = 0;
  // For the first rank, on count() * jobs threads at the same time: processes a unit, either here with `here` or on another rank. If another rank
  // fails, the unit is processed here, so that the error appears as it would without other ranks.
  virtual std::string perform(const Unit& unit, const Perform& here) = 0;
  // For the first rank: the total time that units and their results were in transit between ranks.
  virtual double seconds_away() const = 0;
  // For the first rank, at the end in any case: lets the other ranks finish their running units and then ends them. After this call, perform() must
  // not be called. A second call has no effect.
  virtual void end() = 0;

  // For the other ranks: processes units until the first rank ends the sweep. `open` takes the identity of the sweep and returns a function that
  // processes its units, or an empty function if that is impossible.
  virtual void serve(const std::function<Perform(const std::string& identity)>& open) = 0;
};

}  // namespace nines::scenarios
