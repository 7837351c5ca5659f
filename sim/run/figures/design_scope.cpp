#include "sim/run/figures/design_scope.hpp"

#include <algorithm>
#include <set>
#include <string>

#include "analysis/report/verdict_scope.hpp"
#include "scenarios/reader/schema/product_rules.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "sim/run/figures/expect.hpp"

namespace nines::scenarios {

analysis::VerdictScope known_scope(const Scenario& scenario) {
  using Kind = analysis::Omission::Kind;
  analysis::VerdictScope scope{.assumed = scenario.assumed};
  std::set<std::string> seen;
  const auto leave_out = [&](Kind kind, const std::string& words, const Place& place) {
    if (!words.empty() && seen.insert(words).second) scope.left_out.push_back({kind, words, place});
  };
  for (const Cluster& cluster : scenario.clusters) {
    scope.clusters.push_back(cluster.name);
    leave_out(Kind::part_of_product, product_of(cluster).words.scope, {});
  }
  for (const Error& setting : scenario.unread) leave_out(Kind::unread, setting.what, setting.place);
  return scope;
}

analysis::DesignVerdict with_scope(analysis::DesignVerdict verdict, const Scenario& scenario, const std::vector<Expectation>& lines,
                                   const analysis::Metrics& metrics) {
  double load = 0;
  for (const Cluster& cluster : scenario.clusters) load = std::max(load, demand_of(cluster));
  std::vector<analysis::Expectation> judged = judge(lines, metrics);
  note_guesses(lines, metrics, judged, load);
  put_scope(known_scope(scenario), judged, metrics, verdict);
  return verdict;
}

}  // namespace nines::scenarios
