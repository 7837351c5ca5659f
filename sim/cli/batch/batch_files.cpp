#include "sim/cli/batch/batch_files.hpp"

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <map>
#include <set>
#include <sstream>
#include <system_error>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/export/run_reading.hpp"
#include "analysis/stats/text.hpp"
#include "models/base/characters.hpp"
#include "scenarios/reader/import/documents.hpp"
#include "scenarios/reader/import/forms.hpp"
#include "scenarios/reader/text/comments.hpp"
#include "scenarios/reader/text/encoding.hpp"
#include "scenarios/reader/text/files.hpp"
#include "sim/cli/batch/stored_errors.hpp"
#include "sim/cli/file_guard.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/moved_settings.hpp"
#include "sim/cli/options/words.hpp"
#include "sim/commands/compare/files/account.hpp"
#include "sim/run/source/from.hpp"

namespace nines::scenarios {
namespace {

bool is_folder(const std::string& operand) {
  std::error_code ignored;
  return operand != "-" && std::filesystem::is_directory(operand, ignored);
}

// Whether a document is meant as a scenario, even if its first lines are missing or misspelled.
bool is_meant_as_scenario(const Node& document) {
  const auto word_of = [&](const char* key) { return document.find(key) == nullptr ? std::string() : lowered(document.find(key)->text); };
  const std::string kind = word_of("kind"), version = word_of("apiVersion");
  const bool is_other_kind =
      kind == "sweep" || kind == "incident" || kind == "requirements" || (!kind.empty() && !catalog_key_for(document.find("kind")->text).empty());
  if (is_other_kind) return false;
  const bool has_its_keys = document.find("topology") != nullptr && (document.find("cluster") != nullptr || document.find("clusters") != nullptr);
  return version.find("nines") != std::string::npos || has_its_keys || (kind == "scenario" && version.find('.') == std::string::npos);
}

// What a file in a folder is. `errors` are those of a file that cannot be read or parsed.
// `data` is any other YAML or JSON.
struct FoundFile {
  enum class Kind : std::uint8_t { other, data, empty, scenario, unreadable, invalid } kind = Kind::other;
  Errors errors{};
};

// Templates of Helm and Jinja are valid YAML only after rendering.
bool has_template_marks(const std::string& text) { return text.find("{{") != std::string::npos || text.find("{%") != std::string::npos; }

// The file without a check by the guard of the outputs. Its text is empty if it cannot be read or is too large to import.
SourceFile unwatched_file(const std::string& path) {
  const ReadWatch unwatched([](const std::string&) {});
  std::string text = read_text(path, most_import_bytes).value_or("");
  return {path, text.size() > most_import_bytes ? "" : std::move(text)};
}

tl::expected<Inputs, LoadFailure> try_import(const ClusterFiles& files, const std::vector<Setting>& settings) {
  const ReadWatch unwatched([](const std::string&) {});
  Inputs inputs{.scenario = unwatched_file(files.first()), .folder = std::filesystem::path(files.first()).parent_path().string()};
  if (!is_deployment_file(inputs.scenario, embedded_catalogs())) return tl::unexpected(LoadFailure{});
  return with_basis(std::move(inputs), settings, embedded_catalogs(), {}, files.others());
}

// Null if the files describe no cluster.
SharedBasis imported_cluster(const ClusterFiles& files, const std::vector<Setting>& settings) {
  const auto whole = try_import(files, settings);
  return whole ? whole->basis : nullptr;
}

// A mistake in another file must not hide a cluster. Its error is reported when the cluster is loaded.
bool is_or_has_cluster(const ClusterFiles& files, const std::vector<Setting>& settings) {
  const auto is_cluster = [&](const std::string& path) { return imported_cluster({{path}}, settings) != nullptr; };
  return imported_cluster(files, settings) != nullptr || (files.paths.size() > 1 && std::ranges::any_of(files.with_servers(), is_cluster));
}

// The form of a file. That of a template is the form of its other lines.
Form form_without_templates(SourceFile file) {
  std::istringstream lines(as_utf8(std::exchange(file.text, {})));
  for (std::string line; std::getline(lines, line);)
    if (!has_template_marks(line) || line.starts_with("{\"")) file.text += line + '\n';
  return form_of(file, embedded_catalogs());
}

// Whether a file describes servers, even if the import refuses it. Files of other applications, lists of nodes and the like do not.
bool has_servers(const SourceFile& file, Form form) {
  if (form == Form::helm_values || form == Form::topology || form == Form::kafka) return true;
  if (!describes_deployment(form)) return false;
  if (form == Form::application) {  // Clients have such a file too, but they set no size of the cluster.
    std::string letters = lowered(file.text);
    std::erase_if(letters, [](char c) { return c < 'a' || c > 'z'; });
    if (letters.find("clustersize") != std::string::npos) return true;
  }
  const auto imported = try_import({{file.name}}, {});
  return imported || imported.error().outline != nullptr || (form == Form::compose && !has_only_other_programs(file));
}

std::optional<SourceFile> manifest_at(const std::string& path) {
  std::error_code ignored;
  if (path == "-" || !std::filesystem::is_regular_file(path, ignored)) return std::nullopt;
  SourceFile file = unwatched_file(path);
  return has_manifests(file, embedded_catalogs()) ? std::optional(std::move(file)) : std::nullopt;
}

bool has_only_config_maps_and_secrets(const std::string& path) {
  std::error_code ignored;
  if (path == "-" || !has_name_of_data(path) || !std::filesystem::is_regular_file(path, ignored)) return false;
  const std::string text = unwatched_file(path).text;
  if (text.find("ConfigMap") == std::string::npos && text.find("Secret") == std::string::npos) return false;
  const auto documents = read_documents({path, text});
  const auto holds_values = [](const Node& one) {
    const Node* kind = one.find("kind");
    return kind != nullptr && (kind->text == "ConfigMap" || kind->text == "Secret");
  };
  return documents && std::ranges::all_of(*documents, holds_values);
}

// A ConfigMap or Secret from which a release of Flux or the like takes its values is a part of that release.
std::vector<std::string> without_values_of_releases(std::vector<std::string> operands) {
  std::set<std::string> parts, used;
  std::ranges::copy_if(operands, std::inserter(parts, parts.end()), has_only_config_maps_and_secrets);
  if (parts.empty()) return operands;
  for (const std::string& operand : operands) {
    const bool may_be_release = !parts.contains(operand) && can_be_read_again(operand) && !manifest_at(operand);
    const SharedBasis basis = may_be_release ? imported_cluster({{operand}}, {}) : nullptr;
    if (basis == nullptr) continue;
    for (const SourceFile& file : basis->files)
      std::ranges::copy_if(parts, std::inserter(used, used.end()), [&](const std::string& part) { return is_same_file(part, file.name); });
  }
  std::erase_if(operands, [&](const std::string& operand) { return used.contains(operand); });
  return operands;
}

FoundFile found_file(const std::string& path) {
  using enum FoundFile::Kind;
  const std::string extension = lowered(std::filesystem::path(path).extension().string());
  const bool is_yaml = extension == ".yaml" || extension == ".yml";
  if (!has_name_of_data(path) || !can_be_read_again(path)) return {};
  std::error_code ignored;
  if (!std::filesystem::exists(path, ignored)) return {unreadable, {{{}, "cannot read " + shown(path) + ": it is a broken symbolic link"}}};
  const ReadWatch unwatched([](const std::string&) {});  // It may be an earlier output. A scenario is read again, and then guarded.
  const auto text = read_text(path, most_import_bytes);
  if (!text) return {unreadable, text.error()};
  if (is_yaml && text->empty()) return {empty};
  const std::string decoded = as_utf8(*text);
  const bool is_of_nines = is_file_of_nines(decoded);
  const bool has_a_key = decoded.find("\"kind\"") != std::string::npos && decoded.find("\"tool\"") == std::string::npos;
  if (!is_of_nines && (text->size() > most_import_bytes || (is_yaml ? has_no_values({path, *text}) : !has_a_key))) return {};
  const auto documents = read_documents({path, *text});
  if (documents) return {std::ranges::any_of(*documents, is_meant_as_scenario) ? scenario : data};
  if (!is_of_nines && has_template_marks(decoded)) return {};
  // The reader of scenarios has better words for what is wrong with a whole file.
  if (is_of_nines || (is_yaml && documents.error().front().place.line == 0)) return {scenario};
  return is_yaml ? FoundFile{invalid, documents.error()} : FoundFile{};
}

class BatchReader {
 public:
  enum class Purpose : std::uint8_t { run, validate, gate };
  BatchReader(const Arguments& arguments, Purpose purpose) : arguments_(arguments), purpose_(purpose) {}

