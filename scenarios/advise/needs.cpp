#include "scenarios/advise/needs.hpp"

#include "analysis/report/words.hpp"
#include "analysis/stats/text.hpp"

namespace nines::scenarios {

bool is_camunda(const Needs& needs) { return needs.profile.starts_with("camunda-") || needs.profile.starts_with("zeebe-"); }

const char* load_words(const Needs& needs) { return is_camunda(needs) ? "process instances" : "appends"; }

std::vector<std::string> assumptions_of(const Needs& needs) {
  std::vector<std::string> all;
  if (!needs.per_s && !needs.peak_per_s) all.push_back(analysis::rate_said(Needs::usual_load) + " of load");
  if (!needs.uptime && !needs.promise) all.push_back(analysis::shortest(100 * Needs::usual_uptime) + " % availability");
  if (!needs.zones) all.emplace_back(is_camunda(needs) ? "three zones (Camunda's reference architecture)" : "three zones");
  if (needs.start) return all;  // The scenario says the rest.
  all.emplace_back(needs.allows_more_regions() ? "regions joined by peering (costs.interconnect)" : "one region");
  if (!needs.lost_data) all.emplace_back("a daily backup in another region");
  if (!needs.platform) all.emplace_back("Kubernetes");
  if (needs.clients.empty()) all.emplace_back("clients inside the region");
  if (needs.coverage.empty()) all.emplace_back("people on call around the clock");
  all.emplace_back(is_camunda(needs) ? "0.5 KiB of data and one task in each process" : "entries of 1 KiB");
  return all;
}

}  // namespace nines::scenarios
