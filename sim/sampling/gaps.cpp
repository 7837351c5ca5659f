#include "sim/sampling/gaps.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <iterator>
#include <numeric>
#include <utility>

#include "analysis/exact/parts/slices.hpp"
#include "analysis/exact/parts/steady_groups.hpp"
#include "analysis/exact/parts/window.hpp"
#include "analysis/exact/rates.hpp"
#include "models/base/check.hpp"
#include "models/failure/rolling_update.hpp"
#include "models/world/procedures/rebalancing.hpp"
#include "models/world/quiet.hpp"
#include "models/world/recovery_times.hpp"

namespace nines::analysis {
namespace {

using failure::Change;
using failure::Effect;
using failure::Stage;

constexpr Duration settled = 15min;           // After the last repair: everybody is back, and whoever lost a disk has been sent its data.
constexpr Duration phases = 1min;             // Longer than the period of anything that a group does when it is quiet.
constexpr Duration longest_wait = 100 * 24h;  // For what goes on at the sampled instant.
constexpr Duration followed_at_least = 1min;  // So long each lossy link is followed: what that costs grows with its length.

constexpr Duration cut_settled = 5min;

// Whether a single lost packet lets a follower unseat its leader. Elections then recur for as long as the fault lasts. Most of their cost lies in
// the long faults, so one fault that is followed to its end says more than dozens that are thinned.
bool keeps_unseating(const failure::Mode& fault, const world::Plan& plan) {
  const auto is_touchy = [](const world::Cluster& cluster) {
    const raft::Profile& profile = cluster.profile;
    return world::can_be_unseated(profile) && profile.election_timeout < profile.heartbeat + world::resend_timeout;
  };
  return fault.effect == Effect::lossy && std::ranges::any_of(plan.options.clusters, is_touchy);
}

Thinning thinning_of(const failure::Mode& fault, const world::Plan& plan, Instant at, Duration lasts, double u) {
  if (fault.effect != Effect::lossy) return {};
  return {at, at + lasts, keeps_unseating(fault, plan) ? 1h : followed_at_least, u};
}

// Members that are cut off campaign for as long as the cut lasts. Operators and the replacement of members depend on that length.
bool may_be_shortened(const failure::Mode& fault, const world::Plan& plan) {
  const auto is_quick = [](const world::Cluster& cluster) {
    return 10 * cluster.profile.election_timeout <= cut_settled && cluster.members.learners.empty();
  };
  return fault.effect == Effect::cut && plan.groups.size() > few_partitions && plan.options.failovers.empty() &&
         std::ranges::all_of(plan.options.clusters, is_quick);
}

// Whether exactly the partitions without a quorum are down from `from` to `to`, and nobody is about to act. Follows the world to `to`.
bool is_settled_between(world::World& world, Instant from, Instant to) {
  world.follow(to);
  if (world.next_procedure() != never) return false;
  const world::Record record = world::World(world).outages_by(to);
  const auto goes_on = [&](const auto& one) { return one.end > from; };
  return std::ranges::count_if(record.outages, goes_on) == std::ranges::count_if(record.quorum_losses, goes_on);
}

// Where leadership goes back to its first choice at intervals, what that costs belongs to the fault that moved it.
Duration settled_in(const world::World& world) {
  Duration longest{0};
  for (const world::Cluster& cluster : world.plan().options.clusters) longest = std::max(longest, cluster.rebalancing.every);
  return settled + longest;
}

// Then it does not matter how long ago a fault has moved leaders.
bool is_always_balanced(const world::Options& options) {
  return std::all_of(options.clusters.begin(), options.clusters.end(), [](const world::Cluster& cluster) {
    return cluster.profile.rebalance != raft::Rebalance::none && cluster.rebalancing.every > 0ns && cluster.rebalancing.every <= settled;
  });
}

// Follows the world until people have finished a restore or a failback. Returns the instant by which the groups have settled.
Instant follow_to_rest(world::World& world, Instant from) {
  for (Instant due = world.next_procedure(); due != never; due = world.next_procedure()) {
    from = std::max(from, due + 1ns);
    world.follow(from);
  }
  return from + settled_in(world);
}

// Replicas that are made again and moved back cost no time without a leader, but simulating them takes long.
std::shared_ptr<const world::Plan> without_copies(std::shared_ptr<const world::Plan> plan) {
  const auto only_copies = [](const world::Cluster& cluster) { return cluster.members.healing.copies && cluster.members.learners.empty(); };
  if (std::none_of(plan->options.clusters.begin(), plan->options.clusters.end(), only_copies)) return plan;
  world::Options options = plan->options;
  for (world::Cluster& cluster : options.clusters) {
    if (!only_copies(cluster)) continue;
    // Brokers without a replica would no longer belong to the cluster.
    if (cluster.partitions.size() * cluster.partitions.front().size() < options.brokers.size()) return plan;
    cluster.members.healing = {};
    cluster.members.spares.clear();
  }
  auto lighter = std::make_shared<world::Plan>(std::move(options));
  lighter->stopped = plan->stopped;
  return lighter;
}

// A group cannot sleep between the chunks of a snapshot. So a snapshot of many chunks is sent whole, and takes as long as they would with their round
// trips. Where followers pull, the chunks stay: they are the contact with the leader. The copy keeps the plan's table of starts.
std::shared_ptr<const world::Plan> without_chunks(std::shared_ptr<const world::Plan> plan) {
  const auto has_many = [](const world::Cluster& cluster) {
    constexpr std::int64_t many = 100;  // The last chunk may be short, so the time is off by at most 1 %.
    const std::int64_t chunk = cluster.profile.snapshots.chunk_bytes;
    return chunk > 0 && cluster.state_bytes / many >= chunk && cluster.profile.replication != raft::Replication::pull;
  };
  if (std::none_of(plan->options.clusters.begin(), plan->options.clusters.end(), has_many)) return plan;
  auto lighter = std::make_shared<world::Plan>(*plan);
  for (world::Cluster& cluster : lighter->options.clusters) {
    if (!has_many(cluster)) continue;
    const auto chunk = static_cast<double>(std::exchange(cluster.profile.snapshots.chunk_bytes, 0));
    std::int64_t& window = cluster.start.costs.window_bytes;
    window = std::llround(window > 0 ? 1 / (1 / chunk + 1 / static_cast<double>(window)) : chunk);
  }
  return lighter;
}

// With few partitions, it matters how many of them a fault meets awake. So the lives take turns with several instants.
std::vector<std::shared_ptr<const world::Plan>> steady_plans_of(const world::Plan& plan) {
  constexpr int instants = 32;
  std::vector<std::shared_ptr<const world::Plan>> all;
  all.reserve(instants);
  for (int i = 0; i < instants; ++i) all.push_back(std::make_shared<const world::Plan>(with_steady_groups(plan, (i + 0.5) / instants).value()));
  return all;
}

// A pause that is shorter starts no election in a healthy cluster.
Duration harmless_pause(const world::Plan& plan) {
  Duration shortest = Duration::max();
  for (const world::GroupPlan& group : plan.groups) {
    const world::Quiet quiet = world::quiet_at(world::pace_of(plan, group), plan.profile(group), group);
    shortest = std::min(shortest, quiet.lasts ? quiet.slack : 0ns);
  }
  return shortest;
}

Duration share_of(Duration span, double u) { return Duration{static_cast<std::int64_t>(u * static_cast<double>(span.count()))}; }

// After half of this time, the leaders no longer depend on where they began. Only faults that move them count. RabbitMQ needs the most, because
// the leaders of a node move together.
Duration time_to_mix(const world::Plan& plan, const std::vector<double>& rates) {
  constexpr double enough_moves = 5;    // Of a broker.
  constexpr double most_faults = 1000;  // Of a broker or node. It bounds the work if almost no fault moves a leader.
  double longest_s = 0;
  for (std::size_t c = 0; c < plan.options.clusters.size(); ++c) {
    const double moves_per_s = world::leader_moves_per_s(plan, c);
    longest_s = std::max(longest_s, moves_per_s > 0 ? enough_moves / moves_per_s : infinity);
  }
  if (const double faults_per_s = std::accumulate(rates.begin(), rates.end(), 0.0); faults_per_s > 0)
    longest_s = std::min(longest_s, most_faults * static_cast<double>(plan.options.brokers.size() + plan.options.topology.nodes.size()) / faults_per_s);
  return from_seconds(std::clamp(longest_s, 1.0, seconds(250 * year)));
}

// Stands for the instant at the share `u` of the horizon. Later instants are all alike, so they are folded into the second half of `mixed`.
Instant sampled_instant(Duration horizon, Duration mixed, double u) {
  const Duration at = share_of(horizon, u), half = mixed / 2;
  return Instant{} + (at < half ? at : half + at % half);
}

// The broker with which a rolling update of this broker's cluster begins.
failure::Element first_updated(const failure::Site& site, const failure::Rollout& rollout, const failure::Element& broker) {
  const std::uint32_t cluster = site.broker_cluster[broker.a];
  return cluster == failure::Site::nowhere ? broker : failure::Element{broker.scope, failure::update_steps(site, rollout, cluster).front().back(), 0};
}

// A narrow fault costs nothing where no replica is. Returns the other elements, or all if only a few have none.
std::vector<failure::Element> worth_striking(const world::Plan& plan, const failure::Mode& mode, const std::vector<failure::Element>& all) {
  if (!is_narrow(mode) || mode.rollout) return all;
  std::vector<failure::Element> with_replicas;
  std::copy_if(all.begin(), all.end(), std::back_inserter(with_replicas), [&](const failure::Element& element) {
    const std::vector<std::uint32_t>& there = plan.brokers_at(element.scope, element.a);
    return std::any_of(there.begin(), there.end(), [&](std::uint32_t broker) { return !plan.groups_of_broker[broker].empty(); });
  });
  constexpr std::size_t few = 8;
  return all.size() - with_replicas.size() > few ? with_replicas : all;
}

// Runs one whole update of the broker's cluster from `at` on. Leaders move differently in it than in single stops. `u` chooses its random numbers.
// `stopped` gets the instant at which each broker's step began.
world::Record inject_update(world::World& world, Instant at, std::size_t index, failure::Mode mode, std::uint32_t broker, double u, std::vector<Instant>& stopped) {
  const failure::Site& site = world.plan().site;
  stopped.assign(site.brokers.size(), never);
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
    stopped[change.element.a] = std::min(stopped[change.element.a], at);
    left -= change.stage == Stage::end ? 1 : 0;
  }
  return world.outages_by(follow_to_rest(world, at));
}

// All faults of a life strike copies of one world. With that world's random timeouts they would all have the same election, and a few dozen lives
// would rarely show a split vote. Many groups have enough different timeouts as they are, and to touch all of them for each fault is slow.
void draw_elections_anew(world::World& copy, double u) {
  constexpr std::size_t enough_groups = 16;
  if (copy.groups() > enough_groups) return;
  for (const world::GroupPlan& group : copy.plan().groups)
    if (copy.plan().profile(group).timeout_law != raft::TimeoutLaw::fixed)
      copy.group(group.partition).branch_off(static_cast<std::uint64_t>(std::ldexp(u, 52)));
}

}  // namespace

