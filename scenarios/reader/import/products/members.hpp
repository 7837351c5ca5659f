// The members of a product's cluster: which processes vote, how many there are, and whether they write to disks.
#pragma once

#include <cstddef>
#include <span>
#include <string>

#include "scenarios/reader/import/kubernetes/programs.hpp"

namespace nines::scenarios {

inline constexpr std::size_t most_compared_members = 50;  // It bounds the time for files with very many services.

// False for the brokers of Kafka that are no controllers, for the clients of Consul, and for helpers that only use the product's image.
bool votes(const SeenProgram& program);
bool only_stores(const SeenProgram& program);  // It does not vote, but it holds data.

// The operator joins the pods of such a resource, and mounts their volumes.
bool is_resource_of_operator(const SeenProgram& program);

// Empty unless an operator joins several workloads by a label.
std::string operated_cluster_of(const SeenProgram& program);

// Notes the changes of size that the member's operator refuses.
void note_limits_of_operator(const SeenProgram& member, Deployment& deployment);

// `deployment.brokers` is the number of members that the files start. If the configuration lists more, it becomes that number: the others run
// elsewhere. Any other difference causes a warning.
void count_members(std::span<const SeenProgram* const> members, std::span<const SourceFile> files, Deployment& deployment);

// Replaces the type of disk if a setting keeps the data in memory.
void read_store_in_memory(const SeenProgram& member, std::span<const SourceFile> files, Deployment& deployment);

}  // namespace nines::scenarios
