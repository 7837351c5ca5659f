// Summarises a sweep for people: the points that are worth their price, those whose difference is not statistically significant, and those that miss
// an expectation.
#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/report/detail/verdict.hpp"
#include "analysis/report/book.hpp"
#include "analysis/stats/decision.hpp"
#include "analysis/stats/paired.hpp"
#include "sim/commands/sweep/detail/timeout_axis.hpp"
#include "sim/commands/sweep/rows.hpp"
#include "sim/commands/sweep/space.hpp"

namespace nines::analysis {
struct Aims;
}

namespace nines::scenarios {

// Passes the results of all points to its argument, in the order of the points. It gives the same results each time.
using EachRow = std::function<void(const std::function<void(Row&&)>& to)>;

class Shortlists;

class Overview {
 public:
  explicit Overview(const Space& space);

  void add(const Row& row);  // Rows must be added in the order of their points. Only a few numbers of each are kept.
  // Call it once, after the last row. It finds the frontier, and chooses the pick again with regard to conditions (see conditions.hpp) and currencies.
  void finish(const EachRow& rows);

  // An expectation that a point does not meet.
  struct Missed {
    std::uint64_t point = 0;
    analysis::Expectation line;
  };
  static constexpr std::size_t most_missed = 1000;  // The number of points that are listed for each expectation; the others are only counted.
  struct Line {
    std::string text;
    std::uint64_t passed = 0, failed = 0, undecided = 0;  // Numbers of points.
    std::vector<Missed> missed{};
  };
  const std::vector<Line>& lines() const { return lines_; }
  std::uint64_t points() const { return points_.size(); }
  std::uint64_t replications() const { return replications_; }
  double years() const { return years_; }
  analysis::Verdict verdict() const;         // The worst verdict over all expectations and points.
  analysis::Verdict verdict_of_any() const;  // The best verdict of any design. A design must meet the expectations under all conditions.
  // These two also judge a sweep without expectations: whether some design fits under all conditions, and whether each point works.
  analysis::Verdict verdict_of_fit() const;
  analysis::Verdict verdict_of_obstacles() const;
  analysis::VerdictScope scope() const;  // That of the pick, or else of the first point.
  // Whether an unread setting leaves all points undecided that meet their expectations. They are ranked as if it changed nothing.
  bool depends_on_unread() const { return depends_on_unread_; }

  // The recommended point: the first by analysis::DesignRank, so the cheapest one whose verdict is "met". If all designs have a yearly
  // total, that counts instead of the bill. In a sweep
  // with conditions, it is the worst point of the design that does best under all of them. Between election timeouts, TimeoutAxis decides.
  struct Pick {
    std::uint64_t point = 0;
    std::vector<analysis::Expectation> missed;  // Empty if the point meets every expectation.
    double downtime = 0, cost = 0;              // The same values as in Figures; they may be NaN.
    analysis::Metrics metrics{};
    std::vector<analysis::Alarm> alarms{};
  };
  const std::optional<Pick>& pick() const { return pick_; }  // Empty without expectations or totals, unless only the election timeout varies.
  bool is_by_total() const { return is_by_total_; }
  // A sentence if the cheapest design may be so only because its bill leaves something out. No design is then the pick or the best.
  const std::string& unequal_bills() const { return unequal_bills_; }

  // Why the pick is recommended, or comes closest. There must be a pick.
  struct Reason {
    std::string words;      // "the cheapest of 8 that meet every expectation"
    bool is_price = false;  // Otherwise its figures do not set it apart, and an answer must name the design.
  };
  Reason reason() const;
  // Without a pick and without conditions: the cheapest design that works, and the one with the least downtime.
  std::vector<analysis::AnswerLine> extremes() const;
  // "less safe than 'zones 3'. If a zone fails, ...". Empty if the pick gives up nothing, or if there is none.
  std::string pick_gives_up() const;
  // With conditions: "at load 100/s, zones 1 is less safe than ...", of the first best design that gives something up. Otherwise empty.
  std::string best_gives_up() const;
  // The point under the same conditions against which the pick or a best design gives up the most, if it gives up anything.
  std::optional<std::uint64_t> safer_than(std::uint64_t point) const;
  // What the frontier weighs: "cost, uptime, quorum losses, throughput and RPO". `downtime` is the word for the second.
  std::string aims_said(std::string_view downtime) const;

  // For points that were added.
  bool is_on_frontier(std::uint64_t point) const;
  bool is_on_shortlist(std::uint64_t point) const;  // It is not ruled out, and no other design beats its scorecard.
  bool is_best(std::uint64_t point) const;          // The pick; with conditions, the best design under those of this point.
  bool has_conditions() const;                      // Whether the points differ in a condition other than the seed of a repeat.

  analysis::Book book(const std::string& name) const;

