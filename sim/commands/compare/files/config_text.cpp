#include "sim/commands/compare/files/config_text.hpp"

#include <algorithm>
#include <cctype>
#include <cstddef>
#include <span>
#include <utility>

#include <boost/algorithm/string/split.hpp>
#include <boost/algorithm/string/trim.hpp>

#include "scenarios/reader/import/values.hpp"

namespace nines::scenarios {
namespace {

constexpr std::size_t deepest_block = 16;

bool is_quote(char c) { return c == '"' || c == '\''; }

std::string without_quotes(const std::string& word) {
  const bool is_quoted = word.size() > 1 && is_quote(word.front()) && word.back() == word.front();
  return is_quoted ? word.substr(1, word.size() - 2) : word;
}

// People write keys as words, such as "log4j.rootLogger" or "S3_BUCKET". Generated secrets mix their digits and
// their capitals in.
bool is_made_of_words(std::string_view key) {
  int numbers = 0;
  int capitals = 0;  // After a small letter.
  int letters = 0;
  unsigned char last = '.';
  for (const char letter : std::string(key) + '.') {
    const auto c = static_cast<unsigned char>(letter);
    if (std::isalnum(c) == 0) {
      if (numbers > 1 || 3 * capitals > letters) return false;
      numbers = capitals = letters = 0;
    }
    numbers += std::isdigit(c) != 0 && std::isdigit(last) == 0 ? 1 : 0;
    capitals += std::isupper(c) != 0 && std::islower(last) != 0 ? 1 : 0;
    letters += std::isalpha(c) != 0 ? 1 : 0;
    last = c;
  }
  return true;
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

// Whether the value of a secret goes on in the next line.
bool stays_open(std::string_view value, char& quote) {
  for (const char c : value)
    if (quote == 0 ? c == '"' || (c == '\'' && value.front() == c) : c == quote)
      quote = quote == 0 ? c : '\0';
  return quote != 0 || value.ends_with('\\');
}

class LineReader {
 public:
  LineReader(const TextPlace& place, RawTree& tree) : place_(place), blocks_{&tree} {}

  void add(std::string line, int number) {
    if (open_secret_ != nullptr) return add_secret(line, number, *open_secret_);
    if (add_topic_line(line, number)) return;
    // A backslash at the end is layout. A missing one cuts off the next flag, which is a change.
    const bool was_continued = std::exchange(is_continued_, line.ends_with(" \\"));
    // Whatever follows on a continued line may be the rest of a value.
    const bool follows_value = std::exchange(continues_value_, line.ends_with('\\') && !is_continued_);
    const bool follows_secret = was_continued && has_secret_;
    has_secret_ = follows_secret || hints_at_secret(line.substr(0, 100)) ||
                  hints_at_secret(line.substr(line.size() - std::min<std::size_t>(line.size(), 100)));
    TextPlace place = place_;
    place.hides_keys = place.hides_keys || follows_value || follows_secret;
    if (is_continued_) line.pop_back();
    if (!was_continued && line.starts_with("--"))
      blocks_.back()->values.push_back(place_.value("\n", number));
    const bool is_comment = (line.starts_with('#') && !line.starts_with("#!")) || line.starts_with("//");
    if (line.empty() || (is_comment && !was_continued) || follows_blocks(line, number)) return;
    const auto [key, value] = assignment_in(line);
    if (is_secret_word(word_of_key(key))) {
      add_secret(value, number, place.child(*blocks_.back(), key));
      continues_value_ = false;
      return;
    }
    std::vector<RawValue> words;
    for (std::string& word : command_words(key.empty() ? line : value))
      words.push_back(place_.value(std::move(word), number));
    if (key.empty() || words.empty()) return add_command(words, place.hides_keys, *blocks_.back());
    words.front().text = without_quotes(words.front().text);
    RawTree& setting = place.child(*blocks_.back(), key);
    setting.values.push_back(words.front());
    words.erase(words.begin());
    if (words.empty()) return;
    // Further words may be another setting or a command, so the rules for this key must not cover them.
    RawTree& rest = blocks_.back()->children[key + " ..."];
    rest.shown = setting.shown;
    rest.word = "#";
    add_command(words, place.hides_keys || hints_at_secret(key), rest);
  }

 private:
  void add_secret(const std::string& text, int number, RawTree& secret) {
    secret.values.push_back(place_.value(text, number));
    open_secret_ = stays_open(text, quote_) ? &secret : nullptr;
  }

  // A line of `kafka-topics.sh --describe`: "Topic: a  Partition: 0  Leader: 1  Replicas: 1,2  Isr: 1".
  bool add_topic_line(const std::string& line, int number) {
    if (!line.starts_with("Topic:") || place_.hides_keys) return false;
    std::vector<std::pair<std::string, std::string>> fields;
    for (const std::string& word : command_words(line)) {
      const std::size_t colon = word.find(':');
      if (colon != std::string::npos && std::isupper(static_cast<unsigned char>(word[0])) != 0 &&
          is_plain_key(word.substr(0, colon)))
        fields.emplace_back(word.substr(0, colon), word.substr(colon + 1));
      else
        fields.back().second += word;
    }
    RawTree* tree = &blocks_.front()->children["Topic " + fields.front().second];
    tree->shown = "topic " + first_word(fields.front().second);
    tree->word = "describedtopic";
    for (const auto& [name, value] : std::span(fields).subspan(1)) {
      if (name == "Partition")
        tree = &tree->child("partition-" + value);
      else if (name == "Configs")
        add_topic_configs(value, number, tree->child(name));
      else
        tree->child(name).values.push_back(place_.value(value, number));
    }
    return true;
  }

  // A value may hold commas, as in "cleanup.policy=compact,delete".
  void add_topic_configs(const std::string& text, int number, RawTree& configs) const {
    std::vector<std::string> parts;
    boost::algorithm::split(parts, text, [](char c) { return c == ','; });
    RawTree* setting = &configs;
    for (const std::string& part : parts) {
      const std::size_t sign = part.find('=');
      if (sign != std::string::npos) setting = &place_.child(configs, part.substr(0, sign));
      setting->values.push_back(place_.value(part.substr(sign + 1), number));
    }
  }

  // Whether the line begins or ends a block, or begins a section.
  bool follows_blocks(const std::string& line, int number) {
    if ((line == "}" || line == "},") && blocks_.size() > 1) {
      blocks_.pop_back();
      return true;
    }
    if (line.starts_with('[') && line.ends_with(']') && is_plain_key(line.substr(1, line.size() - 2))) {
      blocks_ = {blocks_.front(), &place_.child(*blocks_.front(), line.substr(1, line.size() - 2))};
      return true;
    }
    if (!line.ends_with('{') || blocks_.size() > deepest_block) return false;
    const std::size_t end = line.find_first_of(" \t:={");
    const std::string name = without_quotes(line.substr(0, end));
    if (!is_plain_key(name)) {
      blocks_.push_back(blocks_.back());
      return false;
    }
    blocks_.push_back(&place_.child(*blocks_.back(), name));
    blocks_.back()->values.push_back(place_.value(line.substr(line.find_first_not_of(" \t:=", end)), number));
    return true;
  }

  const TextPlace& place_;
  std::vector<RawTree*> blocks_;    // The open ones, the outermost first. Never empty.
  bool is_continued_ = false;       // The last line ended with a blank and a backslash, as in a command.
  bool continues_value_ = false;    // It ended with a backslash inside of a word.
  bool has_secret_ = false;         // It, or a line that it continues, mentioned a secret.
  RawTree* open_secret_ = nullptr;  // The key of the secret that the next line belongs to.
  char quote_ = 0;                  // The quote that is open in that secret.
};

}  // namespace

RawValue TextPlace::value(std::string text, int line) const {
  return {std::move(text), has_own_lines ? Place{holder.file, holder.line + line, 1} : holder, holder};
}

RawTree& TextPlace::child(RawTree& tree, const std::string& key) const {
  RawTree& found = tree.child(key);
  if (hides_keys || !is_made_of_words(key)) found.shown.clear();
  return found;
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

void add_command(const std::vector<RawValue>& words, bool hides_keys, RawTree& tree) {
  bool may_be_value = false;  // The word follows a flag such as --password or -a.
  for (std::size_t i = 0; i < words.size(); ++i) {
    RawValue value = words[i];
    const std::string name = flag_in(value.text);
    if (name.empty()) {
      // A tool such as add_user or passwd takes a password without any flag.
      hides_keys =
          hides_keys || (value.text.find_first_of("/=$") == std::string::npos && hints_at_secret(value.text));
      may_be_value = false;
      tree.values.push_back(std::move(value));
      continue;
    }
    RawTree& flag = tree.child(name);
    const bool is_bare = name == value.text;
    // One letter may be followed by its value, as in -pSECRET.
    const bool is_long = name.find_first_of("-.", 1) != std::string::npos || name.starts_with("-Xm");
    if (hides_keys || may_be_value || !is_long || name.starts_with("-p") || !is_made_of_words(name))
      flag.shown.clear();
    const bool takes_next = is_bare && i + 1 < words.size() && words[i + 1].text.find_first_of("-;&|<>") != 0;
    may_be_value =
        is_bare && !takes_next &&
        (!is_long || is_secret_word(flag.word) || hints_at_secret(name) || flag.word.ends_with("auth"));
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
