#!/bin/sh
# The board in every output, and on the first screen of its pages. BOARD_SETS is the number of drawn sets of designs.
. "$NINES_SOURCE_DIR/tests/browser/prepare.sh"
set -eu
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
node "$NINES_SOURCE_DIR/tests/browser/board.mjs" "${BOARD_SETS:-8}"
