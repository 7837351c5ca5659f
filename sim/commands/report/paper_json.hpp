// A decision paper as JSON, for the page and for the result of an advice.
#pragma once

#include <string>

#include "sim/commands/report/paper.hpp"

namespace nines::scenarios {

std::string paper_json(const Paper& paper);
std::string picture_json(const Picture& picture);

// Throws nlohmann::json::exception if the text has another shape.
Paper paper_from(const std::string& json);

}  // namespace nines::scenarios
