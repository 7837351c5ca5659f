// Machines that a scenario defines, and prices that it gives for machines and disks.
#include <gmock/gmock.h>

#include "sim/run/bill/bill_of.hpp"
#include "sim/run/source/source.hpp"
#include "tests/sim/run/library.hpp"

namespace nines::scenarios {
namespace own_prices_test {

using cost::Category;
using testing::HasSubstr;
using testing::IsEmpty;

constexpr const char* text = R"(apiVersion: nines/v1
kind: Scenario
metadata: {name: own}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  machines:
    small: {cores: 8, memory: 32GiB, price: 120 EUR/month}
  nodePools:
    pool: {zones: us-east-1/*, nodes: 3, type: small, disk: {type: local-nvme, size: 100Gi}}
cluster: {profile: camunda-8.9, nodePool: pool, brokers: 3, replication: 3, load: {processInstances: 10/s}}
)";

Setting pool(const std::string& key, const std::string& value) { return {"topology.nodePools.pool." + key, value}; }
const Setting aws{"catalogs.prices", "aws"}, gp3 = pool("disk.type", "gp3");

Result<Scenario> read(const std::vector<Setting>& settings) { return read_scenario(text, "own.yaml", embedded_catalogs(), settings); }
MachineType machine(const std::vector<Setting>& settings) { return read(settings).value().topology.pools.at(0).machine; }

std::string warnings(const std::vector<Setting>& settings) {
  std::string all;
  const Scenario scenario = read(settings).value();
  for (const Error& warning : scenario.warnings) all += warning.what + '\n';
  return all;
}

// In the currency of the bill.
double sum_of(const Scenario& scenario, Category category) {
  cost::Bill bill = bill_of(scenario).value().bill;
  std::erase_if(bill.items, [&](const cost::Item& item) { return item.category != category; });
  return static_cast<double>(cost::total(bill).value().micros) / 1e6;
}
double month(const std::vector<Setting>& settings, Category category) { return sum_of(read(settings).value(), category); }

TEST(OwnServicePrices, ReplaceThoseOfTheCatalogueInTheirUnit) {
  const Setting two{"costs.services.load-balancer", "2"}, own{"costs.servicePrices.load-balancer.price", "40 EUR"};
  EXPECT_DOUBLE_EQ(month({two}, Category::platform), 500);
  EXPECT_DOUBLE_EQ(month({two, own}, Category::platform), 80);
  // AWS sells them by the hour, but the user's price is that of a month.
  const Setting in_euros{"costs.currency", "EUR"}, no_fee{"costs.kubernetesFee", "false"};
  EXPECT_DOUBLE_EQ(month({aws, gp3, in_euros, no_fee, two, own}, Category::platform), 80);
  EXPECT_THAT(warnings({own}), HasSubstr("'costs.servicePrices.load-balancer' has no effect"));
}

TEST(OwnMachines, HaveTheirSizeAndARangeOfSpeedsUnlessOneIsGiven) {
  const MachineType assumed = machine({}), measured = machine({{"topology.machines.small.speed", "1.2"}});
  EXPECT_EQ(assumed.cores, 8);
  EXPECT_EQ(assumed.memory_bytes, std::int64_t{32} << 30);
  EXPECT_LT(assumed.speed, 1);
  EXPECT_GT(assumed.speed_high, 1);
  EXPECT_DOUBLE_EQ(measured.speed, 1.2);
  EXPECT_EQ(measured.speed_high, 0);
  EXPECT_EQ(warnings({}), "");
}

TEST(OwnMachines, ReplaceATypeOfTheCatalogueAndYieldToThePool) {
  EXPECT_EQ(machine({{"topology.machines", "{m6i.large: {cores: 6, memory: 8GiB}}"}, pool("type", "m6i.large")}).cores, 6);
  EXPECT_EQ(machine({pool("cores", "16")}).cores, 16);
  EXPECT_THAT(warnings({pool("cores", "16")}), HasSubstr("the price of a standard small"));
  EXPECT_EQ(warnings({pool("cores", "16"), pool("price", "200 EUR/month")}), "");
  EXPECT_EQ(warnings({pool("cores", "8")}), "");
}

TEST(OwnMachines, MistakesAreReported) {
  EXPECT_THAT(warnings({pool("type", "smal")}), HasSubstr("did you mean 'small'?"));
  for (const Setting& wrong : {Setting{"topology.machines.small.memory", "0"}, pool("memory", "0")})
    EXPECT_THAT(read({wrong}).error().front().what, HasSubstr("above 0"));
  for (const char* price : {"120", "-1 EUR/month", "1 EUR/h"})
    EXPECT_THAT(read({pool("price", price)}).error().front().what, HasSubstr("such as '250 EUR/month'")) << price;
}

TEST(OwnMachines, APriceAloneDoesNotSizeTheStorage) {
  const auto cores = [](const std::string& size) {
    return read(
               {{"topology.nodePools.data", "{zones: us-east-1/*, nodes: 3, " + size + '}'}, {"cluster.components.secondaryStorage.nodePool", "data"}})
        .value()
        .clusters.at(0)
        .storage.cores;
  };
  EXPECT_EQ(cores("price: 100 EUR/month"), 0);
  EXPECT_GT(cores("cores: 8"), cores("cores: 4"));
}

TEST(OwnPrices, MakeABillInTheirCurrencyWithoutACatalogue) {
  const Priced priced = bill_of(read({}).value()).value();
  EXPECT_EQ(priced.bill.currency, "EUR");
  EXPECT_THAT(priced.missing, IsEmpty());
  EXPECT_DOUBLE_EQ(month({}, Category::compute), 360);
  EXPECT_DOUBLE_EQ(month({pool("price", "2400 EUR/year")}, Category::compute), 600);
  EXPECT_EQ(bill_of(read({pool("price", "100 USD/month")}).value()).value().bill.currency, "USD");
  EXPECT_DOUBLE_EQ(month({pool("price", "100 USD/month")}, Category::compute), 300);
}

TEST(OwnPrices, AreConvertedForTheBillOfACloud) {
  const Setting rate{"costs.exchange.EUR", "{rate: 1.25, date: 2026-07-01, source: a bank}"};
  EXPECT_DOUBLE_EQ(month({aws, gp3, rate}, Category::compute), 450);
  EXPECT_GT(month({aws, gp3}, Category::compute), 360) << "at the rate of the catalogue";
}

TEST(OwnPrices, CountForAStandbyAndTheSecondaryStorage) {
  EXPECT_DOUBLE_EQ(month({{"operations", "{backup: {every: 1h}, standby: {kind: warm}}"}}, Category::compute), 720);
  EXPECT_DOUBLE_EQ(month({{"costs.secondaryStorage", "{nodes: 2, type: small, disk: {type: local-nvme, size: 1Ti}}"}}, Category::compute), 600);
}

TEST(OwnPrices, OfADiskReplaceThoseOfTheCatalogue) {
  EXPECT_DOUBLE_EQ(month({{"costs.disks.local-nvme.perGiB", "0.10 EUR/month"}}, Category::storage), 30);
  EXPECT_DOUBLE_EQ(month({aws, gp3}, Category::storage), 24);
  EXPECT_DOUBLE_EQ(month({aws, gp3, {"costs.disks.gp3.perGiB", "0.05 USD/month"}}, Category::storage), 15);
  EXPECT_THAT(warnings({{"costs.disks.gp3.perGiB", "0.05 USD/month"}}), HasSubstr("no disk has this type"));
}

TEST(MeanLoad, ScalesOnlyTheTrafficThatFollowsFromTheLoad) {
  const Setting quarter{"costs.traffic.meanLoad", "25%"}, given{"costs.traffic.log", "1MB/s"};
  const Setting standby{"operations", "{backup: {every: 1h, size: 1kB}, standby: {kind: hot}}"};
  const double full = month({aws, gp3, standby}, Category::traffic);
  EXPECT_GT(full, 10);
  EXPECT_NEAR(month({aws, gp3, standby, quarter}, Category::traffic), full / 4, 0.01);
  EXPECT_EQ(month({aws, gp3, quarter}, Category::compute), month({aws, gp3}, Category::compute));
  EXPECT_EQ(month({aws, gp3, given, quarter}, Category::traffic), month({aws, gp3, given}, Category::traffic));
}

// The parts of camunda-deployment-references, eks-single-region, add up to 1,790 USD a month at the list prices of us-east-1.
TEST(ReferenceBill, OfEksIsWithinFifteenPercentBeforeTraffic) {
  const Scenario eks = library("camunda-eks");
  const Priced priced = bill_of(eks).value();
  EXPECT_THAT(priced.missing, IsEmpty());
  EXPECT_NEAR(static_cast<double>(cost::total(priced.bill).value().micros) / 1e6 - sum_of(eks, Category::traffic), 1790, 0.15 * 1790);
}

}  // namespace own_prices_test
}  // namespace nines::scenarios
