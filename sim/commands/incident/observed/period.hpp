// `nines run --observed`: compares the outages of a real period with those of many simulated ones.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "analysis/report/book.hpp"
#include "scenarios/reader/logs/incident_log.hpp"
#include "sim/commands/incident/observed/agreement.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios {

// Outages that overlap count as one.
struct PeriodOutages {
  double down_s = 0, count = 0;
  double unlogged_s = 0;  // In outages that are shorter than the limit. The two above leave them out.
};

PeriodOutages outages_in(const world::Record& record, Duration shortest);
// Fails for a log of single machines, and for one that is longer than `window`.
Result<PeriodOutages> outages_in(const IncidentLog& log, Duration window, Duration shortest);

struct PeriodVerdict {
  Agreement agreement = Agreement::undecided;
  double as_long = 1,
         as_many = 1;  // The shares of the simulated periods with at least this downtime, and this count.
  double as_good = 1;  // The smaller of the shares with at most as much.
  double unseen_factor = 1;     // Outages must be so many times as frequent before a usual period differs.
  bool is_close = false;        // More periods could change the verdict.
  bool has_many_short = false;  // The outages that are left out of the log are unusual.
};
PeriodVerdict verdict_on(const PeriodOutages& seen, const std::vector<PeriodOutages>& simulated);

struct ObservedPeriod {
  std::string scenario{};
  Duration window{0}, shortest{0};
  PeriodOutages seen{};
  std::vector<PeriodOutages> simulated{};
  std::optional<double>
      uptime{};  // As `nines run` has it. It includes outages that are too rare to be simulated.
};
// Sets `simulated` and `uptime`. Fails if a replication broke an invariant.
Result<void> add_forecast(const Source& source, int jobs, ObservedPeriod& period);
analysis::Book book_of(const ObservedPeriod& period, const PeriodVerdict& verdict);

}  // namespace nines::scenarios
