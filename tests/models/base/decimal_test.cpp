#include "models/base/decimal.hpp"

#include <bit>
#include <charconv>
#include <cmath>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "models/base/random.hpp"

namespace nines {
namespace decimal_test {

TEST(ParseDouble, ReadsTheNearestDouble) {
  EXPECT_EQ(parse_double("0.1"), 0.1);
  EXPECT_EQ(parse_double("-1.25E+3"), -1250.0);
  EXPECT_EQ(parse_double(".5"), 0.5);
  EXPECT_EQ(parse_double("5."), 5.0);
  EXPECT_EQ(parse_double("9007199254740993"), 9007199254740992.0);  // A tie goes to the even neighbour.
  EXPECT_EQ(parse_double("9007199254740993.000000000000000000001"), 9007199254740994.0);
  EXPECT_EQ(parse_double("5e-324"), std::numeric_limits<double>::denorm_min());
  EXPECT_EQ(parse_double("0e99999999999999999999"), 0.0);
  EXPECT_EQ(parse_double("-Infinity"), -std::numeric_limits<double>::infinity());
  EXPECT_TRUE(std::signbit(parse_double("-0").value_or(1)));
  EXPECT_TRUE(std::isnan(parse_double("NaN").value_or(1)));
}

TEST(ParseDouble, RefusesAnythingButOneNumberInRange) {
  for (const char* text : {"", "-", ".", "+1", " 1", "1 ", "1,5", "--1", "1e", "1e+", "e1", "0x10", "1.2.3", "infinite", "nan(", "1e309", "1e-400",
                           "1e99999999999999999999"})
    EXPECT_EQ(parse_double(text), std::nullopt) << text;
}

#ifdef __cpp_lib_to_chars
TEST(ParseDouble, AgreesWithFromCharsOnRandomTexts) {
  const std::vector<std::string> parts = {"0", "1", "7", "30", "308", "324", "4503599627370497", ".", ".", "e", "E-", "-", "+", "inf", "nan", "(x)"};
  const Stream stream(1, 0, 0, Purpose::test);
  int numbers = 0;
  for (std::uint64_t trial = 0; trial < 20'000; ++trial) {
    std::string text;
    for (std::uint64_t part = 0; part <= trial % 6; ++part) text += parts[stream.words({trial, part})[0] % parts.size()];
    double expected = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), expected);
    const auto value = parse_double(text);
    ASSERT_EQ(value.has_value(), error == std::errc{} && end == text.data() + text.size()) << text;
    if (!value || (std::isnan(*value) && std::isnan(expected))) continue;
    ASSERT_EQ(std::bit_cast<std::uint64_t>(*value), std::bit_cast<std::uint64_t>(expected)) << text;
    ++numbers;
  }
  EXPECT_GT(numbers, 2000);
}
#endif

}  // namespace decimal_test
}  // namespace nines
