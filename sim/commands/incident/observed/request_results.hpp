// Decides which results in a log of requests are successes. One cell cannot show that: 0 is a success in
// gRPC, and a failed connection among the codes of HTTP.
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace nines::scenarios {

// One of the different texts in the column of the results.
struct RequestResult {
  std::string text;
  std::size_t early = 0;  // How many of the earliest requests have it. A drill begins with a healthy cluster.
};

// Whether a column with this name is empty after a success.
bool names_errors(const std::string& column);

// Whether each result is a success. If the user has `named` successes, only those count. Empty if the user
// must be asked, because the results are 0 and 1 and the log begins with 0.
std::optional<std::vector<bool>> successes_among(std::span<const RequestResult> results,
                                                 const std::string& column,
                                                 std::span<const std::string> named);

}  // namespace nines::scenarios
