#include "scenarios/report/paper_json.hpp"

#include <nlohmann/json.hpp>

namespace nines::scenarios {

// Stored results hold these keys.
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Picture::Part, name, count, is_broker)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Picture::Zone, region, name, parts)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Picture::Function, name, availability, downtime)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Picture, is_own, zones, embedded, external, backups, functions, second_region, second_parts)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Paper::Line, label, words)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Paper::Cell, text, note, is_bad)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Paper::Row, label, cells)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Paper::Bill, currency, items, total, parts, left_out, dates)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Paper, subject, headline, sentences, alarms, requirements, options, figures, losses, notes, picture, sizes, bill, assumptions, first, ways_out, title, author)

std::string paper_json(const Paper& paper) { return nlohmann::json(paper).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace); }

std::string picture_json(const Picture& picture) { return nlohmann::json(picture).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace); }

Paper paper_from(const std::string& json) {
  nlohmann::json all = Paper{};  // Papers of earlier releases lack some members.
  all.merge_patch(nlohmann::json::parse(json));
  return all.get<Paper>();
}

}  // namespace nines::scenarios
