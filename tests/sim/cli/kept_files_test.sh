#!/bin/sh
# A command keeps a copy of each scenario or file of values that it replaces, unless nines wrote it and nobody has edited it.
. "${NINES_SOURCE_DIR:?the source tree}/tests/sim/cli/common.sh"
echo 'orchestration: {clusterSize: "3"}' >team.yaml
printf 'sweep: {axes: {cluster.partitions: [1, 3]}}\nexpect: [uptime.all >= 50%%]\n' >>small.yaml
advise="advise --region frankfurt --load 5/s --machine m6i.2xlarge --only brokers=3 --only partitions=3 --only copies=3 --only zones=3"

for command in "import team.yaml -o" "sweep small.yaml --method exact --write" "$advise --write a.yaml --space b.yaml --helm"; do
  rm -f ./*.bak
  for file in ours.yaml a.yaml b.yaml; do echo "ours: 1" >$file; done
  expect 0 "$command over the team's file" "$NINES" $command ours.yaml
  says err "warning: ours.yaml was not written by nines, or has been edited since. The old file is kept as ours.yaml.bak"
  says ours.yaml.bak "ours: 1"
  expect 0 "the new file" "$NINES" validate ours.yaml
done
says a.yaml.bak "ours: 1"
says b.yaml.bak "ours: 1"

# after NAME COPY COMMAND: edits the file with the command, and replaces it. COPY is the copy that must then exist, or "none".
after() {
  sh -c "$3"
  cp ours.yaml before
  expect 0 "$1" "$NINES" import team.yaml -o ours.yaml
  if [ "$2" = none ]; then ! grep -q "is kept" err || fail "$1 is kept"; else cmp -s before "$2" || fail "$1: $2 is not the old file"; fi
}
after "an unchanged file" none :
after "a checkout on Windows" none "sed -i 's/\$/\r/' ours.yaml"
after "an empty file" none ": >ours.yaml"
after "a changed value" ours.yaml.2.bak "sed -i 's/brokers: 3/brokers: 5/' ours.yaml"
after "an appended line" ours.yaml.3.bak "echo '# mine' >>ours.yaml; chmod 600 ours.yaml"
[ "$(stat -c %a ours.yaml.3.bak)" = 600 ] || fail "others can read the copy of a private file"
after "a symbolic link" real.yaml.bak "echo 'real: 1' >real.yaml; ln -sf real.yaml ours.yaml"
says real.yaml "kind: Scenario"
says ours.yaml.bak "ours: 1"
finish