GapSampler::GapSampler(std::shared_ptr<const world::Plan> plan, std::uint64_t seed, Extent extent)
    : plan_(without_copies(std::move(plan))), seed_(seed) {
  std::optional<world::Plan> steady = with_steady_groups(*plan_);
  const auto alternating = steady ? std::exchange(plan_, std::make_shared<const world::Plan>(std::move(*steady))) : nullptr;
  for (const failure::Mode& mode : plan_->options.modes) elements_.push_back(failure::elements_of(plan_->site, mode));
  before_ = plan_->options.modes;
  for (failure::Mode& mode : before_)
    if (mode.effect == Effect::lossy && mode.duration.sample_mean_s() > seconds(followed_at_least)) mode.duration = Law::fixed(followed_at_least);
  // A cut moves leaders when it begins and when it ends.
  for (failure::Mode& mode : before_)
    if (may_be_shortened(mode, *plan_) && mode.duration.sample_mean_s() > seconds(cut_settled)) mode.duration = Law::fixed(cut_settled);
  rates_ = fault_rates(plan_->site, plan_->options.modes);
  harmless_ = harmless_pause(*plan_);
  longest_life_ = time_to_mix(*plan_, rates_);
  struck_ = elements_;
  if (extent == Extent::whole_cluster) return;
  for (std::size_t m = 0; m < modes(); ++m) struck_[m] = worth_striking(*plan_, plan_->options.modes[m], elements_[m]);
  if (!steady) windows_ = windows_of(*plan_, rates_);  // A window would plan its groups anew.
  plan_ = without_chunks(plan_);                       // Only now, because windows work out their own starts.
  // Windows need many more lives than slices, which cost about as much as a dozen lives of the whole cluster.
  constexpr std::size_t cheaper_from = 35;
  if (windows_ && cheaper_from * windows_->all.front().plan()->groups.size() < plan_->groups.size()) return;
  slices_ = Slices::of(*plan_);
  if (slices_) windows_ = nullptr;
  if (alternating && !slices_) steady_plans_ = steady_plans_of(*without_chunks(alternating));
}

