#include "analysis/export/file_checksum.hpp"

#include <algorithm>
#include <fstream>
#include <span>
#include <string_view>

#include "analysis/stats/provenance.hpp"
#include "models/base/bytes.hpp"
#include "models/base/hash.hpp"

namespace nines::analysis {
namespace {

// The last bytes of a file: this text and 16 hexadecimal digits.
constexpr std::string_view magic = "\nnines hash ";
constexpr std::size_t digits = 16;
constexpr std::size_t piece_bytes = std::size_t{1} << 20;

// All pieces but the last have a length that is a multiple of 8.
void add(Hash& hash, std::string_view piece) {
  ByteReader words(piece);
  for (std::size_t at = 0; at + 8 <= piece.size(); at += 8) hash.add(words.word());
  for (const char byte : piece.substr(piece.size() - piece.size() % 8)) hash.add(static_cast<std::uint64_t>(static_cast<unsigned char>(byte)));
}

std::string end_of(const Hash& hash) { return std::string(magic) + hexadecimal(hash.value()); }

}  // namespace

void add_checksum(ForgivingFile& file) {
  const std::uint64_t size = file.size();
  std::string piece(piece_bytes, '\0');
  Hash hash;
  for (std::uint64_t at = 0; at < size; at += piece.size()) {
    piece.resize(static_cast<std::size_t>(std::min<std::uint64_t>(piece_bytes, size - at)));
    file.read(at, std::as_writable_bytes(std::span(piece)));
    add(hash, piece);
  }
  const std::string end = end_of(hash);
  file.write(size, std::as_bytes(std::span(end)));
}

Checksum checksum_of(const std::string& path) {
  std::ifstream file(path, std::ios::binary | std::ios::ate);
  const std::streamoff size = file ? static_cast<std::streamoff>(file.tellg()) : 0;
  std::string end(magic.size() + digits, ' ');
  const std::streamoff content = size - static_cast<std::streamoff>(end.size());
  if (content < 0 || !file.seekg(content) || !file.read(end.data(), static_cast<std::streamsize>(end.size())) || !end.starts_with(magic))
    return Checksum::missing;
  file.seekg(0);
  std::string piece(piece_bytes, '\0');
  Hash hash;
  for (std::streamoff left = content; left > 0; left -= static_cast<std::streamoff>(piece.size())) {
    piece.resize(static_cast<std::size_t>(std::min<std::streamoff>(static_cast<std::streamoff>(piece_bytes), left)));
    if (!file.read(piece.data(), static_cast<std::streamsize>(piece.size()))) return Checksum::wrong;
    add(hash, piece);
  }
  return end == end_of(hash) ? Checksum::right : Checksum::wrong;
}

}  // namespace nines::analysis
