#include "sim/run/earlier_work.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "analysis/stats/stopping.hpp"
#include "models/base/check.hpp"
#include "sim/run/answer.hpp"
#include "sim/run/content_keys.hpp"
#include "sim/run/effort.hpp"
#include "sim/run/packed_world.hpp"
#include "sim/run/simulator.hpp"
#include "sim/run/tally.hpp"

namespace nines::scenarios {

std::shared_ptr<EarlierWork> EarlierWork::of_process() {
  static const auto work = std::make_shared<EarlierWork>();
  return work;
}

std::size_t EarlierWork::Elections::bytes() const {
  std::size_t all = 0;
  for (const analysis::GapSum& sum : sums) all += sum.bytes();
  return all;
}

EarlierYears::EarlierYears(const Question& question, const Tally& empty) : question_(question) {
  const bool is_open = question.relative_error || question.max_time;
  if (!question.earlier || is_open || question.simulate || question.first > 0 || question.replications < 2) return;
  const bool has_twins = question.also && !question.also_weighs_twins;
  name_ = digest_of(world_content(question.world, question.provenance.seed) + load_content(*question.scenario, question.world) + empty.bytes());
  name_ += fmt::format(" {} {} ", has_twins, analysis::suits_episodes(question.world, question.replications));
  for (std::uint64_t length = analysis::Stopping::first_look; length < question.replications; length *= Looks::growth) lengths_.push_back(length);
  lengths_.push_back(question.replications);
  std::ranges::reverse(lengths_);
}

std::uint64_t EarlierYears::restore(Tally& tally) const {
  if (question_.also) return 0;  // It needs every record.
  for (const std::uint64_t length : lengths_) {
    const auto known = question_.earlier->years.find(name_ + std::to_string(length));
    if (!known || !known->episodes.admits_the_same_for(question_.replications)) continue;
    const bool is_read = tally.read(known->tally);
    SIM_CHECK(is_read, "a kept tally belongs to the scenario that its name stands for");
    return length;
  }
  return 0;
}

void EarlierYears::offer(std::uint64_t merged, const Tally& tally, const Simulator& simulator) const {
  // A broken replication is missing from the tally, and must be reported again.
  if (std::ranges::count(lengths_, merged) == 0 || tally.summary().totals().replications != merged) return;
  question_.earlier->years.get(name_ + std::to_string(merged), [&] {
    return std::make_shared<const EarlierWork::Years>(EarlierWork::Years{tally.bytes(), simulator.episode_budget()});
  });
}

}  // namespace nines::scenarios
