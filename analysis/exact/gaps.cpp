#include "analysis/exact/gaps.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <numeric>
#include <utility>

#include "analysis/stats/interval.hpp"
#include "analysis/stats/metric.hpp"
#include "models/failure/rolling_update.hpp"
#include "models/world/recovery_times.hpp"
#include "sim/base/check.hpp"

namespace nines::analysis {
namespace {

using failure::Change;
using failure::Effect;
using failure::Stage;

constexpr Duration settled = 15min;           // After the last repair: everybody is back, and whoever lost a disk has been sent its data.
constexpr Duration phases = 1min;             // Longer than the period of anything that a group does when it is quiet.
constexpr Duration longest_wait = 100 * 24h;  // For what goes on at the sampled instant.
constexpr Duration whole = 1min;              // So long each lossy link is followed: what that costs grows with its length.
constexpr double least_share = 5e-3;          // Of all gaps: what leaves less is tried no more often than it must be.
constexpr std::uint32_t faults_a_life = 40;   // Beside the least of each mode.

// Where leadership goes back to its first choice at intervals, what that costs belongs to the fault that moved it.
Duration settled_in(const world::World& world) {
  Duration longest{0};
  for (const world::Cluster& cluster : world.plan().options.clusters) longest = std::max(longest, cluster.rebalancing.every);
  return settled + longest;
}

// Follows the world until people have finished a restore or a failback. Returns the instant by which the groups have settled.
Instant follow_to_rest(world::World& world, Instant from) {
  for (Instant due = world.next_procedure(); due != never; due = world.next_procedure()) {
    from = std::max(from, due + 1ns);
    world.follow(from);
  }
  return from + settled_in(world);
}

Duration share_of(Duration span, double u) { return Duration{static_cast<std::int64_t>(u * static_cast<double>(span.count()))}; }

// The broker with which a rolling update of this broker's cluster begins.
failure::Element first_updated(const failure::Site& site, const failure::Rollout& rollout, const failure::Element& broker) {
  const std::uint32_t cluster = site.broker_cluster[broker.a];
  return cluster == failure::Site::nowhere ? broker : failure::Element{broker.scope, failure::update_steps(site, rollout, cluster).front().back(), 0};
}

// Runs one whole update of the broker's cluster from `at` on. Leaders move differently in it than in single stops. `u` chooses its random numbers.
world::Record inject_update(world::World& world, Instant at, std::size_t index, failure::Mode mode, std::uint32_t broker, double u) {
  const failure::Site& site = world.plan().site;
  const std::uint32_t cluster = site.broker_cluster[broker];
  mode.recorded = false;
  failure::Timeline timeline({std::move(mode)}, {}, site, Streams(static_cast<std::uint64_t>(std::ldexp(u, 52))));
  std::optional<Duration> shift;
  for (std::size_t left = cluster == failure::Site::nowhere ? 0 : world.plan().brokers_of.cluster[cluster].size(); left > 0;) {
    Change change = timeline.next(Instant{});
    if (change.at == never) break;
    if (site.broker_cluster[change.element.a] != cluster) continue;
    if (!shift) shift = at - change.at;
    change.at = at = change.at + *shift;
    change.mode = static_cast<std::uint16_t>(index);
    world.apply(change);
    left -= change.stage == Stage::end ? 1 : 0;
  }
  return world.outages_by(follow_to_rest(world, at));
}

}  // namespace

bool comes_regularly(const failure::Mode& mode) { return mode.up_time.kind == Law::Kind::fixed && mode.up_time.mean_s() < seconds(year); }

GapSampler::GapSampler(std::shared_ptr<const world::Plan> plan, std::uint64_t seed) : plan_(std::move(plan)), seed_(seed) {
  for (const failure::Mode& mode : plan_->options.modes) elements_.push_back(failure::elements_of(plan_->site, mode));
  before_ = plan_->options.modes;
  for (failure::Mode& mode : before_)
    if (mode.effect == Effect::lossy && mode.duration.sample_mean_s() > seconds(whole)) mode.duration = Law::fixed(whole);
  rates_ = fault_rates(plan_->site, plan_->options.modes);
  // Long enough for leaders to forget where they began.
  const double all = std::accumulate(rates_.begin(), rates_.end(), 0.0) / static_cast<double>(std::max<std::size_t>(1, plan_->options.brokers.size()));
  constexpr double enough_faults = 10;  // Of a broker. In 2,000 lives and more, four times as many make no difference.
  longest_life_ = std::min(all > 0 ? from_seconds(enough_faults / all) : 250 * year, 250 * year);
}

std::vector<std::uint32_t> GapSampler::in_rounds(std::vector<std::uint32_t> times) const {
  for (std::size_t m = 0; m < times.size(); ++m) {
    const auto round = static_cast<std::uint32_t>(elements_[m].size());
    if (round > 0 && 2 * times[m] > round) times[m] = (times[m] + round / 2) / round * round;
  }
  return times;
}

// A world, what goes on in it, and what comes next.
struct GapSampler::Scene {
  failure::Timeline timeline;
  world::World world;
  std::vector<Change> going;
  Change next;

