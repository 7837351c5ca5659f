#include "sim/commands/compare/files/file_checks.hpp"

#include <fmt/format.h>

#include "analysis/report/layout.hpp"
#include "sim/commands/compare/steps.hpp"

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

std::string word_for(const FileChange& change) {
  return change.word.empty() ? confirmation_of(change.name) : change.word;
}

}  // namespace

Caution caution_of(const GateRules& rules) {
  return rules.counts_all_changes ? Caution::all_changes : Caution::subject;
}

Check check_of_harm(const FileChange& change, const GateRules& rules) {
  const analysis::Gate::Row row{
      .label = "Unsafe change", .base = "-", .head = change.action, .note = change.text() + '.'};
  const std::string summary = fmt::format("{} is {}: {}", change.name, change.action, change.reason);
  Check check = failed_check("the change to " + change.name + " is safe", summary, change.text(), row);
  check.gate.place = change.place;
  ask_for_confirmation(rules, word_for(change), check);
  return check;
}

Unjudged unjudged_of(const FileChange& change) {
  const bool is_minor = change.status == FileChange::Status::minor;
  return {.gate = {.text = "the change to " + change.name + " is harmless",
                   .verdict = analysis::Verdict::undecided,
                   .because = change.text(),
                   .place = change.place,
                   .counts = false},
          .weight = is_minor ? Unjudged::Weight::minor : Unjudged::Weight::may_matter,
          .name = change.name,
          .section = change.section,
          .word = change.word};
}

analysis::Table sheet_of(const std::vector<FileChange>& changes) {
  analysis::Table sheet;
  sheet.key = "file_changes";
  sheet.title = changes.empty() ? "" : "Every difference between the files";
  sheet.shown = 1000;
  for (const char* key : {"status", "name", "change", "where", "reason"})
    sheet.columns.push_back({key, key, ""});
  sheet.columns.push_back({"confirm", "", ""});
  for (const FileChange& one : changes) {
    const std::string where = one.place.file + (one.place.line > 0 ? fmt::format(":{}", one.place.line) : "");
    sheet.rows.push_back(
        {{key_of_status(one.status)}, {one.name}, {one.action}, {where}, {one.reason}, {word_for(one)}});
  }
  return sheet;
}

FileChange change_of_file(const std::string& path, const char* action, FileChange::Status status,
                          const char* reason) {
  return {status, reason, analysis::plain(path), "", action, {path, 1, 1}};
}

void add_to_gate(const std::vector<FileChange>& changes, const GateRules& rules, Gated& gated) {
  std::vector<Unjudged> listed;
  for (const FileChange& change : changes) {
    if (change.status != FileChange::Status::harmful) {
      listed.push_back(unjudged_of(change));
      continue;
    }
    Check check = check_of_harm(change, rules);
    gated.confirmed += check.is_confirmed ? 1 : 0;
    gated.gates.insert(gated.gates.begin(), std::move(check.gate));
  }
  if (listed.empty()) return;
  put_unjudged(std::move(listed), rules, gated);
  for (Check& check : unjudged_checks(gated, rules)) gated.gates.push_back(std::move(check.gate));
}

}  // namespace nines::scenarios
