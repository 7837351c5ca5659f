#!/bin/sh
# --helm writes the values of any Camunda design, and a scenario that reads them back. Loads, tasks and regions are written alike in every command.
. "$(dirname "$0")/common.sh"

has_values() {
  file=$1
  shift
  expect 0 "validate $file" "$NINES" validate "$file" --explain --format csv
  for value; do says out "$value"; done
}

expect 0 "run" "$NINES" run camunda-eks --set brokers=6 --set election-timeout=4s --region frankfurt --tasks 4 --method exact --helm eks.yaml
has_values eks.nines.yaml cluster.brokers,6, cluster.raft.electionTimeout,4 cluster.load.tasksPerInstance,4, eu-central-1
# The storage keeps its three zones, unless that would spread the brokers further.
for case in "1 a 3" "2 a,b 3" "3 a 1" "4 a,b 2"; do
  # shellcheck disable=SC2086
  set -- $case
  cat >wide.yaml <<END
apiVersion: nines/v1
kind: Scenario
metadata: {name: wide, question: "Does the storage keep its zones?"}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools:
    brokers: {nodes: $1, type: m6i.xlarge, zones: [us-east-1/$(echo "$2" | sed 's|,|, us-east-1/|')]}
    storage: {nodes: 3, type: r6i.xlarge, zones: [us-east-1/*]}
cluster:
  profile: camunda-8.9
  nodePool: brokers
  brokers: $1
  partitions: 1
  replication: $1
  components: {secondaryStorage: {kind: elasticsearch, runs: process, replicas: 3, nodePool: storage}}
END
  expect 0 "$1 brokers in the zones $2" "$NINES" run wide.yaml --method exact --helm "wide$1.yaml"
  says "wide$1.nines.yaml" "zones: $3"
  expect 0 "the values of $1 brokers" "$NINES" validate "wide$1.nines.yaml"
done
says wide4.nines.yaml "can differ"
expect 0 "brokers that share nodes" "$NINES" run wide.yaml --set topology.nodePools.brokers.nodes=2 --set partitions=4 --set replicas=2 \
  --method exact --helm shared.yaml
says shared.nines.yaml "zones: 2  # Also"
expect 0 "claims that leave a zone out" "$NINES" import shared.yaml --zones 3 --nodes 2
says err "the scenario has 4 nodes instead of 2"
expect 0 "storage on one node" "$NINES" run wide.yaml --set topology.nodePools.storage.nodes=1 --method exact --helm narrow.yaml
says narrow.nines.yaml "zones: 2  # Also"
grep -q "can differ" wide2.nines.yaml eks.nines.yaml && fail "a faithful scenario has a caveat"
expect 0 "only brokers" "$NINES" run camunda-three-zones --method exact --helm brokers.yaml
says brokers.yaml "Configure the secondary storage"
says brokers.nines.yaml "uptime.all >= 99.95%"
expect 2 "the values are an input" "$NINES" run brokers.nines.yaml --helm brokers.yaml
expect 0 "sweep" "$NINES" sweep camunda-three-zones --vary replicas=1,3 --set partitions=4 --helm best.yaml
has_values best.nines.yaml cluster.replication,3, cluster.partitions,4,
expect 0 "import" "$NINES" import eks.yaml --load 625/min --tasks 14 --region paris -o imported.yaml --helm again.yaml
has_values imported.yaml cluster.load.tasksPerInstance,14, eu-west-3
has_values again.nines.yaml cluster.load.tasksPerInstance,14, cluster.brokers,6,
expect 0 "init" "$NINES" init mine.yaml --region frankfurt --load 20,000/day --tasks 10 --helm new.yaml
has_values mine.yaml cluster.load.tasksPerInstance,10, eu-central-1
has_values new.nines.yaml cluster.load.tasksPerInstance,10,
expect 8 "init into the values" "$NINES" init same.yaml --helm same.yaml

for command in "run etcd-three-zones" "sweep etcd-three-zones --vary members=3,5" "init etcd-three-zones"; do
  # shellcheck disable=SC2086
  expect 2 "a product without a chart" "$NINES" $command --helm no.yaml
  says err "the profile is etcd-3.5"
done
expect 2 "a platform without a chart" "$NINES" run camunda-vms --helm no.yaml
says err "kubernetes"
expect 2 "several clusters" "$NINES" run camunda-management-three --helm no.yaml
[ ! -e no.yaml ] && [ ! -e etcd-three-zones ] || fail "a refused command has written a file"

for command in "run camunda-three-zones --method exact" "explain camunda-three-zones" "incident camunda-three-zones --length 10s" \
  "cost camunda-three-zones" "compare camunda-three-zones camunda-two-zones --method exact" "validate camunda-three-zones" \
  "sweep camunda-three-zones --vary zones=3" "import eks.yaml" "validate eks.yaml"; do
  # shellcheck disable=SC2086
  expect 0 "$command" "$NINES" $command --region frankfurt --load "100 tasks/s" --tasks 10
  grep -q "region frankfurt\|frankfurt/" err && fail "$command does not know the city"
done
expect 0 "report" "$NINES" report camunda-three-zones --set simulation.replications=4 --region frankfurt --load 20k/day --tasks 10 -o page.html
says page.html eu-central-1
expect 3 "tasks of log entries" "$NINES" run etcd-three-zones --tasks 3
says err "--tasks 3"

expect 0 "init NAME" "$NINES" init etcd-three-zones
says etcd-three-zones "profile: etcd-3.5"
expect 0 "list" "$NINES" list
sed -n '2,11s/^  \([^ ]*\) .*/\1/p' out >first
"$NINES" list scenarios --format csv | sed -n 2,11p | cut -d, -f2 | cmp -s - first || fail "the list does not begin with ten built-in scenarios"
finish
