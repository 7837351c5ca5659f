// A statement of an advice that `nines run` can check. Its sentence is made from these values: see claims/claim_words.hpp.
#pragma once

#include <cstdint>
#include <string>

namespace nines::scenarios {

struct Claim {
  enum class Kind : std::uint8_t {
    load_limit,   // Up to this load, the design meets all requirements. Peak, history and state grow with the load.
    reserve,      // The same for a part that runs out later.
    peak_limit,   // The same if only the peak grows.
    fault_limit,  // The same for the rate of a failure mode.
    promise,      // This service level holds.
    break_even,   // At this cost of downtime, the design and `scenario` have the same yearly total.
    option,       // `scenario` has this bill.
    recovery,     // Clients are served again after this time.
    saving,       // With `changes`, the metric is better by `bound`.
  };
  Kind kind = Kind::load_limit;
  std::string subject{};  // The part that runs out, the failure mode, or the other design.
  std::string setting{};  // What is changed: "load", "faults.zone-outage.rate". Empty: nothing.
  double value = 0;
  std::string unit{};
  double times = 1;      // `value`, as a multiple of the setting in the design's file.
  std::string metric{};  // What decides. "alarm.history" stands for the alarm with that subject.
  double bound = 0;
  std::string scenario{};  // The file of the other design.
  std::string changes{};   // Values for --set, one in each line.
};

}  // namespace nines::scenarios
