#include "sim/cli/commands/observed.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "scenarios/reader/text/files.hpp"
#include "sim/cli/answer_files.hpp"
#include "sim/cli/commands.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/options/words.hpp"
#include "sim/cli/output_file.hpp"
#include "sim/cli/request.hpp"
#include "sim/cli/view.hpp"
#include "sim/commands/advise/helm/helm_values.hpp"
#include "sim/commands/incident/observed/drill.hpp"
#include "sim/commands/incident/observed/drill_answer.hpp"
#include "sim/commands/incident/observed/period.hpp"
#include "analysis/report/document.hpp"

namespace nines::scenarios {
namespace {

Exit logged_as(Exit exit, const Errors& errors) {
  if (errors.front().place.file.empty() || exit == Exit::input_or_output)
    log_errors(errors);
  else
    log_plain(render(errors, std::string_view()));  // Without the lines of the log.
  return exit;
}

Exit show_agreement(const Arguments& arguments, const analysis::Book& book, Agreement agreement, const std::string& page = {}) {
  const auto text_in = [&](Format format) {
    if (format == Format::html) return page;
    if (format == Format::csv) return csv(book.sheets.front());
    return format == Format::json ? json(book) : format == Format::markdown ? markdown(document_of(book)) : text(book);
  };
  const Result<void> written = AnswerWriter(arguments).write(text_in);
  const Format format = arguments.format.value_or(Format::table);
  const Exit printed = format == Format::table ? print(book, arguments) : print(text_in(format));
  if (!written) return logged_as(Exit::input_or_output, written.error());
  if (printed != Exit::fine || agreement == Agreement::agrees) return printed;
  return agreement == Agreement::differs ? Exit::expectation_failed : Exit::expectation_undecided;
}

Exit write_drill(const Arguments& arguments, const Scenario& scenario, const Drill& drill) {
  const DrillForecast forecast(scenario, drill);
  Sampling sampling = sampling_for(forecast);
  if (arguments.incident.clients) sampling.clients = static_cast<std::uint32_t>(*arguments.incident.clients);
  const std::string next = arguments.canonical() + " --observed requests.csv -o drill.html";
  const DrillPods pods{helm_pods(scenario), helm_broker_container};
  const auto written = write_output(arguments.observed.drill, drill_text(scenario, drill, forecast, sampling, pods, next));
  if (!written) return logged_as(Exit::input_or_output, written.error());
  DrillAnswer answer = planned_drill(scenario, drill, forecast, sampling);
  answer.book.answer.next = {"The instructions are in " + shown(arguments.observed.drill) + '.'};
  return show_agreement(arguments, answer.book, answer.agreement, drill_page(answer));
}

// With the options that say how to read the log.
std::string updating_command(const Arguments& arguments, const Scenario& scenario, Duration window) {
  std::vector<std::string> words{"nines",   "fit", arguments.observed.log, "--window", fmt::format("{:g}days", seconds(window) / seconds(24h)),
                                 "--update"};
  const auto add = [&](const char* option, const std::string& prefix, const std::string& value, const std::string& usual = {}) {
    if (value != usual) words.insert(words.end(), {option, prefix + value});
  };
  const IncidentColumns &columns = arguments.fit.columns, usual;
  add("--catalog", "", scenario.catalogs.faults, FitOptions{}.catalog);
  add("--column", "start=", columns.start, usual.start);
  add("--column", "end=", columns.end, usual.end);
  add("--column", "duration=", columns.duration);
  for (const std::string& name : columns.element) add("--column", "element=", name, usual.element.front());
  for (const std::string& name : columns.cause) add("--column", "cause=", name);
  for (const auto& [name, value] : columns.where) add("--where", name, '=' + value);
  add("--dates", "", columns.dates ? Enum<Dates>::word(*columns.dates) : "");
  add("--decimal", "", columns.decimal ? Enum<DecimalMark>::word(*columns.decimal) : "");
  add("--gaps", "", columns.gaps ? Enum<MissingSamples>::word(*columns.gaps) : "");
  add("--duration-unit", "", columns.duration_unit);
  add("--open-until", "", columns.open_until);
  add("--time-format", "", columns.time_format);
  return shell_line(words);
}

}  // namespace

Exit answer_drill(const Arguments& arguments, const Source& source, const Incident& incident) {
  const ObservedOptions& options = arguments.observed;
  const Result<Drill> drill = drill_of(source.scenario(), incident);
  if (!drill) return logged_as(Exit::usage, drill.error());
  if (!options.drill.empty()) return write_drill(arguments, source.scenario(), *drill);
  Result<std::string> saved = read_text(options.log, request_log_most_bytes);
  if (!saved) return logged_as(Exit::input_or_output, saved.error());
  const Result<RequestLog> log = read_requests_log(std::move(*saved), options.log, arguments.fit.columns);
  if (!log) return logged_as(Exit::scenario_invalid, log.error());
  const auto clients = static_cast<std::uint32_t>(arguments.incident.clients.value_or(usual_drill_clients));
  const auto fault_at_s = options.fault_at ? std::optional(seconds(*options.fault_at)) : std::nullopt;
  const DrillForecast forecast(source.scenario(), *drill);
  const Observation seen = observation_of(*log, drill->fault_s(), fault_at_s, {.clients = clients, .servers = forecast.servers_in_turn()});
  DrillAnswer answer = observed_drill(source, *drill, forecast, seen);
  if (!writes(arguments, Format::html)) answer.book.answer.next = {"Add -o drill.html to get a chart of both curves."};
  return show_agreement(arguments, answer.book, answer.agreement, drill_page(answer));
}

Exit answer_period(const Arguments& arguments, const Source& source) {
  const Scenario& scenario = source.scenario();
  if (source.inputs().trace) return logged_as(Exit::usage, {{{}, "--observed needs a forecast, but this scenario replays a trace"}});
  const auto log = outage_log(arguments.observed.log, arguments.fit);
  if (!log) return log.error();
  const Duration window = arguments.fit.window.value_or(log->coverage.window.value_or(0s));
  if (window <= 0s)
    return logged_as(
        Exit::usage,
        {{{}, "--observed needs the period that the log covers, including the time without outages. Add --window, for example --window 92days"}});
  const Duration shortest = arguments.observed.shortest.value_or(1min);
  const Result<PeriodOutages> seen = outages_in(*log, window, shortest);
  if (!seen) return logged_as(Exit::scenario_invalid, seen.error());
  ObservedPeriod period{scenario.metadata.name, std::max<Duration>(1s, from_seconds(log->observed * seconds(window))), shortest, *seen};
  if (const Result<void> added = add_forecast(source, arguments.threads(), period); !added) return logged_as(Exit::internal_error, added.error());
  const PeriodVerdict verdict = verdict_on(period.seen, period.simulated);
  analysis::Book book = book_of(period, verdict);
  if (log->elements.size() > 1)
    book.answer.alarms.push_back(
        fmt::format("The log contains {} services, and all of them are counted as this cluster. Select one with --where.", log->elements.size()));
  const auto has_no_length = [](const IncidentRecord& record) { return record.end == record.start; };
  if (const auto rows = std::ranges::count_if(log->records, has_no_length); rows > 0 && shortest > 0s)
    book.answer.alarms.push_back(
        fmt::format("Records with the same start and end ({}) are not counted as outages. Add a time of day or a duration to them.", rows));
  const bool names_element = log->subject == IncidentLog::Subject::elements;
  book.answer.next = {"To update the rates, run: " + updating_command(arguments, scenario, window) + (names_element ? " --scope cluster --elements 1" : "")};
  return show_agreement(arguments, book, verdict.agreement);
}

}  // namespace nines::scenarios
