#!/bin/sh
# `nines incident ONE OTHER` gives two designs the same fault.
# shellcheck source=tests/sim/cli/common.sh
. "$(dirname "$0")/common.sh"

set -- --rate 10/s --length 3min
expect 0 "two designs" "$NINES" incident camunda-two-zones camunda-three-zones "$@" -o both.html -o both.json -o both.csv -o both.md -o both.txt
says out "Down until the fault"
says out "Recovers in"
says both.md "| Failed requests |"
says both.txt "Time to recover"
says both.csv "design,fault,outcome,offered,completed,failed,longest_outage,recovery"
for name in camunda-two-zones camunda-three-zones; do
  expect 0 "$name alone" "$NINES" incident "$name" "$@" --fault stop --on leader/zone --for 1min -o "$name.html"
done
python3 - <<'PY' || fail "a side differs from the incident of its design alone"
import json, pathlib, re
data = lambda name: json.loads(re.search(r'id="data">(.*?)</script>', pathlib.Path(name + ".html").read_text(), re.S)[1])
rows = json.loads(pathlib.Path("both.json").read_text())["designs"]["rows"]
assert [row["outcome"] for row in rows] == ["stays_down", "recovers"], rows
for film, row in zip(data("both")["films"], rows, strict=True):
    assert film == data(row["design"])
    assert [film["result"][key]["value"] for key in ("failed", "stopped", "recovery")] == [row["failed"], row["longest_outage"], row["recovery"]]
PY

expect 0 "two crashes at once" "$NINES" incident etcd-three-zones etcd-five-nodes "$@" --fault stop --on leader,follower --format csv
[ "$(cut -d, -f3 out | tr '\n' ' ')" = "outcome stays_down recovers " ] || fail "five members do not survive what stops three"
expect 0 "places that differ" "$NINES" incident camunda-three-zones camunda-bare-metal "$@" --format csv
says out "zone us-east-1/a is lost"
expect 0 "single zones" "$NINES" incident camunda-single-zone camunda-single-node "$@" --format csv
says out "node "
expect 0 "loads that differ" "$NINES" incident etcd-three-zones camunda-three-zones --length 30s
says out "The loads differ"
expect 2 "a place that one lacks" "$NINES" incident camunda-three-zones camunda-two-zones --fault zone-outage --on us-east-1/c
says err "does not apply to 'camunda-two-zones'"
expect 2 "a fault that one cannot have" "$NINES" incident camunda-three-zones camunda-single-zone --fault zone-partition
says err "does not apply to 'camunda-single-zone'"
expect 2 "a place of another kind" "$NINES" incident etcd-three-zones --fault zone-outage --on leader/node

for at in 10 20; do
  { cat small.yaml; echo "incidents: {mine: [{at: ${at}s, fault: stop, on: leader, for: 5s}]}"; } >"at-$at.yaml"
done
cp at-10.yaml copy.yaml
expect 0 "one script in both" "$NINES" incident at-10.yaml copy.yaml --incident mine "$@"
says out "at-10.yaml and copy.yaml"
expect 2 "two scripts" "$NINES" incident at-10.yaml at-20.yaml --incident mine "$@"
says err "different scripts"
expect 2 "an incident that one lacks" "$NINES" incident at-10.yaml small.yaml --incident mine "$@"

expect 2 "all tables" "$NINES" incident at-10.yaml copy.yaml --full
says err "applies to a single design"
expect 2 "a data file" "$NINES" incident at-10.yaml copy.yaml -o both.h5
says err "one design"
expect 0 "a result" "$NINES" incident at-10.yaml "$@" -o one.h5
expect 2 "a result as the first design" "$NINES" incident one.h5 at-20.yaml
says err "give their scenarios"
expect 2 "three designs" "$NINES" incident at-10.yaml copy.yaml small.yaml

expect 0 "a comparison" "$NINES" compare etcd-three-zones etcd-five-nodes --method exact
says out "nines incident etcd-three-zones etcd-five-nodes -o film.html"
finish
