// The text of a BPMN file: its encoding, its lines, and the form in which messages show parts of it.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace nines::scenarios::bpmn {

// Converts a file to UTF-8. Editors change the encoding and keep the XML declaration, so the bytes decide: a text that is neither UTF-16 nor valid
// UTF-8 is read as Windows-1252, which includes Latin-1.
std::string decoded(const std::string& bytes);

// Says what the text is, unless it begins like XML.
std::optional<std::string> why_no_xml(std::string_view text);

class Lines {
 public:
  explicit Lines(std::string_view text);
  std::pair<int, int> at(std::ptrdiff_t offset) const;  // The line and the column of a byte, both from 1.

 private:
  std::vector<std::ptrdiff_t> starts_{0};
};

// A name with single blanks between its words. Modelers store the line breaks of a label in the name.
std::string single_spaced(std::string_view text);

// A user's text as messages show it: short and without control codes.
std::string displayed(std::string_view text);

}  // namespace nines::scenarios::bpmn
