// Finds the components of Camunda among the programs of a deployment.
#pragma once

#include <string>
#include <vector>

#include "scenarios/reader/import/kubernetes/programs.hpp"

namespace nines::scenarios {

// What the brokers' own settings say about the components. Each value is empty if no setting says it.
struct UsedByBrokers {
  Said<std::string> storage;         // "elasticsearch", "opensearch", "rdbms" or "none"
  Said<std::string> database_url;    // Of a relational secondary storage.
  Said<std::string> profiles;        // spring.profiles.active
  Said<std::string> authentication;  // "basic" or "oidc"
};

// Adds every component to `deployment`, whose profile must be set. `programs` are those that belong to the cluster.
Result<void> read_seen_components(const std::vector<SeenProgram>& programs, const UsedByBrokers& used, const Catalogs& catalogs, Deployment& deployment);

// The programs that a component was made of. Empty if it is off, external or part of the brokers.
std::vector<const SeenProgram*> programs_of_component(const std::vector<SeenProgram>& programs, const ImportedComponent& component);

// Replaces a secondary storage that was taken for an external service, if the programs contain it. Returns whether they do.
Result<bool> read_seen_storage(const std::vector<SeenProgram>& programs, const Catalogs& catalogs, Deployment& deployment);

// The files describe one of several equal regions.
void repeat_components(int regions, Deployment& deployment);

UnreadSetting single_data_node(const Place& place);  // For a search engine whose other nodes are only masters.

// Whether nodes of Elasticsearch or OpenSearch have a role such as "master" or "data". Without a list of roles, they have all.
bool has_search_role(const SeenProgram& nodes, const std::string& role);

class BrokerProperties;
// Whether these settings of Connectors switch inbound connectors off.
Said<bool> lacks_inbound(const BrokerProperties& settings);

}  // namespace nines::scenarios
