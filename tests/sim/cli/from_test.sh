#!/bin/sh
# A scenario with `from:`, and a file of a deployment in place of a scenario, work with the commands. Their results work without the files.
# from_long.sh has the commands that take longer.
here=$(cd "$(dirname "$0")" && pwd)
. "$here/common.sh"
. "$here/team.sh"
scenario=team/ci/cluster.yaml values=team/deploy/values.yaml

expect 0 "sources" "$NINES" validate $scenario --explain
grep -q "^cluster.replication  *3  *$values:4\$" out || fail "the replication is not from line 4 of the values"
grep -q "^cluster.partitions  *3  *team/deploy/values-prod.yaml:2\$" out || fail "the partitions are not from the second file"

expect 0 "Helm values as a scenario" "$NINES" cost $values --region westeurope
says err "load 10/s"
says out "values"
cat $values | "$NINES" cost - >out 2>err || fail "Helm values on standard input"

expect 0 "an import with a load" "$NINES" import helm -f $values --load 250/s
says out "processInstances: 250/s"

expect 4 "a run" "$NINES" run $scenario --replications 2 --years 0.1 --jobs 1 --set 'expect=cost.month <= 99999 USD' --format json -o run.h5
grep '"fingerprint"' out >first
cp $values kept
expect 2 "a sweep's design over the values" "$NINES" sweep $scenario --set 'sweep={axes: {cluster.partitions: [3]}}' --write $values
expect 2 "advice over the values" "$NINES" advise $scenario --helm team/deploy/values-prod.yaml
cmp -s $values kept || fail "the values were overwritten"

printf 'apiVersion: nines/v1\nkind: Sweep\nmetadata: {name: s}\nscenario: %s\naxes: {cluster.partitions: [3, 6]}\n' $values >sweep.yaml
small="--replications 2 --years 0.1 --jobs 1 -q"
for shard in 1 2; do expect 0 "shard $shard" "$NINES" sweep sweep.yaml $small --shard $shard/2 -o sweep.csv; done
expect 3 "an axis on the files" "$NINES" sweep $scenario --set 'sweep={axes: {from: [a.yaml, b.yaml]}}'
says err "a sweep cannot vary it"

rm -r team
expect 0 "a merge without the files" "$NINES" merge sweep.csv
[ "$(wc -l <sweep.csv)" -ge 3 ] || fail "the merged sweep lacks points"
expect 4 "the run again without the files" "$NINES" run run.h5 --jobs 1 --format json
grep '"fingerprint"' out | cmp -s - first || fail "the repeated run differs"
finish
