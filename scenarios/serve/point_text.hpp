// A point as a text that the page stores and sends back.
#pragma once

#include <string>

#include "scenarios/serve/tried.hpp"

namespace nines::scenarios::serve {

std::string point_text(const Point& point);
Point read_point(const std::string& text);  // Throws nlohmann::json::exception if the text has another shape.

}  // namespace nines::scenarios::serve
