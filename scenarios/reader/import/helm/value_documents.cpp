// Parses a file of values, which may have several documents or the titles of `helm get`.
#include <algorithm>
#include <string_view>
#include <utility>

#include "scenarios/reader/import/documents.hpp"
#include "scenarios/reader/import/helm/chart_values.hpp"
#include "scenarios/reader/import/helm/resources.hpp"
#include "scenarios/reader/text/encoding.hpp"

namespace nines::scenarios {
namespace {

constexpr std::size_t most_documents = 10'000;

struct YamlDocument {
  SourceFile file;
  int lines_before = 0;
};

// The YAML documents of a file, without empty ones.
std::vector<YamlDocument> documents_of(const SourceFile& file) {
  std::vector<YamlDocument> documents;
  std::string_view rest = file.text;
  std::string text;
  int line_number = 0, first_line = 0;
  bool has_content = false;
  const auto finish = [&] {
    if (has_content) documents.push_back({{file.name, text}, first_line});
    text.clear();
    first_line = line_number;
    has_content = false;
  };
  while (!rest.empty()) {
    const std::size_t end = std::min(rest.find('\n'), rest.size() - 1) + 1;
    const std::string_view line = rest.substr(0, end);
    rest.remove_prefix(end);
    const bool begins = line.starts_with("---") && (line.size() == 3 || std::string_view(" \t\r\n").find(line[3]) != std::string_view::npos);
    if (begins) finish();
    const std::size_t first = line.find_first_not_of(" \t\r\n", begins ? 3 : 0);
    if (first != std::string_view::npos && line[first] != '#' && !line.starts_with("...") && !line.starts_with('%')) has_content = true;
    text += line;
    ++line_number;
  }
  finish();
  return documents;
}

// `helm get` prints a title above the values. `helm get all` also prints other parts, which this function removes. The lines keep their numbers.
SourceFile without_titles(const SourceFile& file) {
  if (file.text.find("SUPPLIED VALUES:") == std::string::npos && file.text.find("COMPUTED VALUES:") == std::string::npos) return file;
  SourceFile out{file.name, {}};
  std::string_view rest = file.text;
  bool is_kept = true;
  std::size_t no_values = std::string::npos;  // Where `out` has the "{}" that stands for them.
  while (!rest.empty()) {
    const std::size_t end = std::min(rest.find('\n'), rest.size() - 1) + 1;
    std::string_view line = rest.substr(0, end);
    rest.remove_prefix(end);
    const std::string_view word = line.substr(0, line.find_last_not_of(" \r\n") + 1);
    if (word == "USER-SUPPLIED VALUES:" || word == "COMPUTED VALUES:") {
      out.text.assign(static_cast<std::size_t>(std::count(out.text.begin(), out.text.end(), '\n')), '\n');
      no_values = out.text.size();
      out.text += "{}\n";  // Replaced by the values below, if there are any.
      is_kept = true;
      continue;
    }
    if (word == "HOOKS:" || word == "MANIFEST:") is_kept = false;
    if (is_kept && !word.empty() && word != "null" && word != "{}") {
      if (no_values != std::string::npos) out.text.erase(std::exchange(no_values, std::string::npos), 2);
      out.text += line;
    } else {
      out.text += '\n';
    }
  }
  return out;
}

}  // namespace

Result<std::vector<Node>> read_value_documents(const SourceFile& source, AliasBudget* aliases) {
  const SourceFile file = without_titles({source.name, as_utf8(source.text)});
  const std::vector<YamlDocument> documents = documents_of(file);
  if (documents.size() > most_documents) return fail(Place{file.name, 0, 0}, "more than 10,000 YAML documents; a file of values has one");
  if (documents.size() > 1)
    if (auto counted = check_value_count(file.name, file.text); !counted) return fail(std::move(counted.error()));
  std::vector<Node> roots;
  Errors errors;
  for (const YamlDocument& document : documents) {
    auto root = read_values(document.file, aliases);
    if (root) {
      move_places(*root, document.lines_before, 0);
      roots.push_back(std::move(*root));
      continue;
    }
    for (Error& error : root.error()) {
      if (error.place.line > 0) error.place.line += document.lines_before;
      errors.push_back(error);
    }
    if (aliases->is_exceeded()) break;
  }
  if (!errors.empty()) return fail(std::move(errors));
  return roots;
}

}  // namespace nines::scenarios
