#!/bin/sh
# nines replay: lists the outages of a result file, shows one, and refuses files that it cannot repeat. Films of incidents and outages are one HTML file.
. "$(dirname "$0")/common.sh"

expect 0 "a run" "$NINES" run camunda-three-zones --years 1 --replications 3 --seed 5 -o answer.h5
expect 0 "the list" "$NINES" replay answer.h5
says out "The longest:"
silent err
longest=$(awk '/^  [0-9]/ {print $1; exit}' out)
expect 0 "the longest outage" "$NINES" replay answer.h5 --outage "$longest" -o outage.html
says out "camunda-three-zones: Partition"
says out "Clients can use partition"
says outage.html 'id="data">{"format"'
says outage.html "default-src 'none'"
cp outage.html first.html
expect 0 "without a number" "$NINES" replay answer.h5 -o outage.html
cmp -s first.html outage.html || fail "the longest outage is not the default"
expect 0 "its log" "$NINES" replay answer.h5 --outage "$longest" -o outage.json
if command -v python3 >/dev/null; then
  python3 -c 'import json; log = json.load(open("outage.json")); assert len(log["events"]["at"]) > 3' || fail "outage.json is not a log"
fi

expect 7 "a single replication, too little to decide an expectation" "$NINES" run camunda-three-zones --years 1 --replications 3 --seed 5 --only-replication 2 -o one.h5
expect 0 "an outage of it" "$NINES" replay one.h5 --outage 0
says out "can use partition"

expect 2 "a number that is too high" "$NINES" replay answer.h5 --outage 1000000
says err "has no outage 1000000. The last one is"
expect 8 "a scenario" "$NINES" replay camunda-three-zones
says err "is not a result file"
expect 8 "no such file" "$NINES" replay missing.h5
expect 2 "another kind of file" "$NINES" replay answer.h5 --outage 0 -o outage.csv
expect 0 "an exact answer" "$NINES" run camunda-three-zones --method exact -o exact.h5
expect 8 "a file without outages" "$NINES" replay exact.h5
says err "has no outages"

expect 0 "a film of an incident" "$NINES" incident camunda-three-zones --length 30s -o zone.html
says zone.html 'id="data">{"format"'
[ "$(wc -c <zone.html)" -lt 5000000 ] || fail "a film of half a minute is larger than 5 MB"
finish
