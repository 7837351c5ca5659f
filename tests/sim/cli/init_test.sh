#!/bin/sh
# `nines init` writes a valid scenario with a cluster that is sized for a region and a load. The cluster meets the requirements.
. "$(dirname "$0")/common.sh"

# sizes FILE OPTION...: writes a scenario and checks that it is valid, without warnings.
sizes() {
  file=$1
  shift
  expect 0 "init $*" "$NINES" init "$file" "$@"
  says err "Next, run: nines run $file"
  expect 0 "validate $file, sized for $*" "$NINES" validate "$file"
  silent err
}

# An example: Frankfurt, 200 process instances a second, 99.95 %, 2,000 USD a month. Checked by simulation and by the exact method.
sizes frankfurt.yaml --cloud aws --region eu-central-1 --load 200/s --uptime 99.95% --budget 2000 --brokers-only
for text in "processInstances: 200/s" "uptime.all >= 99.95%" "demand_met >= 99.95%" "cost.month <= 2000 USD" "without a zone" "a month"; do says frankfurt.yaml "$text"; done
if grep -q ATTENTION frankfurt.yaml; then fail "Frankfurt is not reached"; fi
expect 0 "its own expectations, solved" "$NINES" run frankfurt.yaml --method exact
expect 0 "its own expectations, simulated" "$NINES" run frankfurt.yaml --replications 200

# Small clusters in every cloud; init_long.sh has large ones. -o writes the same text as standard output.
sizes small-load.yaml --region us-east-1 --load 1000/day
sizes azure.yaml --cloud azure --region westeurope --load 50/s
sizes google.yaml --cloud gcp --region europe-west1 --load 50/s
expect 0 "to standard output" "$NINES" init --cloud gcp --region europe-west1 --load 50/s
sed '$d' google.yaml | cmp -s out - || fail "standard output says something else"
expect 0 "with -o" "$NINES" init --cloud gcp --region europe-west1 --load 50/s -o again.yaml
cmp -s google.yaml again.yaml || fail "-o says something else"
for file in small-load azure google; do
  expect 0 "the expectations of $file" "$NINES" run $file.yaml --method exact
done

# Requirements that no cluster meets are reported in the file and on standard error.
expect 0 "a budget that is too small" "$NINES" init poor.yaml --region eu-central-1 --load 200/s --budget 100 --brokers-only --machine m6i.xlarge
says err "The budget is too small"
says poor.yaml "# ATTENTION: The budget is too small"
expect 4 "its cost" "$NINES" run poor.yaml --method exact
expect 0 "an uptime that one region does not reach" "$NINES" init nines.yaml --region eu-central-1 --load 100/s --uptime 99.9999% --machine m6i.xlarge
says nines.yaml "# ATTENTION: The cluster is expected to be available"

# Wrong options.
expect 2 "an unknown region" "$NINES" init --cloud aws --region eu-centrall-1
says err "did you mean 'eu-central-1'?"
expect 2 "an unknown cloud" "$NINES" init --cloud asw --region eu-central-1
says err "did you mean 'aws'?"
expect 2 "no region" "$NINES" init --load 200/s
says err "--region"
expect 2 "three zones where there are none" "$NINES" init --cloud azure --region westus --load 50/s
says err "westus has one zone, and 3 are needed. The nearest region that has them is westus"
sizes one-zone.yaml --cloud azure --region westus --load 50/s --zones 1
expect 0 "one zone" "$NINES" run one-zone.yaml --method exact
expect 2 "an unknown machine" "$NINES" init --region eu-central-1 --machine m6i.xlarg
says err "did you mean 'm6i.xlarge'?"
expect 2 "a load without a unit" "$NINES" init --region eu-central-1 --load 200
expect 2 "a budget of nothing" "$NINES" init --region eu-central-1 --budget cheap
echo "# mine" | cat - frankfurt.yaml >edited.yaml
expect 0 "over a file that was edited" "$NINES" init edited.yaml --region eu-central-1
says edited.yaml.bak "processInstances: 200/s"

# --region, --load and --machine change the scenario that init wrote.
expect 0 "another region" "$NINES" validate frankfurt.yaml --explain --format csv --region eu-west-1 --load 300/s --machine m6i.2xlarge
for text in "eu-west-1" "cluster.load.processInstances,300/s" "m6i.2xlarge"; do says out "$text"; done
expect 3 "a region of several" "$NINES" run camunda-two-regions --region eu-west-1
says err "--region eu-west-1: error: this scenario has 2 regions"

finish
