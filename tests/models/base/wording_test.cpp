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

TEST(Wording, ATextThatWasEditedWithoutItsPartsLosesNothing) {
  EXPECT_EQ(wording_of(full_disks.text, full_disks), full_disks);
  const std::string edited = full_disks.text + " This may not hold.";
  EXPECT_EQ(wording_of(edited, full_disks).fact, edited);
  EXPECT_EQ(wording_of(edited, full_disks).summary, edited);
}

TEST(Wording, AListFindsThePartsOfEachMessage) {
  std::vector<Wording> known;
  const std::string first = noted("No price." + as_hint(" Set one."), known), second = noted(full_disks, known);
  EXPECT_EQ(wording_of(first, known).fact, "No price.");
  EXPECT_EQ(wording_of(second, known), full_disks);
  EXPECT_EQ(wording_of("Another one.", known).fact, "Another one.");
}

}  // namespace nines::wording_test
