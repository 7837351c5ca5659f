#!/bin/sh
# The regret of an advice, for 24 drawn sets of requirements.
exec /usr/bin/python3 "$(dirname "$0")/regret_test.py" --all
