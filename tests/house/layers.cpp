#include "tests/house/layers.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <regex>
#include <set>

namespace nines::house {
namespace {

// The layers from bottom to top: models, analysis, scenarios, sim. Folders in the same row must not include each other.
const std::vector<std::vector<std::string>> layers = {
    {"models/base"},
    {"models/quorum", "models/topology", "models/cost", "models/clients"},
    {"models/raft", "models/failure"},
    {"models/broker", "models/workload", "models/services", "models/platform"},
    {"models/world"},
    {"analysis/stats"},
    {"analysis/exact", "analysis/load"},
    {"analysis/rare"},
    {"analysis/why"},
    {"analysis/export", "analysis/choose"},
    {"analysis/report"},
    {"scenarios/reader/text"},
    {"scenarios/reader/logs", "scenarios/reader/catalog"},
    {"scenarios/reader/schema"},
    {"scenarios/reader/translate"},
    {"scenarios/reader/import"},
    {"scenarios/api"},
    {"sim/parallel", "sim/engine/kernel"},
    {"sim/engine/cluster", "sim/engine/requests"},
    {"sim/sampling"},
    {"sim/run"},
    {"sim/commands/compare", "sim/commands/explain", "sim/commands/incident", "sim/commands/fuzz"},
    {"sim/commands/sweep"},
    {"sim/commands/advise"},
    {"sim/commands/report"},
    {"sim/server"},
    {"sim/cli", "sim/api"},
    {"sim/wasm", "sim/main.cpp"},
};

// Subfolders that are layers too, each with the others of its parent that it may include. It includes no file of the parent itself. Other subfolders
// are only groups of files.
struct InnerLayer {
  std::string folder;
  std::vector<std::string> below;
};
const std::vector<InnerLayer> inner_layers = {
    {"scenarios/reader/import/bpmn", {}},
    {"scenarios/reader/import/fit", {}},
    {"sim/run/source", {}},
    {"sim/run/bill", {}},
    {"sim/run/figures", {"sim/run/source", "sim/run/bill"}},
};

// The folders in which a library may be included. Include paths of the library begin with `prefix`. Only tests/ and bench/ may include libraries that
// are not listed here. "sim" does not include the engine and the sampling.
struct Library {
  std::string prefix;
  std::vector<std::string> folders;
};
const std::vector<Library> libraries = {
    {"Random123/", {"models/base"}},
    {"boost/random/", {"models/base"}},
    {"boost/math/", {"models/base", "analysis"}},  // Quantiles and tail probabilities of the gamma and beta distributions.
    {"boost/multiprecision/", {"analysis"}},       // Sums of large terms that nearly cancel.
    {"boost/algorithm/hex.hpp", {"analysis"}},     // Attached files that are not UTF-8.
    {"tl/", {"models/base"}},
    {"fast_float/", {"models/base"}},
    {"utf8proc.h", {"models/base"}},
    {"boost/archive/iterators/", {"scenarios"}},  // Base64.
    {"boost/graph/", {"models"}},
    {"boost/property_map/", {"models"}},  // Part of Boost.Graph's interface.
    {"Eigen/", {"analysis"}},
    {"hdf5", {"analysis"}},
    {"H5", {"analysis"}},
    {"nlohmann/", {"analysis", "scenarios", "sim"}},
    {"yaml-cpp/", {"scenarios"}},
    {"pugixml.hpp", {"scenarios"}},
    {"boost/algorithm/string/", {"scenarios", "sim"}},
    {"boost/asio", {"sim"}},
    {"boost/beast/", {"sim/server"}},
    {"boost/crc.hpp", {"sim"}},      // Checksums of journals.
    {"boost/uuid/", {"scenarios"}},  // SHA-1 of whole files.
    {"boost/program_options", {"sim"}},
    {"boost/mpi", {"sim"}},
    {"spdlog/", {"sim"}},
    {"fmt/", {"scenarios", "sim", "analysis/report"}},
};

// Headers of the operating system. Of the deterministic folders, only analysis/export/ may include them, because it writes files.
bool is_system_header(const std::string& header) {
  return header.ends_with(".h") && (header.find('/') == std::string::npos || header.starts_with("sys/") || header.starts_with("arpa/"));
}
bool is_standard_header(const std::string& header) { return header.find_first_of("/.") == std::string::npos; }

// Standard headers for threads, clocks, unkeyed randomness and logging. The deterministic folders must not include them.
const std::set<std::string> nondeterministic = {"thread", "mutex",    "shared_mutex", "future", "condition_variable", "semaphore", "barrier", "latch",
                                                "atomic", "iostream", "random",       "ctime",  "stop_token",         "syncstream"};

std::optional<std::size_t> layer_of(const std::string& folder) {
  for (std::size_t i = 0; i < layers.size(); ++i) {
    if (std::find(layers[i].begin(), layers[i].end(), folder) != layers[i].end()) return i;
  }
  return std::nullopt;
}

// The entry of `layers` that holds a path: "models/raft" for "models/raft/core/log.hpp". Empty if there is none.
std::string folder_of(const std::string& path) {
  for (const std::vector<std::string>& row : layers)
    for (const std::string& folder : row)
      if (path == folder || is_below(path, folder)) return folder;
  return {};
}

std::optional<std::string> wrong_include_within_folder(const std::string& path, const std::string& target) {
  const auto holds_target = [&](const std::string& folder) { return is_below(target, folder); };
  for (const InnerLayer& layer : inner_layers)
    if (is_below(path, layer.folder) && !holds_target(layer.folder) && std::none_of(layer.below.begin(), layer.below.end(), holds_target))
      return "includes " + target + ", which is not below " + layer.folder + " in the order of tests/house/layers.cpp";
  return std::nullopt;
}

std::optional<std::string> wrong_include_of_ours(const std::string& path, const std::string& target) {
  const std::string from = folder_of(path), to = folder_of(target);
  const auto lower = layer_of(to);
  if (!lower) return "includes \"" + target + "\", which is no path from the repository's root into a layer";
  if (from == to) return wrong_include_within_folder(path, target);
  const std::size_t upper = *layer_of(from);
  if (*lower > upper) return "includes upwards: " + to + " stands above " + from;
  if (*lower == upper) return "includes sideways: " + to + " and " + from + " do not see each other";
  return std::nullopt;
}

std::optional<std::string> wrong_library(const std::string& path, const std::string& header) {
  if (is_standard_header(header)) {
    if (is_deterministic(path) && nondeterministic.contains(header))
      return "includes <" + header + ">, which has no place in the engine, the models or the analysis";
    return std::nullopt;
  }
  const auto library = std::find_if(libraries.begin(), libraries.end(), [&](const Library& l) { return header.starts_with(l.prefix); });
  if (library == libraries.end()) {
    if (is_system_header(header) && (!is_deterministic(path) || is_below(path, "analysis/export"))) return std::nullopt;
    return "includes <" + header + ">, a library that has no place here";
  }
  const auto allows = [&](const std::string& folder) { return is_below(path, folder) && (folder != "sim" || !is_deterministic(path)); };
  if (std::none_of(library->folders.begin(), library->folders.end(), allows)) {
    return "includes <" + header + ">: " + library->prefix + " shows only in " + library->folders.front() + "/";
  }
  if (path.ends_with(".hpp") && !(path == "models/base/result.hpp" && header == "tl/expected.hpp")) {
    return "a header of ours includes <" + header + ">: heavy headers stay in .cpp files";
  }
  return std::nullopt;
}

}  // namespace

Findings layer_findings(const Tree& tree) {
  static const std::regex include(R"re(^[ \t]*#[ \t]*include[ \t]*(["<])([^">]+)[">])re", std::regex::ECMAScript | std::regex::multiline);
  Findings findings;
  for (const auto& [path, text] : tree) {
    const bool layered = is_below(path, "sim") || is_below(path, "models") || is_below(path, "analysis") || is_below(path, "scenarios");
    if (!layered || !is_source(path)) continue;
    if (!layer_of(folder_of(path))) {
      findings.push_back({path, 1, "lies in no layer: its folder is not in the order of tests/house/layers.cpp"});
      continue;
    }
    if (is_below(path, "scenarios/api") && !path.ends_with(".hpp")) findings.push_back({path, 1, "is no public header: it belongs to sim/api"});
    const std::string code = code_of(text);
    for (std::sregex_iterator it(code.begin(), code.end(), include), end; it != end; ++it) {
      const bool ours = (*it)[1] == "\"";
      const auto wrong = ours ? wrong_include_of_ours(path, (*it)[2]) : wrong_library(path, (*it)[2]);
      if (wrong) findings.push_back({path, line_at(code, static_cast<std::size_t>(it->position(1))), *wrong});
    }
  }
  return findings;
}

}  // namespace nines::house
