#include "analysis/why/recovery.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <tuple>
#include <utility>
#include <valarray>

#include "analysis/why/data_loss.hpp"
#include "analysis/why/round_trip.hpp"
#include "models/topology/delay.hpp"
#include "models/world/in_sync/stalls.hpp"
#include "models/world/starts.hpp"
#include "models/world/quiet.hpp"

namespace nines::analysis {
namespace {

constexpr double cases_error = 0.02;  // Of a mean over world::Cases.
constexpr double messages_s = 1;      // At most, for the round trips and flushes of an election or a commit.

bool waits_for_others(const failure::Mode& mode) { return !mode.repair.crew.empty() || mode.repair.parts; }

// The longest one-way delay between two replicas of a partition.
double longest_delay_s(const world::Options& options, std::size_t cluster) {
  const auto node = [&](const world::Replica& replica) { return options.brokers[replica.broker.index()].node; };
  double longest = 0;
  for (const world::Replica& from : options.clusters[cluster].partitions.front())
    for (const world::Replica& to : options.clusters[cluster].partitions.front())
      longest = std::max(longest, topology::mean_delay_s(options.topology.link(node(from), node(to))));
  return longest;
}

// The mean time, beyond the shortest timeout, until the timer fires that decides an election. All times are in seconds.
double random_part_of_timeout(const world::Cluster& cluster, double shortest, double longest) {
  const raft::Profile& profile = cluster.profile;
  // A timer that no contact resets is somewhere in its cycle. Its mean remaining time is E[X^2] / (2 E[X]), and it is taken to be uniform.
  const double range = profile.redraw == raft::Redraw::each_end
                           ? 2 * (shortest * shortest + shortest * longest + longest * longest) / (3 * (shortest + longest))
                           : longest - shortest;
  // If a broker leads several groups, the last of them counts, which is near the middle.
  const std::size_t voters = cluster.partitions.front().size();
  if (cluster.partitions.size() > 1 || voters <= 2 || profile.priority_election) return range / 2;
  // The first follower starts the election. If the others refuse their votes until their own timers fire, a quorum of timers is needed.
  const bool waits_for_quorum = profile.trust == raft::Trust::own_wait && profile.vote_lease != raft::VoteLease::off;
  const std::size_t timers = waits_for_quorum ? voters / 2 + 1 : 1;
  return range * static_cast<double>(timers) / static_cast<double>(voters);
}

// The last heartbeat travels one way. The pre-vote, the vote and the first commit each take a round trip. With random timeouts, two candidates split
// the vote if they start within one delay of each other, and then wait again (Ongaro, "Consensus: bridging theory and practice", chapter 9).
TimeRange exchanges_of_election(const raft::Profile& profile, double round_trip_s) {
  const double polls_s = profile.pre_vote == raft::PreVote::off ? 0 : round_trip_s, messages = 2.5 * round_trip_s + polls_s;
  const double range_s = profile.timeout_law == raft::TimeoutLaw::fixed ? 0 : seconds(profile.election_timeout_max - profile.election_timeout);
  if (range_s <= 0 || profile.priority_election) return {messages, 0, 2 * messages};
  const double apart = std::max(0.5, 1 - round_trip_s / 2 / range_s);
  const double repeats_s = (1 / (apart * apart) - 1) * (seconds(profile.election_timeout) + range_s / 3 + polls_s);
  return {messages + repeats_s, 0, 2 * (messages + repeats_s)};
}

world::in_sync::Stall stall_of(const TimeRange& time) { return {time.value, time.low, time.high}; }
TimeRange range_of(const world::in_sync::Stall& stall) { return {stall.mean_s, stall.least_s, stall.most_s}; }

RecoveryTime summary_of_cases(world::Cases cases, const TimeRange& added) {
  const double mean = world::mean_of(cases), off = std::min(cases_error * mean, cases.max() - cases.min());
  double* found = std::begin(cases);
  const auto next_quantile = [&](double p) {
    double* nth = std::begin(cases) + static_cast<std::ptrdiff_t>(p * static_cast<double>(cases.size()));
    std::nth_element(std::exchange(found, nth), nth, std::end(cases));
    return *nth;
  };
  const double low = next_quantile(0.94), p95 = next_quantile(0.95), high = next_quantile(0.96);
  return {TimeRange{mean, mean - off, mean + off} + added, TimeRange{p95, low, high} + added};
}

// What a backup or a standby lacks.
void add_age_of_copy(const world::BackupRestore& restore, const failure::Mode& mode, const world::Consequence& hit, Recovery& recovery) {
  const bool is_bridged = restore.standby && std::ranges::count(restore.standby->bridges, mode.name) > 0;
  if (!is_bridged && recovery.loss != Recovery::Loss::since_copy) return;
  const double age_s = world::lost_work(restore, hit.from, mode).mean_s;
  recovery.lost = {std::max(recovery.lost.value, age_s), recovery.loss == Recovery::Loss::since_copy ? age_s : 0, std::max(recovery.lost.high, age_s)};
  if (recovery.loss == Recovery::Loss::nothing) recovery.loss = Recovery::Loss::last_writes;
}

// Restores after several causes, each with its rate.
class RestoreMix {
 public:
  // The true mean may be `doubt` times as large or as small.
  void add(const RecoveryTime& time, double per_s, double doubt) {
    if (per_s <= 0) return;
    per_s_ += per_s;
    sum_ = sum_ + TimeRange{per_s * time.mean.value, per_s * time.mean.low / doubt, per_s * time.mean.high * doubt};
    tails_.push_back({per_s, {time.p95.value, time.p95.low / doubt, time.p95.high * doubt}});
  }

