#include "sim/commands/compare/gate_answer.hpp"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"
#include "sim/commands/compare/check.hpp"

namespace nines::scenarios {
namespace {

using analysis::Gate;
using analysis::Verdict;

constexpr std::size_t most_listed_changes = 8;

std::vector<const Gate*> gates_with(Verdict verdict, const Gated& gated) {
  std::vector<const Gate*> all;
  for (const Gate& gate : gated.gates)
    if (gate.counts && gate.verdict == verdict) all.push_back(&gate);
  return all;
}

std::string place_text(const Place& place) { return place.file + (place.line > 0 ? ':' + std::to_string(place.line) : ""); }

std::string left_out_said(const Gated& gated) {
  return analysis::number_of(gated.may_matter, "change that may matter was", "changes that may matter were") + " not judged";
}

std::string uncertain_said(const Gated& gated) {
  const std::size_t others = gated.uncertain.size() - 1;
  const std::string more = others > 0 ? fmt::format(" and {} more", others) : "";
  return fmt::format("a regression cannot be ruled out ({}{})", analysis::plain(gated.uncertain.front()), more);
}

// It follows another sentence. The gates of a fleet have suites.
std::string missing_figures_said(const Gated& gated) {
  if (gated.without_figures == 0) return {};
  if (gated.gates.front().suite.empty()) return " No figures were computed.";
  return fmt::format(" No figures were computed for {}.", analysis::number_of(gated.without_figures, "cluster", "clusters"));
}

std::string claim_of_pass(const Gated& gated) {
  const std::string checks = analysis::number_of(gates_with(Verdict::passed, gated).size(), "check", "checks");
  std::vector<std::string> doubts;
  if (gated.may_matter > 0) doubts.push_back(left_out_said(gated));
  const bool denies_harm = gated.policy || gated.confirmed > 0;
  if (denies_harm && !gated.uncertain.empty()) doubts.push_back(uncertain_said(gated));
  if (gated.may_matter == 0 && !doubts.empty() && !gated.unjudged.empty())
    doubts.push_back(analysis::number_of(gated.unjudged.size(), "minor change was", "minor changes were") + " not judged");
  if (!doubts.empty()) return fmt::format("Passed: {}, but {}.", checks, fmt::join(doubts, ", and "));
  const char* claim = gated.policy ? "the installation is no less safe" : "no metric is significantly worse than allowed";
  if (gated.without_figures > 0) claim = "the gate found no harmful change";
  if (gated.confirmed > 0) claim = "apart from what you confirmed, nothing is worse";
  const std::size_t others = gated.unjudged.size();
  if (others == 0) return fmt::format("Passed: {} ({}).", claim, checks);
  if (gated.policy && gated.confirmed == 0)
    claim = gated.without_figures > 0 ? "the gate found no harm to data, quorum or capacity" : "data, quorum and capacity are no less safe";
  return fmt::format("Passed: {} ({}), and {} listed but not judged.", claim, checks,
                     analysis::number_of(others, "other change is", "other changes are"));
}

const char* age_of_alarm(const analysis::Alarm& alarm, const Side& base, const Side& head) {
  if (!base.knows_alarms) return "";
  if (limit_before_fall(alarm, base, head) != nullptr) return "Changed: ";
  return is_known_alarm(alarm, base, head) ? "As before: " : "New: ";
}

std::string passed_sentence(const Gated& gated) {
  std::string sentence = claim_of_pass(gated);
  for (const Gate& gate : gated.gates)
    if (!gate.counts && gate.verdict == Verdict::passed && !gate.summary.empty() && gate.suite.empty())
      sentence += ' ' + analysis::capitalized(analysis::plain(gate.summary)) + '.';
  return sentence;
}

// The cells are short, so that the table fits into 80 columns. Only a check that stops the change has capitals.
std::string result_cell(const Gate& gate) {
  const std::string& remark = gate.row.remark;
  if (gate.verdict == Verdict::failed) return remark.empty() ? "FAILED" : "FAILED, " + remark;
  if (gate.verdict == Verdict::undecided && gate.counts) return "UNDECIDED";
  return !remark.empty() ? remark : gate.verdict == Verdict::passed ? "passed" : "not judged";
}

// Adds the first lines, and says how many are left out.
void add_notes(const char* label, const std::vector<std::string>& lines, std::vector<std::string>& notes) {
  for (std::size_t i = 0; i < std::min(lines.size(), most_listed_changes); ++i) notes.push_back(std::string(label) + ": " + lines[i]);
  if (lines.size() > most_listed_changes)
    notes.push_back(fmt::format("{}: {} more. Use --format json to list them all.", label, lines.size() - most_listed_changes));
}

analysis::Table checks_table(const Gated& gated, const Side& base, const Side& head) {
  analysis::Table table = analysis::answer_table({"Check", "Before", "After", "Result"});
  for (const Gate& gate : gated.gates) table.rows.push_back({analysis::plain(gate.row.label), gate.row.base, gate.row.head, result_cell(gate)});
  table.notes = notes_of(gated);
  table.notes.insert(table.notes.begin(), "Before (BASE): " + base.operand + ". After (HEAD): " + head.operand + '.');
  return table;
}

}  // namespace

const char* verdict_key(Verdict verdict) { return verdict == Verdict::passed ? "passed" : verdict == Verdict::failed ? "failed" : "undecided"; }

std::string verdict_sentence(const Gated& gated) {
  const Verdict verdict = analysis::worst(gated.gates);
  const std::vector<const Gate*> gates = gates_with(verdict, gated);
  if (verdict == Verdict::passed) return passed_sentence(gated) + missing_figures_said(gated);
  const Gate& first = *gates.front();
  const std::string others = gates.size() > 1 ? fmt::format(" {} {}.", analysis::number_of(gates.size() - 1, "other check", "other checks"),
                                                            verdict == Verdict::failed ? "also failed" : "cannot be decided either")
                                              : "";
  return analysis::plain(verdict == Verdict::failed ? "Failed: " + first.summary : "Undecided: it is not known whether " + first.text) + '.' +
         others + missing_figures_said(gated);
}

analysis::Table unjudged_sheet(const Gated& gated) {
  analysis::Table sheet{
      .key = "not_judged", .title = "", .method = "", .columns = {{"change", "", ""}, {"where", "", ""}, {"may_matter", "", ""}}, .rows = {}, .notes = {}};
  for (const Gate& gate : gated.unjudged)
    sheet.rows.push_back({{gate.because}, {place_text(gate.place)}, {sheet.rows.size() < gated.may_matter ? "yes" : "no"}});
  return sheet;
}

std::vector<std::string> notes_of(const Gated& gated) {
  std::vector<std::string> notes, unjudged;
  for (const Gate& gate : gated.gates) {
    if (!gate.row.note.empty()) notes.push_back(gate.row.note);
    if (gate.verdict == Verdict::undecided) notes.push_back(gate.row.label + ": " + gate.because);
  }
  for (std::size_t i = 0; i < gated.may_matter; ++i) unjudged.push_back(gated.unjudged[i].because);
  add_notes("Changed", gated.changed, notes);
  add_notes("Needs manual review", unjudged, notes);
  add_notes("Not judged", gated.unjudged_groups, notes);
  return notes;
}

std::string verdict_count(const Gated& gated) {
  const Verdict verdict = analysis::worst(gated.gates);
  const auto counted = static_cast<std::size_t>(std::count_if(gated.gates.begin(), gated.gates.end(), [](const Gate& gate) { return gate.counts; }));
  return fmt::format("{}: {} of {}{}.{}", analysis::capitalized(verdict_key(verdict)), gates_with(verdict, gated).size(),
                     analysis::number_of(counted, "check", "checks"), gated.may_matter > 0 ? "; " + left_out_said(gated) : "", missing_figures_said(gated));
}

void put_verdict(const Gated& gated, const Side& base, const Side& head, analysis::Book& book) {
  book.verdict = verdict_key(analysis::worst(gated.gates));
  book.answer = book.brief = {};
  book.answer.title = verdict_sentence(gated);
  for (const analysis::Alarm& alarm : head.alarms) book.answer.alarms.push_back(age_of_alarm(alarm, base, head) + alarm.text);
  book.answer.table = checks_table(gated, base, head);
  for (const Gate* gate : gates_with(Verdict::failed, gated)) {
    book.headline.push_back("Failed: " + gate->summary + " (" + gate->because + ')' + (gate->place.line > 0 ? "; see " + place_text(gate->place) : ""));
    for (const std::string& detail : gate->details) book.headline.push_back("  " + detail);
  }
  book.sheets.insert(book.sheets.begin(), {gates_sheet(gated.gates), unjudged_sheet(gated)});
}

analysis::Table gates_sheet(const std::vector<analysis::Gate>& gates) {
  analysis::Table sheet{.key = "gates",
                        .title = "What must not get worse",
                        .method = "",
                        .columns = {{"verdict", "verdict", ""}, {"gate", "gate", ""}, {"because", "because", ""}, {"where", "where", ""}},
                        .rows = {},
                        .shown = 1000,
                        .notes = {}};
  for (const Gate& gate : gates) sheet.rows.push_back({{verdict_key(gate.verdict)}, {gate.text}, {gate.because}, {place_text(gate.place)}});
  return sheet;
}

}  // namespace nines::scenarios
