// The decision paper with which the page of an advice or a comparison begins. It is a value with all its words; the page only lays it out.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "analysis/report/document.hpp"
#include "analysis/report/book.hpp"
#include "sim/commands/compare/side.hpp"
#include "sim/commands/report/picture.hpp"

namespace nines::scenarios {

struct Advice;

struct Paper {
  struct Line {
    std::string label, words;
  };
  struct Bill {
    std::string currency{};
    std::vector<Line> items{};  // The largest first, with their amounts of a month.
    std::string total{}, parts{};
    std::vector<std::string> left_out{};
    std::string dates{};  // Of the prices.
  };

  // The first page.
  std::string subject{}, headline{};
  std::vector<std::string> sentences{}, alarms{};
  std::vector<Line> requirements{};
  std::vector<std::string> options{};                   // The titles of the columns. The best option comes first.
  std::vector<analysis::TableRow> figures{}, losses{};  // Each has its label, and then one cell for each option.
  std::vector<std::string> notes{};

  // The second page describes the first option.
  Picture picture{};
  std::vector<Line> sizes{};
  Bill bill{};
  std::vector<Line> assumptions{};

  std::size_t first = 0;          // Of a comparison: the position of the first option among the designs as the user gave them.
  std::vector<Line> ways_out{};   // If no design meets every requirement.
  std::string title{}, author{};  // The user's own.
  std::string losses_title = "Mean time to recover, and data lost";  // That of papers which earlier releases stored.
  std::vector<Line> answers{};                                       // On the first page: what the first option costs, survives and can promise.
  std::vector<analysis::TableRow> differences{};  // In papers that earlier releases stored, the first page has these rows in place of the board.
  std::shared_ptr<const analysis::board::Board> board{};  // On the first page, without its headline. The third has `figures` and `losses`.
};

// Calls regions sites, and zones halls.
void use_own_places(Paper& paper);

// A design whose figures are known. Making a paper of it neither solves nor simulates anything.
struct PaperOption : analysis::DesignFigures {
  const Scenario* scenario = nullptr;  // Null if only the metrics are known.
  std::size_t cluster = 0;             // The one that the paper describes.
  std::string prefix{};                // Of that cluster's metrics.
  std::string standing{};              // Only of the first option: "Recommended".
  Wording objection{};                 // If the verdict's own words do not say why it is ruled out.
  std::string break_even{}, lever{};   // Only of the first option. They may be empty.
  std::optional<double> promise{};     // The service level that the user wants.
  std::string departure{};             // How it departs from the recommended layout, if that is all that speaks against it.
};

inline constexpr std::size_t most_paper_options = 5;  // More columns do not fit on A4.
inline constexpr const char* paper_cost_label = "Cost a month";
inline constexpr const char* paper_trips_label = "Round trips";

// The tables of all pages, without the recommendation. `options` must not be empty. `whole` is the first one, with all that runs next to its brokers.
Paper paper_of(const std::vector<PaperOption>& options, const PaperOption& whole);

// Adds the requirements that go without saying, if they rule out an option: a design must work, and its vendor must support it.
void add_obstacle_rules(const std::vector<PaperOption>& options, Paper& paper);
// Adds the round trips between the user's own sites, the cost of downtime and the hours on call to the requirements.
void add_terms(const Scenario& scenario, Paper& paper);

std::string year_said(double month, const std::string& currency);  // "25,320 USD a year"

std::shared_ptr<const Paper> signed_paper(Paper paper, const std::string& title, const std::string& author);

analysis::Document document_of(const Paper& paper);
analysis::Document document_of(const Paper& paper, analysis::Book book);  // Both, with the board only once.

// `answer` is what the command prints. The advice must have alternatives.
Paper advice_paper(const Advice& advice, const analysis::ShortAnswer& answer);
// `sides` must not be empty.
Paper comparison_paper(const std::vector<Side>& sides, const analysis::ShortAnswer& answer);

}  // namespace nines::scenarios
