// Everything in which two versions of a design differ. A proposed change lists these, so that it hides nothing.
#pragma once

#include <string>
#include <vector>

#include "sim/run/source/source.hpp"

namespace nines::scenarios::serve::review {

struct Difference {
  std::string
      path;  // The key in the scenario. It is empty for the zones and regions in use, which have none.
  std::string label;     // "Replicas"
  std::string from, to;  // As the scenario writes them. Empty if the key is not written and has no default.

  std::string said() const;  // "Replicas: 2 → 3"
};

// The zones and regions in use come first, then the keys in the order of the later scenario.
std::vector<Difference> differences_between(const Source& before, const Source& after);

// The same in words, for settings that are applied to `before`. Empty if the settings are not valid.
std::vector<std::string> changes_said(const Source& before, const std::vector<Setting>& settings);

}  // namespace nines::scenarios::serve::review
