#include "sim/cli/options/arguments.hpp"

#include <string>
#include <vector>

#include <gtest/gtest.h>

namespace nines::scenarios {
namespace arguments_test {

Result<Arguments> typed(std::vector<const char*> words) {
  words.insert(words.begin(), "nines");
  return read_arguments(static_cast<int>(words.size()), words.data());
}

std::string refused(const std::vector<const char*>& words) {
  const auto arguments = typed(words);
  EXPECT_FALSE(arguments.has_value());
  return arguments ? "" : arguments.error().front().what;
}

TEST(Arguments, OptionsMayStandAnywhere) {
  for (const auto& words : std::vector<std::vector<const char*>>{
           {"run", "x.yaml", "--seed", "7", "-q"}, {"-q", "--seed=7", "run", "x.yaml"}, {"run", "-q", "x.yaml", "--seed", "7"}}) {
    const auto arguments = typed(words);
    ASSERT_TRUE(arguments.has_value());
    EXPECT_EQ(arguments->command, Command::run);
    EXPECT_EQ(arguments->operands, (std::vector<std::string>{"x.yaml"}));
    EXPECT_TRUE(arguments->quiet);
    ASSERT_EQ(arguments->settings.size(), 1u);
    EXPECT_EQ(arguments->settings[0].path, "simulation.seed");
    EXPECT_EQ(arguments->settings[0].value, "7");
  }
}

TEST(Arguments, ASettingKeepsEverythingBehindItsFirstEqualsSign) {
  const auto arguments = typed({"run", "x", "--set", "expect=[uptime.all >= 99%]", "--set", "cluster.load=none"});
  ASSERT_TRUE(arguments.has_value());
  ASSERT_EQ(arguments->settings.size(), 2u);
  EXPECT_EQ(arguments->settings[0].path, "expect");
  EXPECT_EQ(arguments->settings[0].value, "[uptime.all >= 99%]");
}

TEST(Arguments, ATimeHasAUnit) {
  EXPECT_EQ(typed({"run", "x", "--max-time", "2min"})->max_time, 2min);
  EXPECT_NE(refused({"run", "x", "--max-time", "120"}).find("60s"), std::string::npos);
  EXPECT_NE(refused({"run", "x", "--max-time", "-5s"}), "");
  EXPECT_NE(refused({"run", "x", "--max-time", "0s"}), "");
}

TEST(Arguments, APrecisionIsAShareOfTheDowntime) {
  EXPECT_DOUBLE_EQ(*typed({"run", "x", "--relative-error", "5%"})->relative_error, 0.05);
  EXPECT_DOUBLE_EQ(*typed({"run", "x", "--relative-error", "0.1"})->relative_error, 0.1);
  for (const char* wrong : {"0", "5", "-5%", "five", "0.01%"}) EXPECT_NE(refused({"run", "x", "--relative-error", wrong}), "") << wrong;
  EXPECT_FALSE(typed({"run", "x", "--relative-error", "5%"})->limits_replications());
  EXPECT_TRUE(typed({"run", "x", "--relative-error", "5%", "--replications", "10"})->limits_replications());
  EXPECT_EQ(typed({"run", "x", "--relative-error", "5%", "--jobs", "2"})->canonical(), "nines run x --relative-error 0.05");
}

TEST(Arguments, AServiceLevelIsAShareOfTime) {
  EXPECT_DOUBLE_EQ(*typed({"run", "x", "--slo", "99.95%"})->level, 0.9995);
  EXPECT_EQ(typed({"run", "x", "--slo", "0.9995"})->canonical(), "nines run x --slo 0.9995");
  for (const char* wrong : {"99.95", "-1%", "four nines"}) EXPECT_NE(refused({"run", "x", "--slo", wrong}), "") << wrong;
}

TEST(Arguments, AnUnknownWordIsToldTheNearest) {
  EXPECT_NE(refused({"rnu", "x"}).find("did you mean 'run'?"), std::string::npos);
  EXPECT_NE(refused({"run", "x", "--formt", "json"}).find("did you mean '--format'?"), std::string::npos);
  EXPECT_NE(refused({"run", "x", "--form", "json"}).find("did you mean '--format'?"), std::string::npos)
      << "no abbreviations: they break when an option is added";
}

TEST(Arguments, AllThatIsWrongIsSaidAtOnce) {
  const auto arguments = typed({"run", "--jobs", "none", "--max-time", "x", "--explain"});
  ASSERT_FALSE(arguments.has_value());
  EXPECT_EQ(arguments.error().size(), 4u);
}

TEST(Arguments, HelpNeedsNothingElse) {
  EXPECT_TRUE(typed({"--help"})->help);
  EXPECT_TRUE(typed({"run", "--help"})->help);
  EXPECT_TRUE(typed({"-h", "run"})->help);
}

TEST(Arguments, TheExtensionNamesTheKindOfFile) {
  EXPECT_EQ(format_of_extension("a/b.h5"), Format::hdf5);
  EXPECT_EQ(format_of_extension("b.md"), Format::markdown);
  EXPECT_EQ(format_of_extension("b.tar.jsonl"), Format::jsonl);
  EXPECT_EQ(format_of_extension("json"), std::nullopt);
  EXPECT_EQ(format_of_extension("a.json/b"), std::nullopt);
}

// Results store this line, and their bytes must not depend on the number of threads. Error messages about a failed replication print it too.
TEST(Arguments, TheCanonicalLineHasWhatDecidesTheAnswerAndNothingElse) {
  Arguments arguments =
      *typed({"-q", "run", "it's.yaml", "--jobs", "7", "-o", "x.h5", "--seed", "3", "--max-time", "1h", "--set", "cluster.load=none"});
  EXPECT_EQ(arguments.canonical(), "nines run 'it'\\''s.yaml' --seed 3 --set cluster.load=none");
  arguments.only_replication = 12;
  EXPECT_TRUE(arguments.canonical().ends_with(" --only-replication 12"));
  EXPECT_FALSE(typed({"run", "x", "--set", "a"}).has_value());
  const auto again =
      typed({"run", "it's.yaml", "--seed", "2", "--set", "simulation.seed=3", "--set", "cluster.load=none", "--only-replication", "12"});
  ASSERT_TRUE(again.has_value());
  EXPECT_EQ(again->canonical(), arguments.canonical());
}

// 'nines run answer.h5' and the job scripts of 'nines submit' read this line again.
TEST(Arguments, TheCanonicalLineCanBeReadAgain) {
  const std::vector<std::vector<const char*>> lines = {
      {"nines", "run", "x", "--years", "2", "--relative-error", "0.05", "--slo", "0.9995", "--only-replication", "1000000"},
      {"nines", "run", "x", "--seed", "7", "--method", "exact"},
      {"nines", "incident", "x", "--incident", "zone-dies", "--length", "60s", "--rate", "100/s", "--flow-control", "off"},
      {"nines", "compare", "x", "y", "--gate", "--fail-on", "cost.month,failover.p99", "--tolerance", "cost.month=5%", "--strict"},
      {"nines", "sweep", "x", "--set", "cluster.partitions=3", "--method", "simulate", "--only", "3", "--only", "replication=5"}};
  for (const std::vector<const char*>& line : lines) {
    const auto arguments = read_arguments(static_cast<int>(line.size()), line.data());
    ASSERT_TRUE(arguments.has_value()) << line[1];
    EXPECT_EQ(arguments->canonical_words(), std::vector<std::string>(line.begin(), line.end()));
  }
}

TEST(Arguments, AWrongValueIsReportedWithWhatIsRight) {
  EXPECT_EQ(refused({"run", "x", "--jobs", "0"}), "--jobs needs a number from 1 to 1,024, not '0'");
  EXPECT_EQ(refused({"cost", "x", "--as-of", "2026-02-30"}), "--as-of needs a day such as 2026-07-20, not '2026-02-30'");
  EXPECT_EQ(refused({"compare", "x", "y", "--method", "rare"}), "--method accepts simulate, exact and auto, not 'rare'");
  EXPECT_EQ(refused({"sweep", "x", "--shard", "3/2"}), "--shard needs K/N, the K-th of N parts, such as 1/3, not '3/2'");
  EXPECT_TRUE(refused({"run", "x", "--out="}).starts_with("--out needs FILE: "));
}

}  // namespace arguments_test
}  // namespace nines::scenarios
