#include "sim/commands/report/paper.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <initializer_list>
#include <map>
#include <set>
#include <optional>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "analysis/report/cluster_lines.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/product_lines.hpp"
#include "analysis/report/rewording.hpp"
#include "analysis/report/scorecard/lost_data.hpp"
#include "analysis/report/scorecard/total.hpp"
#include "analysis/report/scorecard/views.hpp"
#include "analysis/report/verdict_scope.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/text.hpp"
#include "scenarios/reader/schema/hours.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/advise/plan/option_words.hpp"
#include "sim/commands/report/paper_answers.hpp"
#include "sim/commands/report/paper_losses.hpp"
#include "sim/run/bill/cost_answer.hpp"
#include "sim/run/bill/yearly_total.hpp"
#include "sim/run/figures/subject.hpp"

namespace nines::scenarios {
namespace {

struct PaperColumn {
  const PaperOption* option = nullptr;
  std::optional<world::Options> world{};
  analysis::ClusterFigures figures{};
  analysis::Scorecard card{};
};

PaperColumn paper_column(const PaperOption& option, const analysis::PlaceWords& places) {
  PaperColumn column{.option = &option, .figures = {&option.metrics, option.prefix, {}, places}};
  analysis::Subject subject;
  if (option.scenario != nullptr) {
    column.world = to_world(*option.scenario);
    subject = subject_of(*option.scenario, *column.world, CostAnswer(*option.scenario));
    column.figures.cluster = subject.clusters[option.cluster];
  }
  const std::string cluster = option.prefix.substr(0, option.prefix.empty() ? 0 : option.prefix.size() - 1);
  column.card = analysis::scorecard_of({&option.metrics, option.verdict, &subject, cluster, places});
  return column;
}

analysis::Cell verdict_cell(const PaperOption& option, const analysis::Score& score) {
  if (!option.departure.empty()) return analysis::cell_with_note("meets your requirements", option.departure);
  const double slow_s = option.verdict.scope.clients_take_s;
  std::string caveat = analysis::requests_caveat(option.verdict);
  if (caveat.empty() && slow_s > 0) caveat = "some clients need " + analysis::time_said(slow_s);
  if (option.verdict.is_met() && option.objection.empty())
    return analysis::cell_with_note(score.text + (caveat.empty() ? "" : ", but " + caveat), option.standing);
  const bool is_bad = option.verdict.kind != analysis::DesignVerdict::Kind::undecided;
  const Wording reason = option.objection.empty() ? analysis::verdict_wording(option.verdict) : option.objection;
  return analysis::cell_with_note(option.verdict.is_met() ? "has a warning" : score.text, reason.fact, is_bad, is_bad);
}

// "9 machines with Kubernetes"
std::string machines_said(const Scenario& scenario) {
  std::size_t count = 0;
  for (const NodePool& pool : scenario.topology.pools) count += static_cast<std::size_t>(pool.nodes);
  if (scenario.operations && scenario.operations->platform == "vm") return analysis::number_of(count, "virtual machine", "virtual machines");
  return analysis::number_of(count, "machine", "machines") + " (" + platform_of(scenario) + ')';
}

analysis::Cell manual_work_cell(const PaperColumn& column) {
  return {column.world ? manual_work_said(*column.option->scenario, column.option->cluster) : ""};
}

// Empty if the design has no secondary storage.
std::string storage_in(const PaperColumn& column) {
  if (!column.world) return {};
  const Cluster& cluster = column.option->scenario->clusters[column.option->cluster];
  return !cluster.secondary_storage ? "" : cluster.storage.is_relational ? "a relational database" : "Elasticsearch or OpenSearch";
}

analysis::Cell design_cell(const PaperColumn& column) {
  if (!column.world) return {};
  const analysis::Subject::Cluster& cluster = column.figures.cluster;
  const std::string where =
      cluster.regions.size() == 1 ? fmt::format("{} {}{} of ", cluster.zones, column.figures.places.zone, cluster.zones > 1 ? "s" : "") : "";
  return analysis::cell_with_note(
      cluster.words.brokers(cluster.brokers) + " in " + where + analysis::listed(cluster.regions) + analysis::scope_said({&cluster.words, 1}),
      (column.option->prefix.empty() ? "" : "cluster " + cluster.name + ": ") + analysis::groups_said(cluster) + "; " + machines_said(*column.option->scenario));
}

analysis::Cell score_cell(const PaperColumn& column, std::size_t row) {
  const analysis::Score& score = column.card[row];
  const bool is_bad = score.mark == analysis::AnswerLine::Mark::bad && !column.option->verdict.is_met();
  if (score.row->is_verdict()) return verdict_cell(*column.option, score);
  if (score.loss) {
    const analysis::LossOutcome& loss = *score.loss;
    // A cell has room either for the cause or for the job workers.
    const std::string cause = loss.cause.empty() ? "" : " (" + loss.cause + ')';
    const std::string more = workers_said(loss).empty() ? cause : "; jobs wait " + analysis::time_said(loss.worker_wait_s);
    return analysis::cell_with_note(failing_said(loss) + more, data_lost_in(loss), is_bad, score.loses_too_much);
  }
  if (score.row->metric == analysis::named::cost_month && score.value)
    return analysis::cell_with_note(score.text, year_said(*score.value, score.unit.substr(0, score.unit.find('/'))), is_bad);
  // The first page has one figure for each question. The last one has the range.
  if (const auto minutes = column.figures.value(analysis::named::downtime); minutes && score.row->metric == analysis::named::uptime_all)
    return analysis::cell_with_note(score.text, analysis::time_said(60 * *minutes) + " of downtime in an average year", is_bad);
  analysis::Score without_hint = score;
  without_hint.words = score.words.fact;
  return analysis::cell_with_note(score.text, without_hint.note(), is_bad);
}

analysis::Cell yearly_total_cell(const PaperColumn& column) {
  const analysis::Metrics& metrics = column.option->metrics;
  const analysis::Metric* failures = find(metrics, analysis::named::cost_failures_year);
  if (failures == nullptr) return {};
  return analysis::cell_with_note(analysis::total_text(metrics), "failed requests " + figure_text(*failures),
                                  column.option->verdict.misses(analysis::named::cost_total_year));
}

// The scorecards, with a row that describes the designs, and those for totals and log-ins if a design has them.
void put_scorecards(const std::vector<PaperColumn>& columns, const analysis::PlaceWords& places, Paper& paper) {
  const auto row_of = [&](const std::string& label, const std::function<analysis::Cell(const PaperColumn&)>& cell_of) {
    analysis::TableRow row{label};
    for (const PaperColumn& column : columns) row.push_back(cell_of(column));
    return row;
  };
  const auto add = [&](analysis::TableRow row, std::vector<analysis::TableRow>& rows) {
    if (!std::all_of(row.begin() + 1, row.end(), [](const analysis::Cell& cell) { return cell.text.empty(); })) rows.push_back(std::move(row));
  };
  const auto design_with_storage = [&](const PaperColumn& column) {
    analysis::Cell cell = design_cell(column);
    const std::string storage = storage_in(column);
    if (!storage.empty() && storage != storage_in(columns.front())) cell.note += "; with " + storage;
    return cell;
  };
  std::set<std::string_view> keys;
  std::vector<analysis::NamedScorecard> cards;
  cards.reserve(columns.size());
  for (const PaperColumn& column : columns) cards.push_back({column.option->name, column.card});
  for (const analysis::JoinedRows& joined : analysis::joined_rows(cards)) {
    const analysis::ScoreRow& row = analysis::score_rows()[joined.row];
    const bool is_cost = row.metric == analysis::named::cost_month;
    const auto cell_of = [&](const PaperColumn& column) { return score_cell(column, joined.row); };
    add(row_of(is_cost ? paper_cost_label : joined.title, cell_of), row.loss ? paper.losses : paper.figures);
    keys.insert(row.key);
    if (row.is_verdict()) add(row_of("Design", design_with_storage), paper.figures);
    if (is_cost) add(row_of(analysis::total_title, yearly_total_cell), paper.figures);
  }
  add(row_of("Operators must", manual_work_cell), paper.figures);
  paper.losses_title = "Failed requests and data loss";
  const auto log_ins = [](const PaperColumn& column) { return column.world ? log_in_cell(*column.world, column.option->cluster) : analysis::Cell{}; };
  const bool has_zones = keys.contains("zone") || !keys.contains("region");
  add(row_of(fmt::format("Logins when a {} fails", has_zones ? places.zone : places.region), log_ins), paper.losses);
}

// A service is on the bill by its key in the price catalogue.
std::string item_said(const cost::Item& item) {
  static const std::map<std::string, std::string> services{{"load-balancer", "load balancers"},
                                                           {"nat-gateway", "NAT gateways"},
                                                           {"opensearch-gp3", "managed OpenSearch, disks"},
                                                           {"opensearch-memory-vcpu", "managed OpenSearch, data nodes"},
                                                           {"opensearch-vcpu", "managed OpenSearch, data nodes"},
                                                           {"opensearch.m5.large", "managed OpenSearch, masters"},
                                                           {"postgres-storage", "managed PostgreSQL, disks"},
                                                           {"postgres-vcpu", "managed PostgreSQL, servers"}};
  const auto found = services.find(item.product);
  return found == services.end() ? item.what : found->second + (item.purpose == "standby" ? ", for the standby" : "");
}

Paper::Bill paper_bill(const Scenario& scenario) {
  constexpr std::size_t most_items = 9;
  const CostAnswer costs(scenario);
  const auto words = costs.words();
  if (!words) return {};
  const Priced& priced = *costs.bill();
  Paper::Bill bill{.currency = priced.bill.currency, .total = words->total, .parts = words->parts, .left_out = priced.missing};
  bill.left_out.insert(bill.left_out.end(), priced.left_out.begin(), priced.left_out.end());
  std::vector<cost::Item> items = priced.bill.items;
  std::erase_if(items, [](const cost::Item& item) { return item.category == cost::Category::downtime || item.amount.micros <= 0; });
  std::stable_sort(items.begin(), items.end(), [](const cost::Item& a, const cost::Item& b) { return a.amount.micros > b.amount.micros; });
  const std::size_t shown = items.size() > most_items ? most_items - 1 : items.size();
  const auto amount = [](std::int64_t micros) {
    return micros < cost::millionths_of_one / 2 ? "< 1" : analysis::grouped(static_cast<std::uint64_t>(std::llround(cost::value_of(micros))));
  };
  std::int64_t rest = 0;
  for (std::size_t i = 0; i < items.size(); ++i) {
    if (i < shown)
      bill.items.push_back({item_said(items[i]), amount(items[i].amount.micros)});
    else
      rest += items[i].amount.micros;
  }
  if (rest > 0) bill.items.push_back({fmt::format("{} other items", items.size() - shown), amount(rest)});
  bill.dates = dates_for_readers(priced.bill);
  return bill;
}

std::vector<Paper::Line> machine_lines(const Scenario& scenario) {
  std::vector<std::string> pools;
  for (const NodePool& pool : scenario.topology.pools)
    pools.push_back(fmt::format("{} x {} ({})", pool.nodes, pool.type.empty() ? fmt::format("{} vCPU", pool.machine.cores) : pool.type, pool.name));
  const auto& standby = scenario.operations ? scenario.operations->standby : std::nullopt;
  return {{"Machines", analysis::listed(pools) + (standby && standby->kind != Standby::Kind::cold ? "; the standby has the same machines" : "")}};
}

std::vector<Paper::Line> assumption_lines(const PaperColumn& first) {
  std::vector<Paper::Line> lines;
  if (first.world) {
    const Scenario& scenario = *first.option->scenario;
    if (std::string rates = failure_rates_said(*first.world, first.option->cluster, first.figures.places); !rates.empty())
      lines.push_back({"Failures", std::move(rates)});
    std::string source = scenario.catalogs.faults == "none" ? "from the scenario"
                                                            : "from the catalogue " + scenario.catalogs.faults + ", unless the scenario sets them";
    if (const double share = first.figures.value(analysis::named::downtime_assumed).value_or(0); share >= 0.005)
      source += fmt::format(". {:.0f} % of the downtime rests on rates or durations that are assumed, not measured", 100 * share);
    lines.push_back({"Failure rates", std::move(source)});
  }
  if (first.figures.value(analysis::named::uptime_all)) lines.push_back({"Availability", analysis::availability_line(first.figures).words.fact});
  if (find(first.option->metrics, analysis::named::cost_total_year) != nullptr)
    lines.push_back({analysis::total_title,
                     "an hour in which a third of the requests fail counts as 20 min. The cost of data loss and overload is not included."});
  if (const analysis::AnswerLine causes = analysis::causes_line(first.figures, 3); !causes.words.empty())
    lines.push_back({"Downtime from", causes.words});
  for (const auto line_of : {analysis::retention_line, analysis::standby_line, analysis::in_sync_line, analysis::power_loss_line,
                             analysis::unsealing_line, analysis::evidence_line, analysis::extrapolation_line})
    if (const analysis::AnswerLine line = line_of(first.figures); !line.words.empty()) lines.push_back({line.figure, line.words.fact});
  lines.push_back(
      {"Method",
       first.figures.cluster.words.say(
           "all figures come from a model, not from a measurement of this installation. 'Available' means that every {partition} accepts writes. A "
           "range shows the effect of rarer or more frequent failures. Confirm the throughput with a load test.")});
  return lines;
}

}  // namespace

void add_obstacle_rules(const std::vector<PaperOption>& options, Paper& paper) {
  if (std::ranges::any_of(options, [](const PaperOption& one) { return !one.verdict.obstacles.empty(); }))
    paper.requirements.push_back({"The design", "works under this load, and its vendor supports it"});
}

void add_terms(const Scenario& scenario, Paper& paper) {
  const bool has_trips = std::ranges::count(paper.requirements, paper_trips_label, &Paper::Line::label) > 0;
  if (const auto trips = trips_between_regions(scenario); has_own_sites(scenario) && !has_trips && !trips.empty())
    paper.requirements.push_back({paper_trips_label, trips_said(trips)});
  if (std::string cost = downtime_cost_said(scenario); !cost.empty()) paper.requirements.push_back({"Downtime costs", std::move(cost)});
  const std::string coverage = scenario.operations.value_or(Operations{}).coverage;
  const failure::Shift hours = read_hours(coverage).value_or(failure::Shift{});
  paper.requirements.push_back({"On-call staff", hours.always() ? coverage : coverage + " (" + hours_text(hours) + ')'});
}

std::string year_said(double month, const std::string& currency) { return analysis::money_said(12 * month, currency) + " a year"; }

std::shared_ptr<const Paper> signed_paper(Paper paper, const std::string& title, const std::string& author) {
  paper.title = title;
  paper.author = author;
  return std::make_shared<const Paper>(std::move(paper));
}

void use_own_places(Paper& paper) {
  const auto reword = [](std::string& text) { text = analysis::reworded(text, {.has_own_sites = true}); };
  for (auto* texts : {&paper.sentences, &paper.alarms, &paper.notes}) std::ranges::for_each(*texts, reword);
  for (auto* lines : {&paper.requirements, &paper.sizes, &paper.assumptions, &paper.ways_out, &paper.answers})
    for (Paper::Line& line : *lines) reword(line.words);
  for (analysis::TableRow& row : paper.figures)
    for (analysis::Cell& cell : row) reword(cell.note);
}

Paper paper_of(const std::vector<PaperOption>& options, const PaperOption& whole) {
  const bool are_own =
      std::all_of(options.begin(), options.end(), [](const PaperOption& one) { return one.scenario != nullptr && has_own_sites(*one.scenario); });
  const analysis::PlaceWords places = are_own ? analysis::own_places : analysis::PlaceWords{};
  Paper paper;
  std::vector<PaperColumn> columns;
  std::vector<std::string> others;
  for (const PaperOption& option : options) {
    if (columns.size() == most_paper_options) {
      others.push_back(option.name);
      continue;
    }
    paper.options.push_back(option.name);
    columns.push_back(paper_column(option, places));
  }
  put_scorecards(columns, places, paper);
  paper.answers = answer_lines(options.front(), columns.front().figures, columns.front().card);
  for (const PaperColumn& column : columns)
    if (column.figures.cluster.has_lone_optimize && column.option->verdict.is_met())
      paper.notes.push_back(
          fmt::format("{}: Optimize runs in one {}. If it is lost, Optimize must be restored from a backup, which takes longer than the times above.",
                      column.option->name, places.region));
  if (const auto& retention = columns.front().figures.cluster.disasters.retention; retention && retention->is_enough)
    paper.notes.emplace_back("The data loss after a deletion includes all work done until operators notice the deletion.");
  if (!others.empty()) paper.notes.push_back("Also considered, but not shown in the tables: " + analysis::listed(others) + '.');
  paper.assumptions = assumption_lines(columns.front());
  if (!options.front().lever.empty()) paper.assumptions.insert(paper.assumptions.begin(), {"Biggest improvement", options.front().lever});
  if (whole.scenario == nullptr) return paper;
  paper.picture = picture_of(*whole.scenario, to_world(*whole.scenario), whole.metrics);
  paper.sizes = machine_lines(*whole.scenario);
  paper.bill = paper_bill(*whole.scenario);
  return paper;
}

}  // namespace nines::scenarios
