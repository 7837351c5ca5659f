#include "scenarios/reader/logs/incidents.hpp"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <iterator>
#include <optional>
#include <tuple>

#include "models/base/characters.hpp"
#include "scenarios/reader/logs/log_columns.hpp"
#include "scenarios/reader/logs/log_dates.hpp"
#include "scenarios/reader/logs/log_numbers.hpp"
#include "scenarios/reader/logs/log_quoting.hpp"
#include "scenarios/reader/text/decode.hpp"
#include "scenarios/reader/text/strings.hpp"

namespace nines::scenarios {

namespace {

// Removes between `least` and `most` digits from the front of `text` and returns their value.
std::optional<int> take_number(std::string_view& text, std::size_t least, std::size_t most) {
  std::size_t n = 0;
  int value = 0;
  while (n < most && n < text.size() && is_digit(text[n])) value = value * 10 + (text[n++] - '0');
  if (n < least) return std::nullopt;
  text.remove_prefix(n);
  return value;
}

bool take(std::string_view& text, char c) {
  if (text.empty() || text.front() != c) return false;
  text.remove_prefix(1);
  return true;
}

// Reads decimals of a second, such as ".5", as nanoseconds. More than nine digits are an error, because they would have to be rounded.
bool take_decimals(std::string_view& text, std::int64_t& ns) {
  ns = 0;
  if (!take(text, '.')) return true;
  std::int64_t scale = 1'000'000'000;
  std::size_t digits = 0;
  for (; !text.empty() && is_digit(text.front()); text.remove_prefix(1)) {
    if (++digits > 9) return false;
    scale /= 10;
    ns += (text.front() - '0') * scale;
  }
  return digits > 0;
}

struct Civil {
  int year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0;
  std::int64_t ns = 0;
};

bool to_time(const Civil& civil, Duration& out) {
  namespace calendar = std::chrono;
  // A 64-bit number of nanoseconds since 1970 covers the years 1678 to 2261.
  if (civil.year < 1700 || civil.year > 2250 || civil.hour > 23 || civil.minute > 59 || civil.second > 59) return false;
  const calendar::year_month_day date{calendar::year{civil.year}, calendar::month{static_cast<unsigned>(civil.month)},
                                      calendar::day{static_cast<unsigned>(civil.day)}};
  if (!date.ok()) return false;
  out = calendar::sys_days{date}.time_since_epoch() + calendar::hours{civil.hour} + calendar::minutes{civil.minute} +
        calendar::seconds{civil.second} + Duration{civil.ns};
  return true;
}

const std::string usual_duration = "duration";

class Columns {
 public:
  Columns(const CsvTable& table, SettingStyle style, CellQuoting quoting, Errors& errors)
      : table_(table), style_(style), quoting_(quoting), errors_(errors) {}
  // `what` is the word for this column in the option --column.
  std::size_t find(const std::string& name, const char* what = nullptr) {
    const std::size_t found = find_column(table_.names, name);
    if (found < table_.names.size()) return found;
    const std::string hint = style_ == SettingStyle::option && what != nullptr ? std::string(". Use '--column ") + what + "=NAME'" : "";
    std::vector<std::string> known;
    std::copy_if(table_.names.begin(), table_.names.end(), std::back_inserter(known), [](const std::string& each) { return !each.empty(); });
    errors_.push_back({Place{table_.file, table_.line, 1}, "there is no column named '" + name.substr(0, 80) + "'" + names_suggested(name, known, quoting_) + hint});
    return found;
  }
  std::vector<std::size_t> find(const std::vector<std::string>& names, const char* what) {
    std::vector<std::size_t> all;
    all.reserve(names.size());
    for (const std::string& name : names) all.push_back(find(name, what));
    return all;
  }

