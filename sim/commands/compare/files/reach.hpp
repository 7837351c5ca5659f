// Finds the parts of the files that belong to other programs, such as a client next to the brokers.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "sim/commands/compare/files/raw_tree.hpp"

namespace nines::scenarios {

struct BrokerReach {
  // The keys of the parts that cannot reach the brokers. These are programs that the brokers do not name and
  // share no volume with, and the ConfigMaps, Secrets, claims and Services that only such programs name.
  std::set<std::string> bystanders;
  std::set<std::string> selected_labels;  // The keys of the labels that a selector or a topology uses.
  std::set<std::string> stores;           // The keys of the parts that run a search engine or a coordinator.
  std::set<std::string> used_names;       // The volumes and networks of the cluster's Compose services.
  // The keys of the parts that use a product's image only to run its command-line client. They can change
  // the cluster, but they are no members of it.
  std::set<std::string> clients;
};

bool runs_product(const std::string& repository);    // Whether the image is that of a known product.
bool serves_cluster(const std::string& repository);  // Also true for its stores and its tools.

// Whether the source of a Compose mount is named as certificates are, such as "./certs" or "./broker.jks".
bool mounts_certificates(const std::string& mount);

// Which mentions make a program a part of the cluster. One for logins or for the order of starts is not of the
// gate's subject.
enum class Mentions : std::uint8_t { of_subject, all };

// `servers` are the names of the workloads and services that the import takes for brokers.
BrokerReach reach_of(const RawTree& root, const std::vector<std::string>& servers, Mentions mentions);

// Whether no other server in the files may run the same product as this part.
bool is_only_server(const std::string& part, const RawTree& root, const Basis& basis,
                    const BrokerReach& reach);

// The keys of the parts that are new in `after` and form a cluster of another product, with the new programs
// that this cluster names. It is empty if the product of one of the earlier `servers` is not known.
std::set<std::string> parts_of_new_clusters(const RawTree& before, const RawTree& after,
                                            const std::vector<std::string>& servers);

// Whether `before` consists of services or resources that cannot have been the `servers` of `after`.
bool had_no_servers(const RawTree& before, const RawTree& after, const std::vector<std::string>& servers);

}  // namespace nines::scenarios
