#include "sim/cli/private_folders.hpp"

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <map>
#include <system_error>
#include <vector>

#include <boost/algorithm/string/replace.hpp>
#include <nlohmann/json.hpp>

#include "analysis/export/run_reading.hpp"
#include "scenarios/reader/schema/catalog_paths.hpp"
#include "sim/cli/load.hpp"
#include "sim/cli/recall.hpp"

namespace nines::scenarios {
namespace {

using Path = std::filesystem::path;

void add_typed_paths(const Arguments& arguments, std::set<std::string>& paths) {
  paths.insert(arguments.operands.begin(), arguments.operands.end());
  paths.insert(arguments.answer_paths.begin(), arguments.answer_paths.end());
  paths.insert(arguments.needs.business.bpmn.begin(), arguments.needs.business.bpmn.end());
  for (const Setting& setting : arguments.settings)
    if (is_catalog_path(setting.value)) paths.insert(setting.value);
  paths.insert({arguments.from, arguments.write, arguments.helm, arguments.space, arguments.observed.drill});
}

void add_recorded_paths(const std::string& result, std::set<std::string>& paths) {
  if (!can_be_read_again(result) || !analysis::is_hdf5(result)) return;
  const auto stored = analysis::read_stored_inputs(result);
  if (!stored) return;
  const analysis::Provenance& from = stored->provenance;
  if (const auto recorded = recorded_arguments(from.command)) add_typed_paths(*recorded, paths);
  for (const auto& attachment : from.attachments) paths.insert(attachment.name);
  if (const SharedBasis basis = attached_basis(from.attachments).value_or(nullptr))
    for (const SourceFile& file : basis->files) paths.insert(file.name);
}

bool leads_upwards(const Path& path) { return path.is_absolute() || (!path.empty() && *path.begin() == ".."); }

// As analysis::page() writes a text of its data.
std::string as_page_text(const std::string& text) {
  const std::string json = nlohmann::json(text).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
  return boost::algorithm::replace_all_copy(json.substr(1, json.size() - 2), "<", "\\u003c");
}

// A path that begins outside the project.
struct PrivatePath {
  std::string folder;  // As it is written, with a slash at its end.
  Path place;          // The absolute path of the file.
};

// A file inside a named folder is left out, because shortening that folder's path shortens its own too.
std::vector<PrivatePath> private_paths(const std::set<std::string>& paths, const Path& project) {
  std::set<std::string> spellings;
  for (const std::string& path : paths)
    for (std::string spelling : {path, Path(path).lexically_normal().string()}) {
      spelling.resize(spelling.find_last_not_of("/.") + 1);
      spellings.insert(std::move(spelling));
    }
  std::vector<PrivatePath> all;
  for (const std::string& path : spellings) {
    const std::string folder = path.substr(0, path.rfind('/') + 1);
    bool is_private = leads_upwards(Path(path).lexically_normal()) && folder.find_first_not_of("./") != std::string::npos;
    for (std::size_t end = path.find('/', 1); is_private && end != std::string::npos; end = path.find('/', end + 1))
      is_private = !spellings.contains(path.substr(0, end));
    std::error_code ignored;
    if (is_private) all.push_back({folder, std::filesystem::weakly_canonical(project / folder, ignored) / Path(path).filename()});
  }
  return all;
}

// The last folders of `place`, as far as it takes to tell it from `other`. Empty if the files differ in name.
std::string distinct_folders(const Path& place, const Path& other) {
  if (place == other) return {};
  std::string folders;
  for (Path mine = place, theirs = other; mine.has_relative_path() && mine.filename() == theirs.filename();) {
    mine = mine.parent_path();
    theirs = theirs.parent_path();
    if (mine.has_filename()) folders.insert(0, mine.filename().string() + '/');
  }
  return folders;
}

// What replaces each folder in the page.
std::map<std::string, std::string> shown_folders(const std::set<std::string>& paths) {
  std::error_code ignored;
  const Path project = std::filesystem::current_path(ignored);
  std::vector<PrivatePath> all = private_paths(paths, project);
  // In this order, the most similar path is a neighbour.
  const auto backwards = [](const PrivatePath& path) { return std::string(path.place.native().rbegin(), path.place.native().rend()); };
  std::ranges::sort(all, {}, backwards);
  std::map<std::string, std::string> shown;
  for (std::size_t i = 0; i < all.size(); ++i) {
    std::string& name = shown[all[i].folder];
    if (const Path inside = all[i].place.lexically_relative(project); !leads_upwards(inside)) {
      name = Path(inside).remove_filename().string();
      continue;
    }
    for (const std::size_t neighbour : {i - 1, i + 1})
      if (neighbour < all.size())
        name = std::max(name, distinct_folders(all[i].place, all[neighbour].place), [](const auto& a, const auto& b) { return a.size() < b.size(); });
  }
  return shown;
}

}  // namespace

std::set<std::string> named_paths(const Arguments& arguments) {
  std::set<std::string> paths = *arguments.read_paths;
  add_typed_paths(arguments, paths);
  for (const std::string& operand : arguments.operands) add_recorded_paths(operand, paths);
  add_recorded_paths(arguments.from, paths);
  return paths;
}

std::string without_private_folders(const std::string& page, const std::set<std::string>& paths) {
  std::map<std::string, std::string, std::less<>> replacements;
  std::set<std::size_t, std::greater<>> lengths;
  for (const auto& [folder, shown] : shown_folders(paths))
    for (const char* apostrophe : {"'", "'\\''"}) {  // A command quotes its paths for the shell.
      const auto written = [&](const std::string& text) { return as_page_text(boost::algorithm::replace_all_copy(text, "'", apostrophe)); };
      lengths.insert(replacements.emplace(written(folder), written(shown)).first->first.size());
    }
  std::string out;
  std::size_t done = 0;
  for (std::size_t at = page.find_first_of("./"); at != std::string::npos; at = page.find_first_of("./", std::max(at + 1, done))) {
    if (at > 0 && std::isalnum(static_cast<unsigned char>(page[at - 1])) != 0) continue;  // It is inside another path, or a URL.
    for (const std::size_t length : lengths) {
      const auto found = replacements.find(std::string_view(page).substr(at, length));
      if (found == replacements.end()) continue;
      out.append(page, done, at - done).append(found->second);
      done = at + found->first.size();
      break;
    }
  }
  return out.append(page, done);
}

}  // namespace nines::scenarios
