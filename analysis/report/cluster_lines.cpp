#include "analysis/report/cluster_lines.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "analysis/report/format.hpp"
#include "analysis/report/layout.hpp"
#include "analysis/report/whole_and_parts.hpp"
#include "analysis/report/words.hpp"
#include "analysis/stats/extrapolation.hpp"
#include "analysis/stats/text.hpp"
#include "models/workload/capacity.hpp"

namespace nines::analysis {
namespace {

constexpr double seconds_in_a_year = 365.25 * 86400;

// "45 to 202", in the unit of `seen_s`, which the reader has just seen. Limits that are far from it get units of their own.
std::string time_range(double low_s, double high_s, double seen_s) {
  const double factor = time_of(seen_s).value / seen_s;
  const auto is_plain = [&](double seconds) { return seconds * factor >= 0.1 && seconds * factor < 10'000; };
  const std::string unit = std::string(" ") + time_of(seen_s).unit;
  if (seen_s > 0 && is_plain(low_s) && is_plain(high_s)) return said(low_s * factor) + unit + " to " + said(high_s * factor) + unit;
  return time_said(low_s) + " to " + time_said(high_s);
}

// A short answer leaves out narrow intervals: the failure rates are far less certain.
bool has_wide_interval(const Metric& metric) { return metric.bound() == Bound::two_sided && relative_error(metric) > 0.1; }

struct ThroughputLeft {
  double per_s = 0;
  std::string place;
  std::string stopped;  // If only some partitions stop, the words for that.
};

// The throughput after the loss of the largest kind of place that the cluster spans, or of a smaller one if that leaves less.
std::optional<ThroughputLeft> throughput_left(const ClusterFigures& figures) {
  const auto [zone, region] = figures.places;
  std::optional<ThroughputLeft> least;
  for (const auto& [name, place] : {std::pair{named::throughput_region_lost, region}, std::pair{named::throughput_zone_lost, zone},
                                    std::pair{named::throughput_node_lost, "node"}})
    if (const auto left = figures.value(name); left && (!least || *left < least->per_s)) least = {*left, place, figures.find(name)->detail};
  return least;
}

// Whether the scorecard has a row for this throughput.
bool has_own_row(const ThroughputLeft& left, const ClusterFigures& figures) {
  const bool is_site_a_hall = figures.places.zone == std::string_view(own_places.zone) && figures.cluster.zones == figures.cluster.regions.size();
  return (left.place == figures.places.zone || (is_site_a_hall && left.place == figures.places.region)) && left.stopped.empty();
}

// Lists `all` and the capabilities. Of more than two it names the first.
std::string with_functions(std::vector<std::string> all, const std::vector<std::string>& capabilities) {
  if (!capabilities.empty()) all.push_back(function_called(capabilities.front()));
  if (capabilities.size() == 2) all.push_back(function_called(capabilities.back()));
  if (capabilities.size() > 2) all.push_back(grouped(capabilities.size() - 1) + " other features");
  return listed(all);
}

// `stopped` lists what fails with this kind of place, although the cluster keeps its quorum.
AnswerLine outage_line(const std::string& place, const std::string& stopped) {
  return {capitalized(place) + " stops", stopped.empty() ? "" : "a " + place + " outage takes down " + stopped};
}

}  // namespace

std::string frequency_said(double per_year) { return per_year < 0.25 ? once_in(per_year) : said(per_year) + " per year"; }

std::string tolerated_said(double failures, const Subject::Cluster& cluster) {
  const std::string noun = "failed " + (cluster.survives && cluster.survives->shares_machines ? "machine" : cluster.words.broker);
  return failures < 1 ? "no " + noun : number_of(static_cast<std::size_t>(failures), noun.c_str(), (noun + 's').c_str());
}

std::string availability_said(const Metric& up) {
  if (up.value) return percent_up(*up.value);
  if (up.low) return "at least " + percent_up(*up.low);
  if (up.high) return "at most " + percent_up(*up.high);
  return is_withheld(up) ? "not known" : "unknown: nothing fails in this model";
}

std::string ranges_said(const Metric& down) {
  const double value_s = 60 * *down.value;
  std::string words;
  if (down.band_low && down.band_high)
    words = " (" + time_range(60 * *down.band_low, 60 * *down.band_high, value_s) + ", depending on the failure rates)";
  if (down.bound() == Bound::two_sided && (!down.band_low || has_wide_interval(down))) {
    const std::string interval = time_range(60 * *down.low, 60 * *down.high, value_s);
    return words.empty() ? " (95 % confidence interval " + interval + ')' : words + ". At the expected rates, the 95 % confidence interval is " + interval;
  }
  if (down.bound() != Bound::at_most) return words;
  return words + ". Too few outages were simulated to be sure, so it could be up to " + time_said(60 * *down.high);
}

AnswerLine availability_line(const ClusterFigures& figures) {
  AnswerLine line{.figure = "Availability", .words = {}};
  const Metric *up = figures.find(named::uptime_all), *down = figures.find(named::downtime);
  if (up == nullptr) {
    if (const auto lost = figures.value(named::quorum_fraction))
      line.words = "no quorum for " + time_said(*lost * seconds_in_a_year) + " a year, not counting elections";
    return line;
  }
  line.words = availability_said(*up);
  if (down != nullptr && down->value) {
    line.words += ": " + time_said(60 * *down->value) + " of downtime a year" + ranges_said(*down);
    line.words += mean_partition_said(figures);
    line.topic = AnswerLine::Topic::downtime;
    return line;
  }
  if (down != nullptr && down->high) line.words += ": at most " + time_said(60 * *down->high) + " of downtime a year";
  if (up->value || !up->low) return line;
  if (up->origin == Origin::approximated)
    line.words += " (the analytical method gives only this bound" + as_hint(", so use --method simulate") + ")";
  else
    line.words += " (95 % bound: no outage was seen)";
  return line;
}

AnswerLine requests_line(const ClusterFigures& figures) {
  const Metric* served = figures.find(named::requests_succeeded);
  const bool is_known = served != nullptr && has_figure(*served);
  if (!is_known) return {"Requests", ""};
  const std::string why = is_bound(*served) && !served->detail.empty() ? ", because " + served->detail : "";
  return {"Requests", availability_said(*served) + " succeed at the first attempt" + why};
}

AnswerLine availability_and_requests_line(const ClusterFigures& figures) {
  AnswerLine line = availability_line(figures);
  if (const auto served = figures.value(named::requests_succeeded)) line.words += ". " + percent_up(*served) + " of requests succeed";
  return line;
}

std::string service_level_words(double level, double missed_share) {
  const std::string months = missed_share <= 1e-3   ? "almost every month"
                             : missed_share >= 0.95 ? "almost no month"
                                                    : fixed(100 * (1 - missed_share), missed_share < 0.01 ? 1 : 0) + " % of months";
  return level_text(level) + " in " + months;
}

AnswerLine quorum_loss_line(const ClusterFigures& figures) {
  AnswerLine line{.figure = "Quorum loss", .words = {}};
  const Metric* often = figures.find(named::quorum_per_year);
  if (often == nullptr) return line;
  if (!often->value) {
    if (often->low > 0.0) line.words = "at least " + frequency_said(*often->low) + " (the analytical method gives only this bound)";
    if (!often->high) return line;
    const std::string most = "at most " + frequency_said(*often->high);
    line.words = often->origin == Origin::approximated ? most : "none seen; " + most + " (95 % bound)";
    return line;
  }
  line.words = frequency_said(*often->value);
  if (*often->value <= 0) return line;
  if (has_wide_interval(*often))
    line.words += " (95 % confidence interval " + significant(*often->low, 2) + " to " + significant(*often->high, 2) + " per year)";
  // The method for rare events reports no mean.
  const auto fraction = figures.value(named::quorum_fraction);
  auto mean_s = figures.value("quorum_loss.cluster.mean");
  if (!mean_s && fraction) mean_s = *fraction * seconds_in_a_year / *often->value;
  if (mean_s) line.words += ", lasting " + time_said(*mean_s) + " on average";
  return line;
}

AnswerLine layout_line(const ClusterFigures& figures) {
  AnswerLine line{.figure = "Layout", .words = {}};
  if (figures.cluster.layout == Subject::Cluster::Layout::pinned)
    line.words = figures.cluster.words.say("assumes {broker}s pinned to zones") + as_hint("; if not, set 'spread: scheduler'");
  if (figures.cluster.layout == Subject::Cluster::Layout::median) line.words = "the figures are for the median of the scheduler's possible layouts";
  return line;
}

namespace {

// "266 instances/s at most (the load is 100/s). The failure of one zone can stop the cluster"
std::string throughput_said(const ClusterFigures& figures, double healthy, const std::optional<ThroughputLeft>& left) {
  const Subject::Cluster& cluster = figures.cluster;
  const auto load = [&](double per_s) { return load_said(per_s, cluster.command_bytes, cluster.commands); };
  std::string words = load(healthy) + " at most";
  if (cluster.demand_per_s > 0)
    words += (cluster.is_load_assumed ? " (the assumed load is " : " (the load is ") + carried_said(cluster.demand_per_s, cluster.command_bytes) +
             (cluster.peak_per_s > 0 ? ", with peaks of " + carried_said(cluster.peak_per_s, cluster.command_bytes) : "") + ')';
  if (!left) return words;
  if (left->stopped.empty() && left->per_s <= 0) return words + ". The failure of one " + left->place + " can stop the cluster";
  const std::string effect = left->stopped.empty() ? "the cluster still sustains " + load(left->per_s) : left->stopped;
  return words + ". After a " + left->place + " fails, " + effect;
}

// Sentences on what the throughput depends on. Each begins with the full stop of the one before it.
std::string throughput_limits_said(const ClusterFigures& figures, const std::optional<ThroughputLeft>& left) {
  std::string words;
  if (left && left->stopped.empty() && left->per_s > 0 && figures.cluster.has_fragile_storage)
    words += ". If the secondary storage fails too, this lasts only until the disks are full";
  if (const auto& limit = figures.find(named::throughput_healthy)->binding; limit && limit->resource == workload::Resource::secondary_storage)
    words += ". The throughput is limited by the secondary storage" + (limit->place.empty() ? "" : " of " + limit->place);
  if (figures.cluster.demand_per_s > 0 && figures.cluster.is_task_assumed) words += ". These figures assume one task per instance";
  return words;
}

// The short form for a cell of a table or a tile: "292 instances/s, 174 after a zone fails; 100 needed".
std::string throughput_cell(const ClusterFigures& figures, double healthy, const std::optional<ThroughputLeft>& left) {
  const Subject::Cluster& cluster = figures.cluster;
  const double bytes = cluster.command_bytes;
  const auto number_for = [&](double per_s) { return rate_number(bytes > 0 ? per_s * bytes / 1e6 : per_s); };
  std::string words = load_said(healthy, bytes, cluster.commands);
  if (left && left->stopped.empty()) {
    const std::string number = number_for(left->per_s);
    words += ", " + (number == number_for(healthy) ? "also" : number == "0" ? "none" : number) + " after a " + left->place + " fails";
  }
  if (cluster.demand_per_s > 0)
    words += "; " + number_for(cluster.demand_per_s) + " needed" + (cluster.is_load_assumed ? " (assumed)" : "") +
             (cluster.peak_per_s > 0 ? ", " + number_for(cluster.peak_per_s) + " at peaks" : "");
  if (left && !left->stopped.empty()) words += "; after a " + left->place + " fails, " + left->stopped;
  if (const Metric* carried = figures.find(named::throughput_healthy); is_beyond_measured(*carried, *figures.metrics).value_or(false)) {
    const double measured = measured_for(*carried, *figures.metrics).value_or(0);
    words += measured > 0 ? "; untested above " + carried_said(measured, bytes) : "; untested";
  }
  return words;
}

}  // namespace

AnswerLine throughput_line(const ClusterFigures& figures, Limits limits) {
  AnswerLine line{.figure = "Throughput", .words = {}};
  const auto healthy = figures.value(named::throughput_healthy);
  if (!healthy) return line;
  std::optional<ThroughputLeft> left = throughput_left(figures);
  if (left && limits == Limits::unsaid && has_own_row(*left, figures)) left.reset();
  line.words = limits == Limits::said ? throughput_said(figures, *healthy, left) + throughput_limits_said(figures, left)
                                      : throughput_cell(figures, *healthy, left);
  const double least = left ? left->per_s : *healthy;
  if (*healthy < figures.cluster.peak_per_s) line.mark = AnswerLine::Mark::bad;
  if (least < figures.cluster.demand_per_s && (least <= 0 || !figures.cluster.is_load_assumed)) line.mark = AnswerLine::Mark::bad;
  return line;
}

std::string brief_throughput_words(const ClusterFigures& figures) {
  const auto healthy = figures.value(named::throughput_healthy);
  if (!healthy) return {};
  const std::optional<ThroughputLeft> left = throughput_left(figures);
  return throughput_said(figures, *healthy, left && has_own_row(*left, figures) ? std::nullopt : left);
}

bool says_what_zone_stops(const ClusterFigures& figures) {
  const std::optional<ThroughputLeft> left = throughput_left(figures);
  return left && left->place == figures.places.zone && !left->stopped.empty();
}

AnswerLine extrapolation_line(const ClusterFigures& figures) {
  AnswerLine line{.figure = "Extrapolated", .words = {}};
  const Metric* healthy = figures.find(named::throughput_healthy);
  if (healthy == nullptr || !is_beyond_measured(*healthy, *figures.metrics).value_or(false)) return line;
  const double measured = measured_for(*healthy, *figures.metrics).value_or(0);
  const auto load = [&](double per_s) { return load_said(per_s, figures.cluster.command_bytes, figures.cluster.commands); };
  line.words = "the model predicts " + load(healthy->value.value_or(0)) + ", but " +
               (measured > 0 ? "the largest known load test reached only " + load(measured) : "no known load test confirms this throughput");
  return line;
}

std::string recovery_words(double seconds) {
  constexpr double day = 86400;
  return "recovery takes " + time_said(seconds < 3 * day ? seconds : std::round(seconds / day) * day);
}

std::string data_lost_with(const Subject::Cluster& cluster) {
  if (cluster.site_losses_per_year <= 0) return {};
  const std::string all = cluster.may_keep_data ? "All data can be lost" : "All data is lost";
  const std::string lost = cluster.backup_every_s ? "Up to " + time_said(*cluster.backup_every_s) + " of data is lost"
                                                  : all + (cluster.loses_backups ? ", including the backups" : ", because there is no backup");
  return once_in(cluster.site_losses_per_year) + ". " + lost + (cluster.site_takes_s > 0 ? ". " + capitalized(recovery_words(cluster.site_takes_s)) : "");
}

AnswerLine site_loss_line(const ClusterFigures& figures) {
  const Subject::Cluster& cluster = figures.cluster;
  const bool is_zone = cluster.regions.size() == 1 && cluster.site != cluster.regions.front();
  const std::string lost = data_lost_with(cluster);
  const std::string event = cluster.regions.size() > 1
                                ? "a disaster destroys " + plain(cluster.site) + " about "
                                : std::string("the ") + (is_zone ? figures.places.zone : figures.places.region) + " is destroyed about ";
  return {.figure = is_zone                                                  ? "Zone lost"
                    : cluster.regions.size() > 1 && !cluster.is_part_of_site ? "Regions lost"
                                                                             : "Region lost",
          .words = lost.empty() ? lost : event + lost};
}

std::string lost_work_said(double seconds) {
  return seconds <= 0 ? "no data lost" : std::isfinite(seconds) ? "up to " + time_said(seconds) + " of data lost" : "all data lost";
}

AnswerLine zone_takes_line(const ClusterFigures& figures) {
  const std::optional<SurvivedFailures>& survives = figures.cluster.survives;
  if (!survives || !survives->zone) return {};
  std::vector<std::string> all;
  if (figures.cluster.has_fragile_storage) all.emplace_back("the secondary storage");
  return outage_line(figures.places.zone, with_functions(std::move(all), survives->zone_takes));
}

AnswerLine region_takes_line(const ClusterFigures& figures) {
  const std::optional<SurvivedFailures>& survives = figures.cluster.survives;
  if (!survives) return {};
  return outage_line(figures.places.region, with_functions({}, survives->region_takes));
}

AnswerLine recovery_line(const ClusterFigures& figures) {
  const char *zone = figures.places.zone, *region = figures.places.region;
  const auto& [destruction, outage, deletion, retention] = figures.cluster.disasters;
  if (!destruction) return {};
  const auto place = [&](const Disaster& one) { return "a " + (one.is_mixed ? std::string(zone) + " or " + region : one.is_region ? region : zone); };
  const double loses_s = destruction->loses_s;
  std::string words = (destruction->takes_s ? "RTO " + time_said(*destruction->takes_s) : "RTO not known") + ", " +
                      (!std::isfinite(loses_s) ? "all data lost"
                       : loses_s > 0           ? "RPO " + time_said(loses_s)
                                               : "RPO 0") +
                      " if " + place(*destruction) + " is destroyed";
  constexpr double notably = 1.2;
  double clients_s = 0;
  const char* over = "";
  for (const char* name : {"loss.zone_destroyed.seconds", "loss.region_destroyed.seconds"}) {
    const Metric* time = figures.find(name);
    if (time == nullptr) continue;
    clients_s = std::max(clients_s, time->value.value_or(time->low.value_or(0)));
    if (is_bound(*time)) over = "over ";
  }
  if (destruction->takes_s && clients_s > notably * *destruction->takes_s) words += " (clients need " + (over + time_said(clients_s)) + ')';
  if (outage && outage->takes_s) words += ". If " + place(*outage) + " has a temporary outage, writes resume after " + time_said(*outage->takes_s);
  if (deletion && deletion->takes_s)
    words += ". If data is deleted, writes resume after " + time_said(*deletion->takes_s) + ", with " + lost_work_said(deletion->loses_s);
  const std::optional<SurvivedFailures>& survives = figures.cluster.survives;
  if (const std::string stopped = survives ? with_functions({}, survives->region_takes) : ""; !stopped.empty())
    words += ". The RTO does not cover " + stopped + ", whose services run in one " + region;
  else if (figures.cluster.has_lone_optimize)
    words += std::string(". The RTO does not cover Optimize, which runs in one ") + region;
  if (figures.cluster.is_history_unknown) words += ". The size of the history is unknown, and a large history takes longer to restore";
  return {.figure = "Recovery", .words = words};
}

AnswerLine retention_line(const ClusterFigures& figures) {
  const std::optional<Disasters::Retention>& retention = figures.cluster.disasters.retention;
  if (!retention) return {};
  const std::string needed = time_said(retention->needed_s);
  if (!retention->kept_s)
    return {"Backups", "assumed to be kept for the " + needed + " that it takes to notice a mistake" + as_hint("; set 'costs.backups.kept'")};
  const std::string reach = "kept for up to " + time_said(*retention->kept_s);
  if (retention->is_enough)
    return {"Backups", reach + ". The model assumes that operators undo a mistake after " + needed + ", and lose the work done since"};
  return {"Backups", reach + ", but undoing a mistake needs a backup that is " + needed + " old" + as_hint(": raise 'costs.backups.kept'"), AnswerLine::Mark::bad};
}

bool requires_recovery(const std::vector<Expectation>& requirements) {
  return std::any_of(requirements.begin(), requirements.end(), [](const Expectation& line) {
    return line.metric == named::rto || line.metric == named::rpo || line.metric.starts_with("rto.site-loss") ||
           line.metric.starts_with("rpo.site-loss");
  });
}

AnswerLine data_loss_line(const ClusterFigures& figures) {
  AnswerLine line{.figure = "Data loss", .words = {}};
  const Metric* lost = figures.find(named::data_loss);
  if (lost == nullptr) {
    if (figures.cluster.brokers > 0) line.words = figures.cluster.may_lose_data ? "not known" : "none in the model: no failure empties a disk";
  } else if (is_bound(*lost) && lost->high && lost->origin == Origin::approximated) {
    line.words = "at most " + frequency_said(*lost->high) + (lost->detail.empty() ? "" : " (" + lost->detail + ')');
    if (lost->low > 0.0) line.words = "at least " + frequency_said(*lost->low) + ", and " + line.words;
  } else if (!lost->value) {
    if (lost->high) line.words = "at most " + frequency_said(*lost->high) + " (none was seen)";
  } else {
    const bool may_be_more = lost->high && !lost->detail.empty();
    line.words = frequency_said(*lost->value) + (may_be_more        ? ", or at worst " + frequency_said(*lost->high) + " (" + lost->detail + ')'
                                                 : *lost->value > 0 ? ", from all causes"
                                                                    : "");
  }
  return line;
}

AnswerLine causes_line(const ClusterFigures& figures, std::size_t most_causes) {
  AnswerLine line{.figure = "Main causes", .words = {}};
  const std::string family = figures.prefix + named::downtime_share;
  std::vector<const Metric*> shares;
  for (const Metric& metric : *figures.metrics)
    if (metric.value && metric.name.starts_with(family)) shares.push_back(&metric);
  std::stable_sort(shares.begin(), shares.end(), [](const Metric* a, const Metric* b) { return *a->value > *b->value; });
  std::vector<std::string> causes;
  for (std::size_t i = 0; i < std::min(most_causes, shares.size()) && *shares[i]->value >= (i == 0 ? 0.005 : 0.05); ++i)
    causes.push_back(faults_called(shares[i]->name.substr(family.size())) + " (" + fixed(100 * *shares[i]->value, 0) + " %)");
  line.words = listed(causes);
  if (!line.words.empty() && shares.front()->origin == Origin::simulated && shares.front()->bound() != Bound::two_sided)
    line.words += ". These are rough estimates from few outages";
  return line;
}

std::optional<AnswerLine> assumed_said(const Metric* assumed, const std::string& cluster) {
  if (assumed == nullptr || assumed->value.value_or(0) < 0.005) return std::nullopt;
  constexpr double wide = 0.2;
  const bool is_rough = assumed->high.value_or(1) - assumed->low.value_or(0) > wide;
  std::string words = (is_rough ? "roughly " : "") + fixed(100 * *assumed->value, 0) + " % of the downtime";
  if (!cluster.empty()) words += " of " + plain(cluster);
  words += " comes from faults whose rate or duration is assumed, not measured";
  if (!assumed->detail.empty()) words += ". Among these faults, " + assumed->detail + " cause the most downtime";
  return AnswerLine{"Assumed", words + as_hint(". Set your own rates under 'faults:', or estimate them from your outage logs with 'nines fit'")};
}

void add_line(AnswerLine line, std::vector<AnswerLine>& lines) {
  if (!line.words.empty()) lines.push_back(std::move(line));
}

}  // namespace nines::analysis
