#!/bin/sh
# The table of nines sweep: its columns, conditions, unstable points, and the exit code with --pass.
# NINES_TEST_SEED chooses the seed of the sweeps over timers. Their p99 is sampled; failover_times_figures_test.cpp checks its interval.
. "$(dirname "$0")/common.sh"
seed=${NINES_TEST_SEED:-1}

has_row() { grep -Eq -- "^ +$1\$" out || fail "no row matches: $1"; }
# A row of the board may begin with the marker of a named design, or with the letter of a remark.
on_board() { grep -Eq -- "^$1\$" out || fail "no row of the board matches: $1"; }
lacks() { ! grep -qF -- "$1" out || fail "the answer says '$1'"; }

expect 0 "one design is enough" "$NINES" sweep sweep-camunda-sizes --method exact --pass any -q
[ "$(LC_ALL=C.UTF-8 wc -L <out)" -le 80 ] || fail "the answer is wider than 80 columns"
on_board '> 3 +3 +a +[0-9]+ .*'
on_board '> 3 +3 +all +[0-9]+ .*'
letter=$(sed -n 's/^\([a-z]\) 1  *1  *a .*/\1/p' out)
on_board "$letter: ✗ cannot work: too small for its load"
expect 0 "the table of the scorecards" "$NINES" sweep sweep-camunda-sizes --method exact --pass any -q --section scorecard
[ "$(LC_ALL=C.UTF-8 wc -L <out)" -le 80 ] || fail "the scorecards are wider than 80 columns"
has_row 'brokers +replicas +zones +Choice +Cost .*'
has_row '3 +3 +a +best +[0-9]+ USD .*'
has_row '3 +3 +all +shortlist +[0-9]+ USD .*'
! grep -Eq '^ +1 +1 +a ' out || fail "a design that is too small for its load is offered"

