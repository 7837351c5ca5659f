// The table of a short answer, in narrow terminals and in Markdown.
#include "analysis/report/detail/answer_table.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace nines::analysis::answer_table_test {

AnswerTable two_designs() {
  constexpr auto right = AnswerTable::Align::right;
  return {.headings = {{"zones"}, {"Quorum losses", "a year", right}, {"Cost", "USD/mo", right}},
          .rows = {{"a", "33", "218"}, {"all", "0.87", "1,251"}}};
}

TEST(AnswerTable, WrapsHeadingsOnlyIfItMust) {
  EXPECT_EQ(text(two_designs(), 30), R"(
  zones  Quorum losses    Cost
                a year  USD/mo
  a                 33     218
  all             0.87   1,251
)");
  EXPECT_EQ(text(two_designs(), 29), R"(
         Quorum
  zones  losses    Cost
         a year  USD/mo
  a          33     218
  all      0.87   1,251
)");
}

TEST(AnswerTable, RepeatsTheKeysInEachPartOfAWideTable) {
  EXPECT_EQ(text(two_designs(), 18), R"(
         Quorum
  zones  losses
         a year
  a          33
  all      0.87

  zones    Cost
         USD/mo
  a         218
  all     1,251
)");
}

TEST(AnswerTable, NeverTurnsACellIntoMarkupOrControlCodes) {
  AnswerTable table = two_designs();
  table.rows[0][0] = "<b>|\033[2J";
  EXPECT_EQ(text(table, 80).find('\033'), std::string::npos);
  EXPECT_NE(markdown(table).find(R"(| \<b\>\| \[2J | 33 | 218 |)"), std::string::npos) << markdown(table);
}

TEST(AnswerTable, GivesProgramsOneSentenceForEachRow) {
  EXPECT_EQ(sentences(two_designs()).at(1), "zones: all; Quorum losses: 0.87 a year; Cost: 1,251 USD/mo");
  EXPECT_TRUE(sentences(AnswerTable{.notes = {"Nothing to note."}}).empty());
}

}  // namespace nines::analysis::answer_table_test
