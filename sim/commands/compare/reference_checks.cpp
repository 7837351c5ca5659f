// The policy's checks of what the deployment tool reads and nines does not: missing files, patches and templates.
#include <algorithm>
#include <optional>
#include <string>

#include <fmt/format.h>

#include "scenarios/reader/schema/basis.hpp"
#include "sim/commands/compare/steps.hpp"
#include "sim/commands/compare/unread_changes.hpp"

namespace nines::scenarios {
namespace {

constexpr auto is_override = [](const auto& one) { return one.may_matter && !one.rendering.empty(); };

std::optional<UnreadChange> changed_override(const Inputs& base, const Inputs& head) {
  for (const UnreadChange& change : unread_changes(base, head))
    if (is_override(change)) return change;
  return std::nullopt;
}

// An override that stays the same still counts if the scenario changes: it may undo that change, or conflict with it.
std::optional<UnreadChange> override_that_counts(const Side& base, const Side& head) {
  const Basis* basis = imported_basis(head);
  if (basis == nullptr || imported_basis(base) == nullptr || base.scenario == nullptr || head.scenario == nullptr) return std::nullopt;
  if (auto changed = changed_override(base.source->inputs(), head.source->inputs())) return changed;
  const auto same = std::ranges::find_if(basis->settings, is_override);
  if (same == basis->settings.end() || changed_settings(*base.scenario, *head.scenario).empty()) return std::nullopt;
  return UnreadChange{.name = same->name, .text = {}, .place = same->place, .rendering = same->rendering};
}

Check check_of_override(const UnreadChange& step, const GateRules& rules) {
  Check check = passed_check("the change is safe, since an override is not applied", "nines does not apply " + step.name,
                             {"Override", "-", "not applied", "confirmed"}, Check::Finding::incomparable);
  check.gate.place = step.place;
  check.is_confirmed = is_confirmed(rules, "unread-files");
  if (check.is_confirmed) return check;
  check.gate.verdict = analysis::Verdict::undecided;
  check.gate.because +=
      fmt::format(". Render both revisions, and compare these files: {}. If no override affects the cluster, add --confirm unread-files", step.rendering);
  return check;
}

// A basis is null if its side has no files.
Checks checks_of_missing_files(const Basis* base, const Basis* head, const GateRules& rules) {
  const auto lacks = [](const Basis* basis, const Error& file) {
    return basis != nullptr && std::any_of(basis->missing.begin(), basis->missing.end(), [&](const Error& one) { return one.what == file.what; });
  };
  Checks checks;
  for (const bool is_head : {true, false}) {
    const Basis* basis = is_head ? head : base;
    if (basis == nullptr) continue;
    for (const Error& missing : basis->missing) {
      const bool before = lacks(base, missing), after = lacks(head, missing);
      if (!is_head && after) continue;
      Check& check = checks.emplace_back(passed_check("the change is safe, since a file that it refers to cannot be read", missing.what,
                                                      {"Referenced file", before ? "not read" : "-", after ? "not read" : "-", "confirmed"},
                                                      Check::Finding::incomparable));
      if (after) check.gate.place = missing.place;
      check.is_confirmed = is_confirmed(rules, "unread-files");
      if (check.is_confirmed) continue;
      if (before != after) check.finding = Check::Finding::uncertain;
      check.gate.verdict = analysis::Verdict::undecided;
      check.gate.because += ". If it contains no cluster settings, add --confirm unread-files";
    }
  }
  return checks;
}

}  // namespace

Checks reference_checks(const Side& base, const Side& head, const GateRules& rules) {
  Checks checks = checks_of_missing_files(imported_basis(base), imported_basis(head), rules);
  if (const auto step = override_that_counts(base, head)) checks.push_back(check_of_override(*step, rules));
  return checks;
}

Checks reference_checks(const Inputs& base, const Inputs& head, const GateRules& rules) {
  Checks checks = checks_of_missing_files(base.basis.get(), head.basis.get(), rules);
  if (const auto step = changed_override(base, head)) checks.push_back(check_of_override(*step, rules));
  return checks;
}

}  // namespace nines::scenarios
