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

// In the order of the enumerations.
constexpr std::array<std::string_view, 4> mark_words{"", "good", "bad", "open"};
constexpr std::array<std::string_view, 5> topic_words{"", "downtime", "setting", "choice", "other_design"};

template <class Enum, std::size_t size>
Enum value_named(const std::array<std::string_view, size>& words, const std::string& name) {
  const auto found = std::find(words.begin(), words.end(), name);
  return static_cast<Enum>(found == words.end() ? 0 : found - words.begin());
}

analysis::Table answer_table_from(const nlohmann::json& stored) {
  analysis::Table table = analysis::answer_table();
  for (const nlohmann::json& heading : stored.at("headings")) {
    analysis::Column& column = table.columns.emplace_back(analysis::figure_column(heading.at("title").get<std::string>(), heading.value("unit", "")));
    if (heading.value("align", "") != "right") column.content = analysis::Column::Content::usual;
  }
  for (const auto& texts : stored.at("rows").get<std::vector<std::vector<std::string>>>())
    table.rows.emplace_back(texts.begin(), texts.end()).resize(table.columns.size());  // The file may have been edited.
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
                                   {"table", nlohmann::ordered_json::parse(answer_table_json(answer.table))},
                                   {"losses", nlohmann::ordered_json::parse(answer_table_json(answer.losses))},
                                   {"board", answer.board ? nlohmann::ordered_json::parse(json(*answer.board)) : nlohmann::ordered_json()}};
  return all.dump(-1, ' ', false, nlohmann::ordered_json::error_handler_t::replace);
}

analysis::ShortAnswer answer_from(const std::string& json) {
  const auto parts = nlohmann::json::parse(json);
  analysis::ShortAnswer answer;
  answer.title = parts.value("title", "");
  for (const nlohmann::json& alarm : parts.at("alarms")) answer.alarms.emplace_back(alarm.get<std::string>());
  for (const nlohmann::json& sentence : parts.at("sentences")) answer.sentences.emplace_back(sentence.get<std::string>());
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
