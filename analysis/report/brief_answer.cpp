#include "analysis/report/brief_answer.hpp"

#include <algorithm>
#include <optional>

#include "analysis/report/format.hpp"
#include "analysis/report/kafka/topic_lines.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/obstacle_names.hpp"
#include "analysis/report/verdict_scope.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/extrapolation.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/text.hpp"
#include "models/workload/capacity.hpp"

namespace nines::analysis {
namespace {

constexpr std::size_t longest_verdict = 64;  // One line. More requirements are counted instead of listed.

std::string with_commas(const std::vector<std::string>& items) {
  std::string words;
  for (const std::string& item : items) words += (words.empty() ? "" : ", ") + item;
  return words;
}

void add_once(std::string item, std::vector<std::string>& items) {
  if (std::find(items.begin(), items.end(), item) == items.end()) items.push_back(std::move(item));
}

}  // namespace

std::string verdict_words(const DesignVerdict& verdict, const std::vector<Expectation>& requirements, std::string (*name_of)(const Expectation&)) {
  std::string text = verdict_text(verdict);
  if (!verdict.obstacles.empty()) return text + ": " + obstacles_named(verdict, longest_verdict - width(text + ": "));
  if (verdict.depends_on_unread()) return text + ", because a setting was not read. " + unread_advice;
  if (verdict.is_met() && requirements.empty())
    return verdict.requirements > 0 ? text : "none, because the scenario has no requirements. Add them under 'expect:'";
  const Verdict shown = verdict.is_met() ? Verdict::passed : verdict.kind == DesignVerdict::Kind::missed ? Verdict::failed : Verdict::undecided;
  std::vector<std::string> names;
  for (const Expectation& line : verdict.is_met() ? requirements : verdict.missed)
    if (line.verdict == shown) add_once(name_of(line), names);
  std::string all = text + ": " + with_commas(names);
  if (width(all) > longest_verdict && names.size() > 1) {
    const std::string count = grouped(names.size()) + " requirements";
    all = text + (verdict.is_met() ? (names.size() == 2 ? ": both requirements" : ": all " + count) : ": the " + count + " listed above");
  }
  const std::string caveats = verdict.is_met() ? caveats_said(verdict.scope).text : "";
  return caveats.empty() ? all : all + ". " + caveats;
}

std::vector<std::string> assumptions_of(const ClusterFigures& figures, const Subject& subject) {
  const Subject::Cluster& cluster = figures.cluster;
  std::vector<std::string> all;
  if (has_assumed_split(cluster)) all.emplace_back("an even split of the load");
  if (const Metric* assumed = figures.find(named::downtime_assumed); assumed_said(assumed))
    all.push_back("the failure statistics behind " + fixed(100 * assumed->value.value_or(0), 0) + " % of the downtime");
  if (cluster.is_keep_alive_assumed) all.emplace_back("keep-alive");
  if (figures.find("loss.zone.database") != nullptr || figures.find("loss.region.database") != nullptr) all.emplace_back("database failover");
  if (const auto& retention = cluster.disasters.retention; retention && !retention->kept_s)
    all.push_back("backups kept for over " + time_said(retention->needed_s));
  if (cluster.layout == Subject::Cluster::Layout::pinned) all.push_back(cluster.words.say("pinned {broker}s"));
  if (subject.keeps_programs_apart) all.emplace_back("pods kept apart");
  if (!subject.on_call.empty() && !subject.nothing_fails) all.push_back("on-call staff " + plain(subject.on_call));
  if (subject.clients != Subject::Clients::anywhere)
    all.emplace_back(subject.clients == Subject::Clients::inside ? "local clients" : "remote clients");
  if (cluster.layout == Subject::Cluster::Layout::median) all.emplace_back("the median layout");
  const auto is_guessed = [](Grounds grounds) { return grounds == Grounds::assumed || grounds == Grounds::unknown; };
  if (cluster.evidence && is_guessed(cluster.evidence->elections)) all.emplace_back("election times");
  const Metric* healthy = figures.find(named::throughput_healthy);
  if (healthy == nullptr) return all;
  if (cluster.evidence && is_guessed(cluster.evidence->capacity)) all.emplace_back("capacity");
  if (const auto& limit = healthy->binding; limit && limit->resource == workload::Resource::secondary_storage && !limit->place.empty())
    all.emplace_back("storage size");
  if (cluster.is_task_assumed && cluster.demand_per_s > 0) all.emplace_back("1 task per instance");
  return all;
}

AnswerLine assumptions_line(const ClusterFigures& figures, const Subject& subject, ScoreDetail detail) {
  const Subject::Cluster& cluster = figures.cluster;
  const bool says_all = detail == ScoreDetail::whole;
  std::vector<std::string> sentences, all;
  // The whole answer has a line of its own for this share.
  if (const Metric* assumed = figures.find(named::downtime_assumed); !says_all && assumed_said(assumed))
    sentences.push_back("about " + fixed(100 * assumed->value.value_or(0), 0) +
                        " % of the downtime comes from faults whose rate or duration is assumed, not measured");
  if (!subject.on_call.empty() && !subject.nothing_fails) all.push_back("operators are on call " + plain(subject.on_call));
  if (subject.clients != Subject::Clients::anywhere)
    all.push_back(std::string("clients run ") + (subject.clients == Subject::Clients::inside ? "in" : "outside") +
                  (cluster.regions.size() > 1 ? " the cluster's regions" : " the cluster's region"));
  if (has_assumed_split(cluster)) all.emplace_back("the load is split evenly");
  if (const auto& retention = cluster.disasters.retention; retention && !retention->kept_s)
    all.push_back("backups are kept for over " + time_said(retention->needed_s));
  if (cluster.layout == Subject::Cluster::Layout::pinned) all.push_back(cluster.words.say("{broker}s are pinned to zones"));
  if (cluster.layout == Subject::Cluster::Layout::median) all.emplace_back("the scheduler picks a typical (median) layout");
  if (subject.keeps_programs_apart) all.emplace_back("the pods of each service run on different nodes");
  const Metric* healthy = figures.find(named::throughput_healthy);
  if (healthy != nullptr && cluster.is_task_assumed && cluster.demand_per_s > 0) all.emplace_back("each process instance has one task");
  if (!all.empty()) sentences.push_back("the results assume that " + listed(all));

  std::vector<std::string> estimated;
  const auto is_guessed = [](Grounds grounds) { return grounds == Grounds::assumed || grounds == Grounds::unknown; };
  if (says_all && cluster.is_keep_alive_assumed) estimated.emplace_back("the clients' keep-alive time");
  if (says_all && (figures.find("loss.zone.database") != nullptr || figures.find("loss.region.database") != nullptr))
    estimated.emplace_back("the database's failover time");
  if (says_all && cluster.evidence && is_guessed(cluster.evidence->elections)) estimated.emplace_back("the election time");
  if (healthy != nullptr) {
    if (cluster.evidence && is_guessed(cluster.evidence->capacity)) estimated.emplace_back("the maximum throughput");
    const bool is_tight = healthy->value.value_or(0) < 2 * cluster.demand_per_s;
    if (const auto& limit = healthy->binding;
        (says_all || is_tight) && limit && limit->resource == workload::Resource::secondary_storage && !limit->place.empty())
      estimated.emplace_back("the size of the secondary storage");
  }
  if (!estimated.empty()) sentences.push_back(listed(estimated) + (estimated.size() == 1 ? " is an estimate" : " are estimates"));

  AnswerLine line{.figure = says_all ? "Assumptions" : "Assumed", .words = {}};
  for (const std::string& sentence : sentences) line.words += line.words.empty() ? sentence : ". " + capitalized(sentence);
  return line;
}

}  // namespace nines::analysis
