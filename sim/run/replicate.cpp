#include "sim/run/replicate.hpp"

#include <algorithm>
#include <exception>
#include <optional>
#include <utility>
#include <variant>

#include "sim/parallel/in_order.hpp"

namespace nines::scenarios {
namespace {

using namespace std::chrono_literals;

constexpr auto tick = 100ms;

using Simulated = std::variant<world::Record, std::string>;  // The record, or the error message of a broken replication.

Simulated simulated(const Simulate& simulate, std::uint64_t replication) {
  try {
    return simulate(replication);
  } catch (const std::exception& broken) {
    return std::string(broken.what());
  }
}

}  // namespace

const char* word(Stop stop) {
  switch (stop) {
    case Stop::max_time: return "max-time";
    case Stop::interrupted: return "interrupted";
    case Stop::budget: break;
  }
  return "budget";
}

Done replicate(const Simulate& simulate, const Merge& merge, const Work& work) {
  Done done;
  const auto stopped = [&] {
    if (work.interrupted && work.interrupted())
      done.stop = Stop::interrupted;
    else if (work.deadline && std::chrono::steady_clock::now() >= *work.deadline)
      done.stop = Stop::max_time;
    return done.stop != Stop::budget;
  };

  const int jobs = std::max(1, work.jobs);
  const std::uint64_t ahead = 4 * static_cast<std::uint64_t>(jobs) + 8;  // Limits how many records wait in memory for a slow predecessor.
  const auto make = [simulate](std::uint64_t replication) { return simulated(simulate, replication); };
  // One job needs a thread only if the caller must be able to leave in the middle of a replication.
  std::optional<InOrder<Simulated>> threads;
  if (jobs > 1 || work.interrupted || work.deadline)
    threads.emplace(OrderedWork::Range{.first = work.first, .end = work.first + work.replications, .ahead = ahead}, jobs, make);
  auto reported = std::chrono::steady_clock::now();
  while (done.merged < work.replications && !stopped()) {
    if (const auto result = threads ? threads->next(tick) : make(work.first + done.merged)) {
      const std::uint64_t replication = work.first + done.merged++;
      if (const auto* record = std::get_if<world::Record>(&*result))
        merge(replication, *record);
      else
        done.broken.push_back({replication, std::get<std::string>(*result)});
    }
    const auto now = std::chrono::steady_clock::now();
    if (work.progress && (now - reported >= tick || done.merged == work.replications)) {
      reported = now;
      work.progress(done.merged);
    }
  }
  if (work.abandoned && done.stop != Stop::budget) *work.abandoned = true;
  if (threads) done.under_way = threads->stop(work.patience);
  return done;
}

}  // namespace nines::scenarios
