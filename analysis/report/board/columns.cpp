// The columns of a board, with the cells and the marks of each row.
#include <algorithm>
#include <cmath>

#include "analysis/report/board/parts.hpp"
#include "analysis/report/format.hpp"
#include "analysis/report/whole_and_parts.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"

namespace nines::analysis::board {
namespace {

constexpr double minutes_in_a_year = 525'960;
constexpr std::size_t most_further_columns = 3;

// What `of` gives for all designs with figures, if it is the same.
template <class Of>
auto shared_by(const Shown& shown, const Of& of) -> std::optional<decltype(of(*shown.front()))> {
  std::optional<decltype(of(*shown.front()))> first;
  for (const Design* design : shown) {
    if (design->metrics.empty()) continue;
    if (first && *first != of(*design)) return std::nullopt;
    first = of(*design);
  }
  return first;
}

// The strictest requirement on a metric, if all designs have it.
std::optional<Target> target_on(const Shown& shown, const std::string& metric) {
  const auto strictest = [&](const Design& design) {
    std::optional<Target> found;
    for (const Target& one : design.targets)
      if (one.metric == metric && (!found || (one.value > found->value) == one.is_minimum)) found = one;
    return found;
  };
  return shared_by(shown, strictest).value_or(std::nullopt);
}

void put_target(Column& column, double value, const std::string& cell, std::string words) {
  column.target = value;
  column.required = cell;
  column.target_words = std::move(words);
}

std::string amount_said(double amount) {
  std::string words = money_said(amount, "");
  words.pop_back();
  return words;
}

void put_cost(const Shown& shown, Board& board) {
  const std::optional<std::string> currency = shared_by(shown, currency_of);
  const bool has_one = currency && !currency->empty();
  Column column{named::cost_month, "Cost", has_one ? *currency + "/mo" : "a month"};
  if (const auto budget = target_on(shown, column.metric); budget && has_one && !budget->is_minimum)
    put_target(column, budget->value, "≤ " + amount_said(budget->value),
               "budget " + amount_said(budget->value));
  board.columns.push_back(std::move(column));
  for (std::size_t r = 0; r < shown.size(); ++r) {
    Cell& cell = board.rows[r].cells.emplace_back();
    const Metric* cost = shown[r]->find(named::cost_month);
    const std::optional<double> known = cost == nullptr ? std::nullopt
                                        : cost->value   ? cost->value
                                                        : cost->low;
    if (!known) continue;
    cell.text = (cost->value ? "" : "≥ ") +
                (has_one ? amount_said(*known) : money_said(*known, currency_of(*shown[r])));
    if (has_one) cell.value = known;
  }
}

// What was never seen has only an upper limit.
Cell minutes_cell(const Metric* metric) {
  if (metric == nullptr || (!metric->value && !metric->high)) return {};
  const double minutes = metric->value.value_or(metric->high.value_or(0));
  return {(metric->value || minutes == 0 ? "" : "≤ ") + said(minutes), minutes};
}

void put_downtime(const Shown& shown, Board& board) {
  Column column{named::downtime, "Downtime", "min/year"};
  if (const auto level = target_on(shown, named::uptime_all); level && level->is_minimum) {
    const double minutes = (1 - level->value) * minutes_in_a_year;
    put_target(column, minutes, "≤ " + said(minutes), level_text(level->value) + " allows " + said(minutes));
  } else if (const auto most = target_on(shown, named::downtime); most && !most->is_minimum) {
    put_target(column, most->value, "≤ " + said(most->value), said(most->value) + " allowed");
  }
  board.columns.push_back(std::move(column));
  for (std::size_t r = 0; r < shown.size(); ++r) {
    Cell& cell = board.rows[r].cells.emplace_back(minutes_cell(shown[r]->find(named::downtime)));
    cell.part = shown[r]->value(named::downtime_systemic);
  }
}

// Results of earlier releases have only the total.
void put_quorum_loss(const Shown& shown, Board& board) {
  const auto lacks_parts = [](const Design* design) {
    const Metric *total = design->find(named::quorum_per_year),
                 *part = design->find(named::quorum_infrastructure);
    return total != nullptr && has_figure(*total) && (part == nullptr || !has_figure(*part));
  };
  const char* name =
      std::ranges::any_of(shown, lacks_parts) ? named::quorum_per_year : named::quorum_infrastructure;
  board.columns.push_back({name, "Quorum loss", "once in"});
  for (std::size_t r = 0; r < shown.size(); ++r) {
    Cell& cell = board.rows[r].cells.emplace_back();
    const Metric* lost = shown[r]->find(name);
    if (lost != nullptr && is_bound(*lost) && !lost->high && lost->low > 0.0)
      cell.text = "< " + interval_said(*lost->low);
    if (lost == nullptr || (!lost->value && !lost->high)) continue;
    const double per_year = lost->value.value_or(lost->high.value_or(0));
    constexpr double rarest = 1e-6;
    cell.value = per_year;
    cell.text = per_year <= 0       ? "never"
                : per_year < rarest ? "> 1,000,000 years"
                                    : (lost->value ? "" : "> ") + interval_said(per_year);
  }
}

std::string load_number(double per_s, const Design& design) {
  return rate_number(design.command_bytes > 0 ? per_s * design.command_bytes / 1e6 : per_s);
}

void put_throughput(const Shown& shown, Board& board) {
  const auto unit_of = [](const Design& design) {
    return std::string(design.command_bytes > 0 ? "MB/s" : "per s");
  };
  Column column{named::throughput_healthy, "Throughput", shared_by(shown, unit_of).value_or("")};
  const bool has_one_size =
      shared_by(shown, [](const Design& one) { return std::round(one.command_bytes); }).has_value();
  const auto asked = target_on(shown, column.metric);
  const std::optional<double> load = shared_by(shown, [](const Design& design) { return design.load_per_s; });
  const double needed = std::max(load.value_or(0), asked && asked->is_minimum ? asked->value : 0);
  if (needed > 0 && load && has_one_size) {
    const std::string number =
        load_number(needed, **std::ranges::max_element(shown, {}, &Design::command_bytes));
    put_target(column, needed, "≥ " + number, number + " needed");
  }
  for (std::size_t r = 0; r < shown.size(); ++r) {
    const Design& design = *shown[r];
    Cell& cell = board.rows[r].cells.emplace_back();
    const std::optional<double> healthy = design.value(column.metric);
    if (!healthy) continue;
    cell.text = load_number(*healthy, design);
    if (design.brokers_per_s) cell.text += " (" + load_number(*design.brokers_per_s, design) + ')';
    if (column.unit.empty()) cell.text += design.command_bytes > 0 ? " MB/s" : "/s";
    if (has_one_size) cell.value = healthy;
  }
  board.columns.push_back(std::move(column));
}

// The usual columns and the marks show these, or no reader would compare designs by them.
bool needs_no_column(const std::string& metric) {
  constexpr std::array shown{named::cost_month,      named::uptime_all,       named::nines,
                             named::downtime,        named::demand_met,       named::throughput_healthy,
                             named::backup_interval, named::recommended_size, named::cpu_baseline,
                             named::rebuild};
  return std::ranges::count(shown, metric) > 0 || metric.starts_with("layout.") ||
         metric.starts_with("loss.") || metric == in_bytes(named::throughput_healthy);
}

std::vector<std::string> further_metrics(const Shown& shown, const Question& question) {
  std::vector<std::string> wanted = question.varied, all;
  if (question.basis == Question::Basis::total || question.kind == Question::Kind::list)
    wanted.insert(wanted.begin(), named::cost_total_year);
  // Without the mean partition, a design with more partitions would only look worse.
  const auto has_better_mean = [](const Design* design) {
    return !design->is_ruled_out() &&
           is_mean_far_better(design->find(named::uptime_all), design->find(named::uptime_mean));
  };
  if (std::ranges::any_of(shown, has_better_mean)) wanted.emplace_back(named::uptime_mean);
  for (const Design* design : shown)
    for (const Target& target : design->targets) wanted.push_back(target.metric);
  for (const std::string& metric : wanted) {
    const auto has_it = [&](const Design* design) { return design->find(metric) != nullptr; };
    const std::ptrdiff_t enough =
        question.kind == Question::Kind::list ? 1 : std::min<std::ptrdiff_t>(2, std::ssize(shown));
    if (needs_no_column(metric) || std::ranges::count(all, metric) > 0) continue;
    if (all.size() < most_further_columns && std::ranges::count_if(shown, has_it) >= enough)
      all.push_back(metric);
  }
  return all;
}

// If clients have an RTO too, the recovery is over only when they are served again.
Metric as_clients_see_it(Metric metric, const Design& design) {
  for (const LossKind kind : {LossKind::zone_destroyed, LossKind::region_destroyed}) {
    const bool is_required =
        std::ranges::count(design.targets, loss_metric(kind, "seconds"), &Target::metric) > 0;
    const std::optional<LossOutcome>& loss = design.loss(kind);
    if (metric.name == named::rto && metric.value && is_required && loss)
      metric.value = std::max(*metric.value, loss->seconds);
  }
  return metric;
}

void put_further(const std::string& name, const Shown& shown, Board& board) {
  Column column{name, figure_called(name)};
  const auto target = target_on(shown, name);
  for (std::size_t r = 0; r < shown.size(); ++r) {
    Cell& cell = board.rows[r].cells.emplace_back();
    const Metric* own = shown[r]->find(name);
    if (own == nullptr) continue;
    const Metric metric = as_clients_see_it(*own, *shown[r]);
    if (std::string text = figure_text(metric); !text.empty()) cell.text = std::move(text);
    // A bar from zero would make all shares near 100 % look alike.
    const KnownMetric* known = known_metric(name);
    const bool is_level =
        known != nullptr && (known->quantity == Quantity::uptime || known->quantity == Quantity::level);
    if (!is_level) cell.value = metric.value;
    if (!target || column.target) continue;
    Metric limit = without_figure(name, metric.unit, "");
    limit.value = target->value;
    const std::string text = is_level ? level_text(target->value) : figure_text(limit);
    put_target(column, target->value, (target->is_minimum ? "≥ " : "≤ ") + text,
               (target->is_minimum ? "at least " : "at most ") + text);
  }
  board.columns.push_back(std::move(column));
}

// A further figure that all designs share becomes a note.
void fold_equal_columns(std::size_t first, Board& board) {
  std::vector<std::string> shared;
  for (std::size_t c = board.columns.size(); board.rows.size() > 1 && c-- > first;) {
    const std::string text = board.rows.front().cells[c].text;
    if (std::ranges::any_of(board.rows, [&](const Row& row) { return row.cells[c].text != text; })) continue;
    if (text != "-") shared.insert(shared.begin(), board.columns[c].title + " (" + text + ')');
    board.columns.erase(board.columns.begin() + static_cast<std::ptrdiff_t>(c));
    for (Row& row : board.rows) row.cells.erase(row.cells.begin() + static_cast<std::ptrdiff_t>(c));
  }
  if (!shared.empty()) board.notes.push_back("All rows have the same " + listed(shared) + '.');
}

Outcome outcome_for(LossKind kind, const Design& design) {
  Outcome outcome{.failure = loss_keys.at(static_cast<std::size_t>(kind))};
  const std::optional<LossOutcome>& loss = design.loss(kind);
  if (!loss) return outcome;
  outcome.mark = mark_of(*loss);
  outcome.seconds = loss->seconds;
  outcome.survives = survives(*loss);
  const std::string time = loss->seconds > 0 ? time_said(loss->seconds) : "0 s";
  outcome.text = symbol_of(*outcome.mark) + ((loss->is_lower_bound ? " >" : " ") + time);
  const char* verb = outcome.survives                    ? "It survives"
                     : outcome.mark == FailureMark::down ? "It does not survive"
                                                         : "It recovers from";
  outcome.words = verb + (" the loss of a " + place_called(kind, design)) +
                  ". Requests that fail: " + failing_said(*loss, "") +
                  (loss->cause.empty() ? "" : " (" + loss->cause + ')') + '.';
  if (loss->lost_s > 0) outcome.words += " Data lost: " + lost_said(*loss) + '.';
  return outcome;
}

}  // namespace

void put_columns(const Shown& shown, const Question& question, Board& board) {
  put_cost(shown, board);
  put_downtime(shown, board);
  put_quorum_loss(shown, board);
  put_throughput(shown, board);
  if (!is_systemic_alike(shown)) {
    board.columns.push_back({named::downtime_systemic, "Errors, bugs", "min/year"});
    for (std::size_t r = 0; r < shown.size(); ++r)
      board.rows[r].cells.push_back(minutes_cell(shown[r]->find(named::downtime_systemic)));
  }
  const std::size_t first_further = board.columns.size();
  for (const std::string& metric : further_metrics(shown, question)) put_further(metric, shown, board);
  fold_equal_columns(first_further, board);
  for (const LossKind kind : marked_failures) {
    const auto called = [&](const Design& design) { return place_called(kind, design); };
    board.failures.push_back(shared_by(shown, called).value_or(place_called(kind, {})));
    for (std::size_t r = 0; r < shown.size(); ++r)
      board.rows[r].marks.push_back(outcome_for(kind, *shown[r]));
  }
}

}  // namespace nines::analysis::board
