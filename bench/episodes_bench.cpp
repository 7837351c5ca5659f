// The precision of the simulated downtime for a second of CPU, with episodes of rare faults and with plain years alone. Nothing is solved. An "event"
// is one unit of precision, the inverse of the variance. So the ratio of times per event is that of the variances for the same CPU time.
// The checksum is the fingerprint of the plain years, which episodes must not change.
#include <cmath>
#include <cstdlib>
#include <memory>
#include <string>

#include "bench/bounds.hpp"
#include "scenarios/reader/schema/resources.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/engine/cluster/simulate.hpp"
#include "sim/run/source/source.hpp"
#include "sim/sampling/episodes/episode_estimates.hpp"
#include "sim/sampling/episodes/episode_sampler.hpp"
#include "tests/reference/drawn_scenario.hpp"

namespace nines::bench {
namespace {

constexpr std::uint64_t replications = 500, seed = 1;
using Plan = std::shared_ptr<const world::Plan>;

// Both return the variance of the downtime's mean, in seconds of one replication.
double plain_variance(const Plan& plan, analysis::Summary& summary) {
  for (std::uint64_t r = 0; r < replications; ++r) summary.add(world::simulate(plan, seed, r));
  analysis::Spread spread;
  for (const double down_s : summary.downtime_s(0)) spread.add(down_s);
  return spread.squares() / (replications * (replications - 1));
}

double sampled_variance(const Plan& plan, analysis::Summary& summary) {
  const analysis::EpisodeSampler sampler(plan, replications);
  analysis::EpisodeSums sums;
  for (std::uint64_t r = 0; r < replications; ++r) {
    const analysis::SampledReplication sampled = sampler.simulate(seed, r);
    summary.add(sampled.record);
    sums.merge(sampled.sums);
  }
  const auto estimates = analysis::EpisodeEstimates::of(plan->options, sums, replications).value();
  return estimates.rate({analysis::Measure::Kind::down}).variance() * std::pow(seconds(plan->options.horizon), 2);
}

void precision(benchmark::State& state, const std::string& name, double (*variance_of)(const Plan&, analysis::Summary&)) {
  const std::string text = name.starts_with("drawn-") ? reference::drawn_with_catalog(std::stoull(name.substr(name.find('-') + 1)))
                                                      : scenarios::library_file(name).value().text;
  const auto plan = std::make_shared<const world::Plan>(scenarios::to_world(scenarios::read_scenario(text, name, scenarios::embedded_catalogs()).value()));
  analysis::Summary summary(plan->options);
  double variance = 0;
  for (auto _ : state) variance = variance_of(plan, summary);
  report(state, static_cast<std::uint64_t>(1e12 / variance), summary.totals().history);
}

std::string add_pair(const std::string& scenario) {
  const std::string name = "episodes/" + scenario;
  benchmark::RegisterBenchmark(name.c_str(), precision, scenario, sampled_variance)->Iterations(1)->Unit(benchmark::kMillisecond);
  benchmark::RegisterBenchmark((name + "/plain").c_str(), precision, scenario, plain_variance)->Iterations(1)->Unit(benchmark::kMillisecond);
  return name;
}

bool declare() {
  for (const char* scenario : {"camunda-bare-metal", "camunda-three-zones"}) {
    const std::string name = add_pair(scenario);
    at_least_faster(name, name + "/plain", 10);
  }
  // The generated scenarios take minutes, so they run only on request, and only once.
  for (int number = 1; number <= 20 && std::getenv("NINES_WHOLE_SAMPLES") != nullptr; ++number) add_pair("drawn-" + std::to_string(number));
  return run_once("episodes/drawn-");
}
const bool declared = declare();

}  // namespace
}  // namespace nines::bench
