// The topics of a cluster. Any cluster has at least one: a product without topics has one without a name.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/reader/schema/scenario.hpp"

namespace nines::scenarios {

bool is_topic_name(std::string_view name);
inline constexpr const char* topic_name_expected =
    "expected the name of a topic: up to 249 letters, digits, '.', '_' and '-'";

Topic usual_topic(const Cluster& cluster);  // With the cluster's values and all its partitions.
// In the order of the cluster's partitions, and with all of them. The topic of offsets is not among them.
// The functions below that take a topic need one of these, because they read its weight.
std::vector<Topic> topics_of(const Cluster& cluster);

// The first topic whose minimum exceeds its replicas, if the product then refuses the cluster's writes.
std::optional<Topic> topic_that_refuses_writes(const Cluster& cluster);

// Whether `one` stops or loses records more easily.
bool is_weaker(const Topic& one, const Topic& other);
std::string topic_said(const Topic& topic);  // "topic ledger", or "other topics".
std::vector<std::string> topic_of_each_partition(
    const Cluster& cluster);  // In those words. Empty if it names none.

// How much of its log a partition keeps on its disks at the cluster's load.
Duration retained(const Cluster& cluster, const Topic& topic);
double mean_retained_s(const Cluster& cluster);   // Over the partitions, each weighted by its load.
double mean_readable_s(const Cluster& cluster);   // The same with the object storage.
double tiered_bytes(const Cluster& cluster);      // In the object storage.
double segment_bytes_of(const Cluster& cluster);  // The size at which a segment of the log is closed.

int least_partitions(const Cluster& running);  // A topic cannot shrink.

}  // namespace nines::scenarios
