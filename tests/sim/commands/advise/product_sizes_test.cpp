// The sizes that `nines advise` considers for other products than Camunda, next to the guides of their vendors.
#include "sim/commands/advise/product_sizes.hpp"

#include <algorithm>

#include <gmock/gmock.h>

#include "sim/commands/advise/advise.hpp"
#include "sim/commands/advise/layouts.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios::product_sizes_test {

using testing::HasSubstr;

Choices choices(Needs needs) {
  settle_product(needs, embedded_catalogs());
  return choices_for(needs, offer_of(embedded_catalogs(), needs).value(), embedded_catalogs()).value();
}

int fewest_cores(const Needs& needs) {
  const Offer offer = offer_of(embedded_catalogs(), needs).value();
  std::vector<std::string> all;
  for (const MachineType& type : offer.machines) all.push_back(type.name);
  const std::vector<std::string> kept = recommended_among(all, offer, needs);
  int fewest = 1000;
  for (const MachineType& type : offer.machines)
    if (std::find(kept.begin(), kept.end(), type.name) != kept.end()) fewest = std::min(fewest, type.cores);
  return fewest;
}

// etcd, op-guide/hardware.md: 2 vCPUs below 200 requests a second, and 8 below 10,000.
TEST(ProductSizes, MachinesOfEtcdGrowWithTheLoadAsItsGuideSays) {
  EXPECT_EQ(fewest_cores({.region = "us-east-1", .profile = "etcd-3.6", .per_s = 150}), 2);
  EXPECT_EQ(fewest_cores({.region = "us-east-1", .profile = "etcd-3.6", .per_s = 9000}), 8);
  EXPECT_EQ(fewest_cores({.region = "us-east-1", .profile = "etcd-3.6", .machine = "m6i.large", .per_s = 9000}), 2);
}

// etcd was advised 512 GiB for a stop of exports, which it does not have.
TEST(ProductSizes, DisksOfEtcdDoNotGrowWithTheLoad) {
  for (const Arrangement& layout : choices({.region = "us-east-1", .profile = "etcd-3.6", .machine = "m6i.2xlarge", .per_s = 9000}).layouts)
    EXPECT_EQ(layout.disk_gib, least_disk_gib);
}

// Redpanda's sizing use cases: 75 MB/s for three days need three disks of 20 TB. The advice adds a reserve of a fifth, if a disk can be that large.
TEST(ProductSizes, DisksOfRedpandaHoldTheRetention) {
  Needs needs{.region = "us-east-1", .profile = "redpanda-24", .machine = "m6i.large", .per_s = 300};
  needs.business.payload_bytes = 250'000;
  needs.business.retention = 72h;
  int seen = 0;
  for (const Arrangement& layout : choices(needs).layouts) {
    if (layout.copies != 3 || layout.brokers == 1) continue;
    const double wanted = std::min(1.2 * 60e12 / layout.brokers, most_disk_gib * 0x1p30);
    EXPECT_NEAR(layout.disk_gib * 0x1p30 / wanted, 1, 0.05) << layout.brokers;
    ++seen;
  }
  EXPECT_GT(seen, 0);
}

// The advice gave two capacities, took one controller in one zone, and never said that it is about controllers.
TEST(ProductSizes, TheAdviceForKafkaSizesThreeControllersAndSaysSo) {
  const Advised advised = advice_for({.needs = {.region = "eu-central-1",
                                                .profile = "kafka-kraft-4",
                                                .machine = "m6i.large",
                                                .per_s = 50'000,
                                                .only = {"disk=gp3", "regions=1"}}})
                              .value();
  const analysis::ShortAnswer& answer = advised.book.answer;
  EXPECT_FALSE(advised.fits);
  EXPECT_THAT(answer.title, HasSubstr("Kafka's controllers only"));
  EXPECT_THAT(answer.sentences.at(0), HasSubstr("The closest design has 3 controllers in 3 zones"));
  const auto throughput = std::find_if(answer.lines.begin(), answer.lines.end(), [](const auto& line) { return line.figure == "Throughput"; });
  ASSERT_NE(throughput, answer.lines.end());
  const std::string carried = throughput->words.text.substr(0, throughput->words.text.find(' ')) + "/s";
  EXPECT_THAT(answer.alarms, testing::Contains(HasSubstr("This one comes closest, with " + carried)));
  EXPECT_THAT(answer.alarms, testing::Contains(HasSubstr("It sustains " + carried)));
}

}  // namespace nines::scenarios::product_sizes_test
