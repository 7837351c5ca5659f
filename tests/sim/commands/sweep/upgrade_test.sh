#!/bin/sh
# A later version of nines finishes a sweep that an earlier one began, and says which points the earlier one made.
. "${NINES_SOURCE_DIR:?the source tree}/tests/sim/cli/common.sh"

released=$NINES_SOURCE_DIR/tests/released/695673d
tar xf "$released/results.tar.xz" killed.h5.journal
cp "$released/scenarios/"*.yaml .
expect 0 "finish a sweep of release 695673d" "$NINES" sweep sweep.yaml --replications 300 -o killed.h5 --resume --full
says out "8 designs, 2,400 replications"
says out "0.1.0-e0fde44b42822576"
says err "5 finished units kept"
[ ! -e killed.h5.journal ] || fail "the journal of a finished sweep remains"
if command -v h5dump >/dev/null; then
  h5dump -a made_by/flag_meanings killed.h5 >out
  says out "0.1.0-e0fde44b42822576"
fi

for shards in "$NINES_SOURCE_DIR"/tests/released/*/shards.tar.xz; do
  tar xf "$shards"
  build=$(grep -ao -m 1 '"sources":"[0-9a-f]*' zones.csv.journal/1-of-2.journal | cut -d '"' -f 4)
  expect 0 "merge $shards" "$NINES" merge zones.csv --no-enforce --full
  says err "-$build): 4 finished units kept"
  says out "2 designs, 80 replications"
  says out "-$build"
  grep -q '^0,1,uptime.all,.*quorum exact' zones.csv || fail "the merged uptime lacks the rare outages, which only the solver has"
done
tar xf "$released/shards.tar.xz"
expect 0 "modes that the first release lacked" "$NINES" merge zones.csv --no-enforce --format json
says out "lacked these failure modes: volume-loss, zone-loss, site-loss"

# The version of a result is only named if versions differ.
expect 0 "a sweep of one version" "$NINES" sweep sweep.yaml --replications 30 -o one.h5 --full
! grep -q "evaluated by nines" out || fail "a sweep of one version names it"
! command -v h5ls >/dev/null || ! h5ls one.h5 | grep -q made_by || fail "a result of one version has the variable made_by"

finish
