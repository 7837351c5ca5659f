#include "scenarios/reader/logs/log_list.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "analysis/stats/text.hpp"
#include "scenarios/reader/logs/log_columns.hpp"
#include "scenarios/reader/text/shortened.hpp"

namespace nines::scenarios {
namespace {

using JsonKind = JsonValue::Kind;
using IncidentCells = std::vector<std::pair<std::string, std::string>>;

constexpr int deepest_list_level = 3;  // A list may lie this deep in the file, and a key this deep in an incident.

// The names in a list, one in each line. Its items are names, or objects with a name.
std::string names_in_list(const JsonValue& list) {
  std::string lines;
  for (const JsonValue& item : list.members) {
    const JsonValue* name = item.kind == JsonKind::scalar ? &item : nullptr;
    for (const char* key : {"name", "title", "summary"})
      if (name == nullptr) name = item.find(key);
    if (name != nullptr && !name->text.empty()) lines += (lines.empty() ? "" : "\n") + name->text;
  }
  return lines;
}

void add_cells(const JsonValue& object, const std::string& prefix, int level, IncidentCells& cells) {
  for (const JsonValue& member : object.members) {
    std::string name = prefix + member.key.substr(0, longest_name);
    if (member.kind != JsonKind::object)
      cells.emplace_back(std::move(name), member.kind == JsonKind::list ? names_in_list(member) : member.text);
    else if (level < deepest_list_level)
      add_cells(member, name + '.', level + 1, cells);
  }
}

std::vector<std::string> keys_of_incident(const JsonValue& object) {
  IncidentCells cells;
  add_cells(object, "", 1, cells);
  std::vector<std::string> keys;
  for (std::size_t i = 0; i < std::min(cells.size(), list_most_keys); ++i) keys.push_back(std::move(cells[i].first));
  return keys;
}

// How likely a list is the one with the incidents. A status page also lists its components and its planned maintenance.
enum class ListMatch : std::uint8_t { none, objects, empty, start, times, name };

ListMatch match_of(const JsonValue& list, const std::string& start) {
  if (list.key == "incidents" || list.key == "outages") return ListMatch::name;
  if (list.members.empty()) {
    const std::vector<std::string_view> usual{"", "data", "items", "events", "result", "results", "value"};
    return std::find(usual.begin(), usual.end(), list.key) != usual.end() ? ListMatch::empty : ListMatch::none;
  }
  if (list.members.front().kind != JsonKind::object) return ListMatch::none;
  // An incident that is still open may lack the key for its end.
  const std::vector<std::string> first = keys_of_incident(list.members.front());
  if (has_usual_times(first) || has_usual_times(keys_of_incident(list.members.back()))) return ListMatch::times;
  return find_column(first, start) < first.size() || !usual_columns(first, ColumnRole::start).empty() ? ListMatch::start : ListMatch::objects;
}

struct FoundList {
  const JsonValue* list = nullptr;
  ListMatch match = ListMatch::none;
};

void find_list(const JsonValue& value, const std::string& start, int level, FoundList& best) {
  if (value.kind == JsonKind::list) {
    if (const ListMatch match = match_of(value, start); match > best.match) best = {&value, match};
  } else if (level < deepest_list_level) {
    for (const JsonValue& member : value.members) find_list(member, start, level + 1, best);
  }
}

// Whether an object is an incident itself, as each line of JSON Lines is.
bool is_one_incident(const JsonValue& value, const std::string& start) {
  if (value.kind != JsonKind::object || value.find("incidents") != nullptr) return false;
  FoundList inside;
  find_list(value, start, 0, inside);
  if (inside.match >= ListMatch::times) return false;  // The answer of an API may repeat the start and the end of its query.
  const std::vector<std::string> keys = keys_of_incident(value);
  if (inside.match == ListMatch::empty) return value.find("id") != nullptr && has_usual_times(keys);
  return find_column(keys, start) < keys.size() || !usual_columns(keys, ColumnRole::start).empty();
}

// A list of pages, as `jq -s` writes it, has its incidents one level deeper.
Result<void> add_incidents(const JsonValue& root, const std::string& file, const std::string& start, std::vector<const JsonValue*>& incidents) {
  if (is_one_incident(root, start)) {
    incidents.push_back(&root);
    return {};
  }
  FoundList found;
  find_list(root, start, 0, found);
  if (found.list == nullptr)
    return fail(Place{file, root.line, 1},
                "this JSON has no list of incidents; expected objects with a start and an end, or a range query of Prometheus");
  for (const JsonValue& item : found.list->members) {
    if (item.kind != JsonKind::object) return fail(Place{file, item.line, 1}, "expected an incident: an object with a start and an end");
    if (item.find("incidents") == nullptr)
      incidents.push_back(&item);
    else if (auto page = add_incidents(item, file, start, incidents); !page)
      return page;
  }
  return {};
}

}  // namespace

bool has_incident_list(const std::vector<JsonValue>& roots) {
  if (roots.empty()) return false;
  FoundList found;
  find_list(roots.front(), "", 0, found);
  return found.match >= ListMatch::times || (roots.front().kind == JsonKind::object && has_usual_times(keys_of_incident(roots.front())));
}

bool has_next_page(const JsonValue& answer) {
  if (const JsonValue* more = answer.find("more")) return more->text == "true";
  const JsonValue* paging = answer.find("paging");
  const JsonValue* next = paging != nullptr ? paging->find("next") : nullptr;
  return next != nullptr && !next->text.empty();
}

Result<CsvTable> incident_table(const std::vector<JsonValue>& roots, const std::string& file, const std::string& start) {
  std::vector<const JsonValue*> incidents;
  for (const JsonValue& root : roots)
    if (auto added = add_incidents(root, file, start, incidents); !added) return fail(std::move(added.error()));
  CsvTable table{.file = file, .names = {}, .records = {}, .line = incidents.empty() ? 1 : incidents.front()->line};
  std::map<std::string, std::size_t> columns;
  for (const JsonValue* incident : incidents) {
    IncidentCells cells;
    add_cells(*incident, "", 1, cells);
    CsvRecord& row = table.records.emplace_back();
    row.line = incident->line;
    for (auto& [name, text] : cells) {
      const auto [column, is_new] = columns.emplace(name, columns.size());
      if (is_new) table.names.push_back(name);
      if (columns.size() > list_most_keys || columns.size() * incidents.size() > list_most_cells)
        return fail(Place{file, row.line, 1},
                    fmt::format("the incidents have more than {} different keys, or more than {} in all; export fewer fields", list_most_keys,
                                analysis::counted(list_most_cells, "values")));
      row.fields.resize(columns.size());
      row.fields[column->second] = std::move(text);
    }
  }
  for (CsvRecord& row : table.records) row.fields.resize(columns.size());
  return table;
}

}  // namespace nines::scenarios
