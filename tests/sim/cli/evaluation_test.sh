#!/bin/sh
# What all commands get from the one evaluation, with the catalogue's real failure rates. features_test.py crosses features with commands.
. "$(dirname "$0")/common.sh"
unwrap() { tr -s ' \n' ' ' <out >text; }

# Production values have one downtime in all commands.
cat >values.yaml <<'YAML'
orchestration:
  replicationFactor: "3"
  pvcSize: 64Gi
  resources: {limits: {cpu: 3, memory: 4Gi}}
  podDisruptionBudget: {enabled: true, maxUnavailable: 1}
  data: {secondaryStorage: {type: elasticsearch}}
  topologySpreadConstraints:
    - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule,
       labelSelector: {matchLabels: {app.kubernetes.io/component: zeebe-broker}}}
elasticsearch: {enabled: true, master: {replicaCount: 3}}
YAML
expect 0 "the import" "$NINES" import helm -f values.yaml --region eu-central-1 --machine m6i.xlarge -o main.yaml
minutes() { tr -d ' \n' <"$1" | grep -o '"downtime.minutes_per_year":{"value":[0-9.]*' | sed 's/.*://; q' >>minutes; }
for command in "run --method exact" "run --replications 200" explain "advise --machine m6i.xlarge --only brokers=3 --only partitions=3 --only copies=3"; do
  expect 0 "$command" "$NINES" $command main.yaml --format json
  # The board of an advice begins with a cheaper design. The first evaluation is that of the advised one.
  case $command in advise*) sed -i -n '/^  "evaluations":/,$p' out ;; esac
  minutes out
done
expect 0 "the page" "$NINES" report main.yaml -o main.html
minutes main.html
awk 'NR == 1 { first = $1 } $1 > 0.98 * first && $1 < 1.02 * first { ++same } END { exit same != 5 }' minutes || fail "several downtimes: $(cat minutes)"

expect 7 "rare losses and a service level" "$NINES" run camunda-three-zones --method rare --slo 99.99% --set cluster.state=2GiB
says out "availability reaches 99.99 % in"
says out "min of downtime a year ("
unwrap
says text "min, depending on the failure rates)"
says out "nines explain camunda-three-zones --set cluster.state=2GiB"

expect 0 "few years of what only a simulation knows" "$NINES" run small.yaml --verbose --set 'script=[{at: 1day, fault: stop, on: r, for: 1h}]'
unwrap
grep -qE "Too few outages were simulated to be sure, so it could be up to [0-9.]+ [a-z]+" text || fail "the bound is missing"
says err "debug: small: method simulate"

expect 0 "the log" "$NINES" explain small.yaml --verbose --set 'script=[{at: 1day, fault: stop, on: r, for: 1h}]'
grep -q "method simulate, because .*script" err || fail "the log does not say why it simulates"
grep -q "running the simulations took [0-9.]* s" err || fail "the log has no times"
! grep -q debug out || fail "the log is on standard output"

expect 7 "nothing fails" "$NINES" explain camunda-three-zones --set catalogs.faults=none
says out "unknown: nothing fails in this model"
# As in the releases, methods that simulate judge an expectation by their bound, and the exact method leaves it undecided.
for method in simulate:0 exact:7 rare:0; do
  expect "${method#*:}" "nothing fails, by $method" "$NINES" run camunda-eks --set catalogs.faults=none --replications 3 --method "${method%:*}" \
    --set 'expect=[uptime.all >= 99%]'
  says out "unknown: nothing fails in this model"
  ! grep -q "of downtime a year" out || fail "$method has a figure for a model in which nothing fails"
done
for method in simulate exact rare; do
  expect 4 "the mean and the percentile, by $method" "$NINES" run small.yaml --method $method --section data --set faults.node-loss.scope=region \
    --set 'expect=[rto.node-loss <= 2h, rto.node-loss.p95 <= 2h]'
  grep -q "rto.node-loss.p95  .* 3 h" out && grep -q "Verdict  *✗ not met: rto.node-loss.p95 <= 2h$" out || fail "$method lacks the mean or the percentile"
done
expect 0 "only a script" "$NINES" run camunda-three-zones --set catalogs.faults=none --replications 3 --set 'script=[{at: 1day, fault: stop, on: us-east-1, for: 1h}]'
says out "of downtime a year"

for command in explain "compare --method exact --full camunda-three-zones"; do
  expect 0 "the only disk is lost" "$NINES" $command camunda-single-node --set faults.node-replacement.effect=replace
  unwrap
  grep -qE "once in 9.8 years,? from all causes" text || fail "$command lacks the frequent losses"
done
expect 0 "the only disk is lost, on the board" "$NINES" compare --method exact camunda-three-zones camunda-single-node --set faults.node-replacement.effect=replace
unwrap
grep -qF "once in 9.8 years" text || fail "the board lacks the frequent losses"

# An expectation causes its figure to be computed, also in a solved sweep.
cat >>small.yaml <<'YAML'
expect: [failover.p99 <= 60s, uptime.promise >= 99%, budget.exhausted_month <= 50%, demand_met <= 90%]
sweep: {axes: {cluster.load: [{processInstances: 200/s}]}}
YAML
expect 4 "slow figures in a solved sweep" "$NINES" sweep small.yaml --method exact
says out "No design meets every requirement."
says out "✗ cannot work: too small for its load"
grep -qE 'overloaded +5\.1 s +99\.9[0-9]* %' out || fail "the board lacks the failover time or the SLA"
finish
