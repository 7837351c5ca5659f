// The values name the cloud by a disk, a machine, a zone or a label. The region, the machine and the prices are then those of the same cloud.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/scenarios/reader/import/imports.hpp"

namespace nines::scenarios {
namespace cloud_test {

using testing::HasSubstr;

struct Place {
  std::string region, zone, machine, disk, prices;
  friend bool operator==(const Place&, const Place&) = default;
  friend void PrintTo(const Place& place, std::ostream* out) {
    *out << place.region << ' ' << place.zone << ' ' << place.machine << ' ' << place.disk << ' ' << place.prices;
  }
};

Place place_of(const std::string& orchestration, const ImportSettings& settings = {}) {
  const Imported imported = import_helm({"orchestration: {" + orchestration + "}\n"}, settings);
  EXPECT_EQ(imported.errors, "");
  if (imported.scenario.topology.regions.empty()) return {};
  const auto& region = imported.scenario.topology.regions.front();
  const auto& pool = imported.scenario.topology.pools.front();
  return {region.name, region.zones.front().name, pool.type, pool.disk.type, imported.scenario.catalogs.prices};
}

TEST(ImportedCloud, IsThatOfTheStorageClass) {
  EXPECT_EQ(place_of("pvcStorageClassName: premium-rwo"), (Place{"us-central1", "us-central1/a", "n2-standard-4", "pd-ssd", "gcp"}));
  EXPECT_EQ(place_of("pvcStorageClassName: standard-rwo"), (Place{"us-central1", "us-central1/a", "n2-standard-4", "pd-balanced", "gcp"}));
  EXPECT_EQ(place_of("pvcStorageClassName: managed-csi-premium"), (Place{"eastus", "eastus/1", "Standard_D4s_v5", "premium-ssd", "azure"}));
  EXPECT_EQ(place_of("pvcStorageClassName: ebs-gp3"), (Place{"us-east-1", "us-east-1/a", "m6i.xlarge", "gp3", "aws"}));
}

TEST(ImportedCloud, AnUnknownClassIsNoDiskOfACloud) {
  const auto is_lost = [](const std::string& name) {
    return import_helm({"orchestration: {pvcStorageClassName: " + name + "}\n"}).text.find("{effect: replace}") != std::string::npos;
  };
  for (const std::string name : {"fast", "premium", "shared-rwo", "unmanaged", "minio1", "longhorn", "ceph-nvme"}) {
    EXPECT_EQ(place_of("pvcStorageClassName: " + name).disk, "unknown-class") << name;
    EXPECT_EQ(is_lost(name), name != "longhorn" && name != "ceph-nvme") << name;
  }
  for (const char* name : {"ebs-sc", "managed-csi", "nfs-client"}) EXPECT_FALSE(is_lost(name)) << name;
  EXPECT_THAT(import_helm({"orchestration: {pvcStorageClassName: fast}\n"}).warnings,
              HasSubstr("assumes that a broker loses its data when its node is lost"));
}

TEST(ImportedCloud, TheDriverOfAClassSaysThatItOutlivesNodes) {
  const Imported imported =
      import_helm({"orchestration: {pvcStorageClassName: fast}\n"
                   "global: {extraManifests: [{kind: StorageClass, metadata: {name: fast}, provisioner: ebs.csi.aws.com}]}\n"});
  EXPECT_THAT(imported.text, testing::AllOf(HasSubstr("type: gp3"), testing::Not(HasSubstr("effect: replace"))));
}

TEST(ImportedCloud, IsThatOfTheNodes) {
  EXPECT_EQ(place_of("nodeSelector: {kubernetes.azure.com/agentpool: brokers}").prices, "azure");
  EXPECT_EQ(place_of("serviceAccount: {annotations: {iam.gke.io/gcp-service-account: a@b}}").prices, "gcp");
  EXPECT_EQ(place_of("nodeSelector: {node.kubernetes.io/instance-type: n2-standard-8}"),
            (Place{"us-central1", "us-central1/a", "n2-standard-8", "pd-ssd", "gcp"}));
  EXPECT_EQ(place_of("nodeSelector: {topology.kubernetes.io/zone: europe-west1-c}"),
            (Place{"europe-west1", "europe-west1/europe-west1-c", "n2-standard-4", "pd-ssd", "gcp"}));
}

TEST(ImportedCloud, IsThatOfTheZones) {
  EXPECT_EQ(place_of("nodeSelector: {topology.kubernetes.io/zone: westeurope-2}"),
            (Place{"westeurope", "westeurope/westeurope-2", "Standard_D4s_v5", "premium-ssd", "azure"}));
  EXPECT_THAT(import_helm({"global: {multiregion: {regions: 2}}\norchestration: {clusterSize: 4, pvcStorageClassName: managed-csi}\n"}).text,
              HasSubstr("catalogs: {prices: azure, distances: azure}"));
}

TEST(ImportedCloud, IsThatOfTheUsersRegion) {
  EXPECT_EQ(place_of("clusterSize: 3", {.regions = {"westeurope"}}), (Place{"westeurope", "westeurope/1", "Standard_D4s_v5", "premium-ssd", "azure"}));
  // A disk of Google in a region of AWS has no price in either catalogue.
  EXPECT_EQ(place_of("pvcStorageClassName: premium-rwo", {.regions = {"us-east-1"}}).prices, "none");
}

TEST(ImportedCloud, IsNamedAsAnAssumption) {
  EXPECT_THAT(import_helm({"orchestration: {pvcStorageClassName: premium-rwo}\n"}).text,
              HasSubstr("assumed: a region of Google Cloud, based on a.yaml:1 orchestration.pvcStorageClassName premium-rwo (--region)"));
}

}  // namespace cloud_test
}  // namespace nines::scenarios
