#include "scenarios/reader/schema/open_settings.hpp"

#include <gtest/gtest.h>

namespace nines::scenarios::open_settings_test {

// `keys` are those of the scenario after the import, and come from `file`.
bool is_open(const std::string& setting, const std::string& keys, const std::string& file = "mine.yaml") {
  Basis basis;
  basis.files = {{"values.yaml", {}}};
  basis.settings = {{.name = setting, .value = {}, .place = {}, .may_matter = true}};
  return !open_settings(parse_yaml(keys, file).value(), basis).empty();
}

TEST(OpenSettings, AreClosedByTheUsersOwnValue) {
  for (const char* name : {"CAMUNDA_CLUSTER_REPLICATIONFACTOR", "zeebe.broker.cluster.replicationFactor", "default.replication.factor"}) {
    EXPECT_FALSE(is_open(name, "cluster: {replication: 3}"));
    EXPECT_TRUE(is_open(name, "cluster: {replication: 3}", "values.yaml")) << "the import has assumed it";
    EXPECT_TRUE(is_open(name, "cluster: {brokers: 3}"));
  }
  EXPECT_TRUE(is_open("offsets.topic.replication.factor", "cluster: {replication: 3}"));
  EXPECT_FALSE(is_open("min.insync.replicas", "cluster: {inSync: {minReplicas: 2}}"));
}

TEST(OpenSettings, AreClosedByAConfirmationOfTheirName) {
  EXPECT_FALSE(is_open("orchestration.command", "confirmed: [other, orchestration.command]"));
  EXPECT_TRUE(is_open("orchestration.command", "confirmed: [orchestration]"));
}

}  // namespace nines::scenarios::open_settings_test
