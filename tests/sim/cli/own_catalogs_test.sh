#!/bin/sh
# Catalogue files that a scenario names. Every command uses them, results hold their texts, and errors name their lines.
. "$(dirname "$0")/common.sh"

# The total in the JSON of `cost`, or in the CSV of `run`.
total() { sed -n -e '/"category": "total"/{n;s/[^0-9.]//gp;}' -e 's/^cost\.month,\([^,]*\),.*/\1/p' out; }
hash_in() { grep '"hash"' "$1"; }
differ() { [ -n "$1" ] && [ "$1" != "$2" ] || fail "$3: '$1' and '$2'"; }
same() { [ -n "$1" ] && [ "$1" = "$2" ] || fail "$3: '$1' instead of '$2'"; }

# An unchanged copy gives the built-in bill. Support and write-off of 11,500 and 10,000 more cost 291.67 a month for each of three servers.
expect 0 "a copy of built-in prices" "$NINES" init prices/own-hardware -o ours.yaml
says err "catalogs.prices=ours.yaml"
expect 0 "built-in prices" "$NINES" cost camunda-bare-metal --format json
built_in=$(total)
expect 0 "their copy" "$NINES" cost camunda-bare-metal --set catalogs.prices=ours.yaml --format json
same "$(total)" "$built_in" "the bill of the copy"
sed 's/purchase: 10000/purchase: 20000/' ours.yaml >dear.yaml
expect 0 "edited prices" "$NINES" cost camunda-bare-metal --set catalogs.prices=dear.yaml --format json
awk -v a="$(total)" -v b="$built_in" 'BEGIN { exit !(a - b > 874.9 && a - b < 875.1) }' || fail "the dearer servers do not add 875 EUR"
expect 2 "a cloud's prices" "$NINES" init prices/aws -o aws.yaml
expect 2 "an unknown catalogue" "$NINES" init faults/onprem -o faults.yaml
says err "faults/on-prem"

mkdir -p team/lists
cp ours.yaml team/lists/prices.yaml
expect 0 "a copy of distances" "$NINES" init distances/azure -o team/lists/distances.yaml
cat >team/lists/faults.yaml <<'YAML'
apiVersion: nines/v1
kind: Faults
metadata: {name: ours}
faults:
  flood: {scope: region, effect: stop, rate: 2/year, duration: 1h, durationRange: {low: 1, high: 1}, source: assumption}
YAML
cat >team/lists/machines.yaml <<'YAML'
apiVersion: nines/v1
kind: Machines
metadata: {name: ours}
machines: {own-1u-32: {cores: 6, memory: 48GiB, speed: 1, source: our data sheet}}
YAML
cat >team/lists/disks.yaml <<'YAML'
apiVersion: nines/v1
kind: Disks
metadata: {name: ours}
disks: {local-nvme: {fsync: {lognormal: {median: 3ms, sigma: 0.3}, max: 20ms}, source: our own fio run}}
YAML
cat >team/mine.yaml <<'YAML'
apiVersion: nines/v1
kind: Scenario
metadata: {name: mine}
catalogs:
  prices: lists/prices.yaml
  faults: lists/faults.yaml
  distances: lists/distances.yaml
  files: [lists/machines.yaml, lists/disks.yaml]
