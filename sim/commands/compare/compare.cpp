#include "sim/commands/compare/compare.hpp"

#include <algorithm>
#include <cmath>
#include <optional>
#include <set>

#include <fmt/format.h>

#include "analysis/report/alarms.hpp"
#include "analysis/report/board/board.hpp"
#include "analysis/report/format.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/scorecard/standing.hpp"
#include "analysis/report/scorecard/total.hpp"
#include "analysis/report/scorecard/views.hpp"
#include "analysis/report/verdict_scope.hpp"
#include "analysis/report/whole_and_parts.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/text.hpp"
#include "models/workload/capacity.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/compare/changes.hpp"
#include "sim/commands/compare/decision.hpp"
#include "sim/commands/compare/difference.hpp"
#include "sim/commands/compare/worth.hpp"
#include "sim/run/bill/yearly_total.hpp"
#include "sim/run/figures/design_scorecard.hpp"
#include "sim/run/figures/ranking_words.hpp"
#include "sim/run/figures/subject.hpp"
#include "sim/run/uncertain_design.hpp"

namespace nines::scenarios {
namespace {

using analysis::Metric;
using analysis::Metrics;
using analysis::rough_money_said;
namespace named = analysis::named;

struct Line {
  std::string name, prefix;
  const Side* side = nullptr;
  const JudgedSide* judged = nullptr;

