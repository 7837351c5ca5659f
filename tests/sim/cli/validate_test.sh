#!/bin/sh
# nines validate knows every kind of file that nines reads. It says what the file is and which command takes it.
here=$(cd "$(dirname "$0")" && pwd)
. "$here/common.sh"
. "$here/team.sh"

printf 'apiVersion: nines/v1\nkind: Sweep\nmetadata: {name: s}\nscenario: small.yaml\naxes: {cluster.partitions: [1, 2]}\n' >sweep.yaml
printf 'apiVersion: nines/v1\nkind: Incident\nmetadata: {name: i}\nscenario: small.yaml\nscript: [{at: 1s, fault: node-loss, on: pool-0, for: 1s}]\n' >incident.yaml
printf 'region: eu-central-1\nload: 100/s\n' >needs.yaml
printf 'start,end,element\r\n2024-01-01T00:00:00Z,2024-01-01T01:00:00Z,n1\r\n' >log.csv
printf 'at\n0.5\n1\n' >arrivals.csv
printf 'services:\n  camunda:\n    image: camunda/camunda:8.9.0\n' >compose.yaml
cat >order.bpmn <<'XML'
<?xml version="1.0"?>
<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"><process id="order" isExecutable="true">
<startEvent id="s"/><sequenceFlow id="f" sourceRef="s" targetRef="e"/><endEvent id="e"/>
</process></definitions>
XML
cp "$here/../../../scenarios/catalog/prices/own-hardware.yaml" prices.yaml
"$NINES" run small.yaml --replications 2 -q -o run.h5 -o run.json >/dev/null
"$NINES" sweep sweep.yaml --replications 2 -q -o sweep.h5 --keep-journal >/dev/null

cat >wanted <<'END'
small.yaml,valid,a scenario,nines run small.yaml
sweep.yaml,"valid, 2 designs",a sweep,nines sweep sweep.yaml
incident.yaml,valid,an incident,nines incident incident.yaml
needs.yaml,valid,a file of requirements,nines advise needs.yaml
prices.yaml,valid,a catalogue of kind Prices,nines run SCENARIO --set catalogs.prices=prices.yaml
run.h5,valid,the result of a run,nines report run.h5
run.json,valid,the answer of a run,nines report run.json
sweep.h5,valid,the result of a sweep or an advice,nines report sweep.h5
sweep.h5.journal,"valid, 2 finished units",the journal of a sweep,nines merge sweep.h5.journal
team/deploy/values.yaml,valid,a file of Helm values,nines run team/deploy/values.yaml
compose.yaml,valid,a Compose file,nines run compose.yaml
log.csv,"valid, 1 record",a table of incidents,nines fit log.csv --elements N --window TIME
arrivals.csv,valid,the arrival times of an incident,nines incident SCENARIO --set incidents.NAME.load.trace=arrivals.csv
order.bpmn,valid,a BPMN process,nines advise --bpmn order.bpmn --region NAME
END
expect 0 "all kinds" "$NINES" validate $(cut -d, -f1 wanted) --format csv
sed 1d out | diff wanted - >err || fail "the verdicts differ"
"$NINES" validate - <log.csv >out 2>err || fail "a log on standard input"

# broken FILE SED-SCRIPT PLACE: the mistake is reported by the reader of that kind of file.
broken() {
  sed "$2" "$1" >"bad-${1##*/}"
  expect 3 "a broken $1" "$NINES" validate "bad-${1##*/}"
  says err "bad-${1##*/}:$3"
  says out invalid
  ! grep -q "nines [a-z]* .*bad-" out || fail "a command is proposed for the invalid $1"
}
broken needs.yaml 's/load:/laod:/' 2:1
broken prices.yaml '$a colour: blue' "$(($(wc -l <prices.yaml) + 1)):1"
broken team/deploy/values.yaml 's/64Gi/large/' 5:12
broken log.csv 's/2024-01-01T01/soon/' 2
broken order.bpmn 's|</process>||' 4
head -c 2000 run.h5 >cut.h5
head -c 200 run.json >cut.json
for file in cut.h5 cut.json; do expect 8 "$file" "$NINES" validate $file; done
echo 'colour: blue' >other.yaml
expect 3 "an unknown file" "$NINES" validate other.yaml
says out "no kind of file that nines knows"
expect 0 "markup in a source" "$NINES" validate small.yaml --explain --format markdown --set 'faults.node-loss.source="<script>x</script> [a](b) |"'
says out '\<script\>x\</script\> \[a\](b) \|'
finish
