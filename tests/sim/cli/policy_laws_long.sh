#!/bin/sh
# The law of --policy safety, for the library and for generated scenarios and values.
exec python3 "$(dirname "$0")/policy_laws_test.py" --all
