#include "scenarios/reader/text/codecs.hpp"

#include <algorithm>
#include <cmath>

#include "models/base/characters.hpp"
#include "scenarios/reader/text/shortened.hpp"

namespace nines::scenarios {

namespace {

constexpr std::size_t longest_text = 2000;

bool octal_trap(const Node& node) {
  const std::string_view digits = !node.text.empty() && node.text[0] == '-' ? std::string_view(node.text).substr(1) : std::string_view(node.text);
  return digits.size() > 1 && digits[0] == '0' && digits.find_first_not_of("0123456789") == std::string_view::npos;
}

}  // namespace

bool Text::read(const Node& node, std::string& out, Context& context) {
  if (!read_word(node, out, "a text", context)) return false;
  if (out.size() > longest_text) return context.error(node.place, "the text has more than " + std::to_string(longest_text) + " bytes");
  context.explain(node, out);
  return true;
}
std::string Text::schema(Definitions&) { return called(text_schema(longest_text), "a string"); }

namespace {
bool read_name(const Node& node, std::string& out, std::string_view more, const char* expected, Context& context) {
  if (!read_word(node, out, expected, context)) return false;
  const auto is_letter_or_digit = [](char32_t c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || is_name_character(c);
  };
  bool is_good = true;
  for (std::string_view rest = out; is_good && !rest.empty();) {
    const Character next = first_character(rest);
    is_good = next.length > 0 && (is_letter_or_digit(next.code) || (next.length == 1 && more.find(rest.front()) != std::string_view::npos));
    rest.remove_prefix(next.length);
  }
  if (out.size() > longest_name) return context.error(node.place, "the name is longer than " + std::to_string(longest_name) + " bytes");
  if (!is_good || (!is_letter_or_digit(first_character(out).code) && out.front() != '*'))
    return context.error(node.place, "'" + shortened(out) + "' is not a valid name; expected " + std::string(expected));
  context.explain(node, out);
  return true;
}
}  // namespace

bool Name::read(const Node& node, std::string& out, Context& context) {
  return read_name(node, out, "-_.", "a name of letters, digits, '-', '_' and '.'", context);
}
std::string Name::schema(Definitions&) { return called(pattern_schema("^([A-Za-z0-9]|[^\\x00-\\x7f])([A-Za-z0-9._-]|[^\\x00-\\x7f])*$"), "a name"); }

bool PlaceName::read(const Node& node, std::string& out, Context& context) {
  return read_name(node, out, "-_./*", "a name such as 'us-east-1/a' or 'us-east-1/*'", context);
}
std::string PlaceName::schema(Definitions&) {
  return called(pattern_schema("^([A-Za-z0-9*]|[^\\x00-\\x7f])([A-Za-z0-9._/*-]|[^\\x00-\\x7f])*$"), "a place");
}

bool read_integer(const Node& node, std::int64_t& out, std::int64_t low, std::int64_t high, Context& context) {
  if (!check_scalar(node, "a whole number", context)) return false;
  if (octal_trap(node)) return context.error(node.place, node.text + " begins with a zero, so some YAML parsers read it as octal; remove the zero");
  const auto value = node.quoted ? std::nullopt : read_whole(node.text);
  if (!value) return context.error(node.place, "expected a whole number such as '3', without quotes, not '" + shortened(node.text) + "'");
  if (!in_range(node, static_cast<double>(*value), static_cast<double>(low), static_cast<double>(high),
                "expected " + std::to_string(low) + " to " + std::to_string(high), context))
    return false;
  out = *value;
  context.explain(node, node.text);
  return true;
}

bool read_real(const Node& node, double& out, double low, double high, Context& context) {
  if (!check_scalar(node, "a number", context)) return false;
  if (octal_trap(node)) return context.error(node.place, node.text + " begins with a zero, so some YAML parsers read it as octal; remove the zero");
  const auto value = node.quoted ? std::nullopt : read_number(node.text);
  if (!value) return context.error(node.place, "expected a number such as '0.5', without quotes, not '" + shortened(node.text) + "'");
  if (!in_range(node, *value, low, high, "expected " + number_text(low) + " to " + number_text(high), context)) return false;
  out = *value;
  context.explain(node, node.text);
  return true;
}

bool read_duration(const Node& node, Duration& out, Duration low, Duration high, Context& context) {
  static const char* const expected = "a duration such as '2.5s', '250ms' or '3days'";
  if (!check_scalar(node, expected, context)) return false;
  // Only zero needs no unit.
  const auto value = node.text == "0" ? std::optional<double>(0) : read_seconds(node.text);
  if (!value) {
    const bool ambiguous = node.text.size() > 1 && node.text.back() == 'm' && read_number(std::string_view(node.text).substr(0, node.text.size() - 1));
    return context.error(node.place, std::string("expected ") + expected + ", not '" + shortened(node.text) +
                                         (ambiguous ? "'; is 'm' minutes ('min') or months ('month')?" : "'"));
  }
  if (*value < 0) return context.error(node.place, "a duration cannot be negative");
  const double most = seconds(high);
  const Duration duration = from_seconds(*value);
  if (*value > most || duration < low)
    return context.error(node.place, shortened(node.text) + " is out of range: expected " +
                                         (low == Duration{1} ? std::string("more than 0s") : number_text(seconds(low)) + "s") + " to " +
                                         (high.count() == century_ns ? std::string("100years") : number_text(most) + "s"));
  out = duration;
  context.explain(node, node.text);
  return true;
}

bool Rate::read(const Node& node, double& out, Context& context) {
  static const char* const expected = "a rate such as '0.15/year', '100/s' or '4/month'";
  if (!check_scalar(node, expected, context)) return false;
  const auto value = read_rate(node.text);
  if (!value) return context.error(node.place, std::string("expected ") + expected + ", not '" + shortened(node.text) + "'");
  if (*value < 0) return context.error(node.place, "a rate cannot be negative");
  if (*value > 1e9) return context.error(node.place, shortened(node.text) + " is out of range: expected at most 1e9/s");
  out = *value;
  context.explain(node, node.text);
  return true;
}
std::string Rate::schema(Definitions&) {
  return called(pattern_schema("^[0-9.]+(e[+-]?[0-9]+)? ?/(ms|s|sec|second|min|minute|h|hour|d|day|w|week|month|y|yr|year)$"), "a rate");
}

bool Bytes::read(const Node& node, std::int64_t& out, Context& context) {
  static const char* const expected = "a size such as '64Gi', '0.5KiB' or '32GB'";
  if (!check_scalar(node, expected, context)) return false;
  const auto value = node.text == "0" ? std::optional<double>(0) : read_bytes(node.text);
  if (!value) return context.error(node.place, std::string("expected ") + expected + ", not '" + shortened(node.text) + "'");
  if (*value < 0) return context.error(node.place, "a size cannot be negative");
  if (*value > 1e16) return context.error(node.place, shortened(node.text) + " is out of range: expected at most 10PB");
  out = static_cast<std::int64_t>(std::llround(*value));
  context.explain(node, node.text);
  return true;
}
std::string Bytes::schema(Definitions&) {
  return called(any_of({constant_schema("0"), pattern_schema("^[0-9.]+ ?(B|[kKMGTP]B?|[KMGTP]iB?)$")}), "a size");
}

bool ByteRate::read(const Node& node, double& out, Context& context) {
  static const char* const expected = "a rate in bytes per second such as '125MB/s' or '10Gbit/s'";
  if (!check_scalar(node, expected, context)) return false;
  const auto value = read_byte_rate(node.text);
  if (!value) return context.error(node.place, std::string("expected ") + expected + ", not '" + shortened(node.text) + "'");
  if (!in_range(node, *value, 0, 1e13, "expected 0B/s to 10TB/s", context)) return false;
  out = *value;
  context.explain(node, node.text);
  return true;
}
std::string ByteRate::schema(Definitions&) { return called(pattern_schema("^[0-9.]+ ?([kKMGT]?B|[kMGT]i?B|[kMGT]?bit)/s$"), "a bandwidth"); }

bool Fraction::read(const Node& node, double& out, Context& context) {
  static const char* const expected = "a fraction such as '0.15' or '15%'";
  if (!check_scalar(node, expected, context)) return false;
  const auto value = read_fraction(node.text);
  if (!value) return context.error(node.place, std::string("expected ") + expected + ", not '" + shortened(node.text) + "'");
  if (!in_range(node, *value, 0, 1, "expected 0% to 100%", context)) return false;
  out = *value;
  context.explain(node, node.text);
  return true;
}
std::string Fraction::schema(Definitions&) { return called(any_of({real_schema(0, 1), pattern_schema("^[0-9.]+ ?%$")}), "a fraction"); }

bool Bandwidth::read(const Node& node, double& out, Context& context) {
  static const char* const expected = "a bandwidth such as '10Gbit/s' or '125MB/s'";
  if (!check_scalar(node, expected, context)) return false;
  const auto value = read_byte_rate(node.text);
  if (!value) return context.error(node.place, std::string("expected ") + expected + ", not '" + node.text.substr(0, 60) + "'");
  if (!in_range(node, *value, 1, 1e13, "expected 1B/s to 10TB/s", context)) return false;
  out = *value;
  context.explain(node, node.text);
  return true;
}

std::string Bandwidth::schema(Definitions& definitions) { return ByteRate::schema(definitions); }

bool MoneyPerHour::read(const Node& node, cost::Money& out, Context& context) {
  static const char* const expected = "money per hour such as '5000 USD/h'";
  if (!check_scalar(node, expected, context)) return false;
  const auto value = read_hourly_money(node.text);
  if (!value) return context.error(node.place, std::string("expected ") + expected + ", not '" + shortened(node.text) + "'");
  if (!in_range(node, cost::value_of(value->micros), 0, 1e12, "expected 0 to 1e12", context)) return false;
  out = *value;
  context.explain(node, node.text);
  return true;
}
std::string MoneyPerHour::schema(Definitions&) {
  return called(pattern_schema('^' + money_pattern("s|sec|seconds?|mins?|minutes?|hr?|hours?") + '$'), "money per hour");
}

bool Flag::read(const Node& node, bool& out, Context& context) {
  if (!check_scalar(node, "true or false", context)) return false;
  if (node.quoted || (node.text != "true" && node.text != "false"))
    return context.error(node.place, "expected true or false, not '" + shortened(node.text) + "'");
  out = node.text == "true";
  context.explain(node, node.text);
  return true;
}
std::string Flag::schema(Definitions&) { return flag_schema(); }

bool all_scalars(const Node& list) {
  return std::all_of(list.items.begin(), list.items.end(), [](const Node& item) { return item.kind == Node::Kind::scalar; });
}

std::string element_name(const Node& item, std::size_t index) {
  const Node* name = item.kind == Node::Kind::map ? item.find("name") : nullptr;
  if (name != nullptr && name->kind == Node::Kind::scalar && !name->text.empty() && name->text.size() <= longest_name) return name->text;
  return std::to_string(index);
}

}  // namespace nines::scenarios