std::vector<std::uint32_t> GapSampler::in_rounds(std::vector<std::uint32_t> times) const {
  for (std::size_t m = 0; m < times.size(); ++m) {
    const bool in_window = windows_ && is_narrow(plan_->options.modes[m]);
    const auto round = static_cast<std::uint32_t>((in_window ? windows_->all.front().elements(m) : struck_[m]).size());
    if (round > 0 && lives_apart(times[m]) == 1 && 2 * times[m] > round) times[m] = (times[m] + round / 2) / round * round;
  }
  return times;
}

std::vector<std::uint32_t> GapSampler::affordable(std::vector<std::uint32_t> times) const {
  for (std::size_t m = 0; m < times.size(); ++m)
    if (lives_apart(times[m]) == 1 && keeps_unseating(plan_->options.modes[m], *plan_)) times[m] = least_faults;
  return times;
}

// A world, what goes on in it, and what comes next.
struct GapSampler::Scene {
  failure::Timeline timeline;
  world::World world;
  std::vector<Change> going;
  Change next;
  Duration harmless{0};  // Shorter pauses are left out: they are frequent and move no leader.

  bool goes_on(const Change& change) const {
    return std::any_of(going.begin(), going.end(), [&](const Change& other) { return other.mode == change.mode && other.element == change.element; });
  }
  void apply() {
    const Change change = std::exchange(next, timeline.next(next.at));
    const auto is_same = [&](const Change& other) { return other.mode == change.mode && other.element == change.element; };
    if (going.empty() && change.effect == Effect::pause && next.stage == Stage::end && is_same(next) && next.at - change.at < harmless) {
      next = timeline.next(next.at);
      return;
    }
    world.apply(change);
    if (change.stage == Stage::begin) going.push_back(change);
    if (change.stage == Stage::end) {
      const auto begun = std::find_if(going.begin(), going.end(), is_same);
      SIM_CHECK(begun != going.end(), "a fault ends that never began");
      going.erase(begun);
    }
  }
  void run(Instant until) {
    while (next.at < until) apply();
  }
  // Is the element's next fault of that mode what comes next?
  bool begins(std::size_t mode, const failure::Element& element) const {
    return next.mode == mode && next.element == element && next.stage <= Stage::begin;
  }
  // Makes `copy` a world in which what goes on at `from` has ended, and nothing else has begun. Returns the instant at which it has settled.
  Instant rest_in(std::optional<world::World>& copy, Instant from) {
    if (going.empty()) {
      world.follow(from);  // Otherwise every copy would repeat the elections that are due.
      copy = world;
    } else {
      Scene ending(*this);
      from = ending.end_faults(from);
      copy = std::move(ending.world);
    }
    const Instant since = follow_to_rest(*copy, from);
    copy->follow(since);
    copy->forget_books();
    return since;
  }
  // Returns when the last one ended.
  Instant end_faults(Instant from) {
    for (const Instant until = from + longest_wait; !going.empty() && next.at < until;) {
      if (next.stage > Stage::begin && goes_on(next)) {
        from = next.at;
        apply();
      } else {
        next = timeline.next(next.at);
      }
    }
    return from;
  }
};

