// Reads the disk of the brokers from Kubernetes resources.
#pragma once

#include <string>

#include "scenarios/import/kubernetes/programs.hpp"

namespace nines::scenarios {

struct DataVolume {
  Said<std::optional<double>> bytes;
  Said<std::string> storage_class;  // Its name, or that of the default class among the resources.
  Said<bool> is_lost;               // The data is lost with the pod.
  bool is_in_memory = false;
};

// Looks at the volume that is mounted for the data, at its PersistentVolumeClaim, and at the claim templates of the StatefulSet.
Result<DataVolume> data_volume_of(const SeenProgram& broker, const Lists& lists);

// Sets the disk and chooses the price catalogue. `deployment` has its regions and pools.
void take_volume(const DataVolume& volume, const Lists& lists, const Catalogs& catalogs, Deployment& deployment);

}  // namespace nines::scenarios
