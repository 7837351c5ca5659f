#!/bin/sh
# No command replaces its input, results work after they are moved, and results of other versions are recognised.
. "$(dirname "$0")/common.sh"
released=$NINES_SOURCE_DIR/tests/released
cp "$released"/e527e878/scenarios/* .
cat >traced.yaml <<'YAML'
apiVersion: nines/v1
kind: Sweep
metadata: {name: traced}
scenario: recorded.yaml
set: {cluster.load: {processInstances: 5000/s}}
axes: {cluster.partitions: [1, 2]}
expect: [uptime.all >= 0%]
YAML
sed -i 's/^load: .*/load: {trace: arrivals.csv}/' incident.yaml
mkdir moved
expect 0 "a run with a trace" "$NINES" run recorded.yaml -q -o moved/run.h5 --format json
mv out moved/run.json
expect 4 "a sweep with a trace, in which no design works" "$NINES" sweep traced.yaml -q -o moved/sweep.h5
says out "too small"
expect 0 "an incident with arrivals" "$NINES" incident incident.yaml -q -o moved/incident.h5 --format json
mv out moved/incident.json

# kept FILE COMMAND...: the command is refused, and the file is as before.
kept() {
  file=$1
  shift
  cp "$file" before
  expect 2 "nines $*" "$NINES" "$@"
  says err "would overwrite"
  cmp -s before "$file" || fail "nines $* changes $file"
}
ln -s small.yaml soft.json
ln small.yaml hard.json
for path in ./small.yaml moved/../small.yaml "$PWD/small.yaml" soft.json hard.json; do
  kept small.yaml run small.yaml --format json -o "$path"
  kept small.yaml advise small.yaml --write "$path"
  kept small.yaml sweep sweep.yaml --write "$path"
done
kept small.yaml advise small.yaml --space small.yaml
kept small.yaml incident incident.yaml -o soft.json
kept outages.csv run recorded.yaml -o outages.csv
kept outages.csv sweep traced.yaml -o outages.csv
kept outages.csv submit traced.yaml -o outages.csv --engine slurm --shards 2
kept arrivals.csv incident incident.yaml -o arrivals.csv
kept helm-values.txt import helm -f helm-values.txt -o ./helm-values.txt
kept moved/run.h5 run moved/run.h5 -o ./moved/run.h5
kept moved/run.json compare moved/run.json small.yaml -o moved/run.json
kept moved/sweep.h5 advise --from moved/sweep.h5 --write moved/sweep.h5
expect 2 "standard input" sh -c '"$NINES" run - -o soft.json <small.yaml'
expect 2 "two outputs in one file" "$NINES" advise --region eu-central-1 --space new.csv -o ./new.csv
says err "name the same file"

expect 0 "a copy of a built-in scenario" "$NINES" init camunda-bare-metal -o bank.yaml
sed '$d' bank.yaml | cmp -s - "$NINES_SOURCE_DIR/scenarios/library/camunda-bare-metal.yaml" || fail "bank.yaml is not the built-in scenario"
[ ! -e camunda-bare-metal ] || fail "a file hides the built-in scenario"
expect 2 "a copy of an unknown scenario" "$NINES" init camunda-bare-metl -o other.yaml
expect 2 "a PDF" "$NINES" report small.yaml -o bank.pdf
says err "print it"
[ ! -e bank.pdf ] || fail "a page is called bank.pdf"

# Files with the names of the inputs, but with other content, must not matter.
cd moved || exit 1
for name in outages.csv arrivals.csv small.yaml recorded.yaml; do echo other >$name; done
for kind in run incident; do
  expect 0 "the $kind again" "$NINES" $kind $kind.h5 -q --format json
  cmp -s out $kind.json || fail "the moved $kind gives another answer"
done
expect 0 "an outage" "$NINES" replay run.h5 --outage 0
expect 0 "a gate" "$NINES" compare run.h5 ../recorded.yaml --gate
for kind in run incident sweep; do
  expect 0 "the page of the $kind" "$NINES" report $kind.h5
  says report.html "nines explain $kind.h5"
done
says report.html '{"kind":"too_small"'
expect 4 "a command of that page" "$NINES" explain sweep.h5 --set cluster.partitions=1
says out "too small"
says err "This is the scenario that the sweep starts from, changed by your settings"
expect 2 "no design of a sweep" "$NINES" cost sweep.h5
says err "contains several designs. Choose one with --set"

cd .. || exit 1
tar -xf "$released/695673d/results.tar.xz"
expect 0 "a gate against an earlier version" "$NINES" compare regions.h5 regions.yaml --gate --format json
says out "evaluated again"
expect 0 "its JSON" "$NINES" compare run.json small.yaml --format markdown
says out "Differences may be caused by the versions"
expect 0 "the page of its run" "$NINES" report run.h5
says report.html "Its scenario was evaluated again"
expect 0 "the page of its sweep" "$NINES" report sweep.h5
says report.html "All figures are those that an earlier version"
! grep -q '"causes":' report.html || fail "the page of an earlier sweep has causes of this version"
expect 0 "Markdown" "$NINES" run small.yaml --format markdown
[ "$(head -n 1 out)" = "## small" ] || fail "Markdown does not begin with the scenario's name"

finish
