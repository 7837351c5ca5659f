// Finds designs that cannot work as they are described, such as a state that is larger than its disk. Their files stay valid and still run.
// The obstacle is the first line of every answer, and the figures that it affects either include it or are withheld.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/stats/detail/alarm.hpp"
#include "models/world/options.hpp"
#include "scenarios/reader/schema/scenario.hpp"
#include "scenarios/reader/translate/platform_rules.hpp"

namespace nines::scenarios {

// One text of whole sentences for each obstacle. The texts do not name the cluster.
// Assumed values count as given here: nines must not propose a design that fails its own assumptions.
std::vector<std::string> cannot_work(const Scenario& scenario, const world::Options& world, std::size_t cluster);
// Those that follow from the scenario alone, with their keys.
Breaches breaches_of(const Scenario& scenario, std::size_t cluster);
// The obstacles of one cluster or of all, as alarms. Those that an assumed value decides are only conditional.
std::vector<analysis::Alarm> obstacles_of(const Scenario& scenario, const world::Options& world, std::size_t cluster);
std::vector<analysis::Alarm> obstacles_of(const Scenario& scenario, const world::Options& world);

// The figures that an obstacle makes worse in a way that the model cannot compute.
enum class Harm : std::uint8_t {
  computed,          // There are none, because the model includes the obstacle.
  overload,          // The share of the requests that succeed.
  rejections,        // That share, and the time in which the load is sustained.
  features,          // The capabilities that depend on components.
  outages,           // Every figure on how often or how long the cluster is down in a year.
  outages_and_data,  // Those, and how often data is lost.
  service,           // The yearly outages, the recovery from each single fault, the throughput and the latency.
  writes,            // The same figures. No write succeeds at all, so an incident rejects every command.
};
// For a subject of an alarm of the kind `cannot_work`.
Harm harm_of(std::string_view subject, const Scenario& scenario, const world::Options& world, std::size_t cluster);
bool accepts_no_writes(const Scenario& scenario, const world::Options& world, std::size_t cluster);

}  // namespace nines::scenarios
