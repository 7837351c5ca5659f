#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "analysis/export/timeline_file.hpp"
#include "scenarios/cli/answer_files.hpp"
#include "scenarios/cli/commands.hpp"
#include "scenarios/cli/commands/incident_choice.hpp"
#include "scenarios/cli/commands/observed.hpp"
#include "scenarios/cli/load.hpp"
#include "scenarios/cli/log.hpp"
#include "scenarios/cli/signals.hpp"
#include "scenarios/cli/view.hpp"
#include "scenarios/cli/options/words.hpp"
#include "scenarios/incident/film.hpp"
#include "scenarios/incident/incident.hpp"
#include "scenarios/incident/incident_report.hpp"
#include "scenarios/schema/scaling.hpp"

namespace nines::scenarios {
namespace {

bool has_load(const Incident& incident) {
  return !incident.load.rates.empty() || !incident.load.instants.empty() || incident.load.kind == workload::Load::Kind::closed;
}

std::string text_of(const Played& played, const Scenario& scenario, Format format) {
  switch (format) {
    case Format::json: return json(book_of(played, scenario, Readers::programs));
    case Format::html: return html(film_of(scenario, played));
    case Format::csv: return csv_of(played);
    case Format::markdown: return markdown(book_of(played, scenario, Readers::people));
    default: return text(book_of(played, scenario, Readers::people));
  }
}

// The HDF5 files of -o, by their paths.
Result<std::map<std::string, analysis::TimelineFile>> create_timeline_files(const Arguments& arguments) {
  std::map<std::string, analysis::TimelineFile> files;
  for (const AnswerFile& file : answer_files(arguments)) {
    if (!file.is_data) continue;
    auto created = analysis::TimelineFile::create(file.path);
    if (!created) return fail(std::move(created.error()));
    files.emplace(file.path, std::move(*created));
  }
  return files;
}

}  // namespace

Exit incident(const Arguments& arguments) {
  auto loaded = load(arguments, Wanted::scenario_or_incident);
  if (!loaded) return loaded.error();
  Scenario& scenario = loaded->scenario;
  auto incident = chosen_incident(scenario, loaded->source->catalogs(), arguments.incident);
  if (!incident) return Exit::usage;
  if (arguments.observed.is_asked()) return answer_drill(arguments, *loaded->source, *incident);
  if (!incident->arrivals.empty()) {
    if (const auto read = load_arrivals(arguments, *loaded, *incident); !read) {
      log_plain(read.error().text);
      return read.error().exit;
    }
  }
  if (!has_load(*incident)) {
    log_error("an incident needs a load: add --rate 100/s or --clients 200, or 'load' in the scenario");
    return Exit::scenario_invalid;
  }
  if (scales(incident->member_steps)) scenario = with_room_for(incident->member_steps, scenario);
  listen_to_signals();
  auto out = AnswerWriter::open(arguments);
  auto timeline_files = out ? create_timeline_files(arguments) : fail(out.error());
  if (!timeline_files) {
    log_errors(timeline_files.error());
    return Exit::input_or_output;
  }
  const auto played = play(scenario, *incident, scenario.simulation.seed, [] { return stop_asked(); });
  if (!played && played.error().cause == NotPlayed::Cause::too_much) {
    log_error(played.error().why);
    return Exit::scenario_invalid;
  }
  if (!played) {
    log_error("interrupted: nothing is written");
    return Exit::interrupted;
  }
  analysis::Provenance provenance;
  provenance.version = program_version();
  provenance.build = program_sources();
  provenance.attachments = loaded->attachments;
  provenance.scenario = scenario.metadata.name;
  provenance.question = scenario.metadata.question;
  provenance.scenario_text = loaded->text;
  provenance.command = arguments.canonical();
  provenance.seed = scenario.simulation.seed;
  const auto written =
      out->write([&](Format format) { return text_of(*played, scenario, format); },
                 [&](const AnswerFile& file) { return timeline_files->at(file.path).finish(played->deployment, played->timeline, provenance); });
  if (!written) log_errors(written.error());
  const Format format = arguments.format.value_or(Format::table);
  Exit printed = Exit::fine;
  if (format == Format::table) {
    analysis::Book book = book_of(*played, scenario, Readers::people);
    book.answer.next = {"How often this happens: " + command_line("run", arguments.operands.front())};
    if (!arguments.full) book.answer.next.emplace_back("Second by second: --full");
    if (!writes(arguments, Format::html)) book.answer.next.emplace_back("As a film: -o film.html");
    printed = print(book, arguments);
  } else {
    printed = print(text_of(*played, scenario, format));
  }
  return written ? printed : Exit::input_or_output;
}

}  // namespace nines::scenarios