  BatchFiles read() {
    Arguments run = arguments_;
    run.command = Command::run;
    all_.command = run.canonical();
    std::vector<std::string> operands, without_scenarios;
    for (const std::string& operand : arguments_.operands) {
      const std::string path = std::filesystem::path(operand).lexically_normal().string();
      const bool is_file = !is_folder(operand) && is_same_file(path, operand) && path != "-" && std::filesystem::exists(path, ignored_);
      operands.push_back(is_file ? path : operand);
    }
    for (const ClusterFiles& operand : joined_operands(operands)) {
      if (!is_folder(operand.first()))
        add_scenario(operand);
      else if (add_folder(operand.first()) == 0)
        without_scenarios.push_back(operand.first());
      if (!operand.servers.empty()) all_.manifests.insert(all_.manifests.end(), operand.paths.begin(), operand.paths.end());
    }
    std::erase_if(all_.skipped, [&](const std::string& path) { return paths_.contains(path); });
    find_skipped_clusters();
    if (purpose_ != Purpose::gate) add_found_clusters();
    for (const std::string& folder : without_scenarios) refuse_if_unused(folder);
    return std::move(all_);
  }

 private:
  bool warns() const { return purpose_ == Purpose::run && !arguments_.quiet; }
  std::filesystem::path real_path(const std::string& path) { return std::filesystem::weakly_canonical(path, ignored_); }

