#include "sim/run/answer.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <utility>

#include "analysis/report/format.hpp"
#include "analysis/stats/decision.hpp"
#include "analysis/stats/stopping.hpp"
#include "analysis/stats/text.hpp"
#include "sim/run/conclusion.hpp"
#include "sim/run/earlier_work.hpp"
#include "sim/run/effort.hpp"
#include "sim/run/exact_causes.hpp"
#include "sim/run/figures/expect.hpp"
#include "sim/run/gap_lives.hpp"
#include "sim/run/progress.hpp"
#include "sim/run/simulator.hpp"
#include "sim/run/tally.hpp"

namespace nines::scenarios {
namespace {

using Clock = std::chrono::steady_clock;

std::string replications(std::uint64_t number) { return std::to_string(number) + (number == 1 ? " replication" : " replications"); }

std::string stop_reason(Stop stop, std::uint64_t merged, std::uint64_t wanted) {
  if (stop == Stop::budget) return budget_reached(wanted);
  return std::string(word(stop)) + ": " + std::to_string(merged) + " of " + replications(wanted);
}

std::string stop_reason(Stop stop, std::uint64_t merged, double wanted, std::optional<double> reached) {
  const bool enough = reached && *reached <= wanted;
  const std::string error = reached ? "relative error " + analysis::significant(100 * *reached, 2) + " %" : "no two-sided interval";
  if (stop == Stop::budget && enough) return error + " reached after " + replications(merged);
  return std::string(word(stop)) + ": " + error + " after " + replications(merged) +
         (enough ? "" : ", not " + analysis::shortest(std::round(1e11 * wanted) / 1e9) + " %");
}

// Simulated years. For a shorter run, measuring gaps on single faults takes more time than the result is worth.
constexpr double enough_for_gaps = 500;

// Judges the expectations with wider intervals, because the same growing run is checked several times.
std::vector<analysis::Expectation> judge_again(const std::vector<Expectation>& expected, analysis::Metrics metrics) {
  for (analysis::Metric& metric : metrics) metric = analysis::stretched(std::move(metric));
  return judge(expected, metrics);
}

// replicate() passes on only records. This class keeps the rest of each replication until the record is merged.
class WaitingEpisodes {
 public:
  world::Record keep(std::uint64_t replication, analysis::SampledReplication sampled) {
    world::Record record = std::exchange(sampled.record, {});
    const std::lock_guard lock(mutex_);
    waiting_.emplace(replication, std::move(sampled));
    return record;
  }
  analysis::SampledReplication take(std::uint64_t replication) {
    const std::lock_guard lock(mutex_);
    const auto found = waiting_.extract(replication);
    return found.empty() ? analysis::SampledReplication{} : std::move(found.mapped());
  }

