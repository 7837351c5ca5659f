#!/bin/sh
# In a git repository with Helm values, a short scenario and one command stop harmful changes and let harmless ones pass.
here=$(cd "$(dirname "$0")" && pwd)
. "$here/common.sh"
. "$here/team.sh"
in_git
[ "$(wc -l <ci/cluster.yaml)" -le 10 ] || fail "the scenario has more than ten lines"

# change CODE NAME SED-SCRIPT [OPTION...]: commits the change of the values on a branch, and runs the gate against main.
change() {
  wanted=$1 name=$2 script=$3
  shift 3
  git checkout -q -B change main
  sed -i "$script" deploy/values.yaml
  git commit -q -a -m "$name" || fail "$name changes nothing"
  got=0
  timeout 600 "$NINES" compare ci/cluster.yaml --base main --gate "$@" >out 2>err || got=$?
  [ "$got" = "$wanted" ] || fail "$name $*: exit code $got instead of $wanted"
}

for method in "--method exact" "--replications ${NINES_REPLICATIONS:-1000}"; do
  change 5 "replication 1" 's/replicationFactor: "3"/replicationFactor: "1"/' $method
  says out "deploy/values.yaml:4"
  change 5 "no spread" '/topologySpreadConstraints/,+1d' $method
  says out "cluster.spread: scheduler -> node (deploy/values.yaml:1)"
  change 5 "no volumes" '2i\  persistenceType: local' $method
  change 5 "disks in memory" '2i\  persistenceType: memory' $method
  change 5 "a quarter of the CPU" 's/3000m/750m/' $method
  says out "deploy/values.yaml:8"
  change 5 "one Elasticsearch node" 's/replicaCount: 3/replicaCount: 1/' $method
  says out "deploy/values.yaml:16"
  change 5 "a disk of 1Gi" 's/64Gi/1Gi/' $method
  says out "deploy/values.yaml:5"
  change 5 "256Mi of memory" 's/memory: 4Gi/memory: 256Mi/' $method
  says out "deploy/values.yaml:9"
  change 5 "spot nodes" '2i\  nodeSelector: {eks.amazonaws.com/capacityType: SPOT}' $method
  says out "deploy/values.yaml:2"
  change 0 "a comment" '1i # Ask the platform team before you change this.' $method --strict
  change 0 "reordered keys" '3{h;d};5G' $method --strict
  change 0 "a new patch release" 's/8\.9\.3/8.9.4/' $method --strict
done
change 5 "six brokers in any order" 's/clusterSize: "3"/clusterSize: "6"/' --method exact
says out "Only 1 in 6 installations"
# Six brokers that are pinned to their zones only cost more.
git checkout -q main && echo 'cluster: {spread: zone}' >>ci/cluster.yaml && git commit -q -a -m pinned
change 5 "six brokers" 's/clusterSize: "3"/clusterSize: "6"/' --method exact
accepted=$(tr -s ' \n' ' ' <out | grep -o -e '--tolerance [^ ]*')
says out "To accept the larger cluster"
change 0 "six brokers, accepted" 's/clusterSize: "3"/clusterSize: "6"/' --method exact $accepted
change 0 "a setting that cannot be judged" '2i\  priorityClassName: low' --method exact
says out "orchestration.priorityClassName"

# Catalogues and traces are taken from git too.
git checkout -q main
cp "$here/../../../scenarios/catalog/prices/own-hardware.yaml" ci/prices.yaml
printf 'start,end,element\n2024-01-01T00:00:00Z,2024-01-01T01:00:00Z,n1\n' >ci/log.csv
sed 's/^catalogs: .*/catalogs: {faults: none, prices: prices.yaml}/; s/^  node-loss: .*/  trace: {file: log.csv, elements: in-order, window: 1year}/' ../small.yaml >ci/own.yaml
git add -A && git commit -q -m own
git mv ci/log.csv ci/log2.csv && git mv ci/prices.yaml ci/prices2.yaml && sed -i 's/log.csv/log2.csv/; s/prices.yaml/prices2.yaml/' ci/own.yaml
expect 0 "files that only the revision has" "$NINES" compare ci/own.yaml --base main
finish
