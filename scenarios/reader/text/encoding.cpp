#include "scenarios/reader/text/encoding.hpp"

#include <optional>

namespace nines::scenarios {
namespace {

enum class ByteOrder { little, big };

// Without a byte order mark, ASCII text shows the order: one byte of each of the first two characters is 0.
std::optional<ByteOrder> utf16_order(std::string_view text) {
  if (text.starts_with("\xFF\xFE")) return ByteOrder::little;
  if (text.starts_with("\xFE\xFF")) return ByteOrder::big;
  if (text.size() < 4 || text.size() % 2 != 0) return std::nullopt;
  if (text[0] != 0 && text[1] == 0 && text[2] != 0 && text[3] == 0) return ByteOrder::little;
  if (text[0] == 0 && text[1] != 0 && text[2] == 0 && text[3] != 0) return ByteOrder::big;
  return std::nullopt;
}

void append(std::string& out, char32_t code) {
  const auto add = [&](char32_t byte) { out += static_cast<char>(static_cast<unsigned char>(byte)); };
  if (code < 0x80) return add(code);
  if (code < 0x800) {
    add(0xC0 | code >> 6);
  } else if (code < 0x10000) {
    add(0xE0 | code >> 12);
    add(0x80 | (code >> 6 & 0x3F));
  } else {
    add(0xF0 | code >> 18);
    add(0x80 | (code >> 12 & 0x3F));
    add(0x80 | (code >> 6 & 0x3F));
  }
  add(0x80 | (code & 0x3F));
}

}  // namespace

std::string as_utf8(std::string text) {
  if (text.starts_with(utf8_mark)) text.erase(0, utf8_mark.size());
  const auto order = utf16_order(text);
  if (!order) return text;
  std::string out;
  char32_t high = 0;
  for (std::size_t at = 0; at + 1 < text.size(); at += 2) {
    const char32_t first = static_cast<unsigned char>(text[at]), second = static_cast<unsigned char>(text[at + 1]);
    const char32_t unit = *order == ByteOrder::little ? second << 8 | first : first << 8 | second;
    if (unit == 0xFEFF) continue;
    if (unit >= 0xD800 && unit < 0xDC00) {
      high = unit;
    } else if (unit >= 0xDC00 && unit < 0xE000) {
      append(out, high == 0 ? U'\uFFFD' : 0x10000 + ((high - 0xD800) << 10) + (unit - 0xDC00));
      high = 0;
    } else {
      append(out, unit);
    }
  }
  return out;
}

}  // namespace nines::scenarios
