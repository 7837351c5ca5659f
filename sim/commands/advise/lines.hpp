// Requirements as lines of `expect:`, and which requirement a line states.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/stats/decision.hpp"
#include "scenarios/reader/schema/scenario.hpp"
#include "sim/commands/advise/needs.hpp"
#include "sim/commands/advise/offer.hpp"

namespace nines::scenarios {

// The member of Needs that a line states for a cluster. `cluster` is empty if the scenario has only one.
enum class Requirement : std::uint8_t { uptime, promise, budget, zones, other };
Requirement requirement_of(const Expectation& line, const std::string& cluster);

// Whether a verdict is good enough. A line on a price stays undecided if the catalogue lacks an item, which no design can change.
bool is_met(const Expectation& line, analysis::Verdict verdict);
bool is_lower_limit(const Expectation& line);
std::string cluster_of(const Needs& needs);  // The name of the cluster that is sized; empty if it is the only one.

// Whether the search meets the line by the designs that it lists, without evaluating it.
bool is_met_by_listing(const Expectation& line, const Needs& needs);
bool is_on_recovery(const Expectation& line);  // It limits the RTO, also that of the clients, or the RPO.
bool is_on_rebuild(const Expectation& line);

inline constexpr Duration working_day = 8h;
// Whether a broker that has lost its disk must copy the whole retained log.
bool has_long_rebuilds(const Needs& needs);
// The limit that the user has set. Otherwise, a new cluster with long rebuilds gets a working day if some design can meet that.
std::optional<Duration> rebuild_limit(const Needs& needs);

// Assumption: a design survives a zone if its clients are served again within this time.
inline constexpr Duration longest_zone_outage = 2min;
inline constexpr const char* zone_outage_metric = "loss.zone.seconds";
bool must_survive_zone(const Needs& needs);
bool is_on_clients_rto(std::string_view metric);

// The lines that state `needs`, including the assumed uptime.
std::vector<Expectation> required_lines(const Needs& needs, const Offer& offer);
// The lines of a design's file. A scenario to improve keeps its own, and gets those that were asked for in addition.
std::vector<Expectation> written_lines(const Needs& needs, const Offer& offer);

std::string duration_value(Duration time);  // As a scenario writes it: "30min".

}  // namespace nines::scenarios
