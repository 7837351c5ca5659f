# The pages of nines report in a real browser: a scenario, a comparison, four sweeps and an advice. report_long.sh has more.
. "$NINES_SOURCE_DIR/tests/browser/prepare.sh"
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder" || exit 1

"$NINES" run camunda-eks --method exact --quiet --format json >camunda-eks.json &&
  "$NINES" report camunda-eks --quiet -o camunda-eks.html >out || { cat out; exit 1; }
"$NINES" sweep sweep-camunda-sizes --method exact --section scorecard --quiet -o sizes.html >sizes.txt   # Some designs miss an expectation, so it ends with exit code 4.
# The worse design is named first.
cat >three-zones.yaml <<'YAML'
apiVersion: nines/v1
kind: Scenario
metadata: {name: three-zones}
catalogs: {prices: aws}
topology:
  regions: [{name: us-east-1, zones: [a, b, c]}]
  nodePools: {pool: {zones: us-east-1/*, nodes: 3, type: m6i.large, disk: {type: gp3, size: 32Gi}}}
cluster: {profile: zeebe-8.9, nodePool: pool, brokers: 3, partitions: 3, replication: 3, load: {processInstances: 5/s}}
operations: {backup: {every: 6h}}
expect: [uptime.all >= 99.985%]
YAML
sed -e 's/three-zones/one-zone/' -e 's|us-east-1/\*|us-east-1/a|' -e '/^operations/d' three-zones.yaml >one-zone.yaml
"$NINES" report one-zone.yaml three-zones.yaml --quiet -o both.html >out || { cat out; exit 1; }
node "$NINES_SOURCE_DIR/tests/browser/report.mjs" "$folder/camunda-eks.html=$folder/camunda-eks.json" "$folder/both.html" || exit 1

cat >rates.yaml <<'YAML'
apiVersion: nines/v1
kind: Sweep
metadata: {name: rates}
scenario: camunda-three-zones
axes:
  faults.zone-outage.rate: [0.02/year, 0.2/year, 2/year]
  topology.nodePools.brokers.zones: [us-east-1/a, us-east-1/*]
YAML
# Without prices and load, and with texts that look like markup and formulas.
cat >texts.yaml <<'YAML'
apiVersion: nines/v1
kind: Scenario
metadata: {name: texts, question: "<script>alert(1)</script> & <b>more</b>?"}
catalogs: {faults: none, prices: none}
topology:
  regions: [{name: r, zones: [a, b, c]}]
  nodePools: {pool: {zones: r/*, nodes: 3, type: m6i.large, disk: {type: gp3, size: 10Gi}}}
cluster: {profile: zeebe-8.9, nodePool: pool, brokers: 3, partitions: 3, replication: 3, load: none}
faults:
  node-loss: {scope: node, effect: stop, rate: 3/year, duration: {exponential: {mean: 1h}}}
sweep:
  axes:
    layout: {zip: {cluster.replication: [1, 3]}, labels: ["=1+1", "<img src=x>;@A1"]}
    cluster.partitions: [1, 2]
YAML
# One price, and a limit that is far from all designs.
cat >timers.yaml <<'YAML'
apiVersion: nines/v1
kind: Sweep
metadata: {name: timers}
scenario: etcd-three-zones
axes:
  cluster.raft.electionTimeout: [300ms, 1s, 5s]
expect: [uptime.all >= 99.9%]
YAML
for sweep in rates texts timers; do "$NINES" sweep $sweep.yaml --method exact --quiet -o $sweep.html >out; done
"$NINES" sweep etcd-three-zones --set 'operations.backup={every: 1h, takes: 30min}' --vary operations.backup.every=10min,1h --method exact --quiet -o backups.html >out
"$NINES" advise --region us-east-1 --budget '1200 USD' --brokers-only --only copies=3 --only brokers=3 --only partitions=3 --machine m7i.xlarge --quiet -o advice.html >out ||
  { cat out; exit 1; }
node "$NINES_SOURCE_DIR/tests/browser/designs.mjs" "$folder" || exit 1
node "$NINES_SOURCE_DIR/tests/browser/axes.mjs" "$folder/timers.html" "$folder/advice.html" || exit 1
node "$NINES_SOURCE_DIR/tests/browser/paper.mjs" "$folder" advice both long_texts
