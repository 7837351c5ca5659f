// The changes to the requirements with which a design that misses them would meet them.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "sim/commands/advise/advice.hpp"

namespace nines::scenarios {

struct Concession {
  std::string subject;  // "slower recovery"
  std::string said;     // "an RTO of 110 min"
  std::string options;  // " --rto 110min". Empty for a line of the scenario to improve.
  double size = 1;      // The logarithm of the factor by which a limit moves; about 1 for other changes.
  std::function<void(Needs&)> apply;
};
using Concessions = std::vector<Concession>;

// Each element is enough for the design, apart from its price. There are several if the RPO can be weakened in several steps, and none if no option
// helps. `design` needs its verdict, and `scenario` is its own.
std::vector<Concessions> concessions_for(const Candidate& design, const Scenario& scenario, const Needs& needs, const Catalogs& catalogs);

Concession slower_rebuild(Duration takes, const Needs& needs);  // `takes` is the time that a design needs.
Concession third_site(const Premises& premises);

}  // namespace nines::scenarios
