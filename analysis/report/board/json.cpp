// A board as JSON, and back: stored advices and comparisons hold theirs.
#include <algorithm>
#include <array>

#include <nlohmann/json.hpp>

#include "analysis/report/board/views.hpp"
#include "analysis/stats/metric_json.hpp"

namespace nines::analysis::board {
namespace {

using Json = nlohmann::ordered_json;

constexpr std::array<std::string_view, 3> mark_keys{"good", "limited",
                                                    "down"};  // In the order of FailureMark.

Json number(std::optional<double> value) { return json_number<Json>(value); }

template <class Value>
Json or_null(const std::optional<Value>& value) {
  return value ? Json(*value) : Json();
}

template <class Value>
std::optional<Value> optional_at(const Json& object, const char* key) {
  return object.contains(key) && !object.at(key).is_null() ? std::optional(object.at(key).get<Value>())
                                                           : std::nullopt;
}

std::string text_at(const Json& object, const char* key) { return object.at(key).get<std::string>(); }

Json marks_json(const std::vector<Outcome>& marks) {
  Json all = Json::object();
  for (const Outcome& one : marks)
    all[one.failure] = {{"mark", one.mark ? Json(mark_keys.at(static_cast<std::size_t>(*one.mark))) : Json()},
                        {"text", one.text},
                        {"seconds", number(one.seconds)},
                        {"survives", one.survives},
                        {"words", one.words}};
  return all;
}

Json row_json(const Row& row) {
  Json cells = Json::array(), step;
  for (const Cell& cell : row.cells)
    cells.push_back({{"text", cell.text}, {"value", number(cell.value)}, {"systemic", number(cell.part)}});
  if (row.step)
    step = {{"from", row.step->from},
            {"than", row.step->than},
            {"cost", row.step->cost},
            {"price", row.step->price},
            {"effect", row.step->effect}};
  return {{"name", row.name},
          {"label", row.label},
          {"keys", row.keys},
          {"point", or_null(row.point)},
          {"standing", row.standing},
          {"verdict", row.verdict},
          {"remark", row.remark},
          {"ruled_out", row.is_ruled_out},
          {"shortlist", row.is_on_shortlist},
          {"metrics", json_of<Json>(row.metrics)},
          {"cells", std::move(cells)},
          {"marks", marks_json(row.marks)},
          {"step", std::move(step)}};
}

Metric metric_from(const std::string& name, const Json& stored) {
  Metric metric = without_figure(name, text_at(stored, "unit"), text_at(stored, "method"));
  metric.value = optional_at<double>(stored, "value");
  metric.low = optional_at<double>(stored, "low");
  metric.high = optional_at<double>(stored, "high");
  metric.band_low = optional_at<double>(stored, "band_low");
  metric.band_high = optional_at<double>(stored, "band_high");
  metric.origin = origin_of(text_at(stored, "origin")).value_or(Origin::unknown);
  metric.detail = optional_at<std::string>(stored, "detail").value_or("");
  if (stored.contains("binding"))
    if (const auto resource = resource_of(text_at(stored.at("binding"), "resource")))
      metric.binding = {*resource, text_at(stored.at("binding"), "place")};
  return metric;
}

Outcome outcome_from(const std::string& failure, const Json& stored) {
  Outcome outcome{.failure = failure, .text = text_at(stored, "text"), .words = text_at(stored, "words")};
  const std::string key = optional_at<std::string>(stored, "mark").value_or("");
  for (std::size_t mark = 0; mark < mark_keys.size(); ++mark)
    if (mark_keys.at(mark) == key) outcome.mark = static_cast<FailureMark>(mark);
  outcome.seconds = optional_at<double>(stored, "seconds");
  outcome.survives = stored.at("survives").get<bool>();
  return outcome;
}

// The file may have been edited, so each list gets the length that the views rely on.
Row row_from(const Json& stored, const Board& board) {
  Row row{.name = text_at(stored, "name"),
          .label = text_at(stored, "label"),
          .keys = stored.at("keys").get<std::vector<std::string>>(),
          .point = optional_at<std::uint64_t>(stored, "point"),
          .standing = text_at(stored, "standing"),
          .verdict = text_at(stored, "verdict"),
          .remark = text_at(stored, "remark"),
          .is_ruled_out = stored.at("ruled_out").get<bool>(),
          .is_on_shortlist = stored.at("shortlist").get<bool>()};
  for (const auto& item : stored.at("metrics").items())
    row.metrics.push_back(metric_from(item.key(), item.value()));
  for (const Json& cell : stored.at("cells"))
    row.cells.push_back(
        {text_at(cell, "text"), optional_at<double>(cell, "value"), optional_at<double>(cell, "systemic")});
  for (const char* failure : {"node", "zone", "region"})
    row.marks.push_back(outcome_from(failure, stored.at("marks").at(failure)));
  if (const Json& step = stored.at("step"); !step.is_null())
    row.step = {text_at(step, "from"), text_at(step, "than"), step.at("cost").get<double>(),
                text_at(step, "price"), text_at(step, "effect")};
  row.keys.resize(board.axes.size());
  row.cells.resize(board.columns.size());
  row.marks.resize(board.failures.size());
  return row;
}

}  // namespace

std::string json(const Board& board) {
  Json columns = Json::array(), rows = Json::array();
  for (const Column& column : board.columns)
    columns.push_back({{"metric", column.metric},
                       {"title", column.title},
                       {"unit", column.unit},
                       {"target", number(column.target)},
                       {"required", column.required},
                       {"target_words", column.target_words}});
  for (const Row& row : board.rows) rows.push_back(row_json(row));
  const Json all{
      {"headline", board.headline}, {"sentences", board.sentences},  {"judged", board.is_judged},
      {"axes", board.axes},         {"columns", std::move(columns)}, {"failures", board.failures},
      {"rows", std::move(rows)},    {"left_out", board.left_out},    {"effects", board.effects},
      {"notes", board.notes},       {"plotted", board.plotted},      {"main_axis", or_null(board.main_axis)}};
  return all.dump(-1, ' ', false, Json::error_handler_t::replace);
}

Board board_from(const std::string& json) {
  const Json stored = Json::parse(json);
  const auto texts = [&](const char* key) { return stored.at(key).get<std::vector<std::string>>(); };
  Board board{.headline = text_at(stored, "headline"),
              .sentences = texts("sentences"),
              .axes = texts("axes"),
              .failures = texts("failures"),
              .effects = texts("effects"),
              .notes = texts("notes"),
              .left_out = stored.at("left_out").get<std::uint64_t>(),
              .is_judged = stored.at("judged").get<bool>(),
              .plotted = texts("plotted"),
              .main_axis = optional_at<std::size_t>(stored, "main_axis")};
  for (const Json& column : stored.at("columns"))
    board.columns.push_back({text_at(column, "metric"), text_at(column, "title"), text_at(column, "unit"),
                             optional_at<double>(column, "target"), text_at(column, "required"),
                             text_at(column, "target_words")});
  for (const Json& row : stored.at("rows")) board.rows.push_back(row_from(row, board));
  return board;
}

}  // namespace nines::analysis::board
