// Small clusters with restores, failovers and disruption budgets, under a few frequent faults.
#pragma once

#include <stdexcept>
#include <string>

#include "scenarios/reader/schema/resources.hpp"
#include "scenarios/reader/translate/translate.hpp"

namespace nines::scenarios::operated {

struct Design {
  int regions, brokers, partitions, replication;
  std::string faults, operations;
};

inline std::string lognormal(const std::string& median) { return "{lognormal: {median: " + median + ", sigma: 0.8}}"; }

inline std::string fault(const std::string& name, const std::string& scope, const std::string& effect, int per_year, const std::string& duration) {
  return "  " + name + ": {scope: " + scope + ", effect: " + effect + ", rate: " + std::to_string(per_year) + "/year, duration: " + duration + "}\n";
}

inline world::Options world_of(const Design& design) {
  static const auto catalogs = read_catalogs(embedded_files("catalog"));
  const bool two = design.regions == 2;
  const std::string brokers = std::to_string(design.brokers);
  std::string text = "apiVersion: nines/v1\nkind: Scenario\nmetadata: {name: operated}\ncatalogs: {faults: none}\ntopology:\n";
  text += std::string("  regions: [{name: eu-west-1, zones: [a, b, c]}") + (two ? ", {name: eu-central-1, zones: [a, b, c]}]\n" : "]\n");
  text += std::string("  nodePools: {brokers: {zones: [eu-west-1/*") + (two ? ", eu-central-1/*" : "") + "], nodes: " + (two ? "6" : brokers) + "}}\n";
  text += "cluster: {profile: camunda-8.9, state: 1MiB, brokers: " + brokers + ", partitions: " + std::to_string(design.partitions) +
          ", replication: " + std::to_string(design.replication) + "}\n";
  text += "operations: {" + design.operations + "}\nfaults:\n" + design.faults;
  const auto scenario = read_scenario(text, "operated.yaml", *catalogs, {});
  if (!scenario) throw std::runtime_error(scenario.error().front().what);
  return to_world(*scenario);
}

}  // namespace nines::scenarios::operated
