#!/bin/sh
# `nines advise` finds a cluster for requirements, writes it as a scenario, and answers with other requirements from the designs that it has written.
. "$(dirname "$0")/common.sh"

# Brokers alone, over at least 20,000 designs.
expect 0 "Frankfurt" "$NINES" advise --load 200/s --uptime 99.95% --budget 3000 --brokers-only --cloud aws --region eu-central-1 -o designs.h5 --full
for text in "Run 3 brokers in 3 zones of eu-central-1" "but needs 6 machines instead of 3" "99.95 % availability" "One zone?" "the advice changes if " "Next, run: nines explain advice.yaml"; do says out "$text"; done
[ "$(sed -n 's/.*from \([0-9,]*\) designs.*/\1/p' out | tr -d ,)" -ge 20000 ] || fail "fewer than 20,000 designs"
expect 0 "its own expectations" "$NINES" run advice.yaml --replications 200
says advice.yaml "demand_met >= 99.95%"

# Commands that need one design take the advised one.
for command in "explain" "cost" "incident --length 30s"; do
  expect 0 "$command of the advice" "$NINES" $command advice.yaml --set cluster.partitions=6
  grep -v 'nines ' out >written
  expect 0 "$command of all designs" "$NINES" $command designs.h5 --set cluster.partitions=6
  says err "This is the advised design of designs.h5, changed by your settings"
  grep -v 'nines ' out | cmp -s - written || fail "$command takes another design"
done
expect 0 "without settings" "$NINES" cost designs.h5
says err "This is the advised design of designs.h5."

# The designs are a sweep that 'nines sweep' processes too.
expect 0 "designs as a sweep" "$NINES" advise --region us-east-1 --profile etcd-3.5 --load 100/s --space space.yaml --write etcd-0.yaml -o etcd-0.md
[ "$(grep -c '^## ' etcd-0.md)" = 3 ] || fail "the Markdown has other pages than the printed paper"
says etcd-0.md "meets your requirements – It is not the usual layout"
expect 0 "the paper with its details" "$NINES" advise --region us-east-1 --profile etcd-3.5 --zones 3 --write etcd-1.yaml --format markdown --full
says out "# Reasons"
says out "It misses the minimum of 3 zones"

# Each region of Hetzner has one zone.
expect 0 "Hetzner" "$NINES" advise --cloud hetzner --region falkenstein --profile camunda-8.10 --load 20,000/day --tasks 5 --write hetzner.yaml
says out "Recommended: 3 regions"
says out "Hetzner's prices date from 2024"
expect 0 "its file" "$NINES" run hetzner.yaml --method exact --enforce
expect 0 "its bill" "$NINES" cost hetzner.yaml
grep -q "no price" out && fail "a part of the bill has no price"
expect 4 "one of them, in too few zones" "$NINES" sweep space.yaml --method exact --only 0
says out "1 design"
says out "layout.zones >= 3"

# Other requirements are answered from the file, with the same choice as a new search.
expect 0 "a smaller budget" "$NINES" advise --from designs.h5 --budget 2000 --write again.yaml
tail -n +12 advice.yaml | grep -v -e cost.month -e checksum >first && tail -n +12 again.yaml | grep -v -e cost.month -e checksum >second
cmp -s first second || fail "another choice from the file"
expect 4 "nothing for this budget" "$NINES" advise --from designs.h5 --budget 500 --write poor.yaml
says out "No design meets all of your requirements"
says out "Higher budget"
says poor.yaml "# ATTENTION: The budget is too small"
expect 2 "another load" "$NINES" advise --from designs.h5 --load 300/s
says err "--load changes the designs themselves"
expect 0 "a run" "$NINES" run etcd-three-zones --replications 1 -o run.h5
expect 8 "designs of another command" "$NINES" advise --from run.h5
expect 2 "no such file" "$NINES" advise --from none.h5
says err "there is no file 'none.h5'"

# The same answer on one thread. Other products work too, and existing files are not overwritten.
expect 0 "etcd" "$NINES" advise --region us-east-1 --profile etcd-3.5 --load 100/s --jobs 1 --write etcd.yaml
cp out one-thread
says out "members in 3 zones of us-east-1"
expect 0 "etcd on two threads" "$NINES" advise --region us-east-1 --profile etcd-3.5 --load 100/s --jobs 2 --write etcd.yaml
cmp -s out one-thread || fail "the answer depends on the number of threads"
expect 0 "its scenario" "$NINES" run etcd.yaml --method exact
expect 0 "the default name" "$NINES" advise --region us-east-1 --profile etcd-3.5
says out "Wrote advice.yaml"

# Requirements in a file. Options replace them, and mistakes have a place.
cat >needs.yaml <<'END'
apiVersion: nines/v1
kind: Requirements
region: us-east-1
profile: etcd-3.5
load: 100/s
only: [copies=5]
END
expect 0 "a file of requirements" "$NINES" advise needs.yaml --write five.yaml
says five.yaml "replication: 5"
expect 0 "an option replaces them" "$NINES" advise needs.yaml --only copies=3 --write three.yaml
says three.yaml "replication: 3"
printf 'kind: Requirements\nregion: us-east-1\nuptme: 99.9%%\nload: fast\n' >wrong.yaml
expect 3 "wrong requirements" "$NINES" advise wrong.yaml
says err "wrong.yaml:3:1"
says err "uptime"
says err "wrong.yaml:4:7"

# An existing scenario as the starting point keeps its other parts.
expect 0 "an existing scenario" "$NINES" advise etcd-three-zones --only machine=m6i.large --write better.yaml
says better.yaml "type: m6i.large"
says better.yaml "appends: 100/s"

expect 2 "what the scenario decides" "$NINES" advise etcd-three-zones --region eu-central-1
expect 2 "its own input" "$NINES" advise better.yaml --write better.yaml

# Wrong options.
expect 2 "no such design" "$NINES" advise --region us-east-1 --profile etcd-3.5 --only copies=4
says err "no design has copies=4"
expect 2 "a peak below the load" "$NINES" advise --region us-east-1 --load 200/s --peak 100/s
expect 2 "a region of another cloud" "$NINES" advise --region us-east-1 --regions europe-west1
says err "AWS has no region 'europe-west1'"
expect 2 "no region" "$NINES" advise --load 200/s
says err "--region is missing"
expect 2 "an unknown property" "$NINES" advise --region us-east-1 --only colour=red
says err "PROPERTY=VALUE"
expect 2 "a kind of file that advise does not write" "$NINES" advise --region us-east-1 -o answer.xml

finish
