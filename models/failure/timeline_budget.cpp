// Planned work that waits for a disruption budget. Waiting moves only the one occurrence: later ones keep their times, so that a cluster with a budget
// and one without are tested against the same failures.
#include <algorithm>

#include "models/base/check.hpp"
#include "models/failure/timeline.hpp"

namespace nines::failure {

void Timeline::set_limits(const std::vector<ScriptedFault>& script, const Site& site) {
  for (const Mode& mode : modes_) {
    SIM_CHECK(mode.most_unavailable == 0 || traits(mode.effect).planned, "only planned work waits for a budget");
    limits_.push_back(mode.most_unavailable);
  }
  for (const ScriptedFault& fault : script) {
    const auto like = std::find_if(modes_.begin(), modes_.end(), [&](const Mode& mode) { return mode.name == fault.mode; });
    limits_.push_back(like == modes_.end() ? fault.most_unavailable : like->most_unavailable);
  }
  if (std::any_of(limits_.begin(), limits_.end(), [](int most) { return most > 0; })) budget_.emplace(site);
}

bool Timeline::must_wait(const Change& change) const {
  return change.stage == Stage::announce && limits_[change.mode] > 0 && !budget_->allows(change.element, limits_[change.mode]);
}

// Sets work aside, and releases it, until the next change is one that may happen.
void Timeline::apply_budget(Instant limit) {
  while (true) {
    const auto [at, from] = upcoming();
    if (std::min(at, budget_->next_expiry()) >= limit) return;
    // A rolling update stops its next broker in the instant in which the last one is ready, so waiting work does not get in between.
    const bool goes_first =
        from == From::controllers || (from == From::script && script_.back().stage == Stage::announce && limits_[script_.back().mode] == 0);
    if (const Instant expiry = budget_->next_expiry(); expiry != never && (goes_first ? expiry < at : expiry <= at)) {
      budget_->expire();
      release(expiry);
    } else if (from == From::script && must_wait(script_.back())) {
      const std::uint16_t mode = script_.back().mode;
      const auto own = std::stable_partition(script_.begin(), script_.end(), [&](const Change& change) { return change.mode != mode; });
      held_.push_back({.source = 0, .scripted = {own, script_.end()}});
      script_.erase(own, script_.end());
    } else if (from == From::modes && must_wait(sources_[due_.front().second].pending)) {
      held_.push_back({.source = take_due(), .scripted = {}});
    } else {
      return;
    }
  }
}

// Releases the first work that the budget allows. Its announcement releases the next.
void Timeline::release(Instant at) {
  const auto next = std::find_if(held_.begin(), held_.end(), [&](const Held& work) {
    return !must_wait(work.scripted.empty() ? sources_[work.source].pending : work.scripted.back());
  });
  if (next == held_.end()) return;
  if (next->scripted.empty()) {
    Source& source = sources_[next->source];
    source.waited += at + early_ - source.pending.at;
    source.pending.at = at + early_;
    schedule(next->source);
  } else {
    const Duration waited = at - next->scripted.back().at;
    for (Change change : next->scripted) {
      change.at = after(change.at, waited);
      script_.push_back(change);
    }
    sort_script();
  }
  held_.erase(next);
}

}  // namespace nines::failure
