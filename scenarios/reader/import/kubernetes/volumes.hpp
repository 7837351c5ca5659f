// Reads the disk of the brokers from Kubernetes resources.
#pragma once

#include <string>
#include <vector>

#include "scenarios/reader/import/kubernetes/programs.hpp"

namespace nines::scenarios {

struct DataVolume {
  Said<std::optional<double>> bytes;
  Said<std::string> storage_class;  // Its name, or that of the default class among the resources.
  Said<bool> is_lost;               // The data is lost with the pod.
  bool is_in_memory = false;
  bool is_on_host = false;                         // A directory of the node, which outlives a pod that returns to it.
  std::string name{};                              // Of its claims, without the number of the pod, or of that directory. Empty if there are none.
  std::string mounted_as{};                        // The name of the volume in the pod.
  const Node* claim = nullptr;                     // Or its template.
  failure::Holder holder = failure::Holder::node;  // What the data end with, if `is_lost` is true.
};

// Looks at the volume that is mounted for the data, at its PersistentVolumeClaim, and at the claim templates of the StatefulSet.
Result<DataVolume> data_volume_of(const SeenProgram& broker, const Lists& lists);
Result<DataVolume> named_volume_of(const SeenProgram& broker, const std::string& name, const Lists& lists);  // The same for a known volume.
DataVolume volume_of_storage(const SeenProgram& program, const Lists& lists);  // The same for the secondary storage. It ignores mistakes.

// The server, path or id that a volume of a pod or a PersistentVolume names. It may hold secrets.
std::string location_of_volume(const Node& volume);

// The words that say most about the disks of a storage class: the parameters or the driver of a StorageClass among the resources, or else its name.
// Without a name, the default class counts.
Said<std::string> described_class(Said<std::string> storage_class, const Lists& lists);
// The disk type for such words, or empty; and the type to assume otherwise. `deployment` has its prices.
std::string disk_of_class(const std::string& words, const Deployment& deployment);
Said<std::string> assumed_disk(const std::string& words, const Deployment& deployment);

// Sets `loses_disk` unless the brokers' class is known to keep its volumes off the nodes, and warns of what is not known. Call it after choose_catalogs().
void take_lifetime_of_class(const Said<std::string>& words, Deployment& deployment);

// A group of equal nodes of the secondary storage.
struct StorageVolumes {
  int nodes = 0;
  DataVolume volume;
  bool holds_data = true;
};
// Sets the size and the type of the storage's disks, and notes nodes without a volume. Call it after choose_catalogs().
void take_storage_volumes(const std::vector<StorageVolumes>& groups, const Lists& lists, Deployment& deployment);
// The same for the programs that run the secondary storage, if there are any.
void take_storage_volumes(const std::vector<SeenProgram>& programs, const Lists& lists, Deployment& deployment);

// Sets `lifetime` if the data end sooner than their node.
void take_lifetime(const DataVolume& volume, Deployment& deployment);

// Sets the disk and chooses the price catalogue. `deployment` has its regions and pools.
void take_volume(const DataVolume& volume, const Lists& lists, const Catalogs& catalogs, Deployment& deployment);

}  // namespace nines::scenarios
