// The parts of an answer that depend on the product.
#pragma once

#include <span>
#include <string>

#include "analysis/report/cluster_lines.hpp"

namespace nines::analysis {

const char* key_of(Grounds grounds);  // The name in JSON: "measured".

// "12 streams, 3 replicas". Empty if the product is one Raft group and every member has a replica.
std::string groups_said(const Subject::Cluster& cluster);
// The end of a title: " (Kafka's controllers only, not its data partitions)". Empty if the products are covered as a whole.
std::string scope_said(std::span<const ProductWords> products);

AnswerLine evidence_line(const ClusterFigures& figures);  // "election times are measured. The capacity is ..."
AnswerLine standby_line(const ClusterFigures& figures);
AnswerLine power_loss_line(const ClusterFigures& figures);  // It has no words if writes are on disk before they are acknowledged.
AnswerLine in_sync_line(const ClusterFigures& figures);     // What a crash does to writes, and where the controllers are.
AnswerLine update_line(const ClusterFigures& figures);      // It has no words unless the wait of rolling updates is assumed.
AnswerLine unsealing_line(const ClusterFigures& figures);   // It has no words unless people unseal the processes.

}  // namespace nines::analysis
