#!/bin/sh
# Recovery time and lost data can be required of every design, by both methods. Incidents obey the disruption budget.
. "$(dirname "$0")/common.sh"

for method in --method=exact --replications=5; do
  expect 0 "an election, $method" "$NINES" run camunda-three-regions-2-2-1 $method --set 'expect=[rto.region-outage <= 2h, rto.node-loss <= 1min]'
  expect 4 "all data lost, $method" "$NINES" run camunda-single-node $method --set 'expect=[rpo.site-loss <= 1h]'
  expect 0 "a failover and backups, $method" "$NINES" run camunda-two-regions-failover $method --set operations.backup.every=1h \
    --set 'expect=[rpo.region-outage <= 0s, rpo.neighbours-loss <= 1h, throughput.region_lost >= 100/s]'
done

expect 0 "two drains" "$NINES" incident camunda-three-zones --length 6min --rate 5/s --set operations.maxUnavailable=1 \
  --set 'incidents={drains: [{at: 1min, fault: planned-stop, on: broker-0, for: 2min}, {at: 90s, fault: planned-stop, on: broker-1, for: 2min}]}'
says out "delays 1 planned stop"
says out "At 3:36.9"  # The first broker needs 7 s to start, and 30 s more until its probe passes.

cat >two.yaml <<'YAML'
apiVersion: nines/v1
kind: Scenario
metadata: {name: two}
catalogs: {faults: none}
topology:
  regions: [{name: us-east-1, zones: [a, b]}, {name: us-east-2, zones: [a, b]}]
  nodePools: {p: {zones: [us-east-1/*, us-east-2/*], nodes: 4, type: m6i.xlarge}}
operations: {failover: {}}
faults: {it: {scope: region, effect: replace, rate: 1/year, duration: 10h}}
YAML
four='{profile: camunda-8.8, brokers: 4, partitions: 1, replication: 4, load: {processInstances: 10/s}}'
two() { expect 0 "$1" "$NINES" run two.yaml --no-enforce --full "$2" --set "$3" --set "$4" --set "expect=[$5]"; }

two "faults that cost a region only together" --replications=2 "cluster=$four" 'faults.it={scope: node, effect: stop, rate: 30/year, duration: 20h}' 'rto.it <= 1min'
for text in rto.it.p95 rto.it.failback; do says out "$text"; done
! grep -q disagree out || fail "the usual recovery is compared with the failovers"

# Two failovers a year of 15 minutes each are 0.0057 % of the time, for both clusters at once.
two "clusters fail over together" --method=exact "clusters={x: $four, y: $four}" faults.it.effect=stop \
  'capability.reach-some-cluster.uptime <= 99.995%, capability.reach-every-cluster.uptime >= 99.993%'
two "a standby does not delay a failover" --method=exact "cluster=$four" 'operations={failover: {}, coverage: 8x5, standby: {kind: hot}}' 'rto.it <= 10h'
# The region with the majority is lost once a year, which counts for the disks and for the failover.
two "a failover loses the last writes" --method=exact "cluster=$four" cluster.replication=3 'data_loss.per_year <= 2.1'
tr -s ' \n' ' ' <out >flat
says flat "every failover loses the last writes"

"$NINES" run camunda-single-node --method=exact --set 'operations.backup={every: 30min, place: same-region}' --set 'expect=[rpo.backup.max <= 1h]' --full >out
grep -q "Not met.*rpo.backup.max is all data" out || fail "backups that are lost with the region limit the lost work"
finish
