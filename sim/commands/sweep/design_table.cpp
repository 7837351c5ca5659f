#include "sim/commands/sweep/design_table.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <optional>
#include <tuple>
#include <utility>
#include <set>
#include <span>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/report/detail/verdict.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/scorecard/views.hpp"
#include "analysis/report/whole_and_parts.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/text.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/text/suggest.hpp"
#include "sim/commands/sweep/aims.hpp"
#include "sim/commands/sweep/axis_words.hpp"
#include "sim/commands/sweep/conditions.hpp"
#include "sim/commands/sweep/metric_columns.hpp"
#include "sim/commands/sweep/standings.hpp"
#include "sim/run/figures/expect.hpp"

namespace nines::scenarios {
namespace {

using analysis::Metric;

constexpr std::size_t usual_rows = 15, usual_conditions = 24;  // More rows need --full.

// People leave out the second part of these names.
std::string full_name(const std::string& metric) {
  return metric == "uptime" ? analysis::named::uptime_all : metric == "throughput" ? analysis::named::throughput_healthy : metric;
}

// The larger distance from the value to a limit of its interval, relative to the value. 0 if there is none.
double widest_side(const Metric* metric) {
  if (metric == nullptr) return 0;
  const double value = metric->value.value_or(0);
  return value > 0 ? std::max(metric->high.value_or(0) / value - 1, 1 - metric->low.value_or(value) / value) : 0;
}

std::string error_words(double error) { return error > 1 ? "over ±100 %" : fmt::format("±{:.0f} %", std::ceil(100 * error)); }

struct SortOrder {
  std::string metric;
  std::optional<std::size_t> axis{};
  double sign = 1;
};

std::optional<SortOrder> sort_order(std::string name, const Space& space) {
  std::optional<double> sign;
  for (const auto& [suffix, its_sign] : {std::pair<std::string_view, double>{":asc", 1}, {":desc", -1}}) {
    if (sign || !name.ends_with(suffix)) continue;
    name.resize(name.size() - suffix.size());
    sign = its_sign;
  }
  const AxisWords words(space);
  for (std::size_t axis = 0; axis < space.dimensions().size(); ++axis)
    if (words.title(axis) == name || ('.' + space.dimensions()[axis].name).ends_with('.' + name)) return SortOrder{{}, axis, sign.value_or(1)};
  name = name == "cost" ? analysis::named::cost_month : name == "downtime" ? analysis::named::downtime : full_name(name);
  const analysis::KnownMetric* known = analysis::known_metric(name);
  if (known == nullptr) return std::nullopt;
  return SortOrder{name, {}, sign.value_or(known->better == analysis::Better::higher ? -1 : 1)};
}

// The alarm that decides a verdict, if it says more: " (unstable)".
std::string alarm_suffix(const Row& row) {
  using Kind = analysis::Alarm::Kind;
  for (const auto& [kind, word] : {std::pair{Kind::unstable, " (unstable)"}, {Kind::unsolved, " (not computed)"}, {Kind::too_small, " (too small)"}})
    if (std::ranges::find(row.alarms, kind, &analysis::Alarm::kind) != row.alarms.end()) return word;
  return {};
}

// A cluster in one node, zone or region has no metric for its throughput without that place. Nothing is left of it then.
bool is_lost_with_its_place(const Row& row, std::string_view name) {
  if (!name.starts_with("throughput.") || !name.ends_with("_lost")) return false;
  const auto count = [&](std::string_view own) {
    return std::count_if(row.metrics.begin(), row.metrics.end(), [&](const Metric& metric) { return metric.name.ends_with(own); });
  };
  return count(name) < count(analysis::named::throughput_healthy);
}

// 0 for several clusters, because a row shows the worst of them.
double command_bytes_at(const Space& space, std::uint64_t point) {
  const auto read = space.without_trace(point);
  return read && *read && (*read)->clusters.size() == 1 ? command_bytes_of((*read)->clusters.front()) : 0;
}

class DesignTable {
 public:
  DesignTable(const Space& space, const Overview& overview, const TableChoice& choice)
      : space_(space),
        overview_(overview),
        choice_(choice),
        words_(space),
        cluster_(varied_cluster(space)),
        shows_all_(choice.rows == TableChoice::Rows::all || overview.points() <= usual_rows) {
    if (!choice.sort.empty()) order_ = sort_order(choice.sort, space);
    std::vector<std::string> names = choice.metrics;
    if (names.empty()) {
      names = metrics_of_axes(space);
      if (overview.is_by_total()) names.insert(names.begin(), analysis::named::cost_total_year);
      if (choice.rows == TableChoice::Rows::all || overview.has_conditions()) names.insert(names.begin(), analysis::named::downtime);
      hides_equal_columns_ = choice.rows == TableChoice::Rows::relevant;
    }
    if (order_ && !order_->axis) names.push_back(order_->metric);
    for (const std::string& name : names) {
      if (is_metric_section(name))
        sections_.push_back(name);
      else if (!choice.metrics.empty() || analysis::score_row_of(name) == nullptr)
        add_column(full_name(name));
    }
    // A column that names a cluster needs the metrics of all clusters.
    const auto names_cluster = [](const MetricColumn& column) { return analysis::without_cluster(column.name) != column.name; };
    if (std::any_of(columns_.begin(), columns_.end(), names_cluster)) cluster_.clear();
  }

