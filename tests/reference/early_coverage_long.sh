#!/bin/sh
exec python3 "$(dirname "$0")/early_coverage.py"
