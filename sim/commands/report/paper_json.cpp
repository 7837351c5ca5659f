#include "sim/commands/report/paper_json.hpp"

#include <nlohmann/json.hpp>

#include "analysis/report/board/views.hpp"
#include "sim/commands/report/answer_parts.hpp"

namespace nines::scenarios {

// Stored results hold these keys.
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Picture::Part, name, count, is_broker)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Picture::Zone, region, name, parts)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Picture::Function, name, availability, downtime)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Picture::Trip, from, to, time)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Picture, is_own, zones, embedded, external, backups, functions, second_region, second_parts, trips)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Paper::Line, label, words)

void to_json(nlohmann::json& out, const Paper::Cell& cell) {
  out = {{"text", cell.text}, {"note", cell.note}, {"is_bad", cell.is_bad}, {"is_note_bad", cell.is_note_bad}};
}

void from_json(const nlohmann::json& in, Paper::Cell& cell) {
  const bool is_bad = in.at("is_bad").get<bool>();
  cell = {in.at("text").get<std::string>(), in.at("note").get<std::string>(), is_bad, in.value("is_note_bad", is_bad)};
}

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Paper::Row, label, cells)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Paper::Bill, currency, items, total, parts, left_out, dates)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Paper, subject, headline, sentences, alarms, requirements, options, figures, losses, notes, picture, sizes, bill,
                                   assumptions, first, ways_out, title, author, losses_title, answers, differences)

std::string paper_json(const Paper& paper) {
  nlohmann::json all = paper;
  if (paper.board) all["board"] = nlohmann::json::parse(json(*paper.board));
  return all.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

std::string picture_json(const Picture& picture) { return nlohmann::json(picture).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace); }

Paper paper_from(const std::string& json) {
  nlohmann::json all = Paper{};  // Papers of earlier releases lack some members.
  all.merge_patch(nlohmann::json::parse(json));
  auto paper = all.get<Paper>();
  paper.board = stored_board(all.value("board", nlohmann::json()).dump());
  return paper;
}

}  // namespace nines::scenarios
