// A text in which the comments after lines start in the same column.
#pragma once

#include <string>
#include <vector>

#include "models/base/result.hpp"
#include "scenarios/reader/import/detail/how.hpp"

namespace nines::scenarios {

class Page {
 public:
  // `source` is the place in the user's file that the line comes from.
  void line(std::string text, How comment = {}, Place source = {}) { lines_.push_back({std::move(text), std::move(comment), std::move(source)}); }
  std::string text() const;
  std::vector<Place> sources() const;  // One for each line.
  std::vector<How> comments() const;   // One for each line.

 private:
  struct Line {
    std::string text;
    How comment;
    Place source;
  };
  std::vector<Line> lines_;
};

}  // namespace nines::scenarios
