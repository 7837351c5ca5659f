#include "sim/commands/incident/observed/request_results.hpp"

#include <algorithm>
#include <initializer_list>
#include <string_view>

#include "scenarios/reader/logs/log_cells.hpp"
#include "scenarios/reader/logs/log_columns.hpp"
#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios {
namespace {

bool is_result_among(const std::string& text, std::initializer_list<std::string_view> words) {
  return std::ranges::find(words, hyphenated(text)) != words.end();
}

// The number in "200", "200.0", "200 OK", "HTTP/1.1 200 OK" or "OK (200)". Empty for other texts, such as
// "timeout after 300 ms" and "200 ms passed".
std::optional<double> code_in_result(const std::string& text) {
  std::vector<std::string> words = cell_parts(text, " ():");
  if (!words.empty() && hyphenated(words.front()).starts_with("http")) words.erase(words.begin());
  if (words.size() == 2 && text.ends_with(')') && !is_digit(words[0].front())) words.erase(words.begin());
  if (words.empty() || (words.size() > 1 && seconds_of(words[1]))) return std::nullopt;
  std::ranges::replace(words.front(), ',', '.');
  return read_number(words.front());
}

bool is_plain_success(const std::string& text) {
  const double code = code_in_result(text).value_or(0);
  return (code >= 200 && code < 400) ||
         is_result_among(text, {"ok", "true", "success", "succeeded", "successful", "yes", "pass", "passed",
                                "2xx", "3xx", "statuscode-ok", "wahr", "ja", "erfolg", "vrai", "verdadero"});
}

bool is_no_error(const std::string& text) {
  return code_in_result(text) == 0.0 || is_result_among(text, {"", "false", "falsch", "no", "none", "null",
                                                               "nil", "nan", "n-a", "ok", "no-error"});
}

bool is_named_result(const std::string& text, std::span<const std::string> named) {
  const std::optional<double> code = code_in_result(text);
  return std::ranges::any_of(named, [&](const std::string& name) {
    const std::optional<double> number = read_number(name);
    return number ? number == code : hyphenated(name) == hyphenated(text);
  });
}

// Whether a success is 0, as in gRPC and in exit codes, or 1, as a truth value. Empty if both are possible.
std::optional<double> number_of_success(std::span<const RequestResult> results, const std::string& column) {
  std::size_t early_zeros = 0, early_ones = 0;
  bool has_ones = false, has_others = false;
  for (const RequestResult& result : results) {
    if (is_plain_success(result.text)) return 1;
    const std::optional<double> code = code_in_result(result.text);
    if (code == 0.0) early_zeros += result.early;
    if (code == 1.0) early_ones += result.early;
    has_ones = has_ones || code == 1.0;
    has_others = has_others || (code != 0.0 && code != 1.0);
  }
  if (is_result_among(column, {"success", "ok"}) || early_zeros <= early_ones) return 1;
  return has_ones && !has_others ? std::nullopt : std::optional(0.0);
}

}  // namespace

bool names_errors(const std::string& column) { return !usual_columns({column}, ColumnRole::error).empty(); }

std::optional<std::vector<bool>> successes_among(std::span<const RequestResult> results,
                                                 const std::string& column,
                                                 std::span<const std::string> named) {
  const auto judged_by = [&](const auto& is_success) {
    std::vector<bool> all;
    for (const RequestResult& result : results) all.push_back(is_success(result.text));
    return all;
  };
  if (!named.empty())
    return judged_by([&](const std::string& text) { return text.empty() || is_named_result(text, named); });
  if (names_errors(column)) return judged_by(is_no_error);
  const std::optional<double> number = number_of_success(results, column);
  if (!number) return std::nullopt;
  return judged_by([&](const std::string& text) {
    // "1 broker is down" is no truth value, but "0 OK" is a status of gRPC.
    const bool is_number = code_in_result(text) == number && (number == 0.0 || is_bare_number(text));
    return is_number || is_plain_success(text);
  });
}

}  // namespace nines::scenarios
