#!/bin/sh
# A site is a data centre and is written as a region. With on-prem, zones that look like data centres cause a warning.
. "$(dirname "$0")/common.sh"

zones() {
  names=$1
  shift
  expect 0 "zones $names" "$NINES" validate camunda-bare-metal --set "topology.regions=[{name: site, zones: [$names]}]" "$@"
}
for names in 'dc1, dc2, dc3' 'site-a, site-b, site-c' 'berlin-DC, hamburg-DC, x' 'dc1-hall-a, dc1-hall-b, dc2-hall-a' \
  'datacenter-1, datacenter-2, x' 'dca, dcb, dcc'; do
  zones "$names"
  says err "Write the sites as"
done
for names in 'hall-1, hall-2, hall-3' 'dc1-a, dc1-b, dc1-c' 'site-hall-1, site-hall-2, site-hall-3'; do
  zones "$names"
  silent err
done
zones 'a, b, c' --set 'topology.distances=[{between: [site/a, site/b], rtt: {p50: 1ms}}]'
says err "'site/a' and 'site/b' are 1 ms apart"
zones 'a, b, c' --set 'topology.distances=[{between: [site/a, site/b], rtt: {p50: 0.3ms}}]'
silent err
sed 's/a, b, c/dc1, dc2, dc3/' small.yaml >other.yaml
expect 0 "another catalogue" "$NINES" validate other.yaml
silent err
expect 0 "the place" "$NINES" validate other.yaml --set catalogs.faults=on-prem
says err "other.yaml:6:13: warning: the zones 'dc1' and 'dc2'"

# Each site has one hall, so halls and sites share their rows.
cat >three.yaml <<'END'
apiVersion: nines/v1
kind: Scenario
metadata: {name: three}
catalogs: {faults: on-prem, prices: none}
topology:
  regions: [{name: bonn, zones: [a]}, {name: kiel, zones: [a]}, {name: ulm, zones: [a]}]
  nodePools: {main: {zones: [bonn/*, kiel/*, ulm/*], nodes: 3}}
cluster: {profile: etcd-3.6, brokers: 3, replication: 3, load: {appends: 100/s}}
END
for command in 'run --method exact' explain 'incident --fault zone-outage --on ulm/a --for 1min'; do
  # shellcheck disable=SC2086
  expect 0 "$command" "$NINES" $command three.yaml --rtt 10ms
  if grep -iE '(^| )(zone|region)s?([ ,;.]|$)' out; then fail "$command speaks of zones or regions"; fi
done

expect 0 "the term" "$NINES" help site
says out "modelled as a region"
finish
