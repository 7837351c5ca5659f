#include "scenarios/reader/logs/incident_log.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "models/base/characters.hpp"
#include "scenarios/reader/logs/log_columns.hpp"
#include "scenarios/reader/logs/log_days.hpp"
#include "scenarios/reader/logs/log_list.hpp"
#include "scenarios/reader/logs/log_prefixes.hpp"
#include "scenarios/reader/logs/log_samples.hpp"
#include "scenarios/reader/logs/log_table.hpp"
#include "scenarios/reader/text/encoding.hpp"

namespace nines::scenarios {
namespace {

// The usual names of the times, also with blanks as spreadsheets have them. They find the header below a title.
std::vector<std::string> usual_header_names() {
  std::vector<std::string> all;
  for (const ColumnRole role : {ColumnRole::start, ColumnRole::end, ColumnRole::length}) {
    for (std::string name : usual_names(role)) {
      all.push_back(name);
      std::replace(name.begin(), name.end(), '_', ' ');
      if (name != all.back()) all.push_back(name);
    }
  }
  return all;
}

// A row with a status such as "closed" has a usual name too. The header is then the first line with the most columns.
std::vector<std::string> usual_header(const std::string& text) {
  std::vector<std::string> names = sheet_columns(text, usual_header_names());
  if (has_usual_times(names)) return names;
  std::vector<std::string> widest = sheet_columns(text, {});
  return has_usual_times(widest) ? widest : names;
}

Result<CsvTable> read_log_sheet(const std::string& text, const std::string& file, const IncidentColumns& columns) {
  std::vector<std::string> wanted{columns.start, columns.duration.empty() ? columns.end : columns.duration};
  wanted.insert(wanted.end(), columns.element.begin(), columns.element.end());
  wanted.insert(wanted.end(), columns.cause.begin(), columns.cause.end());
  for (const auto& condition : columns.where) wanted.push_back(condition.first);
  if (const std::vector<std::string> names = sheet_columns(text, wanted); find_column(names, columns.start) == names.size()) {
    const std::vector<std::string> usual = usual_columns(usual_header(text), ColumnRole::start);
    if (!usual.empty()) wanted.push_back(usual.front());
  }
  return read_sheet(text, file, wanted);
}

Result<IncidentLog> read_any_log(const std::string& text, const std::string& file, const IncidentColumns& columns, SettingStyle style, const LogCoverage& stated) {
  if (!begins_like_json(text)) {
    auto table = read_log_sheet(text, file, columns);
    if (!table) return fail(std::move(table.error()));
    return log_of_table(*std::move(table), LogForm::table, columns, style, stated);
  }
  const auto roots = read_json_values(text, file);
  if (!roots) return fail(roots.error());
  if (is_prometheus_answer(*roots)) return log_of_samples(*roots, file, columns, style);
  auto table = incident_table(*roots, file, columns.start);
  if (!table) return fail(std::move(table.error()));
  auto log = log_of_table(*std::move(table), LogForm::incident_list, columns, style, stated);
  if (log && has_next_page(roots->back()))
    log->warnings.push_back({Place{file, 0, 0}, "the response says that more pages follow, so incidents are missing. Append all pages to this file"});
  return log;
}

// Whether a text has bytes beyond ASCII, but no character of UTF-8 among them. A workbook, which has zero bytes, is no text.
bool is_windows_text(std::string_view text) {
  bool has_other = false;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] == '\0') return false;
    if (static_cast<unsigned char>(text[at]) < 0x80) continue;
    if (first_character(text.substr(at)).length > 0) return false;
    has_other = true;
  }
  return has_other;
}

// Gives the names of an element that differ only in the encoding of their accents the first spelling.
void unify_spellings(IncidentLog& log) {
  std::map<std::string, std::string> spellings;
  const auto first_spelling = [&](const std::string& name) { return spellings.try_emplace(with_joined_accents(name), name).first->second; };
  std::erase_if(log.elements, [&](const std::string& name) { return first_spelling(name) != name; });
  for (IncidentRecord& record : log.records) record.element = first_spelling(record.element);
}

}  // namespace

const char* name_of(LogForm form) {
  switch (form) {
    case LogForm::incident_list: return "a list of incidents in JSON";
    case LogForm::range_query: return "a range query of Prometheus";
    case LogForm::table: break;
  }
  return "a table of incidents";
}

std::string log_text(std::string_view saved) {
  std::string text = as_utf8(std::string(saved));
  if (is_windows_text(text)) text = from_windows_1252(std::move(text));
  std::size_t end = 0;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const bool is_return = text[at] == '\r';
    if (!is_return || at + 1 == text.size() || text[at + 1] != '\n') text[end++] = is_return ? '\n' : text[at];
  }
  text.resize(end);
  return without_line_prefixes(std::move(text));
}

bool is_log(std::string_view saved) {
  if (saved.size() > csv_most_bytes) return false;
  const std::string text = log_text(saved);
  if (!begins_like_json(text)) {
    const std::vector<std::string> names = usual_header(text);
    // A line of YAML or a comment may have such words between commas too.
    const auto is_yaml = [](const std::string& name) { return name.find(": ") != std::string::npos || name.starts_with("# "); };
    return has_usual_times(names) && std::none_of(names.begin(), names.end(), is_yaml);
  }
  const auto roots = read_json_values(text, "", JsonExtent::sample);
  return roots && (is_prometheus_answer(*roots) || has_incident_list(*roots));
}

Result<IncidentLog> read_log(std::string_view saved, const std::string& file, const IncidentColumns& columns, SettingStyle style, const LogCoverage& stated) {
  if (saved.size() > csv_most_bytes) return fail(Place{file, 0, 0}, "the file has more than 64 MiB; export a shorter time, or fewer fields");
  auto log = read_any_log(log_text(saved), file, columns, style, stated);
  if (log) unify_spellings(*log);
  if (const std::optional<int> line = log ? separate_outages_of_a_day(log->records) : std::nullopt)
    log->warnings.push_back({Place{file, *line, 1},
                             "the log has dates without times of day, so outages of one day count separately. If they overlapped, add their times"});
  if (log && log->form != LogForm::range_query && columns.gaps)
    log->warnings.push_back({Place{file, 0, 0}, fmt::format("{} changes nothing, because only a range query of Prometheus has missing samples",
                                                            proposed(style, "--gaps", "gaps", Enum<MissingSamples>::word(*columns.gaps)))});
  return log;
}

}  // namespace nines::scenarios
