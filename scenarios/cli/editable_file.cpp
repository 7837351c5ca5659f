#include "scenarios/cli/editable_file.hpp"

#include <filesystem>
#include <string_view>

#include <fmt/format.h>

#include "analysis/export/pending_file.hpp"
#include "scenarios/cli/log.hpp"
#include "scenarios/text/file_digest.hpp"
#include "scenarios/text/files.hpp"

namespace nines::scenarios {
namespace {

constexpr std::string_view checksum_comment = "# With this checksum, nines notices edits and keeps a copy before it replaces the file: ";

std::string with_checksum(const std::string& text) { return fmt::format("{}{}{:.16}\n", text, checksum_comment, file_digest(text)); }

// Whether replacing the file by `text` would lose anything that nines did not write.
bool holds_users_work(const std::filesystem::path& file, const std::string& text) {
  constexpr std::size_t most_bytes = std::size_t{16} << 20;
  std::error_code ignored;
  if (!std::filesystem::is_regular_file(file, ignored)) return false;
  const ReadWatch no_input({});  // The guard of the outputs must not take this file for an input.
  const auto old = read_text(file.string(), most_bytes);
  if (!old || old->size() > most_bytes) return true;
  return !old->empty() && *old != text && file_digest(*old) != file_digest(with_checksum(old->substr(0, old->rfind(checksum_comment))));
}

// Gives the file a second name, and returns it. A hard link keeps owner and permissions, and needs no room.
Result<std::string> keep_copy(const std::filesystem::path& file, const std::string& name) {
  std::error_code error;
  std::string copy = name + ".bak";
  for (int next = 2; std::filesystem::exists(std::filesystem::symlink_status(copy, error)); ++next) copy = fmt::format("{}.{}.bak", name, next);
  std::filesystem::create_hard_link(file, copy, error);
  if (error) std::filesystem::copy_file(file, copy, error);
  if (error) return fail(Place{}, fmt::format("cannot back up {} as {}, so it is not replaced: {}", name, copy, error.message()));
  return copy;
}

}  // namespace

Result<void> write_editable(const std::string& path, const std::string& text) {
  auto file = analysis::PendingFile::open(path);
  if (!file) return fail(std::move(file.error()));
  const std::string whole = with_checksum(text.ends_with('\n') ? text : text + '\n');
  if (auto written = file->write(std::as_bytes(std::span(whole))); !written) return written;
  std::error_code ignored;
  if (const auto real = std::filesystem::canonical(path, ignored); holds_users_work(real, text)) {
    const auto copy = keep_copy(real, std::filesystem::is_symlink(path, ignored) ? real.string() : path);
    if (!copy) return fail(copy.error());
    log_warning(fmt::format("{} was not written by nines, or has been edited since. The old file is kept as {}", path, *copy));
  }
  return file->commit();
}

}  // namespace nines::scenarios
