# The pages of nines report in a real browser: six scenarios, a comparison, three sweeps and an advice.
. "$NINES_SOURCE_DIR/tests/browser/prepare.sh"
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder" || exit 1

pages=
for scenario in camunda-three-zones camunda-single-node camunda-three-regions camunda-two-regions-failover; do
  "$NINES" run $scenario --method exact --quiet --format json >$scenario.json &&
    "$NINES" report $scenario --quiet -o $scenario.html >out || { cat out; exit 1; }
  pages="$pages $folder/$scenario.html=$folder/$scenario.json"
done
for scenario in camunda-management-three kraft-three-zones; do
  "$NINES" report $scenario --quiet -o $scenario.html >out || { cat out; exit 1; }
  pages="$pages $folder/$scenario.html"
done
"$NINES" sweep sweep-camunda-sizes --method exact --quiet -o sizes.html >out   # Some designs miss an expectation, so it ends with exit code 4.
"$NINES" report camunda-three-zones camunda-single-zone --quiet -o both.html >out || { cat out; exit 1; }
node "$NINES_SOURCE_DIR/tests/browser/report.mjs" $pages "$folder/sizes.html" "$folder/both.html" || exit 1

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
for sweep in rates texts; do "$NINES" sweep $sweep.yaml --method exact --quiet -o $sweep.html >out; done
"$NINES" advise --region us-east-1 --budget '1200 USD' --only copies=3 --only brokers=3 --only partitions=3 --machine m7i.xlarge --quiet -o advice.html >out ||
  { cat out; exit 1; }
node "$NINES_SOURCE_DIR/tests/browser/designs.mjs" "$folder"
