// A short answer as JSON for the page, and back.
#pragma once

#include <memory>
#include <string>

#include <nlohmann/json_fwd.hpp>

#include "analysis/report/short_answer.hpp"

namespace nines::scenarios {

std::string answer_json(const analysis::ShortAnswer& answer);  // Without the next commands.

// Also reads `answer_parts` in the JSON of a command. Throws nlohmann::json::exception if the text has another shape.
analysis::ShortAnswer answer_from(const std::string& json);

// The value of the key "board". Null if there is none.
std::shared_ptr<const analysis::board::Board> board_in(const nlohmann::json& stored);

}  // namespace nines::scenarios
