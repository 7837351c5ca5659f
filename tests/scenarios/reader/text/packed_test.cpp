#include "scenarios/reader/text/packed.hpp"

#include <algorithm>

#include <gtest/gtest.h>

#include "scenarios/reader/schema/packed_catalogs.hpp"

namespace nines::scenarios {
namespace packed_test {

bool is_same(const Place& a, const Place& b) { return a.file == b.file && a.line == b.line && a.column == b.column; }

bool is_same(const Node& a, const Node& b) {
  if (a.kind != b.kind || a.quoted != b.quoted || a.text != b.text || !is_same(a.place, b.place)) return false;
  if (a.items.size() != b.items.size() || a.entries.size() != b.entries.size()) return false;
  for (std::size_t i = 0; i < a.items.size(); ++i)
    if (!is_same(a.items[i], b.items[i])) return false;
  for (std::size_t i = 0; i < a.entries.size(); ++i)
    if (a.entries[i].key != b.entries[i].key || !is_same(a.entries[i].place, b.entries[i].place) || !is_same(a.entries[i].value, b.entries[i].value))
      return false;
  return true;
}

TEST(PackedYaml, KeepsEveryValueAndPlace) {
  const Node root = parse_yaml("a: [1, '2', {b: \"\\0\\u00e4\"}, []]\nnothing:\na: |\n  twice\n", "x.yaml").value();
  EXPECT_TRUE(is_same(unpacked(packed(root), "x.yaml"), root));
  EXPECT_FALSE(is_same(unpacked(packed(root), "y.yaml"), root));
}

TEST(PackedYaml, OfTheBuildIsWhatTheCataloguesSay) {
  std::vector<SourceFile> files = embedded_files("catalog");
  std::erase_if(files, [](const SourceFile& file) { return !file.name.ends_with(".yaml"); });
  ASSERT_EQ(packed_catalogs().size(), files.size());
  for (const Resource& catalog : packed_catalogs()) {
    const auto file = std::find_if(files.begin(), files.end(), [&](const SourceFile& one) { return one.name == catalog.path; });
    ASSERT_NE(file, files.end()) << catalog.path;
    EXPECT_TRUE(is_same(unpacked(catalog.text, file->name), parse_yaml(file->text, file->name).value())) << catalog.path;
  }
}

}  // namespace packed_test
}  // namespace nines::scenarios
