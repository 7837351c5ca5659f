// Chooses the lines of the answer of `nines run`.
#include "analysis/report/service_level.hpp"
#include "analysis/report/short_answer.hpp"

#include <algorithm>
#include <functional>
#include <optional>
#include <utility>

#include "analysis/report/alarms.hpp"
#include "analysis/report/brief_answer.hpp"
#include "analysis/report/cluster_lines.hpp"
#include "analysis/report/detail/verdict.hpp"
#include "analysis/report/format.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/product_lines.hpp"
#include "analysis/report/scorecard/total.hpp"
#include "analysis/report/kafka/topic_lines.hpp"
#include "analysis/report/verdict_scope.hpp"
#include "analysis/report/whole_and_parts.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/text.hpp"
#include "analysis/report/scorecard/views.hpp"
#include "analysis/report/rewording.hpp"

namespace nines::analysis {
namespace {

std::string places(const Subject::Cluster& cluster) {
  std::vector<std::string> regions;
  for (const std::string& region : cluster.regions) regions.push_back(plain(region));
  const ProductWords own{.has_own_sites = cluster.words.has_own_sites};
  if (regions.size() > 3) return reworded(number_of(regions.size(), "region", "regions"), own);
  if (regions.size() > 1) return listed(regions);
  return reworded(cluster.zones == 1 ? "one zone" : number_of(cluster.zones, "zone", "zones"), own) + (regions.empty() ? "" : " of " + regions.front());
}

// "inside the region"
std::string clients_place(const Subject& subject) {
  const bool has_one = subject.clusters.size() == 1 && subject.clusters.front().regions.size() == 1;
  return std::string(subject.clients == Subject::Clients::inside ? "inside" : "outside") + (has_one ? " the region" : " the regions");
}

ShortAnswer with_own_places(ShortAnswer answer, const Report& report) {
  return reworded(std::move(answer), {.has_own_sites = table_words(report.subject).has_own_sites});
}

constexpr std::size_t most_topics_in_brief = 6, most_topics_in_full = 30;

class Writer {
 public:
  explicit Writer(const Report& report) : report_(report), subject_(report.subject), verdict_(verdict_of(report)) {
    for (const Subject::Cluster& cluster : subject_.clusters)
      clusters_.push_back({&report.metrics, subject_.clusters.size() > 1 ? cluster.name + '.' : std::string(), cluster});
    if (clusters_.empty()) clusters_.push_back({&report.metrics, {}});
    for (ClusterFigures& figures : clusters_)
      if (figures.cluster.words.has_own_sites) figures.places = own_places;
  }

  ShortAnswer write() {
    if (!begin(ScoreDetail::whole)) return std::move(answer_);
    add_topics(most_topics_in_full);
    add_each(split_line);
    add_each([&](const ClusterFigures& figures) { return promised_level(figures); });
    if (requires_recovery(report_.expectations)) add_each(recovery_line);
    for (const auto line : {retention_line, standby_line, in_sync_line, power_loss_line, zone_takes_line, region_takes_line}) add_each(line);
    add_weakest_function();
    const std::size_t before_design = answer_.lines.size();
    for (const auto line : {layout_line, unsealing_line}) add_each(line);
    if (!has_few_years()) {
      // A line on the layout or on unsealing takes the place of the causes, which `nines explain` has too.
      if (!has_several() && answer_.lines.size() == before_design) add_line(causes_line(clusters_.front(), 2), answer_.lines);
      add_assumed();
    }
    add_each([&](const ClusterFigures& figures) { return assumptions_line(figures, subject_, ScoreDetail::whole); });
    add_each(update_line);
    add_each(evidence_line);
    add_each(extrapolation_line);
    add_each([](const ClusterFigures& figures) { return AnswerLine{"Library", figures.cluster.clients}; });
    add_clients(subject_, answer_);
    return std::move(answer_);
  }

