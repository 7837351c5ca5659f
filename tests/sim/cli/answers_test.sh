#!/bin/sh
# Each common question is answered by one command, within the first ten lines of its output. Tested on terminals of 80 and 140 columns, with a
# scenario from `nines init` and one from `nines import`. The expected output is in golden/answers_80.txt and golden/answers_140.txt.
# NINES_REGENERATE=1 updates these files.
. "$(dirname "$0")/common.sh"
golden=${NINES_SOURCE_DIR:?the source tree}/tests/sim/cli/golden

expect 0 "init" "$NINES" init sized.yaml --cloud aws --region eu-central-1 --load 200/s --uptime 99.95% --budget 2000 --brokers-only
cat >values.yaml <<'YAML'
orchestration: {clusterSize: "3", partitionCount: "3", replicationFactor: "3"}
YAML
expect 0 "import" "$NINES" import helm -f values.yaml --region eu-central-1 --zones 3 --machine m6i.xlarge -o imported.yaml

# asks COLUMNS QUESTION PATTERN COMMAND...: appends the output of the command to the answers, and searches its first ten lines for the pattern.
asks() {
  columns=$1 question=$2 pattern=$3
  shift 3
  printf '%s\n$ nines %s\n' "# $question" "$*" >>"answers_$columns.txt"
  COLUMNS=$columns timeout 60 "$NINES" "$@" >out 2>err </dev/null || fail "$question: nines $*"
  cat out >>"answers_$columns.txt"
  echo >>"answers_$columns.txt"
  head -n 10 out | grep -qE -- "$pattern" || fail "$question: no answer in the first ten lines of nines $*"
  [ "$(grep -v -- '--set' out | wc -L)" -le "$columns" ] || fail "$question: a line is wider than $columns columns"
}

for columns in 80 140; do
  for file in sized imported; do
    asks $columns "How many nines?" 'Availability +99\.[0-9]+ %' run $file.yaml --method exact
    for pattern in 'tolerates [0-9n]' 'Quorum loss +[0-9]' 'one zone can stop the cluster|zone fails, the cluster sustains [0-9.]+ instances/s' 'Cost .*[0-9] USD a month'; do
      grep . out | head -n 12 | tr -s ' \n' ' ' | grep -qE "$pattern" || fail "$file: '$pattern' is not in the first twelve lines of $columns columns"
    done
    asks $columns "What is the weakest point?" '^ +Weak point +the cluster stops ' explain $file.yaml
    asks $columns "What does it cost?" '[0-9] USD a month' cost $file.yaml --as-of 2026-12-01
  done
  asks $columns "Which is better, and is it worth the money?" 'USD' compare sized.yaml imported.yaml --method exact
  if [ "${NINES_REGENERATE:-}" = 1 ]; then cp "answers_$columns.txt" "$golden"; fi
  diff "$golden/answers_$columns.txt" "answers_$columns.txt" >out || fail "other answers than in golden/answers_$columns.txt"
done

finish
