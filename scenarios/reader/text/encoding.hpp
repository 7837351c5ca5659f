// The encoding of files that users save.
#pragma once

#include <string>
#include <string_view>

namespace nines::scenarios {

inline constexpr std::string_view utf8_mark = "\xEF\xBB\xBF";  // Some editors begin a file with it.

// Converts UTF-16 with a byte order mark, which `>` of Windows PowerShell and Excel's "Unicode text" write, and removes the mark of UTF-8.
std::string as_utf8(std::string text);
std::string from_windows_1252(std::string text);

}  // namespace nines::scenarios
