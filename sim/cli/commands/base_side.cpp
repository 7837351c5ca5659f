#include "sim/cli/commands/base_side.hpp"

#include <algorithm>
#include <filesystem>
#include <memory>
#include <utility>

#include <fmt/format.h>

#include "scenarios/reader/schema/documents/from_document.hpp"
#include "scenarios/reader/text/files.hpp"
#include "sim/cli/batch/git_revision.hpp"
#include "sim/run/source/from.hpp"

namespace nines::scenarios {
namespace {

enum class IfMissing : std::uint8_t { refuse, take_todays };

// Reads the files of the first side, and remembers what the answer must say about them.
class EarlierFiles {
 public:
  EarlierFiles(GitRevision git, std::string revision) : git_(std::move(git)), revision_(std::move(revision)) {}

  // The file under its name at the revision, or nothing if it is new. Git never has an ignored file, so that one must not pass as new.
  Result<std::optional<SourceFile>> find(const std::string& path) {
    std::string name = path;
    auto text = git_.read(name, most_import_bytes);
    if (text && !*text) {
      if (git_.is_ignored(path)) return fail(Place{}, lacks(path));
      const auto earlier = git_.earlier_path(path);
      if (!earlier) return std::nullopt;
      note(fmt::format("{} was called {} in {}.", path, *earlier, revision_));
      text = git_.read(name = *earlier, most_import_bytes);
    }
    if (!text) return fail(std::move(text.error()));
    return *text ? std::optional(SourceFile{name, std::move(**text)}) : std::nullopt;
  }

  Result<std::string> read(const std::string& path, std::size_t limit, IfMissing if_missing) {
    if (!git_.is_inside(path)) {
      note(path + " is outside the repository, so both sides use it as it is now.");
      return read_text(path, limit);
    }
    if (std::filesystem::path(path).filename() == ".env" && git_.is_ignored(path)) {  // Compose reads it without being told.
      auto local = read_text(path, limit);
      if (local) note(path + " is ignored by git, so both sides use it as it is now.");
      return local;
    }
    auto text = git_.read(path, limit);
    if (!text) return fail(std::move(text.error()));
    if (*text) return std::move(**text);
    return if_missing == IfMissing::take_todays ? read_text(path, limit) : fail(Place{}, lacks(path));
  }

  bool is_inside(const std::string& path) const { return git_.is_inside(path); }
  std::vector<std::string> list(const std::string& folder) const {
    return git_.is_inside(folder) ? git_.list(folder) : access_to_disk().list(folder);
  }
  void note(std::string sentence) {
    if (std::find(notes_.begin(), notes_.end(), sentence) == notes_.end()) notes_.push_back(std::move(sentence));
  }
  const std::vector<std::string>& notes() const { return notes_; }

 private:
  std::string lacks(const std::string& path) const {
    return fmt::format("git cannot find {} in {}. If that file is generated, generate it for both revisions and give two scenarios instead of --base",
                       path, revision_);
  }

