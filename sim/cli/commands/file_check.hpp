// Finds out what kind of file an operand of `nines validate` is, and checks it with the reader of the command that takes it.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "analysis/report/detail/verdict.hpp"
#include "scenarios/reader/import/cluster_files.hpp"
#include "sim/cli/load.hpp"

namespace nines::scenarios {

struct CheckedFile {
  std::string kind{};     // "a Compose file". Empty if the file cannot be read.
  std::string command{};  // A command line that takes the file.
  std::optional<Refusal> refusal{};
  std::string size{};                  // "27 points"; may be empty.
  std::string warnings{};              // For standard error.
  std::optional<Scenario> scenario{};  // If the file is, names or describes one.
};

CheckedFile check_file(const std::string& operand, const std::vector<Setting>& settings);
CheckedFile check_files(const ClusterFiles& files, const std::vector<Setting>& settings);

// The verdict on a design, as far as it needs no solved or simulated availability.
struct CheckedDesign {
  std::string key;                       // That of the verdict, or "met_so_far" if only a run can judge some requirements.
  std::string words;                     // Empty for a design that works and has no requirements.
  std::vector<std::string> flaws;        // Missed requirements, and the alarms that the file's warnings do not repeat.
  analysis::DesignVerdict::Kind kind{};  // It is `met` for "met_so_far" too.
};

CheckedDesign check_design(const Scenario& scenario);

}  // namespace nines::scenarios