  void add(Row row) {
    keep_cluster(cluster_, row.metrics);
    shortlisted_ += overview_.is_on_shortlist(row.point) ? 1U : 0U;
    Line line = line_of(row);
    if (!shows_all_ && !order_ && line.rank > Rank::spare) return;
    const std::size_t most = overview_.has_conditions() && !order_ ? usual_conditions : usual_rows;
    if (!shows_all_ && lines_.size() == most) {
      const auto last = std::max_element(lines_.begin(), lines_.end(), is_more_relevant);
      if (!is_more_relevant(line, *last)) return;
      lines_.erase(last);
    }
    fill(row, line);
    lines_.push_back(std::move(line));
  }

  analysis::Table table() {
    if (!shows_all_ && !order_ && shortlisted_ > 0) std::erase_if(lines_, [](const Line& line) { return line.rank == Rank::spare; });
    std::sort(lines_.begin(), lines_.end(), [](const Line& a, const Line& b) { return a.order < b.order; });
    analysis::Table table = analysis::answer_table({}, analysis::Table::Fit::parts);
    table.keys = space_.dimensions().size();
    table.rows.resize(lines_.size());
    for (std::size_t axis = 0; axis < table.keys; ++axis) put_axis(axis, table);
    for (const auto& [title, cell] : {std::pair{"Choice", &Line::choice}, {"Less safe than", &Line::safer}}) {
      if (std::ranges::all_of(lines_, &std::string::empty, cell)) continue;
      table.columns.push_back(analysis::word_column(title));
      for (std::size_t r = 0; r < lines_.size(); ++r) table.rows[r].emplace_back(lines_[r].*cell);
    }
    put_scorecard(table);
    for (std::size_t c = 0; c < columns_.size(); ++c) put_column(c, table);
    put_notes(table);
    return table;
  }

 private:
  enum class Rank : std::uint8_t { best, shortlist, without_figures, spare, other };  // Spare rows are shown if all designs are ruled out.
  struct Line {
    std::uint64_t point = 0;
    Rank rank = Rank::other;
    std::tuple<double, double, std::uint64_t> order{};
    std::vector<std::string> cells{}, units{};  // By column. Later columns may be missing.
    std::vector<std::string> scores{};          // The texts of its scorecard.
    std::string choice{};
    std::string safer{};           // With conditions, the answer above the table cannot name the rival of each best design.
    double error = 0;              // widest_side() of the downtime.
    std::vector<double> errors{};  // The same for each column.
    std::string mean = "-";        // The availability of the mean partition.
    bool is_mean_far_better = false;
  };
  struct MetricColumn {
    std::string name;
    bool is_of_section = false;
  };

  static bool is_more_relevant(const Line& a, const Line& b) { return std::tie(a.rank, a.order) < std::tie(b.rank, b.order); }

  void add_column(std::string_view name, bool is_of_section = false) {
    if (std::none_of(columns_.begin(), columns_.end(), [&](const MetricColumn& column) { return column.name == name; }))
      columns_.push_back({std::string(name), is_of_section});
  }

  Rank rank_of(const Row& row) const {
    if (order_) return Rank::other;
    if (overview_.is_best(row.point)) return Rank::best;
    if (overview_.has_conditions()) return Rank::other;
    if (row.metrics.empty()) return Rank::without_figures;
    return overview_.is_on_shortlist(row.point) ? Rank::shortlist : shortlisted_ == 0 ? Rank::spare : Rank::other;
  }

