#include "analysis/exact/repairs.hpp"

#include <algorithm>
#include <cstddef>
#include <optional>

#include "analysis/exact/hours.hpp"
#include "models/world/recovery_times.hpp"

namespace nines::analysis {
namespace {

using failure::Mode;

// Everything that waits for one crew.
struct Queue {
  std::string name;
  std::vector<const Mode*> modes;
  std::size_t elements = 0, crews = 0;
  std::vector<Repaired> kinds;          // By their repairs.
  double load = 0;                      // The sum of its elements' odds, mean repair / mean up-time.
  bool ages = false;                    // Some up-times are not exponential.
  std::optional<failure::Shift> shift;  // It waits for these hours, and for nobody else.

  double busy() const { return load / static_cast<double>(crews); }
};

bool keeps_hours(const Mode& mode) { return mode.repair.people && !mode.repair.shift.always(); }

std::vector<Queue> queues_of(const std::vector<Mode>& modes, const failure::Site& site) {
  std::vector<Queue> queues;
  for (const Mode& mode : modes) {
    const bool alone = mode.repair.crew.empty();
    const std::size_t elements = failure::elements_of(site, mode).size();
    if (elements == 0 || (alone && !keeps_hours(mode)) || waits_alone(mode)) continue;
    auto queue = std::find_if(queues.begin(), queues.end(), [&](const Queue& each) { return each.name == mode.repair.crew; });
    if (queue == queues.end()) {
      queue = queues.insert(queue, Queue{});
      queue->name = mode.repair.crew;
      queue->crews = static_cast<std::size_t>(mode.repair.crews);
      if (alone) queue->shift = mode.repair.shift;
    }
    const double per_s = static_cast<double>(elements) / mode.up_time.sample_mean_s();
    queue->modes.push_back(&mode);
    queue->elements += elements;
    auto kind = std::find_if(queue->kinds.begin(), queue->kinds.end(), [&](const Repaired& each) { return each.repair == mode.duration; });
    if (kind == queue->kinds.end()) kind = queue->kinds.insert(kind, {mode.duration, 0, 0});
    kind->per_s = (kind->per_s * static_cast<double>(kind->elements) + per_s) / static_cast<double>(std::max<std::size_t>(1, kind->elements + elements));
    kind->elements += elements;
    queue->load += per_s * mode.duration.sample_mean_s();
    queue->ages = queue->ages || !mode.up_time.memoryless();
  }
  std::erase_if(queues, [](const Queue& queue) { return !queue.shift && queue.crews >= queue.elements; });
  return queues;
}

bool is_exact(const Queue& queue) {
  const Law& law = queue.kinds.front().repair;
  return queue.kinds.size() == 1 && law.memoryless() && law.minimum == Duration{0} && law.maximum == Duration::max();
}

// With room for rates that are a few times higher, as the catalogue's bounds allow. 0: too many may be down together.
std::size_t down_together(const Queue& queue) {
  if (most_down(queue.elements, queue.crews, queue.load) >= most_paced) return 0;
  return std::min(most_paced - 1, most_down(queue.elements, queue.crews, 4 * queue.load));
}

// Other repairs than exponential ones of one mean are approximated as long as the crew is not busy for more than this share of the time.
constexpr double busiest = 0.2;
constexpr std::size_t most_paces = 300;  // So many quorums are solved.

// Of each kind, how many may be down together; 0: there are too many kinds or too large a crew.
std::size_t approximated(const Queue& queue) {
  constexpr std::size_t of_one = 8, of_two = 5, of_three = 4;
  const std::size_t most = std::max(queue.kinds.size() == 1 ? of_one : queue.kinds.size() == 2 ? of_two : of_three, queue.crews + 2);
  std::size_t paces = 1;
  for (const Repaired& kind : queue.kinds) paces *= 1 + std::min(most, kind.elements);
  return paces <= most_paces && most < most_paced ? most : 0;
}

// The same where repairs wait for hours: up to 12 % with Weibull up-times of shape 0.7, and 3 % with exponential ones.
double hours_off(const Queue& queue) { return queue.ages ? 0.2 : 0.05; }

// How far the approximation was from long simulations of 3 to 40 elements, rounded up: lognormal repairs with a sigma of up to 1.4 and fixed ones, one crew and
// two, majorities of up to seven; up-times exponential, or Weibull with a shape of 0.7 to 1.5.
double off(const Queue& queue) { return (queue.ages ? 0.4 : 0.05) + 2 * queue.busy(); }

}  // namespace

double wait_off(const Mode& mode) { return seconds(failure::week) / mode.up_time.sample_mean_s(); }

bool waits_alone(const Mode& mode) {
  constexpr double most_off = 0.05;  // As of hours_off().
  return keeps_hours(mode) && mode.repair.crew.empty() && !mode.repair.parts && mode.scope == failure::Scope::cluster &&
         (mode.effect == failure::Effect::stop || mode.deletes) && mode.up_time.memoryless() && wait_off(mode) <= most_off;
}

Law time_to_repair(const Mode& mode) { return waits_alone(mode) ? Law::exponential(from_seconds(world::mean_repair_s(mode))) : mode.duration; }

std::vector<Crew> crews_of(const std::vector<Mode>& modes, const failure::Site& site) {
  constexpr int digits_lost = 3, digits_lost_approximated = 7;
  std::vector<Crew> crews;
  for (const Queue& queue : queues_of(modes, site)) {
    Crew& crew = crews.emplace_back();
    crew.name = queue.name;
    for (const Repaired& kind : queue.kinds) crew.kinds.push_back(kind.repair);
    if (queue.shift) {
      crew.hours = true;
      crew.paces = paces_by_hour(queue.kinds, *queue.shift);
      crew.off = hours_off(queue);
    } else if (is_exact(queue)) {
      crew.paces = paces_of(exponential_factors(queue.crews, down_together(queue)), digits_lost);
    } else {
      crew.paces = paces_of(approximate_factors(queue.kinds, queue.crews, approximated(queue)), digits_lost_approximated);
      crew.off = off(queue);
    }
  }
  return crews;
}

std::size_t kind_of(const Crew& crew, const Mode& mode) {
  return static_cast<std::size_t>(std::find(crew.kinds.begin(), crew.kinds.end(), mode.duration) - crew.kinds.begin());
}

Result<void> repairs_are_solved(const std::vector<Mode>& modes, const failure::Site& site) {
  if (const auto why = unsolved_repair(modes, site)) return fail({}, *why + "; simulate instead, or set 'repair: itself'");
  return {};
}

std::optional<std::string> unsolved_repair(const std::vector<Mode>& modes, const failure::Site& site) {
  const auto refuse = [](const Mode& mode, const std::string& why) { return "the repair of " + mode.name + " waits for " + why; };
  for (const Mode& mode : modes) {
    if (mode.repair.parts) return refuse(mode, "spare parts, but the exact method supports only repairs that wait for a crew or for working hours");
    if (!mode.repair.crew.empty() && keeps_hours(mode))
      return refuse(mode, "both a crew and working hours, but the exact method supports only one of the two");
  }
  for (const Queue& queue : queues_of(modes, site)) {
    const Mode& first = *queue.modes.front();
    for (const Mode* mode : queue.modes) {
      if (mode->effect == failure::Effect::hung_disk)
        return refuse(*mode, "operators, and the exact method cannot compute how long a disk hangs in that case");
    }
    if (queue.shift) continue;
    if (is_exact(queue) ? down_together(queue) == 0 : queue.busy() > busiest) return refuse(first, "a crew that is too busy for the exact method");
    if (!is_exact(queue) && approximated(queue) == 0) return refuse(first, "a crew with more kinds of repair than the exact method can tell apart");
  }
  return std::nullopt;
}

}  // namespace nines::analysis
