// A design with its figures. Each command that shows or ranks designs extends it by what is its own.
#pragma once

#include <string>
#include <vector>

#include "analysis/report/detail/verdict.hpp"

namespace nines::analysis {

struct DesignFigures {
  std::string name{};
  Metrics metrics{};
  std::vector<Alarm> alarms{};
  DesignVerdict verdict{};  // Without requirements, until a command has judged the design.
};

}  // namespace nines::analysis
