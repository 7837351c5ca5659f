// How the import got a value. The text becomes the comment after the value's line in the scenario.
#pragma once

#include <concepts>
#include <string>
#include <type_traits>
#include <utility>

namespace nines::scenarios {

// A string such as "values.yaml:12 orchestration.clusterSize", as in earlier releases. A joined text is an assumption if one of its parts is.
class How : public std::string {
 public:
  How() = default;
  How(std::string text) : std::string(std::move(text)) {}
  How(const char* text) : std::string(text) {}

  const std::string& text() const { return *this; }
  bool is_assumed() const { return is_assumed_; }

  using std::string::operator+=;
  How& operator+=(const How& more) {
    append(more);
    is_assumed_ = is_assumed_ || more.is_assumed_;
    return *this;
  }
  // The forwarding references make it a better match than the operators of std::string.
  template <class First, class Second>
  requires std::same_as<std::remove_cvref_t<First>, How> || std::same_as<std::remove_cvref_t<Second>, How>
  friend How operator+(First&& first, Second&& second) {
    How joined(std::forward<First>(first));
    joined += std::forward<Second>(second);
    return joined;
  }
  friend How assumed(const std::string& reason);

 private:
  bool is_assumed_ = false;
};

// For a value that neither the user's files nor the defaults of the product give: "assumed: REASON".
inline How assumed(const std::string& reason) {
  How how("assumed: " + reason);
  how.is_assumed_ = true;
  return how;
}

}  // namespace nines::scenarios
