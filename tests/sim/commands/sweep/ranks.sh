# Sourced by the tests of sweeps under mpirun: `plain` is the program as it is installed, `mpi` the one with MPI.
. "$(dirname "$0")/sweeps.sh"
plain=$NINES
mpi=$(dirname "$NINES")/mpi/nines
! ldd "$plain" | grep -q libmpi || mpi=$NINES   # Built with NINES_MPI.
if ! command -v mpirun >/dev/null 2>&1; then
  echo "mpirun is not installed"
  exit 77
fi

ranks() {
  count=$1
  shift
  OMPI_MCA_plm=isolated OMPI_ALLOW_RUN_AS_ROOT=1 OMPI_ALLOW_RUN_AS_ROOT_CONFIRM=1 timeout 120 mpirun --oversubscribe -n "$count" --bind-to none "$@"
}

# same_bytes KIND: three ranks do what one process does, and speak as one.
same_bytes() {
  "$plain" sweep $1.yaml -o $1.h5 --jobs 2 -q >$1.txt || fail "$1, one process"
  mkdir ranks
  ranks 3 "$mpi" sweep $1.yaml -o ranks/$1.h5 --verbose >ranks/$1.txt 2>ranks/err.txt || fail "$1, three ranks: $(cat ranks/err.txt)"
  cmp $1.h5 ranks/$1.h5 || fail "$1: three ranks give other bytes than one process"
  cmp $1.txt ranks/$1.txt || fail "$1: three ranks do not speak as one"
  [ ! -e ranks/$1.h5.journal ] || fail "$1: the journal stays behind"
  [ "$(grep -c '^Workers: ' ranks/err.txt)" = 1 ] || fail "$1: not one rank tells of the work"
  rm -r ranks
}