 private:
  const CsvTable& table_;
  SettingStyle style_;
  CellQuoting quoting_;
  Errors& errors_;
};

// Whether the cell for the end says that an outage has none yet.
bool is_open(const std::string& end) {
  static constexpr std::string_view words[] = {"", "-", "open", "ongoing", "still open", "n/a"};
  return std::find(std::begin(words), std::end(words), lowered(end)) != std::end(words);
}

// Whether a length is written as "1:30".
bool has_two_parts(const std::string& length) { return std::count(length.begin(), length.end(), ':') == 1 && read_length(length + ":00"); }

bool is_utf8(std::string_view text) {
  while (!text.empty()) {
    const std::size_t length = first_character(text).length;
    if (length == 0) return false;
    text.remove_prefix(length);
  }
  return true;
}

// Whether a time ends with an offset from UTC other than Z: "2025-12-31T14:30:00+01:00", "... -0500".
bool ends_with_offset(std::string_view time) {
  const std::size_t sign = time.find_last_of("+-");
  return time.find(':') < sign && sign != std::string_view::npos && sign + 1 < time.size() && is_digit(time[sign + 1]);
}

// The name of a setting in messages: "--open-until " or "columns.openUntil: ".
std::string setting(SettingStyle style, const char* option, const char* key) {
  return style == SettingStyle::option ? std::string(option) + ' ' : "columns." + std::string(key) + ": ";
}

// Reads the start and the end of all records that a log has, and keeps errors for records whose times are invalid.
class Times {
 public:
  Times(const CsvTable& table, const IncidentColumns& columns, SettingStyle style, Errors& errors)
      : table_(table), columns_(columns), style_(style), errors_(errors) {}

  // The column `end` holds the end or the length of an outage.
  void read(const std::vector<const CsvRecord*>& rows, std::size_t start, std::size_t end, std::vector<IncidentRecord>& records) {
    const bool is_length = end < table_.names.size() && is_length_column(end);
    const std::optional<Duration> clear = read_clear_time(columns_.open_until);
    std::vector<LogTime> times;
    std::vector<Duration*> out;
    const auto add = [&](const CsvRecord& row, std::size_t column, const std::string& text, Duration& to) {
      times.push_back({text, table_.names[column], row.line, columns_.quoting});
      out.push_back(&to);
    };
    std::vector<std::optional<Duration>> lengths(rows.size());
    const std::size_t other_length = is_length ? table_.names.size() : find_column(table_.names, usual_duration);
    const bool has_offsets = std::any_of(rows.begin(), rows.end(), [&](const CsvRecord* row) { return ends_with_offset(row->fields[start]); });
    if (has_offsets && clear && !ends_with_offset(columns_.open_until) && !columns_.open_until.ends_with('Z'))
      return wrong(rows.front()->line, "the log has times with an offset from UTC, so '" + setting(style_, "--open-until", "openUntil") +
                                           columns_.open_until + "' needs one too, as in 2025-12-31T00:00+01:00");
    if (!choose_marks(rows, start, end, other_length)) return;
    for (std::size_t i = 0; i < rows.size(); ++i) {
      const CsvRecord& row = *rows[i];
      const std::string& text = row.fields[end];
      add(row, start, row.fields[start], records[i].start);
      if (is_open(text) && other_length < table_.names.size() && !row.fields[other_length].empty()) {
        lengths[i] = length_of(row.fields[other_length], table_.names[other_length]);
        if (!lengths[i]) wrong_length(row, other_length);
        continue;
      }
      if (is_open(text)) {
        records[i].is_open = true;
        if (columns_.open_until.empty())
          wrong(row.line, cell_said(table_.names[end], text) + "; if the outage was still open, say until when it counts: '" +
                              setting(style_, "--open-until", "openUntil") + (has_offsets ? "2025-12-31T00:00Z'" : "2025-12-31'"));
        else if (clear)
          records[i].end = *clear;
        else
          add(row, end, columns_.open_until, records[i].end);
        continue;
      }
      if (is_length || is_length_as_end(text, start, end)) lengths[i] = length_of(text, table_.names[end]);
      if (is_length && !lengths[i])
        wrong_length(row, end);
      else if (!lengths[i])
        add(row, end, text, records[i].end);
    }
    convert(times, out);
    for (std::size_t i = 0; i < rows.size(); ++i) {
      if (lengths[i] && records[i].start > Duration::max() - *lengths[i])
        wrong(rows[i]->line, "it ends after the year 2261");
      else if (lengths[i])
        records[i].end = records[i].start + *lengths[i];
    }
    mark_days_without_times(rows, start, lengths, records);
  }

