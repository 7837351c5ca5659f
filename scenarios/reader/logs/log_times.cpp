#include "scenarios/reader/logs/log_times.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <cmath>
#include <functional>
#include <utility>

#include "scenarios/reader/logs/incidents.hpp"
#include "scenarios/reader/logs/log_columns.hpp"
#include "scenarios/reader/logs/log_dates.hpp"
#include "scenarios/reader/logs/log_numbers.hpp"
#include "scenarios/reader/logs/log_quoting.hpp"
#include "scenarios/reader/text/quantity.hpp"

namespace nines::scenarios {

namespace {

namespace calendar = std::chrono;

// Which part is the year, the month and the day.
struct Order {
  Dates dates;
  std::size_t year, month, day;
};
constexpr std::array<Order, 3> orders{{{Dates::day_first, 2, 1, 0}, {Dates::month_first, 2, 0, 1}, {Dates::year_first, 0, 1, 2}}};

// The date in this order. Empty if no such day exists.
std::optional<Duration> time_of(const WrittenDate& date, const Order& order) {
  const WrittenDate::Part& year = date.parts[order.year];
  const WrittenDate::Part& month = date.parts[order.month];
  const WrittenDate::Part& day = date.parts[order.day];
  if ((year.digits != 2 && year.digits != 4) || month.digits > 2 || day.digits > 2 || day.digits == 0) return std::nullopt;
  // A year of two digits is read as in POSIX strptime.
  const int full = year.digits == 4 ? year.value : year.value + (year.value < 69 ? 2000 : 1900);
  const calendar::year_month_day on{calendar::year{full}, calendar::month{static_cast<unsigned>(month.value)}, calendar::day{static_cast<unsigned>(day.value)}};
  if (full < 1700 || full > 2250 || !on.ok()) return std::nullopt;
  return calendar::sys_days{on}.time_since_epoch() + date.time_of_day - date.offset.value_or(Duration{0});
}

// A number with a decimal point and without thousands separators. Empty if the cell has anything else.
std::optional<std::string> plain_number(std::string_view cell, DecimalMark mark) {
  std::string text = with_decimal_point(cell, mark);
  const bool is_number = is_bare_number(text) && is_digit(text.front()) && std::count_if(text.begin(), text.end(), std::not_fn(is_digit)) < 2;
  return is_number ? std::optional(std::move(text)) : std::nullopt;
}

std::optional<Duration> time_of_day_number(const std::string& number) {
  const auto days = read_number(number);
  if (!days || *days < 1 || *days > 120'000) return std::nullopt;
  return calendar::seconds{std::llround((*days - day_number_of_1970) * 86400)};  // Spreadsheets write times of day with few digits.
}

// A date without separators: 20251231.
std::optional<Duration> compact_date(std::string_view text) {
  if (text.size() != 8 || !std::all_of(text.begin(), text.end(), is_digit)) return std::nullopt;
  WrittenDate date;
  const int number = std::stoi(std::string(text));
  date.parts = {{{number / 10'000, 4}, {number / 100 % 100, 2}, {number % 100, 2}}};
  if (date.parts[0].value < 1970 || date.parts[0].value > 2100) return std::nullopt;
  return time_of(date, orders[2]);
}

// "2025-12-31", for messages.
std::string day_text(Duration time) {
  const calendar::year_month_day on{calendar::sys_days{calendar::floor<calendar::days>(time)}};
  const auto padded = [](unsigned value) { return (value < 10 ? "0" : "") + std::to_string(value); };
  return std::to_string(static_cast<int>(on.year())) + '-' + padded(static_cast<unsigned>(on.month())) + '-' + padded(static_cast<unsigned>(on.day()));
}

class LogTimeReader {
 public:
  LogTimeReader(const std::vector<LogTime>& times, const std::string& file, std::optional<Dates> dates, DecimalMark mark, const std::string& key)
      : times_(times), file_(file), dates_(dates), mark_(mark), key_(key) {}

  Result<std::vector<Duration>> read() {
    const bool may_have_numbers = !dates_ || dates_ == Dates::year_first;  // 20251231 begins with its year.
    const bool has_numbers = dates_ >= Dates::day_numbers || (may_have_numbers && begins_with_number());
    if (has_numbers)
      read_numbers();
    else
      read_dates();
    if (!errors_.empty()) return fail(std::move(errors_));
    return std::move(out_);
  }

 private:
  // Whether the first time that can be read is a number.
  bool begins_with_number() const {
    for (const LogTime& time : times_) {
      if (plain_number(time.text, mark_)) return true;
      if (read_date(time.text)) return false;
    }
    return false;
  }

  void error(const LogTime& time, const std::string& what) {
    if (errors_.size() < most_table_errors) errors_.push_back({Place{file_, time.line, 1}, what});
  }
  static std::string quoted_time(const LogTime& time) { return quoted_cell(time.text.substr(0, 60), time.quoting); }
  static std::string shown_time(const LogTime& time) { return '\'' + time.column + "' is " + quoted_time(time); }
  std::string use(const char* first, const char* second) const { return " Use '" + key_ + first + "' or '" + key_ + second + '\''; }

  void read_numbers() {
    bool all_days = true, all_compact = true, all_years = true;
    std::vector<std::string> numbers;
    for (const LogTime& time : times_) {
      const auto number = plain_number(time.text, mark_);
      numbers.push_back(number.value_or(""));
      if (!number) {
        error(time, shown_time(time) + "; expected " +
                        (dates_ == Dates::day_numbers ? "the number of a day, such as 45296.5"
                         : dates_ >= Dates::seconds   ? Enum<Dates>::word(*dates_)
                         : dates_                     ? "a number, as before"
                                                      : "seconds, as before"));
        continue;
      }
      const double value = read_number(*number).value_or(0);
      all_days = all_days && is_day_number(value);
      all_compact = all_compact && compact_date(*number);
      all_years = all_years && number->size() == 4 && value >= 1970 && value < 2100;
    }
    if (!errors_.empty()) return;
    const LogTime& first = times_.front();
    if (!dates_ && all_days)
      return error(first, shown_time(first) + ": is this the day " + day_text(*time_of_day_number(numbers.front())) +
                              ", as spreadsheets number days, or a number of seconds?" + use("day-numbers", "seconds"));
    if (!dates_ && all_years)
      return error(first,
                   shown_time(first) + ": a year alone is not the time of an outage. If this is a number of seconds, use '" + key_ + "seconds'");
    if (!dates_ && all_compact)
      return error(first, shown_time(first) + ": is this the day " + day_text(*compact_date(numbers.front())) + ", or a number of seconds?" +
                              use("year-first", "seconds"));
    for (std::size_t i = 0; i < times_.size(); ++i) {
      const std::optional<Duration> time = dates_ == Dates::day_numbers  ? time_of_day_number(numbers[i])
                                           : dates_ == Dates::year_first ? compact_date(numbers[i])
                                                                         : time_of_number(numbers[i]);
      if (time)
        out_.push_back(*time);
      else
        error(times_[i], shown_time(times_[i]) + "; expected " +
                             (dates_ == Dates::day_numbers  ? "the number of a day, such as 45296.5"
                              : dates_ == Dates::year_first ? "a date such as 2025-12-31 or 20251231"
                              : dates_ > Dates::seconds     ? "a number that stands for less than 285 years"
                                                            : "seconds below 9,000,000,000, with at most 9 decimals"));
    }
  }

  std::optional<Duration> time_of_number(const std::string& number) const {
    if (dates_ > Dates::seconds) {
      const double in_seconds = read_number(number).value_or(-1) * seconds_of(unit_in_name(Enum<Dates>::word(*dates_))).value_or(1);
      if (in_seconds < 0 || in_seconds > 9e9) return std::nullopt;
      return calendar::milliseconds{std::llround(in_seconds * 1000)};
    }
    Duration time{0};
    if (read_seconds_exactly(number, time)) return time;
    return std::nullopt;
  }

  void read_dates() {
    std::vector<WrittenDate> dates;
    for (const LogTime& time : times_) {
      const auto date = read_date(time.text);
      if (date)
        dates.push_back(*date);
      else
        error(time, shown_time(time) + "; expected a time such as '2005-06-21 10:54:00'" + (dates.empty() ? " or '31.12.2025 14:30', or seconds" : ", as before"));
    }
    if (!errors_.empty() || !are_alike(dates)) return;
    std::vector<const Order*> possible;
    for (const Order& order : orders)
      if ((!dates_ || dates_ == order.dates || dates.front().is_clear()) && is_possible(dates, order)) possible.push_back(&order);
    if (possible.empty()) return refuse_all(dates);
    const auto results = [&](const Order& order) {
      std::vector<Duration> all;
      all.reserve(dates.size());
      for (const WrittenDate& date : dates) all.push_back(*time_of(date, order));
      return all;
    };
    out_ = results(*possible.front());
    if (is_conventional(dates.front()) && possible.front()->dates == Dates::day_first) return;
    for (const Order* other : possible) {
      const std::vector<Duration> others = results(*other);
      const auto differs = std::mismatch(out_.begin(), out_.end(), others.begin()).first;
      if (differs == out_.end()) continue;
      return ask(static_cast<std::size_t>(differs - out_.begin()), possible);
    }
  }

  // Dates with dots and a year of four digits at the end begin with the day in every country that uses them. So do dates such as 5 Jan 2024.
  static bool is_conventional(const WrittenDate& date) { return date.separator == 'a' || (date.separator == '.' && date.parts[2].digits == 4); }

  static bool is_possible(const std::vector<WrittenDate>& dates, const Order& order) {
    return std::all_of(dates.begin(), dates.end(), [&](const WrittenDate& date) { return time_of(date, order).has_value(); });
  }

  // A log whose dates are written in several ways was often damaged by a spreadsheet, which swaps day and month in some of them.
  bool are_alike(const std::vector<WrittenDate>& dates) {
    const auto offset =
        std::find_if(dates.begin(), dates.end(), [](const WrittenDate& date) { return date.offset.value_or(Duration{0}) != Duration{0}; });
    for (std::size_t i = 0; i < dates.size(); ++i) {
      if (dates[i].is_clear() != dates.front().is_clear() || (!dates[i].is_clear() && dates[i].separator != dates.front().separator))
        error(times_[i], shown_time(times_[i]) + ", but '" + times_.front().column + "' in line " + std::to_string(times_.front().line) + " is " +
                             quoted_time(times_.front()) + "; write all dates in the same way");
      else if (offset != dates.end() && !dates[i].offset)
        error(times_[i], shown_time(times_[i]) + ", without an offset from UTC, but other times have one");
    }
    return errors_.empty();
  }

  void refuse_all(const std::vector<WrittenDate>& dates) {
    const auto first_against = [&](const Order& order) {
      const auto found = std::find_if(dates.begin(), dates.end(), [&](const WrittenDate& date) { return !time_of(date, order); });
      return static_cast<std::size_t>(found - dates.begin());
    };
    for (std::size_t i = 0; i < dates.size(); ++i) {
      const bool is_date = std::any_of(orders.begin(), orders.end(), [&](const Order& order) { return time_of(dates[i], order).has_value(); });
      if (!is_date) error(times_[i], shown_time(times_[i]) + ", and this day does not exist");
    }
    if (!errors_.empty()) return;
    for (const Order& order : orders) {
      if (order.dates != dates_) continue;
      const LogTime& wrong = times_[first_against(order)];
      return error(wrong, shown_time(wrong) + ", which is not a valid date with the " +
                              (dates_ == Dates::day_first     ? "day"
                               : dates_ == Dates::month_first ? "month"
                                                              : "year") +
                              " first");
    }
    const LogTime& day = times_[first_against(orders[1])];
    const LogTime& month = times_[first_against(orders[0])];
    error(day, shown_time(day) + ", with its day first, but '" + month.column + "' in line " + std::to_string(month.line) + " is " +
                   quoted_time(month) + ", with its month first; write all dates in the same way");
  }

  void ask(std::size_t index, const std::vector<const Order*>& possible) {
    const bool has_year = std::any_of(possible.begin(), possible.end(), [](const Order* order) { return order->dates == Dates::year_first; });
    const LogTime& time = times_[index];
    error(time, shown_time(time) + ": day or month first" + (has_year ? ", or the year?" : "?") + " Use '" + key_ + "day-first'" +
                    (has_year ? ", '" : " or '") + key_ + "month-first'" + (has_year ? " or '" + key_ + "year-first'" : ""));
  }

  const std::vector<LogTime>& times_;
  const std::string& file_;
  std::optional<Dates> dates_;
  DecimalMark mark_;
  const std::string& key_;
  Errors errors_;
  std::vector<Duration> out_;
};

}  // namespace

Result<std::vector<Duration>> read_times(const std::vector<LogTime>& times, const std::string& file, std::optional<Dates> dates, DecimalMark mark,
                                         const std::string& dates_key) {
  if (times.empty()) return std::vector<Duration>{};
  return LogTimeReader(times, file, dates, mark, dates_key).read();
}

std::optional<Duration> read_time_of_day(std::string_view text) {
  return text.find(':') == std::string_view::npos ? std::nullopt : read_clear_time("1970-01-01 " + std::string(text));
}

std::optional<Duration> read_clear_time(std::string_view text) {
  const auto date = read_date(text);
  return date && date->is_clear() ? time_of(*date, orders[2]) : std::nullopt;
}

}  // namespace nines::scenarios
