#include "models/services/exports.hpp"

#include <gmock/gmock.h>

namespace nines::services {
namespace exports_test {

using failure::Effect;
using failure::Scope;
using testing::ElementsAre;
using testing::IsEmpty;

constexpr Instant horizon{100h};
constexpr Exporter four_hours{.fills_after = 4h, .snapshot_every = 5min, .spare_share = 0.5};

TimeSpan span(Duration start, Duration end) { return {Instant{start}, Instant{end}}; }

std::vector<TimeSpan> full_during(const std::vector<TimeSpan>& stops, const std::vector<TimeSpan>& halts = {}) {
  return full_disks(four_hours, stops, halts, horizon);
}

TEST(FullDisks, LastFromTheTimeToFillUntilTheSnapshotAfterTheStop) {
  EXPECT_THAT(full_during({span(1h, 5h)}), IsEmpty());
  EXPECT_THAT(full_during({span(1h, 7h + 1min)}), ElementsAre(span(5h, 7h + 5min)));
  EXPECT_THAT(full_during({span(90h, 100h)}), ElementsAre(span(94h, 100h)));
}

// Of the backlog of 3 h, 1 h drains in the 2 h between the stops.
TEST(FullDisks, ASecondStopMeetsTheRestOfTheBacklog) {
  EXPECT_THAT(full_during({span(0h, 3h), span(5h, 8h + 1min)}), ElementsAre(span(7h, 8h + 5min)));
  EXPECT_THAT(full_during({span(0h, 3h), span(9h, 12h)}), IsEmpty());
  EXPECT_THAT(full_during({span(0h, 5h + 1min), span(5h + 2min, 6h + 1min)}), ElementsAre(span(4h, 6h + 5min)));
}

TEST(FullDisks, TheLogDoesNotGrowWhileTheClusterIsDown) {
  EXPECT_THAT(full_during({span(1h, 8h + 1min)}, {span(0h, 2h), span(3h, 4h)}), ElementsAre(span(7h, 8h + 5min)));
  EXPECT_THAT(full_during({span(1h, 20h)}, {span(1h, 20h)}), IsEmpty());
}

// Three zones of one region, each with a node that holds a broker and a process of the storage.
struct Installation {
  failure::Site site;
  Services services;
  Exporter exporter{.storage = 0};
  std::vector<failure::Change> changes;

  Installation() {
    site.brokers = site.nodes = site.zones = {"a", "b", "c"};
    site.broker_node = site.node_zone = {0, 1, 2};
    site.broker_cluster = site.zone_region = {0, 0, 0};
    for (std::uint32_t n = 0; n < 3; ++n) services.processes.push_back({.name = "storage", .component = "storage", .node = NodeId{n}});
    services.components.push_back({.name = "storage", .processes = {0, 1, 2}, .needed = 2});
  }
  void add(Scope scope, std::uint32_t index, Effect effect, Duration from, Duration to) {
    changes.push_back({.at = Instant{from}, .element = {scope, index, 0}, .effect = effect, .stage = failure::Stage::begin});
    changes.push_back({.at = Instant{to}, .element = {scope, index, 0}, .effect = effect, .stage = failure::Stage::end});
  }
  std::vector<TimeSpan> stops() const { return export_stops(services, exporter, site, changes, horizon); }
};

TEST(ExportStops, NeedMoreLostProcessesThanTheStorageTolerates) {
  Installation one;
  one.add(Scope::zone, 0, Effect::stop, 1h, 5h);
  one.add(Scope::node, 0, Effect::planned_stop, 2h, 3h);
  one.add(Scope::node, 1, Effect::pause, 2h, 3h);
  EXPECT_THAT(one.stops(), IsEmpty());
  one.add(Scope::component, 2, Effect::stop, 4h, 6h);
  EXPECT_THAT(one.stops(), ElementsAre(span(4h, 5h)));
}

TEST(ExportStops, EitherStorageOfTwoRegionsStopsAllExportsUnlessPeopleGiveUpItsRegion) {
  Installation one;
  one.site.zone_region = {0, 0, 1};
  one.services.components = {{.name = "storage", .storages = {1, 2}},
                             {.name = "first", .processes = {0, 1}, .needed = 2, .region = RegionId{0u}},
                             {.name = "second", .processes = {2}, .needed = 1, .region = RegionId{1u}}};
  one.add(Scope::component, 2, Effect::stop, 1h, 2h);
  one.add(Scope::region, 1, Effect::stop, 3h, 4h);
  EXPECT_THAT(one.stops(), ElementsAre(span(1h, 2h), span(3h, 4h)));
  one.exporter.gives_up_regions = true;
  EXPECT_THAT(one.stops(), ElementsAre(span(1h, 2h)));
}

TEST(ExportStops, OfTheExporterHitOnlyItsClusterAndJoinOthers) {
  Installation one;
  one.add(Scope::cluster, 1, Effect::export_stop, 0h, 9h);
  one.add(Scope::cluster, 0, Effect::export_stop, 1h, 2h);
  one.add(Scope::cluster, 0, Effect::export_stop, 2h, 200h);
  EXPECT_THAT(one.stops(), ElementsAre(span(1h, 100h)));
}

TEST(ExportStops, AFaultThatTakesAllBrokersIsNone) {
  Installation one;
  one.add(Scope::region, 0, Effect::stop, 1h, 50h);
  EXPECT_THAT(one.stops(), IsEmpty());
}

}  // namespace exports_test
}  // namespace nines::services
