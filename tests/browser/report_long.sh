# More pages of nines report in a real browser: six scenarios, a sweep, a comparison, and the stored advice for own sites.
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
"$NINES" compare camunda-three-zones camunda-single-zone --replications 200 --quiet -o both.html >out || { cat out; exit 1; }

cat >needs.yaml <<'YAML'
kind: Requirements
profile: camunda-8.10
load: 20,000/day
tasks: 10
uptime: 99.95%
max-loss: 0s
platform: vm
sites: {berlin: {halls: 2}, hamburg: {}, leipzig: {small: true}}
round-trips:
  - {between: [berlin, hamburg], rtt: 6ms}
  - {between: [berlin, leipzig], rtt: 4ms}
  - {between: [hamburg, leipzig], rtt: 8ms}
machines:
  vm-4: {cores: 4, memory: 16GiB, price: 120 EUR/month}
YAML
"$NINES" advise needs.yaml --quiet -o designs.h5 >out && "$NINES" report designs.h5 --quiet -o sites.html >out || { cat out; exit 1; }

node "$NINES_SOURCE_DIR/tests/browser/report.mjs" $pages "$folder/sizes.html" "$folder/both.html" "$folder/sites.html" || exit 1
node "$NINES_SOURCE_DIR/tests/browser/paper.mjs" "$folder" sites