// A fault that is put into a life.
struct GapSampler::Trial {
  std::size_t mode = 0;
  failure::Element begins, grown;  // Where it begins, and what it has grown to.
  Duration lasts{0}, phase{0};     // Its phase is against what a quiet group repeats.
  double followed = 0;             // Decides how far a lossy link is followed, how old the snapshots are at a stop, and the election.
  double weight = 1;
  bool is_wide = false;  // See parts/window.hpp.

  world::Record inject(world::World& world, Instant at, const failure::Mode& fault, Instant until) const;
};

// `until`: the fault is followed no further.
world::Record GapSampler::Trial::inject(world::World& world, Instant at, const failure::Mode& fault, Instant until) const {
  Change change{.at = at,
                .element = grown,
                .effect = fault.effect,
                .stage = Stage::begin,
                .mode = static_cast<std::uint16_t>(mode),
                .extra_delay = fault.extra_delay,
                .loss = fault.loss};
  if (traits(fault.effect).planned) {
    change.stage = Stage::announce;
    world.apply(change);
    change.stage = Stage::begin;
    change.at += failure::notice;
  }
  world.apply(change);
  Instant end = change.at + lasts;
  // TCP gives a connection up within `settled`. After that, the end of a cut costs the same whenever it comes.
  const Instant checked = change.at + settled + cut_settled;
  if (may_be_shortened(fault, world.plan()) && end > checked + cut_settled && is_settled_between(world, change.at + cut_settled, checked))
    end = checked + lasts % cut_settled;
  if (fault.effect == Effect::cut_out && lasts > failure::widening) {
    change.at += failure::widening;
    change.stage = Stage::widen;
    world.apply(change);
  }
  if (until < end) return world.outages_by(until);
  const failure::StartTable* starts = world.plan().site.starts.get();
  if (const auto* entry = starts == nullptr ? nullptr : starts->find(change.element, fault.effect))
    change.start = entry->steps.after(followed * entry->steps.period_s, seconds(lasts));
  change.at = after(end, change.start.counts());
  change.stage = Stage::end;
  world.apply(change);
  return world.outages_by(follow_to_rest(world, change.at));
}

