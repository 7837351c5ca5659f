#include "scenarios/reader/text/files.hpp"

#include <algorithm>
#include <cerrno>
#include <system_error>
#include <utility>

#include <fcntl.h>
#include <unistd.h>

#include "models/base/hash.hpp"

namespace nines::scenarios {
namespace {

tl::unexpected<Errors> cannot_read(const std::string& name, int error) {
  return fail(Place{}, "cannot read " + name + ": " + (error == EISDIR ? "it is a directory" : std::generic_category().message(error)));
}

thread_local ReadWatch::See watching;

}  // namespace

ReadWatch::ReadWatch(See see) : earlier_(std::exchange(watching, std::move(see))) {}
ReadWatch::~ReadWatch() { watching = std::move(earlier_); }

Result<std::string> read_text(const std::string& path, std::size_t limit) {
  if (watching) watching(path);
  const bool standard = path == "-";
  const std::string name = standard ? "standard input" : path;
  const int descriptor = standard ? STDIN_FILENO : ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (descriptor < 0) return cannot_read(name, errno);
  std::string text;
  int error = 0;
  while (text.size() <= limit) {
    char buffer[1 << 16];
    const ssize_t got = ::read(descriptor, buffer, sizeof buffer);
    if (got < 0 && errno == EINTR) continue;
    if (got < 0) error = errno;
    if (got <= 0) break;
    text.append(buffer, static_cast<std::size_t>(got));
  }
  if (!standard) ::close(descriptor);
  if (error != 0) return cannot_read(name, error);
  if (text.size() > limit) text.resize(limit + 1);
  return text;
}

std::uint64_t hash_of(std::string_view text) {
  Hash hash;
  hash.add(text.size());
  for (std::size_t i = 0; i < text.size(); i += 8) {
    std::uint64_t word = 0;
    for (std::size_t k = i; k < std::min(text.size(), i + 8); ++k) word = word << 8 | static_cast<unsigned char>(text[k]);
    hash.add(word);
  }
  return hash.value();
}

}  // namespace nines::scenarios
