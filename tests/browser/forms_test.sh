# shellcheck shell=sh
# Four jobs in the page of `nines serve`, by mouse and by keyboard: two advices, and two imported clusters.
# shellcheck source=tests/browser/prepare.sh
. "$NINES_SOURCE_DIR/tests/browser/prepare.sh"
set -eu
saved=$(mktemp -d)
trap 'rm -rf "$saved"' EXIT
node "$here/serve_forms.mjs" "$saved"
