#!/bin/sh
# A sweep under mpirun: the bytes of one process, and one voice. mpi_long.sh has the other kinds of sweeps, and ranks that are killed.
. "$(dirname "$0")/ranks.sh"

# mpirun kills all ranks when one fails. The first rank starts late here, and its error must still appear.
first_is_late='[ "$OMPI_COMM_WORLD_RANK" != 0 ] || sleep 3; exec "$0" "$@"'

# A program without MPI would do everything as often as there are ranks.
if [ "$mpi" != "$plain" ]; then
  status=0
  ranks 2 sh -c "$first_is_late" "$plain" sweep simulated.yaml -o twice.h5 -q >out.txt 2>err.txt || status=$?
  [ $status = 2 ] || fail "without MPI, two ranks end with $status: $(cat err.txt)"
  [ "$(grep -c 'has no MPI support' err.txt)" = 1 ] || fail "not one rank says that it is without MPI: $(cat err.txt)"
  [ ! -e twice.h5 ] && [ ! -e twice.h5.journal ] || fail "without MPI, ranks leave something behind"
fi
if [ ! -x "$mpi" ]; then
  echo "Boost.MPI is not installed: only that a program without it refuses was tried"
  exit 77
fi

same_bytes simulated
sed 's/cluster.replication: \[1, 3\]/cluster.replication: [1, 9]/' solved.yaml >invalid.yaml
status=0
ranks 3 "$mpi" sweep invalid.yaml -o wrong.h5 -q >out.txt 2>err.txt || status=$?
[ $status = 3 ] || fail "a point that is no scenario ends with $status: $(cat err.txt)"
[ "$(grep -c 'a replication factor of 9 needs at least as many brokers' err.txt)" = 1 ] || fail "not one rank says what is wrong with a point: $(cat err.txt)"

# A batch with a bad file. The other ranks get its texts from the first.
mkdir batch
echo 'a: [' >batch/bad.yaml
for name in etcd-three-zones etcd-five-nodes kraft-three-zones; do "$plain" init $name -o batch/$name.yaml -q >/dev/null; done
status=0
"$plain" run batch --replications 3 -o one.h5 -q >one.txt 2>err.txt || status=$?
ranks 3 "$mpi" run batch --replications 3 -o three.h5 -q >three.txt 2>err.txt || status=$status$?
[ $status = 33 ] || fail "a batch with a bad file ends with $status: $(cat err.txt)"
cmp one.h5 three.h5 && cmp one.txt three.txt || fail "a batch: three ranks give other bytes than one process"
echo "ranks of MPI: the same bytes, and one voice"
