// What decides between designs that cost the same. verdict.cpp defines it, next to the order of designs.
#pragma once

#include <string>

namespace nines::analysis {

struct DesignRank;

double printed_cost(double amount);  // As money_said() rounds it. Designs whose prices look the same cost the same.

// Why `first` ranks before `second` at the same price: "has the least downtime".
std::string tie_break_said(const DesignRank& first, const DesignRank& second);

}  // namespace nines::analysis
