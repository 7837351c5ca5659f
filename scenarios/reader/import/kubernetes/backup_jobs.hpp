// Reads the backups that a CronJob takes of the cluster.
#pragma once

#include "scenarios/reader/import/kubernetes/programs.hpp"

namespace nines::scenarios {

// Sets `operations.backup` from the most frequent job that saves all data of the product. Other jobs that look like backups are named as not read.
// `broker` is null if Helm values describe the brokers of Camunda.
void read_backup_jobs(const Lists& lists, const SeenProgram* broker, Deployment& deployment);

}  // namespace nines::scenarios
