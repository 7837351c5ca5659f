// Introductions and examples of the sections of the page of the file format. The tables below them come from the field tables.
#pragma once

#include <string_view>

namespace nines::scenarios {

// The introduction of a section, in Markdown. `section` is a title such as "cluster.load", "" for the top of the page, or "file" for sweeps and
// incidents in files of their own.
std::string_view introduction(std::string_view section);

}  // namespace nines::scenarios