  bool is_covered(const std::string& path) { return paths_.contains(path) || imported_.contains(real_path(path)); }

  void find_skipped_clusters() {
    std::vector<ClusterFiles>& clusters = all_.skipped_clusters;
    std::vector<SourceFile> manifests;
    for (const std::string& path : data_) {
      if (is_covered(path)) continue;
      if (auto manifest = manifest_at(path)) {
        manifests.push_back(std::move(*manifest));
      } else if (const SharedBasis basis = imported_cluster({{path}}, arguments_.settings)) {
        clusters.push_back({{path}});
        for (const SourceFile& file : basis->files)
          if (!is_same_file(file.name, path)) imported_.insert(real_path(file.name));
      }
    }
    std::erase_if(clusters, [&](const ClusterFiles& cluster) { return is_covered(cluster.first()); });
    std::erase_if(manifests, [&](const SourceFile& file) { return is_covered(file.name); });
    for (const SourceFile& file : manifests) all_.manifests.push_back(file.name);
    for (ClusterFiles& cluster : clusters_among(std::move(manifests), embedded_catalogs()))
      (is_or_has_cluster(cluster, arguments_.settings) ? clusters : not_imported_).push_back(std::move(cluster));
    std::ranges::stable_sort(clusters, {}, [&](const ClusterFiles& cluster) { return std::ranges::find(data_, cluster.first()); });
    for (const std::string& path : all_.skipped)
      if (imported_.contains(real_path(path))) all_.named.insert(path);
  }

  // Each cluster gets a row. If the import refuses its files, that row shows the error.
  void add_found_clusters() {
    for (const auto& clusters : {std::exchange(all_.skipped_clusters, {}), not_imported_})
      for (const ClusterFiles& cluster : clusters) add_scenario(cluster);
    for (const ClusterFiles& cluster : left_clusters())
      if (!is_covered(cluster.first())) add_scenario(cluster);
    std::erase_if(all_.skipped, [&](const std::string& path) { return paths_.contains(path); });
  }

