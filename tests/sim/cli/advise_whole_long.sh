#!/bin/sh
# Whole installations for 30 sets of requirements, and the sizes that Camunda publishes.
exec python3 "$(dirname "$0")/advise_whole_test.py" --all
