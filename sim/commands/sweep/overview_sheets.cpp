// The tables of an overview that `--full` prints.
#include "sim/commands/sweep/overview.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <utility>

#include "analysis/choose/pareto.hpp"
#include "analysis/stats/text.hpp"
#include "scenarios/reader/text/quantity.hpp"
#include "sim/commands/compare/worth.hpp"
#include "sim/commands/sweep/axis_words.hpp"
#include "sim/commands/sweep/conditions.hpp"

namespace nines::scenarios {
namespace {

using analysis::Verdict;

std::string digits(double value) { return std::isfinite(value) ? analysis::significant(value, 3) : "-"; }
std::string range(double low, double high) {
  if (std::isfinite(low) && std::isfinite(high)) return low == high ? "exact" : digits(low) + " to " + digits(high);
  return std::isfinite(high) ? "at most " + digits(high) : std::isfinite(low) ? "at least " + digits(low) : "-";
}
analysis::Cell number(double value, std::string text) {
  return std::isfinite(value) ? analysis::Cell{std::move(text), value} : analysis::Cell{"-", {}};
}

std::string method_of(std::uint64_t replications) { return replications == 0 ? "solved" : analysis::counted(replications, "replications"); }

// Whether all labels are numbers without a unit. Programs then get them as numbers.
bool has_plain_numbers(const Dimension& dimension) {
  return std::all_of(dimension.labels.begin(), dimension.labels.end(), [](const std::string& label) { return read_number(label).has_value(); });
}

std::vector<analysis::Column> columns_of(const Space& space, std::vector<analysis::Column> more) {
  const AxisWords words(space);
  std::vector<analysis::Column> columns;
  for (const Dimension& dimension : space.dimensions())
    columns.push_back({dimension.name, words.title(columns.size()), has_plain_numbers(dimension) ? "1" : ""});
  columns.insert(columns.end(), more.begin(), more.end());
  return columns;
}

}  // namespace

std::vector<const Overview::Figures*> Overview::comparable() const {
  std::vector<const Figures*> all;
  all.reserve(points_.size());
  for (const Figures& figures : points_)
    if (std::isfinite(figures.cost) && std::isfinite(figures.downtime)) all.push_back(&figures);
  return all;
}

std::vector<analysis::Cell> Overview::axes(std::uint64_t point) const {
  std::vector<analysis::Cell> cells;
  const std::vector<std::size_t> at = space_->coordinates(point);
  for (std::size_t d = 0; d < at.size(); ++d) {
    const Dimension& dimension = space_->dimensions()[d];
    const std::string& label = dimension.labels[at[d]];
    cells.push_back({label, read_number(label)});
  }
  return cells;
}

// Returns by how many minutes a year `to` is down less than `from`. The two are compared by their own limits, not by replication. They are equal if
// they have the same simulated history or exactly the same solution.
analysis::Difference Overview::fewer_minutes(const Figures& from, const Figures& to) {
  const auto same = [](double a, double b) { return a == b || (std::isnan(a) && std::isnan(b)); };
  if (same(from.downtime, to.downtime) && same(from.low, to.low) && same(from.high, to.high) && from.history == to.history)
    return {0.0, 0.0, 0.0, "exact"};
  const auto known = [](double value) { return std::isfinite(value) ? std::optional<double>(value) : std::nullopt; };
  return {known(from.downtime - to.downtime), known(from.low - to.high), known(from.high - to.low), "unpaired"};
}

analysis::Table Overview::front(std::vector<const Figures*> all) const {
  const std::string money = money_.substr(0, money_.find('/'));
  analysis::Table sheet{.key = "front",
                        .title = "Worth their price",
                        .method =
                            "the valid designs on the Pareto frontier of cost and downtime. Other designs may survive more failures or lose less "
                            "data. The extra cost is relative to the next cheaper design that is clearly worth its price",
                        .columns = columns_of(*space_, {{"nines", "nines", "nines"},
                                                        {"downtime", "downtime", "min/year"},
                                                        {"downtime_limits", "95 %", ""},
                                                        {"cost", "a month", money_},
                                                        {"per_minute", "extra cost for each minute saved", money + "/min"},
                                                        {"per_minute_limits", "95 %", ""},
                                                        {"method", "by", ""}}),
                        .rows = {},
                        .shown = 20,
                        .notes = {}};
  std::uint64_t close = 0, not_told_apart = 0;
  const auto add_row = [&](const Figures& figures, const Worth& one) {
    if (one.beaten) {
      if (!one.beyond_doubt) ++close;
      return;
    }
    if (!one.beyond_doubt) ++not_told_apart;
    std::vector<analysis::Cell> row = axes(figures.point);
    row.push_back(number(figures.nines, digits(figures.nines)));
    row.push_back(number(figures.downtime, digits(figures.downtime) + " min/year"));
    row.push_back({range(figures.low, figures.high), {}});
    row.push_back(number(figures.cost, analysis::fixed(figures.cost, 0) + ' ' + money));
    row.push_back(one.beyond_doubt ? price_cell(one, money) : analysis::Cell{"not distinguishable", {}});
    row.push_back({price_limits(one, money), {}});
    row.push_back({method_of(figures.replications), {}});
    sheet.rows.push_back(std::move(row));
  };
  // Only points with the same conditions compete. Each set of conditions has at least one row, so not all of a large sweep's sets are listed.
  const auto conditions = [&](const Figures* figures) { return parts_of(*space_, figures->point).conditions; };
  const auto price = [&](const Figures* figures) { return std::pair(conditions(figures), figures->cost); };
  std::stable_sort(all.begin(), all.end(),
                   [&](const Figures* a, const Figures* b) { return price(a) != price(b) ? price(a) < price(b) : ranks_before(*a, *b); });
  const std::size_t points = all.size();
  all.erase(std::unique(all.begin(), all.end(), [&](const Figures* a, const Figures* b) { return price(a) == price(b); }), all.end());
  if (all.size() < points)
    sheet.notes.emplace_back("If several designs cost the same, the table shows only the best one, ranked by verdict and then by failed requests.");
  std::vector<analysis::Choice> choices;
  std::size_t first = 0;
  for (; first < all.size() && sheet.rows.size() < most_missed; first += choices.size()) {
    choices.clear();
    for (std::size_t i = first; i < all.size() && conditions(all[i]) == conditions(all[first]); ++i)
      choices.push_back({.cost = all[i]->cost, .downtime = all[i]->downtime});
    const auto avoided = [&](std::size_t from, std::size_t to) { return fewer_minutes(*all[first + from], *all[first + to]); };
    worth(choices, avoided, [&](const Worth& one) { add_row(*all[first + one.index], one); });
  }
  if (first < all.size())
    sheet.notes.push_back("Only the first conditions are listed, with " + analysis::grouped(first) + " of " +
                          analysis::counted(all.size(), "designs") + ". To see all of them, write a .h5, .csv or .jsonl file with -o.");
  if (close > 0)
    sheet.notes.push_back(analysis::counted(close, "further designs") +
                          " may also belong here, because the 95 % interval overlaps that of a better design.");
  if (not_told_apart > 0)
    sheet.notes.push_back(analysis::counted(not_told_apart, "designs") +
                          " above may not be worth the extra cost, because the 95 % interval of the difference in downtime includes zero.");
  return sheet;
}

analysis::Table Overview::best() const {
  analysis::Table sheet{
      .key = "best",
      .title = "Least downtime",
      .method = "ranked by the downtime of the worst cluster",
      .columns = columns_of(
          *space_, {{"nines", "nines", "nines"}, {"downtime", "downtime", "min/year"}, {"downtime_limits", "95 %", ""}, {"method", "by", ""}}),
      .rows = {},
      .shown = 12,
      .notes = {}};
  constexpr std::size_t most = 100;
  std::vector<const Figures*> order;
  for (const Figures& figures : points_) order.push_back(&figures);
  const auto key = [](const Figures* figures) {
    return std::isfinite(figures->downtime) ? figures->downtime
           : std::isfinite(figures->high)   ? figures->high
                                            : std::numeric_limits<double>::infinity();
  };
  std::stable_sort(order.begin(), order.end(), [&](const Figures* a, const Figures* b) { return key(a) < key(b); });
  for (std::size_t i = 0; i < std::min(most, order.size()); ++i) {
    const Figures& figures = *order[i];
    std::vector<analysis::Cell> row = axes(figures.point);
    row.push_back(number(figures.nines, digits(figures.nines)));
    row.push_back(number(figures.downtime, digits(figures.downtime) + " min/year"));
    row.push_back({range(figures.low, figures.high), {}});
    row.push_back({method_of(figures.replications), {}});
    sheet.rows.push_back(std::move(row));
  }
  if (order.size() > most)
    sheet.notes.push_back("These are the first " + std::to_string(most) + " of " + std::to_string(order.size()) +
                          " designs. To see all of them, write a file with -o.");
  return sheet;
}

analysis::Table Overview::frontier() const {
  analysis::Table sheet{.key = "frontier",
                        .title = {},
                        .method = "designs that are not ruled out and that no other beats in " + aims_said("downtime") + " together",
                        .columns = columns_of(*space_, {{"downtime", "", "min/year"},
                                                        {"quorum_losses", "", "1/year"},
                                                        {"throughput", "", "1/s"},
                                                        {"cost", "", one_currency_ && !money_.empty() ? money_ : "1/month"}}),
                        .rows = {},
                        .notes = {}};
  std::uint64_t all = 0;
  for (const Figures& figures : points_) {
    if (!figures.is_on_frontier || ++all > most_missed) continue;
    const analysis::Aims aims = aims_at(figures);
    std::vector<analysis::Cell>& row = sheet.rows.emplace_back(axes(figures.point));
    for (const double value : {aims.downtime, aims.quorum_losses, aims.throughput, aims.cost}) row.push_back(number(value, digits(value)));
  }
  if (all > most_missed) sheet.notes.push_back("The first " + analysis::grouped(most_missed) + " of " + analysis::counted(all, "designs") + '.');
  return sheet;
}

analysis::Table Overview::misses() const {
  std::uint64_t failed = 0, undecided = 0;
  for (const Line& line : lines_) {
    failed += line.failed;
    undecided += line.undecided;
  }
  analysis::Table sheet{.key = "expectations",
                        .title = "Where expectations do not hold",
                        .method = analysis::grouped(failed) + " failed, " + analysis::grouped(undecided) + " undecided",
                        .columns = columns_of(*space_, {{"expect", "expected", ""}, {"verdict", "verdict", ""}, {"because", "because", ""}}),
                        .rows = {},
                        .shown = 12,
                        .notes = {}};
  for (const Line& line : lines_) {
    for (const Missed& one : line.missed) {
      std::vector<analysis::Cell> row = axes(one.point);
      row.push_back({line.text, {}});
      row.push_back({one.line.verdict == Verdict::failed ? "failed" : "undecided", {}});
      row.push_back({one.line.because, {}});
      sheet.rows.push_back(std::move(row));
    }
  }
  return sheet;
}

analysis::Table Overview::alarms() const {
  analysis::Table sheet{.key = "point_alarms",
                        .title = "Alarms",
                        .method = "at " + analysis::counted(alarmed_, "designs"),
                        .columns = columns_of(*space_, {{"kind", "kind", ""}, {"cluster", "cluster", ""}, {"text", "alarm", ""}}),
                        .rows = {},
                        .shown = 12,
                        .notes = {}};
  for (const auto& [point, alarm] : alarms_) {
    std::vector<analysis::Cell>& row = sheet.rows.emplace_back(axes(point));
    row.insert(row.end(), {{std::string(analysis::key_of(alarm.kind)), {}}, {alarm.cluster, {}}, {alarm.text, {}}});
  }
  if (alarms_.size() == most_missed) sheet.notes.emplace_back("These are the first alarms. To see all of them, write a .h5 or .jsonl file with -o.");
  return sheet;
}

analysis::Book Overview::book(const std::string& name) const {
  analysis::Book book{.title = "Sweep: " + name, .headline = {}, .sheets = {}, .notes = {}};
  const std::uint64_t all = space_->points();
  std::string line = analysis::counted(points_.size(), "designs");
  if (points_.size() < all) line += " of " + std::to_string(all) + " (the others are left out)";
  if (unanswered_ > 0) line += ", " + analysis::grouped(unanswered_) + " without figures";
  if (replications_ == 0)
    line += unanswered_ > 0 ? ", the others computed analytically" : ", all computed analytically";
  else
    line += ", " + analysis::counted(replications_, "replications") + ", " + analysis::significant(years_, 3) + " simulated cluster-years" +
            (solved_ > 0 ? "; " + analysis::counted(solved_, "designs") + " computed analytically" : "");
  book.headline.push_back(line + '.');
  std::vector<const Figures*> priced = comparable();
  const bool has_front = priced.size() > 1 && one_currency_;
  std::erase_if(priced, [](const Figures* figures) { return figures->has_failed; });
  book.sheets.push_back(has_front ? front(std::move(priced)) : best());
  book.answer = answer(name);
  book.sheets.push_back(frontier());
  if (verdict() != Verdict::passed) book.sheets.push_back(misses());
  if (alarmed_ > 0) book.sheets.push_back(alarms());
  if (pick_) {
    analysis::DesignVerdict verdict = analysis::verdict_of(pick_->missed, pick_->alarms);
    if (verdict.is_met() && depends_on_unread_) verdict.kind = analysis::DesignVerdict::Kind::undecided;
    verdict.requirements = lines_.size();
    verdict.scope = scope();
    book.designs.push_back({space_->label(pick_->point), pick_->metrics, pick_->alarms, std::move(verdict)});
  }
  for (const auto& [warning, at] : warnings_)
    book.notes.push_back(warning + (points_.size() > 1 ? " (for " + analysis::counted(at, "designs") + ")" : ""));
  return book;
}

}  // namespace nines::scenarios
