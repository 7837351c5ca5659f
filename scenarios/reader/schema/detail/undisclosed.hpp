// A value of the user's files that may be a secret. It can be compared, but neither printed nor stored.
#pragma once

#include <string>
#include <utility>

namespace nines::scenarios {

class Undisclosed {
 public:
  explicit Undisclosed(std::string text) : text_(std::move(text)) {}
  bool operator==(const Undisclosed& other) const;

 private:
  std::string text_;
};

}  // namespace nines::scenarios
