#include "sim/commands/advise/advice_answer.hpp"

#include <algorithm>
#include <cmath>
#include <string>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "analysis/report/cluster_lines.hpp"
#include "analysis/report/format.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/product_lines.hpp"
#include "analysis/report/rewording.hpp"
#include "analysis/report/scorecard/total.hpp"
#include "analysis/report/verdict_scope.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/text.hpp"
#include "scenarios/reader/catalog/product.hpp"
#include "sim/commands/advise/answer/advice_board.hpp"
#include "sim/commands/advise/answer/advice_scorecards.hpp"
#include "sim/commands/advise/answer/advice_total.hpp"
#include "sim/commands/advise/claims/claim_words.hpp"
#include "sim/commands/advise/clients/client_plan.hpp"
#include "sim/commands/advise/installation.hpp"
#include "sim/commands/advise/lines.hpp"
#include "sim/commands/advise/locations.hpp"
#include "sim/commands/advise/plan/growth.hpp"
#include "sim/commands/advise/plan/option_words.hpp"
#include "sim/commands/advise/plan/plan_words.hpp"
#include "sim/commands/advise/plan/rebuild.hpp"
#include "sim/commands/advise/product_sizes.hpp"
#include "sim/commands/advise/requirement_words.hpp"
#include "sim/run/bill/bill_sheets.hpp"
#include "sim/run/bill/cost_answer.hpp"
#include "sim/run/evaluation.hpp"
#include "sim/run/figures/ranking_words.hpp"

