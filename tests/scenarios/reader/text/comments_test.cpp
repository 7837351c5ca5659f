#include "scenarios/reader/text/comments.hpp"

#include <array>
#include <string>

#include <gtest/gtest.h>

#include "scenarios/reader/text/node.hpp"

namespace nines::scenarios::comments_test {

TEST(Comments, AreRemovedAndEachValueKeepsItsPlace) {
  EXPECT_EQ(without_comments("# top\na: 1   # one # two\r\n  # own line\nb: [x, # inside\n  y]# close"), "\na: 1\r\n\nb: [x,\n  y]");
}

TEST(Comments, LeaveOtherTextsAlone) {
  for (const char* text : {"# exported\nstart,end\n1,2\n", "a: [never closed # sign", R"({"a": " # b"})", ""})
    EXPECT_EQ(without_comments(text), text);
}

// Every way to write a value with a sign, before and after every other.
TEST(Comments, NeverTakeAPartOfAValue) {
  const std::array<std::string, 9> values{"a#b # secret",          "'a #b' # secret",       R"("a \" #b" # secret)",
                                          "'it''s #1' # secret's", "it's plain # 'secret",  "| # secret\n  a\n  # b",
                                          ">\n  #12_ a # b",       "\"a\n  # b\" # secret", "{'#': \"#\"} # secret"};
  for (const std::string& first : values)
    for (const std::string& second : values) {
      std::string text = "one: " + first;
      text += "\n# secret\ntwo: " + second + '\n';
      const std::string bare = without_comments(text);
      EXPECT_EQ(bare.find("secret"), std::string::npos) << text;
      EXPECT_EQ(parse_yaml(bare, "").value().written(), parse_yaml(text, "").value().written()) << text;
    }
}

}  // namespace nines::scenarios::comments_test
