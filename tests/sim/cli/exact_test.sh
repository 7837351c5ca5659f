#!/bin/sh
# nines run --method exact: its results, and the scenarios that it rejects.
. "$(dirname "$0")/common.sh"

sed -e 's/nodes: 3/nodes: 5/; s/brokers: 3, partitions: 3, replication: 3/brokers: 5, partitions: 1, replication: 5/; s,rate: 3/year,rate: 4.383/year,' small.yaml >five.yaml
expect 0 "five nodes" "$NINES" run five.yaml --method exact --format csv --jobs 1
grep '^quorum_loss.cluster.fraction' out | awk -F, '{ e = $2 / 1.247191433129e-9 - 1; exit !(e < 1e-9 && e > -1e-9) }' || fail "1.247191433129e-9 to every digit"
grep '^quorum_loss.cluster.fraction' out | grep -q exact || fail "the word exact"
cp out first
expect 0 "on more threads" "$NINES" run five.yaml --method exact --format csv --jobs 3
cmp -s out first || fail "one seed, two answers"

# Every metric has a unit and a method. It has an interval, or its method is exact.
awk -F, 'NR > 1 && $1 != "failover.mean" && $6 != "no failovers seen" && ($5 == "" || $6 == "" || ($3 == "" && $4 == "")) { print; bad = 1 } END { exit bad }' out || fail "a number without unit, method or interval"
expect 0 "as JSON" "$NINES" run five.yaml --method exact --format json
sed -E '/"(layout.survives_zone|machine.cpu_baseline|(impact|loss)\..*share)"/,/}/d' out | grep -qiE 'infinity|[^a-z]nan|"value": 1\.0[^0-9]' && fail "what was never seen is no certainty"
expect 0 "as HDF5" "$NINES" run five.yaml --method exact -o five.h5
[ -s five.h5 ] || fail "no file"

# Without failure modes, no availability can be computed. The answer must say so, and not print 100 %.
sed '/^faults:/,$d' small.yaml >quiet.yaml
for kind in table json csv markdown; do
  expect 0 "nothing fails, $kind" "$NINES" run --full quiet.yaml --method exact --format $kind
  says out "no failure mode is enabled"
  grep -v -e layout.survives_zone -e machine.cpu_baseline out | grep -qiE '[^a-z]inf(inity)?([^a-z]|$)|100 %|99\.9999' && fail "nothing that fails is no certainty ($kind)"
done
expect 2 "a replication of no simulation" "$NINES" run quiet.yaml --method exact --only-replication 3

# One repair crew for all five nodes: the machine repairman problem, whose solution is known.
sed 's/{scope: node,/{repair: {crews: 1}, scope: node,/' five.yaml >crew.yaml
expect 0 "one crew" "$NINES" run crew.yaml --method exact --format csv
grep '^quorum_loss.cluster.fraction' out | awk -F, '{ e = $2 / 7.488744389084e-9 - 1; exit !(e < 1e-9 && e > -1e-9) }' || fail "7.488744389084e-9 to every digit"
expect 3 "one crew, by rare events" "$NINES" run crew.yaml --method rare
says err "use --method exact"
expect 0 "fixed repairs" "$NINES" run crew.yaml --method exact --full --set faults.node-loss.duration=1h
says out "are approximated"

# The exact method needs independent faults, so it rejects scripted ones.
{ cat five.yaml; echo 'script: [{at: 1h, fault: stop, on: broker-0, for: 1min}]'; } >scripted.yaml
expect 3 "a script" "$NINES" run scripted.yaml --method exact
says err "scripted faults"
says err "cannot handle this scenario"
expect 0 "the script is simulated" "$NINES" run --full scripted.yaml --replications 2 --years 0.1

# A simulation also computes the exact quorum losses, and reports whether both results agree.
expect 0 "both" "$NINES" run --full five.yaml --replications 20
says out "Self-check: simulation and analytical result cannot be compared yet"
says out "quorum exact; the rest:"

finish
