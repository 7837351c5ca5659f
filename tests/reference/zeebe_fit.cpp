#include "tests/reference/zeebe_fit.hpp"

#include <algorithm>
#include <cmath>
#include <fstream>
#include <sstream>
#include <utility>

#include <fmt/format.h>

#include "models/workload/capacity.hpp"
#include "models/workload/sharing.hpp"
#include "scenarios/reader/translate/deployment_of.hpp"
#include "scenarios/reader/translate/translate.hpp"
#include "sim/run/source/source.hpp"
#include "tests/support/source_path.hpp"

namespace nines::reference {
namespace zeebe_fit {

bool is_before_8_8(const std::string& profile) { return profile == "zeebe-8.5" || profile == "zeebe-8.6" || profile == "zeebe-8.7"; }

// A storage of unknown size is no limit.
std::string storage_in(const std::map<std::string, std::string>& row) {
  if (row.at("exporting") != "1") return "off";
  const std::string& cpu = row.at("storage_cpu");
  return cpu.empty() ? "{capacity: 1000000/s}" : "{replicas: 3, nodePool: data, resources: {cpu: " + cpu + "}}";
}

scenarios::Scenario scenario_of(const std::map<std::string, std::string>& row) {
  const std::string text = fmt::format(R"(apiVersion: nines/v1
kind: Scenario
metadata: {{name: measured}}
catalogs: {{prices: gcp, faults: none}}
topology:
  regions: [{{name: europe-west1, zones: [b]}}]
  nodePools:
    brokers: {{zones: europe-west1/*, nodes: {0}, type: {1}, disk: {{type: pd-ssd, size: {2}Gi}}}}
    data: {{zones: europe-west1/*, nodes: 3, type: n2-standard-8, disk: {{type: pd-ssd, size: 256Gi}}}}
cluster:
  nodePool: brokers
  profile: {3}
  brokers: {0}
  partitions: {4}
  replication: 3
  resources: {{cpu: {5}}}
  flowControl: {{writes: {10}}}
  components: {{secondaryStorage: {6}, optimize: {9}}}
  load: {{processInstances: 100/s, tasksPerInstance: {7}, payload: {8}KiB}}
)",
                                       row.at("brokers"), row.at("machine"), row.at("disk_gib"), row.at("profile"), row.at("partitions"),
                                       row.at("cpu"), storage_in(row), row.at("tasks"), row.at("payload_kib"), row.at("optimize") == "1" ? "on" : "off",
                                       row.at("write_limit").empty() ? "off" : "{limit: " + row.at("write_limit") + "/s}");
  return scenarios::read_scenario(text, "measured.yaml", scenarios::embedded_catalogs()).value();
}

double misfit(const ZeebeCosts& costs, const std::vector<LoadTest>& tests, const std::string& left_out) {
  const auto squared = [](double predicted, double measured) { return std::pow(std::log(predicted / measured), 2); };
  double sum = 0;
  for (const LoadTest& test : tests)
    if (test.source() != left_out) sum += squared(costs.predict(test), test.measured_per_s);
  const auto with_cpu = std::find_if(tests.begin(), tests.end(), [](const LoadTest& test) { return test.source() == cpu_source; });
  if (with_cpu != tests.end() && left_out != cpu_source) {
    const workload::Deployment deployment = costs.deployment(*with_cpu);
    for (const auto& [per_s, vcpus] : busy_vcpus) sum += squared(busy_vcpus_at(deployment, per_s), vcpus);
  }
  // zeebe-chaos 2024-11-14: exporting takes 25 to 30 % of the throughput. Without it, only one row would separate the two costs.
  const auto& [processing, exporter, before, from, storage, optimize] = costs.seconds;
  sum += squared(processing / (processing + exporter), 0.725);
  constexpr double weak = 0.01;  // Decides only where no row does.
  // camunda-docs, sizing-your-environment.md: Optimize takes 25 to 50 % of the throughput.
  return sum + weak * (squared(before, from) + squared(storage / (storage + optimize), 0.625));
}

// Hooke and Jeeves' search in the logarithms, also along pairs of axes: the law is a minimum of several limits, so the misfit has edges.
ZeebeCosts descend(ZeebeCosts costs, const std::vector<LoadTest>& tests, const std::string& left_out) {
  double least = misfit(costs, tests, left_out);
  const auto improves = [&](std::size_t a, double factor_a, std::size_t b, double factor_b) {
    ZeebeCosts tried = costs;
    tried.seconds.at(a) *= factor_a;
    tried.seconds.at(b) *= factor_b;
    const double off = misfit(tried, tests, left_out);
    if (off >= least) return false;
    costs = tried;
    least = off;
    return true;
  };
  for (int halvings = 0; halvings < 9; ++halvings) {
    const double step = std::exp(std::ldexp(0.25, -halvings));
    for (bool moved = true; moved;) {
      moved = false;
      for (std::size_t a = 0; a < costs.seconds.size(); ++a)
        for (std::size_t b = a; b < costs.seconds.size(); ++b)
          for (const double factor : {step, 1 / step})
            moved = improves(a, factor, b, a == b ? 1 : factor) || (a != b && improves(a, factor, b, 1 / factor)) || moved;
    }
  }
  return costs;
}

}  // namespace zeebe_fit

std::vector<LoadTest> zeebe_load_tests() {
  std::ifstream in(source_path("tests/reference/zeebe/throughput.csv"));
  std::vector<std::string> names;
  std::vector<LoadTest> tests;
  for (std::string line; std::getline(in, line);) {
    std::istringstream text(line);
    std::vector<std::string> cells;
    for (std::string cell; std::getline(text, cell, ',');) cells.push_back(cell);
    if (names.empty()) {
      names = std::move(cells);
      continue;
    }
    LoadTest& test = tests.emplace_back();
    for (std::size_t i = 0; i < names.size(); ++i) test.row[names[i]] = cells.at(i);
    const scenarios::Scenario scenario = zeebe_fit::scenario_of(test.row);
    test.deployment = scenarios::deployment_of(scenario, scenarios::to_world(scenario), 0);
    test.storage_cores = scenario.clusters.front().storage.cores;
    test.measured_per_s = std::stod(test.row.at("measured_per_s"));
  }
  return tests;
}

workload::Service ZeebeCosts::of_append(const std::string& profile) const {
  const double rest = seconds[zeebe_fit::is_before_8_8(profile) ? rest_before_8_8 : rest_from_8_8];
  // All tests have three replicas and balanced leaders, so they cannot tell these shares apart: they are an assumption.
  return {.processing_s = seconds[processing], .leader_s = 0.32 * rest, .follower_s = 0.43 * rest, .gateway_s = 0.25 * rest, .exporter_s = seconds[exporter]};
}

double ZeebeCosts::optimize_s(const std::string& profile) const { return zeebe_fit::is_before_8_8(profile) ? 0 : seconds[optimize]; }

workload::Deployment ZeebeCosts::deployment(const LoadTest& test) const {
  using workload::Service;
  workload::Deployment changed = test.deployment;
  const Service each = of_append(test.row.at("profile"));
  for (const auto cost : {&Service::processing_s, &Service::leader_s, &Service::follower_s, &Service::gateway_s, &Service::exporter_s})
    changed.service.*cost = each.*cost * changed.service.rounds;
  if (test.row.at("exporting") != "1") changed.service.exporter_s = 0;
  changed.storage.records_per_s = test.storage_cores / (seconds[storage] + (test.row.at("optimize") == "1" ? optimize_s(test.row.at("profile")) : 0));
  return changed;
}

double ZeebeCosts::predict(const LoadTest& test) const {
  const workload::Deployment changed = deployment(test);
  return workload::capacity(changed, workload::healthy(changed)).per_s;
}

// Each of three brokers leads one partition and follows two. Up to two busy vCPUs of four run at the speed of a single thread.
double busy_vcpus_at(const workload::Deployment& deployment, double per_s) {
  const workload::BrokerRole role{.led = 1.0 / 3, .held = 1, .gateway = 1.0 / 3, .replication = 3};
  return workload::usage_of(deployment.service, deployment.replication, role, per_s).cpu.usual / deployment.machines.front().speed;
}

ZeebeCosts fit_zeebe(const std::vector<LoadTest>& tests, const std::string& left_out) {
  // One start at which the partitions' threads or the storage limit every test, and one at which the CPU or the storage does.
  const ZeebeCosts a = zeebe_fit::descend({{1e-3, 5e-4, 1e-4, 1e-4, 1e-3, 5e-4}}, tests, left_out);
  const ZeebeCosts b = zeebe_fit::descend({{2e-4, 2e-4, 1e-3, 1e-3, 1e-3, 5e-4}}, tests, left_out);
  return zeebe_fit::misfit(a, tests, left_out) <= zeebe_fit::misfit(b, tests, left_out) ? a : b;
}

}  // namespace nines::reference
