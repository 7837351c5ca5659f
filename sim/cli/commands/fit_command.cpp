#include <algorithm>
#include <filesystem>
#include <string>

#include <fmt/format.h>

#include "scenarios/reader/catalog/mode_document.hpp"
#include "scenarios/reader/import/fit/fit_log.hpp"
#include "scenarios/reader/import/values.hpp"
#include "scenarios/reader/logs/log_json.hpp"
#include "scenarios/reader/text/files.hpp"
#include "sim/cli/commands.hpp"
#include "sim/cli/commands/observed.hpp"
#include "sim/cli/load.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/options/words.hpp"
#include "sim/cli/output.hpp"
#include "sim/run/source/catalog_files.hpp"

namespace nines::scenarios {
namespace {

// Translates the value of --scope or --effect. Logs an error and returns false if it is unknown.
template <class E>
bool read_choice(const std::string& word, const char* option, E& out) {
  for (const auto& [known, value] : Words<E>::words) {
    if (word != known) continue;
    out = value;
    return true;
  }
  log_error(std::string("--") + option + " does not accept " + shown(word) + did_you_mean(word, Enum<E>::names()));
  return false;
}

// Reads --scope and --effect. Logs an error and returns false if a log cannot describe such faults.
bool read_kind_of_faults(const Arguments& arguments, FitRequest& request) {
  const FitOptions& options = arguments.fit;
  failure::Scope scope = failure::Scope::node;
  if (!read_choice(options.scope, "scope", scope) || !read_choice(options.effect, "effect", request.effect)) return false;
  if (arguments.has_typed("scope")) request.scope = scope;
  if (traits(request.effect).slows) {
    log_error("--effect " + options.effect + " needs values that an outage log does not contain, such as the delay or the packet loss");
    return false;
  }
  const char* why = misplaced(request.effect, scope);
  if (why != nullptr) log_error(std::string("--effect and --scope are incompatible: ") + why);
  return why == nullptr;
}

// The failure modes of a built-in catalogue or of a file.
tl::expected<std::vector<failure::Mode>, Exit> catalog_modes(const std::string& name) {
  std::vector<SourceFile> files;
  if (is_catalog_path(name)) {
    auto read = read_catalog_files({{.key = "faults", .path = name, .place = {}}}, Inputs{});
    if (!read && read.error().kind == LoadFailure::Kind::unreadable) {
      log_errors(read.error().errors);
      return tl::unexpected(Exit::input_or_output);
    }
    if (!read) {
      log_plain(render(read.error().errors, read.error().texts));
      return tl::unexpected(Exit::scenario_invalid);
    }
    files = *std::move(read);
  }
  const SharedCatalogs catalogs = catalogs_with(embedded_catalogs(), files);
  std::vector<std::string> known;
  for (const FaultCatalog& catalog : catalogs->faults) {
    if (catalog.name == name) return catalog.modes;
    known.push_back(catalog.name);
  }
  log_error("--catalog does not accept " + shown(name) + did_you_mean(name, known));
  return tl::unexpected(Exit::usage);
}

void log_warnings_of_log(const Errors& warnings) {
  for (const Error& warning : warnings)
    log_warning(warning.place.line > 0 ? fmt::format("{}:{}: {}", warning.place.file, warning.place.line, warning.what) : warning.what.text);
}

// An empty file or a condition that matches nothing is more often a mistake than a quiet time, so both need --update.
Result<IncidentLog> read_log_to_fit(const std::string& text, const std::string& path, const FitOptions& options, const LogCoverage& stated) {
  const char* const if_quiet = ". If nothing failed in that time, add --update";
  if (log_text(text).find_first_not_of(" \t\n") == std::string::npos) {
    if (options.update) return IncidentLog{.file = path};
    return fail(Place{path, 0, 0}, std::string("the file is empty, but a header line with column names is expected") + if_quiet);
  }
  auto log = read_log(text, path, options.columns, SettingStyle::option, stated);
  if (!log) return log;
  if (log->records.empty() && log->form != LogForm::range_query && !options.columns.where.empty() && !options.update) {
    log_warnings_of_log(log->warnings);  // They name the values that the log has.
    return fail(Place{path, 0, 0}, std::string("--where matches no record") + if_quiet);
  }
  const auto has_cause = [](const IncidentRecord& record) { return !record.cause.empty(); };
  const bool could_name_causes = log->form == LogForm::table && log->subject == IncidentLog::Subject::elements && !log->records.empty();
  if (could_name_causes && options.columns.cause.empty() && std::none_of(log->records.begin(), log->records.end(), has_cause))
    log->warnings.push_back(
        {Place{path, 0, 0},
         "the log has no causes, so all its outages are named 'outage'. If a column contains the causes, use --column cause=NAME"});
  return log;
}

// A file that is not recognised as a log may be one of a deployment, with secrets. The reader of tables would quote them as names of columns.
std::string errors_of_log(const Errors& errors, const std::string& path, const std::string& saved, const IncidentColumns& columns) {
  const std::string text = log_text(saved);
  const bool has_settings = text.find(": ") != std::string::npos || text.find('=') != std::string::npos;
  if (is_log(saved) || columns.start != IncidentColumns().start || lowered(path).ends_with(".csv")) return render(errors, text);
  if (begins_like_json(text) || !has_settings) return render(errors, std::string_view());
  return render({{errors.front().place, "the format of this log is not recognised. If it is a table, name its time column with --column start=NAME"}},
                std::string_view());
}

}  // namespace

tl::expected<IncidentLog, Exit> outage_log(const std::string& path, const FitOptions& options) {
  const auto text = read_text(path, csv_most_bytes);
  if (!text) {
    log_errors(text.error());
    return tl::unexpected(Exit::input_or_output);
  }
  IncidentColumns columns = options.columns;
  columns.quoting = CellQuoting::harmless;
  auto log = read_log(*text, path, columns, SettingStyle::option, {.window = options.window});
  if (!log) {
    log_plain(render(log.error(), std::string_view()));
    return tl::unexpected(Exit::scenario_invalid);
  }
  log_warnings_of_log(log->warnings);
  return *std::move(log);
}

Exit fit(const Arguments& arguments) {
  const FitOptions& options = arguments.fit;
  const std::string& path = arguments.operands.front();
  FitRequest request{.name = path == "-" ? "standard input" : std::filesystem::path(path).filename().string(),
                     .coverage = {.elements = options.elements > 0 ? std::optional(options.elements) : std::nullopt, .window = options.window},
                     .rates = options.update ? FitRequest::Rates::updated : FitRequest::Rates::own,
                     .catalog_name = std::filesystem::path(options.catalog).filename().string()};
  if (!read_kind_of_faults(arguments, request)) return Exit::usage;
  auto catalog = catalog_modes(options.catalog);
  if (!catalog) return catalog.error();
  request.catalog = *std::move(catalog);
  const auto text = read_text(path, csv_most_bytes);
  if (!text) {
    log_errors(text.error());
    return Exit::input_or_output;
  }
  const auto refuse = [&](const Errors& errors) {
    log_plain(errors_of_log(errors, path, *text, options.columns));
    return Exit::scenario_invalid;
  };
  const auto log = read_log_to_fit(*text, path, options, request.coverage);
  if (!log) return refuse(log.error());
  if (const LogCoverage coverage = coverage_of(*log, request.coverage); !coverage.elements || !coverage.window) {
    log_error(coverage.elements ? "failure rates need the period that the log covers, including the time without faults. Add --window TIME"
                                : "failure rates need the number of elements and the period that the log covers. Add --elements N --window TIME");
    return Exit::usage;
  }
  const auto fitted = fit_log(*log, request);
  if (!fitted) return refuse(fitted.error());
  log_warnings_of_log(fitted->warnings);
  return print(fitted->yaml);
}

}  // namespace nines::scenarios
