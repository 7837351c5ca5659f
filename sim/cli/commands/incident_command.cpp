#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "analysis/export/run_reading.hpp"
#include "analysis/export/timeline_file.hpp"
#include "scenarios/reader/schema/scaling.hpp"
#include "sim/cli/answer_files.hpp"
#include "sim/cli/commands.hpp"
#include "sim/cli/commands/incident_choice.hpp"
#include "sim/cli/commands/observed.hpp"
#include "sim/cli/load.hpp"
#include "sim/cli/log.hpp"
#include "sim/cli/options/words.hpp"
#include "sim/cli/signals.hpp"
#include "sim/cli/view.hpp"
#include "sim/commands/incident/film.hpp"
#include "sim/commands/incident/incident.hpp"
#include "sim/commands/incident/incident_pair.hpp"
#include "sim/commands/incident/incident_report.hpp"
#include "sim/run/source/stored_texts.hpp"
#include "analysis/report/document.hpp"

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
    case Format::markdown: return markdown(document_of(book_of(played, scenario, Readers::people)));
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

// Reads the recorded arrivals of an incident, checks its load, and gives the scenario room for the brokers that it adds.
Exit complete_incident(const Arguments& arguments, Loaded& loaded, Incident& incident) {
  if (!incident.arrivals.empty()) {
    if (const auto read = load_arrivals(arguments, loaded, incident); !read) {
      log_plain(read.error().text);
      return read.error().exit;
    }
  }
  if (!has_load(incident)) {
    log_error("an incident needs a load. Add --rate 100/s or --clients 200, or set 'load' in the scenario " + shown(arguments.operands.front()));
    return Exit::scenario_invalid;
  }
  if (scales(incident.member_steps)) loaded.scenario = with_room_for(incident.member_steps, loaded.scenario);
  return Exit::fine;
}

tl::expected<Played, Exit> play_or_log(const Scenario& scenario, const Incident& incident) {
  auto played = play(scenario, incident, scenario.simulation.seed, [] { return stop_asked(); });
  if (played) return std::move(*played);
  const bool is_interrupted = played.error().cause == NotPlayed::Cause::interrupted;
  log_error(is_interrupted ? "interrupted, so nothing was written" : played.error().why);
  return tl::unexpected<Exit>(is_interrupted ? Exit::interrupted : Exit::scenario_invalid);
}

// One of two designs, with the command line that names only this one.
struct IncidentSide {
  Arguments arguments;
  Loaded loaded;
  Incident incident{};
};

// Without --fault and --incident, both designs lose the zone of their leader. If neither has a second zone, they lose its node.
IncidentOptions options_for_both(IncidentOptions options, const std::vector<IncidentSide>& sides) {
  if (!options.fault.mode.empty() || !options.name.empty()) return options;
  const auto has_zones = [](const IncidentSide& side) {
    const Scenario& scenario = side.loaded.scenario;
    std::set<std::string> zones;
    for (const NodePool& pool : scenario.topology.pools)
      if (std::ranges::count(scenario.clusters.front().pools, pool.name) > 0) zones.insert(pool.occupied.begin(), pool.occupied.end());
    return zones.size() > 1;
  };
  options.length = options.length.value_or(6min);
  options.fault = {.mode = "stop", .on = std::ranges::any_of(sides, has_zones) ? "leader/zone" : "leader/node", .lasts = *options.length / 3};
  return options;
}

tl::expected<std::vector<IncidentSide>, Exit> sides_of_incident(const Arguments& arguments) {
  std::vector<IncidentSide> sides;
  for (const std::string& operand : arguments.operands) {
    if (analysis::is_hdf5(operand)) {
      log_error(shown(operand) + " is a result file. To simulate an incident for two designs, give their scenarios");
      return tl::unexpected<Exit>(Exit::usage);
    }
    Arguments alone = arguments;
    alone.operands = {operand};
    auto loaded = load(alone);
    if (!loaded) return tl::unexpected<Exit>(loaded.error());
    sides.push_back({std::move(alone), std::move(*loaded)});
  }
  const IncidentOptions options = options_for_both(arguments.incident, sides);
  for (IncidentSide& side : sides) {
    auto incident = chosen_incident(side.loaded.scenario, side.loaded.source->catalogs(), options);
    if (!incident) {
      log_error("both designs need the same fault, but this one does not apply to " + shown(side.arguments.operands.front()) +
                ". For a fault that applies to any design, use --fault stop --on leader/zone");
      return tl::unexpected<Exit>(Exit::usage);
    }
    side.incident = std::move(*incident);
    if (const Exit exit = complete_incident(side.arguments, side.loaded, side.incident); exit != Exit::fine) return tl::unexpected<Exit>(exit);
  }
  if (!options.name.empty() && !have_same_faults(sides[0].incident, sides[1].incident)) {
    log_error("the two designs have different scripts for the incident " + shown(options.name) + ". Make them identical, or use --fault");
    return tl::unexpected<Exit>(Exit::usage);
  }
  sides[0].incident.length = sides[1].incident.length = std::max(sides[0].incident.length, sides[1].incident.length);
  return sides;
}

