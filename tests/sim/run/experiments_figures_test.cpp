// Published experiments on clusters whose quorum was intact, next to the figures of nines. With NINES_REGENERATE=1 the test writes its table into
// tests/README.md. Dates name posts of the zeebe-chaos blog, and numbers name issues of camunda/camunda.
#include <algorithm>
#include <stdexcept>

#include "analysis/report/words.hpp"
#include "models/workload/storage.hpp"
#include "models/world/starts.hpp"
#include "scenarios/reader/schema/resources.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/commands/incident/incident.hpp"
#include "sim/run/source/source.hpp"
#include "tests/reference/recorded_errors.hpp"
#include "tests/sim/run/load_test.hpp"

namespace nines::scenarios {
namespace experiments_figures_test {

using Settings = std::vector<Setting>;

// The cluster of Camunda's load tests. Its "realistic" load writes 6,900 records a second, and has a payload of 11 KB.
Scenario load_test(const Settings& settings) {
  Settings all{{"cluster.load", "{processInstances: 51/s, tasksPerInstance: 2, recordsPerInstance: 135, payload: 11KB}"},
               {"cluster.components", "{secondaryStorage: {nodePool: data, resources: {cpu: 7}}}"}};
  all.insert(all.end(), settings.begin(), settings.end());
  const auto scenario = read_scenario(load_test_text, "load-test.yaml", embedded_catalogs(), all);
  if (!scenario) throw std::runtime_error(scenario.error().front().what);
  return *scenario;
}

workload::Deployment deployed(const Scenario& scenario) { return deployment_of(scenario, to_world(scenario), 0); }

double carried_per_s(const Settings& settings) {
  const workload::Deployment deployment = deployed(load_test(settings));
  return workload::capacity(deployment, healthy(deployment)).per_s;
}

failure::StartSteps start_of(const Settings& settings) { return world::slowest_start(to_world(load_test(settings)), 0); }

// Instances a second that an incident completes during a fault of 40 s, from 10 s after its beginning on.
double completed_during(const std::string& fault, Settings settings) {
  settings.push_back({"incidents.x", "{length: 50s, script: [{at: 10s, fault: " + fault + ", on: brokers-0, for: 1min}]}"});
  const Scenario scenario = load_test(settings);
  const Played played = play(scenario, scenario.incidents.front(), 1).value();
  double completed = 0;
  for (const workload::Interval& interval : played.timeline.intervals)
    if (interval.from >= Instant{20s}) completed += static_cast<double>(interval.counts.completed);
  return completed / 30;
}

struct Experiment {
  enum class Bound : std::uint8_t { near, at_most };  // near: within a factor of 1.5.
  std::string source, what, unit;
  double measured = 0, ours = 0;
  const char* fitted = "no";
  Bound bound = Bound::near;
};

std::vector<Experiment> on_exports_and_disks() {
  const Scenario usual = load_test({});
  const workload::Deployment deployment = deployed(usual);
  const Setting slow_storage{"topology.nodePools.data.disk.type", "hdd"}, slow_brokers{"topology.nodePools.brokers.disk.type", "hdd"};
  const Settings limited{{"cluster.load", "{processInstances: 150/s}"}, {"cluster.flowControl.writes.limit", "400/s"}};
  const Settings slow_leader{{"cluster.profile", "camunda-8.5"},
                             {"cluster.partitions", "1"},
                             {"cluster.load", "{processInstances: 77/s, payload: 32KiB}"},
                             {"faults.delay", "{scope: node, effect: slow, extraDelay: 50ms, rate: 1/year, duration: 30min}"}};
  return {{"2026-06-18", "without exports, disks of 64 GiB are full after", "h", 2.4, seconds(to_world(usual).services.exporters.at(0).fills_after) / 3600},
          {"2026-06-18", "the backlog drains at", "records/s", 8200, workload::export_capacity(deployment, healthy(deployment), 0)},
          {"2026-06-19", "throughput with Elasticsearch on hard disks", "instances/s", 15.1, carried_per_s({slow_storage}), "yes"},
          {"2026-06-19", "throughput with brokers on hard disks", "instances/s", 25, carried_per_s({slow_brokers})},
          {"2024-07-25", "a partition with a write limit of 400/s writes", "records/s", 400, carried_per_s(limited) * 49 / 3},
          {"2021-07-06", "of 77/s, a leader that is 100 ms slower completes", "instances/s", 7, completed_during("delay", slow_leader), "no",
           Experiment::Bound::at_most}};
}

std::vector<Experiment> on_starts() {
  std::vector<Experiment> all{{"13775", "opening three partitions of 7 GB takes", "s", 30, start_of({{"cluster.state", "7GB"}}).open_s, "yes"}};
  for (const auto& [gb, measured_s] : {std::pair{1, 20.0}, {2, 40}, {4, 80}, {8, 170}})
    all.push_back({"938", fmt::format("a snapshot of {} GB arrives after", gb), "s", measured_s,
                   start_of({{"cluster.state", fmt::format("{}GB", gb)}, {"cluster.partitions", "1"}}).snapshot_s, "yes"});
  for (const auto& [ms, measured_s] : {std::pair{100, 120.0}, {200, 180}}) {
    const std::string distance = fmt::format("[{{between: [europe-west1/a, europe-west1/b], rtt: {{p50: {}ms, p99: 250ms}}}}]", ms);
    all.push_back({"16768", fmt::format("the same for 1 GB and a round trip of {} ms", ms), "s", measured_s,
                   start_of({{"cluster.state", "1GB"}, {"topology.distances", distance}}).snapshot_s, "yes"});
  }
  // The size of this log is that of ten tasks, although the post says one.
  for (const auto& [minutes, measured_s] : {std::pair{2, 273.0}, {5, 298}, {15, 442}, {30, 796}, {60, 1234}}) {
    const Scenario scenario = load_test({{"cluster.load", "{processInstances: 50/s, tasksPerInstance: 10}"},
                                         {"cluster.state", "160MiB"},
                                         {"operations.backup", fmt::format("{{every: {}min, continuous: true}}", minutes)}});
    const Law start = scenarios::start_of(scenario.operations.value().backup.value(), backup_bytes(scenario, scenario.clusters.front()));
    all.push_back(
        {"2026-03-19", fmt::format("after a restore of {} min of log, brokers start in", minutes), "s", measured_s, start.sample_mean_s(), "yes"});
  }
  for (const auto& [minutes, measured_s] : {std::pair{15, 442.0}, {30, 796}, {60, 1234}}) {
    const Settings settings{{"cluster.load", "{processInstances: 50/s, tasksPerInstance: 10}"}, {"cluster.raft.snapshotPeriod", fmt::format("{}min", minutes)}};
    all.push_back({"2026-03-19", fmt::format("a restart with {} min of log, against the same times", minutes), "s", measured_s,
                   start_of(settings).replay_s, "yes"});
  }
  return all;
}

TEST(PublishedExperiments, AreWithinAFactorOfOneAndAHalf) {
  using enum Experiment::Bound;
  std::string table = "| source | what | measured | `nines` | fitted |\n|---|---|---|---|---|\n";
  for (const std::vector<Experiment>& experiments : {on_exports_and_disks(), on_starts()})
    for (const Experiment& one : experiments) {
      const double factor = std::max(one.ours / one.measured, one.measured / one.ours);
      EXPECT_TRUE(one.bound == at_most ? one.ours <= one.measured : factor <= 1.5) << one.what << ": " << one.ours;
      table += fmt::format("| {} | {} | {}{} {} | {} {} | {} |\n", one.source, one.what, one.bound == at_most ? "at most " : "",
                           analysis::said(one.measured), one.unit, analysis::said(one.ours), one.unit, one.fitted);
    }
  reference::expect_recorded("tests/README.md", "<!-- PublishedExperiments -->\n", table, "<!-- end of PublishedExperiments -->");
}

}  // namespace experiments_figures_test
}  // namespace nines::scenarios
