// Reads what a running Zeebe says about itself: the answer of /v2/topology, and `zbctl status` as text or JSON.
#pragma once

#include <string_view>

#include "scenarios/reader/import/deployment.hpp"

namespace nines::scenarios {

struct RunningTopology {
  Said<int> brokers, partitions, replication;
  Said<std::string> version;          // "8.8.4"; may be empty.
  Said<bool> is_on_kubernetes;        // The names of the hosts are those of a StatefulSet.
  Said<broker::Partitions> replicas;  // Empty if they follow Zeebe's round robin, or if the list is incomplete.
  Errors warnings;
  Said<int> regions{};  // Given if the brokers alternate between several namespaces, as those of Camunda's chart do in several regions.
};

bool is_status_text(std::string_view text);
bool is_topology(const Node& document);

// Limits: those of `read_documents`, 2,000 brokers and 20,000 partitions.
Result<RunningTopology> read_topology(const SourceFile& file);

// Replaces the numbers of partitions and replicas and their placement. It fails if the deployment has another number of brokers.
Result<void> take_topology(const RunningTopology& topology, Deployment& deployment);

}  // namespace nines::scenarios
