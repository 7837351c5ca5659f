// The decision paper of a comparison: which design comes first, and why.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include "analysis/report/board/board.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/advise/offer.hpp"
#include "sim/commands/advise/plan/option_words.hpp"
#include "sim/commands/compare/decision.hpp"
#include "sim/commands/explain/lever.hpp"
#include "sim/commands/report/paper.hpp"
#include "sim/run/bill/cost_answer.hpp"
#include "sim/run/figures/subject.hpp"

namespace nines::scenarios {
namespace {

PaperOption compared_option(const JudgedSide& judged) {
  const Side& side = *judged.side;
  const analysis::DesignFigures& figures = judged;
  PaperOption option{figures, side.scenario};
  option.standing = judged.standing;
  if (judged.down != nullptr) option.prefix = analysis::MetricName(*judged.down).prefix();
  for (std::size_t c = 0; side.scenario != nullptr && c < side.scenario->clusters.size(); ++c)
    if (side.scenario->clusters[c].name + '.' == option.prefix) option.cluster = c;
  return option;
}

// What may tell a design from others. The first is where it runs.
std::vector<std::string> traits_of(const PaperOption& option) {
  const Scenario& scenario = *option.scenario;
  const analysis::Subject::Cluster cluster = subject_of(scenario.clusters[option.cluster], to_world(scenario), option.cluster);
  const bool is_own = has_own_sites(scenario);
  const auto standby = scenario.operations ? scenario.operations->standby : std::nullopt;
  return {cluster.regions.size() > 1 ? fmt::format("{} {}s", cluster.regions.size(), is_own ? "site" : "region")
                                     : analysis::number_of(cluster.zones, is_own ? "hall" : "zone", is_own ? "halls" : "zones"),
          platform_of(scenario),
          !standby                               ? ""
          : standby->kind == Standby::Kind::cold ? "cold standby"
          : standby->kind == Standby::Kind::warm ? "warm standby"
                                                 : "hot standby",
          cluster.words.brokers(cluster.brokers),
          analysis::number_of(cluster.copies, "replica", "replicas"),
          cluster.words.partitions(cluster.partitions)};
}

// Designs whose scenarios have one name are called by their files. Returns the shortest descriptions that tell them apart; empty if there are none.
std::vector<std::string> descriptions_of(const std::vector<PaperOption>& options) {
  std::vector<std::vector<std::string>> traits;
  for (const PaperOption& option : options) {
    if (option.scenario == nullptr || option.name == option.scenario->metadata.name) return {};
    traits.push_back(traits_of(option));
  }
  std::vector<std::string> names(options.size());
  for (std::size_t t = 0; t < traits.front().size(); ++t) {
    if (t > 0 && std::all_of(traits.begin(), traits.end(), [&](const auto& one) { return one[t] == traits.front()[t]; })) continue;
    for (std::size_t i = 0; i < names.size(); ++i) names[i] += (t == 0 || traits[i][t].empty() ? "" : ", ") + traits[i][t];
    if (std::set(names.begin(), names.end()).size() == names.size()) return names;
  }
  return {};
}

// The line on the load repeats the one on availability.
std::string requirements_said(const JudgedSide& judged) {
  std::vector<std::string> all;
  for (const analysis::Expectation& line : judged.requirements) {
    const auto repeats = [&](const analysis::Expectation& other) { return other.metric == analysis::named::uptime_all && other.limit == line.limit; };
    if (line.metric == analysis::named::throughput_healthy && line.text.find(">=") != std::string::npos)
      all.push_back("capacity for a load of " + analysis::rate_said(line.limit));
    else if (line.metric != analysis::named::demand_met || std::none_of(judged.requirements.begin(), judged.requirements.end(), repeats))
      all.push_back(analysis::requirement_said(line));
  }
  return analysis::listed(all);
}

void add_requirements(const Decision& decision, Paper& paper) {
  const std::vector<JudgedSide>& all = decision.sides;
  if (decision.model == nullptr) return;
  std::vector<std::string> without_lines;
  for (const JudgedSide& one : all)
    if (!has_requirements(*one.side)) without_lines.push_back(one.side->name);
  if (!without_lines.empty())
    paper.notes.push_back("The requirements of " + decision.model->name + " are also applied to " + analysis::listed(without_lines) + '.');
  if (decision.has_same_requirements) {
    paper.requirements.push_back({"Required", requirements_said(all.front())});
    return;
  }
  if (decision.kind != Decision::Kind::unlike || !decision.has_one_load)
    paper.alarms.emplace_back("The designs have different requirements, and each is judged by its own.");
  for (std::size_t i = 0; i < paper.options.size(); ++i) paper.requirements.push_back({all[i].side->name, requirements_said(all[i])});
}

// The last page gets the sentences of the answer that the first one does not have.
void add_findings(const analysis::ShortAnswer& answer, const Decision& decision, Paper& paper) {
  const std::string break_even = analysis::capitalized(analysis::plain(decision.break_even) + '.');
  std::vector<std::string> sentences;
  for (const Wording& sentence : answer.sentences)
    if (!sentence.text.ends_with(analysis::plain(decision.reason)) && (decision.break_even.empty() || !sentence.text.ends_with(break_even)))
      sentences.push_back(sentence.fact);
  if (!sentences.empty()) paper.assumptions.insert(paper.assumptions.begin(), {"Comparison", fmt::format("{}", fmt::join(sentences, " "))});
}

// " on AWS and Azure". It is empty if some design runs in no cloud that nines knows.
std::string clouds_said(const std::vector<PaperOption>& options) {
  std::vector<std::string> titles;
  for (const PaperOption& option : options) {
    const std::string title = option.scenario == nullptr ? "" : cloud_title(option.scenario->catalogs.prices);
    if (title.empty()) return {};
    if (std::ranges::count(titles, title) == 0) titles.push_back(title);
  }
  return " on " + analysis::listed(titles);
}

// The board has the headline. The paper goes on about its first option, which the headline may not name.
void put_board(const Decision& decision, Paper& paper) {
  const analysis::board::Board& board = *(paper.board = decision.board);
  if (board.headline.empty() || board.rows.size() == 1) return;
  paper.headline = board.headline;
  paper.sentences = board.sentences;
  const auto first = std::ranges::find(board.rows, decision.sides.front().side->name, &analysis::board::Row::name);
  if (first->standing.empty() || !board.headline.starts_with(first->standing))
    paper.sentences.push_back("The rest of this paper describes " + first->label +
                              (decision.kind == Decision::Kind::most_available ? ", which has the least downtime." : "."));
}

}  // namespace

Paper comparison_paper(const std::vector<Side>& sides, const analysis::ShortAnswer& answer) {
  const Decision decision = decide(sides);
  std::vector<PaperOption> options;
  std::vector<std::string> releases;
  for (const JudgedSide& one : decision.sides) {
    const PaperOption& option = options.emplace_back(compared_option(one));
    const std::string release = option.scenario == nullptr ? "" : release_said(option.scenario->clusters[option.cluster]);
    if (!release.empty() && std::find(releases.begin(), releases.end(), release) == releases.end()) releases.push_back(release);
  }
  const std::vector<std::string> descriptions = descriptions_of(options);
  const std::string headline = decision.headline(descriptions.empty() ? options.front().name : descriptions.front());
  for (std::size_t i = 0; i < descriptions.size(); ++i) options[i].name = descriptions[i] + " (" + options[i].name + ')';

  if (sides.size() == 1) options.front().standing.clear();
  options.front().break_even = decision.break_even;
  if (const Side& best = *decision.sides.front().side; best.source != nullptr)
    options.front().lever = largest_lever(*best.source, options.front().cluster, best.metrics).words;
  Paper paper = paper_of(options, options.front());
  paper.first = static_cast<std::size_t>(decision.sides.front().side - sides.data());
  paper.subject = fmt::format("Comparison of {} designs{}", sides.size(), releases.empty() ? "" : " for " + analysis::listed(releases)) + clouds_said(options);
  paper.headline = headline;
  paper.sentences = {decision.reason};
  put_board(decision, paper);
  if (sides.size() > 1 && !paper.sizes.empty() && decision.kind == Decision::Kind::recommended)
    paper.answers.insert(paper.answers.begin(), {"What to buy", paper.sizes.front().words});
  add_findings(answer, decision, paper);
  for (const Wording& alarm : answer.alarms) paper.alarms.push_back(alarm.fact);
  if (!decision.has_one_downtime_cost) paper.alarms.emplace_back("The designs have different costs of downtime, so their totals cannot be compared.");
  if (!decision.has_one_load && decision.kind != Decision::Kind::unlike) paper.alarms.emplace_back("The designs have different loads.");
  if (const Scenario* scenario = options.front().scenario;
      scenario != nullptr && decision.has_one_load && demand_of(scenario->clusters[options.front().cluster]) > 0) {
    const Cluster& cluster = scenario->clusters[options.front().cluster];
    paper.requirements.push_back(
        {"Load", analysis::load_said(demand_of(cluster), command_bytes_of(cluster), command_words(cluster)) +
                     (cluster.load.peak_per_s > 0 ? ", " + analysis::carried_said(cluster.load.peak_per_s, command_bytes_of(cluster)) + " at peaks" : "") +
                     (cluster.load.is_task_assumed ? ", assuming one task each" : "")});
  }
  if (const Scenario* scenario = options.front().scenario; scenario != nullptr && scenario->operations && !scenario->operations->recovery_region.empty())
    paper.answers.push_back({"Backups", "in " + region_said(*scenario, scenario->operations->recovery_region)});
  add_requirements(decision, paper);
  add_obstacle_rules(options, paper);
  if (options.front().scenario != nullptr) add_terms(*options.front().scenario, paper);
  if (std::ranges::all_of(sides, [](const Side& side) { return side.scenario && has_own_sites(*side.scenario); })) use_own_places(paper);
  return paper;
}

}  // namespace nines::scenarios
