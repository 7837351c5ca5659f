#include "analysis/report/short_answer.hpp"

#include <algorithm>

#include <gmock/gmock.h>

#include "analysis/report/cluster_lines.hpp"
#include "analysis/report/format.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"
#include "analysis/report/document.hpp"

namespace nines::analysis {
namespace short_answer_test {

using testing::HasSubstr;
using testing::Not;

Metric exactly(const char* name, double value, const char* unit) {
  return {.name = name, .value = value, .low = value, .high = value, .unit = unit, .method = "exact", .exact = true};
}

Report three_zones() {
  Report report;
  report.provenance.scenario = "three-zones";
  report.subject.clusters = {
      {.name = "cluster", .brokers = 3, .partitions = 3, .copies = 3, .nodes = 3, .zones = 3, .regions = {"us-east-1"}, .demand_per_s = 100, .commands = "process instances"}};
  report.subject.price = "652 USD";
  report.subject.price_of = "a month, without licence";
  report.metrics = {exactly("uptime.all", 0.99986, "1"),
                    exactly("downtime.minutes_per_year", 74, "min/year"),
                    exactly("uptime.promise", 0.9995, "1"),
                    exactly("uptime.promise_missed", 0.0287, "1"),
                    exactly("downtime.share.region-outage", 0.47, "1"),
                    exactly("downtime.share.operator-error", 0.18, "1"),
                    exactly("throughput.healthy", 292, "1/s"),
                    exactly("throughput.zone_lost", 174, "1/s"),
                    exactly("latency.p99", 0.08, "s"),
                    exactly("quorum_loss.cluster.per_year", 0.875, "1/year"),
                    exactly("quorum_loss.cluster.mean", 46 * 60, "s"),
                    exactly("cost.month", 652, "USD/month"),
                    exactly("requests.succeeded", 0.99984, "1"),
                    exactly("layout.tolerated_failures", 1, "1"),
                    exactly("loss.zone.seconds", 65, "s"),
                    exactly("loss.zone.share", 0.34, "1"),
                    exactly("loss.zone.data", 0, "s"),
                    exactly("loss.zone.per_year", 0.25, "1/year"),
                    exactly("loss.deletion.per_year", 0, "1/year")};
  report.metrics[1].band_low = 45;
  report.metrics[1].band_high = 202;
  report.expectations = {{.text = "uptime.all >= 99.95%", .verdict = Verdict::passed, .because = "the whole interval meets it"}};
  return report;
}

TEST(ShortAnswer, PutsTheLabelFirstAndFitsInto80Columns) {
  const std::string shown = text(short_answer(three_zones()), 80, Color::off);
  EXPECT_EQ(shown,
            "three-zones: 3 brokers in 3 zones of us-east-1, 3 partitions, 3 replicas\n"
            "\n"
            "  Verdict         ✓ met: uptime.all >= 99.95%\n"
            "  Cost            652 USD a month, without licence\n"
            "  Availability    99.986 %: 74 min of downtime a year (45 min to 202 min,\n"
            "                  depending on the failure rates)\n"
            "  Requests        99.984 % succeed at the first attempt\n"
            "  Latency (p99)   80 ms\n"
            "  Quorum loss     0.88 per year, lasting 46 min on average\n"
            "  Tolerates       1 failed broker\n"
            "  Throughput      292 instances/s at most (the load is 100/s). After a zone\n"
            "                  fails, the cluster still sustains 174 instances/s\n"
            "  Without a zone  174 instances/s\n"
            "  Data loss       none in the model: no failure empties a disk\n"
            "  SLA             availability reaches 99.95 % in 97 % of months\n"
            "  Main causes     region outages (47 %) and major operator errors (18 %)\n"
            "\n"
            "  Failure  Once in  Requests that fail  Data lost\n"
            "  zone     4 years  ▲ 34 % for 65 s     none\n"
            "  Each row assumes that the failure hits the worst place and lasts for its mean\n"
            "  duration. The cluster recovers by itself within a minute (✓), recovers slowly,\n"
            "  by hand or partly (▲), or stays down until the failure ends (✗).\n");
}

TEST(ShortAnswer, TheThroughputNamesWhatItAssumes) {
  Report report = three_zones();
  report.subject.clusters[0].has_fragile_storage = report.subject.clusters[0].is_task_assumed = true;
  EXPECT_THAT(
      sentences(short_answer(report)),
      testing::Contains("Throughput: 292 instances/s at most (the load is 100/s). After a zone fails, the cluster still sustains 174 instances/s. "
                        "If the secondary storage fails too, this lasts only until the disks are full. These figures assume one task per instance"));
}

TEST(ShortAnswer, ProgramsGetEachLineAsLabelAndWords) {
  const ShortAnswer answer = short_answer(three_zones());
  EXPECT_EQ(answer.lines.at(2).topic, AnswerLine::Topic::downtime);
  EXPECT_THAT(sentences(answer), testing::IsSupersetOf({"Latency (p99): 80 ms", "Verdict: ✓ met: uptime.all >= 99.95%"}));
}

TEST(ShortAnswer, WhatWasNeverSeenIsABound) {
  Report report = three_zones();
  report.metrics = {{.name = "uptime.all", .value = {}, .low = 0.9999, .high = {}, .unit = "1", .method = {}},
                    {.name = "downtime.minutes_per_year", .value = {}, .low = {}, .high = 53, .unit = "min/year", .method = {}},
                    {.name = "quorum_loss.cluster.per_year", .value = {}, .low = {}, .high = 0.03, .unit = "1/year", .method = {}},
                    {.name = "data_loss.per_year", .value = {}, .low = {}, .high = 0.03, .unit = "1/year", .method = {}}};
  const std::vector<std::string> lines = sentences(short_answer(report));
  EXPECT_THAT(lines.at(2),
              testing::MatchesRegex("Availability: at least 99.990* %: at most 53 min of downtime a year .95 % bound: no outage was seen."));
  EXPECT_EQ(lines.at(5), "Quorum loss: none seen; at most once in 33 years (95 % bound)");
  EXPECT_EQ(lines.at(9), "Data loss: at most once in 33 years (none was seen)");
}

TEST(ShortAnswer, ARareLossHasAnIntervalAndAFrequentOneARate) {
  const auto words = [](double per_year) {
    const Metrics metrics{exactly("data_loss.per_year", per_year, "1/year")};
    return data_loss_line({&metrics, ""}).words;
  };
  EXPECT_EQ(words(7.4e-7), "once in 1.4 million years, from all causes");
  EXPECT_EQ(words(0.023), "once in 43 years, from all causes");
  EXPECT_EQ(words(1.96), "2 per year, from all causes");
}

TEST(ShortAnswer, AServiceLevelHasItsShareOfTheMonths) {
  EXPECT_EQ(service_level_words(0.9995, 0.02), "99.95 % in 98 % of months");
  EXPECT_EQ(service_level_words(0.9995, 0.28), "99.95 % in 72 % of months");
  EXPECT_EQ(service_level_words(0.9995, 0.99), "99.95 % in almost no month");
  EXPECT_EQ(service_level_words(0.9995, 0), "99.95 % in almost every month");
}

TEST(ShortAnswer, NoLineIsWiderThanTheTerminal) {
  Report report = three_zones();
  report.expectations[0].guess = "99.91 to 99.998 %";
  for (const std::size_t columns : {40u, 60u, 80u, 140u}) {
    const std::string shown = text(short_answer(report), columns, Color::off);
    for (std::size_t at = 0; at < shown.size();) {
      const std::size_t end = shown.find('\n', at);
      EXPECT_LE(width(shown.substr(at, end - at)), columns) << shown.substr(at, end - at);
      at = end + 1;
    }
  }
}

// Once all expectations passed while the load was carried 4 % of the time.
TEST(ShortAnswer, BeginsWithALoadThatIsNotCarried) {
  Report report = three_zones();
  report.subject.clusters[0].demand_per_s = 500;
  ASSERT_EQ(short_answer(report).alarms.size(), 1u);
  EXPECT_THAT(short_answer(report).alarms[0], HasSubstr("too small for its load. It sustains 292/s when healthy, but the load is 500/s"));
  EXPECT_THAT(json(report), HasSubstr("too small for its load"));
  EXPECT_THAT(markdown(document_of(report)).substr(0, 400), HasSubstr("too small for its load"));

  report.subject.clusters[0].demand_per_s = 250;
  report.metrics.push_back(exactly("demand_met", 0.04, "1"));
  ASSERT_EQ(short_answer(report).alarms.size(), 1u);
  EXPECT_THAT(short_answer(report).alarms[0], HasSubstr("only 4 % of the time"));
}

TEST(ShortAnswer, SaysWhichExpectationFailsAndWhichHangsOnAGuess) {
  Report report = three_zones();
  report.expectations[0].guess = "99.91 to 99.998 %";
  report.expectations.push_back({.text = "cost.month <= 500 USD", .verdict = Verdict::failed, .because = "cost.month 652.39 USD a month"});
  const ShortAnswer answer = short_answer(report);
  ASSERT_EQ(answer.alarms.size(), 2u);
  EXPECT_THAT(answer.alarms[0], HasSubstr("Not met: cost.month <= 500 USD"));
  EXPECT_THAT(answer.alarms[1], HasSubstr("depends on how often failures really happen: 99.91 to 99.998 %"));
}

TEST(ShortAnswer, SaysWhatAMethodDoesNotKnow) {
  Report report = three_zones();
  report.metrics = {exactly("throughput.healthy", 292, "1/s"), exactly("loss.deletion.per_year", 0, "1/year")};
  report.expectations.clear();
  const std::string shown = text(short_answer(report), 80, Color::off);
  EXPECT_THAT(shown, HasSubstr("292 instances/s"));
  EXPECT_THAT(shown, HasSubstr("Availability    not known yet"));
  EXPECT_THAT(shown, Not(HasSubstr("SLA")));
}

TEST(ShortAnswer, ClustersOfOneAnswerHaveALineEach) {
  Report report = three_zones();
  report.subject.clusters.push_back(report.subject.clusters[0]);
  report.subject.clusters[0].name = "orders";
  report.subject.clusters[1].name = "claims";
  report.metrics = {exactly("orders.uptime.all", 0.998, "1"), exactly("claims.uptime.all", 0.9998, "1"), exactly("orders.latency.p99", 0.08, "s"),
                    exactly("claims.latency.p99", 0.08, "s")};
  EXPECT_THAT(sentences(short_answer(report)),
              testing::IsSupersetOf({"Availability: orders: 99.80 %", "Availability: claims: 99.980 %", "Latency (p99): each cluster: 80 ms"}));
}

// What users call their scenarios reaches a terminal and a page.
TEST(ShortAnswer, NamesBringNoMarkupAndNoControlCodes) {
  Report report = three_zones();
  report.provenance.scenario = "a\033[31m<b>|*";
  EXPECT_EQ(text(short_answer(report), 80, Color::off).find('\033'), std::string::npos);
  EXPECT_THAT(markdown(document_of(short_answer(report), "a")), HasSubstr("\\<b\\>\\|\\*"));
}

TEST(Words, FaultsAreCalledAsPeopleCallThem) {
  EXPECT_EQ(faults_called("region-outage"), "region outages");
  EXPECT_EQ(faults_called("operator-error"), "major operator errors");
  EXPECT_EQ(faults_called("operator-slip"), "minor operator errors");
  EXPECT_EQ(faults_called("region-partition"), "link failures between regions");
  EXPECT_EQ(faults_called("node-loss"), "node losses");
  EXPECT_EQ(faults_called("broker-crash"), "broker crashes");
  EXPECT_EQ(faults_called("node-patching"), "node patching");
  EXPECT_EQ(faults_called("common-software"), "common software faults");
  EXPECT_EQ(faults_called("spot/node-loss"), "node losses in pool spot");
}

TEST(Words, TimesHaveTwoDigitsAndAUnitThatPeopleUse) {
  EXPECT_EQ(time_said(74 * 60), "74 min");
  EXPECT_EQ(time_said(3.74), "3.7 s");
  EXPECT_EQ(time_said(4.1 * 3600), "4.1 h");
  EXPECT_EQ(time_said(0.08), "80 ms");
  EXPECT_EQ(time_said(3), "3 s");
  EXPECT_EQ(exact_time_said(200), "3 min 20 s");
  EXPECT_EQ(exact_time_said(4 * 3600), "4 h");
  EXPECT_EQ(exact_time_said(0.25), "250 ms");
}

TEST(Words, ANumberStaysWithItsUnitWhenLinesAreWrapped) { EXPECT_EQ(wrapped("lost regions 21 %", "", 15), "lost regions\n21 %\n"); }

TEST(Words, ARangeNeverLiesBetweenEqualNumbers) {
  Metric up{.name = "uptime.all", .value = 0.999332, .low = 0.999331, .high = 0.999334, .unit = "1", .method = {}};
  EXPECT_EQ(cells(up).range, "99.9331 to 99.9334 %");
  up.low = up.high = up.value;
  EXPECT_EQ(cells(up).range, "99.933 %");
  EXPECT_EQ(from_to("once in 900 years", "once in 500 years"), "once in 900 years to once in 500 years");
}

}  // namespace short_answer_test
}  // namespace nines::analysis