  bool goes_on(const Change& change) const {
    return std::any_of(going.begin(), going.end(), [&](const Change& other) { return other.mode == change.mode && other.element == change.element; });
  }
  void apply() {
    world.apply(next);
    if (next.stage == Stage::begin) going.push_back(next);
    if (next.stage == Stage::end) {
      const auto begun =
          std::find_if(going.begin(), going.end(), [&](const Change& other) { return other.mode == next.mode && other.element == next.element; });
      SIM_CHECK(begun != going.end(), "a fault ends that never began");
      going.erase(begun);
    }
    next = timeline.next(next.at);
  }
  void run(Instant until) {
    while (next.at < until) apply();
  }
  // Is the element's next fault of that mode what comes next?
  bool begins(std::size_t mode, const failure::Element& element) const {
    return next.mode == mode && next.element == element && next.stage <= Stage::begin;
  }
  // A copy in which what goes on at `from` has ended, and nothing else has begun.
  Rest at_rest(Instant from) const {
    Scene scene = *this;
    const Instant since = scene.rest(from);
    scene.world.forget_books();
    return {std::move(scene.world), since};
  }
  Instant rest(Instant from) {
    for (const Instant until = from + longest_wait; !going.empty() && next.at < until;) {
      if (next.stage > Stage::begin && goes_on(next)) {
        from = next.at;
        apply();
      } else {
        next = timeline.next(next.at);
      }
    }
    const Instant at_rest = follow_to_rest(world, from);
    world.follow(at_rest);
    return at_rest;
  }
};

// A fault that is put into a life.
struct GapSampler::Trial {
  std::size_t mode = 0;
  failure::Element begins, grown;  // Where it begins, and what it has grown to.
  Duration lasts{0}, phase{0};     // Its phase is against what a quiet group repeats.
  double followed = 0;             // Decides how far a lossy link is followed, and how old the snapshots are at a stop.
};

// Faults as `fault` says, which stands for mode `m`. In each of their numbers they are spread evenly, independently of the others (a Latin hypercube): each
// by itself is as any other, and their sum varies less.
std::vector<GapSampler::Trial> GapSampler::draw(const Streams& streams, std::size_t m, std::uint32_t times, const failure::Mode& fault) const {
  const Stream stream = streams.of(m + 1, Purpose::injection);
  const std::vector<failure::Element>& elements = elements_[m];
  std::vector<std::array<double, 4>> numbers(elements.empty() ? 0 : times);
  std::vector<std::pair<std::uint64_t, std::size_t>> order(numbers.size());
  for (std::size_t d = 0; d < 4; ++d) {
    for (std::size_t i = 0; i < order.size(); ++i) order[i] = {stream.words({1, i})[d], i};
    std::sort(order.begin(), order.end());
    for (std::size_t place = 0; place < order.size(); ++place) {
      const std::size_t i = order[place].second;
      numbers[i][d] = (static_cast<double>(place) + to_unit(stream.words({0, i})[d])) / static_cast<double>(order.size());
    }
  }
  std::vector<Trial> trials;
  for (std::uint64_t i = 0; i < numbers.size(); ++i) {
    const auto& [which, lasts, phase, grows] = numbers[i];
    failure::Element element = elements[static_cast<std::size_t>(which * static_cast<double>(elements.size()))];
    if (fault.rollout) element = first_updated(plan_->site, *fault.rollout, element);
    const failure::Element whole = fault.escalation ? failure::enclosing(plan_->site, element, fault.escalation->to) : element;
    // A lockout costs its own length and nothing else, so its mean length gives the mean cost without noise.
    const Duration length = fault.effect == Effect::cut_clients ? from_seconds(world::mean_repair_s(fault)) : fault.duration.sample(lasts);
    trials.push_back({m, element, failure::struck(fault, element, whole, grows), length, share_of(phases, phase), stream.uniform({2, i})});
  }
  return trials;
}

Streams GapSampler::streams_of(std::uint64_t life) const {
  constexpr std::uint64_t apart = std::uint64_t{1} << 40;  // From the replications of a simulation with the same seed.
  return Streams(seed_, apart + life);
}

// What each fault costs, by cluster, added to `sums` with `weight`.
void GapSampler::strike(const Rest& rest, const Trial& trial, const failure::Mode& fault, double weight, std::optional<world::World>& scratch, Excess* sums) const {
  scratch = rest.world;
  const Instant at = rest.since + trial.phase;
  const Thinning thinning = fault.effect == Effect::lossy ? Thinning(at, at + trial.lasts, whole, trial.followed) : Thinning{};
  const world::Record record = fault.rollout ? inject_update(*scratch, at, trial.mode, fault, trial.begins.a, trial.followed)
                                             : inject(*scratch, at, trial, fault, thinning.followed_until());
  if (const std::vector<std::uint32_t>& of = plan_->site.broker_cluster; fault.rollout)  // The mode's rate counts each broker's stop.
    weight /= static_cast<double>(std::count(of.begin(), of.end(), of[trial.begins.a]));
  for (std::uint32_t c = 0, first = 0; c < clusters(); ++c) {
    const auto partitions = static_cast<std::uint32_t>(plan_->options.clusters[c].partitions.size());
    const Excess excess = excess_of(record, rest.since, first, partitions, thinning);
    sums[c].add(excess, weight);
    for (FailoverTimes::Sample sample : excess.failover_times) {
      sample.weight *= static_cast<float>(weight);
      sums[c].failover_times.push_back(sample);
    }
    first += partitions;
  }
}

// Who leads where depends on how long ago the same was done to the element before, where that is always as long. So there each element is looked at where its
// next fault of that kind would come; the life goes on once and passes all these places.
std::vector<Excess> GapSampler::life(std::uint64_t index, const std::vector<std::uint32_t>& times, std::unique_ptr<const Rest>* kept) const {
  const world::Options& options = plan_->options;
  const Streams streams = streams_of(index);
  std::vector<Trial> trials;
  for (std::size_t m = 0; m < modes(); ++m) {
    const std::vector<Trial> own = draw(streams, m, times[m], options.modes[m]);
    trials.insert(trials.end(), own.begin(), own.end());
  }
  failure::Timeline timeline(before_, {}, plan_->site, streams);
  Scene life{timeline, world::World(plan_, streams, timeline.active()), {}, {}};
  for (const Change& change : timeline.active())
    if (change.stage == Stage::begin) life.going.push_back(change);
  life.next = life.timeline.next(Instant{});
  const Instant sampled = Instant{} + share_of(std::min(options.horizon, longest_life_), streams.of(0, Purpose::injection).uniform({}));
  life.run(sampled);

  std::vector<Excess> result(modes() * clusters());
  std::optional<world::World> scratch;
  const auto strike_all = [&](const Rest& rest, const auto& are_due) {
    const auto due = std::stable_partition(trials.begin(), trials.end(), [&](const Trial& trial) { return !are_due(trial); });
    for (auto trial = due; trial != trials.end(); ++trial)
      strike(rest, *trial, options.modes[trial->mode], 1.0 / times[trial->mode], scratch, &result[trial->mode * clusters()]);
    trials.erase(due, trials.end());
  };
  auto rest = std::make_unique<const Rest>(life.at_rest(sampled));
  strike_all(*rest, [&](const Trial& trial) { return !comes_regularly(options.modes[trial.mode]); });
  if (kept != nullptr) *kept = std::move(rest);
  for (; !trials.empty(); life.apply()) {
    const bool last = life.next.at >= sampled + 2 * year;
    const auto is_due = [&](const Trial& trial) { return last || life.begins(trial.mode, trial.begins); };
    if (std::any_of(trials.begin(), trials.end(), is_due)) strike_all(life.at_rest(life.next.at), is_due);
  }
  return result;
}

std::vector<Excess> GapSampler::again(const Rest& rest, std::uint64_t index, std::size_t m, std::uint32_t times, const failure::Mode& fault) const {
  std::vector<Excess> result(clusters());
  std::optional<world::World> scratch;
  for (const Trial& trial : draw(streams_of(index), m, times, fault)) strike(rest, trial, fault, 1.0 / times, scratch, result.data());
  return result;
}

world::Record GapSampler::inject(world::World& world, Instant at, const Trial& trial, const failure::Mode& mode, Instant until) {
  Change change{.at = at,
                .element = trial.grown,
                .effect = mode.effect,
                .stage = Stage::begin,
                .mode = static_cast<std::uint16_t>(trial.mode),
                .extra_delay = mode.extra_delay,
                .loss = mode.loss};
  if (mode.effect == Effect::planned_stop) {
    change.stage = Stage::announce;
    world.apply(change);
    change.stage = Stage::begin;
    change.at += failure::notice;
  }
  world.apply(change);
  const Instant end = change.at + trial.lasts;
  if (mode.effect == Effect::cut_out && trial.lasts > failure::widening) {
    change.at += failure::widening;
    change.stage = Stage::widen;
    world.apply(change);
  }
  if (until < end) return world.outages_by(until);
  const failure::StartTable* starts = world.plan().site.starts.get();
  if (const auto* entry = starts == nullptr ? nullptr : starts->find(change.element, mode.effect))
    change.start = entry->steps.after(trial.followed * entry->steps.period_s, seconds(trial.lasts));
  change.at = after(end, change.start.counts());
  change.stage = Stage::end;
  world.apply(change);
  return world.outages_by(follow_to_rest(world, change.at));
}

std::vector<double> fault_rates(const failure::Site& site, const std::vector<failure::Mode>& modes) {
  std::vector<double> rates;
  for (const failure::Mode& mode : modes)
    rates.push_back(static_cast<double>(failure::elements_of(site, mode).size()) / (mode.up_time.sample_mean_s() + mode.duration.sample_mean_s()));
  return rates;
}

GapSum::GapSum(const GapSampler& sampler, std::size_t cluster, std::vector<std::uint32_t> times)
    : GapSum(sampler.rates(), cluster, sampler.clusters(), std::move(times)) {}

GapSum::GapSum(std::vector<double> per_s, std::size_t cluster, std::size_t clusters, std::vector<std::uint32_t> times)
    : per_s_(std::move(per_s)), cluster_(cluster), clusters_(clusters), times_(std::move(times)), by_mode_(per_s_.size()), by_mode_squares_(per_s_.size()) {}

namespace {

constexpr double Excess::*fields[] = {&Excess::some_s, &Excess::every_s, &Excess::mean_s, &Excess::failovers, &Excess::failover_s};

void add_value(const Excess& value, std::uint64_t n, Excess& mean, Excess& squares) {
  for (double Excess::*field : fields) {
    const double difference = value.*field - mean.*field;
    mean.*field += difference / static_cast<double>(n);
    squares.*field += difference * (value.*field - mean.*field);
  }
}

double variance_of_mean(double squares, std::uint64_t n) {
  const double lives = static_cast<double>(n);
  return n < 2 ? 0 : squares / (lives - 1) / lives;
}

}  // namespace

void GapSum::add(const std::vector<Excess>& life) {
  ++lives_;
  Excess total;
  for (std::size_t m = 0; m < by_mode_.size(); ++m) {
    Excess one;
    one.add(life[m * clusters_ + cluster_], per_s_[m]);
    failover_times_.add(life[m * clusters_ + cluster_].failover_times, per_s_[m], lives_);
    total.add(one, 1);
    add_value(one, lives_, by_mode_[m], by_mode_squares_[m]);
  }
  add_value(total, lives_, total_, total_squares_);
  for (double Excess::*field : fields) largest_.*field = std::max(largest_.*field, total.*field);
}

std::uint64_t GapSum::faults() const { return lives_ * std::accumulate(times_.begin(), times_.end(), std::uint64_t{0}); }

GapSum::Mean GapSum::mean(double Excess::*what) const {
  double variance = variance_of_mean(total_squares_.*what, lives_);
  for (std::size_t m = 0; m < by_mode_.size() && lives_ > 0; ++m) {
    const double one = by_mode_[m].*what / (static_cast<double>(lives_) * times_[m]);
    variance += one * one;
  }
  return {total_.*what, std::sqrt(variance), largest_.*what};
}

GapSum::Mean GapSum::some_of(std::size_t mode) const {
  return {.value = by_mode_[mode].some_s, .error = std::sqrt(variance_of_mean(by_mode_squares_[mode].some_s, lives_))};
}

double GapSum::unseen_per_s() const {
  if (lives_ == 0) return std::numeric_limits<double>::infinity();
  const double most_events = garwood(0, confidence, Sides::upper_only).high;
  double often = 0;
  for (std::size_t m = 0; m < per_s_.size(); ++m) often += per_s_[m] * most_events / (times_[m] * static_cast<double>(lives_));
  return often;
}

std::vector<std::uint32_t> allocate(const GapSum& pilot, std::size_t modes, std::uint32_t faults) {
  double all = 0, gaps = 0;
  for (std::size_t m = 0; m < modes; ++m) {
    all += pilot.some_of(m).error;
    gaps += pilot.some_of(m).value;
  }
  std::vector<std::uint32_t> times(modes, least_faults);
  for (std::size_t m = 0; m < modes; ++m) {
    if (pilot.some_of(m).value > least_share * gaps) ++times[m];
    if (all > 0) times[m] += static_cast<std::uint32_t>(faults * pilot.some_of(m).error / all);
  }
  return times;
}

std::vector<std::uint32_t> allocate(const std::vector<GapSum>& pilots, std::size_t modes) {
  std::vector<std::uint32_t> times(modes, least_faults);
  for (const GapSum& pilot : pilots) {
    const std::vector<std::uint32_t> own = allocate(pilot, modes, faults_a_life);
    for (std::size_t m = 0; m < modes; ++m) times[m] = std::max(times[m], own[m]);
  }
  return times;
}

Lives live(const GapSampler& sampler, std::uint64_t count, const ForEach& for_each) {
  const auto some = [&](std::vector<std::uint32_t> times, std::uint64_t first, std::uint64_t lives) {
    Lives lived{.times = std::move(times), .excess = {}, .rests = {}};
    lived.excess.resize(lives);
    lived.rests.resize(lives);
    const auto one = [&](std::uint64_t i) { lived.excess[i] = sampler.life(first + i, lived.times, &lived.rests[i]); };
    if (for_each)
      for_each(lives, one);
    else
      for (std::uint64_t i = 0; i < lives; ++i) one(i);
    return lived;
  };
  const Lives pilot = some(std::vector<std::uint32_t>(sampler.modes(), pilot_faults), first_pilot, pilot_lives);
  return some(sampler.in_rounds(allocate(sum_of(pilot, sampler.rates(), sampler.clusters()), sampler.modes())), 0, count);
}

std::vector<GapSum> sum_of(const std::vector<std::vector<Excess>>& lives, const std::vector<std::uint32_t>& times, const std::vector<double>& per_s,
                           std::size_t clusters) {
  std::vector<GapSum> sums;
  for (std::size_t c = 0; c < clusters; ++c) {
    GapSum& sum = sums.emplace_back(per_s, c, clusters, times);
    for (const std::vector<Excess>& life : lives) sum.add(life);
  }
  return sums;
}

}  // namespace nines::analysis
