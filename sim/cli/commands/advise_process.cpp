#include "sim/cli/commands/advise_process.hpp"

#include <optional>
#include <string>
#include <utility>

#include "scenarios/reader/import/bpmn/bpmn.hpp"
#include "scenarios/reader/text/files.hpp"
#include "scenarios/reader/text/quantity.hpp"
#include "scenarios/reader/text/render.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/options/words.hpp"

namespace nines::scenarios {
namespace {

constexpr std::size_t most_bpmn_bytes = std::size_t{32} << 20;

// Reads "NAME=NUMBER". Returns false after logging an error.
bool read_path_rules(const std::vector<std::string>& texts, std::optional<double> (*read)(std::string_view), const char* expected,
                     std::vector<std::pair<std::string, double>>& rules) {
  for (const std::string& one : texts) {
    const std::size_t equals = one.rfind('=');
    const auto number = equals == std::string::npos || equals == 0 ? std::nullopt : read(std::string_view(one).substr(equals + 1));
    if (!number) {
      log_error(std::string(expected) + ", not " + shown(one));
      return false;
    }
    rules.emplace_back(one.substr(0, equals), *number);
  }
  return true;
}

tl::expected<void, Exit> read_bpmn_files(const std::vector<std::string>& paths, std::vector<SourceFile>& files) {
  for (const std::string& path : paths) {
    auto text = read_text(path, most_bpmn_bytes);
    if (text && text->size() > most_bpmn_bytes)
      text = fail(Place{path, 0, 0}, "the file is larger than 32 MiB, which is too large for a BPMN process");
    if (!text) {
      log_errors(text.error());
      return tl::unexpected(Exit::input_or_output);
    }
    files.push_back({path, std::move(*text)});
  }
  return {};
}

}  // namespace

tl::expected<void, Exit> count_bpmn(Business& business, std::vector<SourceFile>& files) {
  if (business.bpmn.empty()) {
    if (business.branches.empty() && business.repeats.empty() && business.process_name.empty()) return {};
    log_error("--process, --branch and --repeat need a BPMN file. Add --bpmn FILE");
    return tl::unexpected(Exit::usage);
  }
  ProcessRules rules{.process = business.process_name};
  if (!read_path_rules(business.branches, read_fraction, "--branch needs ID=SHARE, such as rejected=5%", rules.shares) ||
      !read_path_rules(business.repeats, read_count, "--repeat needs ID=NUMBER, such as items=20", rules.repeats))
    return tl::unexpected(Exit::usage);
  if (files.empty())
    if (auto read = read_bpmn_files(business.bpmn, files); !read) return read;
  std::vector<ProcessFile> processes;
  processes.reserve(files.size());
  for (const SourceFile& file : files) processes.push_back({file.name, file.text});
  auto counts = count_process(processes, rules);
  if (!counts) {
    log_plain(render(counts.error(), std::string_view()));  // A line of XML may be the whole file, or not be UTF-8.
    return tl::unexpected(Exit::scenario_invalid);
  }
  business.process = CountedProcess{std::move(counts->name), counts->tasks, counts->records, counts->appends, std::move(counts->assumptions)};
  return {};
}

}  // namespace nines::scenarios