  ShortAnswer write_brief(std::vector<std::string> next) {
    answer_.next = std::move(next);
    if (!begin(ScoreDetail::brief)) return std::move(answer_);
    add_topics(most_topics_in_brief);
    if (requires_metric(named::uptime_promise)) add_each([&](const ClusterFigures& figures) { return promised_level(figures); });
    if (requires_recovery(report_.expectations)) add_each(recovery_line);
    add_each([](const ClusterFigures& figures) { return AnswerLine{"Clients", figures.cluster.short_clients}; });
    add_each(standby_line);
    add_each([](const ClusterFigures& figures) {
      AnswerLine line = retention_line(figures);
      return line.mark == AnswerLine::Mark::bad ? line : AnswerLine{};
    });
    for (const auto line : {power_loss_line, zone_takes_line, region_takes_line, unsealing_line, update_line}) add_each(line);
    add_weakest_function();
    add_each(extrapolation_line);
    add_line(assumptions_line(most_assumed(), subject_, ScoreDetail::brief), answer_.lines);
    return std::move(answer_);
  }

 private:
  // Adds the title, the alarms and the scorecard. False if there are no figures.
  bool begin(ScoreDetail detail) {
    answer_.title = title_of(report_.provenance.scenario, subject_);
    add_left_out(detail);
    for (const Alarm& alarm : report_.alarms) answer_.alarms.push_back(alarm.text);
    if (report_.metrics.empty()) {
      answer_.sentences = {"There is no result yet, because no replication has finished."};
      return false;
    }
    add_load_alarms();
    add_failed();
    std::vector<NamedScorecard> cards;
    for (const ClusterFigures& figures : clusters_) cards.push_back({figures.cluster.name, scorecard(figures, detail)});
    answer_.lines = score_lines(cards, detail);
    add_line(total_line(report_.metrics), answer_.lines);
    add_each([&](const ClusterFigures& figures) { return service_level_line(figures, subject_.asked_level); });
    answer_.losses = loss_table(cards, detail);
    if (has_several()) put_whole_first(cards, detail);
    // A page replaces the line on the downtime with a drawing, which lacks the mean partition.
    if (!mean_partition_said(clusters_.front()).empty())
      for (AnswerLine& line : answer_.lines) line.topic = AnswerLine::Topic::other;
    return true;
  }

  void add_topics(std::size_t most) {
    for (const ClusterFigures& figures : clusters_)
      for (AnswerLine& line : topic_lines(figures, report_.expectations, most)) answer_.lines.push_back(std::move(line));
  }

  void add_left_out(ScoreDetail detail) {
    std::vector<Omission> left_out = verdict_.scope.left_out;
    const auto is_in_title = [](const Omission& one) { return one.kind == Omission::Kind::part_of_product; };
    if (detail == ScoreDetail::brief) std::erase_if(left_out, is_in_title);
    for (const Wording& sentence : left_out_said(left_out)) answer_.alarms.push_back(sentence);
  }

  // The lines on all clusters follow the verdict, and their losses precede those of each cluster.
  void put_whole_first(std::vector<NamedScorecard> cards, ScoreDetail detail) {
    std::vector<AnswerLine> lines;
    add_line(whole_line(report_.metrics), lines);
    if (!has_few_years()) add_line(whole_causes_line(report_.metrics), lines);
    answer_.lines.insert(answer_.lines.begin() + 1, lines.begin(), lines.end());
    cards.insert(cards.begin(), {"the whole", scorecard_of({&report_.metrics, verdict_, &subject_})});
    answer_.losses = loss_table(cards, detail);
  }

  bool requires_metric(std::string_view family) const {
    const auto is_of_family = [&](const Expectation& line) { return line.metric.starts_with(family); };
    return std::ranges::any_of(report_.expectations, is_of_family);
  }