 private:
  std::mutex mutex_;
  std::map<std::uint64_t, analysis::SampledReplication> waiting_;
};

std::shared_ptr<const Simulator> simulator_of(const Question& question, const Work& work) {
  // A single replication repeats one of the scenario's run, with the same episodes, because an invariant may have broken in one of them.
  const auto whole_run = question.replications == 1 ? static_cast<std::uint64_t>(question.scenario->simulation.replications) : question.replications;
  if (!analysis::suits_episodes(question.world, whole_run))
    log_decision(
        question,
        "rare faults are not sampled separately, because that requires 100 years, 30 replications of 0.5 to 10 years, and no script or trace");
  const auto plan = stoppable_plan(question.world, work);
  plan->omits_twins = !question.also || question.also_weighs_twins;
  return std::make_shared<const Simulator>(plan, question.provenance.seed, whole_run);
}

Simulate simulation_of(const Question& question, const std::shared_ptr<const Simulator>& simulator, const std::shared_ptr<WaitingEpisodes>& waiting) {
  const std::uint64_t seed = question.provenance.seed;
  if (question.simulate)
    return [seed, options = question.world, by = question.simulate](std::uint64_t replication) { return by(options, seed, replication); };
  return [simulator, waiting](std::uint64_t replication) { return waiting->keep(replication, (*simulator)(replication)); };
}

}  // namespace

Answer answer(const Question& question) {
  Answer answer;
  Tally tally(*question.scenario, question.world, promised_levels(*question.scenario, question.world, question.level));
  const auto start = Clock::now();

  std::optional<analysis::Stopping> stopping;
  if (question.relative_error) stopping.emplace(*question.relative_error, question.replications);
  const EarlierYears earlier(question, tally);
  const std::uint64_t reused = earlier.restore(tally);
  std::uint64_t merged = reused, wanted = stopping ? stopping->next_look() : question.replications;
  if (reused > 0) log_decision(question, "reusing " + replications(reused));
  Work work = work_for(question, start);
  const auto waiting = std::make_shared<WaitingEpisodes>();
  const auto simulator = question.simulate ? nullptr : simulator_of(question, work);
  const Simulate simulate = simulation_of(question, simulator, waiting);
  const Merge merge = [&](std::uint64_t replication, const world::Record& record) {
    const analysis::SampledReplication rest = waiting->take(replication);
    tally.add(record, rest.sums, rest.outages);
    if (simulator) earlier.offer(replication + 1, tally, *simulator);
    if (question.also) question.also(replication, record);
  };
  const Known known(*question.scenario, question.world, question.simulate ? Known::Solve::nothing : Known::Solve::what_can_be);
  if (question.progress) {
    work.progress = [&](std::uint64_t in_step) {
      Progress now{.merged = merged + in_step, .of = wanted, .elapsed = Clock::now() - start, .headline = tally.summary().headline(), .answer = tally.headline(known)};
      double more = now.merged > reused ? static_cast<double>(wanted - now.merged) / static_cast<double>(now.merged - reused) : 0;
      if (stopping) {  // The error falls with the square root of the number of replications.
        const double error = analysis::relative_error(now.answer).value_or(0) / *question.relative_error;
        more = std::max(0.0, error * error - 1);
      }
      now.left = now.elapsed * more;
      if (question.max_time) now.left = std::min(now.left, *question.max_time - now.elapsed);
      question.progress(now);
    };
  } else {
    work.progress = [&](std::uint64_t in_step) { note_step_count(merged + in_step, wanted); };
  }

  bool again = false;
  for (;;) {
    const TimedStep timed(question, "running the simulations");
    work.first = question.first + merged;
    work.replications = wanted - merged;
    Done step = replicate(simulate, merge, work);
    merged += step.merged;
    answer.stop = step.stop;
    answer.under_way = std::move(step.under_way);
    answer.broken.insert(answer.broken.end(), std::make_move_iterator(step.broken.begin()), std::make_move_iterator(step.broken.end()));
    answer.report = tally.look(known);
    if (step.stop != Stop::budget) break;
    if (stopping && !stopping->stop(downtime_error(answer.report.metrics))) {
      wanted = stopping->next_look();
    } else {
      stopping.reset();
      const auto& expected = question.scenario->expect;
      if (!question.max_time || !can_be_settled(expected, again ? judge_again(expected, answer.report.metrics) : answer.report.expectations)) break;
      again = true;
      wanted = 2 * merged;
    }
  }
  if (known.solutions && answer.stop == Stop::budget && answer.broken.empty() && tally.summary().totals().years >= enough_for_gaps) {
    const TimedStep timed(question, "sampling elections for the self-check and the causes");
    GapLives lives(question, start);
    if (lives.run(lives.least())) {
      answer.report.self_checks = tally.check(known, &lives);
      const std::vector<analysis::SelfCheck>& checks = answer.report.self_checks;
      if (std::none_of(checks.begin(), checks.end(), std::mem_fn(&analysis::SelfCheck::flagged)))
        replace_shares(question, lives, answer.report.metrics);
    }
    answer.under_way = std::move(lives.under_way);
  }
  if (again)
    answer.report.expectations = judge_again(question.scenario->expect, answer.report.metrics);
  else
    answer.report.expectations = judge(question.scenario->expect, answer.report.metrics);
  analysis::Provenance from = question.provenance;
  from.stop_reason = question.relative_error ? stop_reason(answer.stop, merged, *question.relative_error, downtime_error(answer.report.metrics))
                                             : stop_reason(answer.stop, merged, wanted);
  tally.conclude(known, from, answer.report);
  answer.report.subject.asked_level = question.level;
  report_outcome({answer.stop, answer.broken}, answer.report);
  answer.report.wall_s = std::chrono::duration<double>(Clock::now() - start).count();
  return answer;
}

}  // namespace nines::scenarios
