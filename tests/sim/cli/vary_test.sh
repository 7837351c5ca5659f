#!/bin/sh
# `nines sweep --vary` answers everyday questions without a file, and works with everything that a sweep from a file does.
. "$(dirname "$0")/common.sh"

has_points() { [ "$(sed 's/^[0-9]*  //' out | tr '\n' ';')" = "$1" ] || fail "the points are not $1"; }

expect 0 "three members or five" "$NINES" sweep etcd-three-zones --vary members=3,5 -o members.csv
says out "members"
says out "2 designs, computed analytically"
swept=$(sed -n 's/^1,5,cost.month,\([^,]*\),.*/\1/p' members.csv)
[ -n "$swept" ] || fail "the result has no cost of five members"
for design in "etcd-three-zones --set members=5" etcd-five-nodes; do
  # shellcheck disable=SC2086
  expect 0 "$design" "$NINES" run $design --method exact --format csv
  says out "cost.month,$swept,"
done

expect 0 "the second name" "$NINES" sweep small.yaml --axis cluster.partitions=1,3 --list
has_points "cluster.partitions=1;cluster.partitions=3;"
expect 0 "thousands" "$NINES" sweep camunda-three-zones --vary "load=20,000/day,1,000,000/year,5/s,20k/day,100 tasks/s" --list
has_points "load=20,000/day;load=1,000,000/year;load=5/s;load=20k/day;load=100 tasks/s;"
! grep -q "has one value" err || fail "several loads get the warning of one"
expect 0 "thousands, or two loads" "$NINES" sweep camunda-three-zones --vary load=100,200/s --list
says err "has one value, 100200/s"
expect 0 "numbers of three digits" "$NINES" sweep small.yaml --vary partitions=3,100,200 --list
has_points "partitions=3;partitions=100;partitions=200;"
expect 0 "lists" "$NINES" sweep small.yaml --vary "topology.nodePools.pool.zones=r/a,[r/a,r/b]" --list
[ "$(wc -l <out)" = 2 ] || fail "a list is not one value"
expect 0 "impossible combinations are left out" "$NINES" sweep small.yaml --vary brokers=3,5 --vary replicas=3,5 --list
has_points "brokers=3, replicas=3;brokers=5, replicas=3;brokers=5, replicas=5;"
expect 0 "also against a setting" "$NINES" sweep small.yaml --set replicas=5 --vary brokers=3,5 --list
has_points "brokers=5;"
expect 0 "--only" "$NINES" sweep small.yaml --vary brokers=3,5 --vary zones=1,3 --only zones=1 --list
has_points "brokers=3, zones=1;brokers=5, zones=1;"
expect 0 "an axis of a file is replaced" "$NINES" sweep sweep-camunda-sizes --vary replicas=3,5 --vary brokers=3 --vary zones=3 --list
has_points "replicas=3, brokers=3, zones=3;"
expect 0 "or added" "$NINES" sweep sweep-camunda-sizes --vary load=1/s,2/s --only 1 --list
says out "cluster.replication=1"
says out "load=2/s"

expect 3 "no axis" "$NINES" sweep small.yaml
says err "--vary"
expect 2 "no values" "$NINES" sweep small.yaml --vary members
expect 2 "an unknown name" "$NINES" sweep small.yaml --vary copies=1,3
says err "replicas"
expect 2 "two names of one value" "$NINES" sweep small.yaml --vary members=3 --vary brokers=5
expect 2 "a value twice" "$NINES" sweep small.yaml --vary members=3,3
expect 3 "a wrong value" "$NINES" sweep small.yaml --vary members=3,many
says err "--vary members=3,many"
expect 3 "only impossible combinations" "$NINES" sweep small.yaml --vary brokers=3 --vary replicas=5
says err "5 replicas need as many brokers"
expect 3 "several clusters" "$NINES" sweep camunda-management-three --vary brokers=3,5
says err "one cluster"

# One replica misses the expectation.
set -- small.yaml --set "expect=uptime.all >= 99.99%" --vary replicas=1,3
expect 0 "one design is enough" "$NINES" sweep "$@" -o whole.csv -o whole.h5 --write best.yaml
expect 4 "unless all must pass" "$NINES" sweep "$@" --pass all
expect 4 "no design is enough" "$NINES" sweep "$@" --only replicas=1
says best.yaml "replication: 3"
expect 0 "the best design" "$NINES" run best.yaml --method exact
expect 0 "a page of the result" "$NINES" report whole.h5 -o whole.html
says whole.html "--vary replicas=1,3"
expect 4 "a design of the result" "$NINES" explain whole.h5 --set replicas=1
for shard in 1 2; do expect 0 "shard $shard" "$NINES" sweep "$@" --shard $shard/2 -o parts.csv; done
expect 8 "the journal of other values" "$NINES" sweep "$@" --vary zones=1,3 --shard 1/2 -o parts.csv --resume
expect 0 "--resume" "$NINES" sweep "$@" --shard 1/2 -o parts.csv --resume
expect 0 "merge" "$NINES" merge parts.csv
cmp -s whole.csv parts.csv || fail "the shards give another result"
expect 0 "submit" "$NINES" submit "$@" -o big.h5 --engine slurm --shards 2
says out "--vary replicas=1,3"
expect 0 "replications ask for a simulation" "$NINES" sweep small.yaml --vary replicas=1,3 --replications 4
says out "2 designs, simulated"

printf 'orchestration: {clusterSize: "3", partitionCount: "3", replicationFactor: "3"}\n' >values.yaml
expect 0 "Helm values" "$NINES" sweep values.yaml --region frankfurt --load 20k/day --set "expect=uptime.all >= 99%" --vary zones=2,3 --only zones=2 -o from.h5 --write two.yaml
says two.yaml "eu-central-1/b"
expect 0 "a page of them" "$NINES" report from.h5 -o from.html
finish
