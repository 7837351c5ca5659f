#include "scenarios/reader/import/bpmn/bpmn_text.hpp"

#include <algorithm>

#include "models/base/characters.hpp"
#include "scenarios/reader/text/encoding.hpp"
#include "scenarios/reader/text/shortened.hpp"

namespace nines::scenarios::bpmn {
namespace {

constexpr std::string_view xml_blanks = " \t\r\n";

}  // namespace

std::string decoded(const std::string& bytes) {
  std::string text = as_utf8(bytes);
  return valid_utf8(text) == text ? text : from_windows_1252(text);
}

std::optional<std::string> why_no_xml(std::string_view text) {
  const std::size_t first = text.find_first_not_of(xml_blanks);
  if (first == std::string_view::npos) return "the file is empty";
  if (text.starts_with("PK\x03\x04")) return "this is a ZIP archive";
  if (text.starts_with("%PDF")) return "this is a PDF document";
  if (text.find('\0') != std::string_view::npos) return "this is a binary file";
  if (text[first] == '<') return std::nullopt;
  if (text[first] != '{' && text[first] != '[') return "this is not XML";
  return text.find("\"components\"") != std::string_view::npos ? "this is a form in JSON" : "this is JSON";
}

Lines::Lines(std::string_view text) {
  for (std::size_t at = text.find('\n'); at != std::string_view::npos; at = text.find('\n', at + 1))
    starts_.push_back(static_cast<std::ptrdiff_t>(at) + 1);
}

std::pair<int, int> Lines::at(std::ptrdiff_t offset) const {
  offset = std::max<std::ptrdiff_t>(offset, 0);
  const auto next = std::upper_bound(starts_.begin(), starts_.end(), offset);
  return {static_cast<int>(next - starts_.begin()), static_cast<int>(offset - *(next - 1)) + 1};
}

std::string single_spaced(std::string_view text) {
  std::string out;
  for (std::size_t at = text.find_first_not_of(xml_blanks); at != std::string_view::npos;) {
    const std::size_t end = text.find_first_of(xml_blanks, at);
    if (!out.empty()) out += ' ';
    out += text.substr(at, end - at);
    at = text.find_first_not_of(xml_blanks, end);
  }
  return out;
}

std::string displayed(std::string_view text) { return safe_line(shortened(text)); }

}  // namespace nines::scenarios::bpmn
