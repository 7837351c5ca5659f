# The page of `nines serve` in a real browser, against a server of its own on the loopback interface.
. "$NINES_SOURCE_DIR/tests/browser/prepare.sh"
set -eu
saved=$(mktemp -d)
trap 'rm -rf "$saved"' EXIT
node "$NINES_SOURCE_DIR/tests/browser/serve.mjs" "$saved"
node "$NINES_SOURCE_DIR/tests/browser/serve_edits.mjs" "$saved"
node "$NINES_SOURCE_DIR/tests/browser/serve_steps.mjs"
node "$NINES_SOURCE_DIR/tests/browser/serve_film.mjs" "$saved"
