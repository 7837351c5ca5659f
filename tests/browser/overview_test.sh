# shellcheck shell=sh
# The first screen of "Design" in `nines serve`: its tiles, its picture and its chart.
# shellcheck source=tests/browser/prepare.sh
. "$NINES_SOURCE_DIR/tests/browser/prepare.sh"
set -eu
saved=$(mktemp -d)
trap 'rm -rf "$saved"' EXIT
node "$here/serve_overview.mjs" "$saved"
