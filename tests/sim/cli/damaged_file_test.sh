#!/bin/sh
# A damaged result file causes an error with its name and exit code 8.
. "$(dirname "$0")/common.sh"

refused() {
  for command in "run bad.h5" "compare bad.h5 good.h5" "compare good.h5 bad.h5"; do
    expect 8 "$1: nines $command" "$NINES" $command
    says err "cannot read bad.h5: the file is damaged or incomplete. Restore it from a copy"
    one_error
    ! grep -q "HDF5-DIAG" err || fail "$1: the error messages of HDF5 are printed"
  done
}

expect 0 "a result" "$NINES" run small.yaml -q -o good.h5
size=$(wc -c <good.h5)
: >bad.h5
refused "an empty file"
for bytes in 7 100 5000 $((size / 2)) $((size - 100)); do
  head -c "$bytes" good.h5 >bad.h5
  refused "the first $bytes bytes"
done
for at in 0 10 2000 $((size / 2)); do
  cp good.h5 bad.h5
  printf 'overwritten' | dd of=bad.h5 bs=1 seek="$at" conv=notrunc 2>/dev/null
  refused "overwritten at byte $at"
done

finish
