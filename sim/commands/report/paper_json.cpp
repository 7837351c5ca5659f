#include "sim/commands/report/paper_json.hpp"

#include <span>

#include <nlohmann/json.hpp>

#include "analysis/report/board/views.hpp"
#include "sim/commands/report/answer_parts.hpp"

// A row of a paper is stored as its label and its other cells.
template <>
struct nlohmann::adl_serializer<nines::analysis::TableRow> {
  static void to_json(json& out, const nines::analysis::TableRow& row) {
    out = {{"label", row.front().text}, {"cells", json::array()}};
    for (const nines::analysis::Cell& cell : std::span(row).subspan(1))
      out["cells"].push_back({{"text", cell.text}, {"note", cell.note}, {"is_bad", cell.is_bad}, {"is_note_bad", cell.is_note_bad}});
  }

  static void from_json(const json& in, nines::analysis::TableRow& row) {
    row = {in.at("label").get<std::string>()};
    for (const json& cell : in.at("cells")) {
      const bool is_bad = cell.at("is_bad").get<bool>();
      row.push_back(nines::analysis::cell_with_note(cell.at("text").get<std::string>(), cell.at("note").get<std::string>(), is_bad,
                                                    cell.value("is_note_bad", is_bad)));
    }
  }
};

namespace nines::scenarios {

// Stored results hold these keys.
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Picture::Part, name, count, is_broker)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Picture::Zone, region, name, parts)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Picture::Function, name, availability, downtime)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Picture::Trip, from, to, time)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Picture, is_own, zones, embedded, external, backups, functions, second_region, second_parts, trips)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Paper::Line, label, words)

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
