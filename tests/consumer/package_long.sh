#!/bin/sh
# The packages as they are released: fully optimised, then inspected and used.
set -eu
: "${NINES_SOURCE_DIR:?the source tree}"
built=$(mktemp -d)
trap 'rm -rf "$built"' EXIT
NINES_DIST=$built sh "$NINES_SOURCE_DIR/scenarios/package/release.sh" debian
