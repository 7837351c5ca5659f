// Several designs on one page: the points of a sweep, or the scenarios that are compared.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "analysis/export/sweep_shape.hpp"
#include "analysis/report/report.hpp"
#include "analysis/report/short_answer.hpp"
#include "analysis/stats/metric.hpp"
#include "sim/commands/compare/side.hpp"
#include "sim/commands/report/findings.hpp"
#include "sim/commands/sweep/space.hpp"

namespace nines::scenarios {

struct Paper;

// A requirement that a chart draws as a line.
struct DesignLimit {
  enum class Kind : std::uint8_t { expected, load, peak };  // A line of `expect:`, the usual load, or the peak load of an advice.
  Kind kind = Kind::expected;
  std::string metric;  // With the name of a cluster if it concerns only that one.
  bool is_minimum = true;
  double value = 0;  // In the metric's unit.
  std::string currency{};
  bool operator==(const DesignLimit&) const = default;
};

struct DesignRow : analysis::DesignFigures {
  std::vector<std::string> values{};  // One for each axis, or the name of the scenario.
  analysis::SweepVerdict expectations = analysis::SweepVerdict::none;
  std::uint64_t point = 0, replications = 0;  // Of a sweep. 0 replications: the design was solved.
  bool is_beaten = false;                     // It is not on the frontier: see analysis/choose/pareto.hpp.
  std::vector<std::size_t> coordinates{};     // For each of Designs::dimensions, the index of its value.
  std::vector<DesignLimit> limits{};
  bool is_best = false;          // In a sweep with conditions: the best design that meets every expectation under the conditions of this row.
  bool is_on_shortlist = false;  // It is not ruled out, and no other design beats its scorecard.
};

struct Designs {
  std::string name, question;
  analysis::ShortAnswer answer;
  std::vector<std::string> axes;  // What `values` mean: "replicas".
  std::vector<DesignRow> all;
  std::optional<std::size_t> chosen{};  // The design that a sweep recommends. Absent if it has conditions: see DesignRow::is_best.
  std::string version{}, build{};       // Of the program that wrote a comparison, if it says so.

  enum class Kind : std::uint8_t { comparison, sweep, advice };
  Kind kind = Kind::comparison;
  std::vector<Dimension> dimensions{};                   // Empty for a comparison.
  std::vector<std::vector<std::string>> short_values{};  // The labels of each dimension, with generated numbers rounded.
  std::vector<std::string> traded_metrics{};             // Those that the axes trade against the usual ones: see metrics_of_axes().
  // The numbers of designs in the whole result, of which `all` may be a part.
  struct Counts {
    std::uint64_t all = 0, with_downtime = 0, frontier = 0, passed = 0;
    // With conditions: the designs that are the best under some, and the sets of conditions under which none meets every expectation.
    std::uint64_t best_designs = 0, unmet_conditions = 0;
    std::uint64_t shortlist = 0;
  };
  Counts counts{};
  std::optional<std::size_t> detailed{};  // The design that the page shows in detail.
  std::shared_ptr<const Paper> paper{};   // Of an advice or a comparison. Null for an advice that an earlier release stored.
  // Of a sweep: see Overview::reason(), extremes() and aims_said().
  std::string reason{}, aims{};
  bool is_chosen_by_price = true;
  std::vector<analysis::AnswerLine> extremes{};
  std::string gives_up{};  // See Overview::pick_gives_up() and best_gives_up().
  analysis::ProductWords words{};
};

// A page shows no more.
inline constexpr std::uint64_t most_designs = 1000;

// The result that `nines compare -o x.json` wrote. Nothing if the text is something else.
std::optional<Designs> compared_designs(const std::string& json);

// `answer` is that of their comparison.
Designs compared_designs(const std::vector<Side>& sides, analysis::ShortAnswer answer);

// `answers` must have at least two elements.
Designs designs_of(const std::vector<Findings>& answers);

}  // namespace nines::scenarios
