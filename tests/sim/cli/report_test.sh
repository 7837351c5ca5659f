#!/bin/sh
# nines report: pages of scenarios and results, what is refused, and which files are overwritten. tests/browser opens the pages.
. "$(dirname "$0")/common.sh"

# The data of a page as JSON.
data_of() { sed -n 's/.*id="data">\(.*\)<\/script>$/\1/p' "$1"; }

expect 0 "a page of a scenario" "$NINES" report small.yaml
says out "Written: report.html"
silent err
[ "$(wc -c <report.html)" -lt 2000000 ] || fail "the page is larger than 2 MB"
says report.html "default-src 'none'"
cp report.html first.html
expect 0 "the same page again" "$NINES" report small.yaml --jobs 1
cmp -s first.html report.html || fail "threads change the page"

echo "notes" >notes.html
expect 0 "a file of the user" "$NINES" report small.yaml -o notes.html
[ "$(cat notes.html.bak)" = notes ] || fail "a file of the user is lost"
expect 8 "a folder that does not exist" "$NINES" report small.yaml -o nowhere/report.html
one_error
expect 8 "a scenario that does not exist" "$NINES" report nowhere.yaml
expect 2 "no scenario" "$NINES" report
sed 's/replication: 3/replication: 5/' small.yaml >wrong.yaml
expect 3 "an invalid scenario" "$NINES" report wrong.yaml -o wrong.html
[ ! -e wrong.html ] || fail "a page of an invalid scenario"

# Text of the user stays text.
sed 's|{name: small}|{name: small, question: "</script><script>alert(1)</script>"}|' small.yaml >markup.yaml
expect 0 "markup in a question" "$NINES" report markup.yaml -o markup.html
[ "$(grep -c 'alert(1)</script>' markup.html)" = 0 ] || fail "a question is markup"
says markup.html '\u003c/script>'

# The page has the figures of the result file.
expect 0 "a run" "$NINES" run small.yaml -o run.h5 --format json --quiet
cp out run.json
expect 0 "the page of its file" "$NINES" report run.h5 -o run.html
expect 0 "the page of its JSON" "$NINES" report run.json -o json.html
if command -v python3 >/dev/null; then
  for page in run.html json.html; do
    data_of $page >data.json
    python3 - run.json data.json <<'PY' || fail "$page has other figures than the run"
import json, sys
run, page = (json.load(open(path)) for path in sys.argv[1:])
shown = page["answers"][0]["run"]["metrics"]
assert run["metrics"].keys() == shown.keys()
for name, metric in run["metrics"].items():
    assert all(metric[part] == shown[name][part] for part in ("value", "low", "high", "unit", "band_low", "band_high")), name
PY
  done
fi
expect 2 "a result with other settings" "$NINES" report run.h5 --set cluster.partitions=1 -o run.html
one_error

# Several designs.
cat >sweep.yaml <<'YAML'
apiVersion: nines/v1
kind: Sweep
metadata: {name: copies}
scenario: small.yaml
axes: {cluster.replication: [1, 3]}
YAML
expect 0 "a sweep" "$NINES" sweep sweep.yaml --method exact -o copies.h5 --quiet
expect 0 "the page of a sweep" "$NINES" report copies.h5 -o copies.html
says copies.html '"axes":["replicas"]'
says copies.html "nines explain small.yaml --set cluster.replication=3"
expect 2 "a sweep without its result" "$NINES" report sweep.yaml -o sweep.html
says err "nines sweep sweep.yaml -o result.h5"
expect 2 "a sweep and a scenario" "$NINES" report copies.h5 small.yaml -o two.html
one_error
expect 0 "a design of a sweep as a scenario" "$NINES" report copies.h5 --only replication=3 --write three.yaml
says three.yaml "replication: 3"
expect 0 "the written design" "$NINES" validate three.yaml
expect 2 "a value that the sweep lacks" "$NINES" report copies.h5 --only replication=9 --write nine.yaml
one_error
expect 2 "--only without --write" "$NINES" report copies.h5 --only 0
expect 2 "a scenario and a page at once" "$NINES" report copies.h5 --write both.yaml -o both.html
expect 8 "a design of a scenario" "$NINES" report small.yaml --write copy.yaml
expect 0 "the ranks of the designs" "$NINES" report copies.h5 --format json
says out '"frontier": true'
expect 8 "a sweep's result as a run" "$NINES" run copies.h5
says err "nines report copies.h5 --write best.yaml"
expect 0 "a sweep as CSV" "$NINES" sweep sweep.yaml --method exact -o copies.csv --quiet
expect 8 "the page of a CSV file" "$NINES" report copies.csv -o csv.html
one_error
expect 0 "two scenarios" "$NINES" report small.yaml camunda-single-node -o both.html
says both.html '"axes":["scenario"]'
expect 0 "a comparison" "$NINES" compare small.yaml camunda-single-node --method exact -o compared.json
expect 0 "the page of a comparison" "$NINES" report compared.json -o compared.html

# Nothing fails, nothing is loaded, nothing has a price.
grep -v 'faults:$\|node-loss' small.yaml >calm.yaml
expect 0 "a scenario of which little is known" "$NINES" report calm.yaml --set catalogs.prices=none -o little.html

finish