  // A percentile of a mixture lies between those of its parts. Very rare parts hardly move it.
  std::optional<RecoveryTime> total() const {
    if (tails_.empty()) return std::nullopt;
    TimeRange p95 = std::max_element(tails_.begin(), tails_.end(), [](const auto& a, const auto& b) { return a.first < b.first; })->second;
    for (const auto& [per_s, tail] : tails_)
      if (per_s > 0.005 * per_s_) p95 = {p95.value, std::min(p95.low, tail.low), std::max(p95.high, tail.high)};
    return RecoveryTime{{sum_.value / per_s_, sum_.low / per_s_, sum_.high / per_s_}, p95};
  }

 private:
  double per_s_ = 0;
  TimeRange sum_;
  std::vector<std::pair<double, TimeRange>> tails_;
};

}  // namespace

Recoveries::Recoveries(const world::Options& options, std::size_t cluster)
    : options_(options),
      cluster_(cluster),
      profile_(options.clusters[cluster].profile),
      restore_(world::restore_of(options, cluster)),
      consequences_(options, cluster),
      starts_(world::start_table_of(options, world::site_of(options))),
      round_trip_s_(quorum_round_trip_s(options, cluster)) {
  if (restore_ == nullptr) return;
  for (const failure::Mode& mode : options.modes) {
    if (!traits(mode.effect).stops) continue;
    const double mean_s = world::mean_repair_s(mode);
    for (const world::Consequence& hit : consequences_.of(mode)) {
      stops_per_s_ += hit.per_s;
      stopped_share_ += hit.per_s * mean_s;
      stopped_for_s_ += hit.per_s * mean_s * mean_s;
    }
  }
}

// What a follower may lack of the acknowledged writes.
TimeRange Recoveries::last_writes() const {
  const double unflushed_s = seconds(profile_.flush.delay);
  return {unflushed_s + longest_delay_s(options_, cluster_), 0, unflushed_s + seconds(profile_.heartbeat) + messages_s};
}

// All replicas lose their page caches, or with acks=1 the next leader lacks one round trip.
TimeRange Recoveries::lost_in_sync(const failure::Mode& mode, const world::Consequence& hit) const {
  const world::InSyncRules& rules = options_.clusters[cluster_].in_sync.value().rules;
  if (hit.partitions.all_inside > 0) {
    const double unflushed_s = std::max(seconds(rules.writeback), traits(mode.effect).damages_disks() ? messages_s : 0);
    // A hot standby has the older ones, and people can write them back.
    const bool is_mirrored = restore_ != nullptr && restore_->standby && restore_->standby->behind;
    const double most_s = is_mirrored ? world::lost_work(*restore_, world::RestoreFrom::standby).most_s : infinity;
    return {std::min(unflushed_s, most_s), 0, std::min(unflushed_s + messages_s, most_s)};
  }
  // A leader that is cut from its followers, but not from its clients, acknowledges records until they ask for a new one.
  if (failure::is_link(mode.scope)) {
    const double astray_s = clients::KeepAlive{0ns, rules.metadata_age}.stayed_s(from_seconds(world::mean_repair_s(mode)));
    return {world::in_sync::fencing_time(rules).mean_s + astray_s, 0, seconds(rules.session + rules.session_check() + rules.metadata_age)};
  }
  const double noticed_s = traits(mode.effect).planned ? seconds(world::InSyncRules::late_notice) : 0;
  return {2 * longest_delay_s(options_, cluster_) + noticed_s, 0, messages_s};
}

// From the loss of a leader until its successor serves. With priorities, each missing one costs another timeout.
TimeRange Recoveries::election(int priorities_lost) const {
  const double shortest = seconds(profile_.election_timeout), gossip = seconds(profile_.leader_gone_after);
  const double longest = profile_.timeout_law == raft::TimeoutLaw::fixed ? shortest : seconds(profile_.election_timeout_max);
  const double rounds = profile_.priority_election ? 1 + priorities_lost : 1;
  const world::Cluster& cluster = options_.clusters[cluster_];
  TimeRange time{rounds * (shortest + random_part_of_timeout(cluster, shortest, longest)),
                 std::max(0.0, shortest - seconds(profile_.heartbeat + profile_.tick)), (rounds + 1) * longest + messages_s};
  if (gossip > 0) time.low = std::min(time.low, gossip);
  if (profile_.quiesce_after > 0ns && gossip > 0) {  // The timers of a silent group stand still, and gossip starts its election.
    const double silent = std::max(0.0, 1 - seconds(profile_.quiesce_after) * cluster.load.appends_per_second);
    time.value += silent * (gossip + seconds(profile_.tick) / 2 - time.value);
    time.high += gossip;
  }
  // The timeout begins at the first poll of a failure detector. Of two followers, the first polls after a third of the interval on average.
  const double poll = seconds(profile_.detector.interval), silence = poll > 0 ? seconds(profile_.detector.silence) : 0;
  time = time + TimeRange{silence + poll / 3, 0, silence + poll};
  const double start = seconds(profile_.services_start);
  return time + TimeRange{start, start, start} + exchanges_of_election(profile_, round_trip_s_);
}

world::Cases Recoveries::until_started(const failure::Mode& mode, const world::Consequence& hit) const {
  const failure::StartTable::Entry* entry = starts_ ? starts_->find(hit.element, mode.effect) : nullptr;
  if (entry == nullptr) return world::repair_cases(mode);
  if (entry->steps.sealed_s <= 0) return world::repair_cases(mode) + world::start_cases(entry->steps);
  failure::Mode unsealed = mode;
  unsealed.repair.people = !traits(mode.effect).planned;
  return world::repair_cases(unsealed) + world::start_cases(entry->steps);
}

// From the start of the brokers until writes are accepted.
TimeRange Recoveries::restart(const failure::Mode& mode, const world::Consequence& hit) const {
  if (options_.clusters[cluster_].in_sync) return range_of(world::in_sync::restart_after(options_, cluster_, mode, hit, stall_of(election(0))));
  TimeRange time{election(0).value, 0, election(hit.partitions.priorities_lost).high};
  if (mode.effect == failure::Effect::pause) time.value = 0;
  if (failure::is_cut(mode.effect)) time.high += seconds(profile_.reconnect_after);
  if (!hit.empties || hit.empties_all() || !profile_.match_may_fall) return time;
  const double reseed_s = world::reseed_s(options_, cluster_);
  return time + TimeRange{reseed_s, 0, world::slowest_reseed * reseed_s};
}

RecoveryTime Recoveries::by_election(const failure::Mode& mode, const world::Consequence& hit) const {
  TimeRange time = election(hit.partitions.priorities_lost);
  if (const raft::ShortWait& wait = profile_.short_wait; wait.after_close && traits(mode.effect).stops && !failure::stops_machines(mode.scope, mode.effect)) {
    const double start = seconds(profile_.services_start);
    time = {start + seconds(wait.min + (wait.max - wait.min) / 3) + exchanges_of_election(profile_, round_trip_s_).value, start + seconds(wait.min), time.high};
  }
  if (traits(mode.effect).planned && profile_.transfer_on_stop) time = {seconds(profile_.services_start) + 2 * round_trip_s_, 0, time.high};
  if (const std::optional<world::InSync>& in_sync = options_.clusters[cluster_].in_sync)
    time = range_of(world::in_sync::stall_after(in_sync->rules, mode, hit.partitions, stall_of(election(0))));
  // The leader can stay if it still reaches a quorum, or if the fault ends before anybody times out.
  if (failure::is_link(mode.scope)) time.low = 0;
  if (world::can_be_unseated(profile_) && failure::is_pair(hit.element.scope)) time.high += world::mean_repair_s(mode);
  const TimeRange tail{time.value, 0, 2 * time.high};
  if (!traits(mode.effect).stops) {
    const auto cut_short = [&](double s) { return mode.duration.truncated(0ns, std::min(mode.duration.maximum, from_seconds(s))).sample_mean_s(); };
    time = {cut_short(time.value), time.low > 0 ? cut_short(time.low) : 0, time.high};
  }
  return {time, tail};
}

// Loading needs all machines and starts again when one stops. With stops at rate r that last d, work of length w takes (1/r + d)(exp(r w) - 1).
// Planned stops come regularly, which can interrupt more often or less often than that.
TimeRange Recoveries::interruptions(double loading_s) const {
  if (stops_per_s_ <= 0) return {};
  const double stops = std::min(stops_per_s_ * loading_s, 20.0);
  const double added = std::max(0.0, (1 + stopped_share_) * std::expm1(stops) / stops_per_s_ - loading_s);
  return {added, stops < 0.1 ? 0 : added / (2 + stops), added * (1.5 + stops) + 2 * stopped_for_s_};
}

// People decide while the machines are repaired.
RecoveryTime Recoveries::by_restore(const world::Cases& machines, world::RestoreFrom from) const {
  const double history_s = from == world::RestoreFrom::standby ? 0 : seconds(restore_->history);  // No broker's fault interrupts it.
  const double loading_s = world::mean_loading_s(*restore_, from) - history_s;
  const TimeRange again = interruptions(loading_s);
  RecoveryTime time = summary_of_cases(world::longer_of(world::decision_cases(*restore_), machines) + world::loading_cases(*restore_, from),
                                       again + TimeRange{election(0).value, 0, election(0).high});
  if (stops_per_s_ * loading_s + stopped_share_ > 0.01) time.p95.high += 20 * again.high;  // Markov's inequality.
  time.p95.low -= again.low;
  return time;
}

// People stand down if the fault ends before they have removed the region.
void Recoveries::add_failover(const failure::Mode& mode, const world::Consequence& hit, Recovery& recovery) const {
  const world::RegionFailover* failover = world::failover_of(options_, cluster_);
  if (failover == nullptr) return;
  const world::Cases repair = until_started(mode, hit), forced = world::failover_cases(*failover);
  const std::valarray<bool> is_forced = repair > forced;
  const world::Cases failbacks = world::failback_cases(*failover, repair)[is_forced];
  const double share = static_cast<double>(failbacks.size()) / static_cast<double>(repair.size());
  const TimeRange elected = election(hit.partitions.priorities_lost), restarted = restart(mode, hit);
  // Each case gets its own last step. The longest cases are often those without a failover, and these may wait for a whole snapshot.
  const auto summary_with = [&](double restart_s, double election_s) {
    world::Cases ends = repair + restart_s;
    ends[is_forced] = world::Cases(forced[is_forced]) + election_s;
    return summary_of_cases(std::move(ends), {});
  };
  const RecoveryTime usual = summary_with(restarted.value, elected.value), low = summary_with(0, 0), high = summary_with(restarted.high, elected.high);
  recovery.time = {{usual.mean.value, low.mean.low, high.mean.high}, {usual.p95.value, low.p95.low, high.p95.high}};
  if (share < 0.05) return;  // Too few cases for a mean.
  const double steps_s = world::mean_of(failbacks), reseed_s = world::reseed_s(options_, cluster_), off = failover->shift.always() ? 0.05 : 0.3;
  recovery.failback = {steps_s + reseed_s, steps_s * (1 - off), steps_s * (1 + 2 * off) + world::slowest_reseed * reseed_s + elected.high};
}

bool Recoveries::is_disaster(const failure::Mode& mode) const {
  if (!traits(mode.effect).stops && !traits(mode.effect).cuts) return false;
  const std::vector<world::Consequence> hits = consequences_.of(mode);
  return std::any_of(hits.begin(), hits.end(),
                     [&](const world::Consequence& hit) { return !hit.is_grown && (hit.given_up() || hit.lost != Recovery::Loss::nothing); });
}

std::optional<Recovery> Recoveries::after(const failure::Mode& mode) const {
  if (!traits(mode.effect).takes_brokers() || traits(mode.effect).of_disks || mode.rollout) return std::nullopt;
  std::vector<world::Consequence> hits = consequences_.of(mode);
  std::erase_if(hits, [](const world::Consequence& hit) { return hit.is_grown; });
  if (hits.empty()) return Recovery{.time = RecoveryTime{}};
  const auto harm = [&](const world::Consequence& hit) { return std::make_tuple(hit.by, hit.lost, hit.partitions.priorities_lost); };
  return after(mode, *std::max_element(hits.begin(), hits.end(), [&](const auto& a, const auto& b) { return harm(a) < harm(b); }));
}

std::optional<Recovery> Recoveries::after(const failure::Mode& mode, const world::Consequence& hit) const {
  if (hit.by == Recovery::By::nothing) return Recovery{.time = RecoveryTime{}};
  Recovery recovery{.by = hit.by, .loss = hit.lost};
  if (recovery.by == Recovery::By::last_replica) {
    Recovery forced = forcing().value();
    if (options_.clusters[cluster_].in_sync)  // The brokers must register again, and empty replicas may have to copy the log.
      forced.time = summary_of_cases(world::forcing_cases(*world::last_replica_of(options_, cluster_)), restart(mode, hit));
    return recovery.loss == Recovery::Loss::nothing ? Recovery{.by = recovery.by, .time = forced.time} : forced;
  }
  if (recovery.loss == Recovery::Loss::last_writes) recovery.lost = options_.clusters[cluster_].in_sync ? lost_in_sync(mode, hit) : last_writes();
  if (recovery.by == Recovery::By::election) {
    recovery.time = by_election(mode, hit);
    return recovery;
  }
  if (restore_ != nullptr) add_age_of_copy(*restore_, mode, hit, recovery);
  if (recovery.by == Recovery::By::restore) {
    recovery.time = by_restore(until_started(mode, hit), hit.from);
  } else if (recovery.by == Recovery::By::failover) {
    add_failover(mode, hit, recovery);
  } else {
    recovery.time = summary_of_cases(until_started(mode, hit), restart(mode, hit));
  }
  if (waits_for_others(mode)) {
    recovery.time.reset();
    recovery.failback.reset();
  }
  return recovery;
}

// The survivor may have the lowest priority.
std::optional<Recovery> Recoveries::forcing() const {
  const world::LastReplica* steps = world::last_replica_of(options_, cluster_);
  if (steps == nullptr) return std::nullopt;
  const int others = static_cast<int>(options_.clusters[cluster_].partitions.front().size()) - 1;
  return Recovery{.by = Recovery::By::last_replica,
                  .time = summary_of_cases(world::forcing_cases(*steps), {election(0).value, 0, election(others).high}),
                  .loss = Recovery::Loss::last_writes,
                  .lost = last_writes()};
}

// Each single fault loses what its consequence says. The rest of the rate is due to faults that coincide and leave no replica.
TimeRange Recoveries::lost_work(const RateRange& losses) const {
  const double all_s = seconds(year);
  const auto copy_s = [&](world::RestoreFrom from, const failure::Mode& mode) {
    return std::min(all_s, world::lost_work(*restore_, from, mode).mean_s);
  };
  const TimeRange last = last_writes();
  TimeRange sum;
  RateRange single;
  const auto add = [&](double per_s, const RateRange& share, const TimeRange& amount) {
    sum = sum + TimeRange{per_s * share.value * amount.value, per_s * share.low * amount.low, per_s * share.high * amount.high};
    single = {single.value + per_s * share.value, single.low + per_s * share.low, single.high + per_s * share.high};
  };
  for (const failure::Mode& mode : options_.modes) {
    if (!traits(mode.effect).damages_disks() && profile_.flush.delay == 0ns && world::failover_of(options_, cluster_) == nullptr) continue;
    // By the time in which the fault can happen. Otherwise a faster recovery would lose more, because there is sooner something to lose again.
    const double in_service = 1 + world::mean_repair_s(mode) / mode.up_time.sample_mean_s();
    for (const world::Consequence& hit : consequences_.of(mode)) {
      const double amount_s = in_service * (hit.lost == Recovery::Loss::since_copy ? copy_s(hit.from, mode) : all_s);
      if (hit.lost == Recovery::Loss::last_writes)
        sum = sum + TimeRange{in_service * hit.per_s * last.value, 0, in_service * hit.per_s * last.high};
      else if (hit.lost == Recovery::Loss::perhaps_all)
        add(hit.per_s, {share_that_elects_itself, 0, 1}, {amount_s, amount_s, amount_s});
      else if (hit.lost == Recovery::Loss::since_copy || hit.lost == Recovery::Loss::all)
        add(hit.per_s, {1, 1, 1}, {amount_s, amount_s, amount_s});
    }
  }
  const double each_s = restore_ != nullptr ? copy_s(world::restore_from(options_, *restore_, failure::Scope::node), {}) : all_s;
  const double low_factor = single.low > 0 ? std::min(1.0, losses.low / single.low) : 1;  // Faults that follow each other closely are one loss.
  return TimeRange{sum.value, sum.low * low_factor, sum.high} +
         TimeRange{each_s * std::max(0.0, losses.value - single.value), each_s * std::max(0.0, losses.low - single.high),
                   each_s * std::max({0.0, losses.value - single.value, losses.high - single.high})};
}

std::optional<RecoveryTime> Recoveries::restore() const {
  if (restore_ == nullptr) return std::nullopt;
  const auto loss = data_loss_of(options_, cluster_);
  if (!loss) return std::nullopt;
  const auto empty_s = [&](const failure::Mode& mode) { return world::mean_repair_s(mode) + loss->reseed_s; };
  const world::RestoreFrom usual = world::restore_from(options_, *restore_, failure::Scope::node);
  RestoreMix mix;
  std::vector<std::pair<const failure::Mode*, double>> partial;                  // The rates of faults that need others to empty a majority.
  const bool needs_all = world::last_replica_of(options_, cluster_) != nullptr;  // Only the loss of all replicas causes a restore.
  double coinciding_per_s = std::max(needs_all ? 0 : loss->majority_per_s, loss->lost.per_s), partial_per_s = 0, partial_share = 0;
  for (const failure::Mode& mode : options_.modes) {
    if (!world::empties_disks(mode.effect, options_.clusters[cluster_])) continue;
    if (waits_for_others(mode)) return std::nullopt;
    std::map<world::RestoreFrom, double> alone;
    double per_s = 0;
    for (const world::Consequence& hit : consequences_.of(mode)) {
      if (needs_all && hit.empties_majority() && !hit.empties_all()) continue;
      hit.empties_majority() ? coinciding_per_s -= hit.per_s : per_s += hit.per_s;
      if (hit.by == Recovery::By::restore) alone[hit.from] += hit.per_s;
    }
    for (const auto& [from, rate] : alone) mix.add(by_restore(world::repair_cases(mode), from), rate, 1);
    if (per_s > 0) partial.emplace_back(&mode, per_s);
    partial_per_s += per_s;
    partial_share += per_s * empty_s(mode);
  }
  // The last of coinciding faults is of a mode in proportion to its rate, the earlier ones in proportion to its share of time.
  const auto replicas = static_cast<int>(options_.clusters[cluster_].partitions.front().size()), earlier = needs_all ? replicas - 1 : replicas / 2;
  const bool is_simple = partial.size() == 1 && !failure::is_coupled(*partial.front().first) && world::failover_of(options_, cluster_) == nullptr;
  for (const auto& [first, first_per_s] : partial) {
    const world::Cases remaining = world::remaining_cases(*first, earlier);
    for (const auto& [last, last_per_s] : partial)
      mix.add(by_restore(world::longer_of(world::repair_cases(*last), remaining), usual),
              coinciding_per_s * last_per_s / partial_per_s * first_per_s * empty_s(*first) / partial_share,
              is_simple      ? 1.1
              : earlier == 1 ? 1.5
                             : 3);
  }
  // If no fault of the model leads to a restore, only the steps remain.
  if (auto total = mix.total()) return total;
  return by_restore(world::decision_cases(*restore_), usual);
}

}  // namespace nines::analysis