  GitRevision git_;
  std::string revision_;
  std::vector<std::string> notes_;
};

tl::unexpected<Refusal> refused_by_git(const Errors& errors) {
  return tl::unexpected(Refusal{Exit::input_or_output, render({{Place{"nines", 0, 0}, errors.front().what}}, std::string_view())});
}

// For a scenario that is new: the setting that limits its `from` to the files that the revision has. Nothing if it has none of them.
Result<std::optional<Setting>> earlier_from(const Inputs& inputs, const std::vector<Setting>& settings, EarlierFiles& files) {
  const auto from = read_from_document(inputs.scenario, settings);
  if (!from || !*from) return std::nullopt;
  Node names{.kind = Node::Kind::list, .place = {}, .entries = {}};
  for (const Written<std::string>& named : (*from)->files) {
    const std::string path = catalog_location({"from", *named, named.place}, inputs);
    const auto found = files.is_inside(path) ? files.find(path) : std::optional(SourceFile{path, {}});
    if (!found) return fail(found.error());
    if (*found) names.items.push_back({.kind = Node::Kind::scalar, .quoted = true, .place = {}, .text = (*found)->name, .entries = {}});
  }
  if (names.items.empty()) return std::nullopt;
  return Setting{"from", names.written(), Place{"--base", 1, 1}};  // A place without a folder makes the paths relative to the current one.
}

std::vector<std::string> adopted_files(const Inputs& head, EarlierFiles& files) {
  std::vector<std::string> names;
  if (const SharedBasis& basis = head.basis)
    for (const SourceFile& file : basis->files)
      if (files.is_inside(file.name) && files.find(file.name).value_or(std::nullopt)) names.push_back(file.name);
  return names;
}

tl::expected<Source, Refusal> source_at(const std::string& revision, Inputs inputs, const std::vector<Setting>& settings, const EarlierFiles& files,
                                        std::span<const std::string> others) {
  const auto list = [&](const std::string& folder) { return files.list(folder); };
  auto source = with_basis(std::move(inputs), settings, embedded_catalogs(), list, others).and_then([&](Inputs whole) {
    return Source::of(std::move(whole), settings);
  });
  if (source) return std::move(*source);
  const LoadFailure& failure = source.error();
  Errors errors = failure.errors;
  for (Error& error : errors)
    if (error.place.file.empty()) error.place.file = "nines";
  errors.push_back({Place{"nines", 0, 0}, fmt::format("these errors are in the files of {}, not in the working tree", revision)});
  return tl::unexpected(Refusal{
      failure.kind == LoadFailure::Kind::unreadable ? Exit::input_or_output : Exit::scenario_invalid, render(errors, failure.texts), {}, outlined_inputs(failure)});
}

}  // namespace

tl::expected<BaseSide, Refusal> load_base_side(const Arguments& arguments, const Inputs& head, const ClusterFiles& before) {
  const std::string &operand = arguments.operands.front(), &revision = arguments.base;
  auto git = GitRevision::open(revision, operand);
  if (!git) return refused_by_git(git.error());
  const auto files = std::make_shared<EarlierFiles>(std::move(*git), revision);
  auto earlier = files->find(before.first());
  if (!earlier) return refused_by_git(earlier.error());
  const std::string name = revision + ':' + operand;
  std::vector<Setting> settings = arguments.settings;
  if (!*earlier) {
    auto from = earlier_from(head, settings, *files);
    if (!from) return refused_by_git(from.error());
    if (!*from)
      return BaseSide{
          std::nullopt, name, {fmt::format("{} is new, so there is nothing in {} to compare it with.", operand, revision)}, true, adopted_files(head, *files)};
    files->note(fmt::format("{} is new, so the baseline is this scenario with the files from {}.", operand, revision));
    settings.push_back(std::move(**from));
  }
  Inputs inputs{.scenario = earlier->value_or(head.scenario), .means_data = head.means_data};
  inputs.folder = std::filesystem::path(inputs.scenario.name).parent_path().string();
  for (const SourceFile& catalog : head.catalogs)  // A catalogue of the command line applies to both sides.
    if (is_named_anew(catalog.name, settings)) inputs.catalogs.push_back(catalog);
  // A new scenario takes today's catalogues and traces. A file of the deployment that the revision lacks stays absent.
  inputs.reader = [files, is_new = !*earlier, basis = head.basis](const std::string& path, std::size_t limit) {
    const auto is_it = [&](const SourceFile& file) { return file.name == path; };
    const bool is_of_deployment = basis && std::any_of(basis->files.begin(), basis->files.end(), is_it);
    return files->read(path, limit, is_new && !is_of_deployment ? IfMissing::take_todays : IfMissing::refuse);
  };
  auto source = source_at(revision, std::move(inputs), settings, *files, before.others());
  if (!source) return tl::unexpected(std::move(source.error()));
  return BaseSide{std::move(*source), name, files->notes()};
}

}  // namespace nines::scenarios
