#include "sim/cli/sweep/sweep_setup.hpp"

#include <gtest/gtest.h>

#include <cstdio>
#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

#include "sim/engine/cluster/simulate.hpp"
#include "sim/run/tally.hpp"
#include "tests/analysis/export/folder.hpp"

namespace nines::scenarios {
namespace sweep_setup_test {

Arguments typed(const std::vector<std::string>& words) {
  std::vector<const char*> pointers;
  for (const std::string& word : words) pointers.push_back(word.c_str());
  auto arguments = read_arguments(static_cast<int>(pointers.size()), pointers.data());
  if (!arguments) throw std::runtime_error(arguments.error().front().what);
  return *arguments;
}

// The arguments that nines gets if this line is typed into a shell.
std::vector<std::string> pasted(const std::string& line) {
  const analysis::test::Folder folder;
  std::ofstream(folder / "line.sh") << "nines() { printf '%s\\0' nines \"$@\"; }\n" << line << '\n';
  std::FILE* pipe = ::popen(("sh '" + (folder / "line.sh") + "'").c_str(), "r");
  std::vector<std::string> words(1);
  for (int c = std::fgetc(pipe); c != EOF; c = std::fgetc(pipe)) {
    if (c == 0)
      words.emplace_back();
    else
      words.back() += static_cast<char>(c);
  }
  EXPECT_EQ(::pclose(pipe), 0);
  words.pop_back();
  return words;
}

std::vector<std::uint64_t> counted(const SweepSetup& setup) {
  std::vector<std::uint64_t> all;
  for (std::uint64_t point = 0; point < setup.points->space().points(); ++point)
    if (setup.points->at(point) != nullptr) all.push_back(point);
  return all;
}

// A file name with parentheses once caused a syntax error in the shell.
TEST(SweepSetup, ALineThatRepeatsAPointDoesSoWhenItIsPasted) {
  const analysis::test::Folder folder;
  const std::string file = folder / "it's (mine).yaml";
  std::ofstream(file) << "apiVersion: nines/v1\nkind: Sweep\nmetadata: {name: small, question: \"?\"}\nscenario: camunda-three-zones\n"
                         "axes: {cluster.replication: [1, 3], cluster.partitions: [3, 4, 5]}\n";
  const Arguments arguments = typed({"nines", "sweep", file, "--set", "metadata.question=Whose? It's $HOME's; `mine` (\"here\").", "--seed", "7",
                                     "--replications", "31", "--method", "simulate", "--jobs", "2", "-q", "-o", folder / "out.h5"});
  const auto before = set_up_sweep(arguments);
  ASSERT_TRUE(before);
  const auto after = set_up_sweep(typed(pasted(to_repeat(arguments, Unit{.point = 4, .first = 0, .points = 1, .count = 30}))));
  ASSERT_TRUE(after);
  EXPECT_EQ(counted(*after), (std::vector<std::uint64_t>{4}));
  EXPECT_EQ(after->method, before->method);
  const auto setting = [](const Setting& one) { return one.path + '=' + one.value; };
  const std::vector<Setting> was = before->points->space().settings(4), is = after->points->space().settings(4);
  ASSERT_EQ(was.size(), is.size());
  for (const Setting& one : was)
    EXPECT_EQ(std::count_if(is.begin(), is.end(), [&](const Setting& other) { return setting(one) == setting(other); }), 1) << setting(one);
  const Scenario &a = before->points->at(4)->scenario, &b = after->points->at(4)->scenario;
  EXPECT_EQ(a.simulation.seed, 7u);
  EXPECT_EQ(b.simulation.seed, 7u);
  EXPECT_EQ(b.simulation.replications, 31);
  EXPECT_EQ(a.metadata.question, b.metadata.question);
}

TEST(SweepSetup, ALineThatRepeatsAUnitKeepsToWhatWasAskedFor) {
  const Unit unit{.point = 4, .first = 0, .points = 4, .count = 0};
  EXPECT_EQ(to_repeat(typed({"nines", "sweep", "x.yaml", "--method", "exact", "--only", "a=2", "--only", "5", "--only", "17"}), unit),
            "nines sweep x.yaml --method exact --only a=2 --only 5");
  EXPECT_EQ(to_repeat(typed({"nines", "sweep", "x.yaml"}), unit), "nines sweep x.yaml --only 4 --only 5 --only 6 --only 7");
}

// The limit of points without a result file applies to the selected points, not to all points of the sweep.
TEST(SweepSetup, CountsThePointsThatWereAskedFor) {
  const analysis::test::Folder folder;
  std::ofstream(folder / "sweep.yaml")
      << "apiVersion: nines/v1\nkind: Sweep\nmetadata: {name: small, question: \"?\"}\nscenario: camunda-three-zones\n"
         "axes: {cluster.replication: [1, 3], cluster.partitions: [3, 4, 5]}\n";
  const auto selected = [&](std::vector<std::string> only) {
    only.insert(only.begin(), {"nines", "sweep", folder / "sweep.yaml"});
    return set_up_sweep(typed(only))->selected;
  };
  EXPECT_EQ(selected({}), 6u);
  EXPECT_EQ(selected({"--only", "replication=1"}), 3u);
  EXPECT_EQ(selected({"--only", "4", "--only", "5"}), 2u);
}

TEST(SweepSetup, AnotherBuildOfNinesHasTheSameSweep) {
  const std::string identity = R"({"nines":"0.1.0","sources":"a1","catalogs":"b2","seed":1,"operand":"sweep.yaml"})";
  EXPECT_TRUE(is_same_sweep(identity, R"({"nines":"0.2.0","sources":"a2","catalogs":"b3","seed":1,"operand":"sweep.yaml"})"));
  EXPECT_FALSE(is_same_sweep(identity, R"({"nines":"0.1.0","sources":"a1","catalogs":"b2","seed":2,"operand":"sweep.yaml"})"));
  EXPECT_FALSE(is_same_sweep("not JSON", "not JSON"));
}

TEST(SweepSetup, OfAnotherBuildOnlyWhatCanBeReadIsAdopted) {
  const analysis::test::Folder folder;
  std::ofstream(folder / "sweep.yaml") << "apiVersion: nines/v1\nkind: Sweep\nmetadata: {name: small, question: \"?\"}\nscenario: etcd-three-zones\n"
                                          "set: {simulation.years: 0.1}\naxes: {cluster.partitions: [1, 2]}\n";
  const auto setup = set_up_sweep(typed({"nines", "sweep", folder / "sweep.yaml", "--method", "simulate", "--replications", "2"}));
  ASSERT_TRUE(setup);
  const Unit readable{.point = 0, .first = 0, .points = 1, .count = 2}, other{.point = 1, .first = 0, .points = 1, .count = 2};
  const auto journal_of = [&](const std::string& identity) {
    Journal journal = *Journal::open(folder / "journal", "main", identity, {}, is_same_sweep);
    if (journal.own_units() == 0) {
      EXPECT_TRUE(journal.append(readable, setup->points->work_on(readable)));
      EXPECT_TRUE(journal.append(other, "the bytes of another format"));
    }
    return journal;
  };
  std::string older = setup->identity;
  older.replace(older.find("\"sources\":\"") + 11, 1, "x");
  journal_of(older);
  Journal journal = journal_of(setup->identity);
  ASSERT_EQ(journal.identities().size(), 2u);
  adopt(journal, *setup);
  EXPECT_TRUE(journal.holds(readable));
  EXPECT_FALSE(journal.holds(other));
}

// A later version may contain further failure modes, so its results cannot be merged with the earlier ones.
TEST(SweepSetup, APointOfAnotherBuildWithOtherFailuresIsKeptIfItIsFinished) {
  const analysis::test::Folder folder;
  std::ofstream(folder / "sweep.yaml") << "apiVersion: nines/v1\nkind: Sweep\nmetadata: {name: small, question: \"?\"}\nscenario: etcd-three-zones\n"
                                          "set: {simulation.years: 0.02}\naxes: {cluster.partitions: [1, 2]}\n";
  const auto setup = set_up_sweep(typed({"nines", "sweep", folder / "sweep.yaml", "--method", "simulate", "--replications", "31"}));
  ASSERT_TRUE(setup);
  const auto older = [&](const Unit& unit) {
    const Point& point = *setup->points->at(unit.point);
    world::Options world = point.world;
    std::erase_if(world.modes, [](const failure::Mode& mode) { return mode.name == "zone-loss" || mode.name == "site-loss"; });
    EXPECT_LT(world.modes.size(), point.world.modes.size());
    Tally tally(point.scenario, world, point.levels);
    const auto plan = std::make_shared<const world::Plan>(world);
    for (std::uint64_t r = unit.first; r < unit.first + unit.count; ++r) tally.add(world::simulate(plan, 1, r));
    return tally.bytes();
  };
  const auto block_of = [](std::uint64_t point, std::uint64_t first) {
    return Unit{.point = point, .first = first, .points = 1, .count = first == 0 ? 30u : 1u};
  };
  std::string identity = setup->identity;
  identity.replace(identity.find("\"sources\":\"") + 11, 1, "x");
  {
    Journal before = *Journal::open(folder / "journal", "main", identity, {}, is_same_sweep);
    for (const Unit& unit : {block_of(0, 0), block_of(0, 30), block_of(1, 0)}) ASSERT_TRUE(before.append(unit, older(unit)));
  }
  Journal journal = *Journal::open(folder / "journal", "main", setup->identity, {}, is_same_sweep);
  adopt(journal, *setup);
  EXPECT_TRUE(journal.holds(block_of(0, 0)));
  EXPECT_TRUE(journal.holds(block_of(0, 30)));
  EXPECT_FALSE(journal.holds(block_of(1, 0)));
  const SweepRows rows(*setup->points, journal, 1);
  std::vector<std::uint64_t> replications;
  rows.each([&](Row&& row) { replications.push_back(row.replications); });
  EXPECT_EQ(replications, (std::vector<std::uint64_t>{31}));
  EXPECT_EQ(rows.builds_of(0), (std::vector<std::uint32_t>{1}));
  EXPECT_NE(builds_of(journal)[1].find("-x"), std::string::npos);
}

// A later version may contain another text of a built-in scenario. The sweep continues with the text that it began with.
TEST(SweepSetup, ABuiltInScenarioMayDifferFromTheOneOfTheJournal) {
  const analysis::test::Folder folder;
  const auto setup = set_up_sweep(typed({"nines", "sweep", "sweep-etcd-members"}));
  ASSERT_TRUE(setup);
  std::string older = setup->identity;
  older.replace(older.find("\"sources\":\"") + 11, 1, "x");
  const std::string was = "apiVersion: nines/v1", is = "# Older.\\napiVersion: nines/v1";
  older.replace(older.find(was), was.size(), is);
  { Journal begun = *Journal::open(folder / "journal", "main", older); }
  EXPECT_FALSE(is_same_sweep(older, setup->identity));
  const auto again = as_begun(*setup, folder / "journal");
  ASSERT_TRUE(again);
  EXPECT_TRUE(is_same_sweep(older, again->identity));
  EXPECT_NE(again->loaded.text.find("# Older.\n"), std::string::npos);
}

}  // namespace sweep_setup_test
}  // namespace nines::scenarios
