// Tests the names of the subjects in which two scenarios differ.
#include "sim/commands/compare/changes.hpp"

#include <algorithm>

#include <gtest/gtest.h>

#include "tests/sim/run/library.hpp"

namespace nines::scenarios {
namespace changes_test {

using Subjects = std::vector<std::string>;

Subjects between(const std::string& base, const std::string& head, const std::vector<Setting>& settings = {}) {
  return subjects_of(changed_settings(library(base), library(head, settings)));
}

// The second scenario of each pair asks a question about one subject. The pair must differ only in that subject.
TEST(Changes, PairsOfTheLibraryDifferInWhatTheyAsk) {
  EXPECT_EQ(between("camunda-single-node", "camunda-single-node-backups"), Subjects{"backups"});
  EXPECT_EQ(between("camunda-single-zone", "camunda-three-zones"), Subjects{"regions and zones"});
  EXPECT_EQ(between("camunda-three-zones", "camunda-six-brokers"), Subjects{"the cluster size"});
  EXPECT_EQ(between("camunda-two-regions", "camunda-two-regions-failover"), Subjects{"failover between regions"});
  EXPECT_EQ(between("camunda-identity-bundled", "camunda-identity-external"), Subjects{"the components"});
  EXPECT_EQ(between("camunda-replication-one", "camunda-replication-two"), Subjects{"the number of replicas"});
}

TEST(Changes, WhatElseDiffersIsNamed) {
  EXPECT_EQ(
      between("camunda-single-node", "camunda-single-node-backups", {{"catalogs.faults", "public-cloud"}, {"cluster.load.processInstances", "50/s"}}),
      (Subjects{"the failures", "the load", "backups"}));
}

// Machines, disks and traffic each have one row with both amounts, whatever their types, numbers and regions.
TEST(Changes, ItemsOfTwoBillsArePairedByTheirPurpose) {
  const std::vector<Setting> other{{"topology.regions", "[{name: eu-central-1, zones: [a, b, c]}]"},
                                   {"topology.nodePools.brokers.zones", "eu-central-1/*"},
                                   {"topology.nodePools.brokers.type", "c6i.2xlarge"},
                                   {"topology.nodePools.brokers.nodes", "6"}};
  const Scenario base = library("camunda-three-zones");
  const analysis::Table sheet = bill_difference(base, library("camunda-three-zones", other)).value();
  const auto rows_with = [&](const char* words) {
    return std::count_if(sheet.rows.begin(), sheet.rows.end(), [&](const auto& row) {
      return std::any_of(row.begin(), row.end(), [&](const analysis::Cell& cell) { return cell.text.find(words) != std::string::npos; });
    });
  };
  EXPECT_EQ(rows_with("nodes of pool 'brokers'"), 1);
  EXPECT_EQ(rows_with("brokers of pool 'brokers'"), 1);
}

}  // namespace changes_test
}  // namespace nines::scenarios
