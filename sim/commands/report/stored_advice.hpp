// What the result of an advice stores in addition to its rows. The page needs it, and only the search itself can find it.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "analysis/report/short_answer.hpp"

namespace nines::scenarios {

struct Paper;

struct StoredAdvice {
  std::optional<analysis::ShortAnswer> answer{};
  std::string cluster{};  // The one that the advice sizes, if the scenario has several.
  double peak_per_s = 0;
  std::optional<std::uint64_t> point{};  // The advised design, or the nearest miss. It is stored on its own.
  std::shared_ptr<const Paper> paper{};  // Null if no design carries the load, and in results of earlier releases.
};

std::string stored_text(const StoredAdvice& advice);
StoredAdvice read_advice(const std::string& text);  // Empty if the text has another format.

}  // namespace nines::scenarios
