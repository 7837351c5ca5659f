#include "scenarios/reader/logs/log_dates.hpp"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <string>
#include <utility>

#include "scenarios/reader/logs/log_times.hpp"
#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios {

namespace {

namespace calendar = std::chrono;

// Takes text from the front of a cell.
class Cursor {
 public:
  explicit Cursor(std::string_view text) : text_(text) {}
  bool done() const { return text_.empty(); }
  char next() const { return text_.empty() ? '\0' : text_.front(); }
  char pop() {
    const char c = next();
    if (!done()) text_.remove_prefix(1);
    return c;
  }
  bool take(char c) { return next() == c && pop() == c; }
  bool take_any(std::string_view of) {
    const bool is_one = !done() && of.find(next()) != std::string_view::npos;
    if (is_one) text_.remove_prefix(1);
    return is_one;
  }
  std::string_view take_while(bool (*is_good)(char)) {
    std::size_t n = 0;
    while (n < text_.size() && is_good(text_[n])) ++n;
    const std::string_view taken = text_.substr(0, n);
    text_.remove_prefix(n);
    return taken;
  }
  void skip_blanks() {
    take_while([](char c) { return c == ' '; });
  }
  std::string_view digits() { return take_while(is_digit); }

 private:
  std::string_view text_;
};

bool is_latin_letter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }

int value_of(std::string_view digits) {
  int value = 0;
  for (const char c : digits) value = value * 10 + (c - '0');
  return value;
}

// Single blanks of one byte, and letters in lower case.
std::string simplified(std::string_view text) {
  std::string out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const bool narrow = text.substr(i).starts_with("\xe2\x80\xaf"), no_break = text.substr(i).starts_with("\xc2\xa0");
    if (narrow || no_break) i += narrow ? 2 : 1;
    const char c = narrow || no_break || text[i] == '\t' ? ' ' : text[i];
    if (c == ' ' && out.ends_with(' ')) continue;
    out += c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  }
  return out;
}

// The number of an English month from its name or first three letters; 0 for another word.
int month_named(std::string_view word) {
  static constexpr std::array<std::string_view, 12> months{"january", "february", "march",     "april",   "may",      "june",
                                                           "july",    "august",   "september", "october", "november", "december"};
  if (word == "sept") return 9;
  for (std::size_t i = 0; i < months.size(); ++i)
    if (word == months[i] || (word.size() == 3 && months[i].starts_with(word))) return static_cast<int>(i) + 1;
  return 0;
}

// The nanoseconds of ".5" or ",5", and 0 if no decimals follow. Empty for more than nine digits.
std::optional<Duration> take_fraction_of_second(Cursor& cursor) {
  if (!cursor.take_any(".,")) return Duration{0};
  const std::string_view decimals = cursor.digits();
  if (decimals.empty() || decimals.size() > 9) return std::nullopt;
  std::int64_t ns = value_of(decimals);
  for (std::size_t i = decimals.size(); i < 9; ++i) ns *= 10;
  return Duration{ns};
}

bool take_time_of_day(Cursor& cursor, WrittenDate& date) {
  const std::string_view hour = cursor.digits();
  if (hour.empty() || hour.size() > 2) return false;
  int h = value_of(hour), m = 0, s = 0;
  std::optional<Duration> fraction = Duration{0};
  const char colon = cursor.next();
  if (cursor.take_any(":.")) {
    const std::string_view minute = cursor.digits();
    if (minute.size() != 2) return false;
    m = value_of(minute);
    if (cursor.take(colon)) {
      const std::string_view second = cursor.digits();
      if (second.size() != 2) return false;
      s = value_of(second);
      fraction = take_fraction_of_second(cursor);
    }
  }
  cursor.skip_blanks();
  const bool is_half_day = cursor.next() == 'a' || cursor.next() == 'p';
  if (is_half_day) {
    const bool afternoon = cursor.pop() == 'p';
    cursor.take('.');
    if (!cursor.take('m') || h < 1 || h > 12) return false;
    cursor.take('.');
    h = h % 12 + (afternoon ? 12 : 0);
  }
  if (!fraction || h > 23 || m > 59 || s > 59 || (colon != ':' && colon != '.' && !is_half_day)) return false;
  date.time_of_day = calendar::hours{h} + calendar::minutes{m} + calendar::seconds{s} + *fraction;
  return true;
}

// "Z", "UTC", "+01:00", "+0100" or "+01", perhaps after "UTC" or "GMT".
bool take_offset(Cursor& cursor, WrittenDate& date) {
  cursor.skip_blanks();
  if (cursor.done()) return true;
  const std::string_view zone = cursor.take_while(is_latin_letter);
  if (zone == "uhr") return cursor.done();  // "14:30 Uhr" is German for 14:30.
  if (!zone.empty() && zone != "z" && zone != "utc" && zone != "gmt") return false;
  date.offset = Duration{0};
  if (cursor.done()) return !zone.empty();
  const char sign = cursor.pop();
  const std::string_view hour = cursor.digits();
  const bool is_long = hour.size() == 4;
  if (zone == "z" || (sign != '+' && sign != '-') || (hour.size() != 2 && !is_long)) return false;
  int minutes = is_long ? value_of(hour.substr(0, 2)) * 60 + value_of(hour.substr(2)) : value_of(hour) * 60;
  if (!is_long && cursor.take(':')) {
    const std::string_view minute = cursor.digits();
    if (minute.size() != 2) return false;
    minutes += value_of(minute);
  }
  if (minutes > 14 * 60) return false;
  date.offset = calendar::minutes{sign == '-' ? -minutes : minutes};
  if (cursor.take(' ') && cursor.take_while(is_latin_letter).size() < 3) return false;  // Go writes the name of the zone too: "+0100 CET".
  return cursor.done();
}

