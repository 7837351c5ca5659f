#include "sim/commands/compare/files/settings_gate.hpp"

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <memory>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/report/layout.hpp"
#include "scenarios/reader/import/forms.hpp"
#include "scenarios/reader/schema/basis.hpp"
#include "scenarios/reader/text/release.hpp"
#include "sim/commands/compare/files/file_checks.hpp"
#include "sim/commands/compare/steps.hpp"

namespace nines::scenarios {
namespace {

// Every format shows a remark, and it stops no gate.
analysis::Gate remark_on(const char* label, std::string text, const Place& place) {
  return {.text = std::string(label) + " of " + place.file,
          .because = std::move(text),
          .place = {place.file, std::max(place.line, 1), std::max(place.column, 1)},
          .counts = false,
          .row = {label, "-", "-", "left out"},
          .kind = analysis::Gate::Kind::remark};
}

void add_remarks_on_outline(const Basis& base, const Basis& head, std::vector<analysis::Gate>& gates) {
  const Error& limit = (head.limits.empty() ? base : head).limits.front();
  const char* whose = head.limits.empty() ? "the earlier files" : "these files";
  const std::string where = fmt::format("{}:{}", limit.place.file, std::max(limit.place.line, 1));
  gates.push_back(
      remark_on("Figures",
                fmt::format("nines cannot model {}, so it compared only the settings. See {}: {}.", whose,
                            where, limit.what),
                head.limits.empty() ? Place{head.files.front().name, 1, 1} : limit.place));
  for (const FileSetting& setting : head.settings)
    if (!head.limits.empty() && setting.may_matter && setting.rendering.empty())
      gates.push_back(
          remark_on("Unread input", fmt::format("nines did not compare {}.", setting.name), setting.place));
}

// An outline names only the release of a Kafka that can be upgraded one broker at a time.
Check check_of_outlined_release(const Basis& base, const Basis& head, const GateRules& rules) {
  std::vector<int> before = numbers_of_release(base.release), after = numbers_of_release(head.release);
  const std::string from = fmt::format("{}", fmt::join(before, ".")),
                    to = fmt::format("{}", fmt::join(after, "."));
  before.resize(2);
  after.resize(2);
  const char* text = "the brokers can change to their new release in place";
  const std::string change = fmt::format("from {} to {}", from, to);
  Check check = passed_check(text, change, {"Release", from, to}, Check::Finding::allowed);
  if (after < before || after[0] > before[0]) {
    const char* step = after < before ? "downgrade" : "major upgrade";
    check = failed_check(
        text, fmt::format("a running cluster needs a procedure for this step: {}, {}", step, change),
        "follow Kafka's upgrade notes for both releases", {"Release", from, to});
    ask_for_confirmation(rules, after < before ? "downgrade" : "skipped-release", check);
  }
  check.gate.place = head.release_place;
  return check;
}

bool is_written_scenario(const Inputs& inputs) {
  return std::ranges::count(inputs.basis->files, inputs.scenario.name, &SourceFile::name) == 0;
}

// Compose names the volumes of a project after its folder.
bool has_compose_moved(const Basis& base, const Basis& head) {
  const auto folder_of = [](const Basis& basis) {
    return std::filesystem::path(basis.files.front().name).lexically_normal().parent_path();
  };
  return !base.files.empty() && folder_of(base) != folder_of(head) &&
         form_of(head.files.front(), embedded_catalogs()) == Form::compose;
}

// The changes that the values of the deployment's files do not show.
void add_changes_around_files(const Inputs& base, const Inputs& head, const GateRules& rules,
                              std::vector<FileChange>& changes) {
  const auto add = [&](std::string name, const char* reason) {
    changes.push_back(
        {FileChange::Status::may_matter, reason, std::move(name), "", "changed", {head.scenario.name, 1, 1}});
  };
  const auto own_keys = [](const Inputs& inputs) {
    return SourceFile{inputs.scenario.name, is_written_scenario(inputs) ? inputs.scenario.text : ""};
  };
  if (!stray_changes(own_keys(base), own_keys(head), Caution::all_changes).empty())
    add("the scenario", "changes to its keys cannot be judged without a model of the cluster");
  if (head.basis->limits.empty())
    add("the kind of cluster", "only the new files can be modelled, so check them with 'nines run'");
  if (rules.has_real_paths && has_compose_moved(*base.basis, *head.basis))
    add("the folder", "Compose names the volumes after it");
}

}  // namespace

bool can_do_without_figures(const GateRules& rules) {
  return rules.policy && !rules.named && rules.tolerances.empty() && !rules.counts_all_changes;
}

Gated gate_of_settings(const Inputs& base, const Inputs& head, const GateRules& rules) {
  const Basis &was = *base.basis, &is = *head.basis;
  Checks checks = reference_checks(base, head, rules);
  if (!was.limits.empty() && !is.limits.empty() && !was.release.empty() && !is.release.empty() &&
      was.release != is.release)
    checks.push_back(check_of_outlined_release(was, is, rules));
  std::vector<FileChange> changes = outlined_changes(base, head);
  add_changes_around_files(base, head, rules, changes);
  const auto is_harmful = [](const FileChange& one) { return one.status == FileChange::Status::harmful; };
  if (std::ranges::none_of(changes, is_harmful))
    checks.push_back(passed_check("no setting reduces safety", "no change is known to be harmful",
                                  {"Unsafe changes", "-", "none"}));

  Gated gated;
  gated.policy = rules.policy;
  gated.without_figures = 1;
  for (Check& check : checks) {
    gated.confirmed += check.is_confirmed ? 1 : 0;
    gated.gates.push_back(std::move(check.gate));
  }
  for (FileChange& change : changes)
    if (change.place.file.empty()) change.place = {head.scenario.name, 0, 0};
  gated.sheets = {sheet_of(changes)};
  std::erase_if(changes, [](const FileChange& one) { return one.status < FileChange::Status::minor; });
  add_to_gate(changes, rules, gated);
  add_remarks_on_outline(was, is, gated.gates);
  for (analysis::Gate& gate : gated.gates)  // Readers of JUnit reports rely on a line.
    if (gate.place.line == 0)
      gate.place = {gate.place.file.empty() ? head.scenario.name : gate.place.file, 1, 1};
  return gated;
}

Gated gate_of_new_settings(const Inputs& head, const GateRules& rules) {
  return gate_of_settings({.scenario = {}, .basis = std::make_shared<const Basis>()}, head, rules);
}

}  // namespace nines::scenarios
