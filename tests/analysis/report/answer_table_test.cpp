// The table of a short answer, in narrow terminals and in Markdown.
#include "analysis/report/table.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "analysis/report/document.hpp"

namespace nines::analysis::answer_table_test {

Table two_designs() {
  Table table = answer_table({"zones"});
  table.columns.push_back(figure_column("Quorum losses", "a year"));
  table.columns.push_back(figure_column("Cost", "USD/mo"));
  table.rows = {{"a", "33", "218"}, {"all", "0.87", "1,251"}};
  return table;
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
  Table table = two_designs();
  table.rows[0][0] = "<b>|\033[2J";
  EXPECT_EQ(text(table, 80).find('\033'), std::string::npos);
  EXPECT_NE(markdown(Document{{table}}).find(R"(| \<b\>\| \[2J | 33 | 218 |)"), std::string::npos) << markdown(Document{{table}});
}

TEST(AnswerTable, GivesProgramsOneSentenceForEachRow) {
  EXPECT_EQ(sentences(two_designs()).at(1), "zones: all; Quorum losses: 0.87 a year; Cost: 1,251 USD/mo");
  Table empty = answer_table();
  empty.notes = {"Nothing to note."};
  EXPECT_TRUE(sentences(empty).empty());
}

TEST(AnswerTable, OfABookKeepsEachRowOnOneLineAndShowsPeopleOnlyTheirPart) {
  const Table table{.key = "files",
                    .title = "Files",
                    .method = "as written",
                    .columns = {verbatim_column("line", "line"), {"bytes", "", "1"}},
                    .rows = {{"cluster:", {"8", 8}}, {"", {"0", 0}}, {"  name: a name that is long", {"27", 27}}, {"kind: a", {"7", 7}}},
                    .shown = 3,
                    .notes = {}};
  EXPECT_EQ(text(table, 20), "\nFiles\n  (as written)\n  line\n  cluster:\n\n    name: a name that is long\n  and 1 more, in --format json\n");
  EXPECT_EQ(csv(table), "line,bytes\ncluster:,8\n,0\n  name: a name that is long,27\nkind: a,7\n");
}

}  // namespace nines::analysis::answer_table_test
