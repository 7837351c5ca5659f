#!/bin/sh
# `nines advise` improves production clusters. The written file keeps their features, and `nines run` gives it the figures of the advice.
. "$(dirname "$0")/common.sh"

# scenario FILE LINE...: three brokers in three zones, and further lines.
scenario() {
  file=$1
  shift
  cat >"$file" <<'END'
apiVersion: nines/v1
kind: Scenario
metadata: {name: mine}
catalogs: {prices: aws}
topology:
  regions: [{name: eu-west-1, zones: [a, b, c]}]
  nodePools: {brokers: {zones: eu-west-1/*, nodes: 3, type: m6i.xlarge}}
cluster: {profile: camunda-8.9, brokers: 3, replication: 3, load: {processInstances: 20/s}}
simulation: {replications: 40}
END
  printf '%s\n' "$@" >>"$file"
}
# advises CODE FILE OPTION...: searches a few designs.
advises() {
  code=$1 file=$2
  shift 2
  expect "$code" "advise $file $*" "$NINES" advise "$file" --machine m6i.xlarge --only brokers=3 --only copies=3 --only zones=3 "$@"
}
downtime() { grep -m 1 -A 1 '^ *Availability ' out | tr -s ' \n' ' ' | sed -n 's/^ *Availability [^:]*%: \([^(]*\) of downtime a year\( ([0-9.,]* [a-z]* to [0-9.,]* [a-z]*\)\{0,1\}.*/\1\2/p'; }
# agrees FILE OPTION...: the file meets its expectations, with the downtime and the range of the last advice.
agrees() {
  advised=$(downtime)
  expect 0 "run $*" "$NINES" run "$@"
  [ -n "$advised" ] && [ "$advised" = "$(downtime)" ] || fail "$1: the advice said '$advised'"
}

# A disruption budget, and a pool with a dot in its name. The file gets the typed load, and the typed budget in place of its own.
scenario plain.yaml 'operations: {maxUnavailable: 1}' 'expect: [cost.month <= 10 USD]'
sed 's/{brokers: {/{pool.v2: {/' plain.yaml >budget.yaml
advises 0 budget.yaml --load 100/s --budget 2000 --brokers-only --write new.yaml
agrees new.yaml --method exact
for text in "maxUnavailable: 1" "pool.v2:" "processInstances: 100/s" "cost.month <= 2000 USD"; do says new.yaml "$text"; done

# Every line of expect: is a requirement, also one that only a simulation answers.
scenario lines.yaml 'expect: [uptime.all >= 99.9%, throughput.zone_lost >= 400/s]'
expect 0 "a line on capacity" "$NINES" advise lines.yaml --machine m6i.xlarge --only copies=3 --only zones=3 --write new.yaml
agrees new.yaml --method exact
scenario quick.yaml 'expect: [failover.p99 <= 1ms]'
advises 4 quick.yaml --only partitions=3 --write new.yaml
says out "Not met: failover.p99 <= 1ms"

# Spares and traces are simulated. The written file finds its trace from another folder.
mkdir in there moved
printf 'start,end,element\n2024-01-01T00:00:00Z,2024-01-01T01:00:00Z,brokers-0\n2025-02-01T00:00:00Z,2025-02-01T01:00:00Z,brokers-1\n' >in/faults.csv
scenario in/trace.yaml 'faults: {trace: faults.csv, node-loss: {repair: {spares: 1, delivery: 10days}}}'
advises 0 in/trace.yaml --uptime 99% --write there/new.yaml -o designs.h5
agrees there/new.yaml
for text in "spares: 1" "../in/faults.csv"; do says there/new.yaml "$text"; done

# --from uses the scenario and the trace in the result file, whatever has become of their files.
echo 'costs: {licence: 60000 USD/year}' >>in/trace.yaml
rm in/faults.csv
mv designs.h5 moved
expect 0 "changed inputs" "$NINES" advise --from moved/designs.h5 --budget 1000 --brokers-only --write moved/new.yaml
silent err
agrees moved/new.yaml
says moved/new-trace.csv "brokers-1"

# One of two clusters. The machines that they share must carry both loads.
scenario plain.yaml 'clusters:' '  a: {profile: camunda-8.9, brokers: 3, partitions: 3, replication: 3, load: {processInstances: 170/s}}' \
  '  b: {profile: camunda-8.9, brokers: 3, partitions: 3, replication: 3, load: {processInstances: 5/s}}'
sed '/^cluster:/d' plain.yaml >two.yaml
advises 0 two.yaml --cluster b --write new.yaml -o two.h5
says out "For the cluster b"
cost=$(sed -n 's/^ *Cost  *\([0-9,]* USD\) a month.*/\1/p' out)
expect 0 "its page" "$NINES" report two.h5 -o two.html
[ -n "$cost" ] || fail "the advice has no cost"
for text in "for both clusters at once" '"words":"a: ' '"words":"b: ' "$cost a month"; do says two.html "$text"; done
expect 4 "too small for the other cluster" "$NINES" advise two.yaml --cluster b --machine m6i.large --only brokers=3 --only partitions=3 --write new.yaml
says out "a: The cluster sustains its load of 170/s only"
expect 3 "an unknown cluster" "$NINES" advise two.yaml --cluster c

# Two regions recover in minutes only while people are on call. Three regions would do, but not with this release.
expect 4 "recovery in working hours" "$NINES" advise --region eu-central-1 --load 20/s --machine m6i.xlarge --only partitions=6 --without regions=1 \
  --without copies=5 --max-recovery 30min --coverage 8x5 --write regions.yaml
for text in "Not met: rto <= 30min" "Slower recovery" "camunda-8.10"; do says out "$text"; done
sed 's/8x5/24x7/' regions.yaml >on-call.yaml
expect 0 "a scenario in two regions" "$NINES" advise on-call.yaml --machine m6i.xlarge --only partitions=6 --write new.yaml
agrees new.yaml --method exact
for text in "failover: {}" "rto <= 30min"; do says new.yaml "$text"; done

# The printed options lead to the design whose price was named. On these machines it misses its load in rare states.
price() { sed -n 's/^ *Cost  *\([0-9]*\) USD a month.*/\1/p' out; }
set -- advise --region eu-central-1 --load 120/s --machine m6g.large --only regions=1 --only copies=3 --write new.yaml --full
expect 0 "three zones" "$NINES" "$@"
named=$(($(price) - $(sed -n 's/.*One zone? *Saves \([0-9]*\) USD.*/\1/p' out | sort -u)))
tr -s ' \n' ' ' <out >line
says line "To choose that design, add --zones 1."
expect 0 "one zone" "$NINES" "$@" --zones 1
[ $((($(price) - named) / 2)) = 0 ] || fail "one zone was said to cost $named"

finish
