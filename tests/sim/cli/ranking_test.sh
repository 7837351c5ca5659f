#!/bin/sh
# The commands say how much of an answer is guessed, and whether a ranking survives the uncertainty of the failure rates.
. "$(dirname "$0")/common.sh"
says_in_a_line() { tr -s ' \n' '  ' <out >joined && says joined "$1"; }

expect 0 "an open ranking" "$NINES" compare camunda-three-zones camunda-two-regions-failover --method exact
says_in_a_line "The ranking by downtime is uncertain. In a sensitivity analysis, the design '3 zones' has less downtime than"
says_in_a_line "The ranking depends on the rate of region outages"
expect 0 "a certain ranking" "$NINES" compare camunda-single-node camunda-three-zones --replications 200 --full
says_in_a_line "The ranking by downtime is certain. In a sensitivity analysis, the design 'camunda-three-zones' has less downtime than"

expect 0 "explain" "$NINES" explain camunda-single-zone
says_in_a_line "% of the downtime comes from faults whose rate or duration is assumed, not measured. Among these faults, major operator errors cause the most downtime"
says_in_a_line "still helps if the assumed failure rates are varied"
expect 0 "all of explain" "$NINES" explain camunda-single-zone --full
says_in_a_line "Clients the figures are for clients inside the region"

expect 0 "advise" "$NINES" advise --region eu-central-1 --machine m6i.xlarge --only partitions=3 --clients outside --write advised.yaml --full
says_in_a_line "of the downtime comes from faults whose rate or duration is assumed"
says_in_a_line "a sensitivity analysis"
says_in_a_line "Clients the figures are for clients outside the region"
says advised.yaml "clients: outside"

# The values that the manual gives for an upgrade bring back the answer of the releases.
expect 0 "a copy of the example" "$NINES" init camunda-three-zones -o pinned.yaml
sed -n '/^faults:/,/^```$/p' "$NINES_SOURCE_DIR/scenarios/guide/upgrade.md" | sed '$d' >>pinned.yaml
expect 0 "pinned rates" "$NINES" run pinned.yaml --method exact
says out "Availability  99.983 %"

expect 0 "a lockout in an incident" "$NINES" incident camunda-three-zones --set cluster.load.processInstances=10/s \
  --set 'incidents={closed: [{at: 1min, fault: region-entry, on: us-east-1, for: 1min}]}'
says_in_a_line "region us-east-1 is unreachable for clients"
says_in_a_line "or clients are locked out"
finish
