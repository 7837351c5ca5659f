// The answer to one scenario of a batch. It is that of `nines run` for this file alone, and the journal stores it.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "analysis/report/board/design.hpp"
#include "analysis/report/verdict_gates.hpp"
#include "sim/cli/batch/batch_files.hpp"
#include "sim/commands/sweep/rows.hpp"

namespace nines::scenarios {

struct BatchAnswer {
  std::string path;
  Exit exit = Exit::fine;  // That of its own run.
  Errors errors{};         // If there are any, the members below are empty.
  analysis::Provenance from{};
  std::string product{};   // With commas, if its clusters run several.
  std::string commands{};  // What its throughput counts: "process instances".
  Row row{};
  analysis::Scorecard card{};
  std::string json{};
  bool is_cut_short = false;                                       // By --max-time.
  analysis::DesignVerdict verdict{};                               // A journal keeps of its scope only what JUnit and the table show. `json` has all.
  analysis::Enforced enforced = analysis::Enforced::expectations;  // What `exit` follows.
  analysis::board::Terms terms{};                                  // A journal keeps no nouns.

  std::string status() const;      // For programs: the key of its verdict, "not_judged" or "error".
  std::string error_said() const;  // "a.yaml:3:5: ... (and 2 more errors)". Empty without errors.
};

// Passes the answers to its argument, in the order of the files. It gives the same answers each time.
using EachAnswer = std::function<void(const std::function<void(BatchAnswer&&)>& to)>;

// Answers a file that has no errors. `options` are those of `nines run`. Can be called on any thread. Throws if the user interrupts it.
std::string answer_as_bytes(const BatchFiles& all, const BatchFile& file, Arguments options);

// Absent if the bytes have another format. They do not depend on --no-enforce, so a merge or a resumed batch can add it.
std::optional<BatchAnswer> batch_answer_in(std::string_view bytes, analysis::Enforced enforced = analysis::Enforced::expectations);

}  // namespace nines::scenarios
