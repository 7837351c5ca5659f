#include "sim/cli/batch/fleet_changes.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <utility>

#include "scenarios/reader/import/forms.hpp"
#include "scenarios/reader/text/files.hpp"
#include "sim/cli/load.hpp"
#include "sim/cli/options/words.hpp"
#include "sim/run/source/from.hpp"

namespace nines::scenarios {
namespace {

std::string in_other_folder(const std::string& path, const std::string& from, const std::string& to) {
  const auto inside = std::filesystem::absolute(path).lexically_normal().lexically_relative(std::filesystem::absolute(from).lexically_normal());
  return FleetChanges::usual_path(to / inside);
}

bool is_plain_file(const std::filesystem::path& path) {
  std::error_code ignored;
  return std::filesystem::is_regular_file(path, ignored);
}

std::optional<std::string> whole_text(Result<std::string> text) {
  return text && text->size() <= most_import_bytes ? std::optional(std::move(*text)) : std::nullopt;
}

// Files of any size are compared to their end. Links that lead nowhere are equal if they name the same target.
bool are_equal_files(const std::filesystem::path& one, const std::filesystem::path& other) {
  if (!is_plain_file(one) || !is_plain_file(other)) {
    std::error_code first, second;
    const bool is_same_link = std::filesystem::read_symlink(one, first) == std::filesystem::read_symlink(other, second);
    return is_same_link && !first && !second && is_plain_file(one) == is_plain_file(other);
  }
  std::ifstream left(one, std::ios::binary), right(other, std::ios::binary);
  using Bytes = std::istreambuf_iterator<char>;
  return left && right && std::equal(Bytes(left), Bytes(), Bytes(right), Bytes());
}

// All entries but folders and git's own. A link to a folder is followed unless it leads back to one above it.
Result<std::vector<std::filesystem::path>> files_below(const std::filesystem::path& folder, std::set<std::filesystem::path> above = {}) {
  std::vector<std::filesystem::path> files;
  std::error_code error, ignored;
  if (!above.insert(std::filesystem::canonical(folder, ignored)).second) return files;
  for (std::filesystem::directory_iterator at(folder, error), end; !error && at != end; at.increment(error)) {
    if (at->path().filename() == ".git") continue;
    if (!at->is_directory(ignored)) {
      files.push_back(at->path());
      continue;
    }
    auto inside = files_below(at->path(), above);
    if (!inside) return inside;
    files.insert(files.end(), inside->begin(), inside->end());
  }
  if (error) return fail(Place{}, "cannot read " + shown(folder.string()) + ": " + error.message());
  return files;
}

}  // namespace

std::string FleetChanges::usual_path(const std::string& path) {
  std::error_code ignored;
  const std::filesystem::path whole = std::filesystem::absolute(path, ignored).lexically_normal();
  return whole.lexically_proximate(std::filesystem::current_path(ignored)).string();
}

Result<FleetChanges> FleetChanges::of(const Arguments& arguments) {
  FleetChanges changes;
  if (arguments.base.empty()) {
    changes.old_folder_ = arguments.operands.front();
    changes.operands_ = {arguments.operands.back()};
    return changes.compare_folders().map([&] { return std::move(changes); });
  }
  auto git = GitRevision::open(arguments.base, arguments.operands.front());
  if (!git) return fail(std::move(git.error()));
  for (const std::string& operand : arguments.operands) {
    const auto paths = git->changed_paths(operand);
    if (!paths) return fail(paths.error());
    changes.paths_.insert(paths->begin(), paths->end());
    if (std::error_code ignored; std::filesystem::exists(operand, ignored))
      changes.operands_.push_back(operand);
    else if (paths->empty())
      return fail(Place{}, "there is no file " + shown(operand) + " in the working tree or in " + arguments.base);
  }
  changes.git_ = std::move(*git);
  return changes;
}

Result<void> FleetChanges::compare_folders() {
  for (const std::string& folder : {old_folder_, operands_.front()}) {
    const auto files = files_below(folder);
    if (!files) return fail(files.error());
    for (const std::filesystem::path& file : *files) {
      const std::string path = in_other_folder(file, folder, operands_.front());
      if (!are_equal_files(path_in_old_folder(path), path)) paths_.insert(path);
    }
  }
  return {};
}

std::optional<std::string> FleetChanges::earlier_text(const std::string& path) const {
  if (!git_ && !is_plain_file(path_in_old_folder(path))) return std::nullopt;
  return whole_text(read_earlier(path, most_import_bytes));
}

std::optional<std::string> FleetChanges::todays_text(const std::string& path) {
  return is_plain_file(path) ? whole_text(read_text(path, most_import_bytes)) : std::nullopt;
}

std::string FleetChanges::path_in_old_folder(const std::string& path) const { return in_other_folder(path, operands_.front(), old_folder_); }

std::string FleetChanges::todays_path(const std::string& earlier) const {
  return git_ ? usual_path(earlier) : in_other_folder(earlier, old_folder_, operands_.front());
}

Result<std::string> FleetChanges::read_earlier(const std::string& path, std::size_t limit) const {
  if (!git_ && !is_plain_file(path_in_old_folder(path))) return fail(Place{}, "cannot read " + shown(path_in_old_folder(path)));
  if (!git_) return read_text(path_in_old_folder(path), limit);
  auto text = git_->read(path, limit);
  if (!text || !*text) return fail(Place{}, "git cannot find " + shown(path));
  return std::move(**text);
}

bool FleetChanges::existed(const std::string& path) const { return read_earlier(path, most_import_bytes).has_value(); }

bool FleetChanges::is_ignored(const std::string& path) const {
  if (!git_ || paths_.contains(path)) return false;
  const std::filesystem::path file = path;
  const auto [names, is_new] = earlier_names_.try_emplace(file.has_parent_path() ? file.parent_path().string() : ".");
  if (is_new) names->second = git_->list(names->first);
  return std::ranges::count(names->second, file.filename().string()) == 0 && !existed(path);
}

bool FleetChanges::is_hidden(const std::string& path) const {
  const auto is_dotted = [](const std::filesystem::path& part) { return part != "." && part.string().starts_with('.'); };
  const auto shows_it = [&](const std::string& operand) {
    const std::filesystem::path inside = std::filesystem::path(path).lexically_relative(usual_path(operand));
    return !inside.empty() && std::none_of(inside.begin(), inside.end(), is_dotted);
  };
  const std::filesystem::path whole = path;
  const auto hides = [&](const std::filesystem::path& part) { return part != ".." && is_dotted(part); };
  return std::any_of(whole.begin(), whole.end(), hides) && std::ranges::none_of(operands_, shows_it);
}

Source::Loaded FleetChanges::load_earlier(const ClusterFiles& files) const {
  const std::string& path = files.first();
  auto text = read_earlier(path, most_import_bytes);
  if (!text) return tl::unexpected(LoadFailure{LoadFailure::Kind::unreadable, text.error()});
  Inputs inputs{.scenario = {path, std::move(*text)}, .folder = std::filesystem::path(path).parent_path().string()};
  // In a folder, only a scenario joins such files.
  if (form_of(inputs.scenario, embedded_catalogs()) == Form::kafka) return tl::unexpected(LoadFailure{});
  inputs.reader = [this](const std::string& file, std::size_t limit) { return read_earlier(file, limit); };
  const auto list = [this](const std::string& folder) { return git_ ? git_->list(folder) : access_to_disk().list(path_in_old_folder(folder)); };
  return with_basis(std::move(inputs), {}, embedded_catalogs(), list, files.others()).and_then([](Inputs whole) {
    return Source::of(std::move(whole));
  });
}

std::vector<std::string> FleetChanges::earlier_cluster(const ClusterFiles& files) const {
  const auto source = load_earlier(files);
  return source ? files_of(source->inputs()) : std::vector<std::string>();
}

std::optional<Inputs> FleetChanges::earlier_outline(const ClusterFiles& files) const {
  const auto source = load_earlier(files);
  return source ? std::nullopt : outlined_inputs(source.error());
}

std::vector<std::string> files_of(const Inputs& inputs) {
  std::vector<std::string> files{inputs.scenario.name};
  if (inputs.trace) files.push_back(inputs.trace->name);
  for (const SourceFile& catalog : inputs.catalogs) files.push_back(std::filesystem::path(inputs.folder) / catalog.name);
  if (inputs.basis)
    for (const SourceFile& file : inputs.basis->files) files.push_back(file.name);
  for (std::string& file : files) file = FleetChanges::usual_path(file);
  return files;
}

}  // namespace nines::scenarios
