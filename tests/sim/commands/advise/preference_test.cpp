// Among designs of about the same price, the advice prefers those that are easier to run.
#include "sim/commands/advise/plan/preference.hpp"

#include <gmock/gmock.h>

#include "sim/commands/advise/advice.hpp"
#include "sim/commands/advise/installation.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios::preference_test {

// One design for each layout.
Choices with_layouts(std::vector<Arrangement> layouts) {
  return {.sites = {{.regions = {{"here", {"a", "b", "c"}}}}, {.regions = {{"here", {"a"}}}}},
          .layouts = std::move(layouts),
          .machines = {"small"},
          .cores = {2},
          .disks = {"ssd"}};
}

bool are_simpler(int brokers, int others) {
  return is_simpler(with_layouts({{.brokers = brokers, .copies = 3}, {.brokers = others, .copies = 3}}), 0, 1);
}

TEST(Preference, FewerBrokersAreSimplerUnlessTheyFillTheZonesUnevenly) {
  EXPECT_TRUE(are_simpler(6, 9));
  EXPECT_TRUE(are_simpler(6, 7));
  EXPECT_TRUE(are_simpler(6, 5));
  EXPECT_TRUE(are_simpler(4, 5));
  EXPECT_TRUE(are_simpler(5, 9));
  EXPECT_FALSE(are_simpler(5, 6));
  EXPECT_FALSE(are_simpler(6, 6));
}

TEST(Preference, SimplicityNeverCostsAZoneOrAReplica) {
  const Choices choices = with_layouts({{.brokers = 9, .copies = 5}, {.brokers = 3, .copies = 3}, {.site = 1, .brokers = 5, .copies = 5}});
  EXPECT_FALSE(is_simpler(choices, 1, 0));
  EXPECT_FALSE(is_simpler(choices, 2, 0));
}

TEST(Preference, CountsTheMachinesOfTheStorageAndOfThePrograms) {
  Choices choices = with_layouts({{.brokers = 3, .copies = 3, .installation = 0}, {.brokers = 6, .copies = 3, .installation = 1}});
  choices.installations = {std::make_shared<Installation>(Installation{.storage = Store{.nodes = 3, .machine = "small"}, .machine = "small", .nodes = 2}),
                           std::make_shared<Installation>(Installation{.storage = Store{.nodes = 6}})};
  EXPECT_EQ(machines_of(choices.design(0)), 8);
  EXPECT_EQ(machines_of(choices.design(1)), 6);
  EXPECT_TRUE(is_simpler(choices, 1, 0));
}

TEST(Preference, TheAdviceNamesTheCheaperDesignThatItPassesOver) {
  const Advice advice = Adviser::of({.region = "eu-central-1", .per_s = 200}, embedded_catalogs(), 2).value()->advise();
  ASSERT_TRUE(advice.is_simplest);
  const Reason& cheaper = advice.reasons.front();
  const double price = advice.choice.value().figures.cost;
  EXPECT_THAT(cheaper.words, testing::StartsWith("Slightly. "));
  EXPECT_LT(cheaper.cost.value_or(price), price);
  EXPECT_LE(price, (1 + price_of_simplicity) * cheaper.cost.value_or(0));
}

}  // namespace nines::scenarios::preference_test
