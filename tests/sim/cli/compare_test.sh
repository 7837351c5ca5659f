#!/bin/sh
# nines compare: its output, and errors in the command line.
. "$(dirname "$0")/common.sh"

sed 's/^catalogs:.*/catalogs: {faults: none, prices: aws}/; s/regions: .*/regions: [{name: us-east-1, zones: [a, b, c]}]/; s#zones: r/\*#zones: us-east-1/*#; s/load: none/load: {appends: 10\/s}/' small.yaml >priced.yaml
sed 's/name: small/name: larger/; s/m6i.large/m6i.xlarge/; s/rate: 3/rate: 1/' priced.yaml >larger.yaml
# With long repairs, quorum losses cause most of the downtime. They are solved exactly, so the difference is significant.
expect 0 "two scenarios solved" "$NINES" compare --full priced.yaml larger.yaml --method exact -q --set "faults.node-loss.duration={exponential: {mean: 48h}}"
says out "Compared: small, larger"
says out "for each minute saved"
says out "the cheapest"
"$NINES" compare priced.yaml larger.yaml --replications 60 --format json -q >one
"$NINES" compare priced.yaml larger.yaml --replications 60 --format json -q --jobs 1 >two
cmp -s one two || fail "an answer that depends on the number of threads"
python3 - <<'PY' || fail "the price of a minute does not follow from cost and downtime"
import json
book = json.load(open("one"))
price = {row["scenario"]: row for row in book["price"]["rows"]}
down = {row["metric"]: row for row in book["differences"]["rows"]}["downtime.minutes_per_year"]
per_minute = lambda less: -12 * (price["larger"]["cost"] - price["small"]["cost"]) / less
for key, other in (("per_minute", "difference"), ("per_minute_low", "low"), ("per_minute_high", "high")):
    want = per_minute(down[other])
    assert abs(price["larger"][key] - want) < 1e-9 * want, (key, price, down)
PY
expect 0 "what is simulated" "$NINES" compare --full priced.yaml small.yaml --replications 30 -q
says out "has no bill"
says out "over the years"

expect 0 "three members or five" "$NINES" compare etcd-three-zones etcd-five-nodes --method exact -q
tr -s ' \n' ' ' <out >joined
says joined "The design 'etcd-five-nodes' costs 290 USD more per month than 'etcd-three-zones'. It loses quorum less often (every 29 years instead of every 12 years). However, it has 8 % less throughput."
grep -qE "partitions|ranking|saves" out && fail "the board has a difference that does not exist, or a ranking of equal figures"
expect 0 "three members or five, in full" "$NINES" compare etcd-three-zones etcd-five-nodes --method exact -q --full
tr -s ' \n' ' ' <out >joined
says joined "Both are down for about"
says joined "a month less. However, it is less safe. It tolerates 1 failed member instead of 2 failed members."
says out "Zone fails"
grep -qE "partitions|The ranking" out && fail "a difference that does not exist, or a ranking of equal figures"
expect 0 "a price of downtime" "$NINES" compare camunda-single-zone camunda-three-zones --method exact -q --full
tr -s ' \n' ' ' <out | grep -qE "costs you more than [0-9],?[0-9][0,]* USD" || fail "the break-even price has more than two digits"

expect 2 "one alone" "$NINES" compare priced.yaml
says err "at least two scenarios"
expect 2 "a format without a meaning" "$NINES" compare priced.yaml larger.yaml --format jsonl
expect 8 "a file that is not there" "$NINES" compare priced.yaml nowhere.yaml
finish
