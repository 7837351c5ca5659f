#!/bin/sh
# Every command that shows a capacity marks one that no load test has reached.
. "$(dirname "$0")/common.sh"
set -f
calm="--set catalogs.faults=none --set simulation.replications=1 --set cluster.service.storage=0 --set expect=[throughput.healthy>=100/s]"

expect 0 "run" "$NINES" run camunda-three-zones $calm --method exact
says out "the largest known load test reached only 274 instances/s"
expect 0 "JSON" "$NINES" run camunda-three-zones $calm --method exact --format json
says out '"beyond_measured": true'
says out '"throughput.measured"'
expect 0 "small machines" "$NINES" run camunda-three-zones $calm --method exact --machine m6i.large --format json
says out '"beyond_measured": false'
! grep -q '"beyond_measured": true' out || fail "a capacity below the load tests is marked"

expect 0 "explain" "$NINES" explain camunda-three-zones $calm --section capacity
says out "the largest known load test reached only 274 instances/s"
says out "Untested above 274 per second"
expect 0 "report" "$NINES" report camunda-three-zones $calm -o page.html
says page.html '"beyond_measured":true'

expect 0 "advise" "$NINES" advise --region westeurope --load 200/s --only brokers=3 --only copies=3 --machine Standard_D8s_v5
tr -s ' \n' ' ' <out >joined
says joined "the largest known load test reached only 274 instances/s"
says advice.yaml "type: premium-ssd-v2"

finish
