#include <fmt/format.h>

#include "scenarios/reader/import/helm/helm.hpp"
#include "scenarios/reader/import/kubernetes/cloud.hpp"
#include "scenarios/reader/import/kubernetes/volumes.hpp"

namespace nines::scenarios {

void choose_catalogs(const Catalogs& catalogs, Deployment& deployment, const std::string& storage_class, const std::string& storage_how) {
  const std::string machine = deployment.pools.front().type.value, region = deployment.regions.front().name;
  deployment.prices = {"none", assumed("no catalogue has prices for ") + (machine.empty() ? "unnamed machines" : machine) + " in " + region};
  for (const auto& book : catalogs.prices)
    if (!machine.empty() && cost::find_machine(*book, machine, region, cost::Purchase::on_demand) != nullptr) {
      deployment.prices = {book->name, assumed(fmt::format("this catalogue has prices for {} in {}", machine, region))};
      break;
    }
  if (deployment.disk_bytes.how.empty())
    deployment.disk_bytes = {0x1p35, assumed(services_of(deployment, catalogs) != nullptr ? "the chart's default of 32Gi" : "the files do not specify it")};
  if (deployment.loses_disk.value) {
    deployment.disk_type = {"local-nvme", deployment.loses_disk.how + ": the node's own disk"};
    return;
  }
  if (const std::string disk = disk_of_class(storage_class, deployment); !disk.empty()) {
    deployment.disk_type = {disk, storage_how + ": " + first_word(storage_class)};
    const Cloud* cloud = cloud_of_storage(storage_class);
    if (cloud != nullptr && deployment.prices.value != "none" && cloud->name != deployment.prices.value)
      deployment.prices = {"none",
                           assumed("the disk type belongs to ") + std::string(cloud->title) + ", and " + machine + " in " + region + " is not"};
    return;
  }
  deployment.disk_type = assumed_disk(storage_class, deployment);
}

}  // namespace nines::scenarios
