#include "analysis/export/stored_wording.hpp"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

namespace nines::analysis {
namespace {

bool is_instruction(std::string_view clause) {
  constexpr std::array marks{" --", "(--", " '", "operations.", "costs.", "topology.", " Give yours with ", ".yaml:"};
  return std::ranges::any_of(marks, [&](const char* mark) { return clause.find(mark) != std::string_view::npos; });
}

// The text without its later clauses on options, commands and keys.
std::string without_instructions(const std::string& text) {
  std::string kept;
  for (std::size_t from = 0; from < text.size();) {
    const std::size_t to = std::min({text.find(". ", from + 1), text.find("; ", from + 1), text.find(" (", from + 1), text.size()});
    const std::string_view clause = std::string_view(text).substr(from, to - from);
    const std::size_t closed = clause.starts_with(" (") ? clause.rfind(')') : std::string_view::npos;
    if (from == 0 || !is_instruction(clause))
      kept += clause;
    else if (closed != std::string_view::npos && !is_instruction(clause.substr(closed)))
      kept += clause.substr(closed + 1);
    from = to;
  }
  return text.ends_with('.') && !kept.ends_with('.') ? kept + '.' : kept;
}

}  // namespace

Wording stored_wording(std::string text, std::string fact, std::string summary) {
  Wording parts;
  parts.text = std::move(text);
  parts.fact = std::move(fact);
  parts.summary = std::move(summary);
  return parts;
}

// An alarm of kind `unsupported` has one sentence for each limit, and its summary keeps them all.
Wording wording_of_old_alarm(Alarm::Kind kind, const std::string& text) {
  const std::size_t stop = kind == Alarm::Kind::unsupported ? std::string::npos : text.find(". ");
  return stored_wording(text, without_instructions(text), stop == std::string::npos ? text : text.substr(0, stop + 1));
}

}  // namespace nines::analysis
