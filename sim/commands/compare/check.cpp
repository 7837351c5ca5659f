#include "sim/commands/compare/check.hpp"

#include <utility>

#include "analysis/report/layout.hpp"

namespace nines::scenarios {

Check passed_check(std::string text, std::string because, analysis::Gate::Row row, Check::Finding finding) {
  return {.gate = {.text = std::move(text), .verdict = analysis::Verdict::passed, .because = std::move(because), .row = std::move(row)}, .finding = finding};
}

Check failed_check(std::string text, std::string summary, std::string because, analysis::Gate::Row row) {
  Check check = passed_check(std::move(text), std::move(because), std::move(row), Check::Finding::worse);
  check.gate.verdict = analysis::Verdict::failed;
  check.gate.summary = std::move(summary);
  return check;
}

std::vector<ClusterPair> cluster_pairs(const Side& base, const Side& head) {
  if (base.scenario == nullptr || head.scenario == nullptr) return {};
  const std::vector<Cluster>&before = base.scenario->clusters, &after = head.scenario->clusters;
  std::vector<ClusterPair> pairs;
  for (std::size_t h = 0; h < after.size(); ++h)
    for (std::size_t b = 0; b < before.size(); ++b)
      if (before[b].name == after[h].name || (before.size() == 1 && after.size() == 1))
        pairs.push_back({b, h, after.size() == 1 ? "" : " of " + analysis::plain(after[h].name)});
  return pairs;
}

}  // namespace nines::scenarios
