#!/bin/sh
# The laws of an advice, for 30 drawn sets of requirements.
exec python3 "$(dirname "$0")/advice_laws_test.py" --all
