#!/bin/sh
# Records the absences again if NATS is installed, and compares them with `nines incident`. It takes 25 minutes.
set -u
cd "${NINES_SOURCE_DIR:?the source tree}" || exit 1
python=/usr/bin/python3
$python -c 'import h5py' 2>/dev/null || { echo "skipped: no h5py"; exit 77; }
out=$(mktemp -d)
trap 'rm -rf "$out"' EXIT

$python -m tests.real.catch_up.record --out "$out" || exit
$python -m tests.real.catch_up.compare "$out" --nines "${NINES:?the program}"
