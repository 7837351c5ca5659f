# Films of single designs, of pairs and of an outage in a real browser.
. "$NINES_SOURCE_DIR/tests/browser/prepare.sh"
set -eu
films=$(mktemp -d)
trap 'rm -rf "$films"' EXIT

cat >"$films/crash.yaml" <<'YAML'
apiVersion: nines/v1
kind: Incident
metadata: {name: crash}
scenario: camunda-three-zones
length: 30s
script: [{at: 5s, fault: stop, on: cluster/0, for: 15s}]
YAML
cat >"$films/many.yaml" <<'YAML'
apiVersion: nines/v1
kind: Incident
metadata: {name: many}
scenario: camunda-six-brokers
set: {cluster.partitions: 60}
length: 110s
load: {rate: 300/s}
script: [{at: 10s, fault: stop, on: us-east-1/a, for: 25s}]
YAML
"$NINES" incident "$films/crash.yaml" -o "$films/crash.html" >/dev/null
"$NINES" incident "$films/many.yaml" -o "$films/many.html" >/dev/null
"$NINES" incident camunda-three-zones --rate 5/s -o "$films/zone.html" >/dev/null
"$NINES" incident camunda-three-regions-2-2-1 --length 1min -o "$films/regions.html" >/dev/null
"$NINES" incident camunda-single-node --length 1min -o "$films/single.html" >/dev/null
"$NINES" incident etcd-five-nodes --rate 100/s --length 1min -o "$films/etcd.html" >/dev/null
"$NINES" incident camunda-three-zones --fault zone-outage --for 2min -o "$films/answer.html" -o "$films/answer.txt" >/dev/null
"$NINES" incident etcd-five-nodes --fault stop --on us-east-1/a --for 1min --length 3min --rate 50/s -o "$films/five.html" >/dev/null
"$NINES" incident camunda-two-zones camunda-three-zones --rate 20/s -o "$films/pair.html" -o "$films/pair.txt" >/dev/null
"$NINES" incident kafka-three-zones camunda-three-regions-2-2-1 --length 90s --rate 20/s -o "$films/products.html" >/dev/null
"$NINES" run camunda-three-zones --years 1 --replications 3 --quiet -o "$films/run.h5" >/dev/null
"$NINES" replay "$films/run.h5" -o "$films/outage.html" >/dev/null
node "$NINES_SOURCE_DIR/tests/browser/film.mjs" "$films"
