#include "sim/commands/sweep/adoption.hpp"

#include <map>
#include <utility>

namespace nines::scenarios {

Adoption adopt_units(Journal& journal, const Points& points, Sweep::Method method) {
  Adoption adoption;
  if (journal.identities().size() < 2) return adoption;
  using Use = Points::Use;
  std::map<std::uint64_t, std::map<std::uint32_t, std::map<Unit, Use>>> simulated;  // By point and build.
  adoption.repeated = journal.forget([&](const Journal::Entry& entry) {
    if (entry.build == 0) return false;
    const auto payload = journal.payload(entry);
    const Use use = payload ? points.use_of(entry.unit, *payload, journal.identities()[entry.build]) : Use::none;
    if (use != Use::none && entry.unit.count > 0) simulated[entry.unit.point][entry.build].emplace(entry.unit, use);
    if (use != Use::none) ++adoption.kept;
    return use == Use::none;
  });

  // The points that consist of the results of one other build.
  std::map<std::uint64_t, std::uint32_t> whole;
  for (const auto& [point, builds] : simulated) {
    for (const auto& [build, units] : builds) {
      std::uint64_t replications = 0;
      bool is_like_this_build = true;
      for (const auto& [unit, use] : units) {
        replications += unit.count;
        is_like_this_build &= use == Use::any_point;
      }
      // An adaptive sweep may need more replications of any point.
      const bool is_whole = method != Sweep::Method::adaptive && replications >= static_cast<std::uint64_t>(points.at(point)->scenario.simulation.replications);
      if (!is_like_this_build && is_whole) whole.try_emplace(point, build);
    }
  }
  journal.forget([&](const Journal::Entry& entry) {
    if (entry.unit.count == 0) return false;
    const auto found = whole.find(entry.unit.point);
    const bool is_useless = found != whole.end() ? entry.build != found->second
                                                 : entry.build != 0 && simulated[entry.unit.point][entry.build].at(entry.unit) == Use::whole_point;
    if (is_useless && entry.build != 0) {
      --adoption.kept;
      ++adoption.repeated;
    }
    return is_useless;
  });
  return adoption;
}

}  // namespace nines::scenarios
