// What a Compose service or a pod mounts on the folder of a broker's data.
#pragma once

#include "scenarios/import/brokers.hpp"
#include "scenarios/import/kubernetes/volumes.hpp"

namespace nines::scenarios {

// The data is lost, with a warning, if one of these services keeps it in no named volume and in no folder of the host.
DataVolume volume_of_services(const Brokers& services, const ImportInputs& inputs, Errors& warnings);

// The volume that holds the data of the first workload. The data is lost if one of the workloads keeps it outside of a persistent volume. Where the
// data's folder is not known, the paths of the mounts decide.
Result<DataVolume> volume_of_pods(const Brokers& workloads, const Lists& lists, const ImportInputs& inputs, Errors& warnings);

}  // namespace nines::scenarios
