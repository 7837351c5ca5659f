#include "sim/cli/output_file.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <system_error>

#include <fmt/format.h>

#include "analysis/export/pending_file.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/own_output.hpp"

namespace nines::scenarios {
namespace {

using FileBytes = std::istreambuf_iterator<char>;

bool holds_text(const std::string& path, std::string_view text) {
  std::ifstream file(path, std::ios::binary);
  return file && std::equal(FileBytes(file), FileBytes(), text.begin(), text.end());
}

bool have_same_bytes(const std::string& one, const std::string& other) {
  std::ifstream first(one, std::ios::binary), second(other, std::ios::binary);
  return first && second && std::equal(FileBytes(first), FileBytes(), FileBytes(second), FileBytes());
}

// Returns the name of the copy. An earlier copy of the same bytes is enough. A hard link keeps the owner and
// the permissions, and needs no room.
Result<std::string> keep_copy(const std::string& file) {
  std::error_code error;
  std::string copy = file + ".bak";
  for (int next = 2; std::filesystem::exists(std::filesystem::symlink_status(copy, error)); ++next) {
    const bool is_plain_file = std::filesystem::is_regular_file(std::filesystem::symlink_status(copy, error));
    if (is_plain_file && have_same_bytes(file, copy)) return copy;
    copy = fmt::format("{}.{}.bak", file, next);
  }
  std::filesystem::create_hard_link(file, copy, error);
  if (error) std::filesystem::copy_file(file, copy, error);
  if (!error) return copy;
  return fail(Place{}, fmt::format("cannot back up {} as {}, so it is not replaced: {}", file, copy, error.message()));
}

Result<void> write_after_copy(const std::string& path, const std::string& text, std::string_view own_text) {
  auto file = analysis::PendingFile::open(path);
  if (!file) return fail(std::move(file.error()));
  return file->write(std::as_bytes(std::span(text))).and_then([&] { return keep_foreign_file(path, own_text); }).and_then([&] {
    return file->commit();
  });
}

}  // namespace

Result<void> keep_foreign_file(const std::string& path, std::string_view text) {
  std::error_code ignored;
  if (analysis::is_stream(path) || !std::filesystem::is_regular_file(path, ignored)) return {};
  if (holds_text(path, text) || is_own_output(path)) return {};
  const bool is_link = std::filesystem::is_symlink(path, ignored);
  const auto copy = keep_copy(is_link ? std::filesystem::canonical(path, ignored).string() : path);
  if (!copy) return fail(copy.error());
  // The user must learn where the file is, so --quiet does not hide this line.
  log_plain(fmt::format("nines: warning: {} was not written by nines, or has been edited since. The old file is kept as {}\n", path, *copy));
  return {};
}

Result<void> write_output(const std::string& path, const std::string& text) { return write_after_copy(path, text, text); }

Result<void> write_editable(const std::string& path, const std::string& text) { return write_after_copy(path, with_checksum(text), text); }

}  // namespace nines::scenarios
