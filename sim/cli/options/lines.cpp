#include "sim/cli/options/lines.hpp"

#include <nlohmann/json.hpp>

#include "analysis/stats/metric_json.hpp"

namespace nines::scenarios {
namespace {

using Json = nlohmann::ordered_json;

std::string line(const Json& object) { return object.dump(-1, ' ', false, Json::error_handler_t::replace) + '\n'; }

const char* word(analysis::Verdict verdict) {
  switch (verdict) {
    case analysis::Verdict::passed: return "passed";
    case analysis::Verdict::failed: return "failed";
    case analysis::Verdict::undecided: break;
  }
  return "undecided";
}

}  // namespace

std::string json_lines(const analysis::Report& report) {
  std::string out;
  for (const analysis::Metric& metric : report.metrics) {
    Json one = {{"scenario", report.provenance.scenario}, {"metric", metric.name}};
    one.update(analysis::json_of<Json>(metric));
    out += line(one);
  }
  for (const analysis::Expectation& expected : report.expectations)
    out += line({{"scenario", report.provenance.scenario}, {"expect", expected.text}, {"verdict", word(expected.verdict)}, {"because", expected.because}});
  return out;
}

}  // namespace nines::scenarios