  Line line_of(const Row& row) const {
    const auto figure = [&](std::string_view name, double sign) {
      const Metric* metric = worst_of(row.metrics, name);
      if (is_lost_with_its_place(row, name)) return 0.0;
      const std::optional<double> value = metric == nullptr ? std::nullopt
                                          : metric->value   ? metric->value
                                          : metric->high    ? metric->high
                                                            : metric->low;
      return value && !std::isnan(*value) ? sign * *value : std::numeric_limits<double>::infinity();
    };
    double first = overview_.has_conditions() ? static_cast<double>(parts_of(space_, row.point).conditions) : 0;
    if (order_ && order_->axis) {
      const std::size_t index = space_.coordinates(row.point)[*order_->axis];
      const std::vector<double>& numbers = space_.dimensions()[*order_->axis].numbers;
      first = order_->sign * (numbers.empty() ? static_cast<double>(index) : numbers[index]);
    } else if (order_) {
      first = figure(order_->metric, order_->sign);
    }
    return {.point = row.point, .rank = rank_of(row), .order = {first, figure(analysis::named::cost_month, 1), row.point}};
  }

  void fill(const Row& row, Line& line) {
    for (const Metric& metric : row.metrics) {
      const analysis::KnownMetric* known = sections_.empty() ? nullptr : analysis::known_metric(metric);
      if (known != nullptr && std::find(sections_.begin(), sections_.end(), known->section) != sections_.end())
        add_column(analysis::without_cluster(metric), true);
    }
    for (const MetricColumn& column : columns_) {
      const bool is_lost_with = is_lost_with_its_place(row, column.name);
      const Metric* metric = is_lost_with ? nullptr : worst_of(row.metrics, column.name);
      line.cells.push_back(metric != nullptr ? column_cell(*metric) : is_lost_with ? "0" : "-");
      line.units.push_back(metric != nullptr ? metric->unit : is_lost_with ? "1/s" : "");
      line.errors.push_back(widest_side(metric));
      has_clusters_ = has_clusters_ || (metric != nullptr && metric->name != column.name);
    }
    if (!product_) {
      product_ = product_words(space_, row.point);
      counts_bytes_ = command_bytes_at(space_, row.point) > 0;
    }
    analysis::Scorecard card = analysis::scorecard_of(
        {.metrics = &row.metrics, .verdict = verdicts_.of(row), .words = *product_, .command_bytes = counts_bytes_ ? command_bytes_at(space_, row.point) : 0});
    std::vector<std::ptrdiff_t> kind;
    for (analysis::Score& score : card) {
      if (score.row->is_verdict()) score.text += alarm_suffix(row);
      if (!score.row->is_verdict() && row.metrics.empty()) score.text = score.words = "-";
      has_clusters_ = has_clusters_ || !score.cluster.empty();
      line.scores.push_back(score.text);
      if (score.row->loss) kind.push_back(score.is_known ? std::ranges::find(card, score.words, &analysis::Score::words) - card.begin() : -1);
    }
    if (kinds_.insert(std::move(kind)).second) examples_.push_back({{}, std::move(card)});
    const bool is_best = overview_.is_best(row.point) && (!row.expectations.empty() || !overview_.has_conditions());
    if (overview_.is_on_shortlist(row.point) && (!overview_.has_conditions() || shows_all_ || order_)) line.choice = is_best ? "best" : "shortlist";
    if (!row.alarms.empty() && analysis::verdict_of({}, row.alarms).is_met() && alarm_suffix(row).empty())
      line.choice += line.choice.empty() ? "!" : " !";
    if (const auto rival = overview_.safer_than(row.point); rival && overview_.has_conditions()) line.safer = words_.design(*rival);
    line.error = widest_side(most_down(row.metrics));
    const Metric* mean = worst_of(row.metrics, analysis::named::uptime_mean);
    if (mean != nullptr && has_figure(*mean)) line.mean = availability_said(*mean);
    line.is_mean_far_better = is_mean_far_better(worst_of(row.metrics, analysis::named::uptime_all), mean);
  }

  // Without it, a design with more partitions would only look worse.
  void put_mean_partition(analysis::Table& table) const {
    if (std::ranges::none_of(lines_, &Line::is_mean_far_better)) return;
    table.columns.push_back(analysis::figure_column(product_.value().say("Mean {partition}")));
    for (std::size_t r = 0; r < lines_.size(); ++r) table.rows[r].emplace_back(lines_[r].mean);
  }

