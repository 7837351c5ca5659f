#!/bin/sh
# nines fit reads a log of incidents and prints failure modes that can be appended to a scenario.
. "$(dirname "$0")/common.sh"

cat >log.csv <<'CSV'
start,end,element,cause
2026-01-01,2026-01-01 01:00,pool-0,Power
2026-02-01,2026-02-01 04:00,pool-1,Power
2026-03-01,2026-03-01 00:10,pool-1,"Cable, cut"
CSV
expect 0 "a fit" "$NINES" fit log.csv --elements 10 --window 1year
says out "  power:"
says out "    duration: {lognormal: {median: 120min"
says out "  cable-cut:"
sed -e '/^faults:/,$d' small.yaml >mine.yaml
cat out >>mine.yaml
expect 0 "what it printed in a scenario" "$NINES" validate mine.yaml

expect 0 "only some records, by other names" "$NINES" fit log.csv --elements 10 --window 1year --where "cause=Power" --column element=element --scope broker --effect replace
says out "scope: broker"
grep -q cable out && fail "a record that --where leaves out"

# The exact answer for the fitted modes has the log's downtime, and the brokers' starts.
sed -e '/^faults:/,$d' -e '/^catalogs:/d' small.yaml >head.yaml
echo 'catalogs: {faults: none}' >>head.yaml
gives_minutes() {
  cat head.yaml out >fitted.yaml
  expect 0 "a run of the fitted modes" "$NINES" run fitted.yaml --method exact --format csv
  awk -F, -v log_has="$1" '$1 == "downtime.minutes_per_year" { ok = $2 >= 0.99 * log_has && $2 < 1.05 * log_has } END { exit !ok }' out ||
    fail "the modes do not give $1 minutes"
}
printf 'start;end;element\r1.4.2024 8:00;1.4.2024 13:00;a\r1.4.2024 8:01;1.4.2024 13:00;b\r1.4.2024 8:02;1.4.2024 13:01;c\r' >shared.csv
expect 0 "elements that fail together" "$NINES" fit shared.csv --elements 3 --window 1year
says out "# Time with at least 2 of the 3 elements down: 4.98 h in the log, 4.98 h with these modes."
gives_minutes 299
echo '[{"begin": "2024-04-01T08:00:00Z", "end": "2024-04-01T09:00:00Z"}, {"begin": "2025-04-01T08:00:00Z", "end": "2025-04-01T17:00:00Z"}]' >feed.json
expect 0 "a feed of one system" "$NINES" fit feed.json --window 2years
silent err
gives_minutes 300

printf 'start,end,box\n2024-04-01 08:00,2024-04-01 09:00,a\n' >boxes.csv
expect 0 "a table whose elements have an unusual column" "$NINES" fit boxes.csv --window 1year
says err "each record stops a whole cluster"
expect 3 "a misspelled condition" "$NINES" fit boxes.csv --window 1year --where box=A
says err "no record has 'A' in 'box', which has a (1)"

echo '[{"metric": {"pod": "a"}, "values": [[0, "1"], [60, "0"], [120, "1"], [300, "1"]]}]' >up.json
expect 0 "a range query says its elements and its window" "$NINES" fit up.json --gaps down --scope broker
says out "# Downtime in that window: 3 min in the log"

: >empty.csv
expect 3 "an empty file may be a failed download" "$NINES" fit empty.csv --elements 3 --window 3years
says err "add --update"
expect 0 "three quiet years" "$NINES" fit empty.csv --elements 3 --window 3years --update
says out "  node-loss:"
cat head.yaml out >fitted.yaml
expect 0 "updated rates in a scenario" "$NINES" validate fitted.yaml
cp "$NINES_SOURCE_DIR/scenarios/catalog/faults/on-prem.yaml" ours.yaml
expect 0 "a catalogue of one's own" "$NINES" fit log.csv --elements 10 --window 1year --update --catalog ours.yaml
says out "in the catalogue ours.yaml, updated by log.csv"
expect 2 "a catalogue that is none" "$NINES" fit log.csv --elements 10 --window 1year --catalog onprem
says err "did you mean 'on-prem'?"

expect 2 "no exposure" "$NINES" fit log.csv
one_error
expect 2 "a scope that is none" "$NINES" fit log.csv --elements 10 --window 1year --scope planet
says err "--scope does not accept 'planet'"
expect 2 "an effect that needs more" "$NINES" fit log.csv --elements 10 --window 1year --effect lossy
expect 3 "a window that is too short" "$NINES" fit log.csv --elements 10 --window 10days
says err "more than --window"
expect 3 "too few elements" "$NINES" fit log.csv --elements 1 --window 1year
expect 3 "no such column" "$NINES" fit log.csv --elements 10 --window 1year --column start=begun
says err "log.csv:1:1: error: there is no column named 'begun'"
echo '1,2' >>log.csv
expect 3 "a broken line" "$NINES" fit log.csv --elements 10 --window 1year
says err "log.csv:5:1: error: 2 fields, but the header has 4"
expect 8 "no such log" "$NINES" fit nowhere.csv --elements 10 --window 1year
silent out

finish
