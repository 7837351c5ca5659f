// The decision paper of a comparison: which design comes first, and why.
#include <algorithm>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "scenarios/compare/difference.hpp"
#include "scenarios/report/paper.hpp"
#include "scenarios/run/bill/cost_answer.hpp"
#include "scenarios/run/translate/deployment_of.hpp"
#include "scenarios/run/figures/expect.hpp"

namespace nines::scenarios {
namespace {

struct RankedSide {
  const Side* side = nullptr;
  const analysis::Metric* down = nullptr;  // Of the cluster that is down most.
  std::vector<std::string> expected{}, missed{}, undecided{};
  std::string flaw{};                     // Why it does not work as described.
  std::optional<double> cost{}, total{};  // Of a month; `total` includes the cost of downtime.

  bool is_possible() const { return flaw.empty() && missed.empty() && undecided.empty(); }
  double minutes() const { return down == nullptr ? infinity : down->value.value_or(down->high.value_or(infinity)); }
};

const char* flaw_said(analysis::Alarm::Kind kind) {
  switch (kind) {
    case analysis::Alarm::Kind::too_small: return "It is too small for its load.";
    case analysis::Alarm::Kind::often_overloaded: return "It is often overloaded.";
    case analysis::Alarm::Kind::unstable: return "It is unstable.";
    case analysis::Alarm::Kind::unsupported: return "Its release does not support it.";
    case analysis::Alarm::Kind::cannot_work: return "It cannot work as described.";
    default: return "";
  }
}

bool has_expect_lines(const Side& side) { return side.scenario != nullptr && !side.scenario->expect.empty(); }

// A design without expectations is judged by those of `model`, which may be null.
RankedSide ranked_side(const Side& side, const Side* model) {
  RankedSide ranked{.side = &side};
  for (const analysis::Metric& metric : side.metrics)
    if (analysis::without_cluster(metric) == analysis::named::downtime && (ranked.down == nullptr || metric.value > ranked.down->value))
      ranked.down = &metric;
  if (const Side* judged_by = has_expect_lines(side) ? &side : model)
    for (const analysis::Expectation& line : judge(judged_by->scenario->expect, side.metrics)) {
      ranked.expected.push_back(line.text);
      if (line.verdict != analysis::Verdict::passed)
        (line.verdict == analysis::Verdict::failed ? ranked.missed : ranked.undecided).push_back(line.text);
    }
  for (const analysis::Alarm& alarm : side.alarms)
    if (ranked.flaw.empty()) ranked.flaw = flaw_said(alarm.kind);
  if (const analysis::Metric* cost = find(side.metrics, analysis::named::cost_month)) ranked.cost = cost->value;
  if (const analysis::Metric* lost = find(side.metrics, analysis::named::cost_downtime); lost != nullptr && lost->value && ranked.cost)
    ranked.total = *ranked.cost + *lost->value;
  return ranked;
}

// Whether all designs have a complete bill, in one currency.
bool have_comparable_bills(const std::vector<RankedSide>& all) {
  std::set<std::string> units;
  for (const RankedSide& one : all) {
    if (!one.cost) return false;
    units.insert(find(one.side->metrics, analysis::named::cost_month)->unit);
  }
  return units.size() == 1;
}

bool is_surely_down_less(const RankedSide& one, const RankedSide& other) {
  return one.down != nullptr && other.down != nullptr && change_of(*one.side, *other.side, *one.down, *other.down).by.low.value_or(0) > 0;
}

struct PaperVerdict {
  std::string headline, reason, word;
};

// Sorts the designs, the best one first.
PaperVerdict sort_and_decide(std::vector<RankedSide>& all) {
  const bool is_priced = have_comparable_bills(all), has_lines = !all.front().expected.empty();
  const bool has_totals = is_priced && std::all_of(all.begin(), all.end(), [](const RankedSide& one) { return one.total.has_value(); });
  const auto rank = [&](const RankedSide& one) {
    const double money = !one.is_possible() ? 0 : has_totals ? *one.total : is_priced && has_lines ? *one.cost : 0;
    return std::tuple(!one.flaw.empty(), one.missed.size(), one.undecided.size(), money, one.minutes(), is_priced ? *one.cost : 0);
  };
  std::stable_sort(all.begin(), all.end(), [&](const RankedSide& a, const RankedSide& b) { return rank(a) < rank(b); });
  const auto recommend = [&](const std::string& reason) { return PaperVerdict{"Recommended: " + all.front().side->name, reason, "Recommended"}; };
  if (!all.front().is_possible())
    return {!has_lines                                               ? "No design works as described"
            : all.front().flaw.empty() && all.front().missed.empty() ? "No design is sure to meet its expectations"
                                                                     : "No design meets its expectations",
            all.front().side->name + " comes closest.", "Closest"};
  const auto end = std::find_if(all.begin(), all.end(), [](const RankedSide& one) { return !one.is_possible(); });
  if (end == all.begin() + 1)
    return recommend(has_lines ? "It is the only design that works and meets all its expectations." : "It is the only design that works as described.");
  const std::string among = has_lines          ? "Of the designs that meet all their expectations, it "
                            : end == all.end() ? "It "
                                               : "Of the designs that work, it ";
  if (has_totals) return recommend(among + "has the lowest sum of the bill and the cost of downtime.");
  if (has_lines) return recommend(among + (is_priced ? "is the cheapest." : "has the least downtime. The bills cannot be compared."));
  const auto cheapest =
      !is_priced ? end : std::min_element(all.begin(), end, [](const RankedSide& a, const RankedSide& b) { return *a.cost < *b.cost; });
  if (cheapest != end && !is_surely_down_less(all.front(), *cheapest)) {
    std::rotate(all.begin(), cheapest, cheapest + 1);
    return recommend(among + "is the cheapest, and no other is measurably more available.");
  }
  const std::string no_lines = "No design has 'expect:' lines that say what is enough.";
  if (!is_priced && !is_surely_down_less(all.front(), all[1])) return {"No design is measurably the most available", no_lines, "Possible"};
  return {all.front().side->name + " is the most available" + (is_priced ? ", but not the cheapest" : ""), no_lines, "Most available"};
}

PaperOption compared_option(const RankedSide& ranked, const std::string& word) {
  const Side& side = *ranked.side;
  PaperOption option{.title = side.name, .metrics = side.metrics, .scenario = side.scenario};
  if (ranked.down != nullptr) option.prefix = ranked.down->name.substr(0, ranked.down->name.size() - analysis::without_cluster(*ranked.down).size());
  for (std::size_t c = 0; side.scenario != nullptr && c < side.scenario->clusters.size(); ++c)
    if (side.scenario->clusters[c].name + '.' == option.prefix) option.cluster = c;
  const auto verdict = [&](const char* usual, std::string note) {
    return Paper::Cell{word.empty() ? usual : word, std::move(note), !ranked.is_possible()};
  };
  option.verdict = !ranked.flaw.empty()        ? verdict("Ruled out", ranked.flaw)
                   : !ranked.missed.empty()    ? verdict("Ruled out", "It misses " + analysis::listed(ranked.missed) + '.')
                   : !ranked.undecided.empty() ? verdict("Undecided", "It may miss " + analysis::listed(ranked.undecided) + '.')
                                               : verdict("Possible", ranked.expected.empty() ? "" : "It meets its expectations.");
  return option;
}

// A design can look cheap only because its scenario describes less than the others do.
void warn_of_unequal_scopes(const std::vector<PaperOption>& options, Paper& paper) {
  std::set<double> loads;
  std::vector<std::vector<std::string>> left_out(options.size());
  for (std::size_t i = 0; i < options.size(); ++i) {
    if (options[i].scenario == nullptr) return;
    loads.insert(demand_of(options[i].scenario->clusters[options[i].cluster]));
    if (const CostAnswer costs(*options[i].scenario); costs.bill() != nullptr) left_out[i] = costs.bill()->left_out;
  }
  for (std::size_t i = 1; i < options.size(); ++i) {
    std::vector<std::string> lacking = left_out.front();
    std::erase_if(lacking, [&](const std::string& item) { return std::find(left_out[i].begin(), left_out[i].end(), item) != left_out[i].end(); });
    if (lacking.empty() || find(options[i].metrics, analysis::named::cost_month) == nullptr) continue;
    paper.alarms.push_back("The bill of " + options.front().title + " leaves out what that of " + options[i].title +
                           " includes: " + analysis::listed(lacking) + '.');
    break;
  }
  if (loads.size() > 1) paper.alarms.emplace_back("The designs have different loads.");
}

}  // namespace

Paper comparison_paper(const std::vector<Side>& sides, const analysis::ShortAnswer& answer) {
  const auto model = std::find_if(sides.begin(), sides.end(), has_expect_lines);
  std::vector<RankedSide> all;
  std::vector<std::string> names, without_lines;
  for (const Side& side : sides) {
    all.push_back(ranked_side(side, model == sides.end() ? nullptr : &*model));
    names.push_back(side.name);
    if (!has_expect_lines(side)) without_lines.push_back(side.name);
  }
  const PaperVerdict verdict = sort_and_decide(all);
  std::vector<PaperOption> options;
  options.reserve(all.size());
  for (const RankedSide& one : all) options.push_back(compared_option(one, options.empty() ? verdict.word : ""));
  Paper paper = paper_of(options, options.front());
  paper.first = static_cast<std::size_t>(all.front().side - sides.data());
  paper.subject = "Comparison of " + analysis::listed(names);
  paper.headline = verdict.headline;
  paper.sentences = {verdict.reason};
  paper.sentences.insert(paper.sentences.end(), answer.sentences.begin(), answer.sentences.end());
  paper.alarms = answer.alarms;
  warn_of_unequal_scopes(options, paper);
  if (model == sides.end()) return paper;
  if (!without_lines.empty())
    paper.notes.push_back("The expectations of " + model->name + " are also applied to " + analysis::listed(without_lines) + '.');
  if (std::all_of(all.begin(), all.end(), [&](const RankedSide& one) { return one.expected == all.front().expected; })) {
    paper.requirements = {{"Expected", analysis::listed(all.front().expected)}};
    return paper;
  }
  paper.alarms.emplace_back("The designs have different expectations, and each is judged by its own.");
  for (std::size_t i = 0; i < paper.options.size(); ++i) paper.requirements.push_back({all[i].side->name, analysis::listed(all[i].expected)});
  return paper;
}

}  // namespace nines::scenarios
