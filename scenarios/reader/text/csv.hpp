// Readers of comma-separated values with a header: a strict one (RFC 4180), and one for the tables that spreadsheets save.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "models/base/result.hpp"

namespace nines::scenarios {

struct CsvRecord {
  int line = 0;                     // The line where the record begins.
  std::vector<std::string> fields;  // One for each column.
};

struct CsvTable {
  std::string file;
  std::vector<std::string> names;  // Names of the columns, unique and not empty.
  std::vector<CsvRecord> records;
  int line = 1;          // The line of the header.
  char separator = ',';  // The character between two columns.
};

inline constexpr std::size_t csv_most_bytes = std::size_t{64} << 20;
inline constexpr std::size_t most_table_errors = 20;  // The largest number of errors that are reported for one table.

// Reads a table. A field in double quotes may contain commas and line breaks; a double quote inside it is written twice. Lines end with LF, CRLF or CR.
// The text is UTF-8 or UTF-16. An empty line may only end the file. A record must have as many fields as the header. Errors name `file`; at most
// most_table_errors are reported.
Result<CsvTable> read_csv(std::string_view text, const std::string& file);

// Reads a table as spreadsheets save it. Columns are separated by commas, semicolons, tabs or bars. The header is the first line with most of the
// `wanted` columns; lines above it and empty rows are ignored. White space around names and values is removed. Other columns need no name.
Result<CsvTable> read_sheet(std::string_view text, const std::string& file, const std::vector<std::string>& wanted);

// The same for UTF-8 of any length. It keeps no record: `visit` gets each one, and returns false to stop.
Result<CsvTable> visit_sheet(std::string_view text, const std::string& file, const std::vector<std::string>& wanted,
                             const std::function<bool(const CsvTable&, CsvRecord&)>& visit);

// The names in the line that read_sheet() takes for the header. Only the beginning of the text is read.
std::vector<std::string> sheet_columns(std::string_view text, const std::vector<std::string>& wanted);

// The index of a column, or names.size(). If no column has exactly this name, one in another letter case is taken.
std::size_t find_column(const std::vector<std::string>& names, const std::string& name);

}  // namespace nines::scenarios
