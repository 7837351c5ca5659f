#include "scenarios/compare/files/file_checks.hpp"

#include <fmt/format.h>

#include "analysis/report/layout.hpp"
#include "scenarios/compare/steps.hpp"

namespace nines::scenarios {
namespace {

const char* key_of_status(FileChange::Status status) {
  switch (status) {
    case FileChange::Status::inert: return "inert";
    case FileChange::Status::judged: return "judged";
    case FileChange::Status::minor: return "minor";
    case FileChange::Status::may_matter: return "may_matter";
    case FileChange::Status::harmful: break;
  }
  return "harmful";
}

}  // namespace

Check check_of_harm(const FileChange& change, const GateRules& rules) {
  const analysis::Gate::Row row{
      .label = "Unsafe change", .base = "-", .head = change.action, .note = change.text() + '.'};
  const std::string summary = fmt::format("{} is {}: {}", change.name, change.action, change.reason);
  Check check = failed_check("the change of " + change.name + " is safe", summary, change.text(), row);
  check.gate.place = change.place;
  ask_for_confirmation(rules, confirmation_of(change.name), check);
  return check;
}

Unjudged unjudged_of(const FileChange& change) {
  const bool is_minor = change.status == FileChange::Status::minor;
  return {.gate = {.text = "the change of " + change.name + " is harmless",
                   .verdict = analysis::Verdict::undecided,
                   .because = change.text(),
                   .place = change.place,
                   .counts = false},
          .weight = is_minor ? Unjudged::Weight::minor : Unjudged::Weight::may_matter,
          .name = change.name,
          .section = change.section};
}

analysis::Sheet sheet_of(const std::vector<FileChange>& changes) {
  analysis::Sheet sheet;
  sheet.key = "file_changes";
  sheet.title = changes.empty() ? "" : "Every difference between the files";
  sheet.shown = 1000;
  for (const char* key : {"status", "name", "change", "where", "reason"})
    sheet.columns.push_back({key, key, ""});
  sheet.columns.push_back({"confirm", "", ""});
  for (const FileChange& one : changes) {
    const std::string where = one.place.file + (one.place.line > 0 ? fmt::format(":{}", one.place.line) : "");
    sheet.rows.push_back({{key_of_status(one.status)},
                          {one.name},
                          {one.action},
                          {where},
                          {one.reason},
                          {confirmation_of(one.name)}});
  }
  return sheet;
}

void add_uncompared_files(const std::vector<std::string>& paths, const char* action, const char* reason,
                          const GateRules& rules, Gated& gated) {
  if (paths.empty()) return;
  std::vector<Unjudged> changes;
  changes.reserve(paths.size());
  for (const std::string& path : paths)
    changes.push_back(unjudged_of(
        {FileChange::Status::may_matter, reason, analysis::plain(path), "", action, {path, 1, 1}}));
  put_unjudged(std::move(changes), rules, gated);
  for (Check& check : unjudged_checks(gated, rules)) gated.gates.push_back(std::move(check.gate));
}

}  // namespace nines::scenarios
