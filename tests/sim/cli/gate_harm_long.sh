#!/bin/sh
# nines compare --gate stops harm to components, and harm against stored results. compare/checks_test.cpp has quick tests of the same rules.
here=$(cd "$(dirname "$0")" && pwd)
. "$here/common.sh"
. "$here/shop.sh"

sed 's/zeebe-8.9/camunda-8.9/; s/^  nodePool: .*/  components: {secondaryStorage: {kind: elasticsearch, replicas: 3, resources: {cpu: 8}}}/' base.yaml >three.yaml
sed 's/replicas: 3/replicas: 1/' three.yaml >storage.yaml

expect 0 "equal scenarios, solved" "$NINES" compare base.yaml base.yaml --gate --strict --method exact -q
begins "Passed: "
says out "All figures"
expect 0 "less memory, solved" "$NINES" compare base.yaml memory.yaml --gate --strict --method exact -q
says out "Load without a zone"

# Ten simulated years do not show that one node of the storage is worse than three.
expect 5 "one node of the storage" "$NINES" compare three.yaml storage.yaml --gate -q --tolerance throughput.healthy=90% --format junit
says out 'name="capability.*.uptime is no worse than in three.yaml" file="storage.yaml" line="15"'
says out '<failure type="failed" message="capability.'
says out '<property name="answer" value="Failed: '
expect 5 "a pattern of metrics" "$NINES" compare three.yaml storage.yaml --gate --method exact -q --fail-on 'capability.*.uptime'
says out "Capability: user tasks"

# Results keep the subjects of their alarms, and the load.
expect 0 "results" "$NINES" run disk.yaml -q -o disk.h5 -o disk.json
for stored in disk.h5 disk.json; do
  expect 0 "an old alarm in $stored" "$NINES" compare $stored smaller.yaml --gate --fail-on alarms -q
  says out "As before: "
  expect 5 "a new alarm against $stored" "$NINES" compare $stored both.yaml --gate --fail-on alarms -q
  begins "Failed: there is a new alarm (memory)."
  expect 5 "more load than in $stored" "$NINES" compare $stored disk.yaml --gate --fail-on load -q --set cluster.load.processInstances=900/s
  says out "all of 100/s"
done
finish
