#include "sim/commands/report/sweep_designs.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <map>
#include <memory>
#include <set>
#include <utility>

#include "analysis/stats/known_metrics.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "sim/commands/sweep/aims.hpp"
#include "sim/commands/sweep/axis_words.hpp"
#include "sim/commands/sweep/board/sweep_board.hpp"
#include "sim/commands/sweep/conditions.hpp"
#include "sim/commands/sweep/design_table.hpp"
#include "sim/commands/sweep/metric_columns.hpp"
#include "sim/commands/sweep/standings.hpp"
#include "sim/run/figures/expect.hpp"

namespace nines::scenarios {
namespace {

using analysis::SweepRow;
using analysis::SweepVerdict;

// Orders designs by cost, then by downtime. Unknown figures come last.
std::pair<double, double> cost_order(const analysis::Aims& aims) {
  const auto known = [](double value) { return std::isnan(value) ? std::numeric_limits<double>::infinity() : value; };
  return {known(aims.cost), known(aims.downtime)};
}

bool sets_expectations(const Dimension& dimension) {
  return dimension.name == "expect" || dimension.name.starts_with("expect.") || std::any_of(dimension.also.begin(), dimension.also.end(), sets_expectations);
}

// The lines of `expect:` at each point. Reading a scenario takes a millisecond, so they are read once unless an axis changes them.
class PointExpectations {
 public:
  explicit PointExpectations(const Space& space)
      : space_(&space), varies_(std::any_of(space.dimensions().begin(), space.dimensions().end(), sets_expectations)) {}

  bool varies() const { return varies_; }

  const std::vector<Expectation>& at(std::uint64_t point) {
    if (is_read_ && !varies_) return lines_;
    const auto scenario = space_->without_trace(point);
    is_read_ = scenario && *scenario;
    lines_ = is_read_ ? (*scenario)->expect : std::vector<Expectation>();
    return lines_;
  }

 private:
  const Space* space_;
  bool varies_, is_read_ = false;
  std::vector<Expectation> lines_;
};

// The row as `nines sweep` passed it to its overview.
Row overview_row(std::uint64_t point, SweepRow stored, const std::vector<Expectation>& lines) {
  Row row{.point = point, .replications = stored.replications, .years = 0, .fingerprint = {}, .metrics = std::move(stored.metrics), .expectations = {}, .warnings = {}};
  row.alarms = std::move(stored.alarms);
  if (row.replications > 0) row.fingerprint = std::to_string(point);  // Simulated histories differ from each other.
  row.expectations = judge(lines, row.metrics);
  if (stored.expectations == SweepVerdict::none || stored.expectations == sweep_verdict(row.expectations)) return row;
  // The stored verdict counts. An advice also has requirements that no expectation contains, such as the number of zones.
  const analysis::Verdict verdict = stored.expectations == SweepVerdict::passed   ? analysis::Verdict::passed
                                    : stored.expectations == SweepVerdict::failed ? analysis::Verdict::failed
                                                                                  : analysis::Verdict::undecided;
  bool is_explained = false;
  for (analysis::Expectation& line : row.expectations) {
    if (line.verdict == analysis::Verdict::passed) continue;
    line.verdict = verdict;
    is_explained = true;
  }
  if (!is_explained) row.expectations.push_back({.text = "all requirements", .verdict = verdict, .because = "see nines advise"});
  return row;
}

// The rows that a page could show, as an overview reads them. An advice has only a price and a throughput of most designs: these are left out.
EachRow overview_rows(const analysis::SweepStream& stream, const std::optional<StoredAdvice>& advice, PointExpectations& lines, std::uint64_t& left_out) {
  return [&](const std::function<void(Row &&)>& to) {
    left_out = 0;
    stream.each([&](std::uint64_t point, SweepRow&& row) {
      if (advice) keep_cluster(advice->cluster, row.metrics);  // Only the advised row has the other clusters, and it must not look worse.
      if (advice && most_down(row.metrics) == nullptr && point != advice->point)
        ++left_out;
      else
        to(overview_row(point, std::move(row), lines.at(point)));
    });
  };
}

// A few figures of each of these rows, in the order of the points.
struct RowDigests {
  std::vector<std::uint64_t> points;
  std::vector<analysis::Aims> aims;
  std::vector<SweepVerdict> verdicts;

