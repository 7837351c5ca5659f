#include "scenarios/cli/commands/fleet_gate.hpp"

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/cli/batch/batch_files.hpp"
#include "scenarios/cli/commands/compared.hpp"
#include "scenarios/cli/commands/fleet_changes.hpp"
#include "scenarios/cli/commands/fleet_moves.hpp"
#include "scenarios/cli/load.hpp"
#include "scenarios/cli/log.hpp"
#include "scenarios/cli/options/words.hpp"
#include "scenarios/compare/files/file_checks.hpp"
#include "scenarios/compare/files/fleet_answer.hpp"
#include "scenarios/run/source/resources.hpp"

namespace nines::scenarios {
namespace {

bool is_present(const std::string& path) {
  std::error_code ignored;
  return std::filesystem::exists(path, ignored);
}

bool is_present_folder(const std::string& path) {
  std::error_code ignored;
  return std::filesystem::is_directory(path, ignored);
}

std::vector<std::string> contents_of(const Source& source) {
  const Inputs& inputs = source.inputs();
  std::vector<std::string> texts = inputs.basis ? inputs.basis->digests : std::vector<std::string>();
  texts.push_back(inputs.scenario.text);
  if (inputs.trace) texts.push_back(inputs.trace->text);
  for (const SourceFile& catalog : inputs.catalogs) texts.push_back(catalog.text);
  return texts;
}

std::set<std::string> todays_clusters(Arguments arguments, const FleetChanges& changes) {
  arguments.operands = changes.operands();
  const BatchFiles found = find_batch_files(arguments);
  std::set<std::string> paths(found.skipped_clusters.begin(), found.skipped_clusters.end());
  for (const BatchFile& file : found.files)
    if (!is_present_folder(file.path)) paths.insert(file.path);  // A folder may have lost its last cluster.
  return paths;
}

std::set<std::string> without_outputs(const FleetChanges& changes, const Arguments& arguments) {
  std::set<std::string> paths = changes.paths();
  for (const std::string& path : arguments.answer_paths) {
    paths.erase(FleetChanges::usual_path(path));
    if (arguments.base.empty()) paths.erase(changes.todays_path(path));
  }
  return paths;
}

// The gate reads every file of its folders. Empty if the outputs replace none of them but earlier results.
std::string replaced_input(const Arguments& arguments) {
  std::error_code ignored;
  for (const std::string& output : arguments.answer_paths)
    for (const std::string& folder : arguments.operands) {
      const std::string inside = (std::filesystem::weakly_canonical(std::filesystem::absolute(folder), ignored) / "").string();
      const bool is_inside = std::filesystem::weakly_canonical(std::filesystem::absolute(output), ignored).string().starts_with(inside);
      if (is_inside && std::filesystem::is_regular_file(output, ignored) && !is_result_of_gate(output)) return output;
    }
  return {};
}

class FleetGate {
 public:
  FleetGate(const Arguments& arguments, const FleetChanges& changes)
      : arguments_(arguments),
        changes_(changes),
        left_(without_outputs(changes, arguments)),
        moves_(moves_among(left_, changes)),
        answer_(rules_of(arguments), {left_.begin(), left_.end()}) {}

  Exit add_cluster(const std::string& path) {
    const std::string usual = FleetChanges::usual_path(path);
    if (moves_.regrouped.contains(usual)) return Exit::fine;  // See add_other_files().
    Arguments alone = arguments_;
    alone.operands = {path};
    alone.quiet = true;  // The answer names the warnings that are new.
    Compared compared;
    compared.shows_figures = false;
    if (alone.base.empty()) alone.operands.insert(alone.operands.begin(), earlier_side(path, compared));
    left_.erase(usual);
    Exit exit = load_sides(alone, compared);
    if (exit == Exit::fine) exit = add_loaded(path, alone, compared);
    if (exit != Exit::fine) answer_.add_error(path);
    return exit;
  }

  // Accounts for the changed files that belong to none of today's clusters.
  void add_other_files() {
    // A cluster that names one of these files has been compared, and has taken it out of `left_`.
    for (const std::string& path : moves_.regrouped)
      if (left_.erase(path) > 0 && is_present(path)) answer_.add_regrouped(path);
    std::set<std::string> deleted, referred_to;
    for (const std::string& path : left_) {
      const std::vector<std::string> files = changes_.earlier_cluster(path);
      // A scenario may be deleted while the file that it named stays a cluster.
      if (std::ranges::any_of(files, [&](const std::string& file) { return clusters_.contains(file); })) continue;
      for (const std::string& file : files) (file == path ? deleted : referred_to).insert(file);
    }
    for (const auto& [now, earlier] : moves_.renamed)
      if (left_.contains(now) && left_.contains(earlier) && !deleted.contains(earlier) && changes_.earlier_text(earlier) == FleetChanges::todays_text(now))
        referred_to.insert({now, earlier});
    for (const std::string& path : left_) {
      if (referred_to.contains(path) || is_documentation(path)) continue;
      if (deleted.contains(path))
        answer_.add_deleted(path, is_present(path) ? "changed" : "removed");
      else
        add_stray_file(path);
    }
  }

  const FleetAnswer& answer() const { return answer_; }

