#include "sim/commands/explain/explain.hpp"

#include <algorithm>
#include <cctype>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "analysis/exact/full_disks.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/text.hpp"
#include "sim/commands/explain/client_setting.hpp"
#include "sim/commands/explain/explain_load.hpp"
#include "sim/commands/explain/explain_sheets.hpp"
#include "sim/commands/explain/explain_start.hpp"
#include "sim/commands/explain/explain_structure.hpp"
#include "sim/commands/explain/explanation.hpp"
#include "sim/commands/explain/remedy.hpp"
#include "sim/commands/explain/repair/search.hpp"
#include "sim/commands/explain/request_causes.hpp"
#include "sim/commands/explain/variants.hpp"
#include "sim/run/conclusion.hpp"
#include "sim/run/figures/parts.hpp"
#include "sim/run/figures/people.hpp"
#include "sim/run/figures/ranking_words.hpp"

namespace nines::scenarios {
namespace {

using analysis::significant;

std::string told(const Departure& one) {
  std::string text = static_cast<char>(std::toupper(static_cast<unsigned char>(one.what.front()))) + one.what.substr(1) + ". " + one.sentence;
  if (one.minutes_a_year && *one.minutes_a_year <= 0) return text + " By itself, " + one.instead + " would not help here.";
  if (one.minutes_a_year)
    text += " Compared with " + one.instead + ", this adds " + significant(*one.minutes_a_year, 3) + " minutes a year in which " + one.of + '.';
  return text;
}

void add_departures(Variants& variants, analysis::Book& book) {
  const auto departures = departures_of(variants);
  if (departures.empty()) return;
  for (const Departure& one : departures) book.headline.push_back(told(one));
  book.sheets.push_back(departures_sheet(departures));
}

std::string title_of(const Metadata& scenario) { return scenario.name + (scenario.question.empty() ? "" : ": " + scenario.question); }

// The end of the keys of a cluster's tables: ".orders" if there are several clusters.
std::string sheet_suffix(const world::Options& world, std::size_t cluster) {
  return world.clusters.size() > 1 ? "." + world.clusters[cluster].name : std::string();
}

// Divides the downtime into the time without a quorum and the rest.
std::string division_of(const Diagnosis::Solved& solved, const world::Options& world, double full_disks) {
  const auto time = [](double share) { return analysis::time_said(share * seconds_a_year); };
  const bool has_lockouts = std::ranges::count(world.modes, failure::Effect::cut_clients, &failure::Mode::effect) > 0;
  const analysis::Recurring& lost = solved.why.lost;
  std::string precision = lost.off > 0 ? "± " + time(lost.off) : "exact";
  if (lost.unexamined > 0) precision += fmt::format(", up to {} more in states that were not examined", time(lost.unexamined));
  return fmt::format(
      "Quorum losses cause {0} of downtime a year ({3}). There are {1} per year, and they last {2} on average. Another {4} (± {5}, simulated) comes "
      "from {6}{7}.",
      time(lost.fraction), significant(lost.per_s * seconds_a_year, 3), lost.per_s > 0 ? analysis::human_time(lost.mean_s(), 3) : "-", precision,
      time(solved.gaps.some().value), time(1.96 * solved.gaps.some().error),
      has_lockouts ? "elections, restarts and clients that are locked out" : "elections and restarts",
      full_disks > 0 ? ", and " + time(full_disks) + " from full disks" : "");
}

// The parts of a withheld figure are not known either.
bool withholds(const Evaluation& evaluation, std::size_t cluster, const char* name) {
  const analysis::Metric* metric = analysis::find(evaluation.report().metrics, metric_prefix(evaluation.world(), cluster) + name);
  return metric != nullptr && is_withheld(*metric);
}

void add_cluster(const Evaluation& evaluation, std::size_t c, analysis::Book& book) {
  const world::Options& world = evaluation.world();
  const auto& [places, cuts, solution, loss] = evaluation.diagnosis().clusters[c];
  const bool has_downtime = !withholds(evaluation, c, analysis::named::downtime);
  const auto* solved = solution && has_downtime ? &*solution : nullptr;
  const std::string of = sheet_suffix(world, c), name = of.empty() ? std::string() : world.clusters[c].name + ": ";
  const auto add = [&](analysis::Table sheet) { book.sheets.emplace_back(std::move(sheet)).key += of; };
  const analysis::Metrics& metrics = evaluation.report().metrics;
  if (const auto* down = analysis::find(metrics, metric_prefix(world, c) + analysis::named::downtime); down != nullptr && down->value)
    book.headline.push_back(fmt::format("{}{} nines: {} a year in which at least one partition does not accept writes.", name,
                                        nines_text(*down->value / minutes_a_year), analysis::time_said(60 * *down->value)));
  if (solved) book.headline.push_back(division_of(*solved, world, analysis::full_disk_shares(evaluation.world(), c).some.value));
  if (has_downtime)
    add(solved ? attribution_sheet(solved->why, places.modes, solved->gaps) : counted_causes_sheet(shares_of(metrics, metric_prefix(world, c))));
  const bool has_requests = !withholds(evaluation, c, analysis::named::requests_succeeded);
  for (const analysis::Table& sheet :
       {has_requests ? request_causes_sheet(request_losses(evaluation, c)) : analysis::Table{}, client_settings_sheet(evaluation.scenario().clusters[c])})
    if (!sheet.rows.empty()) add(sheet);
  if (solved || !places.atoms.empty()) add_structure(world, places, c, cuts, solved ? Numbers::with : Numbers::without, of, book);
  if (solved && solved->repairs_wait)
    book.notes.push_back(
        name +
        "Repairs wait for a crew or for working hours. The tables of causes and of importance instead assume that repairs start at once and take " +
        significant(solved->why.longer, 3) + " times as long. That gives the same time without a quorum.");
  if (solved && solved->sensitivity) {
    add(tornado_sheet(*solved->sensitivity, places.modes));
    add(purchase_sheet(*solved->sensitivity, places.modes));
  }
  if (auto starts = start_sheet(world, c)) add(std::move(*starts));
  if (withholds(evaluation, c, analysis::named::data_loss)) return;
  if (!loss) {
    for (const Error& why_not : loss.error())
      book.notes.push_back(name + "Acknowledged commands lost: cannot be computed analytically (" + why_not.what + ").");
  } else if (loss->modes.empty()) {
    book.notes.push_back(name + "Acknowledged commands lost: not computed, because no failure mode wipes a disk.");
  } else {
    add(data_loss_sheet(*loss, places.modes));
    for (const world::BackupRestore& restore : world.restores)
      if (restore.cluster == c) add(backup_sheet(restore, *loss));
  }
}

analysis::Table remedy_sheet(const Improvement& remedy) {
  analysis::Table sheet{.key = "remedy",
                        .title = "To meet the requirements: " + remedy.what,
                        .method = "the cheapest of the changes tried that misses no requirement",
                        .columns = {analysis::verbatim_column("path", "write"), analysis::verbatim_column("value", "as")},
                        .rows = {},
                        .notes = {}};
  for (const Setting& setting : remedy.settings) sheet.rows.push_back({{setting.path}, {setting.value}});
  return sheet;
}

analysis::Table repair_sheet(const Improvement& change) {
  analysis::Table sheet = remedy_sheet(change);
  sheet.key = "repair";
  sheet.title = "To make the design work: " + change.what;
  sheet.method = "in each of up to five rounds, the cheapest change that fixes the most problems";
  return sheet;
}

Explained with_outcome(analysis::Book book, const Variants& variants) {
  Outcome outcome = variants.outcome();
  outcome.add(variants.base().stop(), variants.base().broken());
  if (outcome.stop != Stop::budget) book.answer.sentences.emplace_back("The run was stopped before all changes were evaluated.");
  return {.book = std::move(book), .stop = outcome.stop, .broken = std::move(outcome.broken), .under_way = {}};
}

Explained explanation(Variants& variants, const Catalogs& catalogs, const std::optional<repair::Repair>& repaired) {
  const Evaluation& evaluation = variants.base();
  const Scenario& scenario = evaluation.scenario();
  const world::Options& world = evaluation.world();
  const analysis::Report& report = evaluation.report();
  const Diagnosis& diagnosis = evaluation.diagnosis();
  const std::size_t clusters = world.clusters.size();
  analysis::Book book;
  book.title = title_of(scenario.metadata);
  book.designs = {{scenario.metadata.name, report.metrics, report.alarms, analysis::verdict_of(report)}};
  for (std::size_t c = 0; c < clusters; ++c) add_cluster(evaluation, c, book);
  const auto is_unknown_capability = [](const analysis::Metric& metric) {
    return is_withheld(metric) && analysis::without_cluster(metric).starts_with("capability.");
  };
  if (!world.services.capabilities.empty() && std::ranges::none_of(report.metrics, is_unknown_capability))
    book.sheets.push_back(diagnosis.capabilities.empty() ? counted_capability_sheet(world, report.metrics) : capability_sheet(world, diagnosis.capabilities));
  book.notes.push_back(diagnosis.assumptions);
  add_departures(variants, book);
  for (std::size_t c = 0; c < clusters; ++c) add_survival(world, c, sheet_suffix(world, c), book);
  if (auto people = people_sheet(scenario, world)) book.sheets.push_back(std::move(*people));
  for (std::size_t c = 0; c < clusters; ++c) {
    const Numbers throughput = withholds(evaluation, c, analysis::named::throughput_healthy) ? Numbers::without : Numbers::with;
    add_load(scenario, world, c, throughput, sheet_suffix(world, c), book);
  }
  // An unstable cluster needs other timers or disks first.
  const bool is_unstable =
      std::any_of(report.alarms.begin(), report.alarms.end(), [](const auto& alarm) { return alarm.kind == analysis::Alarm::Kind::unstable; });
  // No change can be said to save downtime that is not known.
  const bool lacks_downtime = std::ranges::any_of(
      report.metrics, [](const analysis::Metric& metric) { return is_withheld(metric) && is_called(metric, analysis::named::downtime); });
  const bool needs_repair = is_unstable || lacks_downtime;
  std::vector<std::vector<Improvement>> improvements;
  for (std::size_t c = 0; c < clusters; ++c) {
    if (!needs_repair) improvements.push_back(improvements_of(variants, c, catalogs));
    book.sheets.emplace_back(improvements_sheet(needs_repair ? std::vector<Improvement>{} : improvements.back())).key += sheet_suffix(world, c);
  }
  for (std::size_t c = 0; c < improvements.size(); ++c) {
    std::vector<RankedPair> pairs;
    for (const Improvement& one : improvements[c])
      if (one.ranking) pairs.push_back({one.what, "no change", *one.ranking});
    if (!pairs.empty()) book.sheets.emplace_back(ranking_sheet(pairs)).key += sheet_suffix(world, c);
  }
  std::vector<std::optional<Protection>> protections;
  for (std::size_t c = 0; !lacks_downtime && c < clusters; ++c)
    if (const auto& found = protections.emplace_back(protection_of(variants, c)))
      book.sheets.emplace_back(protection_sheet(*found, report.subject.clusters[c].site)).key += sheet_suffix(world, c);
  // After a stop, an empty list does not mean that nothing helps.
  while (!improvements.empty() && improvements.back().empty() && (evaluation.stop() != Stop::budget || !variants.outcome().is_whole()))
    improvements.pop_back();
  const std::optional<Improvement> remedy = !needs_repair && !repaired ? remedy_of(variants, catalogs) : std::nullopt;
  if (remedy) book.sheets.push_back(remedy_sheet(*remedy));
  if (repaired) book.sheets.push_back(repair_sheet(repaired->change));
  book.answer = explained(evaluation, improvements, protections, remedy, repaired);
  return with_outcome(std::move(book), variants);
}

}  // namespace

Explained explain(const Source& source, const Evaluation& evaluation, const Request& request) {
  Variants variants(evaluation, request, source);
  const std::optional<repair::Repair> repaired = repair::repair_of(source, variants, request);
  return explanation(variants, source.catalogs(), repaired);
}

Explained against_reference(const Evaluation& evaluation, const Request& request) {
  Variants variants(evaluation, request);
  analysis::Book book{.title = title_of(evaluation.scenario().metadata), .headline = {}, .sheets = {}, .notes = {}};
  add_departures(variants, book);
  if (book.sheets.empty()) book.headline.emplace_back("The design follows the reference architecture.");
  return with_outcome(std::move(book), variants);
}

}  // namespace nines::scenarios
