#include "sim/run/solved.hpp"

#include <algorithm>
#include <cmath>
#include <string>

#include "analysis/exact/full_disks.hpp"
#include "analysis/exact/kind.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/text.hpp"
#include "sim/run/conclusion.hpp"

namespace nines::scenarios {
namespace {

// The calculated part of a world's availability.
struct SolvedQuorums {
  Structure structure;
  std::vector<analysis::QuorumAnswer> of{};  // By cluster.

  explicit SolvedQuorums(const world::Options& world) : structure(analysis::model_of(world).value()) {
    const std::vector<analysis::Dual> laws = analysis::laws_of(structure.model());
    for (std::size_t c = 0; c < world.clusters.size(); ++c) of.push_back(structure.solver(c).solve(laws));
  }

  enum class Counted : std::uint8_t { all, of_sampling };  // More sampled runs do not reduce the margin of slices.

  // The error of the gaps, relative to the downtime. The worst cluster counts.
  double error_of(const Gaps& gaps, Counted which) const {
    constexpr double minor_share = 0.5;  // Of the error. Below it, endless sampling would narrow the interval by only 13 %.
    double worst = 0;
    for (std::size_t c = 0; c < of.size(); ++c) {
      const analysis::Recurring& quorum = of[c].some;
      const analysis::GapSum& sum = gaps.of[c];
      const Share some = some_down(quorum, sum, gaps);
      const double sampled = which == Counted::of_sampling && sum.some().error > 0 ? sum.sampled_some().error / sum.some().error : 1;
      if (sampled < minor_share) continue;
      if (some.value > 0) worst = std::max(worst, sampled * (some.high - quorum.unexamined - some.low - 2 * quorum.off) / 2 / some.value);
    }
    return worst;
  }

  void put_into(const Question& question, const Gaps& gaps, SolvedWorld& answer) const {
    answer.durability = durability_of(question.world);
    put_availability(question.world, structure, of, gaps, analysis::Draws(question.world.modes, question.provenance.seed), answer.report);
    answer.report.warnings.push_back(assumed_of(question.world));
    answer.report.provenance.replications = gaps.lives();
    answer.report.provenance.stop_reason = gaps.lives() < 2 ? std::string("before gaps could be measured")
                                                            : "gaps known to " + analysis::significant(100 * error_of(gaps, Counted::all), 2) +
                                                                  " % of the downtime after " + std::to_string(gaps.lives()) + " samples";
  }
};

// How many protocol events may be spent on precision that nobody has asked for. A small cluster needs about a second for them.
double most_further_events(const Question& question) {
  constexpr double of_small_cluster = 6e6;
  double partitions = 0;
  for (const world::Cluster& cluster : question.world.clusters) partitions += static_cast<double>(cluster.partitions.size());
  return question.relative_error ? infinity : of_small_cluster * std::sqrt(std::max(1.0, partitions / analysis::few_partitions));
}

// Samples in steps until there are `wanted` runs. Returns false if it was stopped, or if the events are spent.
bool sample_within(double most_events, std::uint64_t wanted, GapLives& lives) {
  do {
    const std::uint64_t step = std::max(lives.least(), lives.lives()) * 5 / 4;
    if (!lives.run(std::min(wanted, step)) || static_cast<double>(lives.further_events()) >= most_events) return false;
  } while (lives.lives() < wanted);
  return true;
}

}  // namespace

void SolvedWorld::keep_gaps(const GapLives& lives) {
  if (lives.lives() < 2) return;
  gaps = lives.sums();
  for (std::size_t c = 0; c < gaps.size(); ++c) first_gaps.push_back(lives.first_of(c));
  election_s = lives.election_s();
}

double time_without_quorum(const world::Options& world, std::size_t cluster) {
  const analysis::Model model = analysis::model_of(world).value();
  return analysis::QuorumSolver(model, cluster).some_lost(analysis::laws_of(model)).fraction;
}

std::vector<double> gaps_by_mode(const analysis::GapSum& gaps, const world::Options& world) {
  std::vector<double> shares(world.modes.size());
  for (std::size_t m = 0; m < shares.size(); ++m) shares[m] = gaps.some_of(m).value;
  analysis::add_full_disks(world, gaps.cluster(), shares);
  return shares;
}

bool have_same_gaps(const world::Options& one, world::Options other) {
  if (one.modes.size() != other.modes.size() || one.restores.size() != other.restores.size() || one.last_replicas.size() != other.last_replicas.size())
    return false;
  other.restores = one.restores;
  other.last_replicas = one.last_replicas;
  for (std::size_t m = 0; m < one.modes.size(); ++m) {
    failure::Mode& mode = other.modes[m];
    if (mode.effect == failure::Effect::stop || mode.effect == failure::Effect::replace) mode.repair = one.modes[m].repair;
  }
  return analysis::content_of(one, one.modes) == analysis::content_of(other, other.modes);
}

SolvedWorld solve_with_gaps_of(const Question& question, const SolvedWorld& other) {
  SolvedWorld answer = other;
  answer.report = {};
  SolvedQuorums(question.world).put_into(question, {.of = other.gaps, .election_s = other.election_s}, answer);
  return answer;
}

SolvedWorld solve_world(const Question& question, WallTime start, Outcome& outcome, const GapSampling& sampling) {
  const SolvedQuorums quorums(question.world);
  GapLives lives(question, start, sampling.known);
  const double asked = sampling.relative_error;
  double aim = asked;
  Gaps gaps{.of = lives.sums(), .election_s = lives.election_s()};
  const auto precision = [&] { return quorums.error_of(gaps, SolvedQuorums::Counted::of_sampling); };
  const double most_times = lives.uses_slices() ? 1.5 : infinity;  // The margin of slices may end the sampling before the aim.
  const auto first = static_cast<std::uint64_t>(sampling.share_of_least * static_cast<double>(lives.least()));
  const double most_events = most_further_events(question);
  for (std::uint64_t wanted = first; sample_within(most_events, wanted, lives) && wanted < GapLives::most && precision() > aim;) {
    // The measurement stops as soon as the interval is narrow enough. Such an interval misses the true value slightly more often. Simulations have
    // shown that 10 % more width compensates for that.
    gaps.wider = 1.1;
    // The sampling error falls with the square root of the number of sampled runs, and the influence of the worst run falls in proportion to that
    // number. The exponent 1.5 lies between the two.
    const bool is_first = wanted == first;
    const double times = std::max(is_first ? 1.2 : 1.1, std::min(most_times, std::pow(precision() / asked, 1.5)));
    // After the first step the aim is near, so later ones may be smaller. They overshoot it less, so they go on a little longer for the same width.
    if (!is_first) aim = 0.95 * asked;
    wanted = std::min(GapLives::most, static_cast<std::uint64_t>(std::ceil(times * static_cast<double>(wanted))));
    if (!question.progress) continue;
    const double down = quorums.of[0].some.fraction + lives.of(0).some().value;
    const analysis::Metric uptime{.name = analysis::named::uptime_all, .value = 1 - down, .low = {}, .high = {}, .unit = "1", .method = ""};
    question.progress({.merged = lives.lives(), .of = wanted, .elapsed = WallTime::clock::now() - start, .left = {}, .headline = uptime, .answer = uptime});
  }
  outcome.add(lives.stop(), lives.broken);

  SolvedWorld answer;
  answer.keep_gaps(lives);
  answer.is_rough = asked > gaps_relative_error && (gaps.wider > 1 || precision() > gaps_relative_error);
  quorums.put_into(question, gaps, answer);
  return answer;
}

}  // namespace nines::scenarios