 private:
  struct Figures {
    std::uint64_t point = 0;
    std::uint64_t replications = 0;
    // Values of the cluster with the most downtime, in minutes a year. Missing values are NaN.
    double downtime, low, high, nines, cost;
    std::uint64_t history = 0;  // A hash of the fingerprint. It is equal for equal simulated histories, and for all solved points.
    double quorum_losses = 0, throughput = 0;
    std::uint16_t missed = 0;  // The number of expectations that are failed or undecided.
    std::uint8_t alarms = 0;
    bool has_figures = true, has_failed = false, is_on_frontier = false;
    bool is_passed_over = false;  // It works, but so does the same design with a better election timeout.
    bool is_on_shortlist = false;
    bool is_default_kept = false;  // It has the default election timeout, and a shorter one works too.
    analysis::DesignVerdict::Kind verdict{};
    float failed_requests = 0;
    float failures_cost = 0;  // Of a year; NaN without a cost of downtime.
  };
  struct Standing;
  Standing standing_of(const Figures& figures) const;
  bool ranks_before(const Figures& one, const Figures& other) const;
  analysis::Aims aims_at(const Figures& figures) const;
  const Figures& figures_at(std::uint64_t point) const;
  void take_as_pick(const Figures& figures, const Row& row);
  void mark_frontier();
  void choose_timeouts();
  bool varies_only_timeout() const;
  const Figures* rival_at_same_price() const;
  void find_best_by_conditions();
  using Tie = std::vector<const Figures*>;
  const Figures* weigh_designs(Tie& fitting);  // `fitting` receives the worst point of each design that fits.
  bool ties_with(const Figures& first, const Figures& other) const;
  Tie tie_of(const Figures& first, Tie others) const;
  void put_safest_first(std::span<Tie> ties, const EachRow& rows) const;
  void prefer_safer_best(const EachRow& rows);
  const Figures* safest_at_same_cost(const Figures& first, Tie fitting, const EachRow& rows) const;
  void choose_pick(const EachRow& rows);
  std::string unequal_bills_said(std::uint64_t cheapest) const;
  // The designs that extremes() names, and those among which it chooses, by price.
  struct Extremes {
    std::vector<const Figures*> all;
    const Figures *cheapest = nullptr, *least_down = nullptr;
  };
  std::optional<Extremes> find_extremes() const;
  static bool is_down_less(const Figures& one, const Figures& other);
  void weigh_named_designs(const Shortlists& shortlists, const EachRow& rows);
  std::string gives_up(std::uint64_t point) const;       // "less safe than ...", or nothing.
  std::string but_less_safe(std::uint64_t point) const;  // "; but it is less safe than ...", or nothing.

  analysis::ShortAnswer answer(const std::string& name) const;
  void add_pick(analysis::ShortAnswer& answer) const;
  void add_total(analysis::ShortAnswer& answer) const;
  void add_open_rankings(analysis::ShortAnswer& answer) const;
  void add_changes(analysis::ShortAnswer& answer) const;
  void add_alarms(analysis::ShortAnswer& answer) const;

  std::vector<const Figures*> comparable() const;
  std::vector<analysis::Cell> axes(std::uint64_t point) const;
  static analysis::Difference fewer_minutes(const Figures& from, const Figures& to);
  analysis::Table front(std::vector<const Figures*> all) const;
  analysis::Table frontier() const;
  analysis::Table best() const;
  analysis::Table misses() const;
  analysis::Table alarms() const;

  const Space* space_;
  std::string cluster_;         // See varied_cluster().
  std::deque<Figures> points_;  // A deque needs no free memory for a copy when it grows, which matters for millions of points.
  // For the designs that the answer names: the safest rival, and what is given up.
  std::map<std::uint64_t, std::pair<std::uint64_t, std::string>> less_safe_;
  // The design that is chosen for its downtime, then those against which it is chosen.
  std::vector<std::pair<std::uint64_t, analysis::Metrics>> ranked_;
  std::optional<TimeoutAxis> timeouts_;
  std::vector<std::string> traded_;             // See metrics_of_axes().
  std::deque<std::array<float, 6>> of_traded_;  // Aims::others for each of points_. Empty if there are no such metrics.
  std::uint64_t replications_ = 0, solved_ = 0, unanswered_ = 0;
  double years_ = 0;
  std::string money_;  // "USD/month". Empty if no point has a bill.
  bool one_currency_ = true;
  std::string unequal_bills_;
  std::vector<Line> lines_;
  std::optional<Pick> pick_;
  std::uint64_t pick_left_out_ = 0;                                // The number of conditions under which the pick's design has no point.
  std::map<std::uint64_t, std::uint64_t> best_;                    // The best point for each set of conditions.
  std::uint64_t good_but_flawed_ = 0;                              // Designs that meet every expectation, and are unsupported or cannot work.
  std::uint64_t designs_ = 0, good_ = 0, open_ = 0;                // All designs, those that meet every expectation, and those not ruled out.
  std::map<std::string, std::uint64_t> warnings_;                  // For each warning, the number of points that have it.
  std::vector<std::pair<std::uint64_t, analysis::Alarm>> alarms_;  // The first most_missed alarms, each with its point.
  std::uint64_t alarmed_ = 0;                                      // The number of points with alarms.
  bool is_by_total_ = false;                                       // The designs are ranked by their yearly totals.
  bool depends_on_unread_ = false;
  std::optional<std::uint64_t> outranked_;  // The point that would be the pick, if the pick were not safer.
};

}  // namespace nines::scenarios
