#include "sim/run/gap_lives.hpp"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <set>

#include "analysis/stats/replication.hpp"
#include "sim/run/content_keys.hpp"
#include "sim/run/earlier_work.hpp"
#include "sim/run/packed_world.hpp"
#include "sim/run/progress.hpp"
#include "sim/run/steps.hpp"

namespace nines::scenarios {
namespace {

constexpr double usual_runs = 84, fewest_runs = 32;

std::string name_of_elections(const Question& question) { return digest_of(world_content(question.world, question.provenance.seed)); }

std::shared_ptr<const EarlierWork::Elections> earlier_elections(const Question& question) {
  return question.earlier ? question.earlier->elections.find(name_of_elections(question)) : nullptr;
}

}  // namespace

GapLives::GapLives(const Question& question, WallTime start) : GapLives(question, start, nullptr) {}

GapLives::GapLives(const Question& question, WallTime start, const analysis::Lives* known)
    : question_(&question),
      work_(work_for(question, start)),
      sampler_(stoppable_plan(question.world, work_), question.provenance.seed),
      election_s_(seconds(analysis::RepairTimes(question.world).election())),
      times_(known != nullptr ? known->times : sampler_.pilot_times()) {
  if (known != nullptr) {
    sums_ = analysis::sum_of(*known, sampler_.rates(), sampler_.clusters());
    return;
  }
  if (const auto earlier = earlier_elections(question)) {
    times_ = earlier->times;
    begin();
    return;
  }
  // A pilot with a few faults of each mode determines how often each mode is injected in the runs that count.
  begin();
  run(analysis::first_pilot, sampler_.pilot_count());
  if (stop_ != Stop::budget) return;
  times_ = sampler_.times_after(sums_);
  begin();
}

// If a cluster has several partitions, the gaps depend on how many brokers lead them, and the extremes are rare. So more runs are needed. A cluster
// with more brokers than replicas has several such states in each run, and many partitions average out the chance in elections.
std::uint64_t GapLives::least(const world::Options& world) {
  double runs = fewest_runs;
  for (const world::Cluster& cluster : world.clusters) {
    std::set<BrokerId> brokers;
    for (const auto& partition : cluster.partitions)
      for (const world::Replica& replica : partition) brokers.insert(replica.broker);
    const double share = brokers.empty() ? 1 : static_cast<double>(cluster.partitions.front().size()) / static_cast<double>(brokers.size());
    const double of_many = std::min(1.0, analysis::few_partitions / static_cast<double>(cluster.partitions.size()));
    runs = std::max(runs, cluster.partitions.size() <= 1 ? usual_runs / 2 : usual_runs * std::sqrt(share * of_many));
  }
  return static_cast<std::uint64_t>(std::lround(runs));
}

// A window has only a few brokers, so its runs are cheap.
std::uint64_t GapLives::least(const world::Options& world, const analysis::GapSampler& sampler) {
  return sampler.uses_windows() ? static_cast<std::uint64_t>(5 * usual_runs) : least(world);
}

void GapLives::begin() {
  sums_.clear();
  for (std::size_t c = 0; c < sampler_.clusters(); ++c) sums_.emplace_back(sampler_, c, times_);
}

bool GapLives::run(std::uint64_t lives) {
  const auto continue_to = [&](std::uint64_t wanted) {
    if (stop_ == Stop::budget && broken.empty() && wanted > this->lives()) run(this->lives(), wanted - this->lives());
  };
  if (this->lives() <= least()) {
    if (const auto earlier = earlier_elections(*question_); earlier && lives >= least()) {
      if (this->lives() < least()) log_decision(*question_, "reusing " + std::to_string(least()) + " samples");
      sums_ = earlier->sums;
    }
    continue_to(std::min(lives, least()));
    first_ = sums_;
    if (question_->earlier && this->lives() == least() && broken.empty())
      question_->earlier->elections.get(name_of_elections(*question_), [&] {
        return std::make_shared<const EarlierWork::Elections>(EarlierWork::Elections{times_, sums_});
      });
  }
  continue_to(lives);
  return stop_ == Stop::budget && broken.empty();
}

void GapLives::run(std::uint64_t first, std::uint64_t count) {
  // Each task writes to its own element. The tasks share the vector, because some of them may still run after this function has returned.
  struct Life {
    std::vector<analysis::Excess> excess;
    std::uint64_t events = 0;
  };
  const auto lives = std::make_shared<std::vector<Life>>(count);
  Work work = work_;
  work.first = first;
  work.replications = count;
  work.progress = [count](std::uint64_t done) { note_step_count(done, count); };
  const Simulate simulate = [lives, sampler = sampler_, times = times_, first](std::uint64_t index) {
    Life& life = (*lives)[index - first];
    life.excess = sampler.life(index, times, nullptr, life.events);
    return world::Record{};
  };
  const Merge merge = [&](std::uint64_t index, const world::Record&) {
    const Life& life = (*lives)[index - first];
    for (analysis::GapSum& sum : sums_) sum.add(life.excess);
    if (index >= least() && index < analysis::first_pilot) further_events_ += life.events;
  };
  Done done = replicate(simulate, merge, work);
  stop_ = done.stop;
  under_way = std::move(done.under_way);
  broken.insert(broken.end(), std::make_move_iterator(done.broken.begin()), std::make_move_iterator(done.broken.end()));
}

}  // namespace nines::scenarios
