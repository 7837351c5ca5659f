#include "analysis/export/stored_wording.hpp"

#include <gtest/gtest.h>

namespace nines::analysis::stored_wording_test {

TEST(StoredWording, AnAlarmOfAnEarlierReleaseLosesItsInstructions) {
  const std::string text = "A backup takes 2 h. Data are lost. Raise operations.backup.every. See a.yaml:3.";
  const Wording parts = wording_of_old_alarm(Alarm::Kind::cannot_work, text);
  EXPECT_EQ(parts.text, text);
  EXPECT_EQ(parts.fact, "A backup takes 2 h. Data are lost.");
  EXPECT_EQ(parts.summary, "A backup takes 2 h.");
}

TEST(StoredWording, TheSummaryOfAnUnsupportedDesignNamesEveryLimit) {
  const std::string text = "The release supports 2 regions. It does not support Optimize.";
  EXPECT_EQ(wording_of_old_alarm(Alarm::Kind::unsupported, text).summary, text);
}

TEST(StoredWording, ADamagedFileMayHaveAnEmptyText) { EXPECT_EQ(wording_of_old_alarm(Alarm::Kind::unstable, ""), Wording()); }

}  // namespace nines::analysis::stored_wording_test