  Scorecard scorecard(const ClusterFigures& figures, ScoreDetail detail) const {
    Scorecard card = scorecard_of({&report_.metrics, verdict_, &subject_, has_several() ? figures.cluster.name : ""});
    std::vector<Expectation> requirements = report_.expectations;
    if (verdict_.service_level) requirements.push_back(*verdict_.service_level);
    for (Score& score : card) {
      const std::string& metric = score.row->metric;
      if (score.row->is_verdict()) score.words = verdict_words(verdict_, requirements, [](const Expectation& line) { return plain(line.text); });
      if (metric == named::uptime_all && !score.is_known && !subject_.nothing_fails && report_.provenance.replications == 0 &&
          find(report_.metrics, figures.prefix + named::quorum_fraction) == nullptr)
        score.words = "not known yet: no replication has finished";
      if (detail == ScoreDetail::brief && score.is_known) reword_for_brief(figures, score);
      if (detail == ScoreDetail::brief || !score.is_known) continue;
      // A brief answer has these details under "Assumed", or leaves them to `nines cost`.
      if (metric == named::cost_month && !subject_.price.empty()) score.words = plain(subject_.price + ' ' + subject_.price_of);
      if (metric == named::throughput_healthy) score.words = throughput_line(figures).words;
    }
    return card;
  }

  // A brief answer joins several rows in one line, where they must read as sentences.
  static void reword_for_brief(const ClusterFigures& figures, Score& score) {
    const std::string& metric = score.row->metric;
    if (metric == named::throughput_healthy) score.words = brief_throughput_words(figures);
    if (metric == named::latency_p99 && score.words == "overloaded") score.words = "unbounded, because the cluster is overloaded";
    if (metric == named::throughput_zone_lost && says_what_zone_stops(figures)) score.text.clear();
  }

  bool has_several() const { return clusters_.size() > 1; }

  // Too few for faults that happen once in some years.
  bool has_few_years() const { return report_.provenance.years > 0 && report_.provenance.years < 100; }

  // Adds a line for each cluster. Clusters with the same words share a line, which begins with their names.
  void add_each(const std::function<AnswerLine(const ClusterFigures&)>& line_of) {
    if (!has_several()) return add_line(line_of(clusters_.front()), answer_.lines);
    std::vector<std::pair<AnswerLine, std::vector<std::string>>> groups;
    for (const ClusterFigures& figures : clusters_) {
      AnswerLine line = line_of(figures);
      if (line.words.empty()) continue;
      auto same = std::find_if(groups.begin(), groups.end(),
                               [&](const auto& group) { return group.first.figure == line.figure && group.first.words == line.words; });
      if (same == groups.end()) same = groups.emplace(groups.end(), std::move(line), std::vector<std::string>{});
      same->second.push_back(plain(figures.cluster.name));
    }
    for (const auto& [line, names] : groups)
      answer_.lines.push_back({line.figure, (names.size() == clusters_.size() ? "each cluster" : listed(names)) + ": " + line.words, line.mark});
  }

  // A report that another program has put together may lack them.
  void add_load_alarms() {
    for (const Alarm& alarm : load_alarms(report_))
      if (std::ranges::count(report_.alarms, alarm.text, &Alarm::text) == 0) answer_.alarms.push_back(alarm.text);
  }

  void add_failed() {
    for (const Expectation& expected : report_.expectations)
      if (expected.verdict != Verdict::passed) answer_.alarms.push_back(miss_said(expected));
    for (const Expectation& expected : report_.expectations)
      if (expected.verdict == Verdict::passed && !expected.guess.empty()) answer_.alarms.push_back(guess_said(expected));
  }

  AnswerLine promised_level(const ClusterFigures& figures) const {
    const std::optional<double> level = figures.value(named::uptime_promise), missed = figures.value(named::uptime_promise_missed);
    if (!level || !missed) return {};
    const bool is_certain = figures.find(named::uptime_promise)->low >= *level;
    if (!is_certain && has_few_years()) return {"SLA", "perhaps " + level_text(*level) + ": too few years were simulated to be sure"};
    const bool do_requests_miss = figures.value(named::requests_succeeded).value_or(1) < *level;
    return {"SLA", "availability reaches " + service_level_words(*level, *missed) + (is_certain ? "" : " (not certain)") +
                       (do_requests_miss ? ", but the request success rate does not" : "")};
  }

