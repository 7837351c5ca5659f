#include "scenarios/reader/text/encoding.hpp"

#include <cerrno>
#include <cstdint>
#include <system_error>
#include <utility>

#include <iconv.h>

#include <boost/algorithm/string/erase.hpp>

namespace nines::scenarios {
namespace {

// `unit` is the number of bytes of a code unit. One that has no character becomes U+FFFD, and half of one at the end is dropped.
std::string converted(std::string text, const char* encoding, std::size_t unit) {
  iconv_t converter = iconv_open("UTF-8", encoding);
  if (reinterpret_cast<std::intptr_t>(converter) == -1) throw std::system_error(errno, std::generic_category(), encoding);
  constexpr std::string_view replacement = "\uFFFD";
  std::string out(text.size() * replacement.size(), '\0');
  char *from = text.data(), *to = out.data();
  std::size_t left = text.size(), room = out.size();
  while (iconv(converter, &from, &left, &to, &room) == static_cast<std::size_t>(-1) && errno == EILSEQ) {
    to += replacement.copy(to, room);
    room -= replacement.size();
    from += unit;
    left -= unit;
  }
  iconv_close(converter);
  out.resize(out.size() - room);
  return out;
}

}  // namespace

std::string as_utf8(std::string text) {
  if (text.starts_with("\xFF\xFE") || text.starts_with("\xFE\xFF")) {
    text = converted(text, text.starts_with('\xFF') ? "UTF-16LE" : "UTF-16BE", 2);
    boost::algorithm::erase_all(text, utf8_mark);  // Each file that was appended has its own mark.
  }
  if (text.starts_with(utf8_mark)) text.erase(0, utf8_mark.size());
  return text;
}

std::string from_windows_1252(std::string text) { return converted(std::move(text), "CP1252", 1); }

}  // namespace nines::scenarios
