// The glossary that `nines help terms` prints: one line for each term.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace nines::scenarios {

struct Term {
  const char* name;
  const char* meaning;  // Empty if `name` is the title of a section.
};
std::span<const Term> terms();

std::string terms_text();
std::optional<std::string> term_text(std::string_view name);  // Ignores upper and lower case.

}  // namespace nines::scenarios