namespace nines::scenarios {
namespace {

using analysis::AnswerLine;

// What the team runs differently if the search has chosen a database. It begins with a blank, or is empty.
std::string chosen_database_said(const Design& design, const Business& business) {
  if (!has_database(design) || business.storage) return {};
  const bool is_managed = design.installation->storage.value().hosting == Hosting::managed;
  return fmt::format(" Use {} as the secondary storage{}.", is_managed ? "managed PostgreSQL" : "your own PostgreSQL",
                     business.has("optimize") ? ", and Elasticsearch only for Optimize" : ", instead of Elasticsearch");
}

// "Run 3 brokers in 3 zones of eu-central-1, with 3 partitions and replication factor 3. The brokers need 3 machines of type m7g.large."
std::string recommendation(const Advice& advice) {
  const Design& design = advice.choice->design;
  const std::optional<Start>& start = advice.needs.start;
  const int machines = !start                                  ? design.brokers
                       : start->keeps >= Start::Keeps::brokers ? start->least_nodes
                                                               : std::max(design.brokers, start->least_nodes);
  const std::string cluster = analysis::plain(cluster_of(advice.needs));
  const char* verb = advice.fits ? "run " : "the closest design has ";
  std::string words = (cluster.empty() ? analysis::capitalized(verb) : fmt::format("For the cluster {}, {}", cluster, verb)) + words_of(design, advice.needs);
  const Product& product = product_of(advice.needs);
  if (design.partitions > 1) words += ", with " + product.words.partitions(static_cast<std::size_t>(design.partitions));
  if (design.copies > 1 && !(product.is_one_group && design.copies == design.brokers))
    words += (design.partitions > 1 ? " and " : ", with ") + ("replication factor " + std::to_string(design.copies));
  if (machines == design.brokers && machines > 1)
    words += fmt::format(". Each {} runs on its own {} machine", product.words.broker, design.machine);
  else
    words += fmt::format(". Use {} {} machine{}", machines, design.machine, machines == 1 ? "" : "s");
  words += advice.needs.least_disk_gib > 0 ? fmt::format(" with disks of {} GiB.", design.disk_gib) : ".";
  if (start && design.disk != start->disk) words += " Change the disk type to " + analysis::plain(design.disk) + '.';
  if (design.disk_bytes_per_s > 0) words += fmt::format(" Provision {:g} MiB/s of throughput for each disk.", design.disk_bytes_per_s / 0x1p20);
  if (is_one_machine(design)) words += " That machine also runs the storage and all other services.";
  words += chosen_database_said(design, advice.needs.business) + chosen_tiers_said(design);
  if (!advice.needs.platforms.empty()) words += " Use " + platform_called(Enum<Platform>::word(advice.needs.runs_on())) + '.';
  const int all = machines_of(*advice.choice);
  return all > machines && !start ? fmt::format("{} The whole installation needs {} machines.", words, all) : words;
}

std::string uptime_words(const Advice& advice) {
  const Needs& needs = advice.needs;
  if (needs.promise) return analysis::level_text(*needs.promise) + " must be met in 95 of 100 months";
  return analysis::level_text(needs.asked_uptime()) + (needs.uptime ? " availability" : " availability is assumed to be enough");
}

// "start a process 99.990 %, work on a task 99.982 %, log in 99.975 %"
void add_users(const Advice& advice, std::vector<AnswerLine>& lines) {
  if (!advice.whole) return;
  std::string words;
  for (const auto& [name, what] :
       {std::pair{"start-process-instance", "start a process"}, {"work-on-user-tasks", "work on a task"}, {"log-in", "log in"}})
    if (const auto up = advice.whole->evaluation->metric(advice.needs.start ? advice.needs.start->index : 0, fmt::format("capability.{}.uptime", name)))
      words += fmt::format("{}{} {}", words.empty() ? "" : ", ", what, up->value || up->low ? analysis::availability_said(*up) : "(not computed)");
  if (!words.empty()) lines.push_back({"Users can", words + (advice.choice->design.installation == nullptr ? " (whole installation)" : "")});
}

std::string cost_words(const Advice& advice) {
  const Candidate& choice = advice.choice.value();
  const Needs& needs = advice.needs;
  const bool has_more = advice.whole && advice.whole->figures.cost > choice.figures.cost;
  return analysis::money_said(choice.figures.cost, advice.currency) + " a month" + (has_more && !needs.start ? " for the brokers" : "") +
         (needs.budget ? "; the budget is " + analysis::said(cost::value_of(needs.budget->micros)) : "");
}

// The scorecard, with the requirements next to their figures.
void add_scorecard(const Advice& advice, analysis::ClusterFigures figures, analysis::ShortAnswer& answer) {
  namespace named = analysis::named;
  const Needs& needs = advice.needs;
  figures.cluster.is_task_assumed = figures.cluster.is_task_assumed && needs.start;  // Otherwise a warning says it.
  analysis::NamedScorecard own = scorecard_of_choice(advice);
  for (analysis::Score& score : own.card) {
    const std::string& metric = score.row->metric;
    if (!score.is_known) continue;
    if (metric == named::cost_month && std::isfinite(advice.choice.value().figures.cost)) score.words = cost_words(advice);
    if (metric == named::throughput_healthy) score.words = throughput_of_choice_said(advice, figures);
    if (metric == named::latency_p99 && needs.business.latency)
      score.words += "; " + analysis::time_said(seconds(*needs.business.latency)) + " allowed";
  }
  for (AnswerLine& line : analysis::score_lines({&own, 1}, analysis::ScoreDetail::whole)) answer.lines.push_back(std::move(line));
  for (AnswerLine& line : total_lines(advice)) answer.lines.push_back(std::move(line));
  answer.losses = analysis::loss_table({&own, 1}, analysis::ScoreDetail::whole);
  if (const std::string words = choice_gives_up(advice); !words.empty()) answer.lines.push_back({gives_up_figure, "this design is " + words});
  answer.lines.push_back({"Target", uptime_words(advice)});
  const analysis::Metric* healthy = figures.find(named::throughput_healthy);
  if (healthy != nullptr && healthy->band_low && *healthy->band_low < healthy->value)
    answer.lines.push_back({"Margin", load_amount(*healthy->band_low, needs) + " at the low end of the estimated throughput"});
}

// What keeps the other sites from meeting the requirements, if they would otherwise.
void add_obstacles(const Advice& advice, std::vector<Wording>& alarms) {
  for (const Alternative& one : advice.alternatives) {
    const Site& site = one.candidate.design.site;
    const bool is_unsupported = !site.unsupported.empty() && one.candidate.verdict.missed.empty() && &one != &advice.alternatives.front();
    if (is_unsupported) alarms.push_back(one.title + " would meet them. " + site.unsupported + '.');
    if (site.is_own && site.regions.size() == 2 && !site.has_failover && advice.needs.premises.sites.size() == 2 && !one.objection.empty())
      alarms.emplace_back("With only two sites, the loss of one can break the quorum. Add a third site.");
  }
}

// The ways to meet an RTO or an RPO, from the simplest to the largest.
std::vector<const Alternative*> strategies_of(const Advice& advice) {
  std::vector<const Alternative*> all;
  for (const Alternative& one : advice.alternatives)
    if (one.kind <= Alternative::Kind::platform && is_strategy(one.candidate.design.site, advice.needs)) all.push_back(&one);
  const auto size = [](const Alternative* one) {
    const Site& site = one->candidate.design.site;
    return std::tuple(site.regions.size(), site.has_standby(), site.fallback, site.zones());
  };
  std::stable_sort(all.begin(), all.end(), [&](const Alternative* a, const Alternative* b) { return size(a) < size(b); });
  return all;
}

analysis::Table strategies_sheet(const Advice& advice) {
  analysis::Table sheet{.key = "strategies",
                        .title = "Ways to recover from the permanent loss of a zone or region",
                        .method = "the cheapest design of each kind that meets the requirements, or most of them",
                        .columns = {{"strategy", "Option", ""},
                                    {"cost", "A month", advice.currency + "/month"},
                                    {"downtime", "Downtime", "min/year"},
                                    {"rto", "RTO of the cluster", "s"},
                                    {"rpo", "RPO", "s"},
                                    {"verdict", "Verdict", ""},
                                    analysis::verbatim_column("options"),
                                    {"rto_of_clients", "", "s"}},
                        .rows = {},
                        .notes = {}};
  for (const Alternative* one : strategies_of(advice)) {
    const Candidate& design = one->candidate;
    const auto time = [&](const char* name) {
      const auto metric = design.evaluation->metric(0, name);
      if (metric && is_bound(*metric) && metric->low && !is_all_data(*metric))
        return analysis::Cell{"> " + analysis::time_said(*metric->low), metric->low};
      if (!metric || !metric->value) return analysis::Cell{metric ? "all data" : "-", {}};
      return analysis::Cell{*metric->value == 0 ? "0" : analysis::time_said(*metric->value), metric->value};
    };
    analysis::Cell of_clients = time(analysis::named::rto);
    for (const char* loss : {"loss.zone_destroyed.seconds", "loss.region_destroyed.seconds"})
      if (analysis::Cell cell = time(loss); of_clients.value && cell.value > of_clients.value) of_clients = std::move(cell);
    std::string verdict(analysis::key_of(design.verdict.kind));
    std::replace(verdict.begin(), verdict.end(), '_', ' ');
    if (design.verdict.is_met() && !one->objection.empty()) verdict = "has a warning";
    const std::string site = design.design.site.regions.size() == 1 && design.design.site.zones() != 3 && !design.design.site.is_own
                                 ? ", " + analysis::number_of(design.design.site.zones(), "zone", "zones")
                                 : "";
    sheet.rows.push_back(
        {{one->title + site},
         std::isfinite(design.figures.cost) ? analysis::Cell{analysis::money_said(design.figures.cost, advice.currency), design.figures.cost} : analysis::Cell{"-"},
         {analysis::time_said(60 * design.down_minutes), design.down_minutes},
         time(analysis::named::rto),
         time(analysis::named::rpo),
         {verdict},
         {one->options.empty() ? "" : one->options.substr(1)},
         of_clients});
  }
  return sheet;
}

// The sheet has the verdicts as programs read them. The table has them as every answer words them.
analysis::Table strategies_table(const Advice& advice, const analysis::Table& sheet) {
  analysis::Table table = analysis::answer_table();
  for (const analysis::Column& column : sheet.columns)
    if (column.is_shown()) table.columns.push_back(column);
  for (const analysis::TableRow& row : sheet.rows) table.rows.emplace_back(row.begin(), row.begin() + std::ssize(table.columns));
  if (has_totals(advice)) table.columns[2].title = analysis::total_title;  // It takes the place of the downtime, which it includes.
  table.columns[3].title = "RTO";
  const std::vector<const Alternative*> all = strategies_of(advice);
  for (std::size_t r = 0; r < all.size(); ++r) {
    const analysis::DesignVerdict verdict = as_required(all[r]->candidate.verdict);
    if (!verdict.is_met() || all[r]->objection.empty()) table.rows[r].back() = analysis::verdict_text(verdict);
    table.rows[r][3] = sheet.rows[r].back().text;  // The RTO is over when clients are served again.
    if (has_totals(advice)) table.rows[r][2] = total_cell(all[r]->candidate, advice).text;
  }
  return table;
}

void add_whole_bill(const Advice& advice, std::vector<AnswerLine>& lines) {
  const Candidate& choice = *advice.choice;
  const Needs& needs = advice.needs;
  if (!std::isfinite(choice.figures.cost) || !advice.whole) return;
  const auto month = [&](const Candidate& one) { return analysis::money_said(one.figures.cost, advice.currency) + " a month"; };
  const bool has_more = advice.whole->figures.cost > choice.figures.cost;
  const bool has_history = advice.whole->design.installation->storage.has_value();
  const std::string history = has_history ? ", with " + analysis::exact_time_said(seconds(needs.business.kept())) + " of history" : "";
  lines.push_back({"Whole bill", (has_more ? month(*advice.whole) + history + ": " : "") + bill_parts(*advice.whole)});
  lines.push_back({"Not included", analysis::listed(left_off_the_bill(*advice.whole, needs))});
}

void add_lines(const std::vector<Reason>& reasons, std::vector<AnswerLine>& lines) {
  for (const Reason& reason : reasons) lines.push_back({reason.subject, with_options(reason)});
}

void add_figures(const Advice& advice, analysis::ShortAnswer& answer) {
  std::vector<AnswerLine>& lines = answer.lines;
  const Needs& needs = advice.needs;
  const analysis::ClusterFigures figures = figures_of_choice(advice);
  add_lines(business_lines(as_stated(needs)), lines);
  if (advice.whole && advice.choice->design.installation != nullptr) add_lines(installation_lines(*advice.whole, needs), lines);
  add_lines(product_lines(*advice.choice, needs), lines);
  add_scorecard(advice, figures, answer);
  analysis::add_line(rebuild_line(advice), lines);
  analysis::add_line(tiered_storage_line(advice), lines);
  add_users(advice, lines);
  analysis::add_line(disaster_line(advice), lines);
  analysis::add_line(backup_line(advice), lines);
  analysis::add_line(library_line(advice), lines);
  analysis::add_line(analysis::zone_takes_line(figures), lines);
  analysis::add_line(analysis::region_takes_line(figures), lines);
  analysis::add_line(analysis::in_sync_line(figures), lines);
  analysis::add_line(analysis::power_loss_line(figures), lines);
  analysis::add_line(analysis::unsealing_line(figures), lines);
  add_whole_bill(advice, lines);
  analysis::add_line(assumed_costs_line(advice), lines);
  analysis::add_line(platforms_line(advice), lines);
  if (auto assumed = analysis::assumed_said(figures.find(analysis::named::downtime_assumed))) lines.push_back(std::move(*assumed));
  if (figures.cluster.layout == analysis::Subject::Cluster::Layout::pinned)
    lines.push_back({"Layout", figures.cluster.words.say("pin each {broker} to a zone, because a topology spread constraint is not enough")});
  analysis::add_line(analysis::evidence_line(figures), lines);
  analysis::add_line(analysis::extrapolation_line(figures), lines);
  if (!advice.estimated_trips.empty())
    lines.push_back({"Estimated", "round-trip times are based on distance, not measured: " + analysis::listed(advice.estimated_trips)});
}

analysis::Table sheet_of(const std::string& key, const std::string& title, const std::vector<Reason>& reasons, const std::string& currency) {
  analysis::Table sheet{
      .key = key,
      .title = title,
      .method = "",
      .columns = {{"subject", "option", ""}, {"words", "what it does", ""}, analysis::verbatim_column("options"), {"cost", "", currency + "/month"}},
      .rows = {},
      .shown = 20,
      .notes = {}};
  for (const Reason& reason : reasons)
    sheet.rows.push_back({{analysis::plain(reason.subject), {}},
                          {with_options(reason), {}},
                          {reason.options.empty() ? "" : analysis::plain(reason.options.substr(1))},
                          {"", reason.cost}});
  return sheet;
}

// The recommended design for programs.
analysis::Table design_sheet(const Advice& advice) {
  const Candidate& choice = *advice.choice;
  const Design& design = choice.design;
  const auto whole = [](std::size_t number) { return analysis::Cell{std::to_string(number), static_cast<double>(number)}; };
  const double up = 1 - choice.down_minutes / minutes_a_year;
  return {.key = "design",
          .title = "Recommended design",
          .method = fmt::format("availability is {}; capacity is that of the bottleneck", advice.simulated_years > 0 ? "simulated" : "computed analytically"),
          .columns = {{"regions", "regions", "1"},
                      {"zones", "zones", "1"},
                      {"brokers", "brokers", "1"},
                      {"partitions", "partitions", "1"},
                      {"copies", "replicas", "1"},
                      {"machine", "machine", ""},
                      {"disk", "disk", ""},
                      {"uptime", "available", "1"},
                      {"healthy", "throughput", "1/s"},
                      {"left", "after a loss", "1/s"},
                      {"cost", "a month", advice.currency + "/month"},
                      {"fits", "fits", ""}},
          .rows = {{whole(design.site.regions.size()),
                    whole(design.site.zones()),
                    whole(static_cast<std::size_t>(design.brokers)),
                    whole(static_cast<std::size_t>(design.partitions)),
                    whole(static_cast<std::size_t>(design.copies)),
                    {design.machine, {}},
                    {design.disk, {}},
                    {analysis::percent_up(up), up},
                    {analysis::rate_said(choice.figures.healthy), choice.figures.healthy},
                    {analysis::rate_said(choice.left.per_s), choice.left.per_s},
                    std::isfinite(choice.figures.cost) ? analysis::Cell{analysis::money_said(choice.figures.cost, advice.currency), choice.figures.cost}
                                                       : analysis::Cell{"-", {}},
                    {advice.fits ? "yes" : "no", {}}}},
          .notes = {}};
}

}  // namespace

analysis::ClusterFigures figures_of_choice(const Advice& advice) {
  const std::string name = cluster_of(advice.needs);
  analysis::ClusterFigures figures{&advice.report.metrics, name.empty() ? name : name + '.', {}, place_words(advice.needs)};
  for (const analysis::Subject::Cluster& cluster : advice.report.subject.clusters)
    if (name.empty() || cluster.name == name) figures.cluster = cluster;
  return figures;
}

AnswerLine disaster_line(const Advice& advice) {
  return analysis::requires_recovery(advice.report.expectations) ? analysis::recovery_line(figures_of_choice(advice)) : AnswerLine{};
}

AnswerLine backup_line(const Advice& advice) {
  const Scenario& scenario = advice.choice.value().evaluation->scenario();
  const std::optional<Operations>& operations = scenario.operations;
  const analysis::ClusterFigures figures = figures_of_choice(advice);
  const auto& retention = figures.cluster.disasters.retention;
  if (!operations || !operations->backup || !retention || !retention->kept_s || !retention->is_enough) return analysis::retention_line(figures);
  std::string place =
      operations->recovery_region.empty() ? with_nouns("another {region}", {}, figures.places) : region_said(scenario, operations->recovery_region);
  if (operations->backup->place == Backup::Place::same_region) {
    const std::vector<std::string>& regions = figures.cluster.regions;
    place = analysis::plain(analysis::listed(regions)) +
            with_nouns(regions.size() > 1 ? ". Each {region} needs a copy" : ". They are lost if that {region} is destroyed", {}, figures.places);
  }
  return {"Backups", fmt::format("every {}, kept for {}, in {}", analysis::exact_time_said(seconds(operations->backup->every)),
                                 analysis::time_said(*retention->kept_s), place)};
}

AnswerLine library_line(const Advice& advice) {
  const ClientPlan plan = client_plan(advice.needs, advice.choice.value().design.site.regions.size());
  return {"Clients", plan.words.empty() ? figures_of_choice(advice).cluster.short_clients : plan.words};
}

AnswerLine assumed_costs_line(const Advice& advice) {
  return {"Assumed cost", assumed_costs_said(advice.whole.value_or(advice.choice.value()), advice.needs)};
}

AnswerLine platforms_line(const Advice& advice) {
  std::string words;
  for (const Alternative& one : advice.alternatives) {
    if (one.kind != Alternative::Kind::platform) continue;
    const std::string items = price_difference_said(advice.choice.value(), one.candidate, advice.currency);
    if (items.empty()) continue;
    words += fmt::format("{}On {}, you pay {} a month.", words.empty() ? "" : " ", platform_of(one.candidate.evaluation->scenario()), items);
  }
  return {"Platforms", words};
}

std::string with_options(const Reason& reason) {
  return analysis::plain(reason.words + (reason.options.empty() ? "" : " To choose that design, add" + reason.options + '.'));
}

std::string advice_title(const Advice& advice) {
  return "Advice for " + load_said(as_stated(advice.needs)) + (advice.needs.has_own_sites() ? " at " : " in ") +
         (advice.place.empty() ? advice.needs.region : advice.place) + growth_said(advice.needs) + analysis::scope_said({&product_of(advice.needs).words, 1});
}

analysis::Book book_of(const Advice& advice) {
  analysis::Book book{.title = "Advice", .headline = {}, .sheets = {}, .notes = {}};
  analysis::ShortAnswer& answer = book.answer;
  answer.title = advice_title(advice) + ", from " + analysis::counted(advice.designs, "designs");
  if (!advice.choice) {
    answer.alarms.emplace_back("No single cluster sustains this load. Split it across several clusters.");
    return book;
  }
  const bool fits = advice.fits;
  answer.alarms = left_out_said(advice.choice->verdict.scope.left_out);
  if (!fits) answer.alarms.emplace_back("No design meets all of your requirements. The cluster below comes closest.");
  for (const std::string& missed : advice.missed) answer.alarms.push_back(analysis::plain(missed));
  for (const analysis::Alarm& alarm : advice.report.alarms) answer.alarms.push_back(alarm.text);
  if (!fits) add_obstacles(advice, answer.alarms);
  answer.alarms.insert(answer.alarms.end(), advice.warnings.begin(), advice.warnings.end());
  book.designs.push_back(
      {.name = advice.report.provenance.scenario, .metrics = advice.report.metrics, .alarms = advice.report.alarms, .verdict = advice.choice->verdict});
  answer.board = advice_board(advice);
  answer.sentences.push_back(recommendation(advice));
  if (!cluster_of(advice.needs).empty())
    answer.sentences.emplace_back("The other clusters keep their size, and the price includes them. To size another one, add --cluster NAME.");
  add_figures(advice, answer);
  if (advice.needs.start || !advice.needs.clients.empty()) analysis::add_clients(advice.report.subject, answer);
  add_lines(fits ? advice.reasons : advice.ways_out, answer.lines);
  if (lacks_one_machine(advice)) answer.lines.push_back({"One machine?", no_single_machine});
  analysis::add_line({"Improvement", analysis::plain(advice.lever)}, answer.lines);
  analysis::add_line({"Main cause", analysis::plain(advice.main_cause)}, answer.lines);
  for (AnswerLine& line : year_lines(advice)) answer.lines.push_back(std::move(line));
  analysis::add_line(reserves_line(advice), answer.lines);
  if (!advice.changes.empty()) {
    std::string changes = "the advice changes if " + advice.changes.front();
    for (std::size_t i = 1; i < advice.changes.size(); ++i) changes += (i + 1 == advice.changes.size() ? ", or if " : ", if ") + advice.changes[i];
    answer.lines.push_back({"Limits", changes});
  }
  if (const auto assumed = assumptions_of(advice.needs); !assumed.empty())
    answer.lines.push_back({"Defaults", analysis::plain(analysis::listed(assumed))});
  if (advice.simulated_years > 0)
    book.notes.push_back(fmt::format("This design cannot be computed analytically, so it was simulated for {} years.", analysis::said(advice.simulated_years)));
  book.sheets.push_back(design_sheet(advice));
  book.sheets.push_back(fits ? sheet_of("reasons", "Reasons", advice.reasons, advice.currency)
                             : sheet_of("ways_out", "Ways out", advice.ways_out, advice.currency));
  if (advice.needs.plans_recovery() && !advice.needs.start && !advice.alternatives.empty())
    answer.table = strategies_table(advice, book.sheets.emplace_back(strategies_sheet(advice)));
  if (!advice.alternatives.empty()) book.sheets.push_back(options_sheet(advice));
  if (has_totals(advice)) book.sheets.push_back(totals_sheet(advice));
  if (!advice.rankings.empty()) book.sheets.push_back(ranking_sheet(advice.rankings));
  if (!advice.claims.empty()) book.sheets.push_back(claims_sheet(advice));
  if (!advice.plan.empty()) book.sheets.push_back(plan_sheet(advice));
  if (advice.whole) {
    book.sheets.push_back(installation_sheet(*advice.whole, advice.needs));
    if (const Priced* priced = advice.whole->evaluation->costs().bill())
      for (analysis::Table& sheet : bill_sheets(priced->bill)) book.sheets.push_back(std::move(sheet));
  }
  return reworded(std::move(book), {.has_own_sites = advice.needs.has_own_sites()});
}

}  // namespace nines::scenarios
