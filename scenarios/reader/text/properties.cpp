#include "scenarios/reader/text/properties.hpp"

#include <algorithm>
#include <charconv>
#include <optional>
#include <utility>

#include "models/base/characters.hpp"

namespace nines::scenarios {
namespace {

constexpr std::string_view blanks = " \t\f";

std::string_view without_leading_blanks(std::string_view text) { return text.substr(std::min(text.find_first_not_of(blanks), text.size())); }

// Removes the first line from `text`. It ends with a line feed, a carriage return, or both.
std::string_view take_line(std::string_view& text) {
  const std::string_view line = text.substr(0, text.find_first_of("\r\n"));
  text.remove_prefix(line.size());
  text.remove_prefix(text.starts_with("\r\n") ? 2 : std::min<std::size_t>(1, text.size()));
  return line;
}

bool is_continued(std::string_view line) { return (line.size() - (line.find_last_not_of('\\') + 1)) % 2 == 1; }

// Nothing if a \u lacks its four digits.
std::optional<std::string> unescaped(std::string_view text) {
  std::string plain;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] != '\\' || at + 1 == text.size()) {
      plain += text[at];
    } else if (const char letter = text[++at]; letter != 'u') {
      const std::size_t known = std::string_view("tnrf").find(letter);
      plain += known == std::string_view::npos ? letter : "\t\n\r\f"[known];
    } else {
      const std::string_view digits = text.substr(at + 1, 4);
      unsigned code = 0;
      const char* end = std::from_chars(digits.data(), digits.data() + digits.size(), code, 16).ptr;
      if (end - digits.data() != 4) return std::nullopt;
      plain += utf8_of(code);
      at += 4;
    }
  }
  return plain;
}

// The key ends at the first blank, '=' or ':' that is not escaped. One of the two signs may follow blanks.
std::pair<std::string_view, std::string_view> key_and_value(std::string_view entry) {
  std::size_t end = 0;
  while (end < entry.size() && std::string_view(" \t\f=:").find(entry[end]) == std::string_view::npos) end += entry[end] == '\\' ? 2U : 1U;
  end = std::min(end, entry.size());
  std::string_view value = without_leading_blanks(entry.substr(end));
  if (value.starts_with('=') || value.starts_with(':')) value = without_leading_blanks(value.substr(1));
  return {entry.substr(0, end), value};
}

}  // namespace

Result<std::vector<Property>> read_properties(std::string_view text, const std::string& file) {
  const bool ends_with_pair = text.ends_with("\r\n");
  std::vector<Property> all;
  Property next;
  std::string entry;  // The lines of the next entry so far, joined.
  for (int number = 1; !text.empty(); ++number) {
    const std::string_view whole = take_line(text), line = without_leading_blanks(whole);
    if (entry.empty()) {
      if (line.empty() || line.starts_with('#') || line.starts_with('!')) continue;
      next.line = number;
      next.indentation = static_cast<int>(whole.size() - line.size());
    }
    entry += line;
    if (is_continued(line)) {
      entry.pop_back();
      // Java makes an empty entry of a lone backslash at the end, unless CR and LF follow it.
      if (!text.empty() || (entry.empty() && ends_with_pair)) continue;
    }
    const auto [key, value] = key_and_value(entry);
    auto plain_key = unescaped(key), plain_value = unescaped(value);
    if (!plain_key || !plain_value)
      return fail(Place{file, next.line, 1}, R"(Java refuses this file, because \u needs four hexadecimal digits. Write \\ for a backslash)");
    all.push_back({std::move(*plain_key), std::move(*plain_value), next.line, next.indentation, key.size() == entry.size()});
    entry.clear();
  }
  return all;
}

}  // namespace nines::scenarios
