#include "scenarios/advise/advice_answer.hpp"

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "analysis/report/cluster_lines.hpp"
#include "analysis/report/format.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/product_lines.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/text.hpp"
#include "scenarios/advise/lines.hpp"
#include "scenarios/advise/product_sizes.hpp"
#include "scenarios/advise/requirement_words.hpp"
#include "scenarios/catalog/reader/product.hpp"
#include "scenarios/run/bill/bill_sheets.hpp"
#include "scenarios/run/bill/cost_answer.hpp"
#include "scenarios/run/evaluation.hpp"
#include "scenarios/run/figures/ranking_words.hpp"

namespace nines::scenarios {
namespace {

using analysis::AnswerLine;

// "Take 3 brokers in 3 zones of eu-central-1, with 3 partitions and 3 replicas of each, on 3 machines of type m7g.large."
std::string recommendation(const Advice& advice) {
  const Design& design = advice.choice->design;
  const std::optional<Start>& start = advice.needs.start;
  const int machines = !start                                  ? design.brokers
                       : start->keeps >= Start::Keeps::brokers ? start->least_nodes
                                                               : std::max(design.brokers, start->least_nodes);
  const std::string cluster = analysis::plain(cluster_of(advice.needs));
  std::string words = (cluster.empty() ? "Take " : fmt::format("For the cluster {}, take ", cluster)) + words_of(design, advice.needs);
  const Product& product = product_of(advice.needs);
  if (design.partitions > 1) words += ", with " + product.words.partitions(static_cast<std::size_t>(design.partitions));
  if (design.copies > 1 && !(product.is_one_group && design.copies == design.brokers))
    words += (design.partitions > 1 ? " and " : ", with ") + std::to_string(design.copies) + " replicas of " + (design.partitions > 1 ? "each" : "the data");
  return words + ", on " + analysis::number_of(static_cast<std::size_t>(machines), "machine", "machines") + " of type " + design.machine + '.';
}

std::string uptime_words(const Advice& advice) {
  const Needs& needs = advice.needs;
  if (needs.promise) return analysis::level_text(*needs.promise) + " must hold in 95 of 100 months";
  return analysis::level_text(needs.asked_uptime()) + (needs.uptime ? " availability" : " availability is assumed to be enough");
}

analysis::ClusterFigures figures_of_choice(const Advice& advice) {
  const std::string name = cluster_of(advice.needs);
  analysis::ClusterFigures figures{&advice.report.metrics, name.empty() ? name : name + '.'};
  for (const analysis::Subject::Cluster& cluster : advice.report.subject.clusters)
    if (name.empty() || cluster.name == name) figures.cluster = cluster;
  return figures;
}

void add_uptime(const Advice& advice, const analysis::ClusterFigures& figures, std::vector<AnswerLine>& lines) {
  if (!std::isfinite(advice.choice->down_minutes)) return;
  analysis::add_line(analysis::availability_and_requests_line(figures), lines);
  lines.push_back({"Target", uptime_words(advice)});

  analysis::add_line(analysis::quorum_loss_line(figures), lines);
  analysis::add_line(analysis::failover_line(figures), lines);
}

// "start a process 99.990 %, work on a task 99.982 %, log in 99.975 %"
void add_users(const Advice& advice, std::vector<AnswerLine>& lines) {
  if (!advice.whole) return;
  std::string words;
  for (const auto& [name, what] :
       {std::pair{"start-process-instance", "start a process"}, {"work-on-user-tasks", "work on a task"}, {"log-in", "log in"}})
    if (const auto up = advice.whole->evaluation->metric(advice.needs.start ? advice.needs.start->index : 0, fmt::format("capability.{}.uptime", name)))
      words += fmt::format("{}{} {}", words.empty() ? "" : ", ", what, up->value || up->low ? analysis::availability_said(*up) : "(not solved)");
  if (!words.empty()) lines.push_back({"Users can", words + (advice.choice->design.installation == nullptr ? " (whole installation)" : "")});
}

void add_throughput(const Needs& needs, analysis::ClusterFigures figures, std::vector<AnswerLine>& lines) {
  figures.cluster.is_task_assumed = figures.cluster.is_task_assumed && needs.start;  // Otherwise a warning says it.
  const AnswerLine line = needs.has_own_sites() ? analysis::throughput_line(figures, "hall", "site") : analysis::throughput_line(figures);
  if (line.words.empty()) return;
  lines.push_back({line.figure, line.words + ", " + analysis::rate_number(needs.peak()) + " at peaks"});
  if (const analysis::Metric* healthy = figures.find(analysis::named::throughput_healthy); healthy->band_low && *healthy->band_low < healthy->value)
    lines.push_back({"Margin", analysis::rate_said(*healthy->band_low) + " at the low end of the throughput's range"});
}

void add_site_loss(const Needs& needs, const analysis::ClusterFigures& figures, std::vector<AnswerLine>& lines) {
  AnswerLine lost = analysis::site_loss_line(figures);
  const auto recovery = figures.value(recovery_metric);
  if (lost.words.empty() && recovery && figures.value("rpo.site-loss") == 0.0)
    lost = {"Region lost", "no data lost, " + analysis::recovery_words(*recovery)};
  if (needs.has_own_sites()) lost.figure = "Site lost";
  analysis::add_line(std::move(lost), lines);
  if (needs.recovery && recovery)
    lines.push_back({"Recovery", fmt::format("{} on average after a {} is lost; {} allowed", analysis::time_said(*recovery),
                                             needs.has_own_sites() ? "site" : "region", analysis::time_said(seconds(*needs.recovery)))});
}

void add_costs(const Advice& advice, std::vector<AnswerLine>& lines) {
  const Candidate& choice = *advice.choice;
  const Needs& needs = advice.needs;
  if (!std::isfinite(choice.figures.cost)) return;
  const auto month = [&](const Candidate& one) { return analysis::money_said(one.figures.cost, advice.currency) + " a month"; };
  const std::string budget = needs.budget ? "; the budget is " + analysis::said(cost::value_of(needs.budget->micros)) : "";
  const bool has_more = advice.whole && advice.whole->figures.cost > choice.figures.cost;
  lines.push_back({"Cost", month(choice) + (has_more && !needs.start ? " for the brokers" : "") + budget});
  if (!advice.whole) return;
  const bool has_history = advice.whole->design.installation->storage.has_value();
  const std::string history = has_history ? ", with " + analysis::exact_time_said(seconds(needs.business.kept())) + " of history" : "";
  lines.push_back({"Whole bill", (has_more ? month(*advice.whole) + history + ": " : "") + bill_parts(*advice.whole)});
  lines.push_back({"Not included", analysis::listed(left_off_the_bill(*advice.whole, needs))});
}

void add_lines(const std::vector<Reason>& reasons, std::vector<AnswerLine>& lines) {
  for (const Reason& reason : reasons) lines.push_back({reason.subject, analysis::plain(reason.words)});
}

void add_figures(const Advice& advice, std::vector<AnswerLine>& lines) {
  const Needs& needs = advice.needs;
  const analysis::ClusterFigures figures = figures_of_choice(advice);
  add_lines(business_lines(needs), lines);
  if (advice.whole && advice.choice->design.installation != nullptr) add_lines(installation_lines(*advice.whole, needs), lines);
  add_lines(product_lines(*advice.choice, needs), lines);
  add_uptime(advice, figures, lines);
  add_users(advice, lines);
  add_throughput(needs, figures, lines);
  if (AnswerLine line = analysis::latency_line(figures); !line.words.empty()) {
    if (needs.business.latency) line.words += "; " + analysis::time_said(seconds(*needs.business.latency)) + " allowed";
    lines.push_back(std::move(line));
  }
  add_site_loss(needs, figures, lines);
  analysis::add_line(analysis::power_loss_line(figures), lines);
  analysis::add_line(analysis::unsealing_line(figures), lines);
  add_costs(advice, lines);
  if (auto assumed = analysis::assumed_said(figures.find(analysis::named::downtime_assumed))) lines.push_back(std::move(*assumed));
  if (figures.cluster.layout == analysis::Subject::Cluster::Layout::pinned)
    lines.push_back({"Layout", figures.cluster.words.say("pin each {broker} to a zone: a spread constraint is not enough")});
  analysis::add_line(analysis::evidence_line(figures), lines);
  analysis::add_line(analysis::extrapolation_line(figures), lines);
  if (!advice.estimated_trips.empty())
    lines.push_back({"Estimated", "from the distance, not measured: the round trip from " + analysis::listed(advice.estimated_trips)});
}

analysis::Sheet sheet_of(const std::string& key, const std::string& title, const std::vector<Reason>& reasons) {
  analysis::Sheet sheet{.key = key, .title = title, .method = "", .columns = {{"subject", "", ""}, {"words", "", ""}}, .rows = {}, .shown = 20, .notes = {}};
  for (const Reason& reason : reasons) sheet.rows.push_back({{analysis::plain(reason.subject), {}}, {analysis::plain(reason.words), {}}});
  return sheet;
}

// The recommended design for programs.
analysis::Sheet design_sheet(const Advice& advice) {
  const Candidate& choice = *advice.choice;
  const Design& design = choice.design;
  const auto whole = [](std::size_t number) { return analysis::Cell{std::to_string(number), static_cast<double>(number)}; };
  const double up = 1 - choice.down_minutes / minutes_a_year;
  return {.key = "design",
          .title = "Recommended design",
          .method = fmt::format("availability by {}, capacity by the bottleneck law", advice.simulated_years > 0 ? "simulation" : "the exact method"),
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

analysis::Book book_of(const Advice& advice) {
  analysis::Book book{.title = "Advice", .headline = {}, .sheets = {}, .notes = {}};
  analysis::ShortAnswer& answer = book.answer;
  answer.title = "Advice for " + load_said(advice.needs) + (advice.needs.has_own_sites() ? " at " : " in ") +
                 (advice.place.empty() ? advice.needs.region : advice.place) + analysis::scope_said({&product_of(advice.needs).words, 1}) +
                 ", from " + analysis::counted(advice.designs, "designs");
  if (!advice.choice) {
    answer.alarms.emplace_back("No cluster carries this load: divide it among several clusters.");
    return book;
  }
  const bool fits = advice.fits;
  if (!fits) answer.alarms.emplace_back("No design meets all of your requirements. The cluster below comes closest.");
  for (const std::string& missed : advice.missed) answer.alarms.push_back(analysis::plain(missed));
  for (const analysis::Alarm& alarm : advice.report.raised) answer.alarms.push_back(alarm.text);
  answer.alarms.insert(answer.alarms.end(), advice.warnings.begin(), advice.warnings.end());
  book.designs.push_back({.name = advice.report.provenance.scenario, .metrics = advice.report.metrics, .alarms = advice.report.raised});
  answer.sentences.push_back(recommendation(advice));
  if (!cluster_of(advice.needs).empty())
    answer.sentences.emplace_back("The other clusters keep their size, and the price includes them. To size another one, add --cluster NAME.");
  add_figures(advice, answer.lines);
  if (advice.needs.start || !advice.needs.clients.empty()) analysis::add_clients(advice.report.subject, answer);
  add_lines(fits ? advice.reasons : advice.ways_out, answer.lines);
  if (!advice.changes.empty()) {
    std::string changes = "the advice changes if " + advice.changes.front();
    for (std::size_t i = 1; i < advice.changes.size(); ++i) changes += (i + 1 == advice.changes.size() ? ", or if " : ", if ") + advice.changes[i];
    answer.lines.push_back({"Limits", changes});
  }
  if (const auto assumed = assumptions_of(advice.needs); !assumed.empty())
    answer.lines.push_back({"Defaults", analysis::plain(analysis::listed(assumed))});
  if (advice.simulated_years > 0)
    book.notes.push_back(fmt::format("The exact method cannot answer this design, so it was simulated for {} years.", analysis::said(advice.simulated_years)));
  book.sheets.push_back(design_sheet(advice));
  book.sheets.push_back(sheet_of(fits ? "reasons" : "ways_out", fits ? "Reasons" : "Ways out", fits ? advice.reasons : advice.ways_out));
  if (!advice.rankings.empty()) book.sheets.push_back(ranking_sheet(advice.rankings));
  if (!advice.whole) return book;
  book.sheets.push_back(installation_sheet(*advice.whole, advice.needs));
  if (const Priced* priced = advice.whole->evaluation->costs().bill())
    for (analysis::Sheet& sheet : bill_sheets(priced->bill)) book.sheets.push_back(std::move(sheet));
  return book;
}

}  // namespace nines::scenarios
