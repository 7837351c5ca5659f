#include "sim/commands/compare/files/fleet_answer.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"
#include "sim/commands/compare/files/file_checks.hpp"
#include "sim/commands/compare/gate_answer.hpp"

namespace nines::scenarios {
namespace {

constexpr const char* not_changed = "none";

Gated gated_by(const analysis::Gate& gate) {
  Gated gated;
  gated.gates = {gate};
  return gated;
}

std::string result_of_member(const Gated& gated) {
  switch (analysis::worst(gated.gates)) {
    case analysis::Verdict::failed: return "FAILED";
    case analysis::Verdict::undecided: return "UNDECIDED";
    case analysis::Verdict::passed: break;
  }
  return gated.may_matter > 0 ? "not all judged" : gated.confirmed > 0 ? "confirmed" : "passed";
}

// Adds the rows of `part` to the table with the same key, with the file in a further column.
void add_rows_of_file(const std::string& path, const analysis::Table& part,
                      std::vector<analysis::Table>& sheets) {
  auto whole = std::ranges::find(sheets, part.key, &analysis::Table::key);
  if (whole == sheets.end()) {
    whole = sheets.insert(sheets.end(), part);
    whole->rows.clear();
    whole->columns.insert(whole->columns.begin(), {"file", "file", ""});
  }
  if (whole->title.empty()) whole->title = part.title;
  for (std::vector<analysis::Cell> row : part.rows) {
    row.insert(row.begin(), analysis::Cell{path});
    whole->rows.push_back(std::move(row));
  }
}

std::vector<std::string> names_of_files(std::vector<std::string> paths) {
  for (std::string& path : paths) path = analysis::plain(path);
  return paths;
}

}  // namespace

FleetAnswer::FleetAnswer(GateRules rules, const std::vector<std::string>& paths)
    : rules_(std::move(rules)), words_(names_of_files(paths)) {}

void FleetAnswer::add(const std::string& path, const char* action, const Gated& gated,
                      const analysis::Book& book) {
  members_.push_back({path, action, book.answer.title, gated});
}

void FleetAnswer::add_unchanged(const std::string& path) {
  const analysis::Gate gate{
      .text = "its files are unchanged", .verdict = analysis::Verdict::passed, .place = {path, 1, 1}};
  members_.push_back({path, not_changed, "Passed: its files are unchanged.", gated_by(gate)});
}

void FleetAnswer::add_error(const std::string& path) {
  const analysis::Gate gate{.text = "the cluster can be compared",
                            .because = "its files have errors (see stderr)",
                            .place = {path, 1, 1},
                            .row = {"Error"},
                            .kind = analysis::Gate::Kind::error};
  members_.push_back({path, "unknown", "Undecided: it cannot be compared.", gated_by(gate)});
}

void FleetAnswer::add_deleted(const std::string& path, const char* action) {
  FileChange change =
      change_of_file(path, action, FileChange::Status::harmful, "nines no longer finds its cluster");
  change.word = words_.of(change.name);
  const Check check = check_of_harm(change, rules_);
  Gated gated = gated_by(check.gate);
  gated.confirmed = check.is_confirmed ? 1 : 0;
  gated.sheets = {sheet_of(std::vector{change})};
  members_.push_back({path, action,
                      check.is_confirmed ? "Passed: the change is confirmed."
                                         : "Failed: the cluster is deleted, or can no longer be imported.",
                      gated});
}

void FleetAnswer::add_regrouped(const std::string& path) {
  const analysis::Gate gate{
      .text = "its resources are unchanged", .verdict = analysis::Verdict::passed, .place = {path, 1, 1}};
  members_.push_back({path, "changed", "Passed: resources have only moved between files.", gated_by(gate)});
  ++regrouped_files_;
}

void FleetAnswer::add_stray_file(const std::string& path, const char* action, FileChange::Status status,
                                 const std::string& reason) {
  FileChange change = change_of_file(path, action, status, reason.c_str());
  change.word = words_.of(change.name);
  Gated gated;
  add_to_gate({change}, rules_, gated);
  members_.push_back({path, action, "This file belongs to no cluster.", gated});
  ++stray_files_;
}

Gated FleetAnswer::gated() const {
  Gated all;
  all.policy = rules_.policy;
  std::vector<analysis::Gate> minor;
  for (const Member& member : members_) {
    const Gated& own = member.gated;
    for (const analysis::Gate& gate : own.gates) all.gates.emplace_back(gate).suite = member.path;
    for (std::size_t i = 0; i < own.unjudged.size(); ++i)
      (i < own.may_matter ? all.unjudged : minor).emplace_back(own.unjudged[i]).suite = member.path;
    all.confirmed += own.confirmed;
    all.without_figures += own.without_figures;
    for (const std::string& label : own.uncertain) all.uncertain.push_back(label + " in " + member.path);
  }
  all.may_matter = all.unjudged.size();
  all.unjudged.insert(all.unjudged.end(), minor.begin(), minor.end());
  return all;
}

std::string FleetAnswer::title(const Gated& all) const {
  constexpr std::size_t most_named = 3;
  const analysis::Verdict verdict = analysis::worst(all.gates);
  if (verdict == analysis::Verdict::passed) return verdict_sentence(all);
  std::vector<std::string> paths;
  for (const Member& member : members_)
    if (analysis::worst(member.gated.gates) == verdict) paths.push_back(analysis::plain(member.path));
  for (const Member& member : members_)
    if (paths.size() == 1 && analysis::worst(member.gated.gates) == verdict)
      return fmt::format("{} See {}.", verdict_sentence(member.gated), paths.front());
  if (paths.size() > most_named) {
    paths[most_named] = fmt::format("{} more", paths.size() - most_named);
    paths.resize(most_named + 1);
  }
  return fmt::format("{}: see the changes to {}.", analysis::capitalized(verdict_key(verdict)),
                     analysis::listed(paths));
}

analysis::Book FleetAnswer::book() const {
  const Gated all = gated();
  analysis::Book book;
  book.verdict = verdict_key(analysis::worst(all.gates));
  book.title = book.answer.title = title(all);
  const auto unchanged = std::ranges::count(members_, not_changed, &Member::action);
  if (const std::size_t clusters = members_.size() - stray_files_ - regrouped_files_; clusters > 0)
    book.answer.sentences = {
        fmt::format("{}; {} unchanged.", analysis::number_of(clusters, "cluster", "clusters"), unchanged)};
  analysis::Table& table = book.answer.table;
  table = analysis::answer_table({"File", "Change", "Result"});
  for (const auto& [path, action, sentence, own] : members_) {
    analysis::Table row;
    row.key = "files";
    row.columns = {{"change", "", ""}, {"verdict", "", ""}, {"answer", "", ""}};
    row.rows.push_back({{action}, {verdict_key(analysis::worst(own.gates))}, {sentence}});
    for (const analysis::Table& sheet : {row, gates_sheet(own.gates), unjudged_sheet(own)})
      add_rows_of_file(path, sheet, book.sheets);
    for (const analysis::Table& sheet : own.sheets)
      if (sheet.key == "file_changes" || sheet.key == "changed_settings")
        add_rows_of_file(path, sheet, book.sheets);
    if (action == not_changed) continue;
    table.rows.push_back({analysis::plain(path), action, result_of_member(own)});
    table.notes.push_back(analysis::plain(path) + ": " + sentence);
    for (const std::string& note : notes_of(own)) table.notes.push_back("- " + note);
  }
  return book;
}

}  // namespace nines::scenarios