// Skips "Fri," or "Friday", as HTTP and mail write dates.
void skip_weekday(Cursor& cursor) {
  static constexpr std::array<std::string_view, 7> days{"monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"};
  Cursor after = cursor;
  const std::string_view word = after.take_while(is_latin_letter);
  if (word.size() < 3 || std::none_of(days.begin(), days.end(), [&](std::string_view day) { return day.starts_with(word); })) return;
  after.take(',');
  after.skip_blanks();
  cursor = after;
}

}  // namespace

std::optional<WrittenDate> read_date(std::string_view text) {
  const std::string simple = simplified(text);
  Cursor cursor(simple);
  skip_weekday(cursor);
  WrittenDate date;
  int named = 0;
  std::array<char, 2> separators{};
  for (std::size_t i = 0; i < date.parts.size(); ++i) {
    WrittenDate::Part& part = date.parts[i];
    if (const std::string_view digits = cursor.digits(); !digits.empty()) {
      if (digits.size() > 4 || digits.size() == 3) return std::nullopt;
      part = {value_of(digits), digits.size()};
    } else {
      part = {month_named(cursor.take_while(is_latin_letter)), 0};
      if (part.value == 0 || ++named > 1) return std::nullopt;
    }
    if (i == 2) break;
    separators[i] = cursor.pop();
    if (std::string_view("-/., ").find(separators[i]) == std::string_view::npos) return std::nullopt;
    cursor.skip_blanks();
  }
  date.separator = separators[0];
  // Blanks and commas only separate the name of a month, as in "Jan 5, 2024".
  if (named == 0 && (separators[0] != separators[1] || date.separator == ' ' || date.separator == ',')) return std::nullopt;
  if (named > 0) date.separator = 'a';
  if (cursor.done()) return date;
  cursor.take(',');
  if (!cursor.take('t') && cursor.next() != ' ') return std::nullopt;
  cursor.skip_blanks();
  if (!take_time_of_day(cursor, date) || !take_offset(cursor, date)) return std::nullopt;
  return date;
}

std::optional<Duration> read_length(std::string_view text) {
  std::string simple = simplified(text);
  if (simple.starts_with('p')) {  // ISO 8601: P1DT2H30M. An M before the T is a month.
    std::string spaced;
    bool is_time = false;
    for (const char c : simple.substr(1)) {
      is_time = is_time || c == 't';
      if (c == 't') continue;
      spaced += c;
      if (c == 'm') spaced += is_time ? "in" : "onth";
      if (is_latin_letter(c)) spaced += ' ';
    }
    simple = spaced.substr(0, spaced.find_last_not_of(' ') + 1);
  }
  if (simple.find(':') == std::string::npos) {
    // Monitors write "2 hrs, 5 mins". Unicode has two signs for micro.
    for (const auto& [written, usual] :
         {std::pair<std::string_view, std::string_view>(", ", " "), {"hrs", "h"}, {"hr", "h"}, {"secs", "s"}, {"msec", "ms"}, {"\xce\xbc", "u"}})
      for (std::size_t at = simple.find(written); at != std::string::npos; at = simple.find(written, at)) simple.replace(at, written.size(), usual);
    if (text.ends_with('m') && simple.ends_with('m')) simple += "in";  // Only a capital M can be a month, as in Zabbix.
    const auto length = read_seconds(simple);
    return length && *length >= 0 && *length <= seconds(100 * year) ? std::optional(from_seconds(*length)) : std::nullopt;
  }
  // "26:30:00" or "1 day, 2:30:00". Two numbers could be hours and minutes, or minutes and seconds.
  Cursor cursor(simple);
  std::string_view hours = cursor.digits();
  int days = 0;
  if (cursor.next() == ' ') {
    cursor.skip_blanks();
    const std::string_view unit = cursor.take_while(is_latin_letter);
    if (hours.empty() || hours.size() > 5 || (unit != "d" && unit != "day" && unit != "days")) return std::nullopt;
    days = value_of(hours);
    cursor.take(',');
    cursor.skip_blanks();
    hours = cursor.digits();
  }
  const bool has_minutes = cursor.take(':');
  const std::string_view minutes = cursor.digits();
  const bool has_seconds = cursor.take(':');
  const std::string_view rest = cursor.digits();
  const std::optional<Duration> fraction = take_fraction_of_second(cursor);
  if (!fraction || !has_minutes || !has_seconds || !cursor.done() || hours.empty() || hours.size() > 5 || minutes.size() != 2 || rest.size() != 2)
    return std::nullopt;
  if (value_of(minutes) > 59 || value_of(rest) > 59) return std::nullopt;
  return calendar::days{days} + calendar::hours{value_of(hours)} + calendar::minutes{value_of(minutes)} + calendar::seconds{value_of(rest)} + *fraction;
}

}  // namespace nines::scenarios
