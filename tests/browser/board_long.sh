#!/bin/sh
# The board of 100 drawn sets of designs in every output.
BOARD_SETS=100 exec sh "$NINES_SOURCE_DIR/tests/browser/board_test.sh"
