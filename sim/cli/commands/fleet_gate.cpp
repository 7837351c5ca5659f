#include "sim/cli/commands/fleet_gate.hpp"

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/reader/schema/resources.hpp"
#include "sim/cli/batch/batch_files.hpp"
#include "sim/cli/batch/fleet_changes.hpp"
#include "sim/cli/batch/fleet_moves.hpp"
#include "sim/cli/batch/fleet_outlines.hpp"
#include "sim/cli/batch/fleet_pairs.hpp"
#include "sim/cli/commands/compared.hpp"
#include "sim/cli/load.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/options/words.hpp"
#include "sim/cli/own_output.hpp"
#include "sim/commands/compare/files/file_checks.hpp"
#include "sim/commands/compare/files/fleet_answer.hpp"
#include "sim/commands/compare/files/settings_gate.hpp"
#include "sim/commands/compare/gate_answer.hpp"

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

std::vector<std::string> contents_of(const Inputs& inputs) {
  std::vector<std::string> texts = inputs.basis ? inputs.basis->digests : std::vector<std::string>();
  texts.push_back(inputs.scenario.text);
  if (inputs.trace) texts.push_back(inputs.trace->text);
  for (const SourceFile& catalog : inputs.catalogs) texts.push_back(catalog.text);
  return texts;
}

template <class Change>
ClusterFiles with_paths(ClusterFiles files, const Change& change) {
  for (std::string& path : files.paths) path = change(path);
  return files;
}

// They are sorted by their first files. A file that git ignores has no earlier version, and is no change.
std::vector<ClusterFiles> todays_clusters(const BatchFiles& found, const FleetChanges& changes) {
  std::vector<ClusterFiles> all = found.skipped_clusters;
  for (const BatchFile& file : found.files)
    if (!is_present_folder(file.path)) all.push_back(file.cluster);  // A folder may have lost its last cluster.
  for (ClusterFiles& files : all) {
    const auto is_ignored = [&](const std::string& path) { return changes.is_ignored(FleetChanges::usual_path(path)); };
    const auto further = files.paths.begin() + static_cast<std::ptrdiff_t>(files.server_files);
    files.paths.erase(std::remove_if(further, files.paths.end(), is_ignored), files.paths.end());
  }
  std::ranges::sort(all, {}, &ClusterFiles::first);
  return all;
}

std::vector<ClusterFiles> clusters_before(const BatchFiles& found, const FleetChanges& changes, const std::set<std::string>& changed) {
  std::set<std::string> loose, named;
  for (const std::string& path : found.manifests) loose.insert(FleetChanges::usual_path(path));
  for (const std::string& path : found.named) named.insert(FleetChanges::usual_path(path));
  std::erase_if(loose, [&](const std::string& path) { return changes.is_ignored(path); });
  return earlier_clusters(changes, changed, loose, named);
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
      if (is_inside && std::filesystem::is_regular_file(output, ignored) && !is_own_output(output)) return output;
    }
  return {};
}

class FleetGate {
 public:
  FleetGate(const Arguments& arguments, const FleetChanges& changes, const BatchFiles& found)
      : arguments_(arguments),
        changes_(changes),
        left_(without_outputs(changes, arguments)),
        moves_(moves_among(left_, changes)),
        answer_(rules_of(arguments), {left_.begin(), left_.end()}),
        today_(todays_clusters(found, changes)),
        earlier_(clusters_before(found, changes, left_)) {}

  // Returns the first error.
  Exit add_clusters() {
    std::vector<ClusterFiles> usual = today_;
    for (ClusterFiles& files : usual) files = with_paths(std::move(files), FleetChanges::usual_path);
    const auto pairs = pair_clusters(earlier_, usual, moves_.renamed);
    Exit error = Exit::fine;
    for (std::size_t i = 0; i < today_.size(); ++i) {
      const std::optional<std::size_t> pair = pairs[i];
      const ClusterFiles before = pair ? earlier_[*pair] : ClusterFiles{{earlier_path(usual[i].first())}};
      if (pair) accounted_.insert(before.first());
      if (is_only_regrouped(before) && is_only_regrouped(usual[i]) && moves_.regrouped.contains(usual[i].first())) continue;
      const Exit exit = add_cluster(before, today_[i]);
      if (exit == Exit::interrupted) return exit;
      if (error == Exit::fine) error = exit;
    }
    return error;
  }

