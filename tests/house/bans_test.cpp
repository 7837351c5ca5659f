#include "tests/house/bans.hpp"
#include "tests/support/source_path.hpp"

#include <gtest/gtest.h>

namespace nines::house {
namespace bans_test {

const Tree& ours() {
  static const Tree tree = read_tree(source_path(""));
  return tree;
}

// How many findings a file of this text brings when it is planted alone in a tree.
std::size_t found(const std::string& path, const std::string& text) { return ban_findings({{path, text}}).size(); }

TEST(Bans, TheTreeKeepsThem) {
  ASSERT_GT(ours().size(), 20u);
  EXPECT_EQ(listed(ban_findings(ours())), "");
}

TEST(Bans, NoCodeParsesASentence) {
  const std::string code = "bool f() { return metric.method.starts_with(a) || fault.what.find(b); }";
  EXPECT_EQ(found("analysis/report/a.cpp", code), 1u);
  EXPECT_EQ(found("analysis/export/stored_values.cpp", code), 0u);
  EXPECT_EQ(found("analysis/report/a.cpp", "bool f() { return metric.name.starts_with(a); }"), 0u);
}

TEST(Bans, NoCodeReadsARuleFromTheNameOfAProfile) {
  for (const char* test : {R"(cluster.profile.name.starts_with(family))", R"(needs.profile == "x")", R"(name.starts_with("zeebe-"))"}) {
    const std::string code = std::string("bool f() { return ") + test + "; }\n";
    EXPECT_EQ(found("sim/commands/advise/a.cpp", code), 1u) << test;
    EXPECT_EQ(found("scenarios/reader/catalog/older_profiles.cpp", code), 0u) << test;
  }
  EXPECT_EQ(found("sim/run/a.cpp", "bool f() { return entry.profile.name == name; }"), 0u);
}

// Others ask what they need to know: WriteRule, the controllers, or the product.
TEST(Bans, FewFilesOutsideItsFoldersAskForKafka) {
  Findings asking;
  for (const auto& [path, text] : ours()) {
    const bool is_own = path.find("/kafka/") != std::string::npos || path.find("/in_sync/") != std::string::npos;
    if (is_own || !is_source(path) || is_below(path, "tests") || is_below(path, "bench")) continue;
    for (const char* question : {".in_sync", "->in_sync", "(in_sync ", "in_sync ?", "_kafka_partitions("}) {
      const std::size_t at = text.find(question);
      if (at != std::string::npos && (asking.empty() || asking.back().path != path)) asking.push_back({path, line_at(text, at), question});
    }
  }
  EXPECT_FALSE(asking.empty());
  EXPECT_LE(asking.size(), 25U) << listed(asking);
}

TEST(Bans, CommandsDoNotDecideWhatAFaultDoes) {
  for (const char* test : {"up >= quorum::majority(all)", "mode.effect == wanted", "what != failure::Effect::stop"}) {
    const std::string code = std::string("bool f() { return ") + test + "; }\n";
    for (const char* folder : {"commands/explain", "commands/compare", "commands/report", "commands/advise"})
      EXPECT_EQ(found(std::string("sim/") + folder + "/a.cpp", code), 1U) << test;
    EXPECT_EQ(found("models/world/a.cpp", code), 0U) << test;
  }
}

TEST(Bans, CommandsNeitherSolveNorSimulate) {
  for (const char* call : {"analysis::model_of(w)", "analysis::QuorumSolver(m, 0)", "world::simulate(w, 1, 0)"}) {
    const std::string code = std::string("auto f() { return ") + call + "; }\n";
    for (const char* folder : {"commands/advise", "commands/explain", "commands/compare", "commands/report", "cli"})
      EXPECT_EQ(found(std::string("sim/") + folder + "/a.cpp", code), 1u);
    EXPECT_EQ(found("sim/run/a.cpp", code), 0u);
  }
}

TEST(Bans, AViolationPlantedInOurTreeIsFoundWithItsLine) {
  Tree tree = ours();
  std::erase_if(tree, [](const auto& file) { return !is_below(file.first, "models/world"); });
  ASSERT_GT(tree.size(), 20u);
  tree["models/world/planted.cpp"] = "namespace nines {\n\nauto now() { return std::chrono::system_clock::now(); }\n}\n";
  const Findings found = ban_findings(tree);
  ASSERT_EQ(found.size(), 1u) << listed(found);
  EXPECT_EQ(found[0].path, "models/world/planted.cpp");
  EXPECT_EQ(found[0].line, 3);
}

TEST(Bans, NoWallClockInDeterministicFolders) {
  EXPECT_EQ(found("models/base/a.cpp", "auto t = [] { return std::chrono::steady_clock::now(); };"), 1u + 1u) << "the clock, and a global";
  EXPECT_EQ(found("models/base/a.cpp", "long f() { return time(nullptr); }"), 1u);
  EXPECT_EQ(found("models/base/a.cpp", "long f() { return sample_time(0); }"), 0u);
  EXPECT_EQ(found("sim/run/a.cpp", "auto f() { return std::chrono::steady_clock::now(); }"), 0u);
}

TEST(Bans, NoUnkeyedRandomnessInDeterministicFolders) {
  EXPECT_EQ(found("models/raft/a.cpp", "int f() { return std::random_device{}(); }"), 1u);
  EXPECT_EQ(found("models/raft/a.cpp", "double f(G& g) { return std::normal_distribution<double>(0, 1)(g); }"), 1u);
  EXPECT_EQ(found("models/raft/a.cpp", "int f() { return rand(); }"), 1u);
  EXPECT_EQ(found("models/raft/a.cpp", "int f() { return operand(); }"), 0u);
}

TEST(Bans, NoThreadsInDeterministicFolders) {
  EXPECT_EQ(found("analysis/stats/a.cpp", "void f() { std::thread t; }"), 1u);
  EXPECT_EQ(found("analysis/stats/a.cpp", "void f() { std::mutex m; }"), 1u);
  EXPECT_EQ(found("analysis/stats/a.hpp", "#pragma once\nstruct A { std::atomic<int> n; };"), 1u);
  EXPECT_EQ(found("sim/run/a.cpp", "void f() { std::thread t; }"), 0u);
}

TEST(Bans, NoLogInDeterministicFolders) {
  EXPECT_EQ(found("models/world/a.cpp", "void f() { std::cerr << 1; }"), 1u);
  EXPECT_EQ(found("models/world/a.cpp", "void f() { printf(\"x\"); }"), 1u);
  EXPECT_EQ(found("models/world/a.cpp", "void f() { snprintf(b, 1, \"x\"); }"), 0u);
}

TEST(Bans, NoPointerIsAKey) {
  EXPECT_EQ(found("models/world/a.cpp", "void f() { std::map<const Node*, int> m; }"), 1u);
  EXPECT_EQ(found("models/world/a.cpp", "void f() { std::map<int, const Node*> m; }"), 0u);
}

TEST(Bans, NoGlobalsInDeterministicFolders) {
  EXPECT_EQ(found("models/base/a.cpp", "namespace nines {\nint counter = 0;\n}"), 1u);
  EXPECT_EQ(found("models/base/a.cpp", "namespace nines {\nstd::vector<int> counters;\n}"), 1u);
  EXPECT_EQ(found("models/base/a.cpp", "namespace {\nstd::map<int, double> cache{{1, 2.0}};\n}"), 1u);
  EXPECT_EQ(found("models/base/a.cpp", "int f() { static int calls = 0; return ++calls; }"), 1u);
  EXPECT_EQ(found("models/base/a.cpp", "std::size_t size = std::size_t{4} << 20;"), 1u);
  EXPECT_EQ(found("models/base/a.cpp", "int f() { static std::vector<int> seen{1, 2}; return seen[0]; }"), 1u);
  EXPECT_EQ(found("models/base/a.hpp", "#pragma once\nstruct A { inline static int count = 0; int member = 0; };"), 1u);
}

TEST(Bans, ConstantsFunctionsAndTypesAreNoGlobals) {
  EXPECT_EQ(
      found("models/base/a.cpp", "inline constexpr int limit = 3;\nconst std::vector<int> table = {1, 2};\nconst std::map<int, int> more{{1, 2}};"), 0u);
  EXPECT_EQ(
      found("models/base/a.cpp", "int f(int a);\ntemplate <class T> struct B { T b; };\nusing C = B<int>;\nenum class D : int { a, b };\nclass E;"), 0u);
  EXPECT_EQ(found("models/base/a.cpp", "int f() { static const int table[] = {1, 2}; int local = 0; return table[0] + local; }"), 0u);
  EXPECT_EQ(found("models/base/a.hpp",
                  "#pragma once\nstruct A { static A make(int a = 1); static constexpr int one = 1; };\nconstexpr auto x = [] { return 1; };"),
            0u);
  EXPECT_EQ(
      found(
          "models/base/a.cpp",
          "constexpr std::size_t size = std::size_t{4} << 20;\nconst auto f = [] { int local = 1; return local; };\nint g(int a = 1) { return a; }"),
      0u);
  EXPECT_EQ(
      found("models/base/a.cpp",
            "template <class T = int> struct F { T member = 0; };\nstruct G { int member{1}; } const g;\nvoid h() { if (int a = 1; a) { a = 2; } }"),
      0u);
  EXPECT_EQ(found("models/base/a.cpp", "A::A(int a) : b_(a), c_{a} {}\nbool A::operator==(const A&) const = default;"), 0u);
}

TEST(Bans, NoOrderOfAnUnorderedContainerLeaks) {
  EXPECT_EQ(found("models/world/a.cpp", "void f() { std::unordered_map<int, int> m; for (auto& [k, v] : m) use(k, v); }"), 1u);
  EXPECT_EQ(found("models/world/a.cpp", "void f() { std::unordered_set<int> m; g(m.begin()); }"), 1u);
  EXPECT_EQ(found("models/world/a.cpp", "void f() { std::unordered_map<int, int> m; use(m.at(1)); }"), 0u);
  const Tree pair = {{"models/world/a.hpp", "#pragma once\nstruct A { void f(); std::unordered_map<int, int> seen_; };"},
                     {"models/world/a.cpp", "void A::f() { for (const auto& s : seen_) use(s); }"}};
  EXPECT_EQ(ban_findings(pair).size(), 1u);
}

TEST(Bans, NoDispatchOnThePathOfEvents) {
  EXPECT_EQ(
      found("sim/engine/kernel/a.hpp", "#pragma once\nstruct A {\n  virtual void f();\n  std::function<void()> g;\n  std::shared_ptr<int> h;\n};"), 3u);
  EXPECT_EQ(found("models/world/a.hpp", "#pragma once\nstruct A { std::function<void()> g; };"), 0u);
}

TEST(Bans, NoAbsolutePathWhateverItsFoldersAreCalled) {
  const std::string root = "/";
  for (const char* before : {"", "see ", "x=", "(\"", " '", "`", "[a](", "PATH=$PATH:", "file://", "cat <", "${D:-", "a|"}) {
    for (const char* path : {"data/nines", "mnt/disk/a.yaml", "Volumes/Team/x", "build-7/.cache", "team/$USER", "team/*", "team/x"})
      EXPECT_EQ(found("scenarios/demo.sh", before + root + path), 1U) << before << root << path;
  }
  EXPECT_EQ(found("README.md", "see D:" + std::string("\\projects")), 1U);
  for (const char* text : {"/usr/bin/python3 >/dev/null", "GET /api/design", R"("$source"/tests/run.sh)", "/Downtime/.test(text)"})
    EXPECT_EQ(found("scenarios/demo.sh", text), 0U) << text;
  EXPECT_EQ(found("scenarios/reader/import/products/a.cpp", "// " + root + "vault/data"), 0U);
}

TEST(Bans, NoPathOfAMachineAnywhere) {
  const std::string root = "/";
  for (const char* path : {"home/somebody/nines", "tmp/x", "root/x", "Users/somebody"}) {
    EXPECT_GE(found("README.md", "see " + root + path), 1U) << path;
    EXPECT_EQ(found("tests/released/README.md", "// \"" + root + path), 1U) << path;
  }
  EXPECT_EQ(found("README.md", "a/home/b and https://example.org/home/b and build/tmp/c"), 0u);
  EXPECT_EQ(found("models/README.md", "see fac" + std::string("ts/raft.md")), 1u);
}

TEST(Bans, WhatIsOnlySaidIsNotDone) {
  EXPECT_EQ(found("models/base/a.cpp", "// Unlike std::mutex, rand() or system_clock.\nconst char* const text = \"std::thread\";"), 0u);
  EXPECT_EQ(found("models/base/a.cpp", "const int n = 1'000'000; /* std::thread */ const char c = '\"'; const auto r = R\"(std::mutex)\";"), 0u);
}

TEST(Bans, JoinComesFromItsOwnHeader) {
  EXPECT_EQ(found("scenarios/a.cpp", "#include <fmt/format.h>\nvoid f() { fmt::join(a, b); }"), 1u);
  EXPECT_EQ(found("scenarios/a.cpp", "#include <fmt/ranges.h>\nvoid f() { fmt::join(a, b); }"), 0u);
}

TEST(Bans, AHeaderIsReadOnce) { EXPECT_EQ(found("models/base/a.hpp", "struct A {};"), 1u); }

}  // namespace bans_test
}  // namespace nines::house
