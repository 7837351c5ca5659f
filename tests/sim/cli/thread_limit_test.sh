#!/bin/sh
# A machine that refuses threads, as login nodes and containers do, gives an error that names --jobs. No command waits forever.
. "$(dirname "$0")/common.sh"

# Root is exempt from the limit of processes. So the limit is that of the address space: it has room for the stacks of fewer than 16 threads.
limited='ulimit -s 250000 && ulimit -v 4000000 && exec timeout -s KILL 60 "$NINES" "$@"'
sh -c "$limited" sh version >/dev/null 2>&1 || { echo "skipped: nines does not start with limits of the stack and the address space"; exit 77; }

refused() {
  expect 1 "$* on too many threads" sh -c "$limited" sh "$@" --jobs 100
  says err "Use fewer --jobs"
  one_error
}

cat >sweep.yaml <<'YAML'
apiVersion: nines/v1
kind: Sweep
metadata: {name: rates}
scenario: small.yaml
axes:
  faults.node-loss.rate: [1/year, 3/year]
YAML
refused run small.yaml --replications 200
refused report small.yaml -o report.html
refused sweep sweep.yaml --method simulate
refused sweep sweep.yaml --method exact -o rates.h5
refused advise --region eu-central-1 --load 200/s --uptime 99.95%
expect 0 "the same sweep on fewer threads" sh -c "$limited" sh sweep sweep.yaml --method exact -o rates.h5 --jobs 2
finish
