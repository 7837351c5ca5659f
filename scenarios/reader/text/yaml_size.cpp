#include "scenarios/reader/text/yaml_size.hpp"

#include <algorithm>
#include <optional>
#include <string>

#include "scenarios/reader/text/encoding.hpp"

namespace nines::scenarios {
namespace {

// Splits a text into tokens, as chapters 7 and 8 of YAML 1.2 describe them.
class SizeScanner {
 public:
  explicit SizeScanner(std::string_view text) : text_(text.substr(text.starts_with(utf8_mark) ? utf8_mark.size() : 0)) {}

  YamlSize scan(std::size_t most_values, std::size_t most_brackets) {
    while (at_ < text_.size() && size_.values <= most_values && size_.brackets <= most_brackets) {
      if (is_blank(at_))
        skip_blank();
      else if (text_[at_] == '#')
        skip_line();
      else if (size_.brackets > 0)
        flow_token();
      else
        block_token();
    }
    const std::string_view read = text_.substr(0, at_);
    size_.line += static_cast<int>(std::count(read.begin(), read.end(), '\n'));
    size_.column = std::max(1, static_cast<int>(read.size() - (read.rfind('\n') + 1)));
    return size_;
  }

 private:
  static constexpr int most_tokens_of_a_value = 3;  // An anchor, a tag and the value. Further ones are mistakes, and count as values.

  bool is_blank(std::size_t at) const {
    return at >= text_.size() || text_[at] == ' ' || text_[at] == '\n' || text_[at] == '\t' || text_[at] == '\r';
  }
  static bool is_opening(char c) { return c == '[' || c == '{'; }
  static bool is_closing(char c) { return c == ']' || c == '}'; }
  static bool is_flow_sign(char c) { return c == ',' || is_opening(c) || is_closing(c); }

  void skip_blank() {
    if (text_[at_++] != '\n' || size_.brackets > 0) return;
    line_start_ = at_;
    tokens_ = 0;
  }
  void skip_line() { at_ = std::min(text_.find('\n', at_), text_.size()); }

  // The further lines of a block scalar or of a plain one are indented more than its key or dash.
  void skip_further_lines() {
    for (skip_line(); parent_column_ && at_ < text_.size(); skip_line()) {
      const std::size_t first = std::min(text_.find_first_not_of(' ', at_ + 1), text_.size());
      if (!is_blank(first) && first - at_ - 1 <= *parent_column_) return;
      at_ = first;
    }
  }

  void skip_quoted(char quote) {
    for (; at_ < text_.size(); ++at_) {
      if (quote == '"' ? text_[at_] == '\\' : text_.substr(at_, 2) == "''")
        ++at_;
      else if (text_[at_] == quote)
        break;
    }
    ++at_;
  }

  void skip_plain() {
    for (; at_ < text_.size(); ++at_) {
      const char c = text_[at_];
      if ((c == ':' && is_blank(at_ + 1)) || (c == '#' && is_blank(at_ - 1)) || (size_.brackets > 0 && is_flow_sign(c))) return;
      if (c == '\n' && size_.brackets == 0) return skip_further_lines();
    }
  }

  // An opening bracket, a scalar, an alias, an anchor or a tag.
  void value_token() {
    const char c = text_[at_++];
    const bool is_property = c == '&' || c == '!';
    if (++tokens_ > most_tokens_of_a_value || (size_.brackets > 0 && !is_property)) ++size_.values;
    if (is_opening(c)) {
      open_ += c;
      if (size_.brackets++ == 0) tokens_before_flow_ = tokens_;
      tokens_ = 0;
    } else if (c == '"' || c == '\'') {
      skip_quoted(c);
    } else if (is_property || c == '*') {
      while (!is_blank(at_) && !is_flow_sign(text_[at_])) ++at_;
    } else if (!is_flow_sign(c)) {
      skip_plain();
    }
    has_value_ = !is_property && !is_opening(c);
  }

  void flow_token() {
    const char c = text_[at_];
    if ((c == ',' || c == '}') && open_.back() == '{' && has_value_) ++size_.values;  // The null of a key without a colon.
    if (is_closing(c)) {
      open_.pop_back();
      tokens_ = --size_.brackets == 0 ? tokens_before_flow_ : 1;
    } else if (c == ',' || c == '?' || (c == ':' && (has_value_ || is_blank(at_ + 1)))) {
      if (!has_value_) ++size_.values;  // A null.
      if (open_.back() != '[') open_.back() = c == ':' ? ':' : '{';
      if (c == ':') ++size_.keys;
      tokens_ = 0;
    } else {
      return value_token();
    }
    has_value_ = is_closing(c);
    ++at_;
  }

  // Outside of brackets, a dash stands for one value and a colon for two.
  void block_token() {
    const char c = text_[at_];
    if (tokens_ == 0) value_column_ = at_ - line_start_;
    if (at_ == line_start_ && (text_.substr(at_, 3) == "---" || text_.substr(at_, 3) == "...") && is_blank(at_ + 3)) {
      at_ += 3;
      parent_column_.reset();
    } else if ((c == '-' || c == ':' || c == '?') && is_blank(at_ + 1)) {
      size_.values += c == ':' ? 2 : 1;
      if (c == ':') ++size_.keys;
      parent_column_ = value_column_;
      tokens_ = 0;
      ++at_;
    } else if (c == '|' || c == '>') {
      skip_further_lines();
    } else {
      value_token();
    }
  }

  std::string_view text_;
  YamlSize size_;
  std::string open_;  // The open brackets. A brace becomes ':' between the colon of an entry and its end.
  std::size_t at_ = 0, line_start_ = 0, value_column_ = 0;
  std::optional<std::size_t> parent_column_;  // That of the last key or dash.
  int tokens_ = 0, tokens_before_flow_ = 0;   // Since the last separator.
  bool has_value_ = false;                    // The last token completed a value.
};

}  // namespace

YamlSize measure_yaml(std::string_view text, std::size_t most_values, std::size_t most_brackets) {
  return SizeScanner(text).scan(most_values, most_brackets);
}

}  // namespace nines::scenarios
