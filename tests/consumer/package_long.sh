#!/bin/sh
# The packages as they are released: fully optimised, then inspected and used.
set -eu
: "${NINES_SOURCE_DIR:?the source tree}"
built=$(mktemp -d)
trap 'rm -rf "$built"' EXIT
cd "$NINES_SOURCE_DIR"
{ cmake --preset package -B "$built" && cmake --build "$built"; } >"$built/log" 2>&1 || { tail -n 40 "$built/log"; exit 1; }
NINES_BINARY_DIR=$built NINES=$built/nines sh tests/consumer/package_test.sh
