// The steps of `nines compare`. The gate of a fleet takes them for each of its clusters.
#pragma once

#include <string>
#include <vector>

#include "scenarios/reader/import/cluster_files.hpp"
#include "sim/cli/answer_files.hpp"
#include "sim/cli/exit.hpp"
#include "sim/commands/compare/contest.hpp"

namespace nines::scenarios {

struct Compared {
  std::vector<Contender> all;
  std::vector<std::string> notes;    // What the answer must say about the files of --base.
  bool is_new = false;               // There is no earlier version, so both sides are the same.
  std::vector<std::string> adopted;  // The files of a new cluster that are not new.
  bool has_moved = false;            // Its file is in another folder now, and two folders are compared.
  bool shows_figures = true;         // False for a cluster of a fleet.
  // The files of the earlier side and of today's, for a cluster of a fleet. Otherwise it is empty.
  std::vector<ClusterFiles> files;
  Gated gated;
  analysis::Book book;
};

GateRules rules_of(const Arguments& arguments);

// Whether the gate compares the settings of files that the model cannot express. Otherwise they are an error.
bool compares_outlines(const Arguments& arguments);

inline constexpr const char* repaired_note = "Its earlier files contain errors, so it is treated as a new cluster.";

// Each step logs its errors.
Exit load_sides(const Arguments& arguments, Compared& compared);
Exit compare_sides(const Arguments& arguments, Compared& compared);  // Sets `gated` and `book`.
// Prints and writes the answer, and returns the command's exit code.
Exit deliver(const Arguments& arguments, const Compared& compared, AnswerWriter& out);

}  // namespace nines::scenarios
