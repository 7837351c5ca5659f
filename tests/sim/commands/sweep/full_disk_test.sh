#!/bin/sh
# On a full disk, a sweep ends with exit code 8 and keeps its finished units. With more room, --resume finishes it.
. "${NINES_SOURCE_DIR:?the source tree}/tests/sim/cli/common.sh"

cat >sweep.yaml <<'YAML'
apiVersion: nines/v1
kind: Sweep
metadata: {name: many, question: "Is there room?"}
scenario: ./small.yaml
axes: {simulation.seed: {from: 1, to: 40, step: 1}}
YAML

mkdir disk
if mount -t tmpfs -o size=64k tmpfs disk 2>/dev/null; then
  trap 'umount "$scratch/disk"; rm -rf "$scratch"' EXIT
  expect 8 "a full disk" "$NINES" sweep sweep.yaml --replications 30 -o disk/many.h5
  says err "No space left on device"
  says err "finished units are in disk/many.h5.journal. Continue with --resume"
  mount -o remount,size=64m disk
  expect 0 "more room" "$NINES" sweep sweep.yaml --replications 30 -o disk/many.h5 --resume
fi

# A limit of the file size has the same effect. `ulimit -f` counts blocks of 512 bytes.
expect 8 "a file size limit" sh -c "ulimit -f 40; exec '$NINES' sweep sweep.yaml --replications 30 -o many.h5"
says err "File too large"
expect 0 "without the limit" "$NINES" sweep sweep.yaml --replications 30 -o many.h5 --resume
expect 8 "no room for the answer" sh -c "'$NINES' sweep sweep.yaml --replications 30 >/dev/full"

finish