  // The skipped files that have servers. Kafka has a file for each server and for its topics, so those of a directory are one cluster.
  std::vector<ClusterFiles> left_clusters() {
    std::vector<ClusterFiles> all;
    std::map<std::filesystem::path, std::size_t> kafka_of_directory;
    for (const std::string& path : all_.skipped) {
      const bool is_text = lowered(path).ends_with(".properties") || lowered(path).ends_with(".txt");
      if (!(is_text || has_name_of_data(path)) || !can_be_read_again(path) || is_covered(path)) continue;
      const SourceFile file = unwatched_file(path);
      const Form form = form_without_templates(file);
      if (!has_servers(file, form)) continue;
      const std::filesystem::path directory = std::filesystem::path(path).parent_path();
      if (form == Form::kafka && !kafka_of_directory.try_emplace(directory, all.size()).second)
        all[kafka_of_directory.at(directory)].paths.push_back(path);
      else
        all.push_back({{path}});
    }
    return all;
  }

  // A folder without scenarios is fine if other operands name its clusters.
  void refuse_if_unused(const std::string& folder) {
    const std::string prefix = (real_path(folder) / "").string();
    const auto is_inside = [&](const std::string& path) { return real_path(path).string().starts_with(prefix); };
    if (std::ranges::any_of(paths_, is_inside)) return;
    if (std::ranges::any_of(paths_of(all_.skipped_clusters), is_inside)) return;
    const std::string what = "the folder " + shown(folder) + " contains no scenario, and no files of a cluster that 'nines import' can read";
    add_error(folder, Exit::input_or_output, {{{}, what}});
  }

  // Returns the number of scenarios and errors in it, also of those that an earlier operand has added.
  std::size_t add_folder(const std::filesystem::path& folder) {
    const auto [visit, is_new] = folders_.try_emplace(std::filesystem::canonical(folder, ignored_), 0);
    if (!is_new) return visit->second;  // Links can form a loop.
    std::error_code error;
    std::vector<std::filesystem::path> entries;
    for (std::filesystem::directory_iterator at(folder, error), end; !error && at != end; at.increment(error)) entries.push_back(at->path());
    if (error) {
      add_error(folder.string(), Exit::input_or_output, {{{}, "cannot read the folder " + shown(folder.string()) + ": " + error.message()}});
      return visit->second = 1;
    }
    std::ranges::sort(entries);
    std::size_t found = 0;
    for (const std::filesystem::path& entry : entries) {
      if (entry.filename().string().starts_with('.') || entry.extension() == ".journal") continue;
      found += is_folder(entry.string()) ? add_folder(entry) : add_found(entry);
    }
    return visit->second = found;
  }

  // The files of an earlier run of the same command must not change its answer.
  bool is_output(const std::filesystem::path& entry) const {
    return std::ranges::any_of(arguments_.answer_paths, [&](const std::filesystem::path& out) {
      return out.filename() == entry.filename() && is_same_file(out.string(), entry.string());
    });
  }

  std::size_t add_found(const std::filesystem::path& entry) {
    using enum FoundFile::Kind;
    const std::string normal = entry.lexically_normal().string(), path = is_same_file(normal, entry.string()) ? normal : entry.string();
    FoundFile found = found_file(path);
    if (found.kind == empty && warns()) log_warning(shown(path) + " is empty, so it is skipped");
    if (found.kind == other || found.kind == data || found.kind == empty) {
      if (is_output(entry)) return 0;
      all_.skipped.push_back(path);
      if (found.kind == data) data_.push_back(path);
      return 0;
    }
    if (found.kind == scenario)
      add_scenario({{path}});
    else
      add_error(path, found.kind == invalid ? Exit::scenario_invalid : Exit::input_or_output, std::move(found.errors));
    return 1;
  }

  void add_error(const std::string& path, Exit exit, Errors errors) {
    if (!paths_.insert(path).second) return;
    all_.files.push_back({path, exit, std::move(errors)});
    if (purpose_ != Purpose::run) return;
    for (const Error& error : all_.files.back().errors)
      if (error.place.file.empty())
        log_error(error.what);
      else
        log_plain(render({error}, std::string_view()));
  }