// One life: its random numbers, and its window if the cluster has windows.
class GapSampler::Life {
 public:
  Life(const GapSampler& sampler, std::uint64_t index);

  // Faults as `fault` says, which stands for mode `m`.
  std::vector<Trial> draw(std::size_t m, std::uint32_t times, const failure::Mode& fault) const;
  std::vector<Trial> draw(const std::vector<std::uint32_t>& times) const;  // Of all modes.
  // The trials for the world that is always simulated, and for the whole cluster beside a window.
  std::vector<Trial> for_window(std::vector<Trial> trials) const;
  std::vector<Trial> for_whole(std::vector<Trial> trials) const;
  const std::shared_ptr<const world::Plan>& plan() const;

  // Runs a world of `plan` and adds the cost of each trial to `sums`, which is by mode and cluster. Returns the sampled instant.
  Rest run(const std::shared_ptr<const world::Plan>& plan, std::vector<Trial> trials, std::vector<Excess>& sums);
  // Adds what the fault costs to `sums`, which is by cluster.
  void strike(const Rest& rest, const Trial& trial, const failure::Mode& fault, Excess* sums);
  std::uint64_t events() const { return events_; }

 private:
  // True in lives that are so far apart, from a random first one on. `purpose` chooses that one.
  bool is_one_of(std::uint64_t apart, std::uint64_t purpose) const {
    return index_ % apart == Streams(sampler_.seed_).of(purpose, Purpose::injection).word({}) % apart;
  }
  // The same as strike(), in `scratch_`.
  void strike_scratch(Instant since, const Trial& trial, const failure::Mode& fault, Excess* sums);