Exit incident_of_two(const Arguments& arguments) {
  auto sides = sides_of_incident(arguments);
  if (!sides) return sides.error();
  listen_to_signals();
  auto out = AnswerWriter::open(arguments);
  if (!out) {
    log_errors(out.error());
    return Exit::input_or_output;
  }
  const bool share_name = sides->front().loaded.scenario.metadata.name == sides->back().loaded.scenario.metadata.name;
  DesignPair pair;
  for (std::size_t i = 0; i < pair.size(); ++i) {
    const IncidentSide& side = sides->at(i);
    const Scenario& scenario = side.loaded.scenario;
    auto played = play_or_log(scenario, side.incident);
    if (!played) return played.error();
    pair[i] = {share_name ? arguments.operands[i] : scenario.metadata.name, scenario, std::move(*played), names_the_leader(side.incident)};
  }
  analysis::Book book = pair_book(pair);
  const auto text_in = [&](Format format) {
    switch (format) {
      case Format::json: return json(book);
      case Format::html: return pair_film(pair);
      case Format::csv: return csv(book.sheets.front());
      case Format::markdown: return markdown(document_of(book));
      default: return text(book, analysis::View{});
    }
  };
  const auto written = out->write(text_in);
  if (!written) log_errors(written.error());
  const Format format = arguments.format.value_or(Format::table);
  if (format == Format::table && !writes(arguments, Format::html)) book.answer.next = {"Add -o film.html to get an animated replay."};
  const Exit printed = format == Format::table ? print(book, arguments) : print(text_in(format));
  return written ? printed : Exit::input_or_output;
}

}  // namespace

Exit incident(const Arguments& arguments) {
  if (arguments.operands.size() == 2) return incident_of_two(arguments);
  auto loaded = load(arguments, Wanted::scenario_or_incident);
  if (!loaded) return loaded.error();
  Scenario& scenario = loaded->scenario;
  auto incident = chosen_incident(scenario, loaded->source->catalogs(), arguments.incident);
  if (!incident) return Exit::usage;
  if (arguments.observed.is_asked()) return answer_drill(arguments, *loaded->source, *incident);
  if (const Exit exit = complete_incident(arguments, *loaded, *incident); exit != Exit::fine) return exit;
  listen_to_signals();
  auto out = AnswerWriter::open(arguments);
  auto timeline_files = out ? create_timeline_files(arguments) : fail(out.error());
  if (!timeline_files) {
    log_errors(timeline_files.error());
    return Exit::input_or_output;
  }
  const auto played = play_or_log(scenario, *incident);
  if (!played) return played.error();
  analysis::Provenance provenance;
  provenance.version = program_version();
  provenance.build = program_sources();
  provenance.attachments = loaded->attachments;
  provenance.scenario = scenario.metadata.name;
  provenance.question = scenario.metadata.question;
  provenance.scenario_text = loaded->text;
  provenance.command = arguments.canonical();
  provenance.seed = scenario.simulation.seed;
  const auto written = out->write(
      [&](Format format) { return text_of(*played, scenario, format); },
      [&](const AnswerFile& file) { return timeline_files->at(file.path).finish(played->deployment, played->timeline, without_comments(provenance)); });
  if (!written) log_errors(written.error());
  const Format format = arguments.format.value_or(Format::table);
  Exit printed = Exit::fine;
  if (format == Format::table) {
    analysis::Book book = book_of(*played, scenario, Readers::people);
    book.answer.next = {"To see how often this happens, run: " + command_line("run", arguments.operands.front())};
    if (!arguments.full) book.answer.next.emplace_back("Add --full to see the incident second by second.");
    if (!writes(arguments, Format::html)) book.answer.next.emplace_back("Add -o film.html to get an animated replay.");
    printed = print(book, arguments);
  } else {
    printed = print(text_of(*played, scenario, format));
  }
  return written ? printed : Exit::input_or_output;
}

}  // namespace nines::scenarios
