#!/bin/sh
# -o may be repeated. Every file has the bytes that it gets alone, and all files are checked before the work starts.
. "$(dirname "$0")/common.sh"
sed 's/name: small/name: single/; s/brokers: 3, partitions: 3, replication: 3/brokers: 1, partitions: 1, replication: 1/' small.yaml >single.yaml
cat >two.yaml <<'YAML'
apiVersion: nines/v1
kind: Sweep
metadata: {name: two}
scenario: small.yaml
axes: {cluster.replication: [1, 3]}
YAML

# together "EXTENSIONS" COMMAND...: writes all.EXTENSION in one call, and compares each file with that of a call of its own.
together() {
  extensions=$1
  shift
  rm -f all.* alone.*
  expect 0 "nines $* with several files" "$NINES" "$@" -q $(printf -- '-o all.%s ' $extensions)
  for extension in $extensions; do
    expect 0 "nines $* -o alone.$extension" "$NINES" "$@" -q -o "alone.$extension"
    [ -s "all.$extension" ] && cmp -s "all.$extension" "alone.$extension" || fail "nines $*: the .$extension file differs"
  done
}
together "h5 json csv nc" run small.yaml
mv all.h5 run.h5
together "html json txt" replay run.h5 --outage 0
cmp -s out all.txt || fail "the text of a replay differs from its output"
together "html h5 csv" incident small.yaml --rate 5/s --length 2min
together "json mmd dot" explain single.yaml
expect 0 "a picture on the terminal" "$NINES" explain single.yaml -q --format dot -o explained.json
cmp -s out all.dot && cmp -s explained.json all.json || fail "--format changes the files of explain"
together "json csv md txt" cost camunda-three-zones
together "csv h5 md" sweep two.yaml
for extension in csv h5 md; do mv "all.$extension" "sweep.$extension"; done
together "csv json md" compare small.yaml single.yaml --method exact

# The table of compare has the rows of nines run, with the name of the design in front.
expect 0 "compare as CSV" "$NINES" compare small.yaml single.yaml --method exact -q --format csv
cmp -s out all.csv || fail "--format csv and -o x.csv differ"
[ "$(head -n 1 all.csv)" = design,metric,value,low,high,unit,method,band_low,band_high ] || fail "the columns of compare"
for design in small single; do
  says all.csv "$design,$("$NINES" run $design.yaml --method exact -q --format csv | grep '^uptime.all,' | cut -d, -f1-6)"
done

advice="advise --region us-east-1 --profile etcd-3.5 --machine m7i.xlarge --write advice.yaml"
together "h5 csv json" $advice
expect 0 "an advice as JSON" "$NINES" $advice --format json -o advice.md -o advice.txt
for file in advice.md advice.txt all.csv; do says $file m7i.xlarge; done
cmp -s out all.json || fail "--format json and -o x.json of advise differ"

# The journal belongs to the first file. Shards and their merge write the files of a single run.
expect 0 "shard 1" "$NINES" sweep two.yaml -q --shard 1/2 -o part.h5 -o part.csv
expect 8 "another order of the files" "$NINES" sweep two.yaml -q --resume -o part.csv -o part.h5
says err "name -o part.h5 first"
expect 0 "shard 2" "$NINES" sweep two.yaml --shard 2/2 -o part.h5 -o part.csv
[ ! -e part.csv.journal ] || fail "the second file has a journal"
expect 0 "the merge that the shard proposes" "$NINES" $(sed -n 's/.*When all shards are finished: nines //p' err) -q
cmp -s part.h5 sweep.h5 && cmp -s part.csv sweep.csv || fail "the merged files differ"
expect 0 "--resume with another second file" "$NINES" sweep two.yaml -q --resume -o part.h5 -o part.md
cmp -s part.md sweep.md || fail "the file of a resumed sweep differs"
expect 0 "a script for Slurm" "$NINES" submit two.yaml --engine slurm --shards 2 -o big.h5 -o big.md
says out "nines sweep two.yaml -o big.h5 -o big.md --resume"
says out "nines merge big.h5 -o big.h5 -o big.md"
expect 2 "a second file outside of the volume" "$NINES" submit two.yaml --engine kubernetes --image i --shards 2 -o big.h5 -o /big.md

# If one file is wrong, no work is done and no file is written.
ln -s small.yaml link.json
for command in "run small.yaml" "incident small.yaml --rate 5/s" "replay run.h5" "explain small.yaml" "cost camunda-three-zones" \
  "compare small.yaml single.yaml" "sweep two.yaml" "advise --region us-east-1"; do
  expect 8 "$command: a folder that is not there" "$NINES" $command -q -o first.json -o nowhere/second.json
  silent out
  expect 2 "$command: an unknown extension" "$NINES" $command -o first.json -o second.docx
  says err "'second.docx' must name an output format"
  expect 2 "$command: one file twice" "$NINES" $command -o first.json -o ./first.json
  says err "'first.json' and --out './first.json' name the same file"
  [ -z "$(find . -name 'first.*')" ] || fail "$command leaves $(find . -name 'first.*')"
done
for command in "run small.yaml" "explain small.yaml" "cost small.yaml" "sweep two.yaml"; do
  expect 2 "$command: the second file is an input" "$NINES" $command -o first.json -o link.json
  says err "would overwrite"
done
for command in "report small.yaml" init schema "import helm"; do
  expect 2 "$command with two files" "$NINES" $command -o a.html -o b.html
  says err "writes one file"
done

# A file that fails does not keep the next one from being written. The limit is in blocks of 512 bytes.
expect 8 "a disk that fills up" sh -c 'ulimit -f 8; exec "$NINES" run small.yaml -q -o large.h5 -o little.xml'
[ -s little.xml ] && [ ! -e large.h5 ] || fail "the small file is missing, or the large one is partial"

finish
