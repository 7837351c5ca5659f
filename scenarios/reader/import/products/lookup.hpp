// Finds a setting of a product other than Camunda in the command, the variables and the files of a program. It parses only Java's properties. A
// setting is named in lower case, with '_' for '-' and '.'.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/reader/import/kubernetes/programs.hpp"

namespace nines::scenarios {

struct ProductValue {
  std::string name, text;  // The name as the user wrote it.
  Place place;
  int line = 0;  // Within the text at `place`; 0 if that text is one line.
};

// The value that takes effect, if it is one word or a property. Flags override variables, and variables override files.
std::optional<ProductValue> find_value(const SeenProgram& program, std::string_view setting);
std::optional<ProductValue> find_own_value(const SeenProgram& program, std::string_view setting);  // Even if SeenProgram::decider overrules it.

// The text of every value of a setting that may be repeated, or that is a list or a block. Scripts count too. A variable from a Secret is "$".
// These texts may hold credentials: never show them.
std::vector<std::string> whole_values(const SeenProgram& program, std::string_view setting);
std::vector<std::string> whole_values_in(std::string_view text, std::string_view setting);
// The last value of a setting inside of such blocks. Absent if `block` is empty.
std::optional<std::string> value_in_block(const SeenProgram& program, std::string_view block, std::string_view setting);

// The label of a block such as `seal "awskms" {` in HCL, or `"seal": {"awskms": {` in JSON. Comments do not count.
std::optional<ProductValue> label_of_block(const SeenProgram& program, std::string_view block);

// The product whose servers alone have one of the program's settings. It is not known if there is none.
Software software_configured_in(SeenProgram program);

bool has_word(const SeenProgram& program, std::string_view word);  // A word of its command begins with this text.

Place place_in_file(const ProductValue& value, std::span<const SourceFile> files);

}  // namespace nines::scenarios
