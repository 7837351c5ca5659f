// Chooses the programs that form the cluster, and reads from them everything that does not depend on where they run.
#pragma once

#include <span>
#include <vector>

#include "scenarios/reader/import/helm/helm.hpp"
#include "scenarios/reader/import/kubernetes/programs.hpp"
#include "scenarios/reader/import/topology.hpp"

namespace nines::scenarios {

struct PlainKafkaFiles;

using Brokers = std::vector<const SeenProgram*>;  // All are of one product.

// What every reader needs in addition to its own files.
struct ImportInputs {
  std::span<const SourceFile> files;
  const ImportSettings& settings;
  const Catalogs& catalogs;
  std::vector<Configuration::File> applications{};  // Files such as application.yaml that were given next to the others.
  const RunningTopology* topology = nullptr;
  const PlainKafkaFiles* kafka = nullptr;
};

// The brokers of Camunda or, if there are none, the voting members of another product. Empty if there are neither. It fails for several products.
Result<Brokers> choose_brokers(const std::vector<SeenProgram>& programs, Errors& warnings);

// Why a product among the programs is not simulated. Empty if there is no particular reason.
Errors why_no_brokers(const std::vector<SeenProgram>& programs);

int processes_of(const Brokers& brokers);

// Reads profile, size, settings, resources and components. `programs` are the brokers' neighbours. If no setting gives the number of brokers, it is
// the number of their processes and not `is_given`.
Result<void> read_brokers(const Brokers& brokers, const std::vector<SeenProgram>& programs, const ImportInputs& inputs, Deployment& deployment);

// Call it when the number of brokers is final. It applies the running topology, and checks the replication.
Result<void> finish_brokers(const ImportInputs& inputs, Deployment& deployment);

}  // namespace nines::scenarios
