#include "scenarios/run/solved.hpp"

#include <algorithm>
#include <cmath>
#include <string>

#include "analysis/exact/full_disks.hpp"
#include "analysis/exact/parts/slices.hpp"
#include "analysis/stats/known_metrics.hpp"
#include "analysis/stats/text.hpp"
#include "scenarios/run/conclusion.hpp"
#include "scenarios/run/exact_answer.hpp"

namespace nines::scenarios {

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

SolvedWorld solve_world(const Question& question, WallTime start, Outcome& outcome, const analysis::Lives* known) {
  const std::size_t clusters = question.world.clusters.size();
  const Structure structure(analysis::model_of(question.world).value());
  const std::vector<analysis::Dual> laws = analysis::laws_of(structure.model());
  std::vector<analysis::QuorumAnswer> solved;
  for (std::size_t c = 0; c < clusters; ++c) solved.push_back(structure.solver(c).solve(laws));

  GapLives lives(question, start, known);
  const double asked = question.relative_error.value_or(gaps_relative_error);
  double aim = asked;
  Gaps gaps{.of = lives.sums(), .election_s = lives.election_s()};
  const auto precision = [&] {
    double worst = 0;
    for (std::size_t c = 0; c < clusters; ++c) {
      const analysis::Recurring& quorum = solved[c].some;
      const Share some = some_down(quorum, lives.of(c), gaps);
      if (some.value > 0) worst = std::max(worst, (some.high - quorum.unexamined - some.low - 2 * quorum.off) / 2 / some.value);
    }
    return worst;
  };
  // Slices shall save time, not precision. The comparison rests on six lives at first, so it has a tolerance until more are needed anyway.
  const auto have_slices_cost_precision = [&] {
    const double most = gaps.wider > 1 ? 1 / gaps.wider : 1.2;
    return std::any_of(lives.sums().begin(), lives.sums().end(),
                       [&](const analysis::GapSum& sum) { return sum.error_against(GapLives::least(question.world)) > most; });
  };
  // So many later lives have as many of the whole cluster as the first ones. With more, slices would save little.
  constexpr std::uint64_t worth_of_first = 6 * analysis::later_whole_lives_apart;
  const auto needs_more = [&] { return precision() > aim || (lives.lives() < lives.least() + worth_of_first && have_slices_cost_precision()); };
  for (std::uint64_t wanted = lives.least(); lives.run(wanted) && wanted < GapLives::most && needs_more();) {
    if (precision() <= aim) {  // Only the slices need more. A life of the whole cluster is expensive, so they get one at a time.
      wanted += analysis::later_whole_lives_apart;
      continue;
    }
    // The measurement stops as soon as the interval is narrow enough. Such an interval misses the true value slightly more often. Simulations have
    // shown that 10 % more width compensates for that.
    gaps.wider = 1.1;
    // The sampling error falls with the square root of the number of sampled runs, and the influence of the worst run falls in proportion to that
    // number. The exponent 1.5 lies between the two.
    const bool is_first = wanted == lives.least();
    const double times = std::max(is_first ? 1.2 : 1.1, std::pow(precision() / asked, 1.5));
    // After the first step the aim is near, so later ones may be smaller. They overshoot it less, so they go on a little longer for the same width.
    if (!is_first) aim = 0.95 * asked;
    // If the error comes from the lives of the whole cluster, only their number must grow by that factor.
    const std::uint64_t fixed = have_slices_cost_precision() ? lives.least() - worth_of_first : 0;
    wanted = std::min(GapLives::most, fixed + static_cast<std::uint64_t>(std::ceil(times * static_cast<double>(wanted - fixed))));
    if (!question.progress) continue;
    const double down = solved[0].some.fraction + lives.of(0).some().value;
    const analysis::Metric uptime{.name = analysis::named::uptime_all, .value = 1 - down, .low = {}, .high = {}, .unit = "1", .method = ""};
    question.progress({.merged = lives.lives(), .of = wanted, .elapsed = WallTime::clock::now() - start, .left = {}, .headline = uptime, .answer = uptime});
  }
  outcome.add(lives.stop(), lives.broken);

  SolvedWorld answer;
  answer.keep_gaps(lives);
  answer.durability = durability_of(question.world);
  put_availability(question.world, structure, solved, gaps, analysis::Draws(question.world.modes, question.provenance.seed), answer.report);
  answer.report.warnings.push_back(assumed_of(question.world));
  answer.report.provenance.replications = lives.lives();
  answer.report.provenance.stop_reason = lives.lives() < 2 ? std::string("before gaps could be measured")
                                                           : "gaps known to " + analysis::significant(100 * precision(), 2) +
                                                                 " % of the downtime after " + std::to_string(lives.lives()) + " samples";
  return answer;
}

}  // namespace nines::scenarios
