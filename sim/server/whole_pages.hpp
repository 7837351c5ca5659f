// The pages of a design and of an advice in one call each, without files. `nines serve` uses them.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "models/base/result.hpp"
#include "sim/commands/advise/needs.hpp"
#include "sim/run/evaluation.hpp"
#include "sim/run/source/source.hpp"

namespace nines::scenarios {

struct PageMaker {
  std::string version, build;  // Of the program.
  std::string file;            // The name of the scenario in the commands of a page.
  Request request;
  std::function<void(const std::string& step)> on_step;
};

// The error message for a broken invariant.
std::string bug_report_said(const std::string& what);

std::string run_command_of(const Evaluation& evaluation, const std::string& file);  // It gives the figures of the evaluation.

// The data of a report's page that take no time once the answer is known: without the tables of causes, incident and latency curve.
std::string quick_page_data(const Evaluation& evaluation);

Result<std::string> report_page_of(const Source& source, const PageMaker& maker);

struct AdviceOrder {
  Needs needs;
  std::string command;  // The same as a line for a shell.
  std::vector<std::string> warnings{};
  std::string title{}, author{};  // Of the paper.
};

struct AdvicePage {
  std::string page;
  std::string scenario;                 // Of the recommended design, or of the nearest miss.
  std::string growth{}, later_costs{};  // What the scenario cannot hold of a plan with growth.
};

Result<AdvicePage> advice_page_of(const AdviceOrder& order, const PageMaker& maker);

}  // namespace nines::scenarios
