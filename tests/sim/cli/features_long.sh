#!/bin/sh
# Every feature is crossed with every command.
exec python3 "$(dirname "$0")/features_test.py" --all
