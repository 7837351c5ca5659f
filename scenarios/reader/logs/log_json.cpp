#include "scenarios/reader/logs/log_json.hpp"

#include <algorithm>
#include <istream>
#include <streambuf>
#include <utility>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "analysis/stats/text.hpp"

namespace nines::scenarios {
namespace {

constexpr std::string_view json_blanks = " \t\r\n";

// Gives the parser a text, and knows how far the parser has read.
class JsonInput : public std::streambuf {
 public:
  explicit JsonInput(std::string_view text) : text_(text) { setg(text_.data(), text_.data(), text_.data() + text_.size()); }

  bool has_more() const { return text_.find_first_not_of(json_blanks, position()) != std::string::npos; }

  // The line of the last character that was read.
  int line() {
    for (; counted_ + 1 < position(); ++counted_) {
      if (text_[counted_] != '\n') continue;
      ++line_;
      line_start_ = counted_ + 1;
    }
    return line_;
  }
  int column() const { return static_cast<int>(counted_ - line_start_) + 1; }  // Valid after line().

  // Whether the parser stopped at a line break, or behind a line that ends within a number.
  bool may_be_wrapped() {
    const bool follows_digit = line() > 1 && line_start_ > 1 && text_[line_start_ - 2] >= '0' && text_[line_start_ - 2] <= '9';
    return follows_digit || (text_[counted_] == '\n' && has_more());
  }

 private:
  std::size_t position() const { return static_cast<std::size_t>(gptr() - eback()); }

  std::string text_;
  std::size_t counted_ = 0, line_start_ = 0;
  int line_ = 1;
};

// Builds the tree from the events of nlohmann's parser.
class JsonBuilder {
 public:
  JsonBuilder(JsonInput& input, const std::string& file, JsonExtent extent) : input_(input), file_(file), extent_(extent) {}

  bool null() { return add(JsonValue::Kind::null, ""); }
  bool boolean(bool value) { return add(JsonValue::Kind::scalar, value ? "true" : "false"); }
  bool number_integer(std::int64_t value) { return add(JsonValue::Kind::scalar, std::to_string(value)); }
  bool number_unsigned(std::uint64_t value) { return add(JsonValue::Kind::scalar, std::to_string(value)); }
  bool number_float(double /*value*/, const std::string& text) { return add(JsonValue::Kind::scalar, text); }
  bool string(const std::string& text) { return add(JsonValue::Kind::scalar, text); }
  bool binary(const nlohmann::json::binary_t& /*bytes*/) { return null(); }
  bool start_object(std::size_t /*size*/) { return open(JsonValue::Kind::object); }
  bool start_array(std::size_t /*size*/) { return open(JsonValue::Kind::list); }
  bool end_object() { return close(); }
  bool end_array() { return close(); }
  bool key(const std::string& name) {
    key_ = name;
    return true;
  }
  bool parse_error(std::size_t /*position*/, const std::string& /*token*/, const nlohmann::json::exception& error) {
    // The library's message begins with a position that counts from the present value, and it may quote much of the file.
    std::string_view message = error.what();
    if (const std::size_t dash = message.find(" - "); dash != std::string_view::npos) message.remove_prefix(dash + 3);
    return refuse(fmt::format("not valid JSON: {}{}", message.substr(0, std::min<std::size_t>(message.find("; last read"), 120)),
                              input_.may_be_wrapped() ? "; if a long line was wrapped, join its parts" : ""));
  }

  std::vector<JsonValue> take_roots() { return std::move(root_.members); }
  Errors take_errors() { return std::move(errors_); }

 private:
  JsonValue& parent() { return open_.empty() ? root_ : *open_.back(); }

  bool add(JsonValue::Kind kind, std::string text) {
    if (++values_ > json_most_values)
      return refuse(fmt::format("the file has more than {}; export a shorter time, or fewer fields", analysis::counted(json_most_values, "values")));
    constexpr std::size_t sampled_values = 200'000, top_members = 32;
    if (extent_ == JsonExtent::sample && values_ > sampled_values && parent().members.size() >= (open_.size() <= 2 ? top_members : 1))
      parent().members.pop_back();
    parent().members.push_back({.kind = kind, .line = input_.line(), .key = std::exchange(key_, {}), .text = std::move(text)});
    return true;
  }
  bool open(JsonValue::Kind kind) {
    if (open_.size() >= json_most_levels) return refuse(fmt::format("the file is nested more than {} levels deep", json_most_levels));
    if (!add(kind, "")) return false;
    open_.push_back(&parent().members.back());
    return true;
  }
  bool close() {
    open_.pop_back();
    return true;
  }
  bool refuse(std::string what) {
    const int line = input_.line();
    errors_.push_back({Place{file_, line, input_.column()}, std::move(what)});
    return false;
  }

  JsonInput& input_;
  const std::string& file_;
  JsonExtent extent_;
  JsonValue root_;
  std::vector<JsonValue*> open_;  // Only the last one grows, so the pointers stay valid.
  std::string key_;
  std::size_t values_ = 0;
  Errors errors_;
};

}  // namespace

const JsonValue* JsonValue::find(std::string_view name) const {
  if (kind != Kind::object) return nullptr;
  const auto found = std::find_if(members.begin(), members.end(), [&](const JsonValue& member) { return member.key == name; });
  return found == members.end() ? nullptr : &*found;
}

bool begins_like_json(std::string_view text) {
  const auto after_blanks = [](std::string_view rest) { return rest.substr(std::min(rest.find_first_not_of(json_blanks), rest.size())); };
  text = after_blanks(text);
  if (!text.starts_with('{') && !text.starts_with('[')) return false;
  // The title of a table may begin with a bracket too.
  const std::string_view rest = after_blanks(text.substr(1));
  return rest.empty() || std::string_view("\"{}[]").find(rest.front()) != std::string_view::npos;
}

Result<std::vector<JsonValue>> read_json_values(std::string_view text, const std::string& file, JsonExtent extent) {
  JsonInput input(text);
  JsonBuilder builder(input, file, extent);
  std::istream stream(&input);
  while (input.has_more())
    if (!nlohmann::json::sax_parse(stream, &builder, nlohmann::json::input_format_t::json, false)) return fail(builder.take_errors());
  return builder.take_roots();
}

}  // namespace nines::scenarios