  static std::string uptime_of_capability(std::string_view name) { return "capability." + std::string(name) + ".uptime"; }

  void add_weakest_function() {
    const Metric* weakest = nullptr;
    std::size_t number = 0;
    for (const Metric& metric : report_.metrics) {
      if (!metric.value || !without_cluster(metric).starts_with("capability.") || !metric.name.ends_with(".uptime")) continue;
      if (metric.name == uptime_of_capability(named::every_cluster) || metric.name == uptime_of_capability(named::some_cluster)) continue;
      ++number;
      if (weakest == nullptr || *metric.value < *weakest->value) weakest = &metric;
    }
    if (weakest == nullptr) return;
    // A single function, such as creating streams, gets a line only if it fails more than the writes do.
    if (const Metric* writes = clusters_.front().find(named::uptime_all); number == 1 && !has_several() && writes != nullptr && writes->value)
      if (*weakest->value >= *writes->value) return;
    std::string_view name = without_cluster(*weakest);
    const std::size_t prefix = weakest->name.size() - name.size();
    name.remove_prefix(std::string_view("capability.").size());
    name.remove_suffix(std::string_view(".uptime").size());
    const std::string cluster = prefix == 0 ? "" : " of " + plain(weakest->name.substr(0, prefix - 1));
    const std::string function = (name == "consume" ? "message consumption" : function_called(name)) + cluster, uptime = percent_up(*weakest->value);
    answer_.lines.push_back({"Features", number > 1 ? "the least available feature is '" + function + "', at " + uptime
                                                    : "the availability of '" + function + "' is " + uptime});
  }

  // The cluster whose downtime depends most on assumptions.
  const ClusterFigures& most_assumed() const {
    const auto is_less = [](const ClusterFigures& a, const ClusterFigures& b) {
      return a.value(named::downtime_assumed) < b.value(named::downtime_assumed);
    };
    return *std::max_element(clusters_.begin(), clusters_.end(), is_less);
  }

  void add_assumed() {
    const ClusterFigures& most = most_assumed();
    if (auto line = assumed_said(most.find(named::downtime_assumed), has_several() ? most.cluster.name : ""))
      answer_.lines.push_back(std::move(*line));
  }

  const Report& report_;
  const Subject& subject_;
  const DesignVerdict verdict_;
  std::vector<ClusterFigures> clusters_;
  ShortAnswer answer_;
};

}  // namespace

void add_clients(const Subject& subject, ShortAnswer& answer) {
  if (subject.clients == Subject::Clients::anywhere) return;
  const bool is_inside = subject.clients == Subject::Clients::inside;
  answer.lines.push_back({"Clients", "the figures are for clients " + clients_place(subject) +
                                         as_hint(is_inside ? ". If yours are outside, set 'topology.clients: outside'" : "")});
}

std::string too_small(double carried_per_s, double needed_per_s, double command_bytes) {
  return "The cluster is too small for its load. It sustains " + carried_said(carried_per_s, command_bytes) + " when healthy, but the load is " +
         carried_said(needed_per_s, command_bytes) + '.';
}

std::string title_of(const std::string& scenario, const Subject& subject) {
  std::string text = plain(scenario);
  if (subject.clusters.empty()) return text;
  std::vector<ProductWords> products;
  for (const Subject::Cluster& cluster : subject.clusters) products.push_back(cluster.words);
  if (subject.clusters.size() > 1) return text + ": " + number_of(subject.clusters.size(), "cluster", "clusters") + scope_said(products);
  const Subject::Cluster& cluster = subject.clusters.front();
  const std::string groups = groups_said(cluster);
  return text + ": " + cluster.words.brokers(cluster.brokers) + " in " + places(cluster) + (groups.empty() ? "" : ", " + groups) + scope_said(products);
}

ShortAnswer short_answer(const Report& report) { return with_own_places(Writer(report).write(), report); }

ShortAnswer brief_answer(const Report& report, std::vector<std::string> next) {
  return with_own_places(Writer(report).write_brief(std::move(next)), report);
}

}  // namespace nines::analysis
