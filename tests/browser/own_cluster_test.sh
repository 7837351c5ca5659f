# shellcheck shell=sh
# The page of `nines serve` for people with a cluster of their own: their jobs, and saved work.
# shellcheck source=tests/browser/prepare.sh
. "$NINES_SOURCE_DIR/tests/browser/prepare.sh"
set -eu
saved=$(mktemp -d)
trap 'rm -rf "$saved"' EXIT
node "$here/serve_jobs.mjs"
node "$here/serve_work.mjs" "$saved"
