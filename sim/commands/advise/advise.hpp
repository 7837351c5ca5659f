// The whole advice in one call, for programs that use nines as a library.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "analysis/report/book.hpp"
#include "models/base/result.hpp"
#include "sim/commands/advise/needs.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios {

struct AdviceRequest {
  Needs needs{};
  std::optional<Source> start{};  // The scenario to improve. It decides cloud, region, product and operations.
  int jobs = 1;
  std::function<bool()> interrupted{};  // Called on any thread.
};

struct Advised {
  std::string scenario;  // The file of the recommended design, or of the nearest miss. It names a trace by the same path as the start does.
  bool fits = false;     // The design meets all requirements.
  analysis::Book book;
};

// Fails if the requirements are invalid, if no design is valid, or if the search is interrupted.
Result<Advised> advice_for(const AdviceRequest& request);

// Makes a source, with its settings and its trace, the starting point of `needs`.
Result<void> start_from(const Source& source, Needs& needs);

}  // namespace nines::scenarios
