#!/bin/sh
# The figures of a solved point do not depend on the point before it. The first point samples the worlds,
# and the second simulates them again. So large a cluster has windows, and a zone's fault needs all of it.
# shellcheck source=tests/sim/cli/common.sh
. "$(dirname "$0")/common.sh"

for durations in 1s,1h 1h,1s; do
  expect 0 "the durations $durations" "$NINES" sweep camunda-three-zones --set brokers=39 --set partitions=39 \
    --vary faults.zone-outage.duration=$durations --method exact -j1 -q -o order.csv
  cut -d, -f2- order.csv | sort >$durations.csv
done
says 1s,1h.csv "1s,uptime.all,"
cmp -s 1s,1h.csv 1h,1s.csv || fail "the figures of a point depend on the point before it"
finish
