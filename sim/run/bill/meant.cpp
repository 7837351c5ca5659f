#include "sim/run/bill/meant.hpp"

#include <algorithm>
#include <cctype>
#include <string_view>
#include <utility>

#include "scenarios/reader/text/decode.hpp"

namespace nines::scenarios {

namespace {

// The words of a name that have at least four letters: "xlarge" of "m6i.2xlarge", "premium" of "premium-ssd-v2".
std::vector<std::string> long_words(std::string_view name) {
  std::vector<std::string> words(1);
  for (const char c : name) {
    if (std::isalpha(static_cast<unsigned char>(c)) != 0)
      words.back() += c;
    else if (!words.back().empty())
      words.emplace_back();
  }
  std::erase_if(words, [](const std::string& word) { return word.size() < 4; });
  return words;
}

// Only the letters and digits of a name, in lower case.
std::string letters_of(std::string_view name) {
  std::string out;
  for (const char c : name)
    if (std::isalnum(static_cast<unsigned char>(c)) != 0) out += static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  return out;
}

}  // namespace

std::string meant(const std::string& word, const std::vector<std::string>& known) {
  std::vector<std::string> words;
  for (const std::string& name : known) {
    if (letters_of(name) == letters_of(word)) return name;
    for (std::string& one : long_words(name)) words.push_back(std::move(one));
  }
  for (const std::string& one : long_words(word))
    if (std::find(words.begin(), words.end(), one) == words.end() && !nearest(one, words).empty()) return nearest(word, known);
  return {};
}

}  // namespace nines::scenarios
