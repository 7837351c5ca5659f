// The designs that `nines advise` considers.
#include "sim/commands/advise/choices.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include <string>

#include "scenarios/reader/schema/resources.hpp"
#include "sim/commands/advise/installation.hpp"

namespace nines::scenarios::choices_test {

const Catalogs& catalogs() {
  static const Catalogs all = *read_catalogs(embedded_files("catalog"));
  return all;
}

Result<Choices> choices(const Needs& needs) { return choices_for(needs, *offer_of(catalogs(), needs.cloud, needs.region), catalogs()); }

TEST(Choices, AreAtLeastTwentyThousandDesignsForACommonRequest) {
  const Choices all = *choices({.region = "eu-central-1", .per_s = 200});
  EXPECT_GE(all.designs(), 20'000u);
  EXPECT_EQ(all.design(0).site.zones(), 1u);
  EXPECT_EQ(all.design(all.designs() - 1).machine, all.machines.back());
}

// Azure sells a Premium SSD only in fixed sizes.
TEST(Choices, KnowThePriceOfADiskOnlyUpToItsLargestSize) {
  const Offer azure = offer_of(catalogs(), "azure", "germanywestcentral").value();
  EXPECT_EQ(price_of_disk(azure, "premium-ssd", 100), price_of_disk(azure, "premium-ssd", 128));
  EXPECT_LT(price_of_disk(azure, "premium-ssd", 128), price_of_disk(azure, "premium-ssd", 129));
  EXPECT_EQ(price_of_disk(azure, "premium-ssd", 1'000'000), std::nullopt);
  EXPECT_EQ(price_of_disk(azure, "gp3", 128), std::nullopt);
  EXPECT_DOUBLE_EQ(price_of_disk(azure, "premium-ssd-v2", 200).value_or(0), 2 * price_of_disk(azure, "premium-ssd-v2", 100).value_or(1));
}

TEST(Choices, PreferADatabaseOnlyWhereTheReleaseSupportsOne) {
  const auto storage = [](const char* profile, std::size_t regions, std::vector<std::string> with = {}) {
    const Needs needs{.profile = profile, .business = {.with = std::move(with)}, .prefers_database = true};
    return storage_for(needs, catalogs().profile(profile)->support, {.regions = std::vector<Site::Region>(regions)});
  };
  EXPECT_EQ(storage("camunda-8.9", 1), StorageKind::rdbms);
  EXPECT_EQ(storage("camunda-8.9", 1, {"optimize"}), StorageKind::rdbms);
  EXPECT_EQ(storage("camunda-8.8", 1), StorageKind::elasticsearch);
  EXPECT_EQ(storage("camunda-8.10", 2, {"optimize"}), StorageKind::elasticsearch);
}

TEST(Choices, ABudgetCoversTheWholeInstallationUnlessTheUserLimitsIt) {
  const auto covers_whole = [](const char* profile, Business business) {
    Needs needs{.budget = cost::Money{1, "USD"}, .business = std::move(business)};
    settle_scope(needs, catalogs().profile(profile)->support);
    return needs.business.covers_whole();
  };
  EXPECT_TRUE(covers_whole("camunda-8.9", {}));
  EXPECT_FALSE(covers_whole("camunda-8.9", {.brokers_only = true}));
  EXPECT_FALSE(covers_whole("etcd-3.6", {}));
}

TEST(Choices, KnowWhichDisksTheVendorSupports) {
  using Names = std::set<std::string>;
  const auto supported = [](const Needs& needs) {
    const Choices all = *choices(needs);
    Names names;
    for (std::uint64_t design = 0; design < all.designs(); ++design)
      if (all.has_supported_disk(design)) names.insert(all.design(design).disk);
    return names;
  };
  Needs needs{.region = "westeurope", .per_s = 50};
  EXPECT_EQ(supported(needs), Names{"premium-ssd-v2"});
  needs.only = {"disk=premium-ssd"};
  EXPECT_TRUE(supported(needs).contains("premium-ssd"));
  EXPECT_TRUE(supported({.region = "westeurope", .per_s = 1000}).contains("premium-ssd"));  // Larger disks have enough IOPS.
  EXPECT_EQ(supported({.region = "us-east-1", .per_s = 50}), (Names{"gp3", "io2"}));
  EXPECT_EQ(supported({.region = "europe-west1", .per_s = 50}), (Names{"pd-ssd", "pd-balanced"}));
}

TEST(Choices, HaveRoomForHighLoads) {
  for (const double per_s : {1.0, 200.0, 5000.0, 90'000.0}) {
    const Choices all = *choices({.region = "us-east-1", .per_s = per_s});
    EXPECT_FALSE(all.layouts.empty()) << per_s;
    for (const Arrangement& layout : all.layouts) {
      EXPECT_LE(layout.copies, layout.brokers);
      EXPECT_LE(layout.partitions, 256);
      EXPECT_EQ(layout.partitions % layout.brokers, 0) << "each broker leads as many partitions";
    }
  }
}

TEST(Choices, SizeBrokersForTheShareOfTheirRegion) {
  const Choices all = *choices({.region = "eu-central-1", .profile = "camunda-8.10", .per_s = 10});
  const auto most_replicas = [&](std::size_t regions) {
    for (const Arrangement& one : all.layouts)
      if (all.sites[one.site].regions.size() == regions && one.brokers == 6 && one.partitions == 6 && one.copies == 5) return one.most_replicas;
    return 0;
  };
  EXPECT_EQ(most_replicas(1), 5);
  EXPECT_EQ(most_replicas(3), 6) << "the two brokers of the first region hold two replicas of each partition";
}

// A product with a single Raft group has as many members as copies.
TEST(Choices, KnowProductsWithoutPartitions) {
  const Choices all = *choices({.region = "us-east-1", .profile = "etcd-3.5", .per_s = 100});
  for (const Arrangement& layout : all.layouts) {
    EXPECT_EQ(layout.partitions, 1);
    EXPECT_EQ(layout.brokers, layout.copies);
  }
}

TEST(Choices, UseOtherRegionsOfTheSameContinentOrThoseThatAreNamed) {
  const auto regions = [](const Choices& all) {
    std::set<std::string> names;
    for (const Site& site : all.sites)
      for (const Site::Region& region : site.regions) names.insert(region.name);
    return names;
  };
  EXPECT_EQ(regions(*choices({.region = "eu-central-1"})), (std::set<std::string>{"eu-central-1", "eu-central-2", "eu-west-3"}));
  EXPECT_EQ(regions(*choices({.region = "eu-central-1", .regions = {"eu-west-1"}})), (std::set<std::string>{"eu-central-1", "eu-west-1"}));
}

TEST(Choices, RefuseWhatDoesNotExist) {
  const auto error = [](const Needs& needs) { return choices(needs).error().front().what; };
  EXPECT_NE(error({.region = "eu-central-1", .machine = "m6i.xlarg"}).text.find("did you mean 'm6i.xlarge'?"), std::string::npos);
  EXPECT_NE(error({.region = "eu-central-1", .profile = "camunda-8.99"}).text.find("there is no profile"), std::string::npos);
  EXPECT_NE(error({.cloud = "azure", .region = "westus"}).text.find("westus has one zone, and 3 are needed"), std::string::npos);
}

TEST(Choices, AreRestrictedByProperties) {
  Needs needs{.region = "eu-central-1"};
  needs.only = {"copies=3", "copies=5", "zones=3"};
  needs.without = {"machine=m5.large"};
  Design design{
      .site = {.regions = {{"eu-central-1", {"a", "b", "c"}}}}, .brokers = 3, .partitions = 3, .copies = 3, .machine = "m6i.large", .disk = "gp3"};
  EXPECT_TRUE(is_included(design, needs));
  design.copies = 4;
  EXPECT_FALSE(is_included(design, needs));
  design.copies = 5;
  EXPECT_TRUE(is_included(design, needs));
  design.machine = "m5.large";
  EXPECT_FALSE(is_included(design, needs));
  needs.only = {"color=red"};
  EXPECT_FALSE(check_restrictions(needs));
}

}  // namespace nines::scenarios::choices_test
