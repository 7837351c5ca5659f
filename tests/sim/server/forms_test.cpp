// The parts behind the workbench's forms: the words for a change, and the plain fields for on-premises sites.
#include <gmock/gmock.h>

#include "sim/cli/premises_form.hpp"
#include "sim/server/controls/assumed_prices.hpp"
#include "sim/server/review/differences.hpp"

namespace nines::scenarios::serve::forms_test {

using testing::ElementsAre;
using testing::IsEmpty;
using testing::StartsWith;

Source example(const std::string& name, const std::vector<Setting>& settings = {}) { return Source::open(name, settings).value(); }

TEST(ProposedChange, NamesWhatAShortNameMovesAlong) {
  EXPECT_THAT(review::changes_said(example("etcd-three-zones"), {{"members", "5"}}),
              ElementsAre(testing::EndsWith(": 3 → 5"), "Members: 3 → 5", "Replicas: 3 → 5"));
}

TEST(ProposedChange, IgnoresAnotherNotationOfTheSameValue) {
  const Source before = example("camunda-three-zones", {{"topology.nodePools.brokers.disk.size", "64Gi"}});
  EXPECT_THAT(review::changes_said(before, {{"topology.nodePools.brokers.disk.size", "65536MiB"}}), IsEmpty());
}

TEST(AssumedPrices, AreNamedOnlyIfTheyAreALargePartOfTheBill) {
  const auto words = [](const char* count) {
    const Source source = example("camunda-bare-metal", {{"costs.services.load-balancer", count}});
    std::vector<std::string> all = large_assumed_prices(source.scenario()).words;
    std::erase_if(all, [](const std::string& one) { return one.find("load balancers") == std::string::npos; });
    return all;
  };
  EXPECT_THAT(words("20"), ElementsAre(StartsWith("the price of load balancers (")));
  EXPECT_THAT(words("0.1"), IsEmpty());
}

FormValues three_sites() {
  return {{"sites", "munich, bad aibling, dublin"},
          {"halls", "2, 1, 1"},
          {"small-site", "true"},
          {"machines", "{}"},
          {"rtt:bad-aibling,munich", "2ms"},
          {"rtt:dublin,munich", "32ms"},
          {"rtt:bad-aibling,dublin", "33ms"}};
}

TEST(PremisesForm, WritesWhatTheOptionsRead) {
  FormValues form = three_sites();
  ASSERT_THAT(write_premises(form), IsEmpty());
  Premises premises;
  ASSERT_THAT(read_sites(parse_yaml(form["sites"], "").value(), premises), IsEmpty());
  ASSERT_THAT(read_round_trips(*parse_yaml("all: " + form["round-trips"], "").value().find("all"), premises), IsEmpty());
  EXPECT_EQ(premises.sites.front().halls, 2);
  EXPECT_TRUE(premises.sites.back().is_small);
  EXPECT_EQ(premises.round_trip("munich", "bad-aibling"), 2ms);
  EXPECT_EQ(premises.round_trip("dublin", "bad-aibling"), 33ms);
}

TEST(PremisesForm, PointsToThePairThatLacksItsRoundTrip) {
  FormValues form = three_sites();
  form["rtt:dublin,munich"].clear();
  const Errors errors = write_premises(form);
  ASSERT_EQ(errors.size(), 1U);
  EXPECT_EQ(errors.front().place.file, "rtt:dublin,munich");
}

}  // namespace nines::scenarios::serve::forms_test
