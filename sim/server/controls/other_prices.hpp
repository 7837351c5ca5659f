// Moves a design to another cloud, or to own hardware. Each has its own regions, machines and disks.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "sim/run/source/source.hpp"

namespace nines::scenarios::serve {

struct PriceMove {
  std::vector<std::pair<std::string, std::string>> regions{};  // Each name, and the one that replaces it.
  std::vector<Setting> settings{};
  std::vector<std::string> removed{};  // Keys that only the earlier price list understands.
  std::string note{};
};

PriceMove move_to_prices(const std::string& name, const Source& source);

}  // namespace nines::scenarios::serve
