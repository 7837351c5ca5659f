#include "sim/cli/private_folders.hpp"

#include <filesystem>

#include <gtest/gtest.h>

namespace nines::scenarios::private_folders_test {

std::string outside(const std::string& path) { return "/opt/ada/" + path; }

TEST(PrivateFolders, APathInsideTheProjectBecomesRelative) {
  const std::string path = (std::filesystem::current_path() / "clusters/mine.yaml").string();
  EXPECT_EQ(without_private_folders("nines run " + path, {path}), "nines run clusters/mine.yaml");
}

TEST(PrivateFolders, APathOutsideKeepsOnlyWhatTellsItFromTheOthers) {
  const std::string one = outside("main/k8s/values.yaml"), two = outside("branch/k8s/values.yaml"), three = outside("other/mine.yaml");
  EXPECT_EQ(without_private_folders(one + ' ' + two + ' ' + three + ":7", {one, two, three}),
            "main/k8s/values.yaml branch/k8s/values.yaml mine.yaml:7");
}

TEST(PrivateFolders, FilesOfANamedFolderKeepTheirPlaceInIt) {
  const std::string file = outside("fleet/eu/mine.yaml");
  EXPECT_EQ(without_private_folders(file, {outside("fleet/"), file}), "fleet/eu/mine.yaml");
}

TEST(PrivateFolders, OtherTextsStay) {
  const std::string text = "https://example.org" + outside("x") + " 100/s ../near.yaml a/mine.yaml";
  EXPECT_EQ(without_private_folders(text, {outside("mine.yaml"), "../near.yaml", "a/mine.yaml", "", "-"}), text);
}

}  // namespace nines::scenarios::private_folders_test
