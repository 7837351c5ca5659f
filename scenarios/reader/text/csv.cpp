#include "scenarios/reader/text/csv.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "scenarios/reader/text/encoding.hpp"
#include "scenarios/reader/text/strings.hpp"

namespace nines::scenarios {

namespace {

class Reader {
 public:
  Reader(std::string_view text, const std::string& file, char separator = ',') : text_(text), file_(file), separator_(separator) {
    if (text_.rfind("\xef\xbb\xbf", 0) == 0) at_ = line_start_ = 3;
  }

  bool done() const { return at_ >= text_.size() || full(); }
  bool full() const { return errors.size() >= most_table_errors; }
  int line() const { return line_; }

  // Reads one record and the end of its line. Returns false if the record is invalid; the next call then continues with the next line.
  bool record(std::vector<std::string>& fields) {
    fields.clear();
    while (true) {
      std::string& field = fields.emplace_back();
      const bool good = at_ < text_.size() && text_[at_] == '"' ? quoted(field) : plain(field);
      if (!good) {
        skip_line();
        return false;
      }
      if (at_ < text_.size() && text_[at_] == separator_) {
        ++at_;
        continue;
      }
      end_line();
      return true;
    }
  }

  void error(int line, int column, std::string what) {
    if (!full()) errors.push_back({Place{file_, line, column}, std::move(what)});
  }

  Errors errors;

 private:
  int column() const { return static_cast<int>(at_ - line_start_) + 1; }
  bool at_end_of_line() const { return at_ >= text_.size() || text_[at_] == '\n' || text_[at_] == '\r'; }
  bool fail_here(const char* what) {
    error(line_, column(), what);
    return false;
  }

  bool plain(std::string& field) {
    while (!at_end_of_line() && text_[at_] != separator_) {
      if (text_[at_] == '"') return fail_here("an unquoted field contains a double quote; put the field in quotes and write this quote twice");
      if (text_[at_] == '\0') return fail_here("the file contains a NUL byte, so it is not a text file. UTF-16 needs a byte order mark");
      field += text_[at_++];
    }
    return true;
  }

  bool quoted(std::string& field) {
    const int line = line_, begin = column();
    ++at_;
    while (true) {
      if (at_ >= text_.size()) {
        error(line, begin, "this quote is never closed");
        return false;
      }
      const char c = text_[at_];
      if (c == '\0') return fail_here("the file contains a NUL byte, so it is not a text file. UTF-16 needs a byte order mark");
      if (c == '"' && at_ + 1 < text_.size() && text_[at_ + 1] == '"') {
        ++at_;
      } else if (c == '"') {
        ++at_;
        break;
      }
      field += c;
      ++at_;
      if (c == '\n' || (c == '\r' && !text_.substr(at_).starts_with('\n'))) next_line();
    }
    const char* const expected = separator_ == ',' ? "unexpected text after the closing quote; expected a comma or the end of the line"
                                                   : "unexpected text after the closing quote; expected the next column or the end of the line";
    return at_end_of_line() || text_[at_] == separator_ || fail_here(expected);
  }

  void next_line() {
    ++line_;
    line_start_ = at_;
  }
  void end_line() {
    if (at_ >= text_.size()) return;
    at_ += text_.substr(at_).starts_with("\r\n") ? 2u : 1u;
    next_line();
  }
  void skip_line() {
    while (!at_end_of_line()) ++at_;
    end_line();
  }