  void add_scenario(const ClusterFiles& cluster) {
    const std::string& path = cluster.first();
    if (can_be_read_again(path) && analysis::is_hdf5(path))
      return add_error(path, Exit::scenario_invalid, {{{}, shown(path) + " is a result file. To repeat it, run it on its own"}});
    if (!paths_.insert(path).second) return;
    paths_.insert(cluster.paths.begin(), cluster.paths.end());
    const auto loaded = load(path, embedded_catalogs(), arguments_.settings, wanted_by(arguments_), {}, {}, cluster.others());
    if (!loaded) {
      const Refusal& refusal = loaded.error();
      if (purpose_ == Purpose::run) log_plain(arguments_.as_typed(refusal.text));
      all_.files.push_back({path, refusal.exit == Exit::input_or_output ? refusal.exit : Exit::scenario_invalid, refusal.errors});
      all_.files.back().cluster = cluster;
      return;
    }
    if (warns()) log_warnings(loaded->scenario, loaded->source->inputs().basis.get(), loaded->texts);
    if (warns()) log_plain(note_on_moved_settings(*loaded->source, safe_line(path)));
    if (const SharedBasis& basis = loaded->source->inputs().basis)
      for (const SourceFile& named : basis->files) imported_.insert(real_path(named.name));
    BatchFile file{.path = path, .cluster = cluster};
    ByteWriter hashes;
    const auto add_part = [&](const std::string& name, const std::string& text) {
      const auto [known, is_new] = texts_.try_emplace({hash_of(text), text.size()}, all_.texts.size());
      if (is_new) all_.texts.push_back(without_comments(text));
      file.parts.emplace_back(name, known->second);
      hashes.text(name);
      hashes.word(known->first.first);
    };
    add_part(loaded->source->inputs().scenario.name, loaded->text);
    for (const auto& [name, text] : loaded->attachments) add_part(name, text);
    file.unit = {.point = hash_of(path) >> 2, .first = hash_of(hashes.bytes())};  // The journal reserves the highest points.
    all_.files.push_back(std::move(file));
  }

