#include "sim/commands/report/answer_parts.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <nlohmann/json.hpp>

#include "analysis/report/board/views.hpp"

namespace nines::scenarios {
namespace {

using analysis::AnswerLine;
using analysis::AnswerTable;

// In the order of the enumerations.
constexpr std::array<std::string_view, 4> mark_words{"", "good", "bad", "open"};
constexpr std::array<std::string_view, 5> topic_words{"", "downtime", "setting", "choice", "other_design"};

template <class Enum, std::size_t size>
Enum value_named(const std::array<std::string_view, size>& words, const std::string& name) {
  const auto found = std::find(words.begin(), words.end(), name);
  return static_cast<Enum>(found == words.end() ? 0 : found - words.begin());
}

nlohmann::ordered_json answer_table_json(const AnswerTable& table) {
  auto headings = nlohmann::ordered_json::array();
  for (const AnswerTable::Heading& heading : table.headings)
    headings.push_back({{"title", heading.title}, {"unit", heading.unit}, {"align", heading.align == AnswerTable::Align::right ? "right" : "left"}});
  return {{"headings", std::move(headings)}, {"rows", table.rows}, {"keys", table.keys}, {"notes", table.notes}};
}

AnswerTable answer_table_from(const nlohmann::json& stored) {
  AnswerTable table;
  for (const nlohmann::json& heading : stored.at("headings"))
    table.headings.push_back({.title = heading.at("title").get<std::string>(),
                              .unit = heading.value("unit", ""),
                              .align = heading.value("align", "") == "right" ? AnswerTable::Align::right : AnswerTable::Align::left});
  stored.at("rows").get_to(table.rows);
  for (std::vector<std::string>& row : table.rows) row.resize(table.headings.size());  // The file may have been edited.
  table.keys = stored.value("keys", table.keys);
  table.notes = stored.value("notes", table.notes);
  return table;
}

}  // namespace

std::string answer_json(const analysis::ShortAnswer& answer) {
  auto lines = nlohmann::ordered_json::array();
  for (const AnswerLine& line : answer.lines)
    lines.push_back({{"figure", line.figure},
                     {"words", line.words},
                     {"mark", mark_words.at(static_cast<std::size_t>(line.mark))},
                     {"topic", topic_words.at(static_cast<std::size_t>(line.topic))}});
  const nlohmann::ordered_json all{{"title", answer.title},
                                   {"alarms", answer.alarms},
                                   {"sentences", answer.sentences},
                                   {"lines", std::move(lines)},
                                   {"table", answer_table_json(answer.table)},
                                   {"losses", answer_table_json(answer.losses)},
                                   {"board", answer.board ? nlohmann::ordered_json::parse(json(*answer.board)) : nlohmann::ordered_json()}};
  return all.dump(-1, ' ', false, nlohmann::ordered_json::error_handler_t::replace);
}

analysis::ShortAnswer answer_from(const std::string& json) {
  const auto parts = nlohmann::json::parse(json);
  analysis::ShortAnswer answer;
  answer.title = parts.value("title", "");
  parts.at("alarms").get_to(answer.alarms);
  parts.at("sentences").get_to(answer.sentences);
  for (const nlohmann::json& line : parts.at("lines"))
    answer.lines.push_back({.figure = line.at("figure").get<std::string>(),
                            .words = line.at("words").get<std::string>(),
                            .mark = value_named<AnswerLine::Mark>(mark_words, line.value("mark", "")),
                            .topic = value_named<AnswerLine::Topic>(topic_words, line.value("topic", ""))});
  if (parts.contains("table")) answer.table = answer_table_from(parts.at("table"));
  if (parts.contains("losses")) answer.losses = answer_table_from(parts.at("losses"));
  answer.board = stored_board(parts.value("board", nlohmann::json()).dump());
  return answer;
}

std::shared_ptr<const analysis::board::Board> stored_board(const std::string& json) {
  return json == "null" ? nullptr : std::make_shared<const analysis::board::Board>(analysis::board::board_from(json));
}

}  // namespace nines::scenarios
