#include "scenarios/advise/advice_answer.hpp"

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "analysis/report/cluster_lines.hpp"
#include "analysis/report/format.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/text.hpp"
#include "scenarios/advise/lines.hpp"
#include "scenarios/run/ranking_words.hpp"

namespace nines::scenarios {
namespace {

using analysis::AnswerLine;

std::string load_said(double per_s) { return analysis::rate_said(per_s); }

// "Take 3 brokers in 3 zones of eu-central-1, with 3 partitions and 3 replicas of each, on 3 machines of type m7g.large."
std::string recommendation(const Advice& advice) {
  const Design& design = advice.choice->design;
  const std::optional<Start>& start = advice.needs.start;
  const int machines = !start                                  ? design.brokers
                       : start->keeps >= Start::Keeps::brokers ? start->least_nodes
                                                               : std::max(design.brokers, start->least_nodes);
  const std::string cluster = analysis::plain(cluster_of(advice.needs));
  std::string words = (cluster.empty() ? "Take " : fmt::format("For the cluster {}, take ", cluster)) + words_of(design, advice.needs);
  if (design.partitions > 1) words += ", with " + std::to_string(design.partitions) + " partitions";
  if (design.copies > 1)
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
  analysis::add_line(analysis::availability_line(figures), lines);
  lines.push_back({"Target", uptime_words(advice)});
  analysis::add_line(analysis::quorum_loss_line(figures), lines);
  analysis::add_line(analysis::failover_line(figures), lines);
}

void add_figures(const Advice& advice, std::vector<AnswerLine>& lines) {
  const Candidate& choice = *advice.choice;
  const Needs& needs = advice.needs;
  const analysis::ClusterFigures figures = figures_of_choice(advice);
  add_uptime(advice, figures, lines);
  if (AnswerLine line = analysis::throughput_line(figures); !line.words.empty())
    lines.push_back({line.figure, line.words + ", " + analysis::rate_number(needs.peak()) + " at peaks"});
  analysis::add_line(analysis::latency_line(figures), lines);
  analysis::add_line(analysis::site_loss_line(figures), lines);
  if (const auto recovery = figures.value(recovery_metric); needs.recovery && recovery)
    lines.push_back({"Recovery", fmt::format("{} on average after a region is lost; {} allowed", analysis::time_said(*recovery),
                                             analysis::time_said(seconds(*needs.recovery)))});
  if (std::isfinite(choice.figures.cost)) {
    const std::string budget = needs.budget ? "; the budget is " + analysis::said(cost::value_of(needs.budget->micros)) : "";
    lines.push_back({"Cost", analysis::money_said(choice.figures.cost, advice.currency) + " a month" + budget});
  }
  if (auto assumed = analysis::assumed_said(figures.find(analysis::named::downtime_assumed))) lines.push_back(std::move(*assumed));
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
                    {load_said(choice.figures.healthy), choice.figures.healthy},
                    {load_said(choice.left.per_s), choice.left.per_s},
                    std::isfinite(choice.figures.cost) ? analysis::Cell{analysis::money_said(choice.figures.cost, advice.currency), choice.figures.cost}
                                                       : analysis::Cell{"-", {}},
                    {advice.fits ? "yes" : "no", {}}}},
          .notes = {}};
}

}  // namespace

analysis::Book book_of(const Advice& advice) {
  analysis::Book book{.title = "Advice", .headline = {}, .sheets = {}, .notes = {}};
  analysis::ShortAnswer& answer = book.answer;
  answer.title = "Advice for " + analysis::throughput_said(advice.needs.load(), load_words(advice.needs)) + " in " + advice.needs.region + ", from " +
                 analysis::counted(advice.designs, "designs");
  if (!advice.choice) {
    answer.alarms.emplace_back("No cluster carries this load: divide it among several clusters.");
    return book;
  }
  const bool fits = advice.fits;
  if (!fits) answer.alarms.emplace_back("No design meets all of your requirements. The cluster below comes closest.");
  for (const std::string& missed : advice.missed) answer.alarms.push_back(analysis::plain(missed));
  for (const analysis::Alarm& alarm : advice.report.raised) answer.alarms.push_back(alarm.text);
  book.designs.push_back({.name = advice.report.provenance.scenario, .metrics = advice.report.metrics, .alarms = advice.report.raised});
  answer.sentences.push_back(recommendation(advice));
  if (!cluster_of(advice.needs).empty())
    answer.sentences.emplace_back("The other clusters keep their size, and the price includes them. To size another one, add --cluster NAME.");
  add_figures(advice, answer.lines);
  if (advice.needs.start || !advice.needs.clients.empty()) analysis::add_clients(advice.report.subject, answer);
  for (const Reason& reason : fits ? advice.reasons : advice.ways_out) answer.lines.push_back({reason.subject, analysis::plain(reason.words)});
  if (!advice.changes.empty()) {
    std::string changes = "the advice changes if " + advice.changes.front();
    for (std::size_t i = 1; i < advice.changes.size(); ++i) changes += (i + 1 == advice.changes.size() ? ", or if " : ", if ") + advice.changes[i];
    answer.lines.push_back({"Limits", changes});
  }
  if (const auto assumed = assumptions_of(advice.needs); !assumed.empty()) answer.lines.push_back({"Defaults", analysis::listed(assumed)});
  if (advice.simulated_years > 0)
    book.notes.push_back(fmt::format("The exact method cannot answer this design, so it was simulated for {} years.", analysis::said(advice.simulated_years)));
  book.sheets.push_back(design_sheet(advice));
  book.sheets.push_back(sheet_of(fits ? "reasons" : "ways_out", fits ? "Reasons" : "Ways out", fits ? advice.reasons : advice.ways_out));
  if (!advice.rankings.empty()) book.sheets.push_back(ranking_sheet(advice.rankings));
  return book;
}

}  // namespace nines::scenarios
