#!/bin/sh
# nines run --method rare computes a quorum loss to 2 %, although it is too rare for a plain simulation.
. "$(dirname "$0")/common.sh"

# Five nodes with an MTTF of 2,000 h and an MTTR of 1 h, of which three must run. The machine repairman formula gives 1.247191e-9 of the time.
sed -e 's/nodes: 3/nodes: 5/; s/brokers: 3, partitions: 3, replication: 3/brokers: 5, partitions: 1, replication: 5/; s,rate: 3/year,rate: 4.383/year,' small.yaml >five.yaml
expect 0 "five nodes" "$NINES" run five.yaml --method rare --format csv
says out "balanced failure biasing"
grep '^quorum_loss.cluster.fraction' out | awk -F, '{ e = $2 / 1.247191e-9 - 1; exit !(e < 0.02 && e > -0.02 && ($4 - $3) / $2 <= 0.0402) }' || fail "1.247191e-9 to 2 %"
cp out first
expect 0 "five nodes again" "$NINES" run five.yaml --method rare --format csv
cmp -s out first || fail "one seed, two answers"
expect 0 "another seed, more precisely" "$NINES" run five.yaml --method rare --format csv --seed 9 --relative-error 0.5%
grep '^quorum_loss.cluster.fraction' out | awk -F, '{ exit !($2 > 1.235e-9 && $2 < 1.26e-9 && ($4 - $3) / $2 <= 0.0101) }' || fail "to 0.5 %"

expect 0 "the diagnostics are told" "$NINES" run --full five.yaml --method rare
tr -s ' \n' ' ' <out >joined
says joined "mean likelihood ratio"
says out "gaps by t interval"
says out "simulation and analytical result agree; quorum p ="

# If some node is almost always down, quorum loss is not a rare event. The method rejects such a scenario and prints no value.
sed -e 's,rate: 3/year,rate: 3000000/year,' small.yaml >hopeless.yaml
expect 0 "nothing is rare" "$NINES" run hopeless.yaml --method rare --format csv
says out "refused"
grep '^quorum_loss.cluster.fraction,,,' out >/dev/null || fail "a refusal has no value"

expect 2 "an unknown method" "$NINES" run small.yaml --method magic
says err "simulate, exact, auto and rare"

finish
