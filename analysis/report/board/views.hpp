// A board as text for a terminal, as a document and as JSON. The pages draw it from the JSON.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "analysis/report/board/board.hpp"
#include "analysis/report/document.hpp"

namespace nines::analysis::board {

// With `few`, a sweep of more than four rows explains its axes in place of its steps.
enum class Steps : std::uint8_t { few, all };

std::string text(const Board& board, std::size_t columns, Color color, Steps steps = Steps::few);
Document document_of(const Board& board);

std::string json(const Board& board);
Board board_from(const std::string& json);  // Throws nlohmann::json::exception if it has another shape.

// The parts that the views share.
std::string lead_of(const Board& board);  // The headline and its sentences as one paragraph.
std::string step_said(const Row& row);    // Empty without a step.
std::vector<std::string> closing_notes(const Board& board);

}  // namespace nines::analysis::board
