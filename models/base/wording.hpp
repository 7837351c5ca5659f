// A message with its parts. The terminal prints the whole text. A decision paper or a page prints only the
// fact, because its readers do not type options or keys. No code has to take a finished sentence apart.
#pragma once

#include <iosfwd>
#include <string>
#include <string_view>
#include <utility>

namespace nines {

// Build it by adding pieces, each with the blank or punctuation that joins it to the previous one:
//   "The disks are full." + as_detail(" They fill in 11 h.") + as_hint(" Set disk.size.")
struct Wording {
  std::string text;     // All pieces: "The disks are full. They fill in 11 h. Set disk.size."
  std::string fact;     // All pieces except the hints: "The disks are full. They fill in 11 h."
  std::string summary;  // The fact without its details, as a verdict quotes it: "The disks are full."
  std::string hint;     // The pieces that say what to type: " Set disk.size."

  Wording() = default;
  // Plain words belong to the fact and to its summary. The conversions are implicit so that `+` accepts them.
  Wording(std::string words) : text(words), fact(words), summary(std::move(words)) {}  // NOLINT
  Wording(const char* words) : Wording(std::string(words)) {}                          // NOLINT
  // Where a string is expected, a message is its whole text.
  operator const std::string&() const { return text; }                            // NOLINT
  operator std::string_view() const { return text; }                              // NOLINT
  friend std::string_view format_as(const Wording& words) { return words.text; }  // For fmt from version 10.
  template <class Traits>
  friend std::basic_ostream<char, Traits>& operator<<(std::basic_ostream<char, Traits>& out, const Wording& words) {
    return out << words.text;
  }

  bool empty() const { return text.empty(); }

  Wording& operator+=(const Wording& more) {
    text += more.text;
    fact += more.fact;
    summary += more.summary;
    hint += more.hint;
    return *this;
  }
  friend Wording operator+(Wording first, const Wording& second) {
    first += second;
    return first;
  }
  friend Wording operator+(Wording first, char sign) { return std::move(first) + std::string(1, sign); }
  friend bool operator==(const Wording& one, const Wording& other) { return one.text == other.text; }

  // Applies a function from text to text, such as one that replaces nouns, to every part.
  template <class Change>
  Wording changed(const Change& change) const {
    Wording out = *this;
    for (std::string* part : {&out.text, &out.fact, &out.summary, &out.hint})
      if (!part->empty()) *part = change(*part);
    return out;
  }
};

// Words that belong to the fact, but not to its summary.
inline Wording as_detail(Wording words) {
  words.summary.clear();
  return words;
}

// Words that name an option, a command, a key or a line of a file.
inline Wording as_hint(std::string words) {
  Wording out;
  out.text = words;
  out.hint = std::move(words);
  return out;
}

}  // namespace nines