 private:
  // Decides the decimal marks of the times and of the lengths. Returns false after a question to the user.
  bool choose_marks(const std::vector<const CsvRecord*>& rows, std::size_t start, std::size_t end, std::size_t other_length) {
    struct Numbers {
      MarkEvidence evidence{};
      std::size_t column = 0;  // The column of the first number that could be read in two ways.
    };
    Numbers times, lengths;
    const auto add = [](Numbers& to, const CsvRecord& row, std::size_t column) {
      if (to.evidence.open == 0) to.column = column;
      to.evidence.add(row.fields[column], row.line);
    };
    const bool has_lengths = is_length_column(end);
    for (const CsvRecord* row : rows) {
      const std::string& text = row->fields[end];
      const bool is_length = has_lengths || (is_length_as_end(text, start, end) && !read_date(text));
      if (is_length) add(lengths, *row, end);
      if (other_length < table_.names.size() && is_open(text)) add(lengths, *row, other_length);
      if (!columns_.time_format.empty()) continue;
      if (is_bare_number(row->fields[start])) add(times, *row, start);
      if (!is_length && is_bare_number(text)) add(times, *row, end);
    }
    const auto choose = [&](const Numbers& own, const Numbers& other, DecimalMark& out) {
      // Tables with commas between their columns have decimal points. A quoted "1,250" in them may come from any country.
      const bool is_usual = table_.separator == ',' && own.evidence.as_fraction() == DecimalMark::point;
      const auto mark = decimal_mark_of(own.evidence, {columns_.decimal, other.evidence.shown(), is_usual ? std::optional(DecimalMark::point) : std::nullopt});
      if (!mark) wrong(own.evidence.first_open_line, "'" + table_.names[own.column] + "' " + mark_question(own.evidence, style_));
      out = mark.value_or(DecimalMark::point);
      return mark.has_value();
    };
    return choose(times, lengths, time_mark_) && choose(lengths, times, length_mark_);
  }

  // Spreadsheets and databases write a day without a time as 00:00, so a log in which everything begins at midnight has no times either.
  void mark_days_without_times(const std::vector<const CsvRecord*>& rows, std::size_t start, const std::vector<std::optional<Duration>>& lengths,
                               std::vector<IncidentRecord>& records) const {
    constexpr std::size_t fewest_midnights = 3;
    const auto is_midnight = [](const IncidentRecord& record) { return record.start % std::chrono::days{1} == Duration{0}; };
    const bool are_all_midnight = records.size() >= fewest_midnights && std::all_of(records.begin(), records.end(), is_midnight);
    const bool counts_days = columns_.dates == Dates::days || columns_.dates == Dates::day_numbers || columns_.dates == Dates::year_first;
    for (std::size_t i = 0; i < rows.size(); ++i) {
      const std::string& text = rows[i]->fields[start];
      if (!lengths[i] || !is_midnight(records[i])) continue;
      const bool is_date = !columns_.time_format.empty() || read_date(text);
      records[i].lacks_time_of_day = is_date ? are_all_midnight || text.find(':') == std::string::npos : counts_days;
    }
  }

  bool is_length_column(std::size_t column) const { return !columns_.duration.empty() || find_column(table_.names, columns_.end) != column; }

  void wrong(int line, std::string what) {
    if (errors_.size() < most_table_errors) errors_.push_back({Place{table_.file, line, 1}, std::move(what)});
  }

  // "'start' is 'soon'"
  std::string cell_said(const std::string& column, const std::string& cell) const {
    return '\'' + column + "' is " + quoted_cell(cell.substr(0, 60), columns_.quoting);
  }

  void wrong_length(const CsvRecord& row, std::size_t column) {
    const std::string& text = row.fields[column];
    const std::string found = cell_said(table_.names[column], text);
    if (has_two_parts(text))
      return wrong(row.line, found + ": hours and minutes, or minutes and seconds? Use " + proposed(style_, "--duration-unit", "durationUnit", "h") +
                                 " or " + proposed(style_, "--duration-unit", "durationUnit", "min"));
    if (text.ends_with('M') && read_length(text + "in"))
      return wrong(row.line, found + ", and M could mean minutes or months. Write 'min' or 'months'");
    const bool lacks_unit = is_bare_number(text) && columns_.duration_unit.empty() && unit_in_name(table_.names[column]).empty();
    wrong(row.line, found + "; expected a length with its unit, such as '4h 30m' or '4:30:00'" +
                        (lacks_unit ? ". Give the unit, as in " + proposed(style_, "--duration-unit", "durationUnit", "min") : ""));
  }

  // Whether a cell in the column of the end may be a length. A time of day is none. Neither is a number, unless the name of only this column has a unit.
  bool is_length_as_end(const std::string& text, std::size_t start, std::size_t end) const {
    if (!columns_.time_format.empty() || text.find(':') != std::string::npos) return false;
    return !is_bare_number(text) || (unit_in_name(table_.names[start]).empty() && !unit_in_name(table_.names[end]).empty());
  }

