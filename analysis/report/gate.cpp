#include "analysis/report/gate.hpp"

#include <algorithm>

#include "analysis/report/layout.hpp"
#include "analysis/report/verdict_gates.hpp"

namespace nines::analysis {

Verdict worst(const std::vector<Gate>& gates) {
  const auto some = [&](Verdict verdict) {
    return std::any_of(gates.begin(), gates.end(), [&](const Gate& gate) { return gate.counts && gate.verdict == verdict; });
  };
  return some(Verdict::failed) ? Verdict::failed : some(Verdict::undecided) ? Verdict::undecided : Verdict::passed;
}

std::string headline(const Report& report) {
  std::string out;
  for (const Chapter& chapter : chapters(report)) {
    if (chapter.headline.empty()) continue;
    out += (out.empty() ? "" : "; ") + (chapter.cluster.empty() ? std::string() : chapter.cluster + ": ") + chapter.headline.front();
  }
  return out.empty() ? "no result yet" : out;
}

}  // namespace nines::analysis
