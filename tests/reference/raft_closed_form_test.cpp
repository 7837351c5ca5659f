// Raft's election as a formula (Ongaro's thesis, chapter 9), in units of the election timeout's range: timeouts U[1, 2], n servers of which s are
// available, one-way latency l, heartbeats every 1/2.
#include <algorithm>
#include <cmath>
#include <cstdio>
#include <sstream>
#include <utility>

#include <gtest/gtest.h>

#include "tests/reference/trial.hpp"
#include "tests/reference/trust.hpp"
#include "tests/support/worlds.hpp"

namespace nines::reference {
namespace raft_closed_form_test {

constexpr Duration unit = 1s, tick = unit / 10;
constexpr std::uint64_t seed = 9;
const Known formulas{"Raft's election as a formula: first timeout, split votes, duration", "Ongaro's thesis, chapter 9"};

std::shared_ptr<const world::Plan> plan_of(std::size_t servers, double latency, raft::TimeoutLaw law = raft::TimeoutLaw::uniform) {
  raft::Profile ideal;
  ideal.name = "ideal";
  ideal.heartbeat = unit / 2;
  ideal.election_timeout = unit;
  ideal.election_timeout_max = 2 * unit;
  ideal.timeout_law = law;
  if (law == raft::TimeoutLaw::ticks) ideal.tick = tick;
  ideal.candidate_yields = false;
  world::Options options = testing_worlds::cluster(servers, 1, 1, servers, ideal);
  options.topology.same_zone = testing_worlds::constant_delay(from_seconds(latency * seconds(unit)));
  return std::make_shared<const world::Plan>(std::move(options));
}

struct Elections {
  std::vector<double> first_timeout;  // After the last message, in units.
  std::vector<double> time;           // Until there is a leader, in units.
  double split = 0;                   // Share of first rounds that nobody won.
};

double units(Duration d) { return seconds(d) / seconds(unit); }

void count(Elections& all, std::uint64_t& splits, const world::RoleChange& fires, const world::RoleChange& leader, Instant origin, Instant waits_since) {
  all.first_timeout.push_back(units(fires.at - waits_since));
  all.time.push_back(units(leader.at - origin));
  splits += leader.term > fires.term ? 1 : 0;  // A first round that is won is won in the first candidate's term.
}

// `failed` servers are gone, the leader last, at a uniform instant of its heartbeat interval. The last heartbeat is still on its way then: the
// formula, where nothing is on its way, counts from a latency later.
Elections after_crash(std::size_t servers, std::size_t failed, double latency, std::uint64_t wanted) {
  const auto plan = plan_of(servers, latency);
  const Duration l = from_seconds(latency * seconds(unit));
  Elections all;
  std::uint64_t splits = 0;
  for (std::uint64_t k = 0; k < wanted; ++k) {
    Trial trial(plan, seed, k);
    const Instant start = testing_worlds::at(4 * unit) + Duration{static_cast<std::int64_t>(chance(seed, k, 0) * static_cast<double>(unit.count()) / 2)};
    trial.run_until(start);
    const raft::Member leader = trial.leader();
    const Instant last_message = trial.core(leader).deadline() - unit / 2 + l;
    for (std::size_t f = 0; f < failed; ++f) trial.begin(start, failure::Effect::stop, static_cast<raft::Member>((leader + f) % servers));
    const auto fires = trial.first(start, start + 100 * unit, unit, [](const auto& change) { return change.role == raft::Role::candidate; });
    const auto next = trial.next_leader(start, start + 100 * unit, unit);
    if (fires && next) count(all, splits, *fires, *next, start + l, last_message);
  }
  all.split = static_cast<double>(splits) / static_cast<double>(wanted);
  return all;
}

// All servers start at once: the rows without a failed server. The formula's heartbeat, a quarter of a unit ago on average, is missing.
Elections after_start(std::size_t servers, double latency, std::uint64_t wanted, raft::TimeoutLaw law = raft::TimeoutLaw::uniform) {
  const auto plan = plan_of(servers, latency, law);
  Elections all;
  std::uint64_t splits = 0;
  for (std::uint64_t k = 0; k < wanted; ++k) {
    Trial trial(plan, seed, k);
    const Instant start = testing_worlds::at(4 * unit);
    for (raft::Member m = 0; m < servers; ++m) trial.begin(start - unit, failure::Effect::stop, m);
    for (raft::Member m = 0; m < servers; ++m) trial.end(start, failure::Effect::stop, m);
    const auto fires = trial.first(start, start + 100 * unit, unit, [](const auto& change) { return change.role == raft::Role::candidate; });
    const auto next = trial.next_leader(start, start + 100 * unit, unit);
    if (fires && next) count(all, splits, *fires, *next, start + unit / 4, start);
  }
  all.split = static_cast<double>(splits) / static_cast<double>(wanted);
  return all;
}

// Pr(the first c of s timeouts fall within l), c = s - floor(n / 2) + 1: then nobody is left to give anybody a majority.
double split_probability(int n, int s, double l) {
  double p = 0;
  for (int k = s - n / 2; k <= s; ++k) {
    double choose = 1;
    for (int i = 0; i < k; ++i) choose = choose * (s - i) / (i + 1);
    p += choose * std::pow(l, k) * std::pow(1 - l, s - k);
  }
  return p;
}

// The mean time of an election whose split rounds each cost a mean first timeout and a latency; a crash comes a quarter of a unit after the last
// heartbeat on average.
double election_time(int n, int s, double l) { return (1 + 1.0 / (s + 1) + l) / (1 - split_probability(n, s, l)) + l - 0.25; }

// The same election round by round, without messages: what the formula leaves out is that a round's timers do not start together. A candidate's
// starts with its candidacy, a voter's with its vote, a latency after the first candidacy; the formula lets all start with the votes.
double round_by_round(int n, int s, double l, std::uint64_t wanted) {
  double sum = 0;
  for (std::uint64_t k = 0; k < wanted; ++k) {
    const Stream draws = Streams(seed, k).of(static_cast<std::uint64_t>(16 * n + s), Purpose::test);
    std::vector<double> starts(static_cast<std::size_t>(s), 0.0);
    for (std::uint64_t round = 0;; ++round) {
      std::vector<double> fires;
      for (std::size_t i = 0; i < starts.size(); ++i) fires.push_back(starts[i] + 1 + draws.uniform({round, i}));
      const double first = *std::min_element(fires.begin(), fires.end());
      int votes = 1;
      for (std::size_t i = 0; i < starts.size(); ++i) {
        const bool votes_for_first = fires[i] >= first + l;
        votes += votes_for_first ? 1 : 0;
        starts[i] = votes_for_first ? first + l : fires[i];
      }
      if (votes < n / 2 + 1) continue;
      sum += first + 2 * l - 0.25;
      break;
    }
  }
  return sum / static_cast<double>(wanted);
}

constexpr std::pair<std::size_t, std::size_t> servers_and_failed[] = {{3, 0}, {3, 1}, {5, 0}, {5, 1}, {5, 2}};

Elections elections_of(std::size_t servers, std::size_t failed, double latency, std::uint64_t wanted) {
  return failed == 0 ? after_start(servers, latency, wanted) : after_crash(servers, failed, latency, wanted);
}

std::string name_of(std::size_t servers, std::size_t failed) {
  return std::to_string(servers - failed) + " of " + std::to_string(servers) + " servers";
}

std::string name_of(std::size_t servers, std::size_t failed, double latency) {
  std::ostringstream name;
  name << name_of(servers, failed) << " with a latency of " << latency;
  return name.str();
}

// Pr(M_s <= t) = 1 - (1 - t)^s, mean 1 / (s + 1). A Kolmogorov-Smirnov distance of 1.95 / sqrt(n) is exceeded with probability 0.1 %.
TEST(RaftClosedForm, TheFirstOfSeveralTimeoutsIsTheLeastOfAsManyUniformNumbers) {
  Worst distances("first timeout, KS distance", Worst::As::number);
  for (const auto& [servers, failed] : servers_and_failed) {
    const auto s = static_cast<double>(servers - failed);
    std::vector<double> first = elections_of(servers, failed, 0.1, 20'000).first_timeout;
    ASSERT_EQ(first.size(), 20'000u);
    std::sort(first.begin(), first.end());
    EXPECT_NEAR(mean_of(first) - 1, 1 / (s + 1), 0.03 / (s + 1));
    double distance = 0;
    for (std::size_t i = 0; i < first.size(); ++i)
      distance = std::max(distance, std::abs(static_cast<double>(i + 1) / static_cast<double>(first.size()) - 1 + std::pow(2 - first[i], s)));
    const double limit = 1.95 / std::sqrt(static_cast<double>(first.size()));
    EXPECT_LE(distance, limit) << servers << " servers, " << failed << " failed";
    distances.see(distance, limit, name_of(servers, failed));
  }
  record_trust(formulas, counted(std::size(servers_and_failed), "groups"), {distances});
}

// etcd waits for 10 to 19 ticks, and the first tick comes after a uniform part of the interval. So its timeout is uniform too, but one tick shorter.
// The margin is five standard errors, which gives a false alarm less than once in a million seeds.
TEST(RaftClosedForm, ATimeoutThatIsCountedInTicksIsOneTickShorter) {
  for (const std::size_t servers : {3U, 5U}) {
    const auto s = static_cast<double>(servers);
    const std::vector<double> first = after_start(servers, 0.1, 5'000, raft::TimeoutLaw::ticks).first_timeout;
    ASSERT_EQ(first.size(), 5'000U);
    const double deviation = std::sqrt(s / (s + 2)) / (s + 1);
    EXPECT_NEAR(mean_of(first), 1 - units(tick) + 1 / (s + 1), 5 * deviation / std::sqrt(5'000.0)) << servers << " servers";
  }
}

// Splits within 3 %, or within four standard errors of what 100,000 elections can tell where splits are rare: 3 % is at least three standard
// errors from a split probability of 9 % on. Times within 3 %, their standard errors being at most 0.25 %, with one exception: the formula's rounds
// forget, those of the protocol do not, so where the available servers are a bare majority and the latency a fifth of the range the formula is 4 to
// 6 % too long. There the elections round by round say how long they take.
TEST(RaftClosedForm, VotesSplitAsOftenAndElectionsTakeAsLongAsTheFormulasSay) {
  Worst splits("split votes"), times("duration by the formula"), simulated_rounds("duration round by round");
  std::size_t cases = 0;
  std::puts("servers failed latency    splits formula           time  formula          round by round");
  for (const auto& [servers, failed] : servers_and_failed) {
    for (const double latency : {0.05, 0.1, 0.2}) {
      const Elections elections = elections_of(servers, failed, latency, 100'000);
      ASSERT_EQ(elections.time.size(), 100'000u);
      const int n = static_cast<int>(servers), s = static_cast<int>(servers - failed);
      const double p = split_probability(n, s, latency);
      const double time = mean_of(elections.time), formula = election_time(n, s, latency), rounds = round_by_round(n, s, latency, 100'000);
      std::printf("%7d %6d %7.2f    %6.4f  %6.4f %+4.1f %%   %6.4f   %6.4f %+4.1f %%   %6.4f %+4.1f %%\n", n, n - s, latency, elections.split, p,
                  100 * (elections.split / p - 1), time, formula, 100 * (time / formula - 1), rounds, 100 * (time / rounds - 1));
      const double split_bound = p >= 0.09 ? 0.03 * p : 4 * std::sqrt(p * (1 - p) / 100'000);
      const std::string name = name_of(servers, failed, latency);
      splits.see(elections.split / p - 1, split_bound / p, name);
      times.see(time / formula - 1, 0.03, name);
      simulated_rounds.see(time / rounds - 1, 0.015, name);
      ++cases;
      EXPECT_NEAR(elections.split, p, split_bound);
      EXPECT_NEAR(time, rounds, 0.015 * rounds);
      if (s == n / 2 + 1 && latency > 0.15) {
        EXPECT_LT(rounds, 0.97 * formula) << "the reason for the exception is gone";
      } else {
        EXPECT_NEAR(time, formula, 0.03 * formula);
      }
    }
  }
  record_trust(formulas, counted(cases, "groups with latencies"), {splits, times, simulated_rounds});
}

}  // namespace raft_closed_form_test
}  // namespace nines::reference
