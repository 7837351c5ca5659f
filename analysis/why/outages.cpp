#include "analysis/why/outages.hpp"

#include <algorithm>
#include <numeric>

#include "models/base/time.hpp"
#include "models/world/recovery_times.hpp"

namespace nines::analysis {
namespace {

constexpr int lengths_of_a_mode = 128;  // Equally likely ones.

// They include the wait for working hours.
std::vector<double> lengths_s(const failure::Mode& mode) {
  world::Cases cases;
  if (mode.repair.people && !mode.repair.shift.always()) cases = world::repair_cases(mode);
  std::sort(std::begin(cases), std::end(cases));
  std::vector<double> lengths;
  lengths.reserve(lengths_of_a_mode);
  for (int i = 0; i < lengths_of_a_mode; ++i) {
    const double rank = (i + 0.5) / lengths_of_a_mode;
    lengths.push_back(cases.size() > 0 ? cases[static_cast<std::size_t>(rank * static_cast<double>(cases.size()))] : seconds(mode.duration.sample(rank)));
  }
  return lengths;
}

}  // namespace

std::vector<CompoundPoisson::Outages> outages_a_year(const Attribution& why, const std::vector<failure::Mode>& modes, double election_s, double gaps) {
  const double year_s = seconds(year);
  std::vector<CompoundPoisson::Outages> outages;
  for (std::size_t m = 0; m < why.modes.size(); ++m) {
    const Blame& blame = why.modes[m];
    double lost = blame.trigger * why.fraction() - blame.gaps, per_s = blame.losses_per_s;  // `lost` is a share of time.
    for (const auto& [length_s, a_year] : blame.handled) {
      outages.push_back({length_s, a_year});
      lost -= length_s * a_year / year_s;
      per_s -= a_year / year_s;
    }
    // The gaps of these modes last as long as their faults.
    const bool locks_out = modes[m].effect == failure::Effect::cut_clients || modes[m].effect == failure::Effect::full_disk;
    if (locks_out) {
      lost = blame.gaps;
      per_s = lost / world::mean_repair_s(modes[m]);
    }
    if (per_s > 0 && lost > 0) {
      std::vector<double> lengths = lengths_s(modes[m]);
      const double mean = std::accumulate(lengths.begin(), lengths.end(), 0.0) / lengths_of_a_mode;
      // What the handled outages leave may be mostly sampling noise. It must not turn into a few very long outages.
      if (!blame.handled.empty() && mean > 0) per_s = std::max(per_s, lost / mean);
      const double longer = mean > 0 ? lost / per_s / mean : 0;
      for (const double length : lengths) outages.push_back({length * longer, per_s * year_s / lengths_of_a_mode});
    }
    if (!locks_out && blame.gaps > 0 && election_s > 0) outages.push_back({election_s, gaps * blame.gaps * year_s / election_s});
  }
  return outages;
}

}  // namespace nines::analysis