  const GapSampler& sampler_;
  std::uint64_t index_;
  Streams streams_;
  const Window* window_ = nullptr;
  double whole_weight_ = 0;              // 0: the whole cluster is not simulated beside the window.
  std::optional<world::World> scratch_;  // A copy of a world whose memory is used again.
  std::uint64_t events_ = 0;             // The protocol events that were simulated so far.
};

// The streams are numbered apart from the replications of a simulation with the same seed.
GapSampler::Life::Life(const GapSampler& sampler, std::uint64_t index)
    : sampler_(sampler), index_(index), streams_(sampler.seed_, (std::uint64_t{1} << 40) + index) {
  if (!sampler.windows_) return;
  window_ = &sampler.windows_->chosen_by(streams_.of(0, Purpose::injection).uniform({1, 0}));
  // The pilot only shares out the faults, and needs no run of the whole cluster.
  if (const std::uint64_t every = sampler.windows_->whole_every; index < first_pilot && is_one_of(every, 0))
    whole_weight_ = static_cast<double>(every);
}

const std::shared_ptr<const world::Plan>& GapSampler::Life::plan() const {
  if (sampler_.slices_) return sampler_.slices_->chosen_by(streams_.of(0, Purpose::injection).uniform({1, 0}));
  // The stride has no factor in common with the number of plans, so that a few lives are spread over them too.
  if (const auto& plans = sampler_.steady_plans_; !plans.empty()) return plans[13 * index_ % plans.size()];
  return window_ != nullptr ? window_->plan() : sampler_.plan_;
}

// In each of their numbers the faults are spread evenly, independently of the others (a Latin hypercube): each by itself is as any other, and their
// sum varies less.
std::vector<GapSampler::Trial> GapSampler::Life::draw(std::size_t m, std::uint32_t times, const failure::Mode& fault) const {
  const Stream stream = streams_.of(m + 1, Purpose::injection);
  const failure::Site& site = sampler_.plan_->site;
  const double on_average = faults_on_average(times);
  if (lives_apart(times) > 1) times = is_one_of(lives_apart(times), m + 1) ? 1 : 0;
  std::vector<std::array<double, 4>> numbers(sampler_.elements_[m].empty() ? 0 : times);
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
    const bool is_wide = !is_narrow(fault) || (fault.escalation && grows < fault.escalation->probability);
    const std::vector<failure::Element>& all = sampler_.elements_[m];
    const std::vector<failure::Element>& elements = is_wide ? all : window_ != nullptr ? window_->elements(m) : sampler_.struck_[m];
    if (elements.empty()) continue;
    failure::Element element = elements[static_cast<std::size_t>(which * static_cast<double>(elements.size()))];
    // A window applies its own share.
    double weight = (window_ != nullptr ? 1 : static_cast<double>(elements.size()) / static_cast<double>(all.size())) / on_average;
    if (fault.rollout) {
      element = first_updated(site, *fault.rollout, element);
      // The mode's rate counts each broker's stop.
      weight /= static_cast<double>(std::count(site.broker_cluster.begin(), site.broker_cluster.end(), site.broker_cluster[element.a]));
    }
    const failure::Element whole = fault.escalation ? failure::enclosing(site, element, fault.escalation->to) : element;
    // A lockout costs its own length and nothing else, so its mean length gives the mean cost without noise.
    const Duration length = fault.effect == Effect::cut_clients ? from_seconds(world::mean_repair_s(fault)) : fault.duration.sample(lasts);
    trials.push_back({m, element, failure::struck(fault, element, whole, grows), length, share_of(phases, phase), stream.uniform({2, i}), weight, is_wide});
  }
  return trials;
}

