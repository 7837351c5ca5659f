// The designs of which a board is made, and the one function that makes it.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/report/board/board.hpp"
#include "analysis/report/design_figures.hpp"
#include "analysis/report/scorecard/standing.hpp"

namespace nines::analysis::board {

// A requirement on a metric, which is named without its cluster.
struct Target {
  std::string metric;
  double value = 0;
  bool is_minimum = true;
  bool operator==(const Target&) const = default;
};

// The value of a design on one axis of a sweep.
struct Key {
  std::string value;   // "3"
  std::string phrase;  // "3 zones"
};

// What a board needs of a design's scenario.
struct Terms {
  std::vector<Target> targets{};
  ProductWords words{};
  PlaceWords places{};
  std::string commands{};  // What its load and its throughput count: "process instances".
  double load_per_s = 0;
  bool is_systemic_assumed = false;  // The rate of some systemic fault is assumed.
};

// What it needs of the scorecard too. It is small, so a batch can keep one for each scenario.
// Its metrics lack the name of a cluster, and each is that of the worst cluster.
struct Design : DesignFigures, Terms {
  std::string label{};  // As in Row.
  std::vector<Key> keys{};
  std::optional<std::uint64_t> point{};
  std::uint64_t conditions = 0;  // Designs are compared only if they have the same number here.

  std::array<std::optional<LossOutcome>, loss_keys.size()> losses{};
  std::optional<DesignStanding> standing{};
  std::optional<bool> is_on_shortlist{};  // If it is absent, the designs of the board decide it.
  bool has_clusters = false;

  std::string objection{};  // A few words that rule it out although its verdict does not.
  bool has_error = false;   // It could not be evaluated.

  double command_bytes = 0;
  std::optional<double>
      brokers_per_s{};  // What the brokers alone sustain, if an assumed storage limits them.
  std::optional<double>
      tested_per_s{};  // The most that a load test has reached, if its throughput is higher.

  bool lacks_only_layout =
      false;  // It misses only the usual number of zones, for which the user did not ask.

  const Metric* find(std::string_view metric) const { return analysis::find(metrics, metric); }
  std::optional<double> value(std::string_view metric) const;
  const std::optional<LossOutcome>& loss(LossKind kind) const;
  bool is_ruled_out() const { return has_error || verdict.is_ruled_out() || !objection.empty(); }
  // False if its model has no zone outage, or if only some of its installations survive one.
  bool survives_zone() const;
};

// `varied` is as in Question.
Design design_of(const std::string& name, const ScoredDesign& scored, const Terms& terms = {},
                 std::span<const std::string> varied = {});
bool survives_zone(const Metrics& metrics);  // As Design::survives_zone(), in the worst cluster.

struct Question {
  enum class Kind : std::uint8_t {
    list,    // The designs keep their order and are not compared. Each row has its verdict.
    unlike,  // They are sorted by price, but differ in their loads or requirements.
    choice,
  };
  enum class Basis : std::uint8_t { price, total };

  Kind kind = Kind::choice;
  std::vector<Design> designs{};  // If not all get a row, the named ones and then the first ones do.
  std::size_t most_rows = 12;
  std::uint64_t others = 0;  // The number of further designs that the caller has left out.
  std::vector<std::string> axes{};
  std::vector<std::string> varied{};  // Metrics that the axes trade. They get columns.
  // The command's choice, if requirements or a cost of downtime say what is enough.
  std::optional<std::size_t> chosen{};
  Basis basis = Basis::price;
  std::string reason{};  // A sentence on why it is chosen, if its price does not say that.
};

Board board_of(const Question& question);

inline constexpr const char* unequal_bills_headline = "The bills cover different items";

// What changes from one design to another, to follow "the design": "costs 15 USD more. It survives a zone failure".
std::string effect_said(const Design& from, const Design& to, std::span<const std::string> varied = {});
// A sentence with a leading blank, if faster brokers sustain no more load. Otherwise empty.
std::string held_back_said(const Design& from, const Design& to);
bool gains_anything(const Design& from, const Design& to, std::span<const std::string> varied = {});

// "not met: uptime 99.95 %", "not supported". Empty if it meets its requirements or has none.
std::string objection_to(const Design& design);

}  // namespace nines::analysis::board
