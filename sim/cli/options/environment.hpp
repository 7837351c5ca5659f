// Reads environment variables that Slurm, Kubernetes, AWS Batch and mpirun set: they say which part of a sweep this process works on.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "models/base/result.hpp"
#include "sim/commands/sweep/shard.hpp"

namespace nines::scenarios {

// Returns null if the variable is not set.
using Environment = std::function<const char*(const char* name)>;
Environment environment_of_this_process();

struct FoundShard {
  Shard shard;
  std::string by;  // The variable that names the shard, for messages: "SLURM_ARRAY_TASK_ID=3".
};

// The shard of this process, if it is a task of a Slurm array (see sbatch(1)), of an AWS Batch array job or of an Indexed Job of Kubernetes.
// NINES_SHARDS is the number of shards. It is needed for Kubernetes, and if only some tasks are started again, as by `sbatch --array=3`.
Result<std::optional<FoundShard>> shard_in(const Environment& environment);

// Whether Slurm started this task again after its node was lost. Then the sweep continues from its journal.
bool is_started_again(const Environment& environment);

// The number of processes that mpirun started, and the number of this one. Reads the variables of Open MPI and of MPICH and its derivatives.
int ranks_in(const Environment& environment);
int rank_in(const Environment& environment);

}  // namespace nines::scenarios
