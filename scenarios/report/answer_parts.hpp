// A short answer as JSON for the page, and back.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "analysis/report/short_answer.hpp"

namespace nines::scenarios {

nlohmann::ordered_json answer_json(const analysis::ShortAnswer& answer);  // Without the next commands.

// Also reads `answer_parts` in the JSON of a command. Throws nlohmann::json::exception if the value has another shape.
analysis::ShortAnswer answer_from(const nlohmann::json& parts);

}  // namespace nines::scenarios
