#include "scenarios/compare/files/config_text.hpp"

#include <algorithm>
#include <cctype>
#include <cstddef>
#include <utility>

#include <boost/algorithm/string/trim.hpp>

namespace nines::scenarios {
namespace {

constexpr std::size_t deepest_block = 16;

bool is_quote(char c) { return c == '"' || c == '\''; }

std::string without_quotes(const std::string& word) {
  const bool is_quoted = word.size() > 1 && is_quote(word.front()) && word.back() == word.front();
  return is_quoted ? word.substr(1, word.size() - 2) : word;
}

// Empty if the word is no flag.
std::string flag_in(const std::string& word) {
  if (word.starts_with("-Xmx") || word.starts_with("-Xms")) return word.substr(0, 4);
  const std::string name = word.substr(0, word.find('='));
  const std::size_t dashes = name.find_first_not_of('-');
  return (dashes == 1 || dashes == 2) && is_plain_key(name.substr(dashes)) ? name : "";
}

// "key = value" or "key: value". The key is empty for any other line, such as one of Base64.
std::pair<std::string, std::string> assignment_in(std::string line) {
  if (line.starts_with("export ")) line.erase(0, line.find(' '));
  const std::size_t sign = std::min(line.find('='), line.find(": "));
  if (sign == std::string::npos) return {};
  std::string key = without_quotes(boost::algorithm::trim_copy(line.substr(0, sign)));
  std::string value = boost::algorithm::trim_copy(line.substr(sign + 1));
  if (!is_plain_key(key) || value.empty() || value.front() == '=') return {};
  if (value.size() > 1 && value.back() == ',') value.pop_back();
  return {std::move(key), std::move(value)};
}

class LineReader {
 public:
  LineReader(const TextPlace& place, RawTree& tree) : place_(place), blocks_{&tree} {}

  void add(std::string line, int number) {
    // A backslash at the end is layout. A missing one cuts off the next flag, which is a change.
    const bool was_continued = std::exchange(is_continued_, line.ends_with(" \\"));
    if (is_continued_) line.pop_back();
    if (!was_continued && line.starts_with("--"))
      blocks_.back()->values.push_back(place_.value("\n", number));
    const bool is_comment = (line.starts_with('#') && !line.starts_with("#!")) || line.starts_with("//");
    if (line.empty() || (is_comment && !was_continued) || follows_blocks(line, number)) return;
    const auto [key, value] = assignment_in(line);
    if (is_secret_word(word_of_key(key)))
      return blocks_.back()->child(key).values.push_back(place_.value(value, number));
    std::vector<RawValue> words;
    for (std::string& word : command_words(key.empty() ? line : value))
      words.push_back(place_.value(std::move(word), number));
    if (key.empty() || words.empty()) return add_command(words, *blocks_.back());
    words.front().text = without_quotes(words.front().text);
    RawTree& setting = blocks_.back()->child(key);
    setting.values.push_back(words.front());
    words.erase(words.begin());
    if (words.empty()) return;
    // Further words may be another setting or a command, so the rules for this key must not cover them.
    RawTree& rest = blocks_.back()->children[key + " ..."];
    rest.shown = setting.shown;
    rest.word = "#";
    add_command(words, rest);
  }

 private:
  // Whether the line begins or ends a block, or begins a section.
  bool follows_blocks(const std::string& line, int number) {
    if ((line == "}" || line == "},") && blocks_.size() > 1) {
      blocks_.pop_back();
      return true;
    }
    if (line.starts_with('[') && line.ends_with(']') && is_plain_key(line.substr(1, line.size() - 2))) {
      blocks_ = {blocks_.front(), &blocks_.front()->child(line.substr(1, line.size() - 2))};
      return true;
    }
    if (!line.ends_with('{') || blocks_.size() > deepest_block) return false;
    const std::size_t end = line.find_first_of(" \t:={");
    const std::string name = without_quotes(line.substr(0, end));
    if (!is_plain_key(name)) {
      blocks_.push_back(blocks_.back());
      return false;
    }
    blocks_.push_back(&blocks_.back()->child(name));
    blocks_.back()->values.push_back(place_.value(line.substr(line.find_first_not_of(" \t:=", end)), number));
    return true;
  }

  const TextPlace& place_;
  std::vector<RawTree*> blocks_;  // The open ones, the outermost first. Never empty.
  bool is_continued_ = false;
};

}  // namespace

RawValue TextPlace::value(std::string text, int line) const {
  return {std::move(text), has_own_lines ? Place{holder.file, holder.line + line, 1} : holder, holder};
}

bool is_plain_key(std::string_view text) {
  constexpr std::size_t longest = 120;
  const auto is_allowed = [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '_' || c == '-' || c == '.';
  };
  return !text.empty() && text.size() <= longest && std::isalpha(static_cast<unsigned char>(text[0])) != 0 &&
         std::ranges::all_of(text, is_allowed);
}

std::vector<std::string> command_words(std::string_view line) {
  std::vector<std::string> words(1);
  char quote = 0;
  char script_quote = 0;
  for (const char c : line) {
    const bool may_begin_script = words.size() > 2 && words.back().empty() && words.end()[-3].ends_with("sh");
    if (quote != 0) {
      words.back() += c;
      if (c == quote) quote = 0;
    } else if (is_quote(c) && (script_quote == 0 ? may_begin_script : c == script_quote)) {
      script_quote = script_quote == 0 ? c : '\0';
    } else if (std::isspace(static_cast<unsigned char>(c)) == 0) {
      words.back() += c;
      if (is_quote(c)) quote = c;
    } else if (!words.back().empty()) {
      words.emplace_back();
    }
  }
  if (words.back().empty()) words.pop_back();
  return words;
}

void add_command(const std::vector<RawValue>& words, RawTree& tree) {
  bool may_be_value = false;  // The word follows a flag such as --password.
  for (std::size_t i = 0; i < words.size(); ++i) {
    RawValue value = words[i];
    const std::string name = flag_in(value.text);
    if (name.empty()) {
      tree.values.push_back(std::move(value));
      continue;
    }
    RawTree& flag = tree.child(name);
    const bool is_bare = name == value.text;
    // One letter may be followed by its value, as in -pSECRET.
    const bool is_long = name.find_first_of("-.", 1) != std::string::npos || name.starts_with("-Xm");
    if (may_be_value || !is_long || name.starts_with("-p")) flag.shown.clear();
    const bool takes_next = is_bare && i + 1 < words.size() && words[i + 1].text.find_first_of("-;&|<>") != 0;
    may_be_value = is_bare && !takes_next && is_secret_word(flag.word);
    if (takes_next)
      value.text = words[++i].text;
    else
      value.text =
          is_bare ? "true" : value.text.substr(name.size() + (value.text[name.size()] == '=' ? 1 : 0));
    value.text = without_quotes(value.text);
    flag.values.push_back(std::move(value));
  }
}

void add_lines(std::string_view text, const TextPlace& place, RawTree& tree) {
  LineReader reader(place, tree);
  for (int number = 1; !text.empty(); ++number) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(text.size(), line.size() + 1));
    reader.add(boost::algorithm::trim_copy(std::string(line)), number);
  }
}

}  // namespace nines::scenarios
