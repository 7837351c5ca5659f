#include "scenarios/reader/schema/rewrite.hpp"

#include <gmock/gmock.h>

#include "scenarios/reader/schema/resources.hpp"

namespace nines::scenarios {
namespace rewrite_test {

using testing::HasSubstr;
using testing::Not;

TEST(Rewrite, GivesAFileThatReadsAsTheScenarioWithItsSettings) {
  const auto catalogs = read_catalogs(embedded_files("catalog"));
  const std::vector<Setting> settings{{.path = "cluster.replication", .value = "1"}, {.path = "faults.zone-outage", .value = "off"}};
  for (const std::string& name : library_names()) {
    const auto file = library_file(name);
    const auto asked = read_scenario(file->text, file->name, *catalogs, settings);
    if (!asked) continue;  // Scenarios with several clusters have no key 'cluster' to set.
    const auto text = rewritten(file->text, file->name, settings, "# A comment\n");
    ASSERT_TRUE(text) << name;
    EXPECT_THAT(*text, HasSubstr("# A comment\n"));
    const auto got = read_scenario(*text, "written.yaml", *catalogs);
    ASSERT_TRUE(got) << name << '\n' << render(got.error(), *text);
    ASSERT_EQ(got->explanations.size(), asked->explanations.size()) << name;
    for (std::size_t i = 0; i < got->explanations.size(); ++i) {
      EXPECT_EQ(got->explanations[i].path, asked->explanations[i].path) << name;
      EXPECT_EQ(got->explanations[i].value, asked->explanations[i].value) << name << ' ' << got->explanations[i].path;
    }
  }
}

TEST(Rewrite, LeavesOutTheSweepThatWasAnswered) {
  const auto text = rewritten("kind: Scenario\nsweep: {axes: {cluster.brokers: [1, 3]}}\ncluster: {brokers: 1}\n", "a.yaml", {}, "");
  ASSERT_TRUE(text);
  EXPECT_THAT(*text, Not(HasSubstr("sweep")));
  EXPECT_THAT(*text, HasSubstr("brokers: 1"));
}

}  // namespace rewrite_test
}  // namespace nines::scenarios
