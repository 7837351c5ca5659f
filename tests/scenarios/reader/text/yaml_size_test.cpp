#include "scenarios/reader/text/yaml_size.hpp"

#include <gtest/gtest.h>

#include <string>

#include "scenarios/reader/schema/resources.hpp"
#include "scenarios/reader/text/node.hpp"

namespace nines::scenarios::yaml_size_test {

std::size_t values_below(const Node& node) {
  std::size_t all = 0;
  for (const Node& item : node.items) all += 1 + values_below(item);
  for (const Node::Entry& entry : node.entries) all += 2 + values_below(entry.value);
  return all;
}

void expect_count_of_the_parser(const std::string& text) {
  const auto root = parse_yaml(text, "", {.anchors = Anchors::followed});
  ASSERT_TRUE(root) << text;
  for (const std::string& style : {text, root->written()}) {
    const YamlSize size = measure_yaml(style, 1'000'000, 64);
    EXPECT_EQ(size.values, values_below(*root)) << style;
    EXPECT_EQ(size.brackets, 0U) << style;
  }
}

TEST(YamlSize, CountsWhatTheParserFindsInTheLibrary) {
  for (const std::string& name : library_names()) expect_count_of_the_parser(library_file(name)->text);
}

TEST(YamlSize, BracketsInTextsAndCommentsDoNotCount) {
  for (const char* text : {"a: |\n  [[1, 2\n\n  - b: {\nc: [1]\n", "- a: >-\r\n    [x, y\r\n\r\n    z: [\r\n  b: 1\r\n",
                           "a: it's [\n  [so, long\nb: [1, 2,]\n", "a: '[it''s, {'  # [[\nb: \"\\\" [,\n  {\"\n", R"({"a":1,"b":{"c":[[],{}]},"d":"]"})",
                           "a: {b, c: {d}, e}\n", "a: &x !!str b\nc: [*x, http://h:1, a#b]\n", "---\n- - a\n  - [b, # ]\n    c]\n-\n"})
    expect_count_of_the_parser(text);
}

TEST(YamlSize, EveryEndlessRowOfTokensReachesALimit) {
  for (const char* start : {"[", "a: ''", "- [[]"})
    for (const char* token : {",", " ''", " &a", " []", " :", " ?", " *a", "["}) {
      std::string text = start;
      for (int i = 0; i < 1000; ++i) text += token;
      const YamlSize size = measure_yaml(text, 100, 64);
      EXPECT_TRUE(size.values > 100 || size.brackets > 64) << start << token;
      EXPECT_LT(size.column, 400) << start << token;
    }
}

}  // namespace nines::scenarios::yaml_size_test
