#!/bin/sh
# If a cluster is too small for its load, the answer begins with this warning: with every method, and in every format that contains sentences.
. "$(dirname "$0")/common.sh"

small="--set cluster.load.processInstances=2000/s --replications 20"
said="too small for its load"
for method in simulate exact rare; do
  expect 4 "$method" "$NINES" run camunda-three-zones $small --set "expect=[throughput.healthy >= 0/s]" --method $method
  head -n 3 out | grep -q "$said" || fail "$method: not in the first lines"
done
for format in json markdown github junit; do
  expect 4 "$format" "$NINES" run camunda-three-zones $small --set "expect=[throughput.healthy >= 0/s]" --method exact --format $format -q
  says out "$said"
done
expect 4 "in a file" "$NINES" run camunda-three-zones $small --set "expect=[throughput.healthy >= 0/s]" -o answer.h5 -q
grep -aq "$said" answer.h5 || fail "the file does not say it"

# If the cluster carries its load only sometimes, the answer says for which share of the time.
expect 4 "now and then" "$NINES" run camunda-three-zones --set cluster.load.processInstances=250/s --set cluster.resources.cpu=2 --set cluster.service.storage=0 --set "expect=[throughput.healthy >= 0/s]" --replications 50
grep -qE "sustains its load of 250/s only [0-9.]+ % of the time" out || fail "no share of time"
expect 4 "the load is expected to be carried" "$NINES" run camunda-three-zones --set cluster.load.processInstances=250/s --set cluster.resources.cpu=2 --set cluster.service.storage=0 --set "expect=[demand_met >= 99%]" --method exact
says out "Not met: demand_met >= 99%"

finish