 private:
  // The operand for the first side if two folders are compared.
  std::string earlier_side(const std::string& path, Compared& compared) {
    const std::string usual = FleetChanges::usual_path(path);
    const auto moved = moves_.renamed.find(usual);
    const std::string earlier = moved == moves_.renamed.end() ? usual : moved->second;
    compared.is_new = !changes_.existed(earlier);
    if (compared.is_new) return path;
    const std::string old_path = changes_.path_in_old_folder(earlier);
    const auto loads = [&](const std::string& file) { return load(file, embedded_catalogs(), arguments_.settings, wanted_by(arguments_)); };
    if (const auto before = loads(old_path); !before && before.error().exit == Exit::scenario_invalid && loads(path)) {
      compared.is_new = true;
      compared.notes.emplace_back(repaired_note);
      return path;
    }
    compared.has_moved = std::filesystem::path(earlier).parent_path() != std::filesystem::path(usual).parent_path();
    return old_path;
  }

  void add_stray_file(const std::string& path) {
    const bool existed = changes_.existed(path), exists = is_present(path);
    const char* action = !exists && existed ? "removed" : existed ? "changed" : "added";
    const std::optional<std::string> before = changes_.earlier_text(path), after = FleetChanges::todays_text(path);
    if (before.has_value() != existed || after.has_value() != exists || (!before && !after))
      return answer_.add_stray_file(path, action, FileChange::Status::may_matter, "it cannot be read, or it is larger than 16 MiB");
    const std::vector<FileChange> all = stray_changes({path, before.value_or("")}, {path, after.value_or("")}, caution_of(rules_of(arguments_)));
    const auto is_minor = [](const FileChange& one) { return one.status <= FileChange::Status::minor; };
    if (all.empty() && before.value_or("").empty() && after.value_or("").empty()) return;
    if (!all.empty() && std::ranges::all_of(all, is_minor) && !arguments_.gates.counts_all_changes)
      return answer_.add_stray_file(path, action, FileChange::Status::minor, std::ranges::max(all, {}, &FileChange::status).reason);
    answer_.add_stray_file(path, action, FileChange::Status::may_matter, "to have it compared, name it under 'from:' in the scenario of its cluster");
  }

  Exit add_loaded(const std::string& path, const Arguments& alone, Compared& compared) {
    if (!compared.all.front().source || !compared.all.back().source) return Exit::usage;
    const Source &base = *compared.all.front().source, &head = *compared.all.back().source;
    std::vector<std::string> earlier = files_of(base);
    for (std::string& file : earlier) file = changes_.todays_path(file);
    const std::vector<std::string> today = files_of(head);
    for (const std::string& file : earlier) left_.erase(file);
    for (const std::string& file : today) left_.erase(file);
    clusters_.insert(today.front());
    if (compared.is_new && compared.notes.empty() && alone.base.empty())
      std::ranges::copy_if(today, std::back_inserter(compared.adopted), [&](const std::string& file) { return changes_.existed(file); });
    if (!compared.is_new && earlier == today && contents_of(base) == contents_of(head)) {
      answer_.add_unchanged(path);
      return Exit::fine;
    }
    const Exit exit = compare_sides(alone, compared);
    const bool is_repaired = std::ranges::count(compared.notes, repaired_note) > 0;
    if (exit == Exit::fine) answer_.add(path, compared.is_new && !is_repaired ? "added" : "changed", compared.gated, compared.book);
    return exit;
  }

  const Arguments& arguments_;
  const FleetChanges& changes_;
  std::set<std::string> left_;  // The changed files that nothing has accounted for yet.
  FleetMoves moves_;
  FleetAnswer answer_;
  std::set<std::string> clusters_;
};

}  // namespace

bool is_fleet(const Arguments& arguments) {
  if (!arguments.gate) return false;
  if (arguments.base.empty()) return std::ranges::all_of(arguments.operands, is_present_folder);
  const std::string& first = arguments.operands.front();
  const bool is_deleted = !is_present(first) && first != "-" && !library_file(first);
  return arguments.operands.size() > 1 || is_present_folder(first) || is_deleted;
}

Exit gate_fleet(const Arguments& arguments) {
  if (writes(arguments, Format::html) || writes(arguments, Format::csv) || arguments.format == Format::csv) {
    log_error("a page or CSV compares one cluster; for several, use text, Markdown, JSON, JUnit or --format github");
    return Exit::usage;
  }
  if (const std::string input = replaced_input(arguments); !input.empty()) {
    log_error("--out would replace " + shown(input) + ", which this command reads: name another file");
    return Exit::usage;
  }
  const auto changes = AnswerWriter::probe(arguments).and_then([&](const AnswerWriter&) { return FleetChanges::of(arguments); });
  if (!changes) {
    log_errors(changes.error());
    return Exit::input_or_output;
  }
  FleetGate fleet(arguments, *changes);
  Exit error = Exit::fine;
  for (const std::string& path : todays_clusters(arguments, *changes)) {
    const Exit exit = fleet.add_cluster(path);
    if (exit == Exit::interrupted) return exit;
    if (error == Exit::fine) error = exit;
  }
  fleet.add_other_files();
  if (fleet.answer().is_empty()) {
    log_error("no cluster was found: give a folder with scenarios, or with files that 'nines import' reads");
    return Exit::input_or_output;
  }
  Compared whole;
  whole.gated = fleet.answer().gated();
  whole.book = fleet.answer().book();
  AnswerWriter out(arguments);
  const Exit exit = deliver(arguments, whole, out);
  return error == Exit::fine ? exit : error;
}

}  // namespace nines::scenarios
