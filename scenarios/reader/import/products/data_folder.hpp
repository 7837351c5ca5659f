// What a Compose service or a pod mounts on the folder of a broker's data.
#pragma once

#include <optional>
#include <string>

#include "scenarios/reader/import/brokers.hpp"
#include "scenarios/reader/import/kubernetes/volumes.hpp"
#include "scenarios/reader/import/products/lookup.hpp"
#include "scenarios/reader/import/products/mounts.hpp"
#include "scenarios/reader/import/settings/broker_properties.hpp"

namespace nines::scenarios {

// The setting that names the folder, also of a secondary storage. Its text is empty if a start script may replace it.
std::optional<ProductValue> setting_of_folder(const SeenProgram& program, const ImportInputs& inputs);
std::optional<ProductValue> folder_of_zeebe(const BrokerProperties& properties);
std::string first_path_in(std::string value);  // Such a setting may list several folders, or have further fields.

// The mount that holds the data of a service. Without one, the data is in the container.
WritableMount mount_of_data(const SeenProgram& service, const ImportInputs& inputs);

// The data is lost, with a warning, if one of these services keeps it in no named volume and in no folder of the host.
DataVolume volume_of_services(const Brokers& services, const ImportInputs& inputs, Errors& warnings);

// The volume that holds the data of the first workload. The data is lost if one of the workloads keeps it outside of a persistent volume. Where the
// data's folder is not known, the paths of the mounts decide.
Result<DataVolume> volume_of_pods(const Brokers& workloads, const Lists& lists, const ImportInputs& inputs, Errors& warnings);

}  // namespace nines::scenarios