  void put_axis(std::size_t axis, analysis::Table& table) const {
    const std::vector<std::string>& labels = space_.dimensions()[axis].labels;
    const bool has_numbers = std::all_of(labels.begin(), labels.end(), [](const std::string& label) { return label.find_first_of("0123456789") == 0; });
    table.columns.push_back(has_numbers ? analysis::figure_column(words_.title(axis)) : analysis::word_column(words_.title(axis)));
    for (std::size_t r = 0; r < lines_.size(); ++r) table.rows[r].emplace_back(words_.value(axis, space_.coordinates(lines_[r].point)[axis]));
  }

  // With --metrics, only the verdict.
  void put_scorecard(analysis::Table& table) {
    if (lines_.empty()) return;
    for (const analysis::JoinedRows& joined : analysis::joined_rows(examples_)) {
      const analysis::ScoreRow& row = analysis::score_rows()[joined.row];
      const auto text_of = [&](const Line& line) { return line.scores[joined.row]; };
      const bool are_equal =
          lines_.size() > 1 && std::ranges::all_of(lines_, [&](const Line& line) { return text_of(line) == text_of(lines_.front()); });
      if (!choice_.metrics.empty() && !row.is_verdict()) continue;
      if (row.metric == analysis::named::requests_succeeded) put_mean_partition(table);
      if (are_equal && choice_.rows == TableChoice::Rows::relevant) {
        equal_.push_back(joined.title + ": " + text_of(lines_.front()));
        continue;
      }
      table.columns.push_back(row.is_verdict() || row.loss ? analysis::word_column(joined.title) : analysis::figure_column(joined.title));
      for (std::size_t r = 0; r < lines_.size(); ++r) table.rows[r].emplace_back(text_of(lines_[r]));
    }
  }

  void put_column(std::size_t c, analysis::Table& table) {
    std::vector<const Line*> filled;
    for (const Line& line : lines_)
      if (c < line.cells.size() && line.cells[c] != "-") filled.push_back(&line);
    if (filled.empty()) {
      if (!choice_.metrics.empty() && !columns_[c].is_of_section) missing_.push_back(columns_[c].name);
      return;
    }
    const auto is_alike = [&](std::vector<std::string> Line::*what) {
      return std::all_of(filled.begin(), filled.end(), [&](const Line* line) { return (line->*what)[c] == (filled.front()->*what)[c]; });
    };
    const bool has_one_unit = is_alike(&Line::units);
    const analysis::Column heading = column_heading(columns_[c].name, has_one_unit ? filled.front()->units[c] : "");
    const auto has_figures = [](const Line& line) {
      return std::any_of(line.cells.begin(), line.cells.end(), [](const auto& cell) { return cell != "-"; });
    };
    const bool is_complete = std::count_if(lines_.begin(), lines_.end(), has_figures) == std::ssize(filled);
    constexpr double wide = 0.2;
    double error = 0;
    for (const Line* line : filled) error = std::max(error, line->errors[c]);
    if (error > wide && !columns_[c].name.ends_with(analysis::named::downtime)) uncertain_.push_back(heading.title + ' ' + error_words(error));
    if (hides_equal_columns_ && filled.size() > 1 && is_complete && has_one_unit && is_alike(&Line::cells)) {
      equal_.push_back(heading.title + ": " + filled.front()->cells[c] + (heading.subtitle.empty() ? "" : ' ' + heading.subtitle));
      return;
    }
    table.columns.push_back(heading);
    for (std::size_t r = 0; r < lines_.size(); ++r) {
      const Line& line = lines_[r];
      std::string& cell = table.rows[r].emplace_back(c < line.cells.size() ? line.cells[c] : "-").text;
      if (!has_one_unit && cell != "-") cell += ' ' + line.units[c].substr(0, line.units[c].find('/'));
    }
  }

  std::string rows_shown() const {
    const std::string counts = fmt::format("{} of {}", analysis::grouped(lines_.size()), analysis::counted(overview_.points(), "rows"));
    if (order_) return "The first " + counts + '.';
    if (overview_.has_conditions()) return counts + ": the best design under each condition.";
    const auto is_shown = [&](const Line& line) { return overview_.is_on_shortlist(line.point); };
    const auto hidden = shortlisted_ - static_cast<std::uint64_t>(std::count_if(lines_.begin(), lines_.end(), is_shown));
    return hidden == 0 ? counts + '.' : fmt::format("{}; {} more are on the shortlist.", counts, analysis::grouped(hidden));
  }