  // A number without a unit has the one that the user gives, or the one in the name of its column, as in "Duration (min)".
  std::optional<Duration> length_of(const std::string& cell, const std::string& column) const {
    const std::string text = with_decimal_point(cell, length_mark_);
    if (has_two_parts(text)) {
      const std::optional<double> unit_s = seconds_of(columns_.duration_unit.empty() ? clock_unit_in_name(column) : columns_.duration_unit);
      const Duration as_hours = read_length(text + ":00").value_or(Duration{0});
      const bool has_days = text.find('d') != std::string::npos;
      return has_days || unit_s == 3600.0 ? std::optional(as_hours) : unit_s == 60.0 ? std::optional<Duration>(as_hours / 60) : std::nullopt;
    }
    if (!is_bare_number(text) && !read_number(text)) return read_length(text);
    const std::string unit = columns_.duration_unit.empty() ? unit_in_name(column) : columns_.duration_unit;
    return unit.empty() ? std::nullopt : read_length(text + unit);
  }

  void convert(const std::vector<LogTime>& times, const std::vector<Duration*>& out) {
    if (columns_.time_format.empty()) {
      const auto read = read_times(times, table_.file, columns_.dates, time_mark_, setting(style_, "--dates", "dates"));
      if (!read) {
        for (const Error& error : read.error()) wrong(error.place.line, error.what);
        return;
      }
      for (std::size_t i = 0; i < out.size(); ++i) *out[i] = (*read)[i];
      return;
    }
    for (std::size_t i = 0; i < out.size(); ++i)
      if (!read_time(times[i].text, columns_.time_format, *out[i]))
        wrong(times[i].line, cell_said(times[i].column, times[i].text) + "; expected a time in the format '" + columns_.time_format + "'");
  }

