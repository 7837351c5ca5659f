#include "analysis/report/short_answer.hpp"

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>

#include "analysis/report/alarms.hpp"
#include "analysis/report/format.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/untested.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/text.hpp"

namespace nines::analysis {
namespace {

using Mark = AnswerLine::Mark;

double in_s(double minutes) { return 60 * minutes; }

// "45 to 202", in the unit that the reader has just seen, or with units of its own.
std::string range_text(double low, double high, const Time& seen, double seen_s) {
  const double factor = seen.value / seen_s;
  const auto is_plain = [&](double seconds) { return seconds * factor >= 0.1 && seconds * factor < 10'000; };
  if (seen_s > 0 && is_plain(low) && is_plain(high)) return said(low * factor) + " to " + said(high * factor);
  return time_said(low) + " to " + time_said(high);
}

std::string places(const Subject::Cluster& cluster) {
  std::vector<std::string> regions;
  for (const std::string& region : cluster.regions) regions.push_back(plain(region));
  if (regions.size() > 3) return number_of(regions.size(), "region", "regions");
  if (regions.size() > 1) return listed(regions);
  return (cluster.zones == 1 ? "one zone" : number_of(cluster.zones, "zone", "zones")) + (regions.empty() ? "" : " of " + regions.front());
}

class Writer {
 public:
  explicit Writer(const Report& report) : report_(report), subject_(report.subject) {}

  ShortAnswer write() {
    answer_.title = title_of(report_.provenance.scenario, subject_);
    answer_.alarms = report_.alarms;
    if (report_.metrics.empty()) {
      answer_.sentences = {"There is no answer yet: no replication has finished."};
      return std::move(answer_);
    }
    const std::vector<Subject::Cluster> clusters = subject_.clusters.empty() ? std::vector<Subject::Cluster>(1) : subject_.clusters;
    several_ = clusters.size() > 1;
    add_load_alarms();
    add_failed();
    if (several_) {
      for (const Subject::Cluster& cluster : clusters) add_in_one_line(cluster);
    } else {
      add_cluster(clusters.front());
    }
    if (several_) {
      add_all_clusters(clusters.size());
      add_sites(clusters);
    }
    add_weakest_capability();
    add_cost();
    if (!several_) add_causes();
    add_assumed(clusters);
    for (const Subject::Cluster& cluster : clusters) add_untested(cluster);
    add_clients(subject_, answer_);
    add_checks();
    return std::move(answer_);
  }

 private:
  const Metric* find_of(const Subject::Cluster& cluster, std::string_view name) const {
    return find(report_.metrics, (several_ ? cluster.name + '.' : std::string()) + std::string(name));
  }
  std::optional<double> value_of(const Subject::Cluster& cluster, std::string_view name) const {
    const Metric* metric = find_of(cluster, name);
    return metric == nullptr ? std::nullopt : metric->value;
  }
  void add(std::string figure, std::string words, Mark mark = Mark::none) { answer_.lines.push_back({std::move(figure), std::move(words), mark}); }

  // --- What is wrong. ---

  // A report that another program has put together may lack them.
  void add_load_alarms() {
    for (Alarm& alarm : load_alarms(report_))
      if (std::find(report_.alarms.begin(), report_.alarms.end(), alarm.text) == report_.alarms.end())
        answer_.alarms.push_back(std::move(alarm.text));
  }

  void add_failed() {
    for (const Expectation& expected : report_.expectations) {
      if (expected.verdict == Verdict::failed) answer_.alarms.push_back("Not met: " + plain(expected.text) + " (" + plain(expected.because) + ")");
      if (expected.verdict == Verdict::undecided)
        answer_.alarms.push_back("Undecided: " + plain(expected.text) + " (" + plain(expected.because) + ")");
      if (expected.verdict == Verdict::passed && !expected.guess.empty())
        answer_.alarms.push_back("Whether " + plain(expected.text) + " holds depends on how often failures really happen: " + expected.guess +
                                 " is plausible.");
    }
  }

  // --- How available it is. ---

  std::string availability(const Subject::Cluster& cluster) const {
    const Metric* up = find_of(cluster, named::uptime_all);
    if (up == nullptr) {
      const Metric* lost = find_of(cluster, named::quorum_fraction);
      if (lost == nullptr && report_.provenance.replications == 0) return "Its availability is not known yet: no replication has finished.";
      if (lost == nullptr || !lost->value) return {};
      return "Some partition is without a quorum " + (*lost->value < 1e-6 ? said(100 * *lost->value) : significant(100 * *lost->value, 3)) +
             " % of the time; elections come on top.";
    }
    return availability_said(subject_.nothing_fails ? Metric{} : *up);
  }

  void add_cluster(const Subject::Cluster& cluster) {
    if (std::string sentence = availability(cluster); !sentence.empty()) answer_.sentences.push_back(std::move(sentence));
    add_downtime(cluster);
    add_promise(cluster);
    add_load(cluster);
    add_data(cluster);
  }

  void add_in_one_line(const Subject::Cluster& cluster) {
    const std::optional<double> up = value_of(cluster, named::uptime_all), minutes = value_of(cluster, named::downtime),
                                level = value_of(cluster, named::uptime_promise), carried = value_of(cluster, named::throughput_healthy);
    std::vector<std::string> parts;
    if (minutes) parts.push_back("down " + time_said(60 * *minutes) + " in a year" + ranges_said(*find_of(cluster, named::downtime)));
    if (level) parts.push_back(level_text(*level) + " can be promised");
    if (carried)
      parts.push_back(rate_said(*carried) + " carried" + (cluster.demand_per_s > 0 ? ", " + rate_said(cluster.demand_per_s) + " needed" : ""));
    std::string words = "of the time " + plain(cluster.name) + " is available";
    for (std::size_t i = 0; i < parts.size(); ++i) words += (i == 0 ? ": " : "; ") + parts[i];
    if (up)
      add(percent_up(*up), words);
    else if (std::string sentence = availability(cluster); !sentence.empty())
      answer_.sentences.push_back(plain(cluster.name) + ": " + sentence);
  }

  void add_downtime(const Subject::Cluster& cluster) {
    const Metric* down = find_of(cluster, named::downtime);
    if (down == nullptr || subject_.nothing_fails) return;
    if (!down->value) {
      if (down->high) add("≤ " + time_said(in_s(*down->high)), "down in a year: a bound at 95 %");
      return;
    }
    add(time_said(in_s(*down->value)), "down in a year" + ranges_said(*down));
    answer_.lines.back().topic = AnswerLine::Topic::downtime;
  }

  static std::string missed_text(double share) {
    if (share <= 1e-4) return "hardly any month misses it";
    const double months = 1 / share;
    if (months < 1.5) return "nearly every month misses it";
    const double unit = months < 10 ? 0.1 : std::pow(10, std::floor(std::log10(months)) - 1);  // Two digits: "110", "35", "4.2".
    return "about one month in " + said(std::round(months / unit) * unit) + " misses it";
  }

  void add_promise(const Subject::Cluster& cluster) {
    const std::optional<double> level = value_of(cluster, named::uptime_promise), missed = value_of(cluster, named::uptime_promise_missed);
    const std::optional<double> asked = subject_.asked_level, missed_asked = value_of(cluster, named::missed_month);
    if (asked && missed_asked && asked != level)
      add(level_text(*asked), "was asked about: " + missed_text(*missed_asked), *missed_asked > 0.05 ? Mark::bad : Mark::none);
    if (!level || !missed) return;
    const Metric* promise = find_of(cluster, named::uptime_promise);
    const bool is_sure = promise->low && *promise->low >= *level;
    if (is_sure || !has_few_years())
      add(level_text(*level), (is_sure ? "can be promised; " : "can probably be promised; ") + missed_text(*missed));
    else
      add(level_text(*level), "can perhaps be promised: too few years were simulated to be sure");
  }

  void add_load(const Subject::Cluster& cluster) {
    if (const std::optional<double> carried = value_of(cluster, named::throughput_healthy)) {
      std::string words = "carried";
      bool is_enough = true;
      for (const auto& [name, place] : {std::pair{named::throughput_region_lost, "region"}, std::pair{named::throughput_zone_lost, "zone"},
                                        std::pair{named::throughput_node_lost, "node"}}) {
        const std::optional<double> left = value_of(cluster, name);
        if (!left) continue;
        words += ", " + rate_said(*left) + " without a " + place;
        is_enough = *left >= cluster.demand_per_s;
        break;
      }
      if (cluster.demand_per_s > 0) words += "; " + rate_said(cluster.demand_per_s) + " are needed";
      add(rate_said(*carried), words, is_enough ? Mark::none : Mark::bad);
    }
    if (const std::optional<double> latency = value_of(cluster, named::latency_p99))
      add(time_said(*latency), "is enough to answer 99 of 100 commands");
    else if (find_of(cluster, named::latency_p99) != nullptr)
      add("No time", "is enough to answer 99 of 100 commands: more come than are carried", Mark::bad);
  }

  void add_site(const Subject::Cluster& cluster) {
    const std::string often = once_in(cluster.site_losses_per_year);
    if (cluster.backup_every_s)
      add(time_said(*cluster.backup_every_s), "of data at most is lost with " + plain(cluster.site) + ", " + often);
    else
      add("All", "data are lost with " + plain(cluster.site) + " " + often + (cluster.loses_backups ? ", backups too" : " without backups"));
  }

  // Clusters that are lost together in the same way are named once.
  void add_sites(const std::vector<Subject::Cluster>& clusters) {
    for (auto cluster = clusters.begin(); cluster != clusters.end(); ++cluster) {
      const auto is_alike = [&](const Subject::Cluster& other) {
        return other.site == cluster->site && other.backup_every_s == cluster->backup_every_s && other.loses_backups == cluster->loses_backups;
      };
      if (cluster->site_losses_per_year > 0 && std::none_of(clusters.begin(), cluster, is_alike)) add_site(*cluster);
    }
  }

  void add_data(const Subject::Cluster& cluster) {
    const Metric* lost = find_of(cluster, named::data_loss);
    const auto chance = [](double per_year) { return said(-100 * std::expm1(-per_year)) + " %"; };
    if (cluster.site_losses_per_year > 0) add_site(cluster);
    if (lost != nullptr && lost->high && !lost->detail.empty()) {
      add("≤ " + chance(*lost->high), "is the chance that acknowledged commands are lost within a year (" + lost->detail + ")");
      return;
    }
    // Other losses are named only if they are more frequent.
    if (cluster.site_losses_per_year > 0 && (lost == nullptr || !lost->value || *lost->value < 2 * cluster.site_losses_per_year)) return;
    if (lost == nullptr) {
      if (!subject_.clusters.empty() && !cluster.may_lose_data) add("No data", "is lost: no failure in this model empties a disk");
      return;
    }
    constexpr double rare = 1e-4;  // A smaller chance is easier to read as a number of years.
    if (lost->value && *lost->value > 0 && *lost->value < rare)
      add("Rarely", "are acknowledged commands lost: " + once_in(*lost->value));
    else if (lost->value && *lost->value >= 1)
      add(said(*lost->value) + " times", "a year acknowledged commands are lost", Mark::bad);
    else if (lost->value && *lost->value > 0)
      add(chance(*lost->value), "is the chance that acknowledged commands are lost within a year");
    else if (lost->high)
      add("≤ " + chance(*lost->high), "is the chance that acknowledged commands are lost within a year: no loss was seen");
    if (const auto back = value_of(cluster, "rto.backup")) add(time_said(*back), "to restore a backup after that, on average");
  }

  // --- Users, money, causes, checks. ---

  static std::string uptime_of_capability(std::string_view name) { return "capability." + std::string(name) + ".uptime"; }

  void add_all_clusters(std::size_t number) {
    const Metric* every = find(report_.metrics, uptime_of_capability(named::every_cluster));
    const Metric* some = find(report_.metrics, uptime_of_capability(named::some_cluster));
    if (every == nullptr || !every->value) return;
    std::string words = "of the time all " + std::to_string(number) + " clusters are available";
    if (some != nullptr && some->value) words += "; at least one is " + percent_up(*some->value) + " of the time";
    add(percent_up(*every->value), words);
  }

  void add_weakest_capability() {
    const Metric* weakest = nullptr;
    std::size_t number = 0;
    for (const Metric& metric : report_.metrics) {
      if (!metric.value || !without_cluster(metric.name).starts_with("capability.") || !metric.name.ends_with(".uptime")) continue;
      if (metric.name == uptime_of_capability(named::every_cluster) || metric.name == uptime_of_capability(named::some_cluster)) continue;
      ++number;
      if (weakest == nullptr || *metric.value < *weakest->value) weakest = &metric;
    }
    if (weakest == nullptr) return;
    std::string_view name = without_cluster(weakest->name);
    name.remove_prefix(std::string_view("capability.").size());
    name.remove_suffix(std::string_view(".uptime").size());
    std::string words = plain(name);
    std::replace(words.begin(), words.end(), '-', ' ');
    add(percent_up(*weakest->value), "of the time users can " + words + (number > 1 ? ": the least of " + grouped(number) + " capabilities" : ""));
  }

  void add_cost() {
    if (!subject_.price.empty()) add(plain(subject_.price), plain(subject_.price_of));
  }

  // Too few for what happens once in some years.
  bool has_few_years() const { return report_.provenance.years > 0 && report_.provenance.years < 100; }

  void add_causes() {
    if (has_few_years()) return;
    std::vector<const Metric*> shares;
    for (const Metric& metric : report_.metrics)
      if (metric.value && metric.name.starts_with(named::downtime_share)) shares.push_back(&metric);  // Not one cluster's of several.
    std::stable_sort(shares.begin(), shares.end(), [](const Metric* a, const Metric* b) { return *a->value > *b->value; });
    const auto cause = [&](std::size_t i) {
      return faults_called(shares[i]->name.substr(shares[i]->name.rfind(named::downtime_share) + std::string_view(named::downtime_share).size()));
    };
    const auto percent = [&](std::size_t i) { return fixed(100 * *shares[i]->value, 0) + " %"; };
    if (shares.empty() || *shares.front()->value < 0.005) return;
    std::string words = "of the downtime comes from " + cause(0);
    if (shares.size() > 1 && *shares[1]->value >= 0.05) words += ", " + percent(1) + " from " + cause(1);
    if (shares.front()->origin == Origin::simulated && shares.front()->bound() != Bound::two_sided) words += "; roughly, from few outages";
    add(percent(0), words);
  }

  // Of several clusters, the one whose downtime rests most on assumptions.
  void add_assumed(const std::vector<Subject::Cluster>& clusters) {
    const auto is_less = [&](const Subject::Cluster& a, const Subject::Cluster& b) {
      return value_of(a, named::downtime_assumed) < value_of(b, named::downtime_assumed);
    };
    const Subject::Cluster& most = *std::max_element(clusters.begin(), clusters.end(), is_less);
    if (has_few_years()) return;
    if (auto line = assumed_said(find_of(most, named::downtime_assumed), several_ ? most.name : "")) answer_.lines.push_back(std::move(*line));
  }

  void add_untested(const Subject::Cluster& cluster) {
    const Metric* carried = find_of(cluster, named::throughput_healthy);
    const std::string mark = beyond_measured_words(carried, report_.metrics);
    if (!mark.empty())
      add(rate_said(*carried->value), (several_ ? "for " + plain(cluster.name) + " is an extrapolation" : "is an extrapolation") + mark);
  }

  void add_checks() {
    std::vector<std::string> passed;
    for (const Expectation& expected : report_.expectations)
      if (expected.verdict == Verdict::passed) passed.push_back(plain(expected.text));
    if (!passed.empty()) add("✓", listed(passed), Mark::good);
  }

  const Report& report_;
  const Subject& subject_;
  bool several_ = false;
  ShortAnswer answer_;
};

std::string painted(const char* code, const std::string& text, Color color) { return color == Color::on ? code + text + "\033[0m" : text; }

const char* code_of(Mark mark) {
  switch (mark) {
    case Mark::good: return "\033[32m";
    case Mark::bad: return "\033[31m";
    case Mark::open: return "\033[33m";
    case Mark::none: break;
  }
  return "\033[1m";
}

}  // namespace

std::string availability_said(const Metric& up) {
  if (up.value) return "It is available " + percent_up(*up.value) + " of the time.";
  if (up.low) return "It is available at least " + percent_up(*up.low) + " of the time: no outage was seen.";
  if (up.high) return "It is available at most " + percent_up(*up.high) + " of the time.";
  return "Nothing fails in this model, so it does not tell how available the cluster is.";
}

std::string ranges_said(const Metric& down) {
  const double value = in_s(*down.value);
  std::string words;
  if (down.band_low && down.band_high)
    words += "; " + range_text(in_s(*down.band_low), in_s(*down.band_high), time_of(value), value) + " if failures are rarer or more frequent";
  constexpr double precise = 0.1;  // Next to the range of the failure rates, a smaller relative error does not matter.
  if (down.bound() == Bound::two_sided && (!down.band_low || relative_error(down) > precise))
    words += "; " + range_text(in_s(*down.low), in_s(*down.high), time_of(value), value) + " at 95 % confidence";
  else if (down.bound() == Bound::at_most)
    words += "; too few outages were simulated for more than a bound: at most " + time_said(in_s(*down.high));
  return words;
}

std::optional<AnswerLine> assumed_said(const Metric* assumed, const std::string& cluster) {
  if (assumed == nullptr || assumed->value.value_or(0) < 0.005) return std::nullopt;
  std::string words = cluster.empty() ? "of the downtime" : "of the downtime of " + plain(cluster);
  constexpr double wide = 0.2;
  words += assumed->high.value_or(1) - assumed->low.value_or(0) > wide ? ", roughly, rests on assumed rates" : " rests on assumed rates";
  if (!assumed->detail.empty()) words += ", most of all " + assumed->detail;
  return AnswerLine{fixed(100 * *assumed->value, 0) + " %", words + "; give your own under 'faults:', or use 'nines fit'"};
}

void add_clients(const Subject& subject, ShortAnswer& answer) {
  if (subject.clients == Subject::Clients::anywhere) return;
  const bool has_one = subject.clusters.size() == 1 && subject.clusters.front().regions.size() == 1;
  const std::string place = has_one ? "the region" : "the regions";
  const bool is_inside = subject.clients == Subject::Clients::inside;
  answer.lines.push_back({"Clients", is_inside ? "are inside " + place + "; if not, set 'topology.clients: outside'" : "are outside " + place});
}

std::string too_small(double carried_per_s, double needed_per_s) {
  return "The cluster is too small for its load: it carries " + rate_said(carried_per_s) + " when everything runs, and " + rate_said(needed_per_s) +
         " are needed.";
}

std::string title_of(const std::string& scenario, const Subject& subject) {
  std::string text = plain(scenario);
  if (subject.clusters.size() > 1) return text + ": " + number_of(subject.clusters.size(), "cluster", "clusters");
  if (subject.clusters.empty()) return text;
  const Subject::Cluster& cluster = subject.clusters.front();
  return text + ": " + number_of(cluster.brokers, "broker", "brokers") + " in " + places(cluster) + ", " +
         number_of(cluster.partitions, "partition", "partitions") + ", " +
         (cluster.copies == 1 ? "one copy" : number_of(cluster.copies, "copy", "copies"));
}

ShortAnswer short_answer(const Report& report) { return Writer(report).write(); }

std::vector<std::string> sentences(const ShortAnswer& answer) {
  std::vector<std::string> all = answer.alarms;
  all.insert(all.end(), answer.sentences.begin(), answer.sentences.end());
  for (const AnswerLine& line : answer.lines) all.push_back(line.figure + ' ' + line.words);
  for (std::string& row : sentences(answer.table)) all.push_back(std::move(row));
  return all;
}

std::string text(const ShortAnswer& answer, std::size_t columns, Color color) {
  std::string out = wrapped(answer.title, "", columns);
  for (const std::string& alarm : answer.alarms) {
    std::string lines = wrapped(alarm, "  ", columns);
    lines.replace(0, 2, "! ");
    out += painted("\033[31m", lines.substr(0, lines.size() - 1), color) + '\n';
  }
  for (const std::string& sentence : answer.sentences) out += wrapped(sentence, "", columns);
  if (!answer.lines.empty()) out += '\n';
  std::size_t figures = 7;
  for (const AnswerLine& line : answer.lines) figures = std::max(figures, width(line.figure));
  const std::string indent(figures + 4, ' ');
  for (const AnswerLine& line : answer.lines) {
    const std::string words = wrapped(line.words, indent, columns);
    out += "  " + painted(code_of(line.mark), line.figure, color) + std::string(indent.size() - 2 - width(line.figure), ' ') + words.substr(indent.size());
  }
  out += text(answer.table, columns);
  if (answer.next.empty()) return out;
  std::string next;
  for (const std::string& one : answer.next) next += (next.empty() ? "" : "      ") + one;
  out += '\n';
  if (width(next) <= columns) return out + next + '\n';
  for (const std::string& one : answer.next) out += one + '\n';  // Commands stay whole: they are copied.
  return out;
}

std::string markdown(const ShortAnswer& answer) { return markdown(answer, answer.title); }

std::string markdown(const ShortAnswer& answer, const std::string& heading) {
  std::string out = "## " + escaped(heading) + "\n\n";
  if (answer.title != heading && answer.title != plain(heading)) out += "### " + escaped(answer.title) + "\n\n";
  for (const std::string& alarm : answer.alarms) out += "> **" + escaped(alarm) + "**\n\n";
  for (const std::string& sentence : answer.sentences) out += "**" + escaped(sentence) + "**\n\n";
  if (!answer.lines.empty()) out += "| | |\n|---:|---|\n";
  for (const AnswerLine& line : answer.lines) out += "| " + escaped(line.figure) + " | " + escaped(line.words) + " |\n";
  return out + (answer.lines.empty() ? "" : "\n") + markdown(answer.table);
}

std::string data_lost_with(const Subject::Cluster& cluster) {
  if (cluster.site_losses_per_year <= 0) return {};
  const std::string what = cluster.backup_every_s ? "up to " + time_said(*cluster.backup_every_s) + " of data" : "all data";
  return what + " lost " + once_in(cluster.site_losses_per_year) + ", back after " + time_said(cluster.site_takes_s);
}

}  // namespace nines::analysis
