#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "scenarios/reader/text/node.hpp"

namespace nines::scenarios {
namespace white_space_test {

using testing::StartsWith;

// '~' stands for a no-break space.
std::string first_error(std::string text) {
  for (std::size_t at = text.find('~'); at != std::string::npos; at = text.find('~')) text.replace(at, 1, "\xC2\xA0");
  const auto root = parse_yaml(text, "a.yaml");
  if (root) return {};
  const Error& error = root.error().front();
  return std::to_string(error.place.line) + ':' + std::to_string(error.place.column) + ' ' + error.what;
}

TEST(WhiteSpace, NamesBareCarriageReturns) {
  EXPECT_THAT(first_error("a: 1\rb: 2\r"), StartsWith("1:5 the line ends with a bare carriage return"));
  EXPECT_THAT(first_error("# note\ra: " + std::string(20'000, 'x')), StartsWith("1:7 the line ends with a bare carriage return"));
  EXPECT_EQ(first_error("a: 1\r\nb: 2\r"), "");
}

TEST(WhiteSpace, NamesNoBreakSpacesWhereYamlNeedsASpace) {
  EXPECT_THAT(first_error("a:\n~~b: 1\n"), StartsWith("2:1 a no-break space"));
  for (const char* text : {"a:~1\n", "-~x\n", "a: {b: 1,~c: 2}\n", "a: 3~\n", "a: 250~ms\n", "a: 3~# note\n"})
    EXPECT_THAT(first_error(text), testing::HasSubstr("a no-break space")) << text;
  for (const char* text : {"a: Is it~enough~?\n", "a: '~'\n", "a: 1 #~note\n", "#~note\na: 1\n", "a: |\n  ~x\n", "a: {b: one~word}\n"})
    EXPECT_EQ(first_error(text), "") << text;
}

TEST(WhiteSpace, AllowsTabsInBlocksAndInJson) {
  EXPECT_EQ(first_error("- run: |-\n    if x; then\n    \ty\n  next: 1\n"), "");
  EXPECT_EQ(first_error("{\n\t\"a\": 1\n}"), "");
  EXPECT_THAT(first_error("a: |\n  x\nb:\n\tc: 1\n"), StartsWith("4:1 the indentation contains a tab"));
}

}  // namespace white_space_test
}  // namespace nines::scenarios
