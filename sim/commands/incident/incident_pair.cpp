#include "sim/commands/incident/incident_pair.hpp"

#include <algorithm>
#include <tuple>
#include <vector>

#include "analysis/report/layout.hpp"
#include "analysis/report/rewording.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/text.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/schema/script_terms.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "sim/commands/incident/film.hpp"
#include "sim/commands/incident/incident_answer.hpp"
#include "sim/commands/incident/incident_result.hpp"

namespace nines::scenarios {
namespace {

const Cluster& cluster_played(const PairedDesign& design) { return design.scenario.clusters[design.played.incident.cluster]; }

std::string in_own_words(const std::string& text, const PairedDesign& design) { return analysis::reworded(text, table_words_of(design.scenario)); }

// What the reader must know to compare the two.
std::vector<std::string> pair_notes(const DesignPair& pair) {
  const bool has_same_places = std::ranges::equal(pair[0].played.faults, pair[1].played.faults, {}, &IncidentFault::what, &IncidentFault::what);
  const char* place = pair[0].hits_leader ? "In each design, the fault hits a location that hosts a leader."
                      : has_same_places   ? "The fault hits the same location in both designs."
                                          : "In each design, the fault hits the first location of that kind.";
  std::vector<std::string> notes{std::string(place) + " The impact could be larger in a different location."};
  const auto sent = [&](std::size_t side) { return static_cast<double>(pair[side].played.timeline.total.offered); };
  const auto kind = [&](std::size_t side) { return std::string(command_words(cluster_played(pair[side]))); };
  if (pair[0].played.incident.load.kind != workload::Load::Kind::closed &&
      (kind(0) != kind(1) || std::max(sent(0), sent(1)) > 1.1 * std::min(sent(0), sent(1)) + 30))
    notes.emplace_back("The loads differ, so compare the completion rates rather than the numbers of failed requests.");
  notes.emplace_back("Each design is simulated once, so small differences may be due to chance.");
  return notes;
}

std::string marked_verdict(const IncidentResult& result) {
  constexpr std::array marks{"✓ ", "▲ ", "✗ ", "? "};
  return marks.at(static_cast<std::size_t>(result.outcome)) + result.verdict;
}

std::string first_faults(const Played& played) {
  constexpr std::size_t most = 2;
  std::string words;
  for (std::size_t f = 0; f < std::min(most, played.faults.size()); ++f) words += (f > 0 ? " " : "") + analysis::plain(fault_line(played.faults[f]));
  if (played.faults.size() > most) words += " The script has " + analysis::counted(played.faults.size() - most, "more faults") + '.';
  return words.empty() ? "none" : words;
}

analysis::Table pair_table(const DesignPair& pair, const std::array<IncidentResult, 2>& results) {
  analysis::Table table = analysis::answer_table({"", analysis::plain(pair[0].name), analysis::plain(pair[1].name)});
  const auto add = [&](const std::string& title, const auto& cell) {
    table.rows.push_back({title, in_own_words(cell(pair[0], results[0]), pair[0]), in_own_words(cell(pair[1], results[1]), pair[1])});
  };
  using Design = const PairedDesign&;
  using Figures = const IncidentResult&;
  add("Fault", [](Design one, Figures) { return first_faults(one.played); });
  add("Result", [](Design, Figures one) { return marked_verdict(one); });
  add("Failed requests", [](Design, Figures one) { return one.failed.text; });
  add("Completed", [](Design one, Figures) { return one.played.timeline.total.offered > 0 ? completed_words(one.played, cluster_played(one)) : "-"; });
  add(analysis::capitalized(results[0].stopped.label == results[1].stopped.label ? results[0].stopped.label : "without writes"),
      [](Design, Figures one) { return one.stopped.text + (one.stopped.note.empty() ? "" : " (" + one.stopped.note + ')'); });
  add("Time to recover", [](Design, Figures one) { return one.recovery.value ? one.recovery.text : one.recovery.note; });
  return table;
}

analysis::Table pair_sheet(const DesignPair& pair, const std::array<IncidentResult, 2>& results) {
  constexpr std::array outcomes{"recovers", "slowly", "stays_down", "unknown"};
  analysis::Table sheet{.key = "designs",
                        .title = "",
                        .method = "one simulation run per design",
                        .columns = {{"design", "", ""},
                                    {"fault", "", ""},
                                    {"outcome", "", ""},
                                    {"offered", "", "1"},
                                    {"completed", "", "1"},
                                    {"failed", "", "1"},
                                    {"longest_outage", "", "s"},
                                    {"recovery", "", "s"}},
                        .rows = {},
                        .notes = {}};
  const auto number = [](std::optional<double> value) { return analysis::Cell{"", value}; };
  for (std::size_t side = 0; side < pair.size(); ++side) {
    const Played& played = pair[side].played;
    const IncidentResult& result = results[side];
    sheet.rows.push_back({{pair[side].name},
                          {played.faults.empty() ? "" : played.faults.front().what},
                          {outcomes.at(static_cast<std::size_t>(result.outcome))},
                          number(static_cast<double>(played.timeline.total.offered)),
                          number(static_cast<double>(played.timeline.total.completed)),
                          number(result.failed.value),
                          number(result.stopped.value),
                          number(result.recovery.value)});
  }
  return sheet;
}

}  // namespace

bool names_the_leader(const Incident& incident) {
  return std::ranges::any_of(incident.script, [](const failure::ScriptedFault& fault) {
    return !fault.on.empty() && std::ranges::count(leader_places, fault.on.front(), &LeaderPlace::name) > 0;
  });
}

bool have_same_faults(const Incident& one, const Incident& other) {
  const auto fault = [](const failure::ScriptedFault& it) { return std::tie(it.at, it.mode, it.on, it.duration, it.extra_delay, it.loss); };
  const auto exports = [](const Incident::ExportStop& it) { return std::tie(it.at, it.duration); };
  const auto component = [](const Incident::ComponentStop& it) { return std::tie(it.at, it.duration, it.on, it.effect, it.cut_from); };
  const auto step = [](const world::MemberStep& it) { return std::tie(it.at, it.what, it.broker, it.to); };
  return std::ranges::equal(one.script, other.script, {}, fault, fault) && std::ranges::equal(one.export_stops, other.export_stops, {}, exports, exports) &&
         std::ranges::equal(one.component_stops, other.component_stops, {}, component, component) &&
         std::ranges::equal(one.member_steps, other.member_steps, {}, step, step);
}

analysis::Book pair_book(const DesignPair& pair) {
  const std::array results{incident_result(pair[0].played, cluster_played(pair[0])), incident_result(pair[1].played, cluster_played(pair[1]))};
  analysis::Book book;
  book.title = pair[0].name + " and " + pair[1].name + " under the same fault, each simulated for " +
               analysis::exact_time_said(seconds(pair[0].played.incident.length));
  for (const std::string& note : pair_notes(pair)) book.answer.sentences.emplace_back(note);
  for (const PairedDesign& design : pair) {
    const analysis::ShortAnswer own = answer_of(design.played, design.scenario);
    const std::string name = analysis::plain(design.name) + ": ";
    for (const std::string& alarm : own.alarms) book.answer.alarms.push_back(name + in_own_words(alarm, design));
  }
  book.answer.table = pair_table(pair, results);
  book.sheets = {pair_sheet(pair, results)};
  return book;
}

std::string pair_film(const DesignPair& pair) {
  std::array films{film_of(pair[0].scenario, pair[0].played), film_of(pair[1].scenario, pair[1].played)};
  for (std::size_t side = 0; side < pair.size(); ++side) films[side].scenario = pair[side].name;
  return html(films[0], films[1], pair_notes(pair));
}

}  // namespace nines::scenarios
