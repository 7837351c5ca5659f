#include <cmath>

#include <nlohmann/json.hpp>

#include "analysis/report/board/views.hpp"
#include "analysis/report/product_lines.hpp"
#include "analysis/report/report.hpp"
#include "analysis/report/book.hpp"
#include "analysis/report/short_answer.hpp"
#include "analysis/report/verdict_scope.hpp"
#include "analysis/stats/metric_json.hpp"
#include "analysis/report/scorecard/views.hpp"

namespace nines::analysis {
namespace {

using Json = nlohmann::ordered_json;

const char* word(Verdict verdict) {
  switch (verdict) {
    case Verdict::passed: return "passed";
    case Verdict::failed: return "failed";
    case Verdict::undecided: break;
  }
  return "undecided";
}

Json scope_json(const VerdictScope& scope) {
  Json left_out = Json::array();
  for (const Omission& one : scope.left_out) {
    Json& item = left_out.emplace_back(Json{{"kind", key_of(one.kind)}, {"text", one.words}});
    if (one.kind == Omission::Kind::unread) item.update(Json{{"file", one.place.file}, {"line", one.place.line}});
  }
  return {{"clusters", scope.clusters},
          {"judged", scope.judged},
          {"each_cluster", scope.is_of_each_cluster},
          {"left_out", left_out},
          {"assumed", scope.assumed},
          {"decided_by", scope.decided_by},
          {"clients_take_s", scope.clients_take_s},
          {"missed_by_requests", scope.missed_by_requests}};
}

Json verdict_json(const DesignVerdict& verdict) {
  Json missed = Json::array();
  for (const Expectation& line : verdict.missed) {
    Json& one = missed.emplace_back(Json{{"text", line.text}, {"verdict", word(line.verdict)}});
    if (line.metric.empty()) continue;
    one.update(Json{{"metric", line.metric}, {"limit", line.limit}, {"value", json_number<Json>(line.value)}});
  }
  return {{"kind", key_of(verdict.kind)},
          {"text", verdict_said(verdict)},
          {"missed", missed},
          {"obstacles", json_of<Json>(verdict.obstacles)},
          {"requirements", verdict.requirements},
          {"scope", scope_json(verdict.scope)}};
}

Json sheet_json(const Table& sheet) {
  Json units = Json::object(), rows = Json::array();
  for (const Column& column : sheet.columns)
    if (!column.unit.empty()) units[column.key] = column.unit;
  for (const auto& row : sheet.rows) {
    Json object = Json::object();
    for (std::size_t c = 0; c < row.size(); ++c) {
      const Cell& cell = row[c];
      const bool is_number = cell.value && std::isfinite(*cell.value);
      object[sheet.columns[c].key] = is_number ? Json(*cell.value) : sheet.columns[c].unit.empty() ? Json(cell.text) : Json(nullptr);
    }
    rows.push_back(std::move(object));
  }
  return {{"title", sheet.title}, {"method", sheet.method}, {"units", units}, {"rows", rows}, {"notes", sheet.notes}};
}

Json cluster_json(const Subject::Cluster& cluster) {
  Json out{{"name", cluster.name}, {"load", cluster.demand_per_s}};
  if (!cluster.words.name.empty()) out["product"] = cluster.words.name;
  if (!cluster.words.scope.empty()) out["scope"] = cluster.words.scope;
  if (cluster.evidence) out["evidence"] = {{"elections", key_of(cluster.evidence->elections)}, {"capacity", key_of(cluster.evidence->capacity)}};
  if (cluster.unsynced) out["power_loss"] = {{"seconds_lost", cluster.unsynced->seconds}, {"per_year", cluster.unsynced->per_year}};
  if (const auto& sealed = cluster.unsealing)
    out["unsealing"] = {{"planned_seconds", sealed->planned_s}, {"unplanned_seconds", sealed->unplanned_s}, {"wait_seconds", sealed->wait_s}};
  return out;
}

Json check_json(const SelfCheck& check) {
  Json out{{"quorum_p", json_number<Json>(check.quorum)}, {"gaps_p", json_number<Json>(check.gaps)}, {"flagged", check.flagged()}};
  for (const SelfCheck::Mode& mode : check.modes)
    out["modes"].push_back({{"name", mode.name}, {"losses", mode.seen}, {"expected", mode.expected}, {"p", json_number<Json>(mode.p)}, {"episodes", mode.episodes}});
  return out;
}

}  // namespace

std::string json(const Report& report) {
  const Provenance& from = report.provenance;
  Json out;
  out["schema_version"] = 1;
  out["tool"] = from.tool;
  out["version"] = from.version;
  if (!from.build.empty()) out["build"] = from.build;
  out["scenario"] = {{"name", from.scenario}, {"hash", from.scenario_hash}};
  out["seed"] = from.seed;
  out["fingerprint"] = from.fingerprint.empty() ? Json(nullptr) : Json(from.fingerprint);  // Only histories have one.
  out["stop_reason"] = from.stop_reason;
  out["self_check"] = nullptr;
  for (const SelfCheck& check : report.self_checks) out["self_check"][check.cluster] = check_json(check);
  out["answer"] = sentences(short_answer(report));
  out["alarms"] = json_of<Json>(report.alarms);
  // With the subjects and the loads, the file can be one side of a gate.
  for (std::size_t i = 0; i < report.alarms.size(); ++i) out["alarms"][i]["subjects"] = report.alarms[i].subjects;
  for (const Subject::Cluster& cluster : report.subject.clusters) out["clusters"].push_back(cluster_json(cluster));
  out["metrics"] = json_of<Json>(report.metrics);
  out["expect"] = Json::array();
  for (const Expectation& expectation : report.expectations) {
    out["expect"].push_back({{"text", expectation.text}, {"verdict", word(expectation.verdict)}, {"because", expectation.because}});
  }
  out["design_verdict"] = verdict_json(verdict_of(report));
  out["scorecard"] = sheet_json(scorecard_sheet(scorecard_of({&report.metrics, verdict_of(report), &report.subject})));
  // Names come from the user's file: what is not UTF-8 in them is replaced, not thrown.
  return out.dump(2, ' ', false, Json::error_handler_t::replace) + '\n';
}

std::string answer_table_json(const Table& table) {
  Json headings = Json::array(), rows = Json::array();
  for (const Column& column : table.columns)
    headings.push_back({{"title", column.title}, {"unit", column.subtitle}, {"align", column.has_figures() ? "right" : "left"}});
  for (const TableRow& row : table.rows) {
    Json& texts = rows.emplace_back(Json::array());
    for (const Cell& cell : row) texts.push_back(cell.text);
  }
  return Json{{"headings", headings}, {"rows", rows}, {"keys", table.keys}, {"notes", table.notes}}.dump(-1, ' ', false, Json::error_handler_t::replace);
}

std::string json(const Book& book) {
  Json all{{"schema_version", 1}, {"tool", "nines"}};
  std::vector<std::string> answer = sentences(book.answer);
  if (!book.verdict.empty()) all["verdict"] = book.verdict;
  // Without a board, the title states the verdict.
  if (!book.verdict.empty() && !book.answer.board) answer.insert(answer.begin(), book.answer.title);
  all.update(Json{{"title", book.title}, {"headline", book.headline}, {"notes", book.notes}});
  if (!answer.empty()) all["answer"] = answer;
  if (!book.version.empty()) {
    all["version"] = book.version;
    all["build"] = book.build;
    Json& parts = all["answer_parts"] = {{"alarms", book.answer.alarms}, {"sentences", book.answer.sentences}, {"lines", Json::array()}};
    for (const AnswerLine& line : book.answer.lines) parts["lines"].push_back({{"figure", line.figure}, {"words", line.words}});
    if (!book.answer.table.rows.empty()) parts["table"] = Json::parse(answer_table_json(book.answer.table));
    if (!book.answer.losses.rows.empty()) parts["losses"] = Json::parse(answer_table_json(book.answer.losses));
  }
  for (const DesignFigures& design : book.designs) {
    all["evaluations"].push_back({{"name", design.name}, {"alarms", json_of<Json>(design.alarms)}, {"metrics", json_of<Json>(design.metrics)}});
    all["evaluations"].back()["design_verdict"] = verdict_json(design.verdict);
    all["evaluations"].back()["scorecard"] = sheet_json(scorecard_sheet(scorecard_of({&design.metrics, design.verdict})));
  }
  for (const Table& sheet : book.sheets) all[sheet.key] = sheet_json(sheet);
  if (book.answer.board) all["board"] = Json::parse(board::json(*book.answer.board));
  return all.dump(2, ' ', false, Json::error_handler_t::replace) + '\n';
}

}  // namespace nines::analysis
