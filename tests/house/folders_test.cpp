// Where things lie: nothing strays on the top level, every folder says what it is for, a test stands where its subject stands.
#include <algorithm>
#include <map>
#include <set>

#include <gtest/gtest.h>

#include "tests/house/tree.hpp"
#include "tests/support/source_path.hpp"

namespace nines::house {
namespace folders_test {

const std::set<std::string> folders = {"sim", "models", "scenarios", "analysis", "bench", "tests"};
const std::set<std::string> files = {"CMakeLists.txt", "CMakePresets.json", "README.md", "CHANGELOG.md", "LICENSE"};

Findings stray(const Tree& tree) {
  Findings findings;
  for (const auto& [path, text] : tree) {
    const std::size_t slash = path.find('/');
    const std::string top = path.substr(0, slash);
    if (top.starts_with(".")) continue;
    if (!(slash == std::string::npos ? files : folders).contains(top)) findings.push_back({path, 1, "does not belong on the top level"});
  }
  return findings;
}

// Folders of the first and second level; the mirror of the tree below tests/ is explained once, in tests/README.md.
Findings without_readme(const Tree& tree) {
  std::set<std::string> wanted;
  for (const auto& [path, text] : tree) {
    if (path.starts_with(".")) continue;
    const std::size_t first = path.find('/');
    if (first == std::string::npos) continue;
    wanted.insert(path.substr(0, first));
    const std::size_t second = path.find('/', first + 1);
    if (second == std::string::npos) continue;
    const std::string folder = path.substr(0, second);
    if (!(is_below(folder, "tests") && folders.contains(folder.substr(6)))) wanted.insert(folder);
  }
  Findings findings;
  for (const std::string& folder : wanted) {
    if (!tree.contains(folder + "/README.md")) findings.push_back({folder, 0, "a folder without README.md"});
  }
  return findings;
}

// tests/models/raft/*_test.cpp speaks of models/raft, so that folder exists.
Findings without_subject(const Tree& tree) {
  std::set<std::string> layers;
  for (const auto& [path, text] : tree) {
    for (std::size_t slash = path.find('/'); slash != std::string::npos; slash = path.find('/', slash + 1)) layers.insert(path.substr(0, slash));
  }
  Findings findings;
  for (const auto& [path, text] : tree) {
    if (!is_below(path, "tests") || !path.ends_with("_test.cpp")) continue;
    const std::string mirrored = path.substr(6);
    if (!folders.contains(mirrored.substr(0, mirrored.find('/')))) continue;
    const std::string subject = mirrored.substr(0, mirrored.rfind('/'));
    if (!layers.contains(subject)) findings.push_back({path, 1, "tests a folder that does not exist: " + subject});
  }
  return findings;
}

Findings crowded(const Tree& tree) {
  constexpr int most_files = 55;
  std::map<std::string, int> files_in;
  for (const auto& [path, text] : tree)
    if (is_source(path) && !is_below(path, "tests") && !is_below(path, "bench")) files_in[path.substr(0, path.rfind('/'))] = 0;
  for (const auto& [path, text] : tree)
    if (const auto folder = files_in.find(path.substr(0, path.rfind('/'))); folder != files_in.end()) ++folder->second;
  Findings findings;
  for (const auto& [folder, count] : files_in)
    if (count > most_files) findings.push_back({folder, 0, std::to_string(count) + " files: split the folder by subject"});
  return findings;
}

const Tree& ours() {
  static const Tree tree = read_tree(source_path(""));
  return tree;
}

TEST(Folders, TheTopLevelHoldsNothingElse) {
  EXPECT_EQ(listed(stray(ours())), "");
  Tree tree = ours();
  tree["planted.txt"] = "";
  tree["planted/a.cpp"] = "";
  tree[".planted"] = "";
  EXPECT_EQ(stray(tree).size(), stray(ours()).size() + 2);
}

TEST(Folders, EveryFolderSaysWhatItIsFor) {
  EXPECT_EQ(listed(without_readme(ours())), "");
  Tree tree = ours();
  tree["models/planted/a.cpp"] = "";
  EXPECT_EQ(without_readme(tree).size(), without_readme(ours()).size() + 1);
}

TEST(Folders, NoFolderOfProductCodeIsCrowded) {
  EXPECT_EQ(listed(crowded(ours())), "");
  Tree tree;
  for (int file = 0; file < 56; ++file) tree["models/planted/" + std::to_string(file) + ".cpp"] = "";
  EXPECT_EQ(crowded(tree).size(), 1U);
}

TEST(Folders, ATestStandsWhereItsSubjectStands) {
  EXPECT_EQ(listed(without_subject(ours())), "");
  Tree tree = ours();
  tree["tests/models/planted/a_test.cpp"] = "";
  EXPECT_EQ(without_subject(tree).size(), without_subject(ours()).size() + 1);
}

}  // namespace folders_test
}  // namespace nines::house
