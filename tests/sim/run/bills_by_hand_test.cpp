// Tests 20 totals that were calculated by hand from the price tables, one bill for every region of every cloud, and bills with missing prices.
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "scenarios/reader/catalog/clouds.hpp"
#include "scenarios/reader/schema/resources.hpp"
#include "sim/run/bill/bill_metrics.hpp"
#include "sim/run/bill/bill_of.hpp"

namespace nines::scenarios {
namespace bills_by_hand_test {

const Catalogs& catalogs() {
  static const Catalogs all = *read_catalogs(embedded_files("catalog"));
  return all;
}

// Three machines in three zones, each with a disk of 64 GiB, on managed Kubernetes. The log of 1 MB/s is sent to two followers in other zones. That
// is 2 MB/s, or 5,256 GB (4,895.03 GiB) a month.
std::string three_nodes(const std::string& prices, const std::string& region, const std::string& type, const std::string& disk,
                        const std::string& more = "") {
  return "apiVersion: nines/v1\n"
         "kind: Scenario\n"
         "metadata: {name: three}\n"
         "catalogs: {prices: " +
         prices + "}\ntopology:\n  regions: [{name: " + region + ", zones: [a, b, c]}]\n  nodePools: {pool: {zones: " + region +
         "/*, nodes: 3, type: " + type + ", disk: {type: " + disk +
         ", size: 64Gi, fsync: 1ms}}}\n"
         "cluster: {profile: zeebe-8.9, brokers: 3, partitions: 3, replication: 3, load: {appends: 1000/s, size: 1kB}}\n"
         "costs: {traffic: {clients: 0B/s, exporter: 0B/s}" +
         more + "}\n";
}

Scenario read(const std::string& text) {
  auto scenario = read_scenario(text, "file.yaml", catalogs());
  if (!scenario) throw std::logic_error(render(scenario.error(), text));
  return *std::move(scenario);
}

Priced priced(const std::string& text) {
  auto bill = bill_of(read(text));
  if (!bill) throw std::logic_error(render(bill.error(), text));
  return *std::move(bill);
}

double total(const Priced& priced) { return cost::value_of(cost::total(priced.bill)->micros); }

TEST(BillsByHand, TwentyTotalsAreThoseOfTheTables) {
  constexpr double h = 730, gib = 64, log_gb = 5256, log_gib = 5256e9 / 0x1p30, kubernetes = 730 * 0.10;
  constexpr double aws = log_gb * 0.02, gcp = log_gib * 0.01;  // Traffic between zones. It is free on Azure.
  struct Case {
    const char *prices, *region, *type, *disk, *more;
    double total;
    bool borrowed = false;
  };
  const std::vector<Case> cases{
      {"aws", "us-east-1", "m6i.xlarge", "gp3", "", 3 * h * 0.192 + 3 * gib * 0.08 + aws + kubernetes},
      {"aws", "eu-central-1", "m7i.large", "gp3", "", 3 * h * 0.12075 + 3 * gib * 0.0952 + aws + kubernetes},
      {"aws", "sa-east-1", "r6i.large", "gp3", "", 3 * h * 0.201 + 3 * gib * 0.152 + aws + kubernetes},
      {"aws", "ap-south-1", "m6g.large", "gp3", "", 3 * h * 0.0506 + 3 * gib * 0.0912 + aws + kubernetes},
      {"aws", "af-south-1", "t3.medium", "gp3", "", 3 * h * 0.0542 + 3 * gib * 0.1047 + aws + kubernetes},
      {"aws", "eu-west-2", "i4i.large", "local-nvme", "", 3 * h * 0.199 + aws + kubernetes},
      {"aws", "me-south-1", "m5.2xlarge", "gp3", "", 3 * h * 0.471 + 3 * gib * 0.0968 + aws + kubernetes},
      {"aws", "ca-central-1", "r7i.2xlarge", "gp3", ", purchase: spot", 3 * h * 0.2611 + 3 * gib * 0.088 + aws + kubernetes},
      {"aws", "eu-central-1", "m7i.large", "gp3", ", services: {nat-gateway: 3, load-balancer: 1}",
       3 * h * 0.12075 + 3 * gib * 0.0952 + aws + kubernetes + 3 * h * 0.052 + h * 0.027},
      // The disk has the price of Paris, 796 km away.
      {"aws", "eu-south-2", "c7i.xlarge", "gp3", "", 3 * h * 0.1915 + 3 * gib * 0.0928 + aws + kubernetes, true},
      // The disk has the price of Bahrain.
      {"aws", "il-central-1", "c6i.xlarge", "gp3", "", 3 * h * 0.19152 + 3 * gib * 0.0968 + aws + kubernetes, true},
      {"azure", "germanywestcentral", "Standard_D4s_v5", "premium-ssd", "", 3 * h * 0.23 + 3 * 11.23 + kubernetes},  // One P6 disk per machine.
      {"azure", "brazilsoutheast", "Standard_D2s_v5", "premium-ssd", "", 3 * h * 0.199 + 3 * 22.92 + kubernetes},
      {"azure", "northeurope", "Standard_D4as_v5", "premium-ssd", "", 3 * h * 0.192 + 3 * 10.21 + kubernetes},
      {"azure", "uksouth", "E4s_v5", "premium-ssd", ", services: {load-balancer: 1}", 3 * h * 0.296 + 3 * 12.35 + kubernetes + 18.25},
      {"gcp", "europe-west3", "n2-standard-4", "pd-ssd", "", 0.8 * 3 * h * 0.250248 + 3 * gib * 0.204 + gcp + kubernetes},
      {"gcp", "europe-west3", "e2-standard-4", "pd-ssd", "", 3 * h * 0.172671 + 3 * gib * 0.204 + gcp + kubernetes},
      {"gcp", "us-central1", "c3-standard-4", "pd-ssd", "", 3 * h * 0.201608 + 3 * gib * 0.17 + gcp + kubernetes},
      {"gcp", "asia-south1", "n2d-standard-4", "pd-ssd", "", 0.8 * 3 * h * 0.111532 + 3 * gib * 0.204 + gcp + kubernetes},
      {"gcp", "southamerica-east1", "n2-standard-8", "pd-ssd", ", purchase: reserved-1y", 0.63 * 3 * h * 0.61664 + 3 * gib * 0.255 + gcp + kubernetes},
  };
  ASSERT_EQ(cases.size(), 20u);
  for (const Case& c : cases) {
    const Priced bill = priced(three_nodes(c.prices, c.region, c.type, c.disk, c.more));
    EXPECT_NEAR(total(bill), c.total, 0.005) << c.type << " in " << c.region;
    EXPECT_EQ(bill.approximate, c.borrowed) << c.type << " in " << c.region;
    EXPECT_TRUE(bill.missing.empty()) << c.type << " in " << c.region;
  }
}

TEST(BillsByHand, EveryRegionHasABill) {
  const std::vector<std::pair<std::string, std::string>> clouds{{"aws", "gp3"}, {"azure", "premium-ssd"}, {"gcp", "pd-ssd"}};
  std::size_t regions = 0;
  for (const auto& [name, disk] : clouds) {
    const cost::PriceBook* cloud = find_cloud(catalogs(), name);
    ASSERT_NE(cloud, nullptr);
    for (const cost::Region& region : cloud->regions) {
      ++regions;
      const std::vector<MachineOffer> offers = machine_offers(catalogs(), *cloud, region.name);
      EXPECT_GE(offers.size(), 7u) << region.name;
      const Priced bill = priced(three_nodes(name, region.name, offers.front().machine.name, disk));
      EXPECT_TRUE(bill.missing.empty()) << region.name << ": " << bill.missing.front();
      EXPECT_GT(total(bill), 73 + 3 * cost::value_of(offers.front().month.micros) - 0.01) << region.name;
      for (const cost::Item& item : bill.bill.items) EXPECT_GT(item.source.title.size(), 10u) << item.what;
    }
  }
  EXPECT_EQ(regions, 133u);
}

// The price tables lack m6i.8xlarge. The other items stay on the bill, so the total is a lower bound.
TEST(BillsByHand, AMissingPriceLeavesTheRest) {
  const std::string text = three_nodes("aws", "us-east-1", "m6i.8xlarge", "gp3");
  const Priced bill = priced(text);
  EXPECT_EQ(bill.missing, (std::vector<std::string>{"m6i.8xlarge in us-east-1"}));
  EXPECT_NEAR(total(bill), 3 * 64 * 0.08 + 5256 * 0.02 + 73, 0.005);
  EXPECT_EQ(in_words(read(text), bill).sentence(),
            "at least 193 USD a month: traffic 105, platform 73, disks 15; no price for m6i.8xlarge in us-east-1; no licence");
  const analysis::Metrics metrics = metrics_of(bill.bill);
  const analysis::Metric* month = analysis::find(metrics, "cost.month");
  ASSERT_NE(month, nullptr);
  EXPECT_FALSE(month->value.has_value());
  EXPECT_NEAR(month->low.value_or(0), 193.48, 0.005);
  EXPECT_EQ(month->bound(), analysis::Bound::at_least);
  EXPECT_TRUE(analysis::find(metrics, "cost.storage")->exact);
  EXPECT_FALSE(analysis::find(metrics, "cost.compute")->value.has_value());
}

TEST(BillsByHand, ABorrowedPriceNamesItsRegion) {
  const Priced bill = priced(three_nodes("aws", "eu-south-2", "c7i.xlarge", "gp3"));
  const auto disk =
      std::find_if(bill.bill.items.begin(), bill.bill.items.end(), [](const cost::Item& item) { return item.category == cost::Category::storage; });
  ASSERT_NE(disk, bill.bill.items.end());
  EXPECT_EQ(disk->borrowed_from, "eu-west-3");
  EXPECT_EQ(disk->what, "gp3, 3 brokers of pool 'pool' in eu-south-2, at the price of eu-west-3");
  EXPECT_EQ(bill.notes.front(), "Prices of eu-west-3 replace missing ones: gp3.");
}

TEST(BillsByHand, OlderNamesOfMachinesStillWork) {
  const Scenario older = read(three_nodes("azure", "westeurope", "D4s_v5", "premium-ssd"));
  const Scenario newer = read(three_nodes("azure", "westeurope", "Standard_D4s_v5", "premium-ssd"));
  EXPECT_EQ(older.topology.pools[0].machine.cores, 4);
  EXPECT_EQ(older.topology.pools[0].machine.name, newer.topology.pools[0].machine.name);
  EXPECT_TRUE(older.warnings.empty());
  EXPECT_EQ(total(*bill_of(older)), total(*bill_of(newer)));
}

// Exchange rate of the European Central Bank on 2026-11-13: one euro is 1.1052 dollars, so one dollar is 0.904814 euros.
TEST(BillsByHand, MoneyIsConvertedAtTheCataloguesRateUnlessTheScenarioGivesOne) {
  const std::string text = three_nodes("aws", "us-east-1", "m6i.xlarge", "gp3");
  const double dollars = total(priced(text));
  const auto euros = [&](const std::string& more) {
    const Priced bill = priced(three_nodes("aws", "us-east-1", "m6i.xlarge", "gp3", ", convertTo: EUR" + more));
    EXPECT_EQ(bill.bill.currency, "EUR");
    return total(bill);
  };
  EXPECT_NEAR(euros(""), dollars / 1.1052, 0.01);
  EXPECT_NEAR(euros(", exchange: {EUR: {rate: 1.25, date: 2026-07-01, source: a bank}}"), dollars * 0.8, 0.01);
}

// A limit in the currency of the price catalogue is converted together with the bill.
TEST(BillsByHand, ExpectationsAreConvertedWithTheBill) {
  const Scenario scenario = read(three_nodes("aws", "us-east-1", "m6i.xlarge", "gp3", ", convertTo: EUR") +
                                 "expect: [cost.month <= 2000 USD/month, cost.month <= 2000 EUR, cost.month <= 2000 USD]\n");
  ASSERT_EQ(scenario.expect.size(), 3u);
  EXPECT_NEAR(scenario.expect[0].value, 2000 / 1.1052, 0.01);
  EXPECT_EQ(scenario.expect[0].currency, "EUR");
  EXPECT_EQ(scenario.expect[1].value, 2000);
  EXPECT_EQ(scenario.expect[2].value, scenario.expect[0].value);
}

}  // namespace bills_by_hand_test
}  // namespace nines::scenarios
