#include "sim/server/shown_verdict.hpp"

#include <gmock/gmock.h>

#include "analysis/report/alarms.hpp"

namespace nines::scenarios::serve::shown_verdict_test {

using analysis::Alarm;

TEST(ShownVerdict, ShowsTheFactOfEachAlarmOnceAndNoHint) {
  for (const bool has_own_sites : {false, true}) {
    analysis::Report report;
    report.subject.clusters.emplace_back().words.has_own_sites = has_own_sites;
    const Wording obstacle = "The zone St. Gallen is full." + as_detail(" Its pool 'fast' stops.") + as_hint(" Raise disk.size.");
    raise_alarm(analysis::Alarm{Alarm::Kind::cannot_work, {}, obstacle}, report);
    raise_alarm(analysis::Alarm{Alarm::Kind::unpinned, {}, "The zone 'a' decides." + as_hint(" Write 'spread: zone'.")}, report);

    const ShownVerdict shown = shown_verdict(report, analysis::short_answer(report));
    EXPECT_EQ(shown.words, "The zone St. Gallen is full. Its pool 'fast' stops.");
    EXPECT_THAT(shown.other_alarms, testing::ElementsAre(has_own_sites ? "The hall 'a' decides." : "The zone 'a' decides."));
  }
}

}  // namespace nines::scenarios::serve::shown_verdict_test
