// Tests that fitted failure modes give the downtime of their log back, and the warnings if they do not.
#include "scenarios/reader/import/fit/fit_log.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <random>

#include <fmt/format.h>

#include "scenarios/reader/import/fit/fit_faults.hpp"
#include "tests/scenarios/fitted.hpp"
#include "tests/support/seeds.hpp"

namespace nines::scenarios {
namespace fit_log_test {

using namespace std::chrono_literals;
using fitted_logs::Fitted;
using fitted_logs::fitted;
using testing::HasSubstr;
using testing::Not;

const std::vector<failure::Mode>& public_cloud() {
  const std::vector<FaultCatalog>& all = embedded_catalogs().faults;
  return std::find_if(all.begin(), all.end(), [](const FaultCatalog& one) { return one.name == "public-cloud"; })->modes;
}

double hours_a_year(double share) { return share * 8766; }
const std::string head = "start,end,element,cause\n";

TEST(FitLog, ElementsThatFailTogetherAreASharedMode) {
  for (const char* rows :
       {"2024-03-01 09:00,2024-03-01 12:00,a,UPS\n2024-03-01 09:00,2024-03-01 12:00,b,UPS\n2024-03-01 09:00,2024-03-01 12:00,c,UPS\n",
        "2024-03-01 08:59,2024-03-01 11:59,a,UPS\n2024-03-01 09:00,2024-03-01 12:00,b,UPS\n2024-03-01 09:01,2024-03-01 12:01,c,UPS\n",
        "2024-03-01 09:00,2024-03-01 12:00,\"db1, db2, db3\",UPS\n", "2024-03-01 09:00,2024-03-01 12:00,all,UPS\n"}) {
    const Fitted fit = fitted(head + rows, 3);
    ASSERT_EQ(fit.modes.size(), 1U) << fit.yaml;
    EXPECT_EQ(fit.modes.at("ups-shared").scope, failure::Scope::cluster);
    EXPECT_EQ(fit.modes.at("ups-shared").duration, Law::fixed(3h));
    EXPECT_NEAR(hours_a_year(fit.majority_share), 3, 0.01);
    EXPECT_EQ(fit.warnings, "");
  }
}

TEST(FitLog, ASlowCascadeIsSharedAndTheTimeBeforeItIsNot) {
  const Fitted fit =
      fitted(head + "2024-03-01 09:00,2024-03-01 12:00,a,heat\n2024-03-01 10:00,2024-03-01 12:00,b,heat\n2024-03-01 10:00,2024-03-01 12:00,c,heat\n", 3);
  EXPECT_EQ(fit.modes.at("heat-shared").duration, Law::fixed(2h));
  EXPECT_EQ(fit.modes.at("heat").duration, Law::fixed(1h));
  EXPECT_NEAR(3 * hours_a_year(fit.element_share), 7, 0.01);
}

TEST(FitLog, AWarningSaysWhatASharedModeCannotExpress) {
  const std::string two = head + "2024-03-01 09:00,2024-03-01 11:00,\"db1, db2\",switch\n";
  const Fitted of_three = fitted(two, 3);
  EXPECT_NEAR(hours_a_year(of_three.majority_share), 2, 0.01);
  EXPECT_THAT(of_three.warnings, HasSubstr("they give 6 h, but the log has 4 h (50 % more)"));
  EXPECT_THAT(fitted(two, 9).warnings, HasSubstr("up to 2 of the 9 elements failed together, in 1 event with 100 % of the downtime"));
  EXPECT_THAT(fitted(two, 3, year, {.name = "", .effect = failure::Effect::cut}).warnings,
              HasSubstr("do not match the time with at least 2 of the 3 elements down"));
  EXPECT_EQ(fitted(two, 3, year, {.name = "", .scope = failure::Scope::zone}).modes.at("switch-shared").scope, failure::Scope::region);
  EXPECT_EQ(fitted(two, 2, year, {.name = "", .scope = failure::Scope::cluster}).modes.count("switch"), 1U) << "clusters are separate systems";
}

// The warning needs a tenth more coincidences than chance gives. That is over 4 standard deviations here, so any seed passes.
TEST(FitLog, IndependentFaultsWithRoundedTimesDidNotFailTogether) {
  constexpr int days = 28, minutes_a_day = 1440;
  for (const int step : {1, 15}) {
    std::mt19937_64 random(testing_worlds::test_seed());
    std::string text = "start,duration,element,cause\n";
    for (int i = 0; i < 6000; ++i) {
      const int minute = static_cast<int>(random() % (std::uint64_t{days} * minutes_a_day - 60)) / step * step;
      text += fmt::format("2024-02-{:02} {:02}:{:02},30min,n{},crash\n", 1 + minute / minutes_a_day, minute / 60 % 24, minute % 60, random() % 500);
    }
    const auto log = read_log(text, "log", {}, SettingStyle::option);
    ASSERT_TRUE(log);
    const Exposure exposure{.log = "log", .elements = 500, .window = std::chrono::days{days}};
    EXPECT_FALSE(groups_beyond_chance(element_faults(log->records), exposure)) << "to " << step << " min";
  }
}

TEST(FitLog, BothEncodingsOfAnAccentAreOneName) {
  const std::string text =
      head +
      "2024-03-01 09:00,2024-03-01 10:00,caf\u00e9,co\u00fbt \u1ec7\n2024-05-01 09:00,2024-05-01 10:00,cafe\u0301,cou\u0302t e\u0323\u0302\n"
      "2024-07-01 09:00,2024-07-01 10:00,b,cout e\n";
  const Fitted fit = fitted(text, 2);  // Three elements would be refused.
  EXPECT_THAT(fit.modes, testing::ElementsAre(testing::Key("cout-e"), testing::Key("co\u00fbt-\u1ec7")));
  IncidentColumns columns;
  columns.where = {{"element", "cafe\u0301"}};
  const auto chosen = read_log(text, "log", columns, SettingStyle::option);
  ASSERT_TRUE(chosen);
  EXPECT_EQ(chosen->records.size(), 2U);
}

TEST(FitLog, ALongTailIsAModeOfItsOwn) {
  std::string text = "start,duration,element,cause\n2024-12-20 10:00,15h,a,link\n";
  for (int i = 0; i < 24; ++i)
    text += fmt::format("2024-{:02}-{:02} 10:00,{}s,{},link\n", 1 + i / 2, 1 + i % 2 * 14, 30 + i % 3 * 30, i % 2 == 0 ? "a" : "b");
  const Fitted fit = fitted(text, 3);
  EXPECT_NEAR(3 * hours_a_year(fit.element_share), 15.4, 0.02);
  EXPECT_NEAR(fit.modes.at("link").duration.mean_s(), 60, 0.1);
  EXPECT_EQ(fit.modes.at("link-long").duration, Law::fixed(15h));
  EXPECT_EQ(fit.warnings, "");
}

TEST(FitLog, RowsOfNoLengthAreNoFaults) {
  std::string text = "start,minutes\n";
  for (int day = 1; day <= 30; ++day) text += fmt::format("2024-06-{:02},{}\n", day, day % 10 == 0 ? 20 : 0);
  const Fitted fit = fitted(text, 1, 30 * 24h);
  EXPECT_NEAR(fit.element_share * 30 * 24, 1, 0.001);
  EXPECT_EQ(fit.modes.at("outage").scope, failure::Scope::cluster);
  EXPECT_THAT(fit.yaml, Not(HasSubstr("sigma"))) << "equal durations do not scatter";
  EXPECT_THAT(fit.warnings, HasSubstr("zero-length records (27) do not count as faults"));
}

TEST(FitLog, RowsThatTouchOrOverlapKeepTheirCauses) {
  for (const char* start : {"08:10", "08:04"}) {
    const Fitted fit = fitted(fmt::format("{}2024-03-01 08:00,2024-03-01 08:10,a,restart\n2024-03-01 {},2024-03-01 14:10,a,raid\n", head, start), 3);
    EXPECT_EQ(fit.modes.at("restart").duration, Law::fixed(10min));
    EXPECT_EQ(fit.modes.at("raid").duration, Law::fixed(6h));
  }
  const Fitted same = fitted(head + "2024-03-01 08:00,2024-03-01 09:00,a,raid\n2024-03-01 09:00,2024-03-01 10:00,a,RAID\n", 3);
  EXPECT_EQ(same.modes.at("raid").duration, Law::fixed(2h));
}

TEST(FitLog, ALogThatWasCutOffIsAWarning) {
  std::string text = "start,duration\n";
  for (int day = 1; day <= 20; ++day) text += fmt::format("2024-06-{:02} 10:00,1h\n", day);
  EXPECT_THAT(fitted(text, 1).warnings, HasSubstr("the records span only 19 days of a window of 365 days"));
  EXPECT_EQ(fitted(text, 1, 21 * 24h).warnings, "");
}

TEST(FitLog, AFeedThatWasCutOffIsAWarningEvenIfFewIncidentsAreChosen) {
  std::string text;
  for (int day = 1; day <= 20; ++day)
    text += fmt::format(R"({{"begin": "2024-06-{0:02}T10:00Z", "end": "2024-06-{0:02}T11:00Z", "impact": "{1}"}})", day, day == 7 ? "critical" : "minor");
  IncidentColumns critical;
  critical.where = {{"impact", "critical"}};
  EXPECT_THAT(fitted(text, 1, year, {}, critical).warnings, HasSubstr("the 20 incidents in the file span only 19 days of a window of 365 days"));
  EXPECT_EQ(fitted(text, 1, 21 * 24h, {}, critical).warnings, "");
}

TEST(FitLog, AnUpdateKeepsClusteredArrivalsAndTrustsTheirQuietTimeLess) {
  const auto updated = [](const Law& up_time) {
    failure::Mode mode = *std::find_if(public_cloud().begin(), public_cloud().end(), [](const auto& one) { return one.name == "node-loss"; });
    mode.up_time = up_time;
    return fitted(head, 3, year, {.name = "", .catalog = {mode}}).modes.at("node-loss");
  };
  const failure::Mode clustered = updated(Law::weibull_with_mean(year / 3, 0.5));
  EXPECT_EQ(clustered.up_time.kind, Law::Kind::weibull);
  EXPECT_EQ(clustered.up_time.b, 0.5);
  EXPECT_GT(clustered.rate_per_year.high, 1.3 * updated(Law::exponential(year / 3)).rate_per_year.high);
}

TEST(FitLog, ThreeQuietYearsNarrowTheRangesOfTheCatalogue) {
  const Fitted fit = fitted("start,end\n", 1, 3 * year, {.name = "", .catalog = public_cloud()});
  ASSERT_EQ(fit.modes.size(), 3U) << fit.yaml;
  for (const failure::Mode& known : public_cloud()) {
    if (!fit.modes.contains(known.name)) continue;
    const failure::Mode& mode = fit.modes.at(known.name);
    EXPECT_LT(mode.rate_per_year.high, 0.9 * known.rate_per_year.high) << known.name;
    EXPECT_LT(mode.rate_per_year.high - mode.rate_per_year.low, known.rate_per_year.high - known.rate_per_year.low);
    EXPECT_EQ(mode.duration, known.duration);
    EXPECT_EQ(mode.evidence, failure::Evidence::assumed) << "three years do not measure so rare a fault";
  }
  EXPECT_THAT(fit.warnings, HasSubstr("the log has no faults"));
  EXPECT_THAT(fitted(head, 40, 3 * year, {.name = "", .catalog = public_cloud()}).warnings, HasSubstr("the catalogue expects at least 126"));
}

TEST(FitLog, FewFaultsKeepTheirOwnRatesAndGetAnOffer) {
  const std::string text = head + "2024-03-01 08:00,2024-03-01 08:10,a,Node replacement\n2024-05-01 08:00,2024-05-01 08:10,a,Operator error\n";
  const Fitted own = fitted(text, 3, year, {.name = "", .catalog = public_cloud()});
  EXPECT_NEAR(3 * hours_a_year(own.element_share), 1.0 / 3, 0.001);
  EXPECT_THAT(own.yaml, HasSubstr("#   node-loss from 3.03 (1 to 6) to "));
  EXPECT_THAT(own.yaml, HasSubstr("repair: itself"));
  EXPECT_THAT(own.warnings, HasSubstr("'operator-error' replaces the catalogue's failure mode"));
  const Fitted updated = fitted(text, 3, year, {.name = "", .rates = FitRequest::Rates::updated, .catalog = public_cloud()});
  EXPECT_LT(seconds_a_year / updated.modes.at("node-loss").up_time.mean_s(), 2);
  EXPECT_GT(seconds_a_year / updated.modes.at("node-replacement").up_time.mean_s(), 0.096);
  EXPECT_THAT(updated.warnings, HasSubstr("the fitted modes do not match the log's downtime"));
}

TEST(FitLog, SeveralServicesAreSeveralSystems) {
  const Fitted fit = fitted("service_name,created_on,seconds_to_resolve\norders,2024-03-01 08:00,3600\nbilling,2024-03-01 08:00,3600\n", 2);
  EXPECT_EQ(fit.modes.at("outage").scope, failure::Scope::cluster);
  EXPECT_NEAR(hours_a_year(fit.element_share), 1, 0.001);
  EXPECT_THAT(fit.warnings, HasSubstr("the average of 2 services"));
}

}  // namespace fit_log_test
}  // namespace nines::scenarios
