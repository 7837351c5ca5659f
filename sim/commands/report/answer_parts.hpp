// A short answer as JSON for the page, and back.
#pragma once

#include <memory>
#include <string>

#include "analysis/report/short_answer.hpp"

namespace nines::scenarios {

std::string answer_json(const analysis::ShortAnswer& answer);  // Without the next commands.

// Also reads `answer_parts` in the JSON of a command. Throws nlohmann::json::exception if the text has another shape.
analysis::ShortAnswer answer_from(const std::string& json);

// Reads the value of the key "board", which may be null.
std::shared_ptr<const analysis::board::Board> stored_board(const std::string& json);

}  // namespace nines::scenarios
