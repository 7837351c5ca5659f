// A step of the build: `nines_pack_catalogs OUT FILE...` parses YAML files and writes the code of packed_catalogs() to OUT.
#include <exception>
#include <fstream>
#include <iostream>
#include <iterator>
#include <span>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "scenarios/reader/text/files.hpp"
#include "scenarios/reader/text/packed.hpp"
#include "scenarios/reader/text/render.hpp"

namespace nines::scenarios {
namespace {

std::string literal_of(const std::string& bytes) {
  std::string literal = "\"";
  for (const char byte : bytes) fmt::format_to(std::back_inserter(literal), "\\{:03o}", static_cast<unsigned char>(byte));
  return literal + "\"sv";
}

bool write_code(const std::string& path, std::span<const std::string> files) {
  std::string entries;
  for (const std::string& file : files) {
    const Result<std::string> text = read_text(file, Limits{}.bytes);
    const Result<Node> root = text.and_then([&](const std::string& yaml) { return parse_yaml(yaml, file); });
    if (!root) {
      std::cerr << render(root.error(), text.value_or(""));
      return false;
    }
    entries += fmt::format("    {{{}, {}}},\n", literal_of(file), literal_of(packed(*root)));
  }
  std::ofstream out(path);
  out << "// Written by scenarios/reader/text/main.cpp.\n#include \"scenarios/reader/schema/packed_catalogs.hpp\"\n\n"
      << "const std::vector<nines::scenarios::Resource>& nines::scenarios::packed_catalogs() {\n"
      << "  using namespace std::string_view_literals;\n  static const std::vector<Resource> all = {\n"
      << entries << "  };\n  return all;\n}\n";
  out.close();
  if (!out) std::cerr << path << " cannot be written\n";
  return static_cast<bool>(out);
}

}  // namespace
}  // namespace nines::scenarios

int main(int argc, char** argv) try {
  const std::vector<std::string> words(argv, std::next(argv, argc));
  return words.size() > 1 && nines::scenarios::write_code(words[1], std::span(words).subspan(2)) ? 0 : 1;
} catch (const std::exception& error) {
  std::cerr << error.what() << '\n';
  return 1;
}
