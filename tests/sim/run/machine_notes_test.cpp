// Small, burstable and unknown machine types.
#include "sim/run/figures/machine_notes.hpp"

#include <algorithm>
#include <string>
#include <vector>

#include <gmock/gmock.h>

#include "scenarios/reader/catalog/clouds.hpp"
#include "scenarios/reader/catalog/hardware.hpp"
#include "sim/commands/advise/offer.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios::machine_notes_test {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

Scenario with_pool(std::vector<Setting> settings) {
  for (Setting& setting : settings) setting.path = "topology.nodePools.members." + setting.path;
  return Source::open("etcd-three-zones", settings).value().scenario();
}

TEST(MachineNotes, AnUnknownTypeRulesTheDesignOut) {
  const std::vector<analysis::Alarm> alarms = unknown_machine_alarms(with_pool({{"type", "t3.smal"}}));
  ASSERT_EQ(alarms.size(), 1U);
  EXPECT_EQ(alarms[0].kind, analysis::Alarm::Kind::unsupported);
  EXPECT_EQ(alarms[0].text.fact, "'t3.smal' is not a known machine type, so the figures that need its size or price are missing.");
  EXPECT_THAT(alarms[0].text, HasSubstr("did you mean 't3.small'?"));
  EXPECT_THAT(alarms[0].text, HasSubstr("'cores', 'memory' and 'price'"));
}

TEST(MachineNotes, OnlyASizeEndsThatAlarm) {
  const Scenario unknown = with_pool({{"type", "x9.huge"}}), sized = with_pool({{"type", "x9.huge"}, {"cores", "2"}});
  EXPECT_TRUE(has_unknown_capacity(unknown, unknown.clusters[0]));
  EXPECT_FALSE(has_unknown_capacity(sized, sized.clusters[0]));
  EXPECT_THAT(unknown_machine_alarms(with_pool({{"type", "x9.huge"}, {"cores", "2"}})), IsEmpty());
  EXPECT_EQ(unknown_machine_alarms(with_pool({{"type", "x9.huge"}, {"price", "9 USD/month"}})).size(), 1U);
  for (const MachineType& type : embedded_catalogs().machines)
    EXPECT_THAT(unknown_machine_alarms(with_pool({{"type", type.name}})), IsEmpty()) << type.name;
}

TEST(MachineNotes, ABurstableTypeNamesItsBaseline) {
  EXPECT_THAT(burstable_machine_notes(with_pool({{"type", "e2-micro"}})), ElementsAre(HasSubstr("only its baseline, which is 12.5 % of each vCPU")));
  EXPECT_THAT(burstable_machine_notes(with_pool({{"type", "m6i.large"}})), IsEmpty());
}

TEST(MachineNotes, AnAlarmAboutCapacityNamesTheBaseline) {
  const auto text_on = [](const char* type) {
    const Scenario scenario = with_pool({{"type", type}});
    const analysis::Alarm alarm{analysis::Alarm::Kind::too_small, scenario.clusters[0].name, "Too small."};
    return with_baseline_named(alarm, scenario).text;
  };
  EXPECT_THAT(text_on("t3.small"), testing::StartsWith("Too small. t3.small is burstable."));
  EXPECT_EQ(text_on("m6i.large"), "Too small.");
}

// The prices are those of karpenter-provider-aws (2026-07-20), karpenter-provider-azure (2026-06-18) and
// google-cloud-pricing-cost-calculator (2026-07-30). The first is not the source of the table.
TEST(MachineNotes, SmallTypesHaveThePricesAndBaselinesOfTheirProviders) {
  struct Sold {
    const char *cloud, *type, *region;
    std::int64_t micros;
    double vcpus;
  };
  for (const Sold& sold : {Sold{"aws", "t3.small", "us-east-1", 20'800, 0.4},
                           {"aws", "t3.micro", "us-east-1", 10'400, 0.2},
                           {"aws", "t4g.medium", "us-east-1", 33'600, 0.4},
                           {"azure", "Standard_B2s", "eastus", 41'600, 0.4},
                           {"azure", "B2ts_v2", "eastus2", 10'400, 0.4},
                           {"gcp", "e2-small", "africa-south1", 18'429, 0.5}}) {
    const cost::MachinePrice* row = cost::find_machine(*find_cloud(embedded_catalogs(), sold.cloud), sold.type, sold.region, cost::Purchase::on_demand);
    ASSERT_NE(row, nullptr) << sold.type;
    EXPECT_EQ(row->price.micros, sold.micros) << sold.type;
    const MachineType type = with_pool({{"type", sold.type}}).topology.pools.front().machine;
    EXPECT_NEAR(Processor(type).vcpus(), sold.vcpus, 1e-9) << sold.type;
  }
}

TEST(MachineNotes, NoBurstableTypeIsProposedInAnyRegion) {
  const Catalogs& all = embedded_catalogs();
  for (const MachineType& type : all.machines) EXPECT_EQ(type.family == "burstable", type.sustained_share > 0) << type.name;
  for (const char* cloud : {"aws", "azure", "gcp"}) {
    const std::vector<std::string> steady = steady_machine_types(*find_cloud(all, cloud));
    EXPECT_GT(steady.size(), 5U);
    for (const MachineType& type : all.machines) {
      const auto is_it = [&](const std::string& name) { return type.is_called(name); };
      EXPECT_FALSE(type.sustained_share > 0 && std::ranges::any_of(steady, is_it)) << type.name;
    }
    for (const std::string& region : regions_of(all, cloud)) {
      const Offer offer = offer_of(all, cloud, region).value();
      for (const MachineType& type : offer.machines) EXPECT_EQ(type.sustained_share, 0) << region << type.name;
    }
  }
}

}  // namespace nines::scenarios::machine_notes_test
