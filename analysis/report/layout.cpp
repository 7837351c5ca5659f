#include "analysis/report/layout.hpp"

#include <algorithm>
#include <cmath>

#include "analysis/report/format.hpp"
#include "analysis/report/rewording.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/text.hpp"
#include "models/base/characters.hpp"
#include "models/workload/capacity.hpp"

namespace nines::analysis {
namespace {

MetricSection section_of(std::string_view name) {
  const KnownMetric* known = known_metric(name);
  const auto sections = metric_sections();
  const auto found =
      std::find_if(sections.begin(), sections.end(), [&](const MetricSection& one) { return known != nullptr && one.key == known->section; });
  return found == sections.end() ? MetricSection{"more", "More"} : *found;
}

bool in_headline(std::string_view name) { return name == named::uptime_all || name == named::nines || name == named::downtime; }

// "; catalogue's ranges: 12 to 310 min a year", or nothing.
std::string with_band(const Metric& metric) {
  const std::string band = cells(metric).band;
  return band.empty() ? band : "; catalogue's ranges: " + band;
}

// "25.8 min a year (95 %: 23.6 to 28.1 min a year)", "≤ 1.2 min a year (95 % bound)", "25.8 min a year (exact)"; each with its band.
std::string with_limits(const Metric& metric) {
  const Cells shown = cells(metric);
  const std::string end = with_band(metric) + ")";
  switch (metric.bound()) {
    case Bound::exact: return shown.value + " (exact" + end;
    case Bound::none: return shown.value + " (no interval: " + metric.method + end;
    default: break;
  }
  if (!metric.value) return shown.value + " (95 % bound" + end;
  return shown.value + " (95 %: " + shown.range + end;
}

// "250 a second (CPU of brokers-0)"
std::string carried(const Metric& metric) {
  if (!metric.binding) return cells(metric).value;
  const std::string& place = metric.binding->place;
  return cells(metric).value + " (" + workload::name(metric.binding->resource) + (place.empty() ? "" : " of " + place) + ')';
}

// Beside the nines: what is carried, how fast, at what price. What was not asked for is left out.
void add_trade_offs(Chapter& chapter, const std::vector<const Metric*>& metrics) {
  const auto of = [&](std::string_view name) -> const Metric* {
    const auto found = std::find_if(metrics.begin(), metrics.end(), [&](const Metric* metric) { return without_cluster(*metric) == name; });
    return found == metrics.end() || !(*found)->value ? nullptr : *found;
  };
  const auto rate_of = [&](const char* name) { return of(of(in_bytes(name)) != nullptr ? in_bytes(name) : name); };
  std::string line;
  const auto add = [&](const std::string& part) { line += (line.empty() ? "" : ", ") + part; };
  if (const Metric* metric = rate_of(named::throughput_healthy)) add("throughput " + carried(*metric));
  if (const Metric* metric = rate_of(named::throughput_long_run)) add(cells(*metric).value + " on average over the years");
  if (const Metric* metric = rate_of(named::throughput_node_lost)) add(carried(*metric) + " after a node fails");
  if (const Metric* metric = rate_of(named::throughput_zone_lost)) add(carried(*metric) + " after a zone fails");
  if (const Metric* metric = rate_of(named::throughput_region_lost)) add(carried(*metric) + " after a region fails");
  if (!line.empty()) chapter.headline.push_back(line);
  line.clear();
  if (const Metric* metric = of(named::demand_met)) add("demand met " + cells(*metric).value + " of the time");
  if (const Metric* metric = of(named::latency_p99)) add("latency p99 " + cells(*metric).value);
  if (const Metric* metric = of(named::latency_p99_slow))
    add((metric->value || metric->low ? cells(*metric).value : "overloaded") + " with a slow disk or CPU");
  if (!line.empty()) chapter.headline.push_back(line);
  line.clear();
  if (const Metric* metric = of(named::cost_month)) add("costs " + cells(*metric).value);
  if (const Metric* metric = of(named::cost_downtime)) add("and downtime " + cells(*metric).value + " expected");
  if (!line.empty()) chapter.headline.push_back(line);
}

// The interval of simulated years knows nothing of faults that did not occur in them.
std::string lacking_faults(const Report& report, const std::string& cluster) {
  std::vector<std::string> names;
  for (const SelfCheck& check : report.self_checks)
    for (const SelfCheck::Mode& mode : check.modes)
      if ((cluster.empty() || check.cluster == cluster) && mode.seen == 0 && mode.share >= 0.05) names.push_back(mode.name);
  return names.empty() ? "" : "; these years had no " + listed(names);
}

void add_headline(Chapter& chapter, const Metric* nines, const Metric* all, const Metric* minutes, const std::vector<const Metric*>& others,
                  const std::string& lacking) {
  if (all != nullptr && is_withheld(*all)) {
    chapter.headline.push_back("availability " + all->detail);
    return add_trade_offs(chapter, others);
  }
  if (nines) {
    const Cells shown = cells(*nines);
    std::string line = shown.value + " nines";
    const std::string end = with_band(*nines) + ")";
    if (nines->value && nines->bound() != Bound::none) line += (nines->exact ? " (exact" : " (95 %: " + shown.range) + end;
    if (!nines->value) line += (nines->low ? " (95 % bound: no outage seen" : " (" + nines->method) + end;
    chapter.headline.push_back(line);
  }
  if (all) chapter.headline.push_back("uptime.all " + with_limits(*all) + ": every partition is writable");
  if (minutes) chapter.headline.push_back("downtime " + with_limits(*minutes));
  for (const Metric* metric : others)
    if (without_cluster(*metric) == named::downtime_simulated)
      chapter.headline.push_back("in the simulated years alone " + with_limits(*metric) + lacking);
  add_trade_offs(chapter, others);
  if (all && !all->method.empty()) chapter.headline.push_back(all->method);
}

void add_share(Chapter& chapter, const Metric& metric, std::string_view name, std::vector<std::string>& unseen) {
  const std::string mode(name.substr(std::string_view(named::downtime_share).size()));
  if (metric.value.value_or(0) <= 0) {
    if (has_figure(metric)) unseen.push_back(mode);
    return;
  }
  const Cells shown = cells(metric);
  const bool ranged = metric.bound() == Bound::two_sided;
  chapter.bars.push_back({mode, *metric.value, shown.value, ranged ? shown.range : metric.detail});
  chapter.some_without_range |= !ranged;
}

std::string years_text(double years) {
  const double whole = std::round(years);
  if (whole < 1e15 && std::fabs(years - whole) < 1e-6 * whole) return grouped(static_cast<std::uint64_t>(whole));
  return significant(years, 4);
}

}  // namespace

std::string plain(std::string_view text) { return safe_line(text, ' '); }

std::size_t width(std::string_view text) {
  return static_cast<std::size_t>(std::count_if(text.begin(), text.end(), [](char c) { return (static_cast<unsigned char>(c) & 0xc0) != 0x80; }));
}

std::vector<Chapter> chapters(const Report& report) {
  std::vector<Chapter> out;
  // A cluster's metrics stand together and begin with its uptime.all.
  for (std::size_t begin = 0; begin < report.metrics.size();) {
    const auto cluster_of = [&](std::size_t m) { return std::string(MetricName(report.metrics[m]).cluster()); };
    Chapter chapter{.cluster = cluster_of(begin), .headline = {}, .has_bands = false, .sections = {}, .bars = {}, .some_without_range = false, .unseen = {}};
    const Metric *nines = nullptr, *all = nullptr, *minutes = nullptr;
    std::vector<std::string> unseen;
    std::vector<const Metric*> others;
    std::size_t end = begin;
    for (; end < report.metrics.size() && cluster_of(end) == chapter.cluster; ++end) {
      const Metric& metric = report.metrics[end];
      const std::string_view name = without_cluster(metric);
      if (name == named::nines) nines = &metric;
      if (name == named::uptime_all) all = &metric;
      if (name == named::downtime) minutes = &metric;
      chapter.has_bands |= !cells(metric).band.empty();
      if (in_headline(name)) continue;
      others.push_back(&metric);
      if (name == named::downtime_simulated) continue;
      if (name.starts_with(named::downtime_share)) {
        add_share(chapter, metric, name, unseen);
        continue;
      }
      if (name.starts_with("capability.") && name.find(".share.") != std::string_view::npos) continue;  // The capability names its causes.
      if (name.starts_with("loss.")) continue;  // The scorecard shows them, and impact.* has their limits and methods.
      // Programs get every reason, people a shorter table. That no time is enough for an answer is one to know.
      if (!metric.value && metric.bound() == Bound::none && !name.starts_with("latency.")) continue;
      const MetricSection section = section_of(name);
      if (chapter.sections.empty() || chapter.sections.back().key != section.key)
        chapter.sections.push_back({.title = std::string(section.title), .rows = {}, .key = std::string(section.key)});
      chapter.sections.back().rows.push_back(&metric);
    }
    add_headline(chapter, nines, all, minutes, others, lacking_faults(report, chapter.cluster));
    std::stable_sort(chapter.bars.begin(), chapter.bars.end(), [](const Bar& x, const Bar& y) { return x.share > y.share; });
    for (const std::string& mode : unseen) chapter.unseen += (chapter.unseen.empty() ? "" : ", ") + mode;
    const ProductWords words = table_words(report.subject);
    for (std::string& line : chapter.headline) line = reworded(line, words);
    for (Section& section : chapter.sections) section.title = reworded(section.title, words);
    out.push_back(std::move(chapter));
    begin = end;
  }
  return out;
}

std::vector<std::string> self_check_lines(const Report& report) {
  std::vector<std::string> lines;
  const auto one = [](const char* what, const std::optional<double>& p, const std::string& over) {
    return std::string(what) + (p ? " p = " + significant(*p, 2) : std::string(" not informative")) + " (" + over + ")";
  };
  for (const SelfCheck& check : report.self_checks) {
    std::vector<std::string> names;
    double share = 0;
    for (const SelfCheck::Mode& mode : check.modes) {
      if (mode.p || mode.share < 0.005) continue;
      names.push_back(mode.name);
      share += mode.share;
    }
    const char* agree = share < 0.5 ? "agree" : "agree as far as compared";
    std::string line = "Self-check";
    if (report.self_checks.size() > 1) line += " of " + check.cluster;
    line += std::string(": simulation and analytical result ") +
            (check.flagged()              ? "DISAGREE"
             : check.quorum || check.gaps ? agree
                                          : "cannot be compared yet") +
            "; " + one("quorum", check.quorum, check.quorum_over);
    if (!check.gaps_over.empty()) line += "; " + one("gaps", check.gaps, check.gaps_over);
    lines.push_back(line + ".");
    const auto forced = std::count_if(check.modes.begin(), check.modes.end(), [](const SelfCheck::Mode& mode) { return mode.episodes > 0; });
    if (forced > 0) lines.push_back("It includes episodes of " + counted(static_cast<std::uint64_t>(forced), "rare failure modes") + '.');
    if (!names.empty())
      lines.push_back("These modes were not compared, because too few of their quorum losses were simulated: " + listed(names) + " (about " +
                      significant(100 * share, 2) + " % of the time without a quorum).");
  }
  return lines;
}

std::string provenance_line(const Report& report) {
  const Provenance& from = report.provenance;
  std::string line =
      from.years > 0 ? grouped(from.replications) + " replications, " + years_text(from.years) + " simulated cluster-years" : std::string("Solved");
  if (report.wall_s) line += " in " + human_time(*report.wall_s, 2);
  line += "; seed " + std::to_string(from.seed);
  if (!from.fingerprint.empty()) line += "; fingerprint " + from.fingerprint;
  if (!from.stop_reason.empty()) line += "; stopped: " + from.stop_reason;
  return plain(line) + ".";
}

std::string assumptions_line(const Report& report) {
  const auto& count = report.provenance.assumptions;
  if (!count) return {};
  if (*count == 0) return "Every input has a source.";
  return (*count == 1 ? std::string("1 input is an assumption") : grouped(*count) + " inputs are assumptions") +
         " that nobody measured. 'nines validate --explain' lists " + (*count == 1 ? "it." : "them.");
}

}  // namespace nines::analysis
