#include "analysis/report/brief_answer.hpp"

#include <algorithm>
#include <optional>

#include "analysis/report/format.hpp"
#include "analysis/report/layout.hpp"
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

void add_once(std::string item, std::vector<std::string>& items) {
  if (std::find(items.begin(), items.end(), item) == items.end()) items.push_back(std::move(item));
}

}  // namespace

void BriefLines::add(AnswerLine line, Need need) {
  if (line.mark == AnswerLine::Mark::bad) need = Need::always;
  if (!line.words.empty()) lines_.emplace_back(std::move(line), need);
}

void BriefLines::fit_into(ShortAnswer& answer, std::size_t most_lines) const {
  auto kept = lines_;
  while (true) {
    answer.lines.clear();
    for (const auto& one : kept) answer.lines.push_back(one.first);
    answer.is_compact = false;
    answer.is_compact = height_without_alarms(answer) > most_lines;
    const auto spare = std::max_element(kept.rbegin(), kept.rend(), [](const auto& a, const auto& b) { return a.second < b.second; });
    if (spare == kept.rend() || spare->second == Need::always || height_without_alarms(answer) <= most_lines) return;
    kept.erase(std::next(spare).base());
  }
}

std::string verdict_words(const DesignVerdict& verdict, const std::vector<Expectation>& requirements, std::string (*name_of)(const Expectation&)) {
  const std::string text = verdict_text(verdict);
  if (!verdict.obstacles.empty()) return text + ": see above";
  if (verdict.is_met() && requirements.empty()) return text;
  const Verdict shown = verdict.is_met() ? Verdict::passed : verdict.kind == DesignVerdict::Kind::missed ? Verdict::failed : Verdict::undecided;
  std::vector<std::string> names;
  for (const Expectation& line : verdict.is_met() ? requirements : verdict.missed)
    if (line.verdict == shown) add_once(name_of(line), names);
  const std::string all = text + ": " + with_commas(names);
  if (width(all) <= longest_verdict || names.size() == 1) return all;
  return text + ": " + (verdict.is_met() ? "all " + grouped(names.size()) + " requirements" : grouped(names.size()) + " requirements, see above");
}

std::vector<std::string> assumptions_of(const ClusterFigures& figures, const Subject& subject) {
  const Subject::Cluster& cluster = figures.cluster;
  std::vector<std::string> all;
  if (const Metric* assumed = figures.find(named::downtime_assumed); assumed_said(assumed))
    all.push_back("failure rates behind " + fixed(100 * assumed->value.value_or(0), 0) + " % of downtime");
  if (!subject.on_call.empty() && !subject.nothing_fails) all.push_back("people on call " + plain(subject.on_call));
  if (subject.clients != Subject::Clients::anywhere)
    all.emplace_back(subject.clients == Subject::Clients::inside ? "local clients" : "remote clients");
  if (cluster.layout == Subject::Cluster::Layout::median) all.emplace_back("the median layout");
  if (cluster.layout == Subject::Cluster::Layout::pinned) all.push_back(cluster.words.say("pinned {broker}s"));
  if (cluster.is_keep_alive_assumed) all.emplace_back("keep-alive");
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

AnswerLine assumed_line(const std::vector<std::string>& assumptions) { return {.figure = "Assumed", .words = with_commas(assumptions)}; }

}  // namespace nines::analysis