  bool is_ruled_out() const { return judged->verdict.kind >= analysis::DesignVerdict::Kind::missed; }
  std::string cluster() const { return prefix.substr(0, prefix.empty() ? 0 : prefix.size() - 1); }
  analysis::DesignStanding standing() const { return {side->metrics, judged->verdict.kind, cluster()}; }
  const Metric* find(const std::string& own) const { return analysis::find(side->metrics, prefix + own); }
  // Costs belong to the whole scenario, not to one cluster.
  const Metric* cost(const char* own) const { return analysis::find(judged->metrics, own); }
};

// ", but NAME is less safe. If a zone fails, ...". Empty if `chosen` gives up nothing against `other`.
std::string but_less_safe(const Line& chosen, const Line& other, const std::string& name = "it") {
  const std::string clauses = given_up_said(chosen.standing(), other.standing());
  return clauses.empty() ? clauses : ", but " + name + " is less safe. " + clauses;
}

// The prefixes of metric names, one for each cluster of an answer.
std::vector<std::string> prefixes(const Metrics& metrics) {
  std::vector<std::string> all;
  for (const Metric& metric : metrics) {
    const std::string_view own = analysis::without_cluster(metric);
    if (own == named::throughput_healthy) all.push_back(metric.name.substr(0, metric.name.size() - own.size()));
  }
  return all;
}

analysis::Cell cell(const Metric* metric) {
  if (metric == nullptr || (!metric->value && !metric->low && !metric->high)) return {"-", {}};
  return {analysis::cells(*metric).value, metric->value};
}
analysis::Cell limits(const Metric* metric) {
  return metric == nullptr ? analysis::Cell{"-", {}} : analysis::Cell{analysis::cells(*metric).range, {}};
}

// The resource that limits throughput.
analysis::Cell binding(const Metric* metric) { return {metric != nullptr && metric->binding ? workload::name(metric->binding->resource) : "-", {}}; }

analysis::Table availability(const std::vector<Line>& lines) {
  analysis::Table sheet{.key = "availability",
                        .title = "Availability",
                        .method = "intervals: 95 %",
                        .columns = {{"scenario", "scenario", ""},
                                    {"nines", "nines", "nines"},
                                    {"downtime", "downtime", "min/year"},
                                    {"downtime_limits", "95 %", ""},
                                    {"demand_met", "demand met", "1"}},
                        .rows = {},
                        .shown = 1000,
                        .notes = {}};
  for (const Line& line : lines)
    sheet.rows.push_back(
        {{line.name, {}}, cell(line.find(named::nines)), cell(line.find(named::downtime)), limits(line.find(named::downtime)), cell(line.find(named::demand_met))});
  return sheet;
}

analysis::Table load(const std::vector<Line>& lines) {
  analysis::Table sheet{.key = "load",
                        .title = "Throughput and latency",
                        .method = "throughput is that of the bottleneck; the column 'over the years' is simulated",
                        .columns = {{"scenario", "scenario", ""},
                                    {"healthy", "healthy", "1/s"},
                                    {"binding", "binds", ""},
                                    {"long_run", "over the years", "1/s"},
                                    {"node_lost", "without a node", "1/s"},
                                    {"zone_lost", "without a zone", "1/s"},
                                    {"p99", "latency p99", "s"}},
                        .rows = {},
                        .shown = 1000,
                        .notes = {}};
  // The numbers keep their unit, and the texts are in bytes if the product counts those.
  const auto rate = [](const Line& line, const char* name) {
    analysis::Cell one = cell(line.find(name));
    if (const Metric* bytes = line.find(analysis::in_bytes(name))) one.text = cell(bytes).text;
    return one;
  };
  for (const Line& line : lines)
    sheet.rows.push_back({{line.name, {}},
                          rate(line, named::throughput_healthy),
                          binding(line.find(named::throughput_healthy)),
                          rate(line, named::throughput_long_run),
                          rate(line, named::throughput_node_lost),
                          rate(line, named::throughput_zone_lost),
                          cell(line.find(named::latency_p99))});
  return sheet;
}

// Cost and downtime of every line, in one currency. Nothing if one of them is missing; `why_not` then holds the reason.
std::optional<std::vector<analysis::Choice>> choices(const std::vector<Line>& lines, Wording& why_not) {
  std::vector<analysis::Choice> all;
  std::set<std::string> units;
  for (const Line& line : lines) {
    const Metric *cost = line.cost(named::cost_month), *downtime = line.find(named::downtime);
    if (cost == nullptr || !cost->value)
      why_not = line.name + " has no bill" + as_hint(": 'catalogs: {prices: ...}' names a price catalogue");
    else if (!line.judged->unbilled.empty())
      why_not = "the bill of " + line.name + " leaves out " + analysis::listed(line.judged->unbilled);
    else if (downtime == nullptr || !downtime->value)
      why_not = line.name + " has no downtime to compare";
    if (!why_not.text.empty()) return std::nullopt;
    units.insert(cost->unit);
    all.push_back({.cost = *cost->value, .downtime = *downtime->value});
  }
  if (units.size() > 1) {
    why_not = "the bills are in different currencies" + as_hint(": 'costs: {currency: ..., exchange: ...}' converts them");
    return std::nullopt;
  }
  return all;
}

// Returns a function that compares two lines: by how many minutes a year the second is down less than the first.
Avoided avoided_between(const std::vector<Line>& lines) {
  return [&lines](std::size_t from, std::size_t to) {
    const Line &before = lines[from], &after = lines[to];
    return scaled(change_of(*before.side, *after.side, *before.find(named::downtime), *after.find(named::downtime)).by, -1);
  };
}

std::string money_of(const Metric& cost) { return cost.unit.substr(0, cost.unit.find('/')); }

analysis::Table price(const std::vector<Line>& lines) {
  Wording why_not;
  const auto all = choices(lines, why_not);
  const Metric* any = lines.empty() ? nullptr : lines.front().cost(named::cost_month);
  const std::string money = all && any != nullptr ? any->unit.substr(0, any->unit.find('/')) : "money";
  const bool has_total = std::ranges::any_of(lines, [](const Line& line) { return line.cost(named::cost_total_year) != nullptr; });
  const Metric* downtime_cost = lines.empty() ? nullptr : lines.front().cost(named::cost_downtime);
  analysis::Table sheet{
      .key = "price",
      .title = "Cost",
      .method =
          "cheapest first; the extra cost per minute saved is relative to the next cheaper design that is worth its price, and is shown only if "
          "the difference in downtime is significant",
      .columns = {{"scenario", "scenario", ""},
                  {"cost", "a month", money + "/month"},
                  {"downtime_cost", "", downtime_cost != nullptr ? downtime_cost->unit : money + "/month"},
                  {"per_minute", "for each minute saved", money + "/min"},
                  {"per_minute_limits", "95 %", ""},
                  {"per_minute_low", "", money + "/min"},
                  {"per_minute_high", "", money + "/min"},
                  {"against", "against", ""},
                  {"total_year", has_total ? "with failed requests" : "", money + "/year"}},
      .rows = {},
      .shown = 1000,
      .notes = {}};
  const auto row = [&](const Line& line, const Worth& one, const std::string& against) {
    sheet.rows.push_back({{line.name, {}},
                          cell(line.cost(named::cost_month)),
                          cell(line.cost(named::cost_downtime)),
                          price_cell(one, money),
                          {price_limits(one, money), {}},
                          {"", one.low},
                          {"", one.high},
                          {against, {}},
                          cell(line.cost(named::cost_total_year))});
  };
  if (!all) {
    for (const Line& line : lines) row(line, {}, "-");
    sheet.notes.push_back("The cost per minute saved is not known: " + why_not.text + '.');
    return sheet;
  }
  for (const Worth& one : worth(*all, avoided_between(lines))) {
    const Line& line = lines[one.index];
    if (one.beaten)
      row(line, one,
          "beaten by " + lines[*one.beaten].name + (one.beyond_doubt ? "" : ", within the uncertainty") +
              but_less_safe(lines[*one.beaten], line, "that"));
    else if (!one.against)
      row(line, one, "the cheapest");
    else if (!one.beyond_doubt)
      row(line, one, "not distinguishable from " + lines[*one.against].name + but_less_safe(lines[*one.against], line, "that"));
    else
      row(line, one, lines[*one.against].name);
  }
  return sheet;
}

// The price of one avoided minute of downtime.
double per_minute(double per_month, double minutes_a_year) { return per_month * 12 / minutes_a_year; }

// The index of the line's cluster in its scenario. Absent if only the metrics are known.
std::optional<std::size_t> index_of(const Line& line) {
  if (line.side->scenario == nullptr) return std::nullopt;
  const std::vector<Cluster>& clusters = line.side->scenario->clusters;
  for (std::size_t c = 0; c < clusters.size(); ++c)
    if (line.prefix.empty() || line.prefix == clusters[c].name + ".") return c;
  return std::nullopt;
}

std::optional<RankedPair> ranked_pair(const Line& one, const Line& other) {
  const auto uncertain = [](const Line& line) {
    const auto c = index_of(line);
    return c ? UncertainDesign::of(to_world(*line.side->scenario), *c, line.side->metrics) : nullptr;
  };
  const auto first = uncertain(one), second = uncertain(other);
  if (!first || !second) return std::nullopt;
  const analysis::Difference more = change_of(*one.side, *other.side, *one.find(named::downtime), *other.find(named::downtime)).by;
  const std::uint64_t seed = std::min(one.side->seed, other.side->seed);
  const bool first_wins = more.value.value_or(0) > 0;
  const auto ranking = first_wins ? ranking_of(*first, *second, more, seed) : ranking_of(*second, *first, scaled(more, -1), seed);
  if (!ranking) return std::nullopt;
  return RankedPair{(first_wins ? one : other).name, (first_wins ? other : one).name, *ranking};
}

// One line for each design: that of its cluster with the most downtime.
std::vector<Line> worst_clusters(std::vector<Line> lines) {
  std::erase_if(lines, [](const Line& line) { return line.find(named::downtime) != line.judged->down; });
  for (Line& line : lines) line.name = line.side->name;
  return lines;
}

// Each design against the one with which the answer compares it. Without prices, that is the one before it.
std::vector<RankedPair> rankings_of(const std::vector<Line>& lines) {
  std::vector<RankedPair> pairs;
  const auto add = [&](std::size_t one, std::size_t other) {
    if (auto pair = ranked_pair(lines[one], lines[other])) pairs.push_back(std::move(*pair));
  };
  Wording why_not;
  if (const auto all = lines.size() > 2 ? choices(lines, why_not) : std::nullopt) {
    for (const Worth& one : worth(*all, avoided_between(lines)))
      if (const auto other = one.beaten ? one.beaten : one.against) add(*other, one.index);
  } else {
    for (std::size_t i = 1; i < lines.size(); ++i) add(i - 1, i);
  }
  return pairs;
}

void add_load_alarm(const Line& line, analysis::ShortAnswer& answer) {
  if (analysis::has_conditional_capacity(line.side->alarms, line.cluster())) return;
  const Metric* met = line.find(named::demand_met);
  if (met != nullptr && met->value == 0)
    answer.alarms.push_back(analysis::plain(line.name) + " is too small for its load.");
  else if (met != nullptr && analysis::is_often_overloaded(line.find(named::uptime_all), met))
    answer.alarms.push_back(analysis::plain(line.name) + " sustains its load only " + analysis::percent_up(*met->value) + " of the time.");
}

void add_before_full_stop(Wording& sentence, const std::string& more) {
  sentence = sentence.changed([&](std::string part) { return part.ends_with('.') ? part.insert(part.size() - 1, more) : part; });
}

// The scorecards side by side, and the yearly total if a design has one.
analysis::Table scorecards_of(const std::vector<Line>& lines) {
  std::vector<analysis::NamedScorecard> cards;
  std::vector<std::string> totals{analysis::total_title};
  for (const Line& line : lines) {
    analysis::DesignVerdict verdict = line.judged->verdict;
    for (analysis::Alarm& obstacle : verdict.obstacles) obstacle.text = "See above.";
    verdict.obstacles.resize(std::min<std::size_t>(verdict.obstacles.size(), 1));
    cards.push_back({line.name, design_scorecard(line.judged->metrics, verdict, line.side->scenario, line.cluster())});
    const std::string total = analysis::total_text(line.judged->metrics), range = analysis::total_range(line.judged->metrics);
    totals.push_back(total.empty() ? "-" : range.empty() ? total : fmt::format("{} ({})", total, range));
  }
  analysis::Table table = analysis::side_by_side(cards);
  if (std::ranges::count(totals, "-") < std::ssize(lines)) table.rows.emplace_back(totals.begin(), totals.end());
  return table;
}

// The first design that gives a cost of downtime. Null if there is none.
const Scenario* with_downtime_cost(const std::vector<Line>& lines) {
  const auto found =
      std::ranges::find_if(lines, [](const Line& line) { return line.side->scenario != nullptr && hourly_cost_of(*line.side->scenario); });
  return found == lines.end() ? nullptr : found->side->scenario;
}

// `extra` is what the better design costs more a month.
std::string worth_sentence(const Line& better, const Line& worse, double extra, const std::string& currency) {
  const auto hours = [](const Line& line) { return charged_hours(nullptr, line.side->metrics).value_or(Metric{}).value.value_or(0); };
  const double saved = hours(worse) - hours(better);
  if (saved <= 0) return "It does not reduce failed requests, so it does not pay off at any cost of downtime.";
  return "It is worth the money if an hour of failed requests costs you more than " + rough_money_said(12 * extra / saved, currency) +
         ", at any time of day.";
}

// How much more `head` costs a month than `base`. Absent unless both bills are complete, and have the same items and the same currency.
std::optional<double> extra_monthly_cost(const Line& base, const Line& head) {
  const Metric *before = base.cost(named::cost_month), *after = head.cost(named::cost_month);
  if (before == nullptr || after == nullptr || !before->value || !after->value) return std::nullopt;
  const bool have_same_items = base.judged->unbilled.empty() && head.judged->unbilled.empty();
  if (!have_same_items || before->unit != after->unit) return std::nullopt;
  return *after->value - *before->value;
}

// Adds which of two designs is down less, and what the difference costs. Returns the one that the first sentence favours, or null.
const Line* add_verdict(const Line& base, const Line& head, analysis::ShortAnswer& answer) {
  const Metric *was = base.find(named::downtime), *is = head.find(named::downtime);
  if (was == nullptr || is == nullptr) return nullptr;
  const analysis::Difference more = change_of(*base.side, *head.side, *was, *is).by;
  const bool head_is_better = more.high && *more.high < 0, base_is_better = more.low && *more.low > 0;
  const Metric *paid = base.cost(named::cost_month), *pays = head.cost(named::cost_month);
  const std::optional<double> surcharge = extra_monthly_cost(base, head);
  const std::string money = pays == nullptr ? std::string() : money_of(*pays);
  if (are_down_alike(*was, *is) || (!head_is_better && !base_is_better)) {
    std::string sentence = more.value && *more.value == 0 ? "Both have the same downtime"
                           : are_down_alike(*was, *is)    ? "Both are down for about " + analysis::time_said(60 * is->value.value_or(0)) + " per year"
                                                          : "It is uncertain which of the two has less downtime";
    if (surcharge && std::fabs(*surcharge) >= 0.5)
      sentence += ", and " + analysis::plain(*surcharge > 0 ? base.name : head.name) + " costs " +
                  analysis::money_said(std::fabs(*surcharge), money) + " a month less";
    answer.sentences.push_back(sentence + '.');
    return std::fabs(surcharge.value_or(0)) < 0.5 ? nullptr : surcharge > 0 ? &base : &head;
  }
  const Line &better = head_is_better ? head : base, &worse = head_is_better ? base : head;
  if (!more.value) {
    answer.sentences.push_back(analysis::plain(better.name) + " has less downtime.");
    return &better;
  }
  const double minutes = std::fabs(*more.value);
  std::string sentence =
      analysis::plain(better.name) + " has " + analysis::time_said(60 * minutes) + " less downtime per year than " + analysis::plain(worse.name);
  const bool differ = paid != nullptr && pays != nullptr && paid->unit != pays->unit;
  if (!surcharge || !answer.alarms.empty()) {  // A design that cannot carry its load gets no price for avoided downtime.
    answer.sentences.push_back(sentence + '.');
    if (differ) answer.sentences.push_back("Their bills are in different currencies" + as_hint(". Use --currency to convert them") + ".");
    return &better;
  }
  const double extra = head_is_better ? *surcharge : -*surcharge;
  if (extra < 0.5) {
    answer.sentences.push_back(sentence + (extra > -0.5 ? ", at the same price." : ", and costs " + analysis::money_said(-extra, money) + " a month less."));
    return &better;
  }
  const bool have_totals = base.judged->total && head.judged->total;  // Then the decision says what is worth its price.
  const std::string each = have_totals ? "" : ". That is " + rough_money_said(per_minute(extra, minutes), money) + " for each minute saved";
  answer.sentences.push_back(sentence + ", and costs " + analysis::money_said(12 * extra, money) + " a year more" + each + '.');
  if (base.is_ruled_out() || head.is_ruled_out() || have_totals) return &better;
  Wording& worth = answer.sentences.emplace_back(worth_sentence(better, worse, extra, money));
  if (!but_less_safe(worse, better).empty()) add_before_full_stop(worth, ". This does not count the value of its greater safety");
  return &better;
}

// Says what each of two designs gives up, which the downtime hardly shows if such failures are rare. `said` is printed before the sentences.
void add_safety(const std::vector<Line>& lines, const Line* favoured, const std::string& said, analysis::ShortAnswer& answer) {
  for (std::size_t i = 0; i < 2; ++i) {
    const Line &line = lines[i], &other = lines[1 - i];
    const std::string clauses = given_up_said(line.standing(), other.standing());
    if (clauses.empty()) continue;
    const bool is_news = said.find(clauses) == std::string::npos;
    const std::string words = " is less safe" + (is_news ? ". " + clauses : "");
    if (answer.sentences.empty() || (favoured != nullptr && favoured != &line)) {
      if (is_news) answer.sentences.push_back(analysis::plain(line.name) + words + '.');
    } else {
      add_before_full_stop(answer.sentences.front(), ". However, " + (favoured != nullptr ? "it" : analysis::plain(line.name)) + words);
    }
  }
}

// Names the subjects in which two designs differ, if there are several. The comparison cannot say what each change contributes.
void add_differences(const Side& base, const Side& head, analysis::ShortAnswer& answer) {
  if (base.scenario == nullptr || head.scenario == nullptr) return;
  const std::vector<std::string> subjects = subjects_of(changed_settings(*base.scenario, *head.scenario));
  if (subjects.size() > 1)
    answer.sentences.push_back("The two designs differ in " + analysis::listed(subjects) + ". Any of these differences could explain the results.");
}

// Says on which terms the totals rest, and when the choice changes.
void add_business_case(const std::vector<Line>& lines, const Decision& decision, analysis::ShortAnswer& answer) {
  if (!decision.exchange.empty()) answer.sentences.push_back(decision.exchange);
  if (!decision.has_one_downtime_cost)
    answer.sentences.push_back("The designs assume different costs of downtime, so they are not ranked by total cost." +
                               as_hint(" Give each the same operations.downtimeCost, businessHours and maintenanceWindow."));
  if (const Scenario* priced = decision.is_by_total ? with_downtime_cost(lines) : nullptr) {
    const std::string flips = decision.break_even.empty() ? "" : ' ' + analysis::capitalized(analysis::plain(decision.break_even)) + '.';
    answer.sentences.insert(answer.sentences.begin(),
                            "Failed requests cost " + downtime_cost_said(*priced) + ". The cost of lost data is not included." + flips);
    const auto has_other_hours = [&](const Line& line) {
      return line.side->scenario != nullptr && line.side->scenario->operations.value_or(Operations{}).coverage != priced->operations.value().coverage;
    };
    if (!priced->costs.staff && std::ranges::any_of(lines, has_other_hours)) answer.alarms.push_back(unpriced_on_call());
  }
}

// Whether the designs differ in more than their figures.
bool has_verdicts(const Decision& decision) {
  return std::any_of(decision.sides.begin(), decision.sides.end(),
                     [](const JudgedSide& one) { return !one.requirements.empty() || !one.verdict.is_met(); });
}

// Orders the columns by cost, and says what each higher price buys. Designs that are ruled out do not compete, unless all are.
void add_worth(const std::vector<Line>& all_lines, analysis::ShortAnswer& answer) {
  const bool has_possible = std::any_of(all_lines.begin(), all_lines.end(), [](const Line& line) { return !line.is_ruled_out(); });
  std::vector<Line> lines, ruled_out;
  for (const Line& line : all_lines) (!has_possible || !line.is_ruled_out() ? lines : ruled_out).push_back(line);
  Wording why_not;
  const auto all = choices(lines, why_not);
  if (!all) {
    answer.table = scorecards_of(all_lines);
    answer.sentences.push_back("The cost per minute of downtime saved is not known: " + why_not + ".");
    return;
  }
  std::vector<std::string> worth_it, safer, cells{"Worth it?"};
  std::vector<Line> by_cost;
  for (const Worth& one : worth(*all, avoided_between(lines))) {
    const Line& line = by_cost.emplace_back(lines[one.index]);
    const std::optional<std::size_t> other = one.beaten ? one.beaten : one.against;
    const std::string but = other ? but_less_safe(lines[*other], line, "that") : "";
    std::string& words = cells.emplace_back();
    if (one.beaten)
      words = (but.empty() ? "no: " : "for safety: ") + lines[*one.beaten].name + " is cheaper and at least as available" + but;
    else if (!one.against)
      words = ruled_out.empty() ? "the cheapest" : "the cheapest that is not ruled out";
    else if (one.per_minute)
      words = rough_money_said(*one.per_minute, money_of(*line.cost(named::cost_month))) + " for each minute saved, against " + lines[*one.against].name;
    else
      words = one.beyond_doubt ? "less downtime than " + lines[*one.against].name : "not measurably more available than " + lines[*one.against].name + but;
    if (!one.beaten || !but.empty()) (one.beaten ? safer : worth_it).push_back(analysis::plain(line.name));
  }
  by_cost.insert(by_cost.end(), ruled_out.begin(), ruled_out.end());
  cells.insert(cells.end(), ruled_out.size(), "no: it is ruled out");
  answer.table = scorecards_of(by_cost);
  answer.table.rows.emplace_back(cells.begin(), cells.end());
  if (ruled_out.empty() && has_possible)
    answer.sentences.push_back((worth_it.size() == 1 ? "The cheapest and most available is " : "More money buys more availability, in this order: ") +
                               analysis::listed(worth_it) +
                               (safer.empty() ? "" : ". However, " + analysis::listed(safer) + (safer.size() == 1 ? " is safer" : " are safer")) + '.');
}

// `said` is printed before the answer's sentences.
analysis::ShortAnswer answer_of(const std::vector<Line>& lines, const std::vector<RankedPair>& rankings, const std::string& said) {
  analysis::ShortAnswer answer;
  for (const Line& line : lines) add_load_alarm(line, answer);
  if (lines.size() != 2) {
    add_worth(lines, answer);
    return answer;
  }
  answer.table = scorecards_of(lines);
  const Line* favoured = add_verdict(lines[0], lines[1], answer);
  const Metric *one = lines[0].find(named::downtime), *other = lines[1].find(named::downtime);
  for (const RankedPair& pair : rankings) {
    if (one != nullptr && other != nullptr && are_down_alike(*one, *other)) continue;
    const std::vector<std::string> sentences = ranking_sentences(pair);
    answer.sentences.insert(answer.sentences.begin() + (answer.sentences.empty() ? 0 : 1), sentences.begin(), sentences.end());
  }
  add_safety(lines, favoured, said, answer);
  add_differences(*lines[0].side, *lines[1].side, answer);
  return answer;
}

// What the verdicts leave out comes first of all, and all clusters of a design come before each one.
void add_scopes(const Decision& decision, analysis::ShortAnswer& answer) {
  std::vector<Wording> left_out;
  for (const JudgedSide& one : decision.sides) {
    const std::string name = analysis::plain(one.side->name) + ": ";
    for (const Wording& sentence : left_out_said(one.verdict.scope.left_out)) left_out.push_back(name + sentence);
    const analysis::AnswerLine whole = analysis::whole_line(one.metrics);
    if (!whole.words.empty()) answer.lines.push_back({whole.figure, name + whole.words});
  }
  answer.alarms.insert(answer.alarms.begin(), left_out.begin(), left_out.end());
}

// The board, and the sentences that it does not replace.
analysis::ShortAnswer brief_comparison(const analysis::Book& book, const std::vector<Line>& lines, const Decision& decision,
                                       const std::vector<RankedPair>& rankings) {
  analysis::ShortAnswer brief = book.answer;
  brief.title = analysis::plain(book.title);
  brief.table = {};
  brief.sentences.clear();
  brief.spacing = analysis::ShortAnswer::Spacing::before_tables;
  add_business_case(lines, decision, brief);
  brief.alarms = book.answer.alarms;
  const auto label_of = [&](const std::string& name) {
    const auto row = std::ranges::find(decision.board->rows, name, &analysis::board::Row::name);
    return row == decision.board->rows.end() ? name : row->label;
  };
  for (const RankedPair& pair : rankings) {
    if (pair.ranking.verdict() != Ranking::Verdict::open) continue;
    const std::vector<std::string> open = ranking_sentences({label_of(pair.winner), label_of(pair.loser), pair.ranking});
    brief.sentences.insert(brief.sentences.end(), open.begin(), lines.size() == 2 ? open.end() : open.begin() + 1);
  }
  if (lines.size() == 2) add_differences(*lines[0].side, *lines[1].side, brief);
  brief.next = {"Add --full to see all figures and their ranges."};
  return brief;
}

}  // namespace

analysis::Book comparison(const std::vector<Side>& answers) {
  analysis::Book book{.title = "Compared: ", .headline = {}, .sheets = {}, .notes = {}};
  std::vector<Line> lines;
  const Decision decision = answers.empty() ? Decision{} : decide(answers);
  for (std::size_t i = 0; i < answers.size(); ++i) {
    book.title += (i == 0 ? "" : ", ") + answers[i].name;
    const std::vector<std::string> own = prefixes(answers[i].metrics);
    for (const std::string& prefix : own)
      lines.push_back({answers[i].name + (prefix.empty() ? "" : " " + prefix.substr(0, prefix.size() - 1)), prefix, &answers[i], &decision.of(answers[i])});
  }
  const std::vector<RankedPair> rankings = rankings_of(worst_clusters(lines));
  const bool names_one = (has_verdicts(decision) || decision.is_by_total) && decision.kind != Decision::Kind::unlike;
  const std::string choice = names_one ? analysis::plain(decision.headline(decision.sides.front().side->name) + ". " + decision.reason) : "";
  book.answer = answer_of(lines, rankings, choice);
  add_business_case(lines, decision, book.answer);
  if (names_one) book.answer.sentences.insert(book.answer.sentences.begin(), choice);
  if (lines.size() > 2)
    for (const RankedPair& pair : rankings)
      book.answer.sentences.push_back(analysis::plain(pair.winner) + " has less downtime than " + analysis::plain(pair.loser) + ranking_suffix(pair.ranking) + '.');
  for (const Side& side : answers) {
    book.designs.push_back({side.name, side.metrics, side.alarms, decision.of(side).verdict});
    // The alarms on load are there already, also for results that store none.
    for (const analysis::Alarm& alarm : side.alarms)
      if (alarm.kind != analysis::Alarm::Kind::too_small && alarm.kind != analysis::Alarm::Kind::often_overloaded)
        book.answer.alarms.push_back(analysis::plain(side.name) + ": " + alarm.text);
  }
  add_scopes(decision, book.answer);
  book.answer.board = decision.board;
  book.brief = brief_comparison(book, lines, decision, rankings);
  book.sheets = {availability(lines), load(lines), price(lines)};
  for (const JudgedSide& one : decision.sides)
    if (one.verdict.kind >= analysis::DesignVerdict::Kind::missed)
      book.sheets.back().notes.push_back(one.side->name + " is ruled out, whatever it costs.");
  if (!rankings.empty()) book.sheets.push_back(ranking_sheet(rankings));
  return book;
}

}  // namespace nines::scenarios
