#include "sim/sampling/episodes/sampled_year.hpp"

#include <algorithm>
#include <array>
#include <cmath>

#include "analysis/stats/metric.hpp"
#include "sim/sampling/episodes/measuring.hpp"

namespace nines::analysis {
namespace {

constexpr Duration usual_recovery = 1h;       // An episode goes on for so long after its fault. If that is too short, it is repeated with more.
constexpr Duration longest_recovery = 1000h;  // An outage that lasts so much longer than its fault ends with the replication, as in the plain years.

// The work next to Raft's events, in events.
constexpr double effort_of_a_branch = 300, effort_of_a_group = 20, effort_of_a_change = 8;

struct DrawnEpisode {
  std::size_t stratum = 0;
  Instant at{};
  failure::ForcedFault fault{};
  double weight = 1;
};

// A Kronecker sequence with a random shift: each point is uniform, and consecutive points fill the cube evenly. The steps are the fractional parts
// of the golden ratio and of the roots of 2 and 3.
std::array<double, 3> even_point(const Words& shift, std::uint64_t number) {
  return {to_unit(shift[0] + number * 0x9e3779b97f4a7c15), to_unit(shift[1] + number * 0x6a09e667f3bcc909), to_unit(shift[2] + number * 0xbb67ae8584caa73b)};
}

DrawnEpisode draw_episode(const Streams& streams, const Stratum& stratum, EpisodeName name, Duration horizon) {
  const Stream of_series = Streams(streams.seed(), streams.replication() % EpisodeSums::series).of(stratum.key, Purpose::excursion);
  const auto [length, hour, place] = even_point(of_series.words({}), name.number);
  const Words words = of_series.words({1, name.number});
  const auto week = static_cast<std::int64_t>(words[0] % static_cast<std::uint64_t>(horizon / failure::week));
  const Duration into_week = (from_seconds(hour * seconds(failure::week)) + failure::week - failure::hour_of_start(streams)) % failure::week;

  DrawnEpisode drawn{.stratum = name.stratum, .at = Instant{} + week * failure::week + into_week};
  drawn.fault.mode = stratum.mode;
  drawn.fault.element = static_cast<std::size_t>(place * static_cast<double>(stratum.elements));
  drawn.fault.duration_draw = std::min(1 - std::pow(length, stratum.tail_power), largest_below_one);
  drawn.fault.effect_draw = to_unit(words[1]);
  if (stratum.escalates) drawn.fault.effect_draw = *stratum.escalates ? 0 : 1;
  drawn.weight = stratum.tail_power * std::pow(length, stratum.tail_power - 1);
  return drawn;
}

double effort_of(const world::History& history, std::uint64_t events_before, const Layout& layout) {
  double effort = static_cast<double>(history.events() - events_before) + effort_of_a_branch + effort_of_a_group * layout.partitions();
  for (const world::ModeList list : world::mode_lists) effort += effort_of_a_change * static_cast<double>(history.changes(list).size());
  return effort;
}

// Runs the branch until `from`, and on until no procedure is under way. Returns that instant, or `limit` if it is earlier.
Instant run_procedures(world::History& branch, Instant from, Instant limit) {
  while (from < limit) {
    const Instant next = branch.next_step_after(from);
    if (next == never) return from;
    from = after(next, usual_recovery);
  }
  return limit;
}

SampledYear::Part run_episode(const world::Options& options, const world::History& trunk, std::span<const Stratum> strata, const DrawnEpisode& drawn,
                              Reducer& reducer) {
  const Stratum& stratum = strata[drawn.stratum];
  SampledYear::Part part;
  for (Duration recovery = usual_recovery;; recovery *= 16) {
    world::History branch = trunk.branch();
    const std::optional<Instant> end = branch.force(stratum.list, drawn.fault, drawn.at + longest_episode);
    if (!end) return part;  // Stratum::per_s is a rate while elements are up, so this episode counts as 0.
    const Instant limit = std::max(*end + longest_recovery, Instant{} + options.horizon);
    const Instant horizon = run_procedures(branch, *end + recovery, limit);
    const world::Record record = branch.finish(horizon);
    const Owners owners(options, strata, branch);
    Measuring measuring(reducer, record, [&](Instant start) {
      const Owners::Fault* owner = owners.at(start);
      return owner != nullptr && owner->stratum == drawn.stratum && owner->start == drawn.at;
    });
    if (stratum.list == world::ModeList::machines) measuring.add_forced_losses(stratum.mode, drawn.at);
    part.effort += effort_of(branch, trunk.events(), reducer.layout());
    part.measured = measuring.take();
    if (measuring.last_end() < horizon || horizon == limit) return part;
  }
}

}  // namespace

double effort_while_it_lasts(const std::shared_ptr<const world::Plan>& plan, const Streams& streams, const Stratum& stratum) {
  constexpr int quantiles = 100;
  constexpr Duration probe = 1min, short_fault = 6h;
  const Law& duration = stratum.mode_in(plan->options).duration;
  double length_s = std::max(0.0, stratum.mean_s - duration.sample_mean_s());
  for (int q = 0; q < quantiles; ++q) length_s += seconds(duration.sample(1 - std::pow((q + 0.5) / quantiles, stratum.tail_power))) / quantiles;
  if (length_s < seconds(short_fault) || stratum.list != world::ModeList::machines) return 0;

  const std::size_t probes = std::min<std::size_t>(stratum.elements, 3);
  double events = 0;
  for (std::size_t p = 0; p < probes; ++p) {
    world::History history(plan, streams);
    const auto events_until = [&](Duration time) {
      const std::uint64_t before = history.events();
      history.next_step_after(Instant{} + time);
      return static_cast<double>(history.events() - before);
    };
    history.run_until(Instant{} + probe);
    const double effect_draw = stratum.escalates.value_or(false) ? 0 : 1;
    history.force(stratum.list, {stratum.mode, p * stratum.elements / probes, 0.99, effect_draw}, Instant{} + 10 * probe);
    events_until(3 * probe);
    // Each step is twice as long as the one before. Waking the groups costs the same in all, and a single further fault raises only one.
    const double first = events_until(4 * probe), second = events_until(6 * probe), third = events_until(10 * probe);
    if (second > 1.3 * first && third > 1.5 * second) events += std::min(second - first, (third - second) / 2);
  }
  return events / static_cast<double>(probes) * length_s / seconds(probe);
}

SampledYear sample_year(const std::shared_ptr<const world::Plan>& plan, const Streams& streams, std::span<const Stratum> strata,
                        std::span<const EpisodeName> episodes, Reducer& reducer) {
  const world::Options& options = plan->options;
  std::vector<DrawnEpisode> all;
  for (const EpisodeName name : episodes) all.push_back(draw_episode(streams, strata[name.stratum], name, options.horizon));
  std::stable_sort(all.begin(), all.end(), [](const DrawnEpisode& a, const DrawnEpisode& b) { return a.at < b.at; });

  SampledYear sampled;
  world::History trunk(plan, streams);
  for (const DrawnEpisode& drawn : all) {
    trunk.run_until(drawn.at);
    sampled.episodes.push_back({drawn.stratum, drawn.weight, run_episode(options, trunk, strata, drawn, reducer)});
  }
  sampled.record = trunk.finish(Instant{} + options.horizon);
  const Owners owners(options, strata, trunk);
  Measuring measuring(reducer, sampled.record, [&](Instant start) { return owners.at(start) == nullptr; });
  sampled.plain.measured = measuring.take();
  sampled.outages.assign(measuring.outages().begin(), measuring.outages().end());
  sampled.plain.effort = effort_of(trunk, 0, reducer.layout());
  return sampled;
}

}  // namespace nines::analysis
