#!/bin/sh
# The scenario that `nines advise` recommends meets its requirements when `nines run` simulates it for 1,000 years: 20 sets of requirements.
set -u
folder=$(mktemp -d) && cd "$folder" || exit 1
failed=0 number=0
while read -r cloud region load uptime budget; do
  number=$((number + 1))
  if ! "$NINES" advise --cloud "$cloud" --region "$region" --load "$load" --uptime "$uptime" --budget "$budget" --brokers-only --write "$number.yaml" >"$number.txt" 2>&1; then
    echo "nothing was found for $cloud $region $load $uptime $budget:" && head -3 "$number.txt" && failed=$((failed + 1))
    continue
  fi
  "$NINES" run "$number.yaml" --replications 1000 >"$number.run" 2>&1
  code=$?
  echo "$number: $cloud $region $load $uptime $budget: exit code $code, $(sed -n '/^  *type:/{s/ *#.*//;p}' "$number.yaml" | tr -s ' ')"
  [ "$code" = 0 ] || { failed=$((failed + 1)) && cat "$number.run"; }
done <<'SETS'
aws eu-central-1 200/s 99.95% 3000
aws eu-central-1 20/s 99.9% 900
aws eu-central-1 50/s 99.98% 1500
aws us-east-1 100/s 99.95% 1000
aws us-east-1 500/s 99.97% 5000
aws us-east-1 1000/s 99.9% 8000
aws eu-west-1 10/s 99.5% 800
aws us-west-2 300/s 99.98% 4000
aws ap-southeast-1 150/s 99.95% 3000
aws sa-east-1 80/s 99.9% 4000
azure westeurope 100/s 99.95% 2000
azure eastus 200/s 99.9% 2500
azure northeurope 400/s 99.95% 6000
azure uksouth 30/s 99.98% 2000
azure germanywestcentral 600/s 99.9% 9000
gcp europe-west3 100/s 99.95% 2500
gcp us-central1 250/s 99.9% 4000
gcp europe-west1 50/s 99.98% 2000
gcp us-east1 800/s 99.95% 12000
gcp asia-southeast1 150/s 99.97% 5000
SETS
rm -rf "$folder"
[ "$number" = 20 ] && [ "$failed" = 0 ]
