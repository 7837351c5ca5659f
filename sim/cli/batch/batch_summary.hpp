// What a batch says to people and to build servers: a row for each scenario, then what is wrong. It ranks nothing.
#pragma once

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "analysis/report/gate.hpp"
#include "analysis/report/book.hpp"
#include "sim/cli/batch/batch_answer.hpp"

namespace nines::scenarios {

class BatchSummary {
 public:
  BatchSummary(const BatchFiles& files, const EachAnswer& answers);

  Exit exit() const { return exit_; }
  const analysis::Provenance& provenance() const { return from_; }
  const std::map<std::string, std::size_t>& counts() const { return counts_; }  // By BatchAnswer::status().
  const analysis::board::Board& board() const { return board_; }

  // With `view.full`, the whole scorecards follow the board.
  std::string text(const analysis::View& view) const;
  std::string markdown() const;
  std::string page() const;
  std::string junit() const;
  std::string github() const;

 private:
  struct Finding {
    std::string path, label, words;
    analysis::AnswerLine::Mark mark = analysis::AnswerLine::Mark::bad;
  };
  struct Column {
    std::string title;
    std::vector<std::string> cells;
  };
  std::vector<Column> further_columns() const;  // Those that the scorecard lacks.
  void add_findings(const BatchAnswer& answer);
  std::string title() const;
  analysis::Table table() const;
  std::vector<std::string> notes() const;

  const BatchFiles* files_;
  std::vector<BatchAnswer> answers_;  // Without their metrics and their JSON.
  std::vector<std::string> totals_;   // One for each answer; empty without a cost of downtime.
  std::vector<std::string> means_;    // Likewise; empty unless the mean partition is down far less.
  std::vector<Finding> findings_;     // Errors, missed expectations and alarms, in the order of the files.
  std::map<std::string, std::size_t> counts_;
  std::set<std::string> currencies_;
  bool has_several_clusters_ = false;
  analysis::board::Board board_;
  Exit exit_ = Exit::fine;
  analysis::Provenance from_;
};

}  // namespace nines::scenarios
