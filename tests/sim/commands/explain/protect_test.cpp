// Tests the suggestions that protect a cluster from the loss of its region, and what they cost.
#include "sim/commands/explain/protect.hpp"

#include <gtest/gtest.h>

#include "tests/sim/run/library.hpp"

namespace nines::scenarios {
namespace protect_test {

std::optional<Protection> protection(const std::string& name, const std::vector<Setting>& settings = {}) {
  const Reread reread = [&](const std::vector<Setting>& more) {
    std::vector<Setting> all = settings;
    all.insert(all.end(), more.begin(), more.end());
    return Result<Scenario>(library(name, all));
  };
  return protection_of(library(name, settings), 0, reread);
}

TEST(Protect, CopiesTheDataAndPlansTheMove) {
  const auto found = protection("camunda-three-zones");
  ASSERT_TRUE(found);
  EXPECT_FALSE(found->now.loses_at_most_s);
  EXPECT_EQ(found->then.loses_at_most_s, 24 * 3600.0 + 60);  // A backup takes a minute.
  EXPECT_GT(found->now.elsewhere_s, 24 * 3600);
  EXPECT_EQ(found->then.elsewhere_s, 102 * 60);
  ASSERT_TRUE(found->per_month);
  EXPECT_GT(*found->per_month, 0);  // Object storage for the backups, and the traffic to it.
  EXPECT_LT(*found->per_month, 100);
}

TEST(Protect, NamesOnlyWhatIsMissing) {
  const auto moved = protection("camunda-backups-elsewhere", {{"operations.backup.place", "same-region"}});
  ASSERT_TRUE(moved);
  ASSERT_EQ(moved->settings.size(), 2u);
  EXPECT_EQ(moved->settings[0].path, "operations.backup.place");
  EXPECT_EQ(moved->settings[1].path, "operations.standby");
  const auto planned = protection("camunda-backups-elsewhere");
  ASSERT_TRUE(planned);
  EXPECT_EQ(planned->settings.size(), 1u);
  EXPECT_FALSE(protection("camunda-cold-standby"));
  EXPECT_TRUE(protection("camunda-two-regions")) << "neighbours may be lost together";
  EXPECT_FALSE(protection("camunda-three-regions")) << "no single loss takes all of it";
  EXPECT_FALSE(protection("camunda-three-zones", {{"faults.site-loss", "off"}}));
}

}  // namespace protect_test
}  // namespace nines::scenarios
