#include "analysis/exact/away.hpp"
#include "analysis/exact/clients/ways.hpp"
#include "analysis/exact/procedures/reduce.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "sim/run/exact_metrics.hpp"

#include <algorithm>
#include <cmath>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "analysis/exact/full_disks.hpp"
#include "analysis/exact/procedures/only_bounded.hpp"
#include "analysis/exact/repairs.hpp"
#include "analysis/stats/decision.hpp"
#include "analysis/stats/interval.hpp"
#include "analysis/stats/text.hpp"
#include "models/clients/redial.hpp"
#include "models/world/recovery_times.hpp"
#include "models/world/site.hpp"
#include "sim/run/bill/cost_answer.hpp"
#include "sim/run/conclusion.hpp"
#include "sim/run/figures/faultless.hpp"
#include "sim/run/gap_lives.hpp"
#include "sim/run/kind_metrics.hpp"
#include "sim/run/solutions.hpp"
#include "sim/run/solved.hpp"

namespace nines::scenarios {
namespace {

using analysis::GapSum;
using analysis::Metric;
namespace named = analysis::named;

analysis::Interval limits_of(const GapSum::Mean& mean, const Gaps& gaps) {
  if (gaps.lives() < 2) return {0, 1};
  const auto lives = static_cast<double>(gaps.lives());
  const double error = gaps.wider * mean.error;
  analysis::Interval sampled = analysis::student(mean.value, error * std::sqrt(lives), gaps.lives(), analysis::confidence);
  // If only a few sampled runs contain nearly all of the gaps, the next run may be as bad as the worst one so far. The limits allow for that.
  // They leave out what every run contains.
  const double floor = std::min(mean.smallest, mean.value);
  const analysis::Interval skewed = analysis::fay_feuer(lives * (mean.value - floor), lives * error * lives * error, mean.largest - floor, analysis::confidence);
  sampled = {std::min(sampled.low, floor + skewed.low / lives), std::max(sampled.high, floor + skewed.high / lives)};
  return {sampled.low - gaps.off * mean.value, sampled.high + gaps.off * mean.value};
}

Share share_of(const analysis::Recurring& quorum, const GapSum::Mean& mean, const Gaps& gaps, double unseen) {
  analysis::Interval interval = limits_of(mean, gaps);
  if (mean.value == 0) interval.high = unseen;
  return {quorum.fraction + mean.value, std::max(0.0, quorum.fraction - quorum.off) + std::max(0.0, interval.low),
          std::min(1.0, quorum.fraction + quorum.off + quorum.unexamined + interval.high)};
}

// The sampler assumes that a fault forgets the previous one. Faults that come in bursts return to a broker before it leads again,
// so they cause fewer elections. Returns the largest share of the gaps that this can save.
double saved_by_bursts(const world::Options& world, const GapSum& sum) {
  double saved = 0;
  for (std::size_t m = 0; m < world.modes.size(); ++m) {
    const Law& up_time = world.modes[m].up_time;
    const bool has_shape = up_time.kind == Law::Kind::weibull || up_time.kind == Law::Kind::gamma;
    if (has_shape && up_time.b < 1) saved += (1 - up_time.b) * sum.some_of(m).value;
  }
  return saved > 0 ? std::min(1.0, saved / sum.some().value) : 0;
}

// A restore stops all brokers, and their clients may stay away for longer. Returns the share of time for which they can at most.
double away_after_restores(const analysis::Model& model, const world::Options& world, std::size_t cluster) {
  const clients::Rules& rules = world.services.clients[cluster].rules;
  if (world::restore_of(world, cluster) == nullptr || !clients::can_stay_away(rules.library.redial)) return 0;
  double per_s = 0;
  for (const std::uint32_t atom : model.clusters[cluster].added) per_s += model.atoms[atom].per_s;
  return per_s * seconds(std::min<Duration>(clients::settled_after(rules, {clients::Disruption::Kind::no_server}), 24h));
}

std::string with_other_rates(const Gaps& gaps) {
  return gaps.off == 0 ? std::string() : " under other rates, " + analysis::significant(100 * gaps.off, 2) + " % added for that";
}

constexpr const char* waits_approximated = "approximation of repairs that wait";

// The method of figures that are not exact.
std::string approximation_in(const world::Options& world, const analysis::Model& model) {
  std::vector<std::string_view> parts;
  if (std::any_of(model.crews.begin(), model.crews.end(), [](const analysis::Crew& crew) { return crew.off > 0; }) ||
      std::any_of(world.modes.begin(), world.modes.end(), analysis::waits_alone))
    parts.emplace_back("repairs that wait");
  for (const analysis::Omitted& one : analysis::approximations_of(world)) parts.emplace_back(analysis::name_of(one.what));
  return fmt::format("approximation of {}", fmt::join(parts, " and "));
}

void add_uptimes(const std::string& at, const std::string& approximation, const analysis::QuorumAnswer& quorum, const GapSum& sum, const Gaps& gaps,
                 const analysis::PartitionGaps& full_disks, const analysis::MemberAway& away, double in_bursts, analysis::Metrics& out) {
  const std::string method = (quorum.some.off > 0 ? approximation : "quorum exact") + ", gaps by t interval over " +
                             analysis::counted(sum.faults(), "single faults") + " in " + analysis::counted(sum.lives(), "samples") +
                             with_other_rates(gaps) + (sum.is_of_slices() ? ", extrapolated from a part of the partitions" : "") +
                             (full_disks.some.value > 0 ? full_disks_method : "");
  const double unseen = sum.unseen_per_s() * gaps.election_s;
  const std::size_t first = out.size();
  const auto down = [&](const analysis::Recurring& lost, const GapSum::Mean& mean) {
    return share_of(lost, mean, gaps, unseen) + away.margin_of(mean.value) + analysis::Gap{0, -in_bursts * mean.value, 0};
  };
  const Share some = down(quorum.some, sum.some()) + full_disks.some;
  out.push_back(uptime_metric(at + named::uptime_all, some, method));
  out.push_back(uptime_metric(at + named::uptime_mean, down(quorum.mean, sum.of_mean()) + full_disks.mean, method));
  out.push_back(uptime_metric(at + named::uptime_any, down(quorum.every, sum.every()) + full_disks.every, method));
  put_downtime(at, some, method, out);
  for (std::size_t i = first; i < out.size() && quorum.some.off > 0; ++i) out[i].origin = analysis::Origin::approximated;
}

// The solver treats processes that move to other machines, and needs with a grace, fault by fault. It may be off by this share of what they add.
constexpr double programs_off = 0.25;

// The commands that fail for lack of a leader or of a program. Absent if a capability that they need is not solved.
std::optional<Share> failing_without(const world::Options& world, std::size_t cluster,
                                     const std::vector<std::optional<analysis::CapabilityAnswer>>& solved, const analysis::Metrics& metrics) {
  const auto down = [&](const char* name) {
    const Metric* up = analysis::find(metrics, metric_prefix(world, cluster) + name);
    return up == nullptr ? Share{0, 0, 0} : Share{1 - up->value.value_or(1), 1 - up->high.value_or(1), 1 - up->low.value_or(0)};
  };
  Share sum{0, 0, 0};
  const auto add = [&](const Share& part, double weight) { sum = sum + analysis::Gap{weight * part.value, weight * part.low, weight * part.high}; };
  double covered = 0;
  for (std::size_t c = 0; c < solved.size(); ++c) {
    const services::Capability& capability = world.services.capabilities[c];
    if (capability.cluster != cluster || capability.load_share <= 0) continue;
    const std::optional<analysis::CapabilityAnswer>& answer = solved[c];
    if (!answer) return std::nullopt;
    const double by_partitions = down(services::asks_for_a_partition(capability.works) ? named::uptime_mean : named::uptime_any).value;
    const double off = answer->off + (answer->approximate ? programs_off * std::max(0.0, answer->fraction() - (answer->waits ? 0 : by_partitions)) : 0);
    add({answer->fraction(), answer->without - off + answer->gaps.low, answer->without + off + answer->gaps.high}, capability.load_share);
    covered += capability.load_share;
  }
  if (covered > 0) return sum;
  const double free_share = world.services.clients[cluster].rules.free_share;
  for (double Share::*limit : {&Share::value, &Share::low, &Share::high})
    sum.*limit = clients::failing_share(free_share, down(named::uptime_any).*limit, down(named::uptime_mean).*limit);
  return sum;
}

// In seconds, multiplied by `factor`. A mode without a sampled failover gets the mean of all.
std::vector<double> failovers_by_mode(const world::Options& world, const GapSum& sum, double factor) {
  const GapSum::Mean of_all{.value = sum.failovers().value > 0 ? sum.failover_time().value / sum.failovers().value : 0};
  std::vector<double> all(world.modes.size());
  for (std::size_t m = 0; m < all.size(); ++m) all[m] = factor * sum.failover_after({&m, 1}).value_or(of_all).value;
  return all;
}

// The share of a waiting partition's commands that wait. Starts do so only if all partitions wait at once.
double weight_of_delays(const world::Options& world, std::size_t cluster) {
  const services::Clients& own = world.services.clients[cluster];
  return own.rules.failing(1, world.clusters[cluster].partitions.size() == 1 || own.brokers.size() == 1);
}

// `out` has the cluster's uptimes, unless nothing can hit its brokers.
void add_requests(const analysis::Model& model, const world::Options& world, std::size_t cluster, const GapSum& sum,
                  const analysis::QuorumAnswer& quorum, const std::vector<std::optional<analysis::CapabilityAnswer>>& solved, analysis::Metrics& out) {
  if (world.services.clients.empty()) return;
  const std::string name = metric_prefix(world, cluster) + named::requests_succeeded;
  const std::optional<Share> failing = failing_without(world, cluster, solved, out);
  if (!failing)
    return out.push_back(
        {.name = name, .value = {}, .low = {}, .high = {}, .unit = "1", .method = "cannot be computed analytically: " + unsolved_capability(world)});
  const clients::Rules& rules = world.services.clients[cluster].rules;
  const double weight = weight_of_delays(world, cluster), delayed = weight * sum.delayed().value;
  const auto on_ways = [&](double factor) { return analysis::lost_on_ways(world, cluster, failovers_by_mode(world, sum, factor)); };
  const auto [lost, delayed_on_ways] = on_ways(1);
  // Single faults lack the losses of a quorum that need two faults.
  const double outlasted = quorum.mean.per_s * seconds(clients::grace(rules, clients::Disruption::Kind::no_quorum));
  // Clients that talk to leaders lose only what they wait beyond the failover, so its spread matters too.
  const double of_failovers = rules.way == clients::Way::leader ? lost - on_ways(1 + analysis::ways_off).failed_s : 0;
  const double off = analysis::ways_off * lost + of_failovers + outlasted;
  Share failed = *failing + analysis::Gap{lost - delayed, lost - delayed - off, lost - delayed + off + away_after_restores(model, world, cluster)};
  failed.value = std::max(failed.value, failed.low);
  out.push_back(uptime_metric(name, failed, "computed like the uptimes; failures between client and cluster are approximated for each fault"));
  out.back().origin = analysis::Origin::approximated;
  // A command may wait both for its server and for its partition.
  const double waiting = delayed + delayed_on_ways, margin = analysis::ways_off * waiting + 2 * weight * sum.delayed().error + outlasted;
  out.push_back({.name = metric_prefix(world, cluster) + named::requests_delayed,
                 .value = waiting,
                 .low = std::max(0.0, std::max(delayed, delayed_on_ways) - margin),
                 .high = waiting + margin,
                 .unit = "1",
                 .method = "approximated fault by fault",
                 .origin = analysis::Origin::approximated});
}

void add_losses(const std::string& at, const std::string& approximation, const analysis::QuorumAnswer& quorum, analysis::Metrics& out) {
  for (Metric& metric : analysis::loss_metrics(at + "quorum_loss.", quorum.mean, approximation)) out.push_back(std::move(metric));
  for (Metric& metric : analysis::loss_metrics(at + "quorum_loss.cluster.", quorum.some, approximation)) out.push_back(std::move(metric));
}

void add_failovers(const std::string& at, const GapSum& sum, const Gaps& gaps, double in_bursts, analysis::Metrics& out) {
  const GapSum::Mean often = sum.failovers();
  const analysis::Interval rate = limits_of(often, gaps);
  const std::string sampled = "t interval over " + analysis::counted(sum.lives(), "samples") + with_other_rates(gaps);
  Metric per_year{.name = at + named::failover_per_year, .value = {}, .low = {}, .high = rate.high * seconds_a_year, .unit = "1/year", .method = sampled};
  Metric mean{.name = at + named::failover_mean, .value = {}, .low = {}, .high = {}, .unit = "s", .method = "no failovers seen"};
  per_year.origin = mean.origin = analysis::Origin::simulated;
  if (often.value > 0) {
    per_year.value = often.value * seconds_a_year;
    per_year.low = (1 - in_bursts) * std::max(0.0, rate.low) * seconds_a_year;
    mean.value = sum.failover_time().value / often.value;
    mean.method = "ratio over " + analysis::counted(sum.lives(), "samples") + ", no interval";
  } else {
    per_year.high = sum.unseen_per_s() * seconds_a_year;
    per_year.method = "no failover in " + analysis::counted(sum.faults(), "single faults") + ": rule of three";
  }
  out.push_back(std::move(per_year));
  out.push_back(std::move(mean));
}

void add_failovers_by_kind(const std::string& at, const world::Options& world, const GapSum& sum, analysis::Metrics& out) {
  for (const auto& [name, is_planned] : {std::pair{named::failover_unplanned, false}, std::pair{named::failover_planned, true}}) {
    std::vector<std::size_t> modes;
    for (std::size_t m = 0; m < world.modes.size(); ++m)
      if (traits(world.modes[m].effect).planned == is_planned) modes.push_back(m);
    Metric& metric = out.emplace_back(Metric{.name = at + name, .value = {}, .low = {}, .high = {}, .unit = "s", .method = "no failovers seen"});
    metric.origin = analysis::Origin::simulated;
    const auto mean = sum.failover_after(modes);
    if (!mean) continue;
    const double deviation = mean->error * std::sqrt(static_cast<double>(sum.lives()));
    const analysis::Interval limits = analysis::student(mean->value, deviation, sum.lives(), analysis::confidence);
    metric.value = mean->value;
    metric.low = std::max(0.0, limits.low);
    metric.high = limits.high;
    metric.method = "ratio over " + analysis::counted(sum.lives(), "samples");
  }
}

// The failovers that happen while a member is away may all be the shortest, or all the longest.
void allow_for_absences(const analysis::FailoverTimes& times, double share, const analysis::MemberAway& away, Metric& metric) {
  constexpr double most_of_the_tail = 0.8;  // If they can fill more of the tail beyond the percentile, single faults say little about it.
  const double others = 1 - away.share_of_failovers();
  if (others >= 1) return;
  const auto shorter = others > 0 ? times.percentile(std::max(0.0, share - away.share_of_failovers()) / others) : std::nullopt;
  const auto longer = times.percentile(share < others ? share / others : 1);
  metric.low = shorter ? std::min(shorter->low, metric.low.value_or(0)) : 0;
  if (longer) metric.high = std::max(longer->high, metric.high.value_or(0));
  if (away.share_of_failovers() <= most_of_the_tail * (1 - share)) return;
  metric.high = std::max(away.longest_failover_s(), metric.high.value_or(0));
  metric.origin = analysis::Origin::approximated;
  metric.method += ", widened for the failovers while a member is away";
}

void add_failover_percentiles(const std::string& at, const GapSum& sum, const analysis::MemberAway& away, analysis::Metrics& out) {
  if (sum.lives() < 2 * analysis::FailoverTimes::batches) return;
  for (const auto& [name, share] : {std::pair{"failover.p50", 0.5}, std::pair{named::failover_p99, 0.99}}) {
    Metric metric{.name = at + name, .value = {}, .low = {}, .high = {}, .unit = "s", .method = "no failovers seen"};
    metric.origin = analysis::Origin::simulated;
    if (const auto found = sum.failover_times().percentile(share)) {
      metric.value = found->value;
      metric.low = found->low;
      metric.high = found->high;
      metric.method = "Woodruff interval over " + analysis::counted(sum.faults(), "single faults");
      if (found->is_extrapolated) metric.method += "; its upper limit is extrapolated from few elections";
      allow_for_absences(sum.failover_times(), share, away, metric);
    }
    out.push_back(std::move(metric));
  }
}

// Adds the uptime of each capability. There is no interval if processes can move to other machines, or if other components can do without a process
// for a while.
void add_capabilities(const world::Options& world, std::optional<std::uint32_t> cluster,
                      const std::vector<std::optional<analysis::CapabilityAnswer>>& solved, analysis::Metrics& out) {
  for (std::size_t c = 0; c < solved.size(); ++c) {
    const services::Capability& capability = world.services.capabilities[c];
    if (capability.cluster != cluster) continue;
    Metric metric{.name = analysis::name_of(world, capability, "capability.") + ".uptime", .value = {}, .low = {}, .high = {}, .unit = "1", .method = {}};
    if (!solved[c]) {
      metric.method = "cannot be computed analytically: " + unsolved_capability(world);
      out.push_back(std::move(metric));
      continue;
    }
    const analysis::CapabilityAnswer& answer = *solved[c];
    if (answer.fraction() > 0) metric.value = analysis::uptime_of(answer.fraction());
    metric.method = answer.waits         ? waits_approximated
                    : answer.approximate ? "closed form: moves to other machines fault by fault"
                    : answer.off > 0     ? "components exact, quorums approximated, gaps measured"
                                         : "components exact, gaps measured";
    metric.origin = answer.approximate || answer.off > 0 ? analysis::Origin::approximated : analysis::Origin::combined;
    if (!answer.approximate) {
      metric.low = analysis::uptime_of(std::min(1.0, answer.without + answer.off + answer.gaps.high));
      if (answer.fraction() > 0) metric.high = analysis::uptime_of(std::max(0.0, answer.without - answer.off) + answer.gaps.low);
    }
    metric.detail = analysis::three_of(answer.causes);
    out.push_back(std::move(metric));
  }
}

std::string assumed_of_repairs(const world::Options& world) {
  const std::vector<analysis::Crew> crews = analysis::crews_of(world.modes, world::site_of(world));
  if (crews.empty() && std::any_of(world.modes.begin(), world.modes.end(), analysis::waits_alone))
    return "Faults are assumed to be independent, and their failover times are added up. If an outage of the whole cluster waits for working hours, "
           "the mean wait is added to it. The intervals allow for that approximation.";
  if (crews.empty()) return "The result is exact if faults and repairs are independent of each other and elections do not overlap.";
  const auto worst = std::max_element(crews.begin(), crews.end(), [](const auto& a, const auto& b) { return a.off < b.off; });
  if (worst->off > 0)
    return (worst->hours ? std::string("Repairs that wait for working hours are approximated. The downtime from these faults may be off by ")
                         : "Repairs that wait for the crew '" + worst->name +
                               "' are approximated, because their durations are not exponential. The downtime from these faults may be off by ") +
           analysis::significant(100 * worst->off, 2) + (analysis::approximations_of(world).empty() ? " %. nines run simulates them." : " %.") +
           " The failover times of all faults are added up.";
  return "The result is exact if faults are independent of each other, repairs wait only for their crew, and failovers do not overlap.";
}

}  // namespace

Share operator+(const Share& share, const analysis::Gap& more) {
  return {std::min(1.0, share.value + more.value), std::clamp(share.low + more.low, 0.0, 1.0), std::min(1.0, share.high + more.high)};
}

Metric uptime_metric(std::string name, const Share& down, const std::string& method) {
  Metric metric{.name = std::move(name), .value = {}, .low = analysis::uptime_of(down.high), .high = {}, .unit = "1", .method = method};
  metric.origin = analysis::Origin::combined;
  // If no downtime was calculated or observed, only a lower bound of the uptime is known.
  if (down.value > 0) metric.value = analysis::uptime_of(down.value);
  if (down.low > 0) metric.high = analysis::uptime_of(down.low);
  return metric;
}

void put_downtime(const std::string& at, const Share& down, const std::string& method, analysis::Metrics& out) {
  Metric number{.name = at + named::nines, .value = {}, .low = analysis::nines_of(down.high), .high = {}, .unit = "nines", .method = method};
  Metric time{.name = at + named::downtime, .value = {}, .low = {}, .high = down.high * minutes_a_year, .unit = "min/year", .method = method};
  number.origin = time.origin = analysis::Origin::combined;
  if (down.value > 0) {
    number.value = analysis::nines_of(down.value);
    time.value = down.value * minutes_a_year;
  }
  if (down.low > 0) {
    number.high = analysis::nines_of(down.low);
    time.low = down.low * minutes_a_year;
  }
  out.push_back(std::move(number));
  out.push_back(std::move(time));
}

std::vector<analysis::PartitionGaps> partition_gaps(const Gaps& gaps) {
  std::vector<analysis::PartitionGaps> all;
  for (const GapSum& sum : gaps.of) {
    const double unseen = sum.unseen_per_s() * gaps.election_s;
    const auto gap = [&](const GapSum::Mean& mean) {
      const Share share = share_of({}, mean, gaps, unseen);
      return analysis::Gap{share.value, share.low, share.high};
    };
    all.push_back({.some = gap(sum.some()), .every = gap(sum.every()), .mean = gap(sum.of_mean())});
    for (std::size_t m = 0; m < sum.modes(); ++m) all.back().by_mode.push_back(sum.some_of(m).value);
  }
  return all;
}

Structure::Structure(analysis::Model model) : model_(std::move(model)) {
  for (std::size_t c = 0; c < model_.clusters.size(); ++c) {
    auto solver = std::make_unique<analysis::QuorumSolver>(model_, c);
    solver->prepare_for_many();
    solvers_.push_back(std::move(solver));
  }
}

std::size_t Structure::bytes() const {
  std::size_t sum = model_.atoms.size() * sizeof(analysis::Atom);
  for (const auto& solver : solvers_) sum += solver->bytes();
  return sum;
}

std::string unsolved_capability(const world::Options& world) {
  const auto repairs = analysis::repairs_are_solved(world.services.modes, world::site_of(world));
  return repairs ? std::string("too many partitions at once") : repairs.error().front().what.text;
}

std::string assumed_of(const world::Options& world) {
  std::vector<std::string> exceptions;
  for (analysis::Omitted& one : analysis::approximations_of(world)) exceptions.push_back(std::move(one.why));
  if (exceptions.empty()) return assumed_of_repairs(world);
  return fmt::format("{} In addition, {}. The intervals allow for that.", assumed_of_repairs(world), fmt::join(exceptions, "; "));
}

Share some_down(const analysis::Recurring& quorum, const GapSum& sum, const Gaps& gaps) {
  return share_of(quorum, sum.some(), gaps, sum.unseen_per_s() * gaps.election_s);
}

void put_availability(const world::Options& world, const Structure& structure, const std::vector<analysis::QuorumAnswer>& solved, const Gaps& gaps,
                      const analysis::Draws& draws, analysis::Report& report) {
  const std::string approximation = approximation_in(world, structure.model());
  std::vector<std::optional<analysis::CapabilityAnswer>> capabilities;
  std::vector<analysis::MemberAway> away;
  away.reserve(world.clusters.size());
  for (std::size_t c = 0; c < world.clusters.size(); ++c) away.emplace_back(world, c);
  if (!world.services.capabilities.empty() && gaps.lives() >= 2) {
    std::vector<analysis::PartitionGaps> all = partition_gaps(gaps);
    for (std::size_t c = 0; c < all.size(); ++c)
      for (analysis::Gap* gap : {&all[c].some, &all[c].every, &all[c].mean}) {
        *gap = *gap + away[c].margin_of(gap->value);
        gap->low = std::max(0.0, gap->low);
      }
    capabilities = analysis::capabilities_of(structure.model(), world, all);
  }
  for (std::size_t c = 0; c < world.clusters.size(); ++c) {
    const std::string prefix = metric_prefix(world, c);
    const std::size_t first = report.metrics.size();
    if (world.modes.empty()) {
      for (const auto& [name, unit] : {std::pair{named::uptime_all, "1"}, std::pair{"nines", "nines"}, std::pair{named::downtime, "min/year"}})
        report.metrics.push_back({.name = prefix + name, .value = {}, .low = {}, .high = {}, .unit = unit, .method = faultless_method});
    } else if (gaps.lives() >= 2) {
      add_uptimes(prefix, approximation, solved[c], gaps.of[c], gaps, analysis::full_disk_shares(world, c), away[c],
                  saved_by_bursts(world, gaps.of[c]), report.metrics);
      put_band(analysis::catalogue_band(structure.model(), structure.solver(c), world.modes, gaps_by_mode(gaps.of[c], world), draws), prefix, report.metrics);
    }
    if (gaps.lives() >= 2) add_requests(structure.model(), world, c, gaps.of[c], solved[c], capabilities, report.metrics);
    add_losses(prefix, approximation, solved[c], report.metrics);
    if (gaps.lives() >= 2 && !world.modes.empty()) {
      add_failovers(prefix, gaps.of[c], gaps, saved_by_bursts(world, gaps.of[c]), report.metrics);
      add_failovers_by_kind(prefix, world, gaps.of[c], report.metrics);
      add_failover_percentiles(prefix, gaps.of[c], away[c], report.metrics);
    }
    add_capabilities(world, static_cast<std::uint32_t>(c), capabilities, report.metrics);
    analysis::set_cluster(std::span(report.metrics).subspan(first), prefix);
    if (const std::string& limits = structure.solver(c).limits(); !limits.empty()) report.warnings.push_back(limits);
  }
  add_capabilities(world, std::nullopt, capabilities, report.metrics);
  if (world.modes.empty()) clear_unfounded_bounds(report);
  for (std::size_t c = 0; c < world.clusters.size(); ++c) {
    const analysis::QuorumKinds kinds = quorum_kinds(structure.model(), structure.solver(c), world.modes, solved[c].some);
    put_solved_kinds(world, c, kinds, gaps.lives() >= 2 ? &gaps.of[c] : nullptr, report.metrics);
    if (gaps.lives() >= 2 && is_only_bounded(solved[c].some, gaps.of[c].some().value))
      keep_only_bounds(solved[c].some, metric_prefix(world, c), report.metrics);
  }
}

}  // namespace nines::scenarios
