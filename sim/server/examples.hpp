// The scenarios of the library as the page lists them: in groups, and with titles.
#pragma once

#include <string>
#include <vector>

namespace nines::scenarios::serve {

struct LibraryExample {
  std::string group, name, title, question;
};

// In the order of the list. A scenario without a title comes last, under its name.
std::vector<LibraryExample> library_examples();

std::string library_name_of(const std::string& text);  // Empty if no scenario of the library has this text.

}  // namespace nines::scenarios::serve