  // Compares the settings of the clusters that the model cannot express, and that no scenario names.
  void add_outlined_clusters(const BatchFiles& found) {
    std::set<std::string> taken = compared_;
    for (const std::string& path : paths_of(today_)) taken.insert(FleetChanges::usual_path(path));
    for (const auto& [before, now] : outlined_clusters(found, changes_, std::move(taken))) {
      const std::string& path = now.scenario.name;
      for (const Inputs* side : {&before, &now})
        for (const std::string& file : files_of(*side)) left_.erase(file);
      if (contents_of(before) == contents_of(now)) {
        answer_.add_unchanged(path);
        continue;
      }
      const Gated gated = gate_of_settings(before, now, rules_of(arguments_));
      analysis::Book book;
      book.answer.title = verdict_sentence(gated);
      answer_.add(path, "changed", gated, book);
    }
  }

  // Accounts for the changed files that belong to none of today's clusters.
  void add_other_files() {
    // A cluster that names one of these files has been compared, and has taken it out of `left_`.
    for (const std::string& path : moves_.regrouped)
      if (left_.erase(path) > 0 && is_present(path)) answer_.add_regrouped(path);
    std::set<std::string> deleted, referred_to;
    const auto add_if_deleted = [&](const ClusterFiles& cluster) {
      const std::vector<std::string> files = changes_.earlier_cluster(cluster);
      // A scenario may be deleted while the file that it named stays a cluster.
      if (std::ranges::any_of(files, [&](const std::string& file) { return clusters_.contains(file); })) return;
      for (const std::string& file : files) (file == cluster.first() ? deleted : referred_to).insert(file);
    };
    std::set<std::string> single = left_;
    for (const ClusterFiles& cluster : earlier_) {
      for (const std::string& path : cluster.paths) single.erase(path);
      if (!accounted_.contains(cluster.first()) && !is_only_regrouped(cluster)) add_if_deleted(cluster);
    }
    for (const std::string& path : single) add_if_deleted({{path}});
    left_.insert(deleted.begin(), deleted.end());  // The first file of a cluster may be unchanged.
    left_.merge(files_of_unknown_owner());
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
  std::string earlier_path(const std::string& path) const {
    const auto moved = moves_.renamed.find(path);
    return moved == moves_.renamed.end() ? path : moved->second;
  }

  // Whether its files have at most exchanged resources with their neighbours.
  bool is_only_regrouped(const ClusterFiles& files) const {
    return std::ranges::all_of(files.paths,
                               [&](const std::string& path) { return moves_.regrouped.contains(path) || !changes_.paths().contains(path); });
  }

  // These changed manifests were judged with their neighbours. They may instead belong to another cluster
  // of their directory, such as one of Helm values, which does not read them.
  std::set<std::string> files_of_unknown_owner() const {
    std::set<std::string> paths;
    for (const std::vector<ClusterFiles>* side : {&earlier_, &today_})
      for (const ClusterFiles& cluster : *side)
        for (const std::string& unassigned : cluster.unassigned) {
          const std::string path = FleetChanges::usual_path(unassigned);
          const bool is_changed = changes_.paths().contains(path) && !moves_.regrouped.contains(path);
          if (is_changed && mixed_directories_.contains(std::filesystem::path(path).parent_path())) paths.insert(path);
        }
    return paths;
  }

  Exit add_cluster(const ClusterFiles& before, const ClusterFiles& now) {
    const std::string& path = now.first();
    Arguments alone = arguments_;
    alone.operands = {path};
    alone.quiet = true;  // The answer names the warnings that are new.
    Compared compared;
    compared.shows_figures = false;
    const ClusterFiles usual = with_paths(now, FleetChanges::usual_path);
    // Git finds the earlier name of a single file itself.
    const bool is_same_file = before.others().empty() && before.first() == earlier_path(usual.first());
    compared.files = {alone.base.empty() ? earlier_side(before, now, compared) : is_same_file ? ClusterFiles{{path}} : before, now};
    if (alone.base.empty()) alone.operands.insert(alone.operands.begin(), compared.files.front().first());
    for (const std::string& file : usual.paths) left_.erase(file);
    accounted_.insert(usual.with_servers().begin(), usual.with_servers().end());
    Exit exit = load_sides(alone, compared);
    if (exit == Exit::fine) exit = add_loaded(usual, alone, compared);
    if (exit != Exit::fine) answer_.add_error(path);
    return exit;
  }

  // The files of the first side if two folders are compared.
  ClusterFiles earlier_side(const ClusterFiles& before, const ClusterFiles& now, Compared& compared) {
    compared.is_new = !changes_.existed(before.first());
    if (compared.is_new) return now;
    ClusterFiles old = with_paths(before, [&](const std::string& path) { return changes_.path_in_old_folder(path); });
    const auto loads = [&](const ClusterFiles& files) {
      return load(files.first(), embedded_catalogs(), arguments_.settings, wanted_by(arguments_), {}, {}, files.others());
    };
    const auto loaded = loads(old);
    const bool is_outlined = !loaded && loaded.error().outlined && compares_outlines(arguments_);
    if (!loaded && !is_outlined && loaded.error().exit == Exit::scenario_invalid && loads(now)) {
      compared.is_new = true;
      compared.notes.emplace_back(repaired_note);
      return now;
    }
    compared.has_moved = std::filesystem::path(before.first()).parent_path() != std::filesystem::path(FleetChanges::usual_path(now.first())).parent_path();
    return old;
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
    answer_.add_stray_file(path, action, FileChange::Status::may_matter, "to compare it, list it under 'from:' in the scenario of its cluster");
  }

  Exit add_loaded(const ClusterFiles& now, const Arguments& alone, Compared& compared) {
    const std::string& path = alone.operands.back();
    if (!std::ranges::all_of(compared.all, [](const Contender& one) { return one.source || one.outlined; })) return Exit::usage;
    const Inputs &base = compared.all.front().inputs(), &head = compared.all.back().inputs();
    std::vector<std::string> earlier = files_of(base);
    for (std::string& file : earlier) file = changes_.todays_path(file);
    const std::vector<std::string> today = files_of(head);
    for (const std::string& file : earlier) left_.erase(file);
    for (const std::string& file : today) left_.erase(file);
    compared_.insert(today.begin(), today.end());
    if (now.servers.empty())
      for (const std::string& file : today) mixed_directories_.insert(std::filesystem::path(file).parent_path());
    if (!compared.is_new) accounted_.insert(earlier.begin(), earlier.end());
    clusters_.insert(now.with_servers().begin(), now.with_servers().end());
    if (compared.is_new && compared.notes.empty() && alone.base.empty())
      std::ranges::copy_if(today, std::back_inserter(compared.adopted), [&](const std::string& file) { return changes_.existed(file); });
    // A new cluster does not name the manifests that lie next to it.
    std::erase_if(compared.adopted, [&](const std::string& file) {
      return std::ranges::count(std::span(now.paths).subspan(now.server_files), FleetChanges::usual_path(file)) > 0;
    });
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
  std::vector<ClusterFiles> today_;                    // Their paths are spelled like the operands.
  std::vector<ClusterFiles> earlier_;                  // Only those of manifests that no file names.
  std::set<std::string> clusters_;                     // The files that declare today's clusters.
  std::set<std::string> compared_;                     // All files of today's clusters.
  std::set<std::string> accounted_;                    // An earlier cluster whose first file is among these is not deleted.
  std::set<std::filesystem::path> mixed_directories_;  // They have files of a cluster that is not made of loose manifests.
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
    log_error("HTML and CSV can compare only one cluster. For several clusters, use text, Markdown, JSON, JUnit or --format github");
    return Exit::usage;
  }
  if (const std::string input = replaced_input(arguments); !input.empty()) {
    log_error("--out would overwrite " + shown(input) + ", which this command reads. Choose another file");
    return Exit::usage;
  }
  const auto changes = AnswerWriter::probe(arguments).and_then([&](const AnswerWriter&) { return FleetChanges::of(arguments); });
  if (!changes) {
    log_errors(changes.error());
    return Exit::input_or_output;
  }
  Arguments search = arguments;
  search.operands = changes->operands();
  const BatchFiles found = find_batch_files(search);
  FleetGate fleet(arguments, *changes, found);
  const Exit error = fleet.add_clusters();
  if (error == Exit::interrupted) return error;
  if (compares_outlines(arguments)) fleet.add_outlined_clusters(found);
  fleet.add_other_files();
  if (fleet.answer().is_empty()) {
    log_error("no cluster was found. Give a folder with scenarios, or with files that 'nines import' can read");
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
