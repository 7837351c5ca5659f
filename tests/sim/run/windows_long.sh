#!/bin/sh
# Compares the gaps that the solver samples in windows with full simulations, over 200 random large clusters.
set -eu
NINES_WINDOW_CLUSTERS=200 "$NINES_BINARY_DIR/tests/tests_figures" --gtest_filter='Windows.Give*'
