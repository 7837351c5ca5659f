#include "sim/cli/batch/batch_summary.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "analysis/report/board/views.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/page.hpp"
#include "analysis/report/scorecard/total.hpp"
#include "analysis/report/scorecard/views.hpp"
#include "analysis/report/verdict_scope.hpp"
#include "analysis/report/whole_and_parts.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/text.hpp"
#include "scenarios/reader/text/files.hpp"
#include "sim/cli/commands.hpp"
#include "sim/cli/enforce.hpp"
#include "sim/cli/summary.hpp"

namespace nines::scenarios {
namespace {

constexpr std::ptrdiff_t columns_up_to_requests = 5;

// A requirement of one scenario can add a column, which all rows must fill.
std::vector<std::string> required_metrics(const EachAnswer& answers) {
  std::set<std::string> names;
  answers([&](const BatchAnswer& answer) {
    for (const analysis::board::Target& target : answer.terms.targets) names.insert(target.metric);
  });
  return {names.begin(), names.end()};
}

analysis::board::Design design_of_answer(const BatchAnswer& answer, const std::vector<std::string>& required) {
  analysis::board::Design design = design_of(answer.path, {&answer.row.metrics, answer.verdict}, answer.terms, required);
  design.has_error = !answer.errors.empty();
  return design;
}

// At least one, so that each scenario has a suite.
std::vector<analysis::Gate> gates_of_answer(const BatchAnswer& answer) {
  using analysis::Gate;
  std::vector<Gate> all;
  if (answer.errors.empty()) all = verdict_gates(answer.verdict, answer.row.expectations, answer.enforced, answer.path);
  for (Gate& gate : all) gate.suite = answer.path;
  if (!answer.errors.empty() || answer.exit == Exit::internal_error) {
    Gate& gate = all.emplace_back(Gate{.text = "the scenario is answered", .place = {answer.path}, .suite = answer.path, .kind = Gate::Kind::error});
    gate.because = answer.errors.empty() ? "a replication violated an internal invariant of nines" : answer.error_said();
    if (!answer.errors.empty() && answer.errors.front().place.line > 0) gate.place = answer.errors.front().place;
  } else if (std::ranges::none_of(all, &Gate::counts)) {
    all.push_back({.text = "expect",
                   .because = "this scenario has no expectations, so nothing is checked",
                   .place = {answer.path},
                   .suite = answer.path,
                   .counts = false,
                   .kind = Gate::Kind::remark});
  }
  return all;
}

}  // namespace

BatchSummary::BatchSummary(const BatchFiles& files, const EachAnswer& answers) : files_(&files) {
  std::string fingerprints;
  analysis::board::Question question{.kind = analysis::board::Question::Kind::list, .most_rows = files.files.size()};
  const std::vector<std::string> required = required_metrics(answers);
  answers([&](BatchAnswer&& answer) {
    question.designs.push_back(design_of_answer(answer, required));
    ++counts_[answer.status()];
    exit_ = graver(exit_, answer.exit);
    if (const analysis::Metric* cost = analysis::find(answer.row.metrics, analysis::named::cost_month))
      currencies_.insert(cost->unit.substr(0, cost->unit.find('/')));
    has_several_clusters_ =
        has_several_clusters_ || std::ranges::any_of(answer.card, [](const analysis::Score& score) { return !score.cluster.empty(); });
    fingerprints += answer.from.scenario_hash + answer.row.fingerprint + '\n';
    from_.years += answer.row.years;
    add_findings(answer);
    totals_.push_back(analysis::total_text(answer.row.metrics));
    const analysis::Metric* mean = analysis::worst_of(answer.row.metrics, analysis::named::uptime_mean);
    const analysis::Metric* all = analysis::worst_of(answer.row.metrics, analysis::named::uptime_all);
    means_.push_back(is_mean_far_better(all, mean) ? availability_said(*mean) : "");
    answer.row.metrics = analysis::Metrics();
    std::string().swap(answer.json);
    answers_.push_back(std::move(answer));
  });
  board_ = board_of(question);
  from_.version = program_version();
  from_.build = program_sources();
  from_.scenario = "batch";
  from_.command = files.command;
  from_.fingerprint = analysis::hexadecimal(hash_of(fingerprints));
  from_.stop_reason = "all " + analysis::counted(answers_.size(), "scenarios");
  from_.answer = title();
}

void BatchSummary::add_findings(const BatchAnswer& answer) {
  using Mark = analysis::AnswerLine::Mark;
  if (!answer.errors.empty()) findings_.push_back({answer.path, "Error", answer.error_said()});
  for (const std::string& sentence : left_out_said(answer.verdict.scope.left_out))
    findings_.push_back({answer.path, "Left out", sentence, Mark::open});
  for (const analysis::Expectation& line : answer.verdict.missed) {
    const bool has_failed = line.verdict == analysis::Verdict::failed;
    findings_.push_back({answer.path, has_failed ? "Not met" : "Undecided", line.text + " (" + line.because + ')', has_failed ? Mark::bad : Mark::open});
  }
  if (answer.verdict.requirements > 0)
    for (const std::string& sentence : answer.verdict.scope.decided_by) findings_.push_back({answer.path, "Assumed", sentence, Mark::open});
  if (answer.is_cut_short)
    findings_.push_back({answer.path, "Stopped", "--max-time ran out after " + analysis::counted(answer.row.replications, "replications"), Mark::open});
  for (const analysis::Alarm& alarm : answer.row.alarms) findings_.push_back({answer.path, "Alarm", alarm.text, Mark::open});
}

std::string BatchSummary::title() const {
  static constexpr std::array<std::pair<const char*, const char*>, 7> words{{{"met", "met"},
                                                                             {"missed", "not met"},
                                                                             {"undecided", "undecided"},
                                                                             {"unsupported", "not supported"},
                                                                             {"cannot_work", "cannot work"},
                                                                             {"not_judged", "not judged"},
                                                                             {"error", "with an error"}}};
  std::vector<std::string> parts;
  for (const auto& [key, word] : words)
    if (counts_.contains(key)) parts.push_back(analysis::grouped(counts_.at(key)) + ' ' + word);
  if (const std::size_t open = files_->files.size() - answers_.size(); open > 0) parts.push_back(analysis::grouped(open) + " not evaluated yet");
  const auto leaves_out = [](const BatchAnswer& answer) { return !answer.verdict.scope.left_out.empty(); };
  const auto partial = std::ranges::count_if(answers_, leaves_out);
  const std::string scope = partial > 0 ? fmt::format(" ({} only partly judged)", partial) : "";
  const std::string scenarios = analysis::counted(files_->files.size(), "scenarios");
  if (parts.size() == 1 && counts_.contains("not_judged") && scope.empty()) return scenarios + ", with no requirements to check";
  return fmt::format("{}: {}{}", scenarios, fmt::join(parts, ", "), scope);
}

std::vector<std::string> BatchSummary::notes() const {
  std::vector<std::string> all;
  if (counts_.contains("not_judged")) all.emplace_back("To get a verdict on a scenario that is not judged, add requirements under 'expect:'.");
  if (currencies_.size() > 1)
    all.push_back("Prices are in " + analysis::listed({currencies_.begin(), currencies_.end()}) + ". Use --currency to convert them to one currency.");
  for (std::string& sentence : skipped_said(*files_)) all.push_back(std::move(sentence));
  return all;
}

analysis::Table BatchSummary::table() const {
  std::vector<analysis::NamedScorecard> cards;
  for (const BatchAnswer& answer : answers_)
    if (!answer.card.empty()) cards.push_back({{}, answer.card});
  std::vector<analysis::JoinedRows> columns = analysis::joined_rows(cards);
  if (columns.empty()) columns.push_back({"Verdict"});
  analysis::Table table = analysis::answer_table({"Scenario"}, analysis::Table::Fit::parts);
  if (has_several_clusters_)
    table.notes = {
        "For a scenario with several clusters, the availability is the share of time in which all of them are up. Every other figure is for the "
        "worst cluster."};
  for (const auto& [title, index] : columns) {
    const analysis::ScoreRow& row = analysis::score_rows()[index];
    table.columns.push_back(row.is_verdict() || row.loss ? analysis::word_column(title) : analysis::figure_column(title));
  }
  for (const BatchAnswer& answer : answers_) {
    analysis::TableRow& cells = table.rows.emplace_back(1, answer.path);
    for (const analysis::JoinedRows& column : columns)
      cells.emplace_back(!answer.card.empty() ? answer.card[column.row].text : cells.size() == 1 ? "✗ error" : "-");
  }
  for (const auto& [title, cells] : further_columns()) {
    table.columns.insert(table.columns.begin() + columns_up_to_requests, analysis::figure_column(title));
    auto cell = cells.begin();
    for (analysis::TableRow& row : table.rows) row.insert(row.begin() + columns_up_to_requests, *cell++);
  }
  return table;
}

std::vector<BatchSummary::Column> BatchSummary::further_columns() const {
  std::vector<Column> all{{analysis::total_title, totals_}, {"Mean partition", means_}};
  std::erase_if(all, [](const Column& column) { return std::ranges::all_of(column.cells, &std::string::empty); });
  return all;
}

std::string BatchSummary::text(const analysis::View& view) const {
  std::string out = analysis::wrapped(title(), "", view.columns) + analysis::board::text(board_, view.columns, view.color);
  if (view.full) out += analysis::text(table(), view.columns);
  for (const std::string& note : notes()) out += analysis::wrapped(note, "", view.columns);
  analysis::ShortAnswer rest;
  for (const Finding& one : findings_)
    rest.lines.push_back({one.label, analysis::plain(one.words.starts_with(one.path + ':') ? one.words : one.path + ": " + one.words), one.mark});
  if (view.full)
    for (const std::string& path : files_->skipped) rest.lines.push_back({"Skipped", analysis::plain(path)});
  if (!view.full) rest.next.emplace_back("Add --full to see all figures.");
  rest.next.emplace_back("To see ranges and assumptions, run: nines run SCENARIO");
  return out + analysis::text(rest, view.columns, view.color).substr(1);  // Without the line of its empty title.
}

std::string BatchSummary::markdown() const {
  analysis::Table wrong = analysis::answer_table({"Scenario", "Finding", "Details"}), rows = table();
  for (const Finding& one : findings_) wrong.rows.push_back({one.path, one.label, one.words});
  std::ranges::copy(notes(), std::back_inserter(rows.notes));
  analysis::Document document{{analysis::Document::Title{title(), title()}}};
  document.append(document_of(board_));
  document.add(std::move(wrong));
  document.add(std::move(rows));
  return analysis::markdown(document);
}

std::string BatchSummary::page() const {
  using Json = nlohmann::ordered_json;
  Json data{{"title", title()},         {"command", from_.command},   {"version", from_.version},  {"notes", notes()},
            {"columns", Json::array()}, {"scenarios", Json::array()}, {"findings", Json::array()}, {"skipped", files_->skipped}};
  data["board"] = Json::parse(json(board_));
  data["table_notes"] = table().notes;
  for (const Finding& one : findings_) data["findings"].push_back({{"path", one.path}, {"label", one.label}, {"words", one.words}});
  for (const BatchAnswer& answer : answers_) {
    Json scores = Json::array();
    const bool names_columns = data["columns"].empty();
    for (const analysis::Score& score : answer.card) {
      if (names_columns) data["columns"].push_back({{"title", score.title}, {"is_loss", score.row->loss.has_value()}});
      const std::optional<double> order = score.loss ? score.loss->seconds * score.loss->share : score.value;
      scores.push_back({{"text", score.text},
                        {"words", score.words},
                        {"is_known", score.is_known},
                        {"is_bad", score.mark == analysis::AnswerLine::Mark::bad},
                        {"value", order ? Json(*order) : Json()}});
    }
    data["scenarios"].push_back({{"path", answer.path}, {"command", answer.from.command}, {"scores", std::move(scores)}});
  }
  return analysis::page("batch", data.dump(-1, ' ', false, Json::error_handler_t::replace));
}

// An alarm is no test, so it is added to the tests of its scenario.
std::string BatchSummary::junit() const {
  std::map<std::string, analysis::Provenance> suites;
  std::vector<analysis::Gate> all;
  for (const BatchAnswer& answer : answers_) {
    if (answer.errors.empty()) suites[answer.path] = answer.from;
    for (analysis::Gate& gate : gates_of_answer(answer)) {
      for (const analysis::Alarm& alarm : answer.row.alarms) gate.because += "\nAlarm: " + alarm.text;
      all.push_back(std::move(gate));
    }
  }
  return analysis::junit(with_workspace_paths(std::move(all)), from_, suites);
}

std::string BatchSummary::github() const {
  using analysis::Gate;
  std::vector<Gate> all;
  for (const BatchAnswer& answer : answers_) {
    // GitHub shows only ten warnings, so a scenario without expectations gets none.
    for (Gate& gate : left_out_gates(answer.verdict.scope, answer.path)) all.emplace_back(std::move(gate)).suite = answer.path;
    std::ranges::copy_if(gates_of_answer(answer), std::back_inserter(all), &Gate::counts);
    for (const analysis::Alarm& alarm : answer.row.alarms)
      all.push_back({.text = "alarm", .because = alarm.text, .place = {answer.path}, .suite = answer.path, .counts = false, .kind = Gate::Kind::remark});
  }
  return analysis::github(with_workspace_paths(std::move(all)), from_, fmt::format("{}. {}", title(), fmt::join(notes(), " ")));
}

}  // namespace nines::scenarios
