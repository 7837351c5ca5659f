#!/bin/sh
# For every built-in scenario, an incident completes the capacity that nines run names.
exec python3 "$(dirname "$0")/incident_capacity_test.py" --all
