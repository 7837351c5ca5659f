// The products other than Camunda that have a profile: which processes vote, and which of their settings a scenario can express.
#pragma once

#include <span>
#include <string_view>

#include "scenarios/import/kubernetes/programs.hpp"

namespace nines::scenarios {

std::string_view title_of(Role product);  // "etcd"

// False for the brokers of Kafka that are no controllers, for the clients of Consul, and for helpers that only use the product's image.
bool votes(const SeenProgram& program);

// `deployment.brokers` is the number of members that the files start. If the configuration lists more, it becomes that number: the others run
// elsewhere. Any other difference causes a warning. Give the last member: the first one may know no others.
void count_members(const SeenProgram& member, std::span<const SourceFile> files, Deployment& deployment);

// Reads profile, partitions, replication, timers and load. `deployment.brokers` must be set.
Result<void> read_product(const SeenProgram& member, std::span<const SourceFile> files, const Catalogs& catalogs, Deployment& deployment);

}  // namespace nines::scenarios
