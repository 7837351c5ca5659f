// What an incident says about a broker whose disk is slow or full, or whose CPU is slow.
#pragma once

#include <string>
#include <vector>

#include "analysis/report/short_answer.hpp"
#include "sim/commands/incident/incident.hpp"

namespace nines::scenarios {

// Adds to the record when full disks stop a partition that has a leader. The changes for commands must be
// known already, because these outages are none of their causes.
void add_outages_of_full_disks(Played& played);

// One line for each of the first sick brokers: how sick it is, and how the cluster reacts.
std::vector<analysis::AnswerLine> sickness_lines(const Played& played, const Cluster& cluster);

// What real sick brokers do beyond the model.
std::vector<std::string> unmodelled_sickness(const Played& played, const Cluster& cluster);

}  // namespace nines::scenarios
