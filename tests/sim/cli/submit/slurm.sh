#!/bin/sh
# Printed by: nines submit 'it'\''s big.yaml' --set 'expect=[uptime.all >= 50%]' --replications 60 -o 'Results (1).h5' --engine slurm --shards 3
# Run it with sh, in a folder that all nodes share. It submits 3 tasks, and a job that merges their results.
# If your cluster needs --partition, --account or --time, set SBATCH_PARTITION, SBATCH_ACCOUNT or SBATCH_TIMELIMIT.
# After the loss of a node, Slurm starts the task again, and it continues from its journal. Failed tasks are not started again:
# exit code 3 means that the scenario is invalid, 6 that the time was up. To continue them, run this script again.
# Slurm writes the messages of each task to slurm-JOB_TASK.out in this folder, and the result to slurm-JOB.out.
set -eu
tasks=$(sbatch --parsable --job-name=nines-results-1 --array=0-2 --requeue --open-mode=append --ntasks=1 --cpus-per-task=2 <<'TASK'
#!/bin/sh
export NINES_SHARDS=3   # Needed to submit a single task again: sbatch --array=3.
exec nines sweep 'it'\''s big.yaml' --set 'expect=[uptime.all >= 50%]' --replications 60 -o 'Results (1).h5' --resume --max-time 7200s --quiet --jobs "${SLURM_CPUS_PER_TASK:-1}"
TASK
)
merge=$(sbatch --parsable --job-name=nines-results-1-merge --dependency="afterok:${tasks%%;*}" --kill-on-invalid-dep=yes --ntasks=1 <<'MERGE'
#!/bin/sh
exec nines merge 'Results (1).h5' --jobs 1
MERGE
)
echo "$tasks $merge"