  std::optional<std::size_t> index_of(std::optional<std::uint64_t> point) const {
    const auto found = std::lower_bound(points.begin(), points.end(), point.value_or(0));
    return point && found != points.end() && *found == *point ? std::optional(static_cast<std::size_t>(found - points.begin())) : std::nullopt;
  }
};

RowDigests digests_of(const EachRow& rows, Overview& overview) {
  RowDigests digests;
  rows([&](Row&& row) {
    digests.points.push_back(row.point);
    digests.aims.push_back(aims_of(row.metrics));
    digests.verdicts.push_back(sweep_verdict(row.expectations));
    overview.add(row);
  });
  overview.finish(rows);
  return digests;
}

// Marks the points at a few evenly spread values of each condition. A sample of single points would leave no complete line and no complete frontier.
std::vector<bool> at_sampled_conditions(const Space& space, const std::vector<std::uint64_t>& points) {
  constexpr std::size_t fewest_values = 3;
  const std::vector<std::size_t> lengths = space.shape();
  std::vector<std::size_t> values(lengths.size());  // How many of each condition are kept; 0 for other axes.
  for (std::size_t d = 0; d < lengths.size(); ++d)
    if (space.dimensions()[d].is_condition) values[d] = lengths[d];
  for (auto rows = static_cast<double>(points.size()); rows > most_designs && !values.empty();) {
    std::size_t& most = *std::max_element(values.begin(), values.end());
    if (most <= fewest_values) break;
    rows *= static_cast<double>(most - 1) / static_cast<double>(most);
    --most;
  }
  const auto is_kept = [&](std::size_t d, std::size_t index) {
    if (values[d] == 0 || values[d] == lengths[d]) return true;
    const std::size_t last = lengths[d] - 1, step = (index * (values[d] - 1) + last - 1) / last;  // The first kept value that is not below `index`.
    return step * last / (values[d] - 1) == index;
  };
  std::vector<bool> marks(points.size(), true);
  for (std::size_t i = 0; i < points.size(); ++i) {
    const std::vector<std::size_t> at = space.coordinates(points[i]);
    for (std::size_t d = 0; d < at.size(); ++d) marks[i] = marks[i] && is_kept(d, at[d]);
  }
  return marks;
}

// Which rows the page holds: `detailed` if it is a row, then the members of each group in turn, then the others.
std::vector<bool> kept_rows(const Space& space, const RowDigests& digests, std::size_t detailed, std::vector<std::vector<bool>> groups) {
  const std::vector<bool> sampled = at_sampled_conditions(space, digests.points);
  std::vector<bool> required(sampled.size());
  for (std::size_t i = 0; i < sampled.size(); ++i) {
    required[i] = i == detailed;
    for (std::vector<bool>& group : groups) group[i] = group[i] && sampled[i];
  }
  groups.insert(groups.begin(), required);
  groups.push_back(sampled);
  return sample_for_page(digests.aims, groups);
}

void count_best(const Space& space, const RowDigests& digests, const std::vector<bool>& best, Designs::Counts& counts) {
  std::set<std::uint64_t> conditions, designs;
  for (std::size_t i = 0; i < best.size(); ++i) {
    const PointParts parts = parts_of(space, digests.points[i]);
    conditions.insert(parts.conditions);
    if (best[i]) designs.insert(parts.design);
  }
  counts.best_designs = designs.size();
  counts.unmet_conditions = conditions.size() - static_cast<std::size_t>(std::count(best.begin(), best.end(), true));
}

Designs without_rows(const Space& space, const analysis::Provenance& from, Designs::Kind kind) {
  Designs designs{.name = from.scenario, .question = {}, .answer = {}, .axes = {}, .all = {}, .version = from.version, .build = from.build, .kind = kind};
  designs.dimensions = space.dimensions();
  designs.traded_metrics = metrics_of_axes(space);
  const AxisWords words(space);
  for (std::size_t d = 0; d < designs.dimensions.size(); ++d) {
    const Dimension& dimension = designs.dimensions[d];
    designs.axes.push_back(words.title(d));
    std::vector<std::string>& values = designs.short_values.emplace_back(dimension.labels);
    if (!words.region(d).empty()) continue;  // The name of a design needs its region.
    for (std::size_t i = 0; i < values.size(); ++i) values[i] = words.value(d, i);
  }
  return designs;
}

// Gives each row its requirements. Rows with equal conditions share them.
void add_limits(const Space& space, const PointExpectations& lines, const std::optional<StoredAdvice>& advice, std::vector<DesignRow>& rows) {
  std::map<std::uint64_t, std::vector<DesignLimit>> known;
  for (DesignRow& row : rows) {
    const auto [found, is_new] = known.try_emplace(lines.varies() ? row.point : parts_of(space, row.point).conditions);
    if (is_new)
      if (const auto scenario = space.without_trace(row.point); scenario && *scenario) found->second = limits_of(**scenario);
    row.limits = found->second;
    if (!advice || advice->peak_per_s <= 0) continue;
    const std::string prefix = advice->cluster.empty() ? "" : advice->cluster + '.';
    row.limits.push_back({.kind = DesignLimit::Kind::peak, .metric = prefix + analysis::named::throughput_healthy, .value = advice->peak_per_s});
  }
}

}  // namespace

Designs sweep_designs(const Space& space, const analysis::SweepStream& stream, const std::optional<StoredAdvice>& advice) {
  PointExpectations lines(space);
  Overview overview(space);
  Designs designs = without_rows(space, stream.provenance, advice ? Designs::Kind::advice : Designs::Kind::sweep);
  std::uint64_t only_priced = 0;
  const EachRow rows = overview_rows(stream, advice, lines, only_priced);
  const RowDigests digests = digests_of(rows, overview);
  const std::size_t size = digests.points.size();
  const bool has_conditions = overview.has_conditions();
  if (advice && advice->answer)
    designs.answer = *advice->answer;
  else if (size > 0)
    designs.answer = overview.book(designs.name).answer;
  if (!advice && size > 0) {
    analysis::board::Board board = board::sweep_board(space, overview, rows, board::rows_beside_a_chart);
    for (analysis::board::Row& row : board.rows) row.metrics.clear();  // A page draws only the cells.
    designs.answer.board = std::make_shared<const analysis::board::Board>(std::move(board));
  }
  // Without conditions, the table of the answer would repeat that of the page.
  if (has_conditions && !advice) designs.answer.table = design_table(space, overview, rows, {});

  if (size > 0) designs.words = product_words(space, digests.points.front());
  designs.aims = overview.aims_said("downtime");
  if (!advice) designs.extremes = overview.extremes();
  if (!advice && overview.pick()) {
    Overview::Reason reason = overview.reason();
    designs.reason = std::move(reason.words);
    designs.is_chosen_by_price = reason.is_price;
  }
  if (!advice) designs.gives_up = has_conditions ? overview.best_gives_up() : overview.pick_gives_up();

  std::optional<std::size_t> picked = advice ? digests.index_of(advice->point) : std::nullopt;
  if (!picked && overview.pick()) picked = digests.index_of(overview.pick()->point);
  std::vector<bool> frontier(size), shortlist(size), best(size);
  for (std::size_t i = 0; i < size; ++i) {
    frontier[i] = overview.is_on_frontier(digests.points[i]);
    shortlist[i] = overview.is_on_shortlist(digests.points[i]);
    best[i] = has_conditions && shortlist[i] && digests.verdicts[i] == SweepVerdict::passed && overview.is_best(digests.points[i]);
  }
  designs.counts.shortlist = static_cast<std::uint64_t>(std::count(shortlist.begin(), shortlist.end(), true));
  // Without a recommendation, the first design that is offered is shown in detail.
  const auto offered = std::find(shortlist.begin(), shortlist.end(), true);
  const auto detailed = picked.value_or(offered == shortlist.end() ? 0 : static_cast<std::size_t>(offered - shortlist.begin()));
  const std::vector<bool> kept = kept_rows(space, digests, detailed, {best, shortlist, frontier});

  designs.counts.all = only_priced;
  if (has_conditions) count_best(space, digests, best, designs.counts);
  for (std::size_t i = 0; i < size; ++i) count(digests.aims[i], frontier[i], digests.verdicts[i], designs.counts);
  stream.each([&](std::uint64_t point, SweepRow&& row) {
    const auto i = digests.index_of(point);
    if (!i || !kept[*i]) return;
    if (i == picked && !has_conditions) designs.chosen = designs.all.size();
    const bool is_evaluated = !std::isnan(digests.aims[*i].downtime) || std::ranges::any_of(row.metrics, analysis::is_withheld);
    if (*i == detailed && is_evaluated) designs.detailed = designs.all.size();
    keep_cluster(advice ? advice->cluster : varied_cluster(space), row.metrics);
    DesignRow design{{.metrics = std::move(row.metrics), .alarms = std::move(row.alarms)}};
    design.expectations = row.expectations;
    design.point = point;
    design.replications = row.replications;
    design.is_beaten = !frontier[*i];
    design.coordinates = space.coordinates(point);
    design.is_best = best[*i];
    design.is_on_shortlist = shortlist[*i] || (advice && i == picked && row.expectations == SweepVerdict::passed);
    for (std::size_t d = 0; d < designs.dimensions.size(); ++d) design.values.push_back(designs.dimensions[d].labels[design.coordinates[d]]);
    designs.all.push_back(std::move(design));
  });
  add_limits(space, lines, advice, designs.all);
  return designs;
}

EachRow stored_rows(const Space& space, const analysis::SweepStream& stream) {
  return [&stream, lines = std::make_shared<PointExpectations>(space)](const std::function<void(Row &&)>& to) {
    stream.each([&](std::uint64_t point, SweepRow&& row) { to(overview_row(point, std::move(row), lines->at(point))); });
  };
}

analysis::SweepStandings stored_standings(const Space& space, const analysis::SweepStream& stream, const std::optional<StoredAdvice>& advice) {
  PointExpectations lines(space);
  Overview overview(space);
  std::uint64_t only_priced = 0;
  const RowDigests ranked = digests_of(overview_rows(stream, advice, lines, only_priced), overview);
  analysis::SweepStandings standings = empty_standings();
  stored_rows(space, stream)([&](Row&& row) {
    auto& point = standings.points.emplace_back(ranked.index_of(row.point) ? ranked_point(row, overview) : unranked_point(row));
    if (advice && advice->point) point.is_best = row.point == *advice->point && sweep_verdict(row.expectations) == SweepVerdict::passed;
  });
  return standings;
}

std::shared_ptr<const analysis::board::Board> stored_board(const Space& space, const analysis::SweepStream& stream, const std::optional<StoredAdvice>& advice) {
  if (advice) return advice->answer ? advice->answer->board : nullptr;
  Overview overview(space);
  const EachRow rows = stored_rows(space, stream);
  rows([&](Row&& row) { overview.add(row); });
  overview.finish(rows);
  return std::make_shared<const analysis::board::Board>(board::sweep_board(space, overview, rows));
}

std::vector<bool> sample_for_page(std::span<const analysis::Aims> aims, const std::vector<std::vector<bool>>& groups) {
  std::vector<bool> kept(aims.size());
  std::size_t room = most_designs;
  for (const std::vector<bool>& is_member : groups) {
    std::vector<std::size_t> group;
    for (std::size_t i = 0; i < aims.size(); ++i)
      if (is_member[i] && !kept[i]) group.push_back(i);
    std::stable_sort(group.begin(), group.end(), [&](std::size_t a, std::size_t b) { return cost_order(aims[a]) < cost_order(aims[b]); });
    const std::size_t taken = std::min(room, group.size());
    for (std::size_t n = 0; n < taken; ++n) kept[group[n * (group.size() - 1) / std::max<std::size_t>(1, taken - 1)]] = true;
    room -= taken;
  }
  return kept;
}

std::vector<DesignLimit> limits_of(const Scenario& scenario) {
  using Comparison = Expectation::Comparison;
  std::vector<DesignLimit> limits;
  limits.reserve(scenario.expect.size() + scenario.clusters.size());
  for (const Expectation& line : scenario.expect)
    limits.push_back({.metric = line.metric,
                      .is_minimum = line.comparison == Comparison::at_least || line.comparison == Comparison::greater,
                      .value = line.value,
                      .currency = line.currency});
  for (const Cluster& cluster : scenario.clusters) {
    const std::string prefix = scenario.clusters.size() > 1 ? cluster.name + '.' : "";
    if (const double demand = demand_of(cluster); demand > 0)
      limits.push_back({.kind = DesignLimit::Kind::load, .metric = prefix + analysis::named::throughput_healthy, .value = demand});
  }
  return limits;
}

SweepVerdict sweep_verdict(const std::vector<analysis::Expectation>& judged) {
  if (judged.empty()) return SweepVerdict::none;
  const analysis::Verdict verdict = worst(judged);
  return verdict == analysis::Verdict::passed   ? SweepVerdict::passed
         : verdict == analysis::Verdict::failed ? SweepVerdict::failed
                                                : SweepVerdict::undecided;
}

void count(const analysis::Aims& aims, bool is_on_frontier, SweepVerdict verdict, Designs::Counts& counts) {
  ++counts.all;
  if (!std::isnan(aims.downtime)) ++counts.with_downtime;
  if (is_on_frontier) ++counts.frontier;
  if (verdict == SweepVerdict::passed) ++counts.passed;
}

}  // namespace nines::scenarios
