// An external database is down while its writer's zone or region is, until a standby has taken over.
#include "models/services/writer.hpp"

#include <gtest/gtest.h>

#include "models/services/exports.hpp"
#include "models/services/watch.hpp"
#include "models/world/site.hpp"
#include "sim/commands/fuzz/dice.hpp"
#include "tests/support/worlds.hpp"

namespace nines::services::writer_test {

using failure::Change;
using failure::Effect;
using failure::Element;
using failure::Scope;
using testing_worlds::at;

const Element own_zone{Scope::zone, 1, 0}, other_zone{Scope::zone, 2, 0}, own_region{Scope::region, 0, 0};

Writer usual_writer() { return {ZoneId{1u}, RegionId{0u}, {{Writer::By::automatic, 90s}}, {{Writer::By::hand, 900s}}}; }

world::Options world_with(const Writer& writer) {
  world::Options options = testing_worlds::cluster(3, 3, 2, 3, testing_worlds::zeebe());
  options.services.processes = {{.name = "database", .component = "database", .node = {}, .writer = writer}};
  options.services.components = {{.name = "database", .processes = {0}}};
  options.services.capabilities = {{.name = "search", .cluster = 0, .works = component(0)}};
  return options;
}

std::vector<Change> fault(const Element& place, Duration from, Duration to, Effect effect = Effect::stop) {
  return {{.at = at(from), .element = place, .effect = effect}, {.at = at(to), .element = place, .effect = effect, .stage = failure::Stage::end}};
}

std::vector<TimeSpan> spans_of(const Writer& writer, const std::vector<Change>& changes) {
  std::vector<TimeSpan> all;
  for (const WriterOutage& one : writer_outages(writer, changes, at(1h))) all.push_back({one.start, one.end});
  return all;
}

std::vector<TimeSpan> one_span(Duration from, Duration to) { return {{at(from), at(to)}}; }

TEST(LostWriter, TheDatabaseReturnsWithItsStandbyOrWithItsPlace) {
  EXPECT_EQ(spans_of(usual_writer(), fault(own_zone, 10s, 2000s)), one_span(10s, 100s));
  EXPECT_EQ(spans_of(usual_writer(), fault(own_zone, 10s, 40s)), one_span(10s, 40s));
  EXPECT_EQ(spans_of(usual_writer(), fault(own_region, 10s, 2000s, Effect::cut)), one_span(10s, 910s));
  EXPECT_TRUE(spans_of(usual_writer(), fault(other_zone, 10s, 2000s)).empty());
}

TEST(LostWriter, WithoutAStandbyItWaitsForItsPlace) {
  Writer writer = usual_writer();
  writer.from_zone = Writer::Failover{};
  EXPECT_EQ(spans_of(writer, fault(own_zone, 10s, 2000s)), one_span(10s, 2000s));
  EXPECT_EQ(spans_of(writer, fault(own_zone, 10s, 5h)), one_span(10s, 1h));
}

TEST(LostWriter, ASecondFaultOfALostPlaceNeedsNoSecondFailover) {
  std::vector<Change> changes = fault(own_zone, 500s, 600s);
  for (const Change& change : fault(own_zone, 10s, 2000s)) changes.push_back(change);
  EXPECT_EQ(spans_of(usual_writer(), changes), one_span(10s, 100s));
}

TEST(LostWriter, ADatabaseThatNoCapabilityOfAClusterNeedsDoesNotDelayIt) {
  const Services services = world_with(usual_writer()).services;
  EXPECT_TRUE(writer_loss(services, 0, {&own_zone, 1}, Effect::stop, 1h));
  EXPECT_FALSE(writer_loss(services, 1, {&own_zone, 1}, Effect::stop, 1h));
}

TEST(LostWriter, CapabilitiesExportsAndTheCalculationAgree) {
  for (std::uint64_t seed = 0; seed < 300; ++seed) {
    fuzz::Dice dice(seed, 0);
    const auto some_time = [&] { return from_seconds(dice.magnitude(1.0, 3000.0)); };
    const auto some_failover = [&] { return Writer::Failover{static_cast<Writer::By>(dice.between(0, 2)), some_time()}; };
    const world::Options options = world_with({ZoneId{1u}, RegionId{0u}, some_failover(), some_failover()});
    const failure::Site site = world::site_of(options);
    const Element place = dice.chance(0.5) ? own_zone : own_region;
    const Duration lasts = some_time();
    const std::vector<Change> changes = fault(place, 1min, 1min + lasts);
    const Duration time = writer_loss(options.services, 0, {&place, 1}, Effect::stop, lasts).value_or(WriterLoss{}).time;
    const auto lost = Watch(options.services, site, {0, 2}, 1).outages(changes, {}, {}, at(2h));
    ASSERT_EQ(lost.size(), 1u) << seed;
    EXPECT_EQ(lost[0].end - lost[0].start, time) << seed;
    EXPECT_EQ(export_stops(options.services, {.storage = 0}, site, changes, at(2h)), one_span(1min, 1min + time)) << seed;
  }
}

}  // namespace nines::services::writer_test