  void put_notes(analysis::Table& table) const {
    const auto has_mark = [&](std::string_view part) {
      return std::ranges::any_of(lines_, [&](const Line& line) { return (line.choice + line.scores.front()).find(part) != std::string::npos; });
    };
    std::vector<std::string>& notes = table.notes;
    if (choice_.metrics.empty()) notes.emplace_back("The failure columns show what share of requests fails, and for how long.");
    if (!equal_.empty()) notes.push_back(fmt::format("The same in all rows. {}.", fmt::join(equal_, ". ")));
    if (has_mark("shortlist")) notes.emplace_back("Shortlist: the valid, Pareto-optimal designs.");
    if (has_mark("!")) notes.emplace_back("! marks a design with an alarm. To list the alarms, use --section point_alarms.");
    if (has_mark("undecided")) notes.emplace_back("Undecided: the limit of an expectation lies within the 95 % interval.");
    if (!missing_.empty())
      notes.push_back(fmt::format("No figures for {}. Some need a simulation, or a line under 'expect:'.", analysis::listed(missing_)));
    std::vector<std::string> facts;
    if (lines_.size() < overview_.points()) facts.push_back(rows_shown());
    for (std::size_t axis = 0; axis < space_.dimensions().size(); ++axis)
      if (const std::string fact = "Zones are in " + words_.region(axis) + '.'; !words_.region(axis).empty() && std::count(facts.begin(), facts.end(), fact) == 0)
        facts.push_back(fact);
    std::vector<std::uint64_t> points(std::min(lines_.size(), usual_conditions));
    std::ranges::transform(std::span(lines_).first(points.size()), points.begin(), &Line::point);
    for (std::string& sentence : chosen_regions_said(space_, points)) facts.push_back(std::move(sentence));
    if (has_clusters_)
      facts.push_back(cluster_.empty()
                          ? "The availability counts the time in which all clusters are up. All other figures refer to the worst cluster."
                          : "The figures refer to cluster " + cluster_ + '.');
    const auto widest = std::max_element(lines_.begin(), lines_.end(), [](const Line& a, const Line& b) { return a.error < b.error; });
    std::vector<std::string> errors = uncertain_;
    if (widest != lines_.end() && widest->error > 0) errors.insert(errors.begin(), "Downtime " + error_words(widest->error));
    if (!errors.empty())
      facts.push_back(fmt::format("{}. Widest 95 % intervals: {}.", overview_.replications() == 0 ? "Computed analytically" : "Simulated",
                                  fmt::join(errors, ", ")));
    if (!facts.empty()) notes.push_back(fmt::format("{}", fmt::join(facts, " ")));
  }

  const Space& space_;
  const Overview& overview_;
  const TableChoice& choice_;
  AxisWords words_;
  PointVerdicts verdicts_{space_};
  std::optional<analysis::ProductWords> product_;
  std::string cluster_;
  bool shows_all_, hides_equal_columns_ = false, has_clusters_ = false;
  bool counts_bytes_ = false;  // As the first design does. Only then is the scenario of each row read.
  std::optional<SortOrder> order_;
  std::vector<MetricColumn> columns_;
  std::vector<std::string> sections_, missing_, equal_, uncertain_;
  std::vector<Line> lines_;
  // Whole scorecards would take kilobytes for each row. To join columns, one is enough for each pattern of equal and missing losses.
  std::set<std::vector<std::ptrdiff_t>> kinds_;
  std::vector<analysis::NamedScorecard> examples_;
  std::uint64_t shortlisted_ = 0;
};

}  // namespace

bool is_metric_section(std::string_view name) {
  const auto sections = analysis::metric_sections();
  return std::any_of(sections.begin(), sections.end(), [&](const analysis::MetricSection& section) { return section.key == name; });
}

Result<void> check(const TableChoice& choice, const Space& space) {
  std::vector<std::string> names;
  for (const analysis::KnownMetric& known : analysis::known_metrics()) names.emplace_back(known.name);
  for (const std::string& name : choice.metrics)
    if (!is_metric_section(name) && analysis::known_metric(full_name(name)) == nullptr)
      return fail(Place{}, "--metrics: there is no metric '" + analysis::plain(name) + '\'' + suggest(name, names));
  for (const Dimension& dimension : space.dimensions()) names.push_back(dimension.name);
  if (!choice.sort.empty() && !sort_order(choice.sort, space))
    return fail(Place{}, "--sort: there is no metric or axis '" + analysis::plain(choice.sort) + '\'' + suggest(choice.sort, names));
  return {};
}

analysis::Table design_table(const Space& space, const Overview& overview, const EachRow& rows, const TableChoice& choice) {
  DesignTable table(space, overview, choice);
  rows([&](Row&& row) { table.add(std::move(row)); });
  return table.table();
}

}  // namespace nines::scenarios
