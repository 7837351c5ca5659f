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
#include "scenarios/cli/log.hpp"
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

class FleetGate {
 public:
  FleetGate(const Arguments& arguments, const FleetChanges& changes)
      : arguments_(arguments), changes_(changes), answer_(rules_of(arguments)), left_(changes.paths()) {
    for (const std::string& path : arguments.answer_paths) left_.erase(FleetChanges::usual_path(path));
  }

  Exit add_cluster(const std::string& path) {
    Arguments alone = arguments_;
    alone.operands = {path};
    alone.quiet = true;  // The answer names the warnings that are new.
    Compared compared;
    if (alone.base.empty()) {
      compared.is_new = !changes_.existed(path);
      alone.operands = {compared.is_new ? path : changes_.path_in_old_folder(path), path};
    }
    left_.erase(FleetChanges::usual_path(path));
    Exit exit = load_sides(alone, compared);
    if (exit == Exit::fine) exit = add_loaded(path, alone, compared);
    if (exit != Exit::fine) answer_.add_error(path);
    return exit;
  }

  // Accounts for the changed files that belong to none of today's clusters.
  void add_other_files() {
    std::set<std::string> deleted, referred_to;
    for (const std::string& path : left_) {
      const std::vector<std::string> files = changes_.earlier_cluster(path);
      // A scenario may be deleted while the file that it named stays a cluster.
      if (std::ranges::any_of(files, [&](const std::string& file) { return clusters_.contains(file); })) continue;
      for (const std::string& file : files) (file == path ? deleted : referred_to).insert(file);
    }
    for (const std::string& path : left_) {
      if (referred_to.contains(path) || path.ends_with(".md")) continue;
      if (deleted.contains(path))
        answer_.add_deleted(path, is_present(path) ? "changed" : "removed");
      else
        answer_.add_stray_file(path, !is_present(path) ? "removed" : changes_.existed(path) ? "changed" : "added");
    }
  }

  const FleetAnswer& answer() const { return answer_; }

 private:
  Exit add_loaded(const std::string& path, const Arguments& alone, Compared& compared) {
    if (!compared.all.front().source || !compared.all.back().source) return Exit::usage;
    const Source &base = *compared.all.front().source, &head = *compared.all.back().source;
    std::vector<std::string> earlier = files_of(base);
    for (std::string& file : earlier) file = changes_.todays_path(file);
    const std::vector<std::string> today = files_of(head);
    for (const std::string& file : earlier) left_.erase(file);
    for (const std::string& file : today) left_.erase(file);
    clusters_.insert(today.front());
    if (compared.is_new && alone.base.empty())
      std::ranges::copy_if(today, std::back_inserter(compared.adopted), [&](const std::string& file) { return changes_.existed(file); });
    if (!compared.is_new && earlier == today && contents_of(base) == contents_of(head)) {
      answer_.add_unchanged(path);
      return Exit::fine;
    }
    const Exit exit = compare_sides(alone, compared);
    if (exit == Exit::fine) answer_.add(path, compared.is_new ? "added" : "changed", compared.gated, compared.book);
    return exit;
  }

  const Arguments& arguments_;
  const FleetChanges& changes_;
  FleetAnswer answer_;
  std::set<std::string> clusters_;
  std::set<std::string> left_;  // The changed files that nothing has accounted for yet.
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
  if (fleet.answer().clusters() == 0) {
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
