#!/bin/sh
# Compares the solved restores, failovers and disruption budgets with long simulations.
set -eu
NINES_OPERATIONS_LONG=1 "$NINES_BINARY_DIR/tests/tests_figures" --gtest_filter='Operations/*'
