#!/bin/sh
# `nines init` with requirements for which it searches long: a large load, and ones that no machine type meets.
. "$(dirname "$0")/common.sh"

expect 0 "a large load" "$NINES" init large-load.yaml --region us-east-1 --load 2000/s
says err "Next, run: nines run large-load.yaml"
expect 0 "validate it" "$NINES" validate large-load.yaml
silent err
expect 0 "its expectations, whose backups only a simulation can restore" "$NINES" run large-load.yaml --replications 100

expect 0 "a budget that is too small" "$NINES" init poor.yaml --region eu-central-1 --load 200/s --budget 100
says err "The budget is too small"
says poor.yaml "# ATTENTION: The budget is too small"
expect 4 "its cost" "$NINES" run poor.yaml --method exact
expect 0 "a load that no design carries" "$NINES" init huge.yaml --region eu-central-1 --load 90000/s
says err "No available design sustains"
expect 0 "an uptime that one region does not reach" "$NINES" init nines.yaml --region eu-central-1 --load 100/s --uptime 99.9999%
says nines.yaml "# ATTENTION: The cluster is expected to be available"

finish
