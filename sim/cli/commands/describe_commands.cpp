#include <algorithm>
#include <filesystem>
#include <string>
#include <system_error>
#include <vector>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "analysis/report/layout.hpp"
#include "analysis/stats/text.hpp"
#include "models/base/characters.hpp"
#include "scenarios/reader/catalog/client_library.hpp"
#include "scenarios/reader/schema/documents/format_page.hpp"
#include "scenarios/reader/schema/resources.hpp"
#include "scenarios/reader/text/suggest.hpp"
#include "scenarios/reader/translate/cannot_work.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/cli/batch/batch_files.hpp"
#include "sim/cli/commands.hpp"
#include "sim/cli/commands/file_check.hpp"
#include "sim/cli/commands/list_overview.hpp"
#include "sim/cli/enforce.hpp"
#include "sim/cli/load.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/options/command_table.hpp"
#include "sim/cli/options/terms.hpp"
#include "sim/cli/options/words.hpp"
#include "sim/cli/output.hpp"
#include "sim/cli/output_file.hpp"
#include "sim/cli/view.hpp"
#include "sim/run/figures/layout_answer.hpp"
#include "scenarios/reader/text/strings.hpp"
#include "analysis/report/document.hpp"

namespace nines::scenarios {
namespace {

using Json = nlohmann::ordered_json;

// Aligns the columns of a table, with two blanks between them.
std::string columns(const std::vector<std::vector<std::string>>& rows) {
  std::vector<std::size_t> widths;
  for (const auto& row : rows)
    for (std::size_t i = 0; i + 1 < row.size(); ++i) {
      if (widths.size() <= i) widths.resize(i + 1, 0);
      widths[i] = std::max(widths[i], row[i].size());
    }
  std::string out;
  for (const auto& row : rows) {
    for (std::size_t i = 0; i < row.size(); ++i) {
      out += row[i];
      if (i + 1 < row.size()) out.append(widths[i] - row[i].size() + 2, ' ');
    }
    while (!out.empty() && out.back() == ' ') out.pop_back();
    out += '\n';
  }
  return out;
}

// A table with column names, printed in this format.
std::string rows_as(Format format, const std::vector<std::string>& names, std::vector<std::vector<std::string>> rows) {
  std::string out;
  if (format != Format::json && format != Format::jsonl)
    for (auto& row : rows)
      for (std::string& cell : row) cell = safe_line(cell, ' ');
  if (format == Format::json || format == Format::jsonl) {
    Json all = Json::array();
    for (const auto& row : rows) {
      Json object = Json::object();
      for (std::size_t i = 0; i < names.size(); ++i) object[names[i]] = row[i];
      if (format == Format::jsonl) out += object.dump(-1, ' ', false, Json::error_handler_t::replace) + '\n';
      all.push_back(std::move(object));
    }
    return format == Format::jsonl ? out : all.dump(2, ' ', false, Json::error_handler_t::replace) + '\n';
  }
  if (format == Format::csv || format == Format::markdown) {
    const bool csv = format == Format::csv;
    const auto line = [&](const std::vector<std::string>& cells) {
      if (!csv) out += '|';
      for (std::size_t i = 0; i < cells.size(); ++i)
        out += csv ? (i > 0 ? "," : "") + analysis::csv_field(cells[i]) : ' ' + analysis::escaped(cells[i]) + " |";
      out += '\n';
    };
    line(names);
    if (!csv) line(std::vector<std::string>(names.size(), "---"));
    for (const auto& row : rows) line(row);
    return out;
  }
  return columns(rows);
}

// Only JSON still contains control characters and commands of CI systems here: its library escapes just the first 32 characters. "\u007f" is the same
// text to every reader.
std::string with_json_escapes(const std::string& text) {
  std::string out;
  std::size_t done = 0;
  for (std::size_t at = text.find_first_of("\x7f\xc2#"); at != std::string::npos; at = text.find_first_of("\x7f\xc2#", at + 1)) {
    const std::string_view rest = std::string_view(text).substr(at);
    const Character next = first_character(rest);
    const bool is_command = rest.starts_with("##[") || rest.starts_with("##vso[");
    if (!is_command && !is_control(next.code)) continue;
    out += text.substr(done, at - done) + fmt::format("\\u{:04x}", static_cast<unsigned>(next.code));
    done = at + next.length;
  }
  return done == 0 ? text : out + text.substr(done);
}

// Replaces each folder by the files that `nines run` takes from it. A journal is checked as a whole.
std::vector<BatchFile> files_to_validate(const Arguments& arguments) {
  std::error_code ignored;
  std::vector<BatchFile> files;
  Arguments batch = arguments;
  batch.operands.clear();
  const auto is_plain_folder = [&](const std::string& operand) {
    const std::filesystem::path path = operand.substr(0, operand.find_last_not_of('/') + 1);
    return operand != "-" && std::filesystem::is_directory(operand, ignored) && path.extension() != ".journal";
  };
  const bool has_folder = std::ranges::any_of(arguments.operands, is_plain_folder);
  if (!has_folder) {
    for (const ClusterFiles& cluster : joined_operands(arguments.operands)) files.push_back({.path = cluster.first(), .cluster = cluster});
    return files;
  }
  for (const std::string& operand : arguments.operands) {
    if (is_plain_folder(operand) || can_be_read_again(operand))
      batch.operands.push_back(operand);
    else
      files.push_back({operand});
  }
  const BatchFiles found = find_batch_files(batch);
  if (!arguments.quiet)
    for (const std::string& sentence : skipped_said(found)) log_plain(sentence + '\n');
  for (const BatchFile& file : found.files)
    files.push_back(is_plain_folder(file.path) ? file : BatchFile{.path = file.path, .cluster = file.cluster});
  return files;
}

CheckedFile checked_operand(const BatchFile& file, const std::vector<Setting>& settings) {
  if (file.errors.empty()) return check_files(file.cluster, settings);
  return {.kind = "a folder", .refusal = Refusal{file.exit, "nines: error: " + file.errors.front().what + '\n'}};
}

}  // namespace

Exit print(const std::string& text) { return print_annotations(without_commands(text)); }

Exit print_annotations(const std::string& text) {
  const auto written = write_standard_output(with_json_escapes(text));
  if (written) return Exit::fine;
  log_errors(written.error());
  return Exit::input_or_output;
}

std::optional<Command> command_called(const std::string& name) {
  const Result<Command> command = command_named(name);
  if (command) return *command;
  log_errors(command.error());
  return std::nullopt;
}

Exit validate(const Arguments& arguments) {
  Exit exit = Exit::fine;
  auto worst = analysis::DesignVerdict::Kind::met;
  std::vector<std::vector<std::string>> verdicts, values;
  for (const BatchFile& found : files_to_validate(arguments)) {
    const std::string& operand = found.path;
    const CheckedFile file = checked_operand(found, arguments.settings);
    verdicts.push_back({operand,
                        file.refusal        ? "invalid"
                        : file.size.empty() ? "valid"
                                            : "valid, " + file.size,
                        file.kind, file.refusal ? "" : file.command, "", ""});
    if (file.refusal) {
      log_plain(file.refusal->text);
      exit = file.refusal->exit;
      continue;
    }
    if (!arguments.quiet) log_plain(file.warnings);
    if (!file.scenario) {
      if (!arguments.quiet && (arguments.explain || !arguments.settings.empty()))
        log_warning("--explain and --set apply to scenarios, and " + operand + " is " + file.kind);
      continue;
    }
    const CheckedDesign design = check_design(*file.scenario);
    verdicts.back()[4] = design.words;
    verdicts.back()[5] = design.key;
    if (!arguments.explain) worst = std::max(worst, design.kind);  // --explain prints values instead of the verdict.
    if (!arguments.quiet)
      for (const std::string& flaw : design.flaws) log_warning(fmt::format("{}: {}", operand, flaw));
    for (const Explanation& one : file.scenario->explanations) values.push_back({one.path, one.value, one.source});
  }
  const Format format = arguments.format.value_or(Format::table);
  // Programs count on the four columns of CSV.
  std::vector<std::string> names{"scenario", "verdict", "kind", "command", "design", "design_verdict"};
  names.resize(format == Format::csv ? 4 : format == Format::json || format == Format::jsonl ? 6 : 5);
  for (std::vector<std::string>& row : verdicts) row.resize(names.size());
  const Exit printed = print(arguments.explain ? rows_as(format, {"path", "value", "source"}, values) : rows_as(format, names, verdicts));
  return enforced_exit(exit == Exit::fine ? printed : exit, worst, enforced_by(arguments));
}

Exit list(const Arguments& arguments) {
  const Catalogs& catalogs = embedded_catalogs();
  std::vector<std::vector<std::string>> rows;
  for (const std::string& name : library_names()) {
    const auto loaded = load(name + ".yaml", catalogs, {});
    rows.push_back({"scenarios", name, loaded ? loaded->scenario.metadata.question : "(cannot be read)"});
  }
  for (const std::string& name : sweep_names()) {
    const auto sweep = read_sweep_file(library_file(name)->text, name);
    rows.push_back({"sweeps", name, sweep ? sweep->beside.metadata.question : "(cannot be read)"});
  }
  for (const ProfileEntry& entry : catalogs.profiles)
    rows.push_back({"profiles", entry.profile.name, entry.aliases.empty() ? "" : "also " + with_commas(entry.aliases)});
  for (const FaultCatalog& catalog : catalogs.faults) {
    std::vector<std::string> names;
    for (const failure::Mode& mode : catalog.modes) names.push_back(mode.name);
    rows.push_back({"faults", catalog.name, with_commas(names)});
  }
  for (const Distances& distances : catalogs.distances)
    rows.push_back({"distances", distances.name, std::to_string(distances.pairs.size()) + " pairs of regions"});
  for (const DiskType& disk : catalogs.disks) rows.push_back({"disks", disk.name, "fsync " + disk.fsync.text()});
  for (const auto& book : catalogs.prices)
    rows.push_back({"prices", book->name, book->currency + "; machines " + with_commas(cost::machine_types(*book))});
  for (const auto& library : catalogs.clients) rows.push_back({"clients", library->name, library->title});
  put_starters_first(rows);

  if (arguments.operands.empty() && arguments.format.value_or(Format::table) == Format::table) {
    const std::size_t columns = text_columns();
    return print(arguments.full ? list_overview(rows, columns) : starter_list(rows, columns));
  }
  if (!arguments.operands.empty()) {
    const std::vector<std::string> kinds{"scenarios", "sweeps", "profiles", "faults", "distances", "disks", "prices", "clients"};
    const std::string& wanted = arguments.operands.front();
    if (std::find(kinds.begin(), kinds.end(), wanted) == kinds.end()) {
      log_error("there is no list called " + shown(wanted) + suggest(wanted, kinds));
      return Exit::usage;
    }
    std::erase_if(rows, [&](const auto& row) { return row.front() != wanted; });
  }
  return print(rows_as(arguments.format.value_or(Format::table), {"kind", "name", "what"}, rows));
}

Exit schema(const Arguments& arguments) {
  const std::string text = arguments.format == Format::markdown ? format_page() : json_schema();
  if (arguments.out.empty()) return print(text);
  if (const auto written = write_output(arguments.out, text); !written) {
    log_errors(written.error());
    return Exit::input_or_output;
  }
  return Exit::fine;
}

Exit version(const Arguments& arguments) {
  const Format format = arguments.format.value_or(Format::table);
  if (format == Format::table) return print(std::string("nines ") + program_version() + " (sources " + program_sources() + ")\n");
  if (format == Format::json) return print(Json{{"tool", "nines"}, {"version", program_version()}, {"sources", program_sources()}}.dump(2) + '\n');
  return print(rows_as(format, {"tool", "version", "sources"}, {{"nines", program_version(), program_sources()}}));
}

Exit help(const Arguments& arguments) {
  const std::size_t columns = text_columns();
  if (arguments.operands.empty()) return print(arguments.full ? full_help_text(columns) : help_text(columns));
  const std::string& name = arguments.operands.front();
  if (name == "terms") return print(terms_text());
  const bool is_command = std::any_of(commands().begin(), commands().end(), [&](const CommandText& text) { return name == text.name; });
  if (const auto term = term_text(name); term && !is_command) return print(*term);
  const auto command = command_called(name);
  return command ? print(help_text(*command, columns)) : Exit::usage;
}

}  // namespace nines::scenarios
