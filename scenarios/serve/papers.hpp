// The pages that `nines report` and `nines advise` write, as texts.
#pragma once

#include <functional>
#include <string>

#include "scenarios/advise/needs.hpp"
#include "scenarios/run/evaluation.hpp"
#include "scenarios/run/source/source.hpp"
#include "sim/base/result.hpp"

namespace nines::scenarios::serve {

struct Maker {
  std::string version, build;  // Of the program.
  Request request;
  std::function<void(const std::string& step)> on_step;
};

std::string run_command(const Evaluation& evaluation);  // It gives the figures of the evaluation from the saved scenario.

Result<std::string> report_page_of(const Source& source, const Maker& maker);

struct AdviceOrder {
  Needs needs;
  std::string command;  // The same as a line for a shell.
};

struct AdvicePaper {
  std::string page;
  std::string scenario;  // Of the recommended design, or of the nearest miss.
};

Result<AdvicePaper> advice_paper_of(const AdviceOrder& order, const Maker& maker);

}  // namespace nines::scenarios::serve
