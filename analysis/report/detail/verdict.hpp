// The one verdict on a design, and the one order of designs. Every command and every page takes both from here.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/report/report.hpp"

namespace nines::analysis {

struct DesignVerdict {
  // From the best to the worst. A design has the worst kind that applies to it.
  enum class Kind : std::uint8_t { met, undecided, missed, unsupported, cannot_work };
  Kind kind = Kind::met;
  std::size_t requirements = 0;
  std::vector<Expectation> missed{};  // Those that failed, then those that are undecided.
  std::vector<Alarm> obstacles{};     // Why it is unsupported or cannot work.
  VerdictScope scope{};
  std::optional<Expectation> service_level{};  // The SLO that was asked about. It counts as a requirement.

  bool is_met() const { return kind == Kind::met; }
  bool is_ruled_out() const { return kind >= Kind::missed; }
  bool depends_on_unread() const { return kind == Kind::undecided && missed.empty(); }  // Only an unread setting keeps it from being met.
  bool misses(std::string_view metric) const;                                           // Whether a requirement on this metric has failed.
};

// The last subject of a conditional alarm that would rule the design out, had the import read all settings.
inline constexpr const char* unread_subject = "unread";

DesignVerdict verdict_of(const std::vector<Expectation>& requirements, const std::vector<Alarm>& alarms);
DesignVerdict verdict_of(const Report& report);  // With its scope.

std::string_view key_of(DesignVerdict::Kind kind);  // In JSON: "cannot_work".

// A smaller rank is better. Unknown figures are infinite.
struct DesignRank {
  DesignVerdict::Kind kind = DesignVerdict::Kind::met;
  std::size_t missed = 0;
  bool is_judged = false;  // The price comes first only where requirements, or a price of downtime, say what is enough.
  double cost = 0;         // Of a month, with the cost of downtime if all designs have one.
  std::size_t alarms = 0;
  double failed_requests = 0, downtime = 0, throughput = 0;

  bool operator<(const DesignRank& other) const;
};

// The share of the commands that fail in the worst cluster; infinite if it is not known.
double failed_requests_of(const Metrics& metrics);

// Whether a missed line only repeats another one. For example, no load is carried during downtime, and clients recover no sooner than the brokers.
bool follows_from_another(const Expectation& line, const std::vector<Expectation>& missed);

std::string miss_said(const Expectation& line);  // "Not met: rto <= 1h (...), by 49 min"

// In plain words, without the names of metrics.
std::string requirement_said(const Expectation& line);   // "an RTO of at most 1 h"
std::string requirement_named(const Expectation& line);  // "RTO 1 h" or "budget", for a list.
std::string shortfall_said(const Expectation& line);     // "49 min"; empty if it is not known.
std::string verdict_text(const DesignVerdict& verdict);  // "✓ met", "✗ not met". There is no tick if nothing is expected.
std::string verdict_said(const DesignVerdict& verdict);  // Sentences: "It misses an RTO of at most 1 h by 49 min."
// The same sentences with their parts. They quote the summary of each obstacle, or all of its words.
enum class ObstacleWords : std::uint8_t { summary, all };
Wording verdict_wording(const DesignVerdict& verdict, ObstacleWords obstacles = ObstacleWords::summary);

}  // namespace nines::analysis
