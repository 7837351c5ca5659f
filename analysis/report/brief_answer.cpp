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

constexpr std::size_t usual_columns = 80;
constexpr std::size_t longest_verdict = 64;  // One line. More requirements are counted instead of listed.

std::size_t height_without_alarms(ShortAnswer answer) {
  answer.alarms.clear();
  const std::string all = text(answer, usual_columns, Color::off);
  return static_cast<std::size_t>(std::count(all.begin(), all.end(), '\n'));
}

std::string with_commas(const std::vector<std::string>& items) {
  std::string words;
  for (const std::string& item : items) words += (words.empty() ? "" : ", ") + item;
  return words;
}

// Names the first `named`, and counts the others.
AnswerLine assumed_line(std::vector<std::string> assumptions, std::size_t named) {
  const std::size_t others = assumptions.size() - named;
  assumptions.resize(named);
  return {.figure = "Assumed", .words = with_commas(assumptions) + (others > 0 ? ", and " + grouped(others) + " more" : "")};
}

void add_once(std::string item, std::vector<std::string>& items) {
  if (std::find(items.begin(), items.end(), item) == items.end()) items.push_back(std::move(item));
}

}  // namespace

void BriefLines::add(AnswerLine line, Need need) {
  if (line.mark == AnswerLine::Mark::bad) need = Need::always;
  if (!line.words.empty()) lines_.emplace_back(std::move(line), need);
}

void BriefLines::fit_into(ShortAnswer& answer, std::size_t most_lines, const std::string& short_title) const {
  auto kept = lines_;
  std::size_t named = assumptions_.size();
  const auto is_too_long = [&] {
    answer.lines.clear();
    for (const auto& one : kept) answer.lines.push_back(one.first);
    add_line(assumed_line(assumptions_, named), answer.lines);
    return height_without_alarms(answer) > most_lines;
  };
  const auto leave_out = [&](Need need) {
    for (std::size_t i = kept.size(); i-- > 0;)
      if (kept[i].second == need && is_too_long()) kept.erase(kept.begin() + static_cast<std::ptrdiff_t>(i));
  };
  const auto shorten_assumptions = [&](std::size_t lines) {
    while (named > 1 && is_too_long() && width(assumed_line(assumptions_, named).words) > lines * longest_verdict) --named;
  };
  if (is_too_long() && !short_title.empty() && width(answer.title) > usual_columns) answer.title = short_title;
  if (is_too_long()) answer.spacing = ShortAnswer::Spacing::before_tables;
  leave_out(Need::useful);
  shorten_assumptions(2);
  if (is_too_long()) answer.spacing = ShortAnswer::Spacing::none;
  shorten_assumptions(1);
  leave_out(Need::important);
  if (is_too_long()) answer.next.clear();
}

std::string verdict_words(const DesignVerdict& verdict, const std::vector<Expectation>& requirements, std::string (*name_of)(const Expectation&)) {
  std::string text = verdict_text(verdict);
  if (!verdict.obstacles.empty()) return text + ": " + obstacles_named(verdict, longest_verdict - width(text + ": "));
  if (verdict.is_met() && requirements.empty()) return verdict.requirements > 0 ? text : text + ": it has no requirements (add them under 'expect:')";
  const Verdict shown = verdict.is_met() ? Verdict::passed : verdict.kind == DesignVerdict::Kind::missed ? Verdict::failed : Verdict::undecided;
  std::vector<std::string> names;
  for (const Expectation& line : verdict.is_met() ? requirements : verdict.missed)
    if (line.verdict == shown) add_once(name_of(line), names);
  std::string all = text + ": " + with_commas(names);
  if (width(all) > longest_verdict && names.size() > 1)
    all = text + ": " + (verdict.is_met() ? "all " + grouped(names.size()) + " requirements" : grouped(names.size()) + " requirements, see above");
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

}  // namespace nines::analysis