topology:
  regions: [{name: r, zones: [a, b, c]}]
  nodePools: {pool: {zones: r/*, nodes: 3, type: own-1u-32, disk: {type: local-nvme, size: 100Gi}}}
cluster: {profile: zeebe-8.9, brokers: 3, partitions: 3, replication: 3, load: {processInstances: 2/s}}
operations: {platform: bare-metal}
simulation: {years: 1, replications: 4}
incidents: {crash: {length: 20s, script: [{at: 5s, fault: flood, on: r, for: 2s}]}}
YAML
cat >sweep.yaml <<'YAML'
apiVersion: nines/v1
kind: Sweep
metadata: {name: prices}
scenario: team/mine.yaml
method: exact
axes: {catalogs.prices: [ours.yaml, dear.yaml]}
YAML
cat >incident.yaml <<'YAML'
apiVersion: nines/v1
kind: Incident
metadata: {name: flood}
scenario: team/mine.yaml
set: {catalogs.prices: dear.yaml}
length: 20s
script: [{at: 5s, fault: flood, on: r, for: 2s}]
YAML

expect 0 "validate" "$NINES" validate team/mine.yaml sweep.yaml incident.yaml --explain --format csv
says out "our own fio run"
says out "faults.flood"
expect 0 "cost" "$NINES" cost team/mine.yaml --format json
mine=$(total)
expect 0 "--set is relative to the current folder" "$NINES" cost team/mine.yaml --set catalogs.prices=dear.yaml --format json
dear=$(total)
differ "$dear" "$mine" "the bills"
expect 0 "run" "$NINES" run team/mine.yaml --method simulate -o run.h5 -o run.json
expect 0 "explain" "$NINES" explain team/mine.yaml
says out flood
expect 0 "incident" "$NINES" incident incident.yaml -o incident.h5
expect 0 "submit" "$NINES" submit sweep.yaml -o sweep.h5 --engine slurm --shards 2
expect 0 "the first shard" "$NINES" sweep sweep.yaml -o sweep.h5 --shard 1/2
cp dear.yaml kept.yaml
echo "# An edit." >>dear.yaml
expect 8 "a sweep does not resume with an edited file" "$NINES" sweep sweep.yaml -o sweep.h5 --shard 1/2 --resume
says err "belongs to another sweep"
cp kept.yaml dear.yaml
expect 0 "it resumes with the same file" "$NINES" sweep sweep.yaml -o sweep.h5 --shard 1/2 --resume
expect 0 "the second shard" "$NINES" sweep sweep.yaml -o sweep.h5 --shard 2/2
mkdir new
set -- --only brokers=3 --only partitions=3 --only copies=3
expect 0 "advise" "$NINES" advise team/mine.yaml "$@" --write new/better.yaml --space space.yaml -o advice.h5
says new/better.yaml "../team/lists/disks.yaml"
expect 0 "its files" "$NINES" validate new/better.yaml space.yaml
expect 2 "an output does not replace a catalogue" "$NINES" advise team/mine.yaml "$@" --write team/lists/prices.yaml

cp dear.yaml team/lists/prices.yaml
expect 0 "an edited catalogue" "$NINES" run team/mine.yaml --format json
differ "$(hash_in out)" "$(hash_in run.json)" "the hashes"
expect 0 "a result keeps its prices" "$NINES" run run.h5 --format csv
same "$(total)" "$mine" "the stored bill"
cd team || exit 1
expect 0 "unless the file is named again" "$NINES" run ../run.h5 --set catalogs.prices=lists/prices.yaml --format csv
same "$(total)" "$dear" "the bill with the edited file"
cd .. || exit 1
expect 0 "compare" "$NINES" compare run.h5 team/mine.yaml

# Bad files.
bad() { expect "$1" "$2" "$NINES" validate team/mine.yaml --set "$3"; }
sed 's/fsync:/fsnc:/' team/lists/disks.yaml >typo.yaml
bad 3 "a wrong key" catalogs.files=typo.yaml
says err "typo.yaml:4:22: error:"
says err "disks: {local-nvme: {fsnc"
bad 3 "another kind" catalogs.faults=ours.yaml
says err "name this file under catalogs.prices"
bad 3 "a scenario as a catalogue" catalogs.files=small.yaml
says err "small.yaml:2:7: error:"
: >empty.yaml
bad 3 "an empty file" catalogs.prices=empty.yaml
bad 3 "no YAML file" catalogs.prices=lists/prices.csv
says err "ends in .yaml"
cp team/lists/disks.yaml again.yaml
bad 3 "two definitions" 'catalogs.files=[lists/disks.yaml, again.yaml]'
says err "both define the disk 'local-nvme'"
sed 's/^axes.*/axes: {catalogs.files: [again.yaml, typo.yaml]}/' sweep.yaml >files.yaml
expect 3 "a sweep over files" "$NINES" sweep files.yaml
says err "files.yaml:6:25: error: a sweep cannot vary catalogs.files"

# Results work without the files.
rm -r team/lists ours.yaml dear.yaml
expect 8 "a missing file" "$NINES" run team/mine.yaml
says err "team/mine.yaml:5:11: error:"
says err "team/lists/prices.yaml"
expect 0 "merge" "$NINES" merge sweep.h5 --format csv
says out "$mine"
says out "$dear"
for result in run.h5 sweep.h5 advice.h5 incident.h5; do
  expect 0 "the report of $result" "$NINES" report "$result" -o "$result.html"
done
expect 0 "replay" "$NINES" replay run.h5 --outage 1
says out "Region r is lost"
expect 0 "a design of the sweep" "$NINES" cost sweep.h5 --set catalogs.prices=dear.yaml --format json
same "$(total)" "$dear" "its bill"
expect 0 "advise --from" "$NINES" advise --from advice.h5 --write new/again.yaml
expect 0 "its scenario has copies" "$NINES" validate new/again.yaml
says new/again.yaml again-prices.yaml
finish