std::vector<GapSampler::Trial> GapSampler::Life::draw(const std::vector<std::uint32_t>& times) const {
  std::vector<Trial> trials;
  for (std::size_t m = 0; m < sampler_.modes(); ++m) {
    const std::vector<Trial> own = draw(m, times[m], sampler_.plan_->options.modes[m]);
    trials.insert(trials.end(), own.begin(), own.end());
  }
  return trials;
}

std::vector<GapSampler::Trial> GapSampler::Life::for_window(std::vector<Trial> trials) const {
  if (window_ == nullptr) return trials;
  std::vector<Trial> inside;
  for (Trial trial : trials) {
    const std::optional<failure::Rollout>& rollout = sampler_.plan_->options.modes[trial.mode].rollout;
    const std::optional<failure::Element> grown =
        rollout ? first_updated(window_->plan()->site, *rollout, {failure::Scope::broker, 0, 0}) : window_->find(trial.grown);
    if (!grown) continue;
    trial.begins = rollout ? *grown : window_->find(trial.begins).value_or(*grown);
    trial.grown = *grown;
    inside.push_back(trial);
  }
  return inside;
}

std::vector<GapSampler::Trial> GapSampler::Life::for_whole(std::vector<Trial> trials) const {
  std::erase_if(trials, [&](const Trial& trial) { return whole_weight_ == 0 || !trial.is_wide; });
  for (Trial& trial : trials) trial.weight *= whole_weight_;
  return trials;
}

void GapSampler::Life::strike(const Rest& rest, const Trial& trial, const failure::Mode& fault, Excess* sums) {
  scratch_ = rest.world;
  strike_scratch(rest.since, trial, fault, sums);
}

void GapSampler::Life::strike_scratch(Instant since, const Trial& trial, const failure::Mode& fault, Excess* sums) {
  draw_elections_anew(scratch_.value(), trial.followed);
  const Instant at = since + trial.phase;
  const Thinning thinning = thinning_of(fault, *sampler_.plan_, at, trial.lasts, trial.followed);
  std::vector<Instant> stopped;
  const std::uint64_t events_before = scratch_->events();
  const world::Record record = fault.rollout ? inject_update(*scratch_, at, trial.mode, fault, trial.begins.a, trial.followed, stopped)
                                             : trial.inject(*scratch_, at, fault, thinning.followed_until());
  events_ += scratch_->events() - events_before;
  const auto add = [&](const Excess& excess, Excess& sum) {
    sum.add(excess, trial.weight);
    sum.down.add(excess.down, trial.weight);
    for (FailoverTimes::Sample sample : excess.failover_times) {
      sample.weight *= static_cast<float>(trial.weight);
      sum.failover_times.push_back(sample);
    }
  };
  const Observed seen{record, since, thinning};
  if (const Slices* slices = sampler_.slices_.get(); slices != nullptr) {
    for (std::size_t c = 0; c < sampler_.clusters(); ++c) add(slices->of_fault(seen, trial.lasts, scratch_->plan(), c), sums[c]);
    return;
  }
  if (window_ != nullptr) {
    if (&scratch_->plan() == sampler_.plan_.get()) return add(window_->missed_of_wide_fault(seen), *sums);
    if (trial.is_wide) return add(window_->of_wide_fault(seen), *sums);
    return add(fault.rollout ? window_->of_update(seen, stopped) : window_->of_narrow_fault(seen, trial.mode), *sums);
  }
  for (std::uint32_t c = 0, first = 0; c < sampler_.clusters(); ++c) {
    const auto partitions = static_cast<std::uint32_t>(sampler_.plan_->options.clusters[c].partitions.size());
    add(excess_of(record, since, first, partitions, thinning), sums[c]);
    first += partitions;
  }
}

