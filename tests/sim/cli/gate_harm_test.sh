#!/bin/sh
# nines compare --gate stops what harms with every method, and says so once. gate_harm_long.sh has components and stored results.
here=$(cd "$(dirname "$0")" && pwd)
. "$here/common.sh"
. "$here/shop.sh"

count() { [ "$(grep -cF -- "$2" "$1")" = "$3" ] || fail "'$2' is not in $3 lines of $1"; }

expect 5 "too small, solved" "$NINES" compare base.yaml slow.yaml --gate --strict --method exact -q
says out "too small for its load"

expect 0 "a change that moves nothing" "$NINES" compare base.yaml memory.yaml --gate -q --format github
says out "::warning file=memory.yaml,line=21,"

GITHUB_STEP_SUMMARY=$scratch/summary
export GITHUB_STEP_SUMMARY
expect 5 "annotations" "$NINES" compare base.yaml slow.yaml --gate -q --format github
unset GITHUB_STEP_SUMMARY
begins "Failed: "
count summary '|---|' 1
count out '::error ' "$(grep -c '| FAILED' summary)"
count out '::error file=slow.yaml,line=20,' "$(grep -c '| FAILED' summary)"
finish