  const Arguments& arguments_;
  Purpose purpose_;
  BatchFiles all_;
  std::set<std::filesystem::path> imported_;  // The files that scenarios and clusters refer to.
  std::set<std::string> paths_;
  std::vector<std::string> data_;           // The YAML and JSON files in the folders that are no scenarios.
  std::vector<ClusterFiles> not_imported_;  // Manifests with servers that the import refuses.
  std::map<std::filesystem::path, std::size_t> folders_;
  std::map<std::pair<std::uint64_t, std::size_t>, std::size_t> texts_;  // By hash and length.
  std::error_code ignored_;
};

}  // namespace

bool is_batch(const Arguments& arguments) { return arguments.operands.size() > 1 || std::ranges::any_of(arguments.operands, is_folder); }

bool has_name_of_data(const std::string& path) {
  const std::string extension = lowered(std::filesystem::path(path).extension().string());
  return extension == ".yaml" || extension == ".yml" || extension == ".json";
}

std::vector<ClusterFiles> joined_operands(const std::vector<std::string>& given) {
  const std::vector<std::string> operands = without_values_of_releases(given);
  std::vector<SourceFile> manifests;
  for (const std::string& operand : std::set(operands.begin(), operands.end()))
    if (auto manifest = manifest_at(operand)) manifests.push_back(std::move(*manifest));
  const std::vector<ClusterFiles> clusters = clusters_among(std::move(manifests), embedded_catalogs());
  const std::vector<std::string> joined = paths_of(clusters);
  std::vector<ClusterFiles> all;
  for (const std::string& operand : operands) {
    if (const auto cluster = std::ranges::find(clusters, operand, &ClusterFiles::first); cluster != clusters.end())
      all.push_back(*cluster);
    else if (std::ranges::count(joined, operand) == 0)
      all.push_back({{operand}});
  }
  return all;
}

std::vector<std::string> paths_of(const std::vector<ClusterFiles>& clusters) {
  std::vector<std::string> paths;
  std::set<std::string> seen;
  for (const ClusterFiles& cluster : clusters)
    for (const std::string& path : cluster.paths)
      if (seen.insert(path).second) paths.push_back(path);
  return paths;
}

BatchFiles read_batch_files(const Arguments& arguments) { return BatchReader(arguments, BatchReader::Purpose::run).read(); }

BatchFiles find_batch_files(const Arguments& arguments) {
  using enum BatchReader::Purpose;
  return BatchReader(arguments, arguments.command == Command::validate ? validate : gate).read();
}

std::vector<std::string> skipped_said(const BatchFiles& files) {
  std::vector<std::string> sentences, words;
  const std::size_t clusters = files.skipped_clusters.size();
  for (const std::string& path : paths_of(files.skipped_clusters)) words.push_back(safe_line(quoted(path)));
  if (!words.empty())
    sentences.push_back(fmt::format("Skipped {} without a scenario. To include {}, add this to the command: {}",
                                    analysis::counted(clusters, "clusters"), clusters == 1 ? "it" : "them", fmt::join(words, " ")));
  if (files.skipped.size() > words.size())
    sentences.push_back("Skipped " + analysis::counted(files.skipped.size() - words.size(), "files") + " of other kinds.");
  return sentences;
}

std::string bytes_of(const BatchFiles& files) {
  ByteWriter to;
  to.text(files.command);
  for (const std::vector<std::string>* list : {&files.skipped, &files.texts}) {
    to.number(list->size());
    for (const std::string& text : *list) to.text(text);
  }
  to.number(files.files.size());
  for (const BatchFile& file : files.files) {
    to.text(file.path);
    to.byte(static_cast<std::uint8_t>(file.exit));
    store_errors(file.errors, to);
    to.word(file.unit.point);
    to.word(file.unit.first);
    to.number(file.parts.size());
    for (const auto& [name, index] : file.parts) {
      to.text(name);
      to.number(index);
    }
  }
  to.number(files.skipped_clusters.size());
  for (const ClusterFiles& cluster : files.skipped_clusters) to.text(cluster.first());
  const auto store_others = [&](const ClusterFiles& cluster) {
    to.number(cluster.others().size());
    for (const std::string& path : cluster.others()) to.text(path);
  };
  for (const ClusterFiles& cluster : files.skipped_clusters) store_others(cluster);
  for (const BatchFile& file : files.files) store_others(file.cluster);
  return to.take();
}

std::optional<BatchFiles> batch_files_in(std::string_view bytes) {
  ByteReader from(bytes);
  BatchFiles all{std::string(from.text())};
  for (std::vector<std::string>* list : {&all.skipped, &all.texts})
    for (std::size_t left = from.count(1); left > 0; --left) list->emplace_back(from.text());
  all.files.resize(from.count(20));
  for (BatchFile& file : all.files) {
    file.path = from.text();
    file.cluster = {{file.path}};
    file.exit = static_cast<Exit>(from.byte());
    file.errors = stored_errors(from);
    file.unit.point = from.word();
    file.unit.first = from.word();
    file.parts.resize(from.count(2));
    for (auto& [name, index] : file.parts) {
      name = from.text();
      index = from.number();
      if (index >= all.texts.size()) from.fail();
    }
    if (file.parts.empty() == file.errors.empty()) from.fail();
  }
  if (from.finished()) return all;  // Journals of earlier versions end here.
  for (std::size_t left = from.count(1); left > 0; --left) all.skipped_clusters.push_back({{std::string(from.text())}});
  if (from.finished()) return all;  // Other earlier versions end here.
  const auto read_others = [&](ClusterFiles& cluster) {
    for (std::size_t left = from.count(1); left > 0; --left) cluster.paths.emplace_back(from.text());
  };
  for (ClusterFiles& cluster : all.skipped_clusters) read_others(cluster);
  for (BatchFile& file : all.files) read_others(file.cluster);
  return from.finished() ? std::optional(std::move(all)) : std::nullopt;
}

}  // namespace nines::scenarios
