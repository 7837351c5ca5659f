// The search prices only a part of the designs, and finds what it would find among all.
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "sim/commands/advise/price_list.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios {

struct PriceListProbe {
  static std::size_t priced(const PriceList& prices) {
    return static_cast<std::size_t>(std::ranges::count_if(prices.figures_, [](const auto& figures) { return figures.has_value(); }));
  }
};

}  // namespace nines::scenarios

namespace nines::scenarios::price_list_test {

struct Listed {
  Choices choices;
  Space space;
};

// Every third machine type and every seventh layout, so that all designs can be priced in a second.
Listed listed(const Needs& needs) {
  const Catalogs& catalogs = embedded_catalogs();
  const Offer offer = offer_of(catalogs, needs).value();
  Choices choices = choices_for(needs, offer, catalogs).value();
  const auto thin_out = [](auto& list, std::size_t step) {
    for (std::size_t i = 0; i * step < list.size(); ++i) list[i] = list[i * step];
    list.resize((list.size() + step - 1) / step);
  };
  thin_out(choices.machines, 3);
  thin_out(choices.cores, 3);
  thin_out(choices.layouts, 7);
  const std::string text = sweep_text(needs, offer, choices);
  const Sweep sweep = read_scenario(text, "listed.yaml", catalogs).value().sweep.value();
  return {choices, Space::of({.text = text, .file = "listed.yaml", .sweep = sweep}, catalogs).value()};
}

// The first designs within the limits, cheapest first.
std::vector<std::uint64_t> first_ones(PriceList& prices, const PriceList::Limits& limits) {
  std::vector<std::uint64_t> found;
  const auto has_enough = [&](std::uint64_t design) {
    found.push_back(design);
    return found.size() == 10;
  };
  prices.find(
      limits, [](std::uint64_t design) { return design % 5 != 0; }, has_enough);
  return found;
}

void expect_the_same_as_with_all_prices(const Needs& needs) {
  const auto [choices, space] = listed(needs);
  const std::vector<Figures> all = figures_of(space, 2);
  PriceList complete(choices, space, all), lazy(choices, space, 2, {});
  for (std::uint64_t design = 0; design < all.size(); ++design) {
    if (all[design].healthy <= 0) continue;
    ASSERT_FALSE(lazy.bounds_of(design).cost > all[design].cost) << space.label(design);
    ASSERT_GE(lazy.bounds_of(design).healthy, all[design].healthy) << space.label(design);
  }
  for (const PriceList::Limits& limits : {PriceList::Limits{.per_s = needs.load()}, {.cost = 3000, .per_s = 2 * needs.load()}})
    EXPECT_EQ(first_ones(lazy, limits), first_ones(complete, limits));
  EXPECT_EQ(first_ones(lazy, {.per_s = needs.load()}).size(), 10U);
  EXPECT_LT(PriceListProbe::priced(lazy), all.size() * 2 / 3);  // A smaller share of a real search, which has more machine types.
}

TEST(PriceList, FindsTheSameBrokersAsWithAllPrices) { expect_the_same_as_with_all_prices({.region = "eu-central-1", .per_s = 200}); }

TEST(PriceList, FindsTheSameWholeInstallation) {
  expect_the_same_as_with_all_prices({.region = "us-east-1", .per_s = 20, .business = {.tasks = 10, .retention = 24h}});
}

// A layout without partitions gets a capacity bound of 0. Its real capacity breaks that bound.
TEST(PriceList, PricesAllDesignsIfABoundIsWrong) {
  auto [choices, space] = listed({.region = "eu-central-1", .per_s = 200});
  choices.layouts.back().partitions = 0;
  PriceList lazy(choices, space, 2, {});
  EXPECT_TRUE(lazy.cheapest_valid().has_value());
  EXPECT_EQ(PriceListProbe::priced(lazy), choices.designs());
}

}  // namespace nines::scenarios::price_list_test
