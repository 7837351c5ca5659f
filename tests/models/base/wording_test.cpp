#include "models/base/wording.hpp"

#include <gtest/gtest.h>

namespace nines::wording_test {

const Wording full_disks = "The disks are full." + as_detail(" Use larger ones" + as_hint(" (disk.size)") + ".") + as_hint(" See a.yaml:3.");

TEST(Wording, EachPartHasItsPiecesInTheirOrder) {
  EXPECT_EQ(full_disks.text, "The disks are full. Use larger ones (disk.size). See a.yaml:3.");
  EXPECT_EQ(full_disks.fact, "The disks are full. Use larger ones.");
  EXPECT_EQ(full_disks.summary, "The disks are full.");
  EXPECT_EQ(full_disks.hint, " (disk.size) See a.yaml:3.");
}

TEST(Wording, PunctuationInAFactMeansNothing) {
  const std::string fact = "St. Gallen: the pool 'fast' (--) is full; that doubles its costs. See topology.";
  EXPECT_EQ((fact + as_hint(" Add nodes.")).fact, fact);
  EXPECT_EQ((fact + as_detail(" It stops.")).summary, fact);
}

TEST(Wording, AChangeAppliesToEveryPart) {
  const Wording named = full_disks.changed([](const std::string& part) { return "main: " + part; });
  EXPECT_EQ(named.text, "main: " + full_disks.text);
  EXPECT_EQ(named.fact, "main: " + full_disks.fact);
  EXPECT_EQ(named.summary, "main: The disks are full.");
}

TEST(Wording, IsItsWholeTextWhereAStringIsExpected) {
  const std::string text = full_disks;
  EXPECT_EQ(text, full_disks.text);
  EXPECT_EQ(std::string_view(full_disks), full_disks.text);
  EXPECT_EQ(testing::PrintToString(full_disks), full_disks.text);
}

}  // namespace nines::wording_test
