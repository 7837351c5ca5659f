#include "sim/commands/fuzz/campaign.hpp"

#include <algorithm>
#include <exception>

#include "sim/parallel/in_order.hpp"

namespace nines::fuzz {

namespace {

using Clock = std::chrono::steady_clock;

Outcome outcome_of(const Campaign& campaign, std::uint64_t seed) {
  try {
    return run_plan(draw_plan(seed, campaign.profiles, campaign.rules));
  } catch (const std::exception& broken) {
    Outcome outcome;
    outcome.finding = Finding{"arena", broken.what(), Instant{}};
    return outcome;
  }
}

}  // namespace

Report run(const Campaign& campaign) {
  constexpr auto tick = std::chrono::milliseconds(100);
  const auto began = Clock::now();
  Report report;
  const std::uint64_t end = campaign.seeds ? campaign.first + *campaign.seeds : ~std::uint64_t{0};
  const int jobs = std::max(1, campaign.jobs);
  scenarios::InOrder<Outcome> outcomes({.first = campaign.first, .end = end, .ahead = 64 * static_cast<std::uint64_t>(jobs)}, jobs,
                                       [&](std::uint64_t seed) { return outcome_of(campaign, seed); });
  auto reported = began;
  for (std::uint64_t seed = campaign.first; seed < end && !report.finding;) {
    const auto now = Clock::now();
    report.interrupted = campaign.interrupted && campaign.interrupted();
    if (report.interrupted || (campaign.time && now - began >= *campaign.time)) break;
    if (campaign.progress && now - reported >= tick) {
      reported = now;
      campaign.progress(report.coverage, now - began);
    }
    if (auto outcome = outcomes.next(tick)) {
      report.coverage.add(outcome->coverage);
      report.seed = seed++;
      report.finding = std::move(outcome->finding);
    }
  }
  outcomes.stop(std::chrono::hours(1));
  report.elapsed = Clock::now() - began;
  return report;
}

}  // namespace nines::fuzz
