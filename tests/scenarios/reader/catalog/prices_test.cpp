// Tests the price catalogues: every row has a source, no price is an outlier, and errors name their place in the file.
#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "scenarios/reader/schema/resources.hpp"
#include "tests/scenarios/reader/schema/files.hpp"

namespace nines::scenarios {
namespace prices_test {

const cost::PriceBook& book(const std::string& name) {
  for (const auto& one : catalogs().prices)
    if (one->name == name) return *one;
  throw std::logic_error("no price catalogue " + name);
}

std::string prices(const std::string& rows) {
  return "apiVersion: nines/v1\nkind: Prices\nmetadata: {name: mine}\ncurrency: USD\nsources:\n  list: {title: a list, date: 2026-07-20, confidence: "
         "A}\n" +
         rows;
}

std::string refusal(const std::string& rows) {
  const auto read = read_catalogs({{"prices/mine.yaml", prices(rows)}});
  return read ? "accepted" : lines(read.error());
}

TEST(PriceCatalogues, AreOfThreeCloudsAHostAndMachinesOfOnesOwn) {
  EXPECT_EQ(catalogs().price_names(), (std::vector<std::string>{"aws", "azure", "gcp", "hetzner", "own-hardware"}));
}

// A value has a source that can be opened, or it is an assumption.
TEST(Catalogues, CiteNothingFromMemory) {
  for (const char* folder : {"catalog", "library"}) {
    EXPECT_FALSE(embedded_files(folder).empty()) << folder;
    for (const auto& file : embedded_files(folder))
      for (const char* words : {"from memory", "From memory", "source: memory", "remembered", "recalled"})
        EXPECT_EQ(file.text.find(words), std::string::npos) << file.name << ": " << words;
  }
}

TEST(PriceCatalogues, SayOfEveryRowWhereItComesFromAndWhen) {
  std::size_t rows = 0;
  for (const auto& one : catalogs().prices) {
    const auto check = [&](std::size_t source, const std::string& what) {
      ASSERT_LT(source, one->sources.size()) << one->name << ' ' << what;
      EXPECT_GT(one->sources[source].title.size(), 10u) << what;
      EXPECT_GE(one->sources[source].date, (cost::Date{2017, 12, 18})) << what;
      // An assumption must have the lowest confidence.
      EXPECT_TRUE(!one->sources[source].title.starts_with("assumption") || one->sources[source].confidence == cost::Confidence::c) << one->name << ' ' << what;
      ++rows;
    };
    for (const auto& row : one->machines) check(row.price.source, row.type);
    for (const auto& row : one->discounts) check(row.source, cost::name(row.purchase));
    for (const auto& row : one->disks) {
      check(row.source, row.type);
      for (const auto& tier : row.tiers) check(tier.source, row.type);
    }
    for (const auto& row : one->transfers) check(row.source, cost::name(row.scope));
    for (const auto& row : one->services) check(row.price.source, row.name);
    for (const auto& row : one->hardware) check(row.source, row.type);
    ASSERT_TRUE(one->staff.has_value()) << one->name;
    check(one->staff->source, "staff");
  }
  EXPECT_GT(rows, 3000u);
}

// In India, AMD and Arm machines cost only about two thirds of what the prices of other machines suggest. The price lists of all three clouds agree
// on that, so these outliers are correct.
bool is_cheap_in_india(const cost::Outlier& outlier) {
  static const std::set<std::string> regions{"ap-south-1", "ap-south-2", "centralindia", "jioindiacentral", "jioindiawest", "asia-south1"};
  const bool is_amd_or_arm =
      outlier.type.starts_with("m6g.") || outlier.type.starts_with("t4g.") || outlier.type == "Standard_D4as_v5" || outlier.type == "n2d-standard-4";
  return is_amd_or_arm && regions.contains(outlier.region);
}

TEST(PriceCatalogues, HoldNoPriceThatStandsOut) {
  for (const auto& one : catalogs().prices)
    for (const auto& outlier : cost::outliers(*one)) EXPECT_TRUE(is_cheap_in_india(outlier)) << one->name << ": " << outlier.what;
}

// The expected prices come from skypilot-catalog and karpenter-provider-aws (2026-07-20), karpenter-provider-azure (2026-06-18) and
// google-cloud-pricing-cost-calculator (2026-07-30).
TEST(PriceCatalogues, HaveTheListPricesOfTheProviders) {
  const auto price = [](const char* name, const char* type, const char* region, cost::Purchase purchase = cost::Purchase::on_demand) {
    const cost::MachinePrice* row = cost::find_machine(book(name), type, region, purchase);
    return row == nullptr ? 0 : row->price.micros;
  };
  EXPECT_EQ(price("aws", "m6i.xlarge", "us-east-1"), 192'000);
  EXPECT_EQ(price("aws", "m8i.xlarge", "us-east-1"), 211'680);
  EXPECT_EQ(price("aws", "m6i.xlarge", "eu-central-1"), 230'000);
  EXPECT_EQ(price("azure", "D4s_v5", "germanywestcentral"), 230'000);
  EXPECT_EQ(price("azure", "E4s_v5", "brazilsouth"), 402'000);
  EXPECT_EQ(price("gcp", "n2-standard-4", "europe-west3"), 250'248);
  EXPECT_EQ(price("gcp", "n2-standard-4", "us-central1", cost::Purchase::spot), 92'120);
  EXPECT_EQ(price("hetzner", "CCX23", "anywhere"), 24'490'000);
  EXPECT_EQ(book("hetzner").currency, "EUR");
  EXPECT_EQ(cost::find_disk(book("aws"), "gp3", "us-east-1")->per_gib_month, 80'000);
  EXPECT_EQ(cost::find_transfer(book("aws"), cost::Scope::cross_region, "us-east-1", "us-east-2")->per_gb_out, 10'000);
  EXPECT_EQ(cost::find_transfer(book("aws"), cost::Scope::cross_region, "us-east-1", "eu-west-1")->per_gb_out, 20'000);
}

TEST(PriceCatalogues, DescribeEveryMachineThatHasAPrice) {
  for (const char* cloud : {"aws", "azure", "gcp"}) {
    for (const std::string& type : cost::machine_types(book(cloud))) {
      const auto is_it = [&](const MachineType& machine) { return machine.is_called(type); };
      EXPECT_TRUE(std::any_of(catalogs().machines.begin(), catalogs().machines.end(), is_it)) << type;
    }
  }
}

// Frankfurt has three zones, Northern California two, and Azure's Canada East none.
TEST(PriceCatalogues, KnowTheZonesOfEachRegion) {
  const auto zones = [](const char* cloud, const char* region) { return cost::find_region(book(cloud), region)->zones; };
  EXPECT_EQ(zones("aws", "eu-central-1"), (std::vector<std::string>{"a", "b", "c"}));
  EXPECT_EQ(zones("aws", "us-west-1"), (std::vector<std::string>{"b", "c"}));
  EXPECT_EQ(zones("azure", "westeurope"), (std::vector<std::string>{"1", "2", "3"}));
  EXPECT_TRUE(zones("azure", "canadaeast").empty());
  EXPECT_EQ(zones("gcp", "us-central1"), (std::vector<std::string>{"a", "b", "c", "f"}));
}

// Price catalogues that users wrote for the first release of nines/v1 must remain readable.
TEST(PriceCatalogues, OfOnesOwnAreReadAsBefore) {
  const auto read =
      read_catalogs({{"prices/mine.yaml", prices("machines:\n"
                                                 "  - {type: D4s_v5, family: general, vcpus: 4, perHour: {east: 0.2, west: 0.3}, source: list}\n"
                                                 "  - {type: D4s_v5, family: general, vcpus: 4, purchase: spot, perHour: 0.1, source: list}\n"
                                                 "disks: [{type: d, perGiBMonth: 0.1, source: list}]\n"
                                                 "transfers: [{scope: cross-zone, out: 0.01, in: 0.01, source: list}]\n")}});
  ASSERT_TRUE(read) << lines(read.error());
  const cost::PriceBook& mine = *read->prices.front();
  EXPECT_EQ(cost::find_machine(mine, "D4s_v5", "west", cost::Purchase::on_demand)->price.micros, 300'000);
  EXPECT_EQ(cost::find_machine(mine, "D4s_v5", "north", cost::Purchase::on_demand), nullptr);
  // This catalogue has no coordinates of regions, so no region is the nearest.
  EXPECT_EQ(cost::find_machine(mine, "D4s_v5", "north", cost::Purchase::on_demand, cost::Reach::nearest), nullptr);
  EXPECT_EQ(cost::find_machine(mine, "D4s_v5", "north", cost::Purchase::spot)->price.micros, 100'000);
}

TEST(PriceCatalogues, AreRefusedWithoutASource) {
  EXPECT_EQ(refusal("machines: [{type: m, family: general, vcpus: 4, perHour: 0.1}]\n"), "7:12: 'source' is missing: Its key under sources.\n");
  EXPECT_EQ(refusal("machines: [{type: m, family: general, vcpus: 4, perHour: 0.1, source: lst}]\n"),
            "7:71: no source is called 'lst'; did you mean 'list'?\n");
  EXPECT_EQ(
      lines(read_catalogs({{"p", "apiVersion: nines/v1\nkind: Prices\nmetadata: {name: mine}\ncurrency: USD\nsources: {list: {title: a list}}\n"}}).error()),
      "5:17: 'date' is missing: The date of the prices.\n"
      "5:17: 'confidence' is missing: How reliable the prices are.\n");
}

TEST(PriceCatalogues, AreRefusedWithTwoPricesForOneThing) {
  EXPECT_EQ(refusal("machines:\n"
                    "  - {type: m, family: general, vcpus: 4, perHour: {east: 0.1, west: 0.1}, source: list}\n"
                    "  - {type: m, family: general, vcpus: 4, perHour: {west: 0.2}, source: list}\n"),
            "9:52: this price is listed twice: machine m, on-demand, west\n");
  EXPECT_EQ(refusal("machines: [{type: m, family: general, vcpus: 4, perHour: 0.1, perMonth: 70, source: list}]\n"),
            "7:19: give exactly one of perHour and perMonth\n");
  EXPECT_EQ(refusal("disks: [{type: d, perGiBMonth: 0.1, tiers: [{size: 1Gi, perMonth: 1}], source: list}]\n"),
            "7:16: give exactly one of perGiBMonth and tiers\n");
  EXPECT_EQ(refusal("transfers:\n  - {scope: cross-zone, out: 0.01, source: list}\n  - {scope: cross-zone, out: 0.02, source: list}\n"),
            "9:13: this price is listed twice: cross-zone from  to \n");
}

TEST(PriceCatalogues, AreRefusedWithPricesThatAreNone) {
  EXPECT_EQ(refusal("services: [{name: s, per: week, price: 1, source: list}]\n"),
            "7:27: 'week' is not known here; the choices are hour, month, year, GB, GiBMonth, thousand, GiB\n");
  EXPECT_EQ(refusal("services: [{name: s, per: hour, price: -1, source: list}]\n"),
            "7:40: expected a non-negative number with at most six decimals, such as '0.192', not '-1'\n");
  EXPECT_EQ(refusal("services: [{name: s, per: hour, price: {}, source: list}]\n"), "7:40: expected a price, or prices by region\n");
  EXPECT_EQ(refusal("disks: [{type: d, tiers: [{size: 2Gi, perMonth: 1}, {size: 1Gi, perMonth: 1}], source: list}]\n"), "7:60: tiers ascend\n");
}

TEST(PriceCatalogues, AreNotTwoOfOneName) {
  const auto read = read_catalogs({{"a.yaml", prices("")}, {"b.yaml", prices("")}});
  ASSERT_FALSE(read);
  EXPECT_EQ(lines(read.error()), "0:0: two price catalogues are called 'mine'\n");
}

}  // namespace prices_test
}  // namespace nines::scenarios
