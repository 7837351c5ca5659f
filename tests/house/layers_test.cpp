#include "tests/house/layers.hpp"
#include "tests/support/source_path.hpp"

#include <fstream>

#include <gtest/gtest.h>

namespace nines::house {
namespace layers_test {

const Tree& ours() {
  static const Tree tree = read_tree(source_path(""));
  return tree;
}

// What the rules say about a file with this text. They judge each file by itself.
Findings planted(const std::string& path, const std::string& text) { return layer_findings({{path, text}}); }

TEST(Layers, AnIncludePointsToTheSameFolderOrDownwards) {
  ASSERT_GT(ours().size(), 20u);
  EXPECT_EQ(listed(layer_findings(ours())), "");
}

TEST(Layers, AnUpwardIncludeIsFound) {
  const Findings found = planted("models/world/planted.cpp", "#include \"models/base/time.hpp\"\n#include \"sim/engine/kernel/loop.hpp\"\n");
  ASSERT_EQ(found.size(), 1u);
  EXPECT_EQ(found[0].path, "models/world/planted.cpp");
  EXPECT_EQ(found[0].line, 2);
  EXPECT_EQ(found[0].what, "includes upwards: sim/engine/kernel stands above models/world");
}

TEST(Layers, AnUpwardIncludeIsFoundOnDisk) {
  namespace fs = std::filesystem;
  const fs::path root = fs::path(testing::TempDir()) / "nines_planted_include";
  fs::remove_all(root);
  fs::create_directories(root / "models/base");
  fs::create_directories(root / "build/models/base");
  std::ofstream(root / "models/base/planted.hpp") << "#pragma once\n#include \"analysis/stats/interval.hpp\"\n";
  std::ofstream(root / "build/models/base/left_behind.hpp") << "#include \"analysis/stats/interval.hpp\"\n";
  const Findings found = layer_findings(read_tree(root));
  fs::remove_all(root);
  EXPECT_EQ(listed(found), "models/base/planted.hpp:2: includes upwards: analysis/stats stands above models/base\n");
}

TEST(Layers, FoldersOfOneRowDoNotSeeEachOther) {
  EXPECT_EQ(planted("models/raft/planted.cpp", "#include \"models/failure/mode.hpp\"\n").size(), 1u);
  EXPECT_EQ(planted("models/failure/planted.cpp", "#include \"models/raft/profile.hpp\"\n").size(), 1u);
  EXPECT_EQ(planted("models/world/planted.cpp", "#include \"models/raft/profile.hpp\"\n#include \"models/failure/mode.hpp\"\n").size(), 0u);
}

TEST(Layers, SomeSubfoldersAreLayersToo) {
  const auto findings = [](const std::string& from, const std::string& to) {
    return planted(from + "/planted.cpp", "#include \"" + to + "/a.hpp\"\n").size();
  };
  EXPECT_EQ(findings("sim/run/figures", "sim/run/bill"), 0U);
  EXPECT_EQ(findings("sim/run", "sim/run/figures"), 0U);
  EXPECT_EQ(findings("scenarios/reader/schema/resolve", "scenarios/reader/schema"), 0U);
  EXPECT_EQ(findings("sim/run/figures", "sim/run"), 1U);
  EXPECT_EQ(findings("sim/run/bill", "sim/run/source"), 1U);
  EXPECT_EQ(findings("scenarios/reader/logs", "scenarios/reader/schema"), 1U);
}

TEST(Layers, TheTopFoldersHaveOneOrder) {
  const std::vector<std::string> upwards = {"models/world", "analysis/stats", "scenarios/reader/text", "sim/engine/kernel"};
  for (std::size_t from = 0; from < upwards.size(); ++from)
    for (std::size_t to = 0; to < upwards.size(); ++to)
      EXPECT_EQ(planted(upwards[from] + "/planted.cpp", "#include \"" + upwards[to] + "/a.hpp\"\n").size(), to > from ? 1U : 0U) << from << to;
}

TEST(Layers, ScenariosHasNoCodeButItsReaderAndThePublicHeaders) {
  for (const char* path : {"scenarios/planted.cpp", "scenarios/catalog/planted.hpp", "scenarios/api/planted.cpp"})
    EXPECT_EQ(planted(path, "").size(), 1U) << path;
  EXPECT_EQ(planted("scenarios/api/planted.hpp", "").size(), 0U);
}

TEST(Layers, AnIncludeStartsAtTheRoot) {
  EXPECT_EQ(planted("models/raft/planted.cpp", "#include \"profile.hpp\"\n").size(), 1u);
  EXPECT_EQ(planted("models/raft/planted.cpp", "#include \"../failure/mode.hpp\"\n").size(), 1u);
}

TEST(Layers, NobodyIncludesATestOrABenchmark) {
  EXPECT_EQ(planted("sim/cli/planted.cpp", "#include \"tests/house/tree.hpp\"\n").size(), 1u);
  EXPECT_EQ(planted("sim/cli/planted.cpp", "#include \"bench/peers/heap.hpp\"\n").size(), 1u);
}

TEST(Layers, ANewFolderNeedsAPlaceInTheOrder) {
  EXPECT_EQ(planted("models/planted/new.cpp", "").size(), 1u);
  EXPECT_EQ(planted("models/planted.cpp", "").size(), 1u);
}

TEST(Layers, ALibraryShowsOnlyInItsLayer) {
  EXPECT_EQ(planted("sim/engine/kernel/planted.cpp", "#include <boost/graph/adjacency_list.hpp>\n").size(), 1u);
  EXPECT_EQ(planted("models/topology/planted.cpp", "#include <boost/graph/adjacency_list.hpp>\n").size(), 0u);
  EXPECT_EQ(planted("analysis/stats/planted.cpp", "#include <yaml-cpp/yaml.h>\n").size(), 1u);
  EXPECT_EQ(planted("models/world/planted.cpp", "#include <Eigen/Dense>\n").size(), 1u);
  EXPECT_EQ(planted("sim/run/planted.cpp", "#include <unistd.h>\n#include <sys/stat.h>\n").size(), 0u);
  EXPECT_EQ(planted("sim/run/planted.cpp", "#include <curl/curl.h>\n#include <boost/filesystem.hpp>\n").size(), 2u);
  EXPECT_EQ(planted("models/world/planted.cpp", "#include <unistd.h>\n").size(), 1u);
  EXPECT_EQ(planted("sim/engine/cluster/planted.cpp", "#include <thread>\n#include <unistd.h>\n#include <spdlog/spdlog.h>\n").size(), 3u);
  EXPECT_EQ(planted("analysis/stats/planted.cpp", "#include <thread>\n#include <random>\n#include <iostream>\n").size(), 3u);
}

TEST(Layers, AHeaderOfOursIncludesNoHeavyHeader) {
  EXPECT_EQ(planted("scenarios/reader/schema/planted.hpp", "#include <yaml-cpp/yaml.h>\n").size(), 1u);
  EXPECT_EQ(planted("scenarios/reader/schema/planted.cpp", "#include <yaml-cpp/yaml.h>\n").size(), 0u);
  EXPECT_EQ(planted("models/base/planted.hpp", "#include <tl/expected.hpp>\n").size(), 1u);
}

TEST(Layers, ACommentedIncludeIsNoInclude) {
  EXPECT_EQ(planted("models/base/planted.cpp", "// #include \"models/raft/profile.hpp\"\n/*\n#include \"models/raft/profile.hpp\"\n*/\n").size(), 0u);
}

}  // namespace layers_test
}  // namespace nines::house
