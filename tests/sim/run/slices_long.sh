#!/bin/sh
# Compares the gaps that the solver samples in slices with raw simulated years, over 50 random clusters with many partitions on each broker.
set -eu
NINES_SLICE_CLUSTERS=50 "$NINES_BINARY_DIR/tests/tests_figures" --gtest_filter='Slices.Give*'
