#include "analysis/report/obstacle_names.hpp"

#include <fstream>
#include <iterator>
#include <regex>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "analysis/report/brief_answer.hpp"
#include "tests/support/source_path.hpp"

namespace nines::analysis::obstacle_names_test {

using enum Alarm::Kind;

std::string verdict_line(const std::vector<Alarm>& alarms) { return verdict_words(verdict_of({}, alarms), {}, requirement_named); }

TEST(ObstacleNames, TheVerdictNamesOnlyTheAlarmsThatDecideIt) {
  const Alarm witness{cannot_work, "", "etcd has no witness.", {"witness"}};
  const Alarm vendor{unsupported, "", "One. Two.", {"regions", "arm"}};
  const Alarm guess{conditional, "", "The disks hold up to 1 GiB.", {"disk"}};
  EXPECT_EQ(verdict_line({guess, vendor, witness}), "✗ cannot work: the product has no witness");
  EXPECT_EQ(verdict_line({guess, vendor}), "✗ not supported: so many regions, Arm processors");
  EXPECT_EQ(verdict_line({{too_small, "", "It carries 1/s."}}), "✗ cannot work: the cluster is too small for its load");
}

TEST(ObstacleNames, FurtherReasonsAreCountedOnce) {
  const std::vector<Alarm> alarms{{cannot_work, "a", "Heap.", {"heap_of_operate"}},
                                  {cannot_work, "b", "Heap.", {"heap"}},
                                  {cannot_work, "a", "Disk.", {"disk"}},
                                  {unstable, "", "Unrest."}};
  EXPECT_EQ(obstacles_named(verdict_of({}, alarms), 0), "a heap exceeds its memory limit, and 2 more");
  EXPECT_EQ(obstacles_named(verdict_of({}, alarms), 200),
            "a heap exceeds its memory limit, the disks are too small, leaders change without any fault");
}

TEST(ObstacleNames, AnAlarmOfAnOlderResultGivesItsOwnWords) {
  EXPECT_EQ(verdict_line({{cannot_work, "", "The disks hold 1 GiB."}}), "✗ cannot work: The disks hold 1 GiB");
}

// The layers above raise the alarms, so their subjects are read from the code that lists them.
TEST(ObstacleNames, EverySubjectOfTheRulesHasAName) {
  struct Rules {
    const char *file, *pattern;
    Alarm::Kind kind;
  };
  const char* pushed = R"re(push_back\(\s*\{"([a-z_]+)",)re";
  for (const Rules& rules : {Rules{"scenarios/reader/translate/cannot_work.cpp", R"re(\n    \{"([a-z_]+)",)re", cannot_work},
                             {"scenarios/reader/schema/product_rules.cpp", pushed, cannot_work},
                             {"scenarios/reader/translate/support.cpp", pushed, unsupported}}) {
    std::ifstream file(source_path(rules.file));
    const std::string code(std::istreambuf_iterator<char>(file), {});
    const std::regex pattern(rules.pattern);
    int found = 0;
    for (std::sregex_iterator one(code.begin(), code.end(), pattern), end; one != end; ++one, ++found)
      EXPECT_NE(obstacles_named(verdict_of({}, {{rules.kind, "", "Unnamed.", {one->str(1)}}}), 0), "Unnamed") << one->str(1);
    EXPECT_GT(found, 5) << rules.file;
  }
}

}  // namespace nines::analysis::obstacle_names_test
