#!/bin/sh
# A throughput that is capped at the healthy one names the place that is lost, and how much the cap removes.
# shellcheck source=tests/sim/cli/common.sh
. "$(dirname "$0")/common.sh"

expect 0 "two sites" "$NINES" run kafka-two-sites --replications 2 --years 0.001 --format json
grep -q 'although fewer replicas would allow [0-9.]* % more: .*; [^ ]* lost' out || fail "the capped throughput does not name the surplus and the lost place"
finish
