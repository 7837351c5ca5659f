#!/bin/sh
# Help fits the width of the terminal, `nines init` writes a valid scenario, and `nines schema` and `nines list` print valid JSON.
. "$(dirname "$0")/common.sh"

for command in "" run incident explain compare sweep advise report serve replay merge submit import cost fuzz fit validate list init schema completion manual version help; do
  expect 0 "help $command" env -u COLUMNS "$NINES" help $command
  [ "$(wc -L <out)" -le 80 ] || fail "help $command is wider than 80 columns"
  says out "xample:"
  silent err
done
expect 0 "run --help" "$NINES" run --help
cp out long
expect 0 "help run" "$NINES" help run
cmp -s long out || fail "run --help and help run differ"
expect 0 "--help --full" env -u COLUMNS "$NINES" --help --full
cp out long
[ "$(wc -L <out)" -le 80 ] || fail "the full help is wider than 80 columns"
says out "Exit codes:"
says out "  merge  "
expect 0 "help --full" env -u COLUMNS "$NINES" help --full
cmp -s long out || fail "--help --full and help --full differ"

expect 0 "help terms" "$NINES" help terms
[ "$(wc -L <out)" -le 110 ] || fail "a term needs more than a line"
for term in quorum partition failover "error budget" uptime.all replication; do says out "  $term "; done
expect 0 "one term" "$NINES" help Quorum
says out "the majority of replicas"

expect 0 "init" "$NINES" init
cp out starter.yaml
expect 0 "the starter" "$NINES" validate starter.yaml
silent err
expect 0 "the starter's expectations were undecided with --method exact" "$NINES" run starter.yaml --method exact
expect 0 "init FILE" "$NINES" init mine.yaml
sed '$d' mine.yaml | cmp -s starter.yaml - || fail "init FILE writes something else"
echo "# mine" >>mine.yaml
expect 0 "init over a file" "$NINES" init mine.yaml
says mine.yaml.bak "# mine"

expect 0 "list" "$NINES" list
says out "etcd-three-zones"
says out "nines list --full"
! grep -q etcd-five-nodes out || fail "list shows more than the scenarios to start from"
"$NINES" list --format json >all.json
"$NINES" list --format json --full | cmp -s - all.json || fail "--full changes the list for programs"
expect 0 "list --full" "$NINES" list --full
for name in camunda-three-zones camunda-single-zone camunda-single-node camunda-two-regions etcd-three-zones etcd-five-nodes public-cloud zeebe-8.9 etcd-3.5 raft-paper; do
  says out "$name"
done
"$NINES" list scenarios --format csv | sed 1d | cut -d, -f2 >names
while read -r name; do
  expect 0 "validate $name" "$NINES" validate "$name"
done <names
[ "$(wc -l <names)" -ge 6 ] || fail "too few scenarios"

expect 0 "validate --explain" "$NINES" validate small.yaml --explain --format csv
says out "cluster.replication,3,"
expect 0 "a setting shows in it" "$NINES" validate small.yaml --explain --format csv --set cluster.partitions=7
says out "cluster.partitions,7,"

if command -v python3 >/dev/null 2>&1; then
  "$NINES" schema | python3 -c 'import json, sys; assert json.load(sys.stdin)["$schema"]' || fail "the schema is no JSON"
  "$NINES" list --format json | python3 -c 'import json, sys; assert len(json.load(sys.stdin)) > 10' || fail "list is no JSON"
  "$NINES" run small.yaml -q --format json | python3 -c '
import json, sys
answer = json.load(sys.stdin)
for key in ("schema_version", "tool", "version", "scenario", "seed", "fingerprint", "stop_reason", "metrics"): assert key in answer, key
assert answer["scenario"]["name"] == "small"
' || fail "the JSON of a run lacks something"
  "$NINES" run small.yaml -q --format jsonl | python3 -c '
import json, sys
lines = [json.loads(line) for line in sys.stdin]
assert any(line["metric"] == "uptime.all" for line in lines)
' || fail "JSON lines"
fi

finish
