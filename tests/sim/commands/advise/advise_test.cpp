// The advice as one call of the library.
#include "sim/commands/advise/advise.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <atomic>

#include "sim/commands/advise/advice.hpp"
#include "sim/commands/advise/reading.hpp"
#include "sim/run/bill/bill_of.hpp"
#include "sim/run/figures/site_loss.hpp"

namespace nines::scenarios::advise_test {

TEST(AdviceFor, HasTheFiguresAndAlarmsOfTheFileThatItReturns) {
  const Source start = Source::open("camunda-three-zones", {{"cluster.profile", "camunda-8.8"}, {"operations.backup.every", "6h"}}).value();
  const Advised advised = advice_for({.needs = {.machine = "m7g.xlarge", .per_s = 30, .only = {"brokers=3", "zones=3"}}, .start = start}).value();
  EXPECT_FALSE(advised.fits) << "the release does not support Arm";
  const Evaluation written = Evaluator().evaluate(Source::of({.scenario = {"new.yaml", advised.scenario}}).value());
  EXPECT_EQ(written.scenario().operations.value().backup.value().every, 6h);
  EXPECT_EQ(written.scenario().clusters.front().load.process_instances_per_s, 30);
  ASSERT_EQ(advised.book.designs.size(), 1u);
  EXPECT_TRUE(advised.book.designs.front().metrics == written.report().metrics);
  EXPECT_TRUE(advised.book.designs.front().alarms == written.report().alarms);
  EXPECT_EQ(written.report().alarms.at(0).kind, analysis::Alarm::Kind::unsupported);
}

TEST(AdviceFor, StopsWheneverItIsInterrupted) {
  std::atomic<int> calls = 0;
  int stop_at = 0;
  const AdviceRequest request{.needs = {.region = "us-east-1", .profile = "etcd-3.5", .machine = "m6i.large", .only = {"regions=1", "copies=3"}},
                              .interrupted = [&] { return ++calls == stop_at; }};
  ASSERT_TRUE(advice_for(request));
  for (const int at : {1, 10, calls / 8, calls / 4, calls / 2}) {
    stop_at = at;
    calls = 0;
    const auto advised = advice_for(request);
    ASSERT_FALSE(advised) << at;
    EXPECT_EQ(advised.error().front().what, "the search was interrupted");
  }
}

// Designs in two regions were ranked with backups that their files did not have.
TEST(DesignSpace, HasThePricesOfTheFilesThatAreWritten) {
  const Needs needs{.region = "eu-central-1", .machine = "m6i.xlarge", .lost_data = 1h};
  const Catalogs& catalogs = embedded_catalogs();
  const Offer offer = offer_of(catalogs, needs.cloud, needs.region).value();
  const Choices choices = choices_for(needs, offer, catalogs).value();
  const Space space = Adviser::of(needs, catalogs, 1).value()->space();
  for (std::uint64_t design = 0; design < choices.designs(); design += 23) {
    const Evaluation written = Evaluator().evaluate(source_of(needs, offer, choices.design(design), catalogs));
    EXPECT_EQ(figures_of(space.scenario(design).value().value()).cost, written.price()) << design;
    if (choices.site_of(design).regions.size() > 1) continue;
    EXPECT_EQ(site_loss_of(written.world(), 0).loses_at_most_s, 3600) << "--max-loss includes the time that a backup takes";
  }
}

}  // namespace nines::scenarios::advise_test
