#include "sim/run/bill/meant.hpp"

#include <gtest/gtest.h>

namespace nines::scenarios {
namespace meant_test {

const std::vector<std::string> known{"m6i.large", "m6i.xlarge", "Standard_D4s_v5", "n2-standard-4", "nat-gateway", "premium-ssd"};

TEST(Meant, ASlipIsCorrected) {
  EXPECT_EQ(meant("m6i.xlrge", known), "m6i.xlarge");
  EXPECT_EQ(meant("M6I.XLARGE", known), "m6i.xlarge");
  EXPECT_EQ(meant("natgateway", known), "nat-gateway");
  EXPECT_EQ(meant("nat-gatewy", known), "nat-gateway");
  EXPECT_EQ(meant("standard_d4s_v5", known), "Standard_D4s_v5");
  EXPECT_EQ(meant("n2-standrd-4", known), "n2-standard-4");
}

TEST(Meant, ANameOfItsOwnIsLeftAlone) {
  for (const char* name : {"m6i.8xlarge", "c6a.xlarge", "r8g.large", "Standard_D16s_v5", "n2-standard-64", "gp3", "vpn", ""})
    EXPECT_EQ(meant(name, known), "") << name;
}

}  // namespace meant_test
}  // namespace nines::scenarios