# Three members on two continents. With 200 ms, timers fire without any fault.
cat >timers.yaml <<'YAML'
apiVersion: nines/v1
kind: Scenario
metadata: {name: timers}
catalogs: {faults: none, distances: aws}
topology:
  regions: [{name: us-east-1, zones: [a]}, {name: us-west-2, zones: [a]}, {name: eu-west-1, zones: [a]}]
  nodePools: {pool: {zones: [us-east-1/*, us-west-2/*, eu-west-1/*], nodes: 3}}
cluster: {profile: etcd-3.5, brokers: 3, replication: 3}
faults:
  node-loss: {scope: node, effect: stop, rate: 20/year, duration: {exponential: {mean: 10min}}}
expect: [uptime.all >= 99.9%]
sweep: {axes: {cluster.raft.electionTimeout: [200ms, 500ms, 5s]}}
YAML
expect 4 "an unstable point cannot work" "$NINES" sweep timers.yaml --method exact --seed "$seed" -q --section scorecard -o timers.h5 -o timers.csv
on_board '[a-z]: ✗ cannot work: unstable'
on_board '> election timeout 5s .*'
says out p99
has_row '200ms .*\(unstable\)[ -]*'
has_row '500ms +✗ not supported .*'
has_row '5s +best .*'
# shows_p99 TIMEOUT SECONDS: the row has the p99 of the file, rounded to two digits, and that is longer than the timeout.
shows_p99() {
  exact=$(awk -F, -v row="$1" '$2 == row && $3 == "failover.p99" { print $4 }' timers.csv)
  awk -v row="$1" -v least="$2" -v exact="$exact" '
    $1 == row { for (i = 2; i < NF; ++i) if ($(i + 1) == "s" && $i > least && $i > 0.95 * exact && $i < 1.05 * exact) found = 1 }
    END { exit !found }' out ||
    fail "the row of $1 does not show a p99 of $exact s"
}
shows_p99 500ms 0.5
shows_p99 5s 5
tr -s ' \n' ' ' <out >flat
says flat "at least 10 round trips"
grep -q '^0,200ms,' timers.csv || fail "the unstable point has no row in the file"
expect 0 "the page of such a sweep" "$NINES" report timers.h5 -o timers.html
says timers.html "does not settle between faults"
expect 0 "an unstable point does not take the time of the others" \
  "$NINES" sweep timers.yaml --seed "$seed" --years 1 --replications 20 --max-time 6s --jobs 1 --pass any -q --section scorecard
has_row '200ms .*\(unstable\)[ -]*'
has_row '5s .* 99\.9.*'
expect 4 "no design has figures" "$NINES" sweep timers.yaml --method exact -q --only electionTimeout=200ms --pass any --write none.yaml
[ ! -e none.yaml ] || fail "a design without figures is written"

cp small.yaml rates.yaml
cat >>rates.yaml <<'YAML'
expect: [uptime.all >= 99.9%]
sweep: {axes: {faults.node-loss.rate: [1/year, 30/year], cluster.replication: [1, 3]}}
YAML
expect 4 "all designs must pass by default" "$NINES" sweep rates.yaml --method exact -q --write best.yaml
says out "2 designs under 2 conditions"
says out "--pass any"
says best.yaml "rate: 3/year"
expect 4 "no design fits" "$NINES" sweep rates.yaml --method exact -q --pass any --only replication=1 --format junit
says out "some design meets every expectation"
expect 0 "columns of one's choice" "$NINES" sweep rates.yaml --method exact -q --pass any --metrics failover.mean,rto.backup --sort downtime
has_row 'node-loss rate +replicas +Choice +Verdict +failover.mean +Downtime'
has_row '1/year +3 .*'
says out "No figures for rto.backup"
lacks Availability
expect 0 "a section of metrics" "$NINES" sweep rates.yaml --method exact -q --pass any --section failover
says out failover.p50
expect 2 "no such metric" "$NINES" sweep rates.yaml --metrics failover.p98
says err "did you mean 'failover.p99'"
expect 2 "nothing to sort by" "$NINES" sweep rates.yaml --sort colour
for shard in 1/2 2/2; do expect 0 "shard $shard" "$NINES" sweep rates.yaml --method exact -q --shard $shard -o rates.h5; done
expect 0 "a merge has the same options" "$NINES" merge rates.h5 --pass any --sort replicas:desc
expect 0 "jobs pass the option on" "$NINES" submit rates.yaml --engine slurm --shards 2 -o jobs.h5 --pass any
says out "nines merge jobs.h5 --pass any"

# A design that needs a simulation is a row too.
cp small.yaml spares.yaml
echo 'sweep: {axes: {faults.node-loss.repair: [itself, {spares: 1, delivery: 10days}]}}' >>spares.yaml
expect 7 "a point that cannot be solved" "$NINES" sweep spares.yaml --method exact -q --section scorecard
on_board '[a-z]: no figures'
says out "simulate instead"
says out "not computed"

# Of two clusters, the table shows the one that the axis changes, although the other one is down more.
sed '/^cluster:/d' small.yaml >both.yaml
cat >>both.yaml <<'YAML'
clusters:
  orders: {profile: zeebe-8.9, nodePool: pool, brokers: 3, partitions: 1, replication: 3, load: none}
  tests: {profile: zeebe-8.9, nodePool: pool, brokers: 3, partitions: 3, replication: 1, load: none}
sweep: {axes: {clusters.orders.replication: [1, 3]}}
YAML
expect 0 "several clusters" "$NINES" sweep both.yaml --method exact --no-enforce -q --section scorecard -o both.html
has_row '1 +99\.9[0-8].*'
has_row '3 +99\.999.*'
says out "refer to cluster orders"
says out "no failed broker"

expect 0 "the workers' times" "$NINES" sweep both.yaml --method exact --no-enforce --verbose
says err "Workers: "
expect 0 "no times without --verbose" "$NINES" sweep both.yaml --method exact --no-enforce
grep -q "Workers: " err && fail "the workers' times are printed without --verbose"
finish
