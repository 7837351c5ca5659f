// Reads text files. Every read has a limit.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

#include "models/base/result.hpp"

namespace nines::scenarios {

// Reads a file, or standard input if the path is "-". A text that is longer than `limit` is cut to `limit` + 1 bytes, as a sign for the caller.
Result<std::string> read_text(const std::string& path, std::size_t limit);

// While it exists, read_text() on this thread first passes each path to `see`, which may throw.
class ReadWatch {
 public:
  using See = std::function<void(const std::string& path)>;
  explicit ReadWatch(See see);
  ReadWatch(const ReadWatch&) = delete;
  ReadWatch& operator=(const ReadWatch&) = delete;
  ~ReadWatch();

 private:
  See earlier_;
};

// The hash by which results and journals identify the text of a file.
std::uint64_t hash_of(std::string_view text);

}  // namespace nines::scenarios
