#include "sim/sampling/episodes/strata.hpp"

#include <algorithm>
#include <bit>
#include <cmath>

#include "analysis/stats/replication.hpp"
#include "models/base/hash.hpp"
#include "models/world/site.hpp"

namespace nines::analysis {
namespace {

double mean_wait_s(const failure::Mode& mode) { return mode.repair.people ? seconds(failure::mean_wait(mode.repair.shift)) : 0; }

// The root of the mean square, or an upper bound of it.
double root_mean_square_s(const Law& law) { return std::sqrt(std::min(law.mean_square_s2(), law.sample_mean_s() * seconds(law.maximum))); }

// With the power 2, the weighted length of a lognormal fault is almost constant. If faults mostly wait for people, weights would only add noise.
double tail_power_of(const failure::Mode& mode) {
  const double mean_s = mode.duration.sample_mean_s();
  if (mode.replacement || !(mean_s > 0)) return 1;
  const double deviation_s = std::sqrt(std::max(0.0, std::pow(root_mean_square_s(mode.duration), 2) - mean_s * mean_s));
  return 1 + std::min(1.0, 0.7 * deviation_s / (mean_s + mean_wait_s(mode)));
}

// The plain years cut an outage off at their end, and episodes after longest_episode. Neither may change the mean.
bool is_too_long(const Law& duration, double mean_s, Duration horizon) {
  constexpr double most_cut_off = 0.001;
  if (!(mean_s < seconds(horizon) / 4)) return true;
  if (duration.maximum <= longest_episode) return false;
  const double kept_s = duration.truncated(duration.minimum, longest_episode).sample_mean_s();
  return !std::isfinite(duration.mean_square_s2()) || kept_s < (1 - most_cut_off) * duration.sample_mean_s();
}

bool can_force(const failure::Mode& mode) {
  return !mode.recorded && !traits(mode.effect).planned && mode.up_time.kind != Law::Kind::fixed && mode.duration.sample_mean_s() > 0;
}

void add_stratum(Stratum stratum, const failure::Mode& mode, std::optional<bool> escalates, double share, std::vector<Stratum>& all) {
  stratum.escalates = escalates;
  stratum.per_s *= share;
  Hash hash;
  for (const char letter : stem_of(mode)) hash.add(std::uint64_t{static_cast<unsigned char>(letter)});
  hash.add(std::uint64_t{escalates.value_or(false)});
  stratum.key = hash.value();
  hash.add(static_cast<std::uint64_t>(stratum.list) << 16 | stratum.mode);
  hash.add(std::bit_cast<std::uint64_t>(stratum.per_s));
  stratum.id = hash.value();
  if (stratum.per_s > 0) all.push_back(stratum);
}

}  // namespace

std::vector<Stratum> strata_of(const world::Options& options) {
  const failure::Site site = world::site_of(options);
  const RepairTimes repairs(options);
  std::vector<Stratum> all;
  for (const world::ModeList list : world::mode_lists) {
    std::uint16_t index = 0;
    for (const failure::Mode& mode : modes_in(options, list)) {
      const std::vector<failure::Element> elements = failure::elements_of(site, mode);
      Stratum whole{.list = list, .mode = index++, .elements = elements.size()};
      whole.per_s = static_cast<double>(elements.size()) / mode.up_time.mean_s();
      whole.mean_s = list == world::ModeList::machines ? seconds(repairs.mean(whole.mode)) : mode.duration.sample_mean_s() + mean_wait_s(mode);
      whole.tail_power = tail_power_of(mode);
      whole.can_force = can_force(mode);
      whole.is_too_long = is_too_long(mode.duration, whole.mean_s, options.horizon);
      whole.tail_s = std::max(0.0, root_mean_square_s(mode.duration) - mode.duration.sample_mean_s());
      const auto can_grow = [&](const failure::Element& one) { return failure::enclosing(site, one, mode.escalation->to) != one; };
      if (mode.escalation && std::ranges::all_of(elements, can_grow)) {
        add_stratum(whole, mode, true, mode.escalation->probability, all);
        add_stratum(whole, mode, false, 1 - mode.escalation->probability, all);
      } else {
        add_stratum(whole, mode, std::nullopt, 1, all);
      }
    }
  }
  std::stable_sort(all.begin(), all.end(), [](const Stratum& a, const Stratum& b) { return a.per_s < b.per_s; });
  return all;
}

Owners::Owners(const world::Options& options, std::span<const Stratum> strata, const world::History& history) {
  for (std::size_t s = 0; s < strata.size(); ++s) {
    const Stratum& stratum = strata[s];
    const std::vector<failure::Change>& changes = history.changes(stratum.list);
    for (auto begin = changes.begin(); begin != changes.end(); ++begin) {
      if (begin->mode != stratum.mode || begin->stage != failure::Stage::begin) continue;
      const bool has_grown = begin->element.scope != stratum.mode_in(options).scope;
      if (stratum.escalates.value_or(has_grown) != has_grown) continue;
      const auto end = std::find_if(begin, changes.end(), [&](const failure::Change& one) {
        return one.stage == failure::Stage::end && one.mode == begin->mode && one.element == begin->element;
      });
      faults_.push_back({s, begin->at, std::min(end == changes.end() ? never : end->at, after(begin->at, longest_episode))});
    }
  }
  std::stable_sort(faults_.begin(), faults_.end(), [](const Fault& a, const Fault& b) { return a.start < b.start; });
  for (const Fault& fault : faults_) latest_end_.push_back(latest_end_.empty() ? fault.end : std::max(fault.end, latest_end_.back()));
}

const Owners::Fault* Owners::at(Instant t) const {
  const Fault* owner = nullptr;
  const auto ended = std::lower_bound(latest_end_.begin(), latest_end_.end(), t) - latest_end_.begin();
  for (auto fault = faults_.begin() + ended; fault != faults_.end() && fault->start <= t; ++fault)
    if (fault->end >= t && (owner == nullptr || fault->stratum < owner->stratum)) owner = &*fault;
  return owner;
}

}  // namespace nines::analysis
