// Finds changes to a scenario that would make it more available. Each change is tried on its own, to see how much downtime it avoids and what it
// costs.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "models/base/result.hpp"
#include "scenarios/reader/schema/scenario.hpp"
#include "sim/run/figures/detail/ranking.hpp"

namespace nines::scenarios {

class Variants;

struct Improvement {
  std::string what;                   // For example "keep five copies of each partition".
  std::vector<Setting> settings;      // In the form that --set accepts.
  double minutes_a_year = 0;          // The avoided downtime, with everything else unchanged.
  std::optional<double> per_month{};  // The additional price in the bill's currency. Absent if the price with or without the change is unknown.
  std::optional<Ranking> ranking{};   // Of the changed design against the present one.
  double failed_share{};              // The share of the failed commands that it avoids.
  bool saves_downtime = true;         // If false, it mainly helps clients on their way to a leader.
  bool is_protection{};               // It is the cluster's Protection.
  bool excludes_protection{};         // Added to that one, it would do harm. Only known for the best of the other changes.
  // A timer only shortens elections. Staff costs money that the bill does not show.
  enum class Kind : std::uint8_t { design, timer, staff } kind = Kind::design;
};

// Reads the scenario's file again and applies these settings to it.
using Reread = std::function<Result<Scenario>(const std::vector<Setting>&)>;

// The improvements of one cluster, sorted by the price of an avoided failed command. Omits changes that gain less than 5 %, that leave too
// little capacity for the load, or that the product's release does not support.
std::vector<Improvement> improvements_of(Variants& variants, std::size_t cluster, const Catalogs& catalogs);

// The setting as a line of the scenario's file: "cluster.spread: zone".
std::string as_written(const Setting& setting);

}  // namespace nines::scenarios