  const CsvTable& table_;
  const IncidentColumns& columns_;
  SettingStyle style_;
  Errors& errors_;
  DecimalMark time_mark_ = DecimalMark::point, length_mark_ = DecimalMark::point;
};

}  // namespace

bool is_time_format(std::string_view format) {
  std::string seen;
  for (std::size_t i = 0; i < format.size(); ++i) {
    if (format[i] != '%') continue;
    if (++i >= format.size() || std::string_view("YymdHMS").find(format[i]) == std::string_view::npos) return false;
    const char field = format[i] == 'y' ? 'Y' : format[i];
    if (seen.find(field) != std::string::npos) return false;
    seen += field;
  }
  return seen.find('Y') != std::string::npos && seen.find('m') != std::string::npos && seen.find('d') != std::string::npos;
}

bool read_time(std::string_view text, std::string_view format, Duration& out) {
  Civil civil;
  for (std::size_t i = 0; i < format.size(); ++i) {
    if (format[i] != '%') {
      if (!take(text, format[i])) return false;
      continue;
    }
    const char field = ++i < format.size() ? format[i] : '\0';
    const auto number = take_number(text, field == 'Y' ? 4 : field == 'y' ? 2 : 1, field == 'Y' ? 4 : 2);
    if (!number) return false;
    switch (field) {
      case 'Y': civil.year = *number; break;
      case 'y':
        civil.year = *number + (*number < 69 ? 2000 : 1900);
        break;  // As in POSIX strptime: 69 to 99 mean 1969 to 1999, 0 to 68 mean 2000 to 2068.
      case 'm': civil.month = *number; break;
      case 'd': civil.day = *number; break;
      case 'H': civil.hour = *number; break;
      case 'M': civil.minute = *number; break;
      case 'S': civil.second = *number; break;
      default: return false;
    }
  }
  return text.empty() && to_time(civil, out);
}

bool read_seconds_exactly(std::string_view text, Duration& out) {
  std::int64_t whole = 0, ns = 0;
  std::size_t digits = 0;
  for (; !text.empty() && is_digit(text.front()) && digits < 10; ++digits, text.remove_prefix(1)) whole = whole * 10 + (text.front() - '0');
  if (digits == 0 || whole > 9'000'000'000 || !take_decimals(text, ns) || !text.empty()) return false;
  out = Duration{whole * 1'000'000'000 + ns};
  return true;
}

Result<std::vector<IncidentRecord>> incidents_of(const CsvTable& table, const IncidentColumns& columns, SettingStyle style) {
  Errors errors;
  Columns find(table, style, columns.quoting, errors);
  const bool has_length = !columns.duration.empty() || (columns.end == IncidentColumns().end && find_column(table.names, columns.end) == table.names.size() &&
                                                        find_column(table.names, usual_duration) < table.names.size());
  const std::string length = columns.duration.empty() ? usual_duration : columns.duration;
  const std::size_t start = find.find(columns.start, "start"), end = find.find(has_length ? length : columns.end, "end");
  const std::vector<std::size_t> element = find.find(columns.element, "element");
  std::vector<std::size_t> cause = find.find(columns.cause, "cause");
  if (columns.cause.empty())
    if (const std::size_t usual = find_column(table.names, "cause"); usual < table.names.size()) cause.push_back(usual);
  std::vector<std::pair<std::size_t, std::string>> where;
  for (const auto& [name, value] : columns.where) where.emplace_back(find.find(name), value);
  if (!errors.empty()) return fail(std::move(errors));

  std::vector<const CsvRecord*> rows;
  for (const CsvRecord& row : table.records)
    if (std::all_of(where.begin(), where.end(), [&](const auto& wanted) { return row.fields[wanted.first] == wanted.second; })) rows.push_back(&row);
  std::vector<IncidentRecord> records(rows.size());
  Times(table, columns, style, errors).read(rows, start, end, records);
  const bool has_times = errors.empty();
  const auto wrong = [&](int line, std::string what) {
    if (errors.size() < most_table_errors) errors.push_back({Place{table.file, line, 1}, std::move(what)});
  };
  for (std::size_t i = 0; i < rows.size(); ++i) {
    const CsvRecord& row = *rows[i];
    IncidentRecord& record = records[i];
    record.line = row.line;
    if (has_times && record.end < record.start) wrong(row.line, "it ends before it starts");
    for (const std::size_t column : element) {
      if (row.fields[column].empty()) wrong(row.line, "'" + table.names[column] + "' is empty, so the affected element is unknown");
      record.element += (record.element.empty() ? "" : "/") + row.fields[column];
    }
    if (cause.size() == 1) record.cause = row.fields[cause[0]];
    if (!is_utf8(record.cause))
      wrong(row.line, "'" + table.names[cause[0]] + "' is not valid UTF-8; save the log as UTF-8, which Excel calls 'CSV UTF-8'");
    if (cause.size() > 1) {
      const auto named = std::find_if(cause.begin(), cause.end(), [&](std::size_t column) { return !row.fields[column].empty(); });
      if (named != cause.end()) record.cause = table.names[*named];
    }
  }
  if (errors.empty()) return records;
  std::stable_sort(errors.begin(), errors.end(), [](const Error& a, const Error& b) { return a.place.line < b.place.line; });
  return fail(std::move(errors));
}

std::string hyphenated(std::string_view cause) {
  const std::string joined = with_joined_accents(cause);
  cause = joined;
  std::string name;
  bool gap = false;
  while (!cause.empty()) {
    const Character next = first_character(cause);
    const char c = cause.front();
    const bool upper = c >= 'A' && c <= 'Z';
    const bool is_part = upper || (c >= 'a' && c <= 'z') || is_digit(c) || is_name_character(next.code);
    const std::string_view bytes = cause.substr(0, std::max<std::size_t>(next.length, 1));
    cause.remove_prefix(bytes.size());
    if (!is_part) {
      gap = true;
      continue;
    }
    if (gap && !name.empty()) name += '-';
    gap = false;
    name += upper ? std::string(1, static_cast<char>(c - 'A' + 'a')) : std::string(bytes);
  }
  return name;
}

std::vector<IncidentRecord> joined(std::vector<IncidentRecord> records) {
  const auto by_element = [](const IncidentRecord& a, const IncidentRecord& b) {
    return std::tie(a.element, a.start, a.line) < std::tie(b.element, b.start, b.line);
  };
  std::sort(records.begin(), records.end(), by_element);
  std::vector<IncidentRecord> out;
  for (IncidentRecord& record : records) {
    if (out.empty() || out.back().element != record.element || record.start > out.back().end) {
      out.push_back(std::move(record));
      continue;
    }
    out.back().end = std::max(out.back().end, record.end);
    out.back().is_open = out.back().is_open || record.is_open;
  }
  std::sort(out.begin(), out.end(),
            [](const IncidentRecord& a, const IncidentRecord& b) { return std::tie(a.start, a.element) < std::tie(b.start, b.element); });
  return out;
}

}  // namespace nines::scenarios