  std::string_view text_;
  const std::string& file_;
  char separator_;
  std::size_t at_ = 0, line_start_ = 0;
  int line_ = 1;
};

// Removes white space at both ends, also the no-break spaces of spreadsheets.
std::string trimmed(std::string_view text) {
  static constexpr std::string_view blanks[] = {" ", "\t", "\n", "\r", "\xc2\xa0", "\xe2\x80\xaf"};
  for (bool again = true; again;) {
    again = false;
    for (const std::string_view blank : blanks) {
      if (text.starts_with(blank)) text.remove_prefix(blank.size()), again = true;
      if (text.ends_with(blank)) text.remove_suffix(blank.size()), again = true;
    }
  }
  return std::string(text);
}

void trim(std::vector<std::string>& fields) {
  for (std::string& field : fields) field = trimmed(field);
}

bool is_blank(const std::string& field) { return field.empty(); }

// The line of column names of a sheet, and the character between its columns.
struct Header {
  char separator = ',';
  int line = 1;
  std::size_t known = 0, columns = 0;  // How many of the wanted columns it has, and how many columns in total.
  std::vector<std::string> names{};
};

// Finds the first line with the most of the wanted columns. A title above it has none of them.
Header find_header(std::string_view text, const std::string& file, const std::vector<std::string>& wanted) {
  constexpr int most_lines_above = 100;
  Header best;
  for (const char separator : {',', ';', '\t', '|'}) {
    Reader reader(text, file, separator);
    std::vector<std::string> fields;
    for (int records = 0; records < most_lines_above && !reader.done(); ++records) {
      const int line = reader.line();
      if (!reader.record(fields)) continue;
      trim(fields);
      const auto known = static_cast<std::size_t>(
          std::count_if(wanted.begin(), wanted.end(), [&](const std::string& name) { return find_column(fields, name) != fields.size(); }));
      const auto columns = static_cast<std::size_t>(std::count_if(fields.begin(), fields.end(), [](const auto& field) { return !field.empty(); }));
      if (std::pair(known, columns) > std::pair(best.known, best.columns)) best = {separator, line, known, columns, fields};
    }
  }
  return best;
}

constexpr const char* too_large = "the file is larger than 64 MiB, the limit for an outage log";

}  // namespace

std::size_t find_column(const std::vector<std::string>& names, const std::string& name) {
  const auto exact = std::find(names.begin(), names.end(), name);
  if (exact != names.end()) return static_cast<std::size_t>(exact - names.begin());
  const std::string wanted = lowered(name);
  const auto is_same = [&](const std::string& known) { return lowered(known) == wanted; };
  return static_cast<std::size_t>(std::find_if(names.begin(), names.end(), is_same) - names.begin());
}

std::vector<std::string> sheet_columns(std::string_view text, const std::vector<std::string>& wanted) {
  constexpr std::size_t most_bytes = std::size_t{1} << 18;
  return find_header(as_utf8(std::string(text.substr(0, most_bytes))), "", wanted).names;
}

Result<CsvTable> read_csv(std::string_view saved, const std::string& file) {
  if (saved.size() > csv_most_bytes) return fail(Place{file, 0, 0}, too_large);
  const std::string text = as_utf8(std::string(saved));
  CsvTable table{.file = file, .names = {}, .records = {}};
  Reader reader(text, file);
  if (reader.done()) return fail(Place{file, 0, 0}, "the file is empty; expected a line of column names");
  if (!reader.record(table.names)) return fail(std::move(reader.errors));
  std::set<std::string> seen;
  for (const std::string& name : table.names) {
    if (name.empty()) reader.error(1, 1, "a column has no name");
    if (!name.empty() && !seen.insert(name).second) reader.error(1, 1, "two columns are called '" + name.substr(0, 80) + "'");
  }
  while (!reader.done()) {
    CsvRecord record{.line = reader.line(), .fields = {}};
    if (!reader.record(record.fields)) continue;
    const bool is_blank = record.fields.size() == 1 && record.fields[0].empty() && table.names.size() > 1;
    if (is_blank && reader.done()) break;
    if (record.fields.size() != table.names.size()) {
      reader.error(record.line, 1,
                   std::to_string(record.fields.size()) + (record.fields.size() == 1 ? " field" : " fields") + ", but the header has " +
                       std::to_string(table.names.size()));
      continue;
    }
    table.records.push_back(std::move(record));
  }
  if (!reader.errors.empty()) return fail(std::move(reader.errors));
  return table;
}

Result<CsvTable> read_sheet(std::string_view saved, const std::string& file, const std::vector<std::string>& wanted) {
  if (saved.size() > csv_most_bytes) return fail(Place{file, 0, 0}, too_large);
  std::vector<CsvRecord> records;
  Result<CsvTable> table = visit_sheet(as_utf8(std::string(saved)), file, wanted, [&](const CsvTable&, CsvRecord& record) {
    records.push_back(std::move(record));
    return true;
  });
  if (table) table->records = std::move(records);
  return table;
}

Result<CsvTable> visit_sheet(std::string_view text, const std::string& file, const std::vector<std::string>& wanted,
                             const std::function<bool(const CsvTable&, CsvRecord&)>& visit) {
  if (text.starts_with("PK\x03\x04") || text.starts_with("\xd0\xcf\x11\xe0"))
    return fail(Place{file, 0, 0}, "this is a workbook; save the sheet as 'CSV UTF-8'");
  const Header header = find_header(text, file, wanted);
  if (header.columns == 0 && Reader(text, file).done()) return fail(Place{file, 0, 0}, "the file is empty; expected a line of column names");
  CsvTable table{.file = file, .names = {}, .records = {}, .line = header.line, .separator = header.separator};
  Reader reader(text, file, header.separator);
  bool is_read = false;
  while (!is_read && !reader.full() && reader.line() <= header.line) {
    const bool is_header = reader.line() == header.line;
    if (!is_header) reader.errors.clear();  // The lines above the header are no part of the table.
    is_read = reader.record(table.names) && is_header;
    if (is_header && !is_read) return fail(std::move(reader.errors));
  }
  reader.errors.clear();
  trim(table.names);
  for (const std::string& name : wanted) {
    const auto exact = std::count(table.names.begin(), table.names.end(), name);
    const auto similar = std::count_if(table.names.begin(), table.names.end(), [&](const auto& known) { return lowered(known) == lowered(name); });
    if (exact > 1 || (exact == 0 && similar > 1)) reader.error(header.line, 1, "two columns are called '" + name.substr(0, 80) + "'");
  }
  // Columns without a name at the right end may be missing in a row.
  const std::size_t columns = table.names.size();
  const auto last = std::find_if(table.names.rbegin(), table.names.rend(), [](const std::string& name) { return !name.empty(); });
  const auto named = static_cast<std::size_t>(table.names.rend() - last);
  while (!reader.done()) {
    CsvRecord record{.line = reader.line(), .fields = {}};
    if (!reader.record(record.fields)) continue;
    trim(record.fields);
    if (std::all_of(record.fields.begin(), record.fields.end(), is_blank) || record.fields == table.names) continue;
    while (record.fields.size() > columns && record.fields.back().empty()) record.fields.pop_back();
    if (record.fields.size() >= named && record.fields.size() < columns) record.fields.resize(columns);
    if (record.fields.size() != columns) {
      const bool is_decimal = record.fields.size() > columns && header.separator == ',';
      const char* const hint = is_decimal                       ? "; a text or number with a comma needs double quotes"
                               : record.fields.size() < columns ? "; if a long line was wrapped, join its parts"
                                                                : "";
      reader.error(record.line, 1,
                   std::to_string(record.fields.size()) + (record.fields.size() == 1 ? " field" : " fields") + ", but the header has " +
                       std::to_string(named) + hint);
      continue;
    }
    if (!visit(table, record)) break;
  }
  if (!reader.errors.empty()) return fail(std::move(reader.errors));
  return table;
}

}  // namespace nines::scenarios