// Who leads where depends on how long ago the same was done to the element before, where that is always as long. So there each element is looked at where its
// next fault of that kind would come; the life goes on once and passes all these places.
GapSampler::Rest GapSampler::Life::run(const std::shared_ptr<const world::Plan>& plan, std::vector<Trial> trials, std::vector<Excess>& sums) {
  const world::Options& options = plan->options;
  failure::Timeline timeline(sampler_.before_, {}, plan->site, streams_);
  Scene life{timeline, world::World(plan, streams_, timeline.active()), {}, {}, sampler_.harmless_};
  for (const Change& change : timeline.active())
    if (change.stage == Stage::begin) life.going.push_back(change);
  life.next = life.timeline.next(Instant{});
  const Instant sampled = sampled_instant(options.horizon, sampler_.longest_life_, streams_.of(0, Purpose::injection).uniform({}));
  life.run(sampled);

  const auto take_out = [&](const auto& are_due) {
    std::vector<Trial> due;
    std::copy_if(trials.begin(), trials.end(), std::back_inserter(due), are_due);
    std::erase_if(trials, are_due);
    return due;
  };
  const auto sums_of = [&](const Trial& trial) { return &sums[trial.mode * sampler_.clusters()]; };
  const Instant since = life.rest_in(scratch_, sampled);
  Rest rest{scratch_.value(), since};
  const bool needs_no_wait = window_ == nullptr && plan->groups.size() > few_partitions && is_always_balanced(options);
  for (const Trial& trial : take_out([&](const Trial& one) { return needs_no_wait || !comes_regularly(options.modes[one.mode]); }))
    strike(rest, trial, options.modes[trial.mode], sums_of(trial));
  for (; !trials.empty(); life.apply()) {
    const bool last = life.next.at >= sampled + 2 * year;
    for (const Trial& trial : take_out([&](const Trial& one) { return last || life.begins(one.mode, one.begins); }))
      strike_scratch(life.rest_in(scratch_, life.next.at), trial, options.modes[trial.mode], sums_of(trial));
  }
  events_ += life.world.events();
  return rest;
}

std::vector<Excess> GapSampler::life(std::uint64_t index, const std::vector<std::uint32_t>& times, std::unique_ptr<const Rest>* kept) const {
  std::uint64_t events = 0;
  return life(index, times, kept, events);
}

std::vector<Excess> GapSampler::life(std::uint64_t index, const std::vector<std::uint32_t>& times, std::unique_ptr<const Rest>* kept, std::uint64_t& events) const {
  Life life(*this, index);
  std::vector<Trial> trials = life.draw(times);
  std::vector<Excess> result(modes() * clusters());
  Rest rest = life.run(life.plan(), life.for_window(trials), result);
  if (std::vector<Trial> wide = life.for_whole(std::move(trials)); !wide.empty())
    rest.whole = std::make_shared<const Rest>(life.run(plan_, std::move(wide), result));
  if (kept != nullptr) *kept = std::make_unique<const Rest>(std::move(rest));
  events += life.events();
  return result;
}

std::vector<Excess> GapSampler::again(const Rest& rest, std::uint64_t index, std::size_t m, std::uint32_t times, const failure::Mode& fault) const {
  Life life(*this, index);
  const std::vector<Trial> trials = life.draw(m, times, fault);
  std::vector<Excess> result(clusters());
  for (const Trial& trial : life.for_window(trials)) life.strike(rest, trial, fault, result.data());
  if (!rest.whole) return result;
  for (const Trial& trial : life.for_whole(trials)) life.strike(*rest.whole, trial, fault, result.data());
  return result;
}

}  // namespace nines::analysis
