// Finds out which cloud a deployment runs in, and which regions and machines to assume there if the user names none.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "scenarios/reader/import/helm/helm.hpp"
#include "scenarios/reader/import/kubernetes/scheduling.hpp"
#include "scenarios/reader/import/values.hpp"

namespace nines::scenarios {

struct Cloud {
  std::string_view name;  // The name of its price catalogue: "gcp".
  std::string_view title;
  std::string_view machine;               // The usual machine: 4 cores and 16 GiB.
  std::vector<std::string_view> regions;  // In the order in which they are assumed.
};

// Null if the name of the storage class is that of no cloud.
const Cloud* cloud_of_storage(std::string_view storage_class);
// The disk type of a storage class, by its name or by the type in its parameters, such as "Premium_LRS". Empty if the text names no known type.
std::string disk_of_storage(std::string_view storage_class);

struct ChosenCloud {
  const Cloud* cloud = nullptr;  // Never null.
  std::string how;               // Empty if nothing names a cloud, so that AWS is assumed.
  Said<std::string> machine;     // Of the nodes that the values select; empty if they name none.
};

// What the brokers' pods say about their cloud.
struct CloudSigns {
  NodeChoice nodes;
  std::string region;  // A result of region_of.
  Said<std::string> storage_class{};
  const Node* account_annotations = nullptr;  // Of their service account.
};

// The cloud of --machine or --region; otherwise that of the nodes that the brokers select, of the region, of the storage class or of the account.
ChosenCloud choose_cloud(const CloudSigns& signs, const ImportSettings& settings, const Catalogs& catalogs);
// The same for the section `base` of Helm values.
ChosenCloud choose_cloud(Asked& asked, const std::string& base, const ImportSettings& settings, const std::string& region, const Catalogs& catalogs);

// The region that has these zones, by their names: "westeurope-1" is in westeurope. Empty if no cloud has such a region.
std::string region_of_zones(const std::vector<std::string>& zones, const Catalogs& catalogs);
// The region that the brokers' rules or their first named zone give; empty if they give none.
std::string region_of(const Scheduling& scheduling, const Deployment& deployment, const Catalogs& catalogs);

// The names of `count` zones of a region: those of the cloud, or letters if it has fewer.
std::vector<std::string> zone_names(const Cloud& cloud, const std::string& region, int count, const Catalogs& catalogs);

// Whether the name or the driver of a storage class stands for folders or disks of the nodes.
bool is_storage_of_node(std::string_view storage_class);
// Whether it is known to stand for volumes that another node can attach. Both are false for an unknown class.
bool outlives_nodes(std::string_view storage_class);

}  // namespace nines::scenarios
