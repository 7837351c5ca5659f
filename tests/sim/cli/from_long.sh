#!/bin/sh
# Every command on a scenario with `from:` and on Helm values alone. They give the answer of the imported scenario.
here=$(cd "$(dirname "$0")" && pwd)
. "$here/common.sh"
. "$here/team.sh"
scenario=team/ci/cluster.yaml values=team/deploy/values.yaml
small="--replications 20 --jobs 1"
# The chart's own volumes are too small for the history of this load, so no advice would fit.
sed -i 's/replicaCount: 3/&, persistence: {size: 512Gi}/' $values

expect 0 "the import" "$NINES" import helm -f $values -f team/deploy/values-prod.yaml --region eu-central-1 --machine m6i.xlarge --load 100/s -o imported.yaml
for file in imported.yaml $scenario; do
  expect 0 "a run of $file" "$NINES" run $file $small --format json
  grep '"fingerprint"' out >>fingerprints
done
[ "$(sort -u fingerprints | wc -l)" = 1 ] || fail "'from' and the import simulate different clusters"

for file in $scenario $values; do
  rm -rf ./*.h5 ./*.html ./*.journal best.yaml advice.yaml
  expect 0 "run $file" "$NINES" run $file $small -o run.h5 -o run.html
  expect 0 "explain $file" "$NINES" explain $file --jobs 1
  expect 0 "incident $file" "$NINES" incident $file --length 2min --rate 10/s -o incident.h5
  expect 0 "report $file" "$NINES" report $file --set simulation.replications=20 -o page.html
  expect 0 "compare $file" "$NINES" compare imported.yaml $file $small -o compare.html
  timeout 600 "$NINES" advise $file -o designs.h5 >out 2>err || fail "advise $file"
  expect 0 "the advice of $file" "$NINES" validate advice.yaml
  axes='sweep={axes: {cluster.partitions: [3, 6]}, expect: cost.month <= 99999 USD}'
  expect 0 "sweep $file" "$NINES" sweep $file --set "$axes" $small -o sweep.h5 -o sweep.html --write best.yaml
  expect 0 "submit $file" "$NINES" submit $file --set "$axes" -o far.h5 --engine slurm --shards 2
  mv team gone
  expect 0 "the best design of $file" "$NINES" validate best.yaml
  expect 0 "replay of $file" "$NINES" replay run.h5
  expect 0 "compare results of $file" "$NINES" compare run.h5 run.h5
  timeout 600 "$NINES" advise --from designs.h5 --write again.yaml >out 2>err || fail "advise again for $file"
  rm -f again.yaml
  for result in run incident sweep designs; do expect 0 "report $result.h5 of $file" "$NINES" report $result.h5 -o $result-again.html; done
  mv gone team
done

printf 'apiVersion: nines/v1\nkind: Incident\nmetadata: {name: i}\nscenario: %s\nscript: [{at: 10s, fault: zone-outage, on: eu-central-1/a, for: 20s}]\n' $scenario >incident.yaml
expect 0 "an incident file" "$NINES" incident incident.yaml --length 1min --rate 10/s -o own.h5

# All ranks of an MPI run find the files, and the result is that of one process.
mpi=$(dirname "$NINES")/mpi/nines
if [ -x "$mpi" ] && command -v mpirun >/dev/null; then
  expect 0 "a sweep in one process" "$mpi" sweep $scenario --set "$axes" $small -q -o one.csv
  expect 0 "a sweep under mpirun" env OMPI_MCA_plm=isolated OMPI_ALLOW_RUN_AS_ROOT=1 OMPI_ALLOW_RUN_AS_ROOT_CONFIRM=1 mpirun --oversubscribe --bind-to none -n 2 \
    "$mpi" sweep $scenario --set "$axes" $small -q -o ranks.csv
  cmp -s one.csv ranks.csv || fail "two ranks give another table"
fi

mv team gone
expect 0 "the result of the incident" "$NINES" report own.h5 -o own.html
finish
