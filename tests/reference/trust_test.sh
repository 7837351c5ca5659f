#!/bin/sh
# Checks that the list "How far to trust it" in tests/README.md shows the present results of the tests. To rewrite the list: trust_test.sh --write, or
# NINES_REGENERATE=1.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
command -v python3 >/dev/null || { echo "skipped: no python3"; exit 77; }
[ "${NINES_REGENERATE:-}" != 1 ] || set -- --write
exec python3 "$here/trust.py" "$here/../.." "${NINES_BINARY_DIR:-$here/../../build/release}" "$@"
