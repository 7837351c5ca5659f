#!/bin/sh
# After Ctrl-C, SIGTERM or SIGHUP (a closed terminal), nines prints the result so far and ends with exit code 6. After --max-time, the exit code depends on the expectations.
. "$(dirname "$0")/common.sh"

# Sends the signal as soon as the temporary result file exists. At this time, nines handles signals.
interrupt_with() {
  rm -f long.h5 long.h5.nines-tmp
  # The tests may themselves run under nohup, which passes its ignored SIGHUP on.
  env --default-signal=HUP "$NINES" run small.yaml --replications 10000000 --max-time 100s --jobs 2 -o long.h5 >out 2>err &
  run=$!
  tries=0
  until [ -e long.h5.nines-tmp ] || [ $tries -gt 600 ]; do
    sleep 0.05
    tries=$((tries + 1))
  done
  kill -"$1" $run
  code=0
  wait $run || code=$?
  [ "$code" = 6 ] || fail "SIG$1: exit code $code instead of 6"
  says out interrupted
  [ -s long.h5 ] || fail "SIG$1: no file of what is known"
  [ ! -e long.h5.nines-tmp ] || fail "SIG$1 leaves a temporary file"
}
interrupt_with INT
interrupt_with TERM
interrupt_with HUP

# nohup ignores SIGHUP, so the run ends by --max-time.
(trap '' HUP; exec "$NINES" run small.yaml --replications 10000000 --max-time 3s --jobs 1 -o nohup.h5 >out 2>err) &
run=$!
until [ -e nohup.h5.nines-tmp ] || ! kill -0 $run 2>/dev/null; do sleep 0.05; done
kill -HUP $run
code=0
wait $run || code=$?
[ "$code" = 0 ] || fail "SIGHUP under nohup: exit code $code instead of 0"

expect 0 "--max-time" "$NINES" run small.yaml --replications 10000000 --max-time 1s --jobs 1 --format json
says out max-time
says out uptime.all

# With --max-time, a run continues until then while an expectation is undecided.
expect 7 "undecided until the deadline" "$NINES" run small.yaml --replications 2 --max-time 1s --jobs 1 --set "expect=[failover.max <= 1000h]" --format json
says out max-time
expect 7 "undecided without a deadline" "$NINES" run small.yaml --replications 2 --set "expect=[cost.month <= 1 USD]" --format json
says out budget

# A sweep can be interrupted while it reads its points. The 30 million points of this one take minutes.
cat >wide.yaml <<'YAML'
apiVersion: nines/v1
kind: Sweep
metadata: {name: wide, question: "How long until somebody stops it?"}
scenario: ./small.yaml
axes:
  cluster.partitions: {from: 1, to: 1000, step: 1}
  simulation.years: {from: 0.001, to: 1, step: 0.001}
  simulation.seed: {from: 1, to: 30, step: 1}
where: cluster.partitions <= 2 and simulation.years > 0.998
YAML
expect 6 "--max-time while points are read" "$NINES" sweep wide.yaml -o wide.h5 --max-time 1s
says err "time was up before every design was read"
# Without --foreground, timeout sends the signal twice, and the second one would kill nines.
expect 6 "Ctrl-C while points are read" timeout --foreground --preserve-status -k 30 -s INT 4 "$NINES" sweep wide.yaml -o wide.h5 --jobs 1
says err "interrupted before every design was read"
[ ! -e wide.h5.journal ] || fail "a journal of nothing"

# A merge can be interrupted too. It also reads all points.
sed 's/to: 1000,/to: 3,/' wide.yaml >narrow.yaml
expect 0 "a sweep to merge" "$NINES" sweep narrow.yaml --replications 3 -o narrow.csv --keep-journal -q
rm -f narrow.csv
expect 6 "Ctrl-C in a merge" timeout --foreground --preserve-status -k 30 -s INT 1 "$NINES" merge narrow.csv --jobs 1
says err "interrupted before it was done; the journals are unchanged"
[ ! -e narrow.csv ] || fail "an interrupted merge writes a result"

finish
