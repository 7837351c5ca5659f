// Finds out where the data of a deployment live. The same installation gets the same names from its values and from its manifests.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "scenarios/reader/import/brokers.hpp"
#include "scenarios/reader/import/helm/chart_values.hpp"
#include "scenarios/reader/import/kubernetes/volumes.hpp"
#include "scenarios/reader/import/products/mounts.hpp"
#include "scenarios/reader/import/settings/broker_properties.hpp"

namespace nines::scenarios {

// Adds the product, the addresses and the prefix of the secondary storage, if `deployment` has one. `in` is the brokers' namespace.
void identify_service(const BrokerProperties& properties, const std::string& in, const Deployment& deployment, StoreIdentity& store);

// Adds the volumes of the brokers, and of the programs of their product that hold data without voting.
void identify_brokers(const Brokers& brokers, const std::vector<SeenProgram>& programs, const Lists& lists, const ImportInputs& inputs, Deployment& deployment);
// Adds the volumes of the programs that run the secondary storage, if there are any.
void identify_storage(const std::vector<SeenProgram>& programs, const Lists& lists, const ImportInputs& inputs, Deployment& deployment);
// Both for the services of a Compose file.
void identify_services(const Brokers& brokers, const std::vector<SeenProgram>& programs, const ImportInputs& inputs, Deployment& deployment);
// Adds the Kubernetes cluster to each store that has volumes in it. Call it last.
void identify_cluster(StorePart part, const StoreName& cluster, Deployment& deployment);

// The programs that a cluster's data are on: its brokers, and those that only store.
Brokers holders_of_data(const Brokers& brokers, const std::vector<SeenProgram>& programs);
void identify_release(const SeenProgram& program, StoreIdentity& store);  // Only of a search engine.
void identify_mode(const Brokers& brokers, StoreIdentity& store);
// Adds the folder of the data below the volume of this mount, and the name of the node if the product keeps its data under it.
void identify_folder(const SeenProgram& program, const WritableMount& mount, const ImportInputs& inputs, StoreIdentity& store);
// The same where only Camunda's settings are known. Its volume is then assumed to be mounted on its usual folder.
void identify_folder(const BrokerProperties& properties, StoreIdentity& store);
// Adds the fields of a StatefulSet that cannot change. Only those with the same `workload` are compared.
void add_fixed_fields(const std::string& workload, const Node& spec, StoreIdentity& store);

StoreName printable_name(const std::string& name, const Place& place);  // Of a resource, a namespace or a product.
StoreName name_of_class(const Said<std::string>& storage_class);
std::string plain_path(const std::string& path);  // "a/b" for "./a//b/".

// Sets both stores as the chart's templates do. `base` is the brokers' section of `values`, and `deployment` has its components.
void identify_stores_of_chart(const Asked& values, const std::string& base, const ChartValues& release, std::span<const SourceFile> files, Deployment& deployment);

}  // namespace nines::scenarios
