#include "analysis/exact/rates.hpp"

namespace nines::analysis {

bool comes_regularly(const failure::Mode& mode) { return mode.up_time.kind == Law::Kind::fixed && mode.up_time.mean_s() < seconds(year); }

std::vector<double> fault_rates(const failure::Site& site, const std::vector<failure::Mode>& modes) {
  std::vector<double> rates;
  rates.reserve(modes.size());
  for (const failure::Mode& mode : modes)
    rates.push_back(static_cast<double>(failure::elements_of(site, mode).size()) / (mode.up_time.sample_mean_s() + mode.duration.sample_mean_s()));
  return rates;
}

}  // namespace nines::analysis
