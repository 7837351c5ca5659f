#!/bin/sh
# `nines incident --fault` plays any failure mode without a script.
. "$(dirname "$0")/common.sh"

set -- --rate 5/s --length 3min
cat >>small.yaml <<'YAML'
incidents: {same: [{at: 1min, fault: node-loss, on: pool-1, for: 40s}]}
YAML
expect 0 "a script" "$NINES" incident small.yaml "$@" --format csv
cp out script.csv
expect 0 "the same as options" "$NINES" incident small.yaml "$@" --fault node-loss --on pool-1 --for 40s --format csv -o lost.h5
cmp -s out script.csv || fail "the options play another incident than the script"
expect 0 "another fault" "$NINES" incident small.yaml "$@" --fault pause --format csv -o paused.h5
cp out paused.csv
cmp -s out script.csv && fail "--fault does not replace the scenario's incident"
expect 0 "the result repeats it" "$NINES" incident paused.h5 --format csv
cmp -s out paused.csv || fail "the result plays another incident"
expect 0 "its page" "$NINES" report paused.h5 -o paused.html

# Every mode of the catalogue has a default place, or says what the scenario lacks.
"$NINES" list faults --format json | python3 -c '
import json, sys
print(*next(row["what"] for row in json.load(sys.stdin) if row["name"] == "public-cloud").split(", "), sep="\n")' >modes
while read -r mode; do
  "$NINES" incident camunda-eks --set regions=3 --fault "$mode" --rate 1/s --length 30s >out 2>err </dev/null || says err "the scenario lists none"
done <modes
[ "$(wc -l <modes)" -ge 10 ] || fail "too few modes"

expect 0 "a lost zone" "$NINES" incident etcd-three-zones --fault zone-outage --on us-east-1/b "$@"
says out "us-east-1/b"
expect 0 "a cut between two" "$NINES" incident etcd-three-zones --fault cut --on us-east-1/a,us-east-1/b "$@"
expect 2 "an unknown mode" "$NINES" incident etcd-three-zones --fault zone-outrage
says err "did you mean 'zone-outage'"
expect 2 "a place of another kind" "$NINES" incident etcd-three-zones --fault zone-outage --on broker-0
says err "--on broker-0"
expect 2 "no fault" "$NINES" incident etcd-three-zones --for 1min
expect 2 "two incidents" "$NINES" incident small.yaml --fault stop --incident same
finish
