// Reads a scenario of the library and applies settings to it.
#pragma once

#include <string>
#include <vector>

#include "scenarios/reader/schema/resources.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios {

inline Scenario library(const std::string& name, const std::vector<Setting>& settings = {}) {
  const auto file = library_file(name);
  return *read_scenario(file->text, file->name, embedded_catalogs(), settings);
}

}  // namespace nines::scenarios
