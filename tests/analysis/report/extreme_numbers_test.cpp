#include <gtest/gtest.h>

#include <cmath>

#include "analysis/report/words.hpp"

namespace nines::analysis {
namespace {

TEST(ExtremeNumbers, FrequenciesAreSaidAsPeopleSayThem) {
  EXPECT_EQ(once_in(12), "12 times a year");
  EXPECT_EQ(once_in(1.96), "twice a year");
  EXPECT_EQ(once_in(1.5), "1.5 times a year");
  EXPECT_EQ(once_in(0.99), "once a year");
  EXPECT_EQ(once_in(0.5), "once in 2 years");
  EXPECT_EQ(once_in(0.002), "once in 500 years");
  EXPECT_EQ(once_in(3.2e-7), "once in 3.1 million years");
  EXPECT_EQ(once_in(1e-30), "at most once in a billion years");
}

TEST(ExtremeNumbers, HaveNoExponent) {
  EXPECT_EQ(rate_said(8e-11), "nothing");
  EXPECT_EQ(rate_said(1.0 / 86400), "0.0000116/s");
  for (int exponent = -20; exponent <= 20; ++exponent) {
    const double value = 3.2 * std::pow(10, exponent);
    for (const std::string& text : {said(value), rate_said(value), time_said(value)}) EXPECT_EQ(text.find('e'), std::string::npos) << text;
  }
}

}  // namespace
}  // namespace nines::analysis
