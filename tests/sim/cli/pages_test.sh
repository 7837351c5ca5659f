#!/bin/sh
# -o x.html of run, sweep, merge, compare and advise: the page of nines report, with the command's own figures and with commands that repeat them.
. "$(dirname "$0")/common.sh"
command -v python3 >/dev/null || { echo "skipped: python3 is not installed"; exit 77; }
sed -i 's/partitions: 3/partitions: 1/' small.yaml

# part PAGE EXPRESSION: prints a part of the page's data `d`. A list is printed line by line.
part() {
  python3 - "$@" <<'PY'
import json, re, sys
d = json.loads(re.search(r'id="data">(.*?)</script>', open(sys.argv[1]).read(), re.S)[1])
value = eval(sys.argv[2])
print("\n".join(map(str, value)) if isinstance(value, list) else value)
PY
}
same() { [ "$(part "$1" "$3")" = "$(part "$2" "$3")" ] || fail "$1 and $2 differ in $3"; }
commands='d["answers"][0]["commands"]'
downtime='d["answers"][0]["run"]["metrics"]["downtime.minutes_per_year"]["value"]'

# repeats PAGE: the first command writes the same page again, and the others work.
repeats() {
  part "$1" "$commands" | sed 's/^nines /"$NINES" /' >commands
  expect 0 "the first command of $1" env NINES="$NINES" sh -c "$(head -n 1 commands) --jobs 1 -o again.html"
  cmp -s "$1" again.html || fail "the first command of $1 gives another page"
  expect 0 "the second command of $1" env NINES="$NINES" sh -c "$(sed -n 2p commands)"
}

expect 0 "a run" "$NINES" run small.yaml --replications 10 -o run.html -o run.h5 -o run.json
says run.json "$(part run.html "$downtime")"
expect 0 "the page of its file" "$NINES" report run.h5 -o run-report.html
same run.html run-report.html '[d["answers"][0][key] for key in ("answer", "causes", "clusters")]'
repeats run.html
"$NINES" run - -q -o piped.html <small.yaml >out 2>err || fail "a run from standard input"
[ -z "$(part piped.html "$commands")" ] || fail "a page names commands that cannot repeat it"

cat >two.yaml <<'YAML'
apiVersion: nines/v1
kind: Sweep
metadata: {name: two}
scenario: small.yaml
axes: {cluster.partitions: [1, 2]}
YAML
expect 0 "a sweep" "$NINES" sweep two.yaml -o sweep.html -o sweep.h5
expect 0 "the page of its file" "$NINES" report sweep.h5 -o sweep-report.html
same sweep.html sweep-report.html "[d['designs'], $commands, $downtime]"
repeats sweep.html
for shard in 1 2; do expect 0 "shard $shard" "$NINES" sweep two.yaml --shard $shard/2 -o merged.html; done
expect 0 "a merge" "$NINES" merge merged.html
cmp -s sweep.html merged.html || fail "the page of the shards differs"

sed 's/name: small/name: single/; s/replication: 3/replication: 1/' small.yaml >single.yaml
expect 0 "a comparison" "$NINES" compare small.yaml single.yaml -o compared.html -o compared.json
says compared.json "$(part compared.html "$downtime")"
expect 0 "the page of its JSON" "$NINES" report compared.json -o compared-report.html
same compared.html compared-report.html '[d["designs"]["answer"]["table"], [row["figures"] for row in d["designs"]["rows"]]]'
repeats compared.html

expect 0 "an advice" "$NINES" advise --region us-east-1 --machine m7i.xlarge --only copies=3 --only brokers=3 --only partitions=3 --only regions=1 -o advice.html -o advice.h5
expect 0 "the page of its file" "$NINES" report advice.h5 -o advice-report.html
cmp -s advice.html advice-report.html || fail "nines report gives another page of the advice"
says advice.html '"figure":"One zone?"'
says advice.html '--write advised.yaml","nines explain advised.yaml"'

finish
