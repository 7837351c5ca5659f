# Shared by the tests that install the Python package: a new virtual environment outside the source tree, and the example of the manual.
set -eu
: "${NINES:?the program}" "${NINES_SOURCE_DIR:?the source tree}" "${NINES_BINARY_DIR:?the folder of the build}"
python=${PYTHON:-/usr/bin/python3}
$python -c 'import importlib.util as u, sys; sys.exit(not all(map(u.find_spec, sys.argv[1:])))' \
  pip setuptools wheel venv pandas netCDF4 xarray matplotlib || { echo "skipped: a Python module of scenarios/packages.txt is missing"; exit 77; }
program=$NINES
unset NINES PYTHONPATH
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
cd "$scratch"
$python -m venv --system-site-packages --without-pip venv   # pip comes from the system too.

fail() {
  printf 'FAILED: %s\n' "$1"
  exit 1
}

# run_example PATH PROGRAM: runs the first example of the manual and a batch with this PATH, and checks that it used this program.
run_example() {
  "$program" run camunda-three-zones --replications 1 -o result.h5 >/dev/null || [ -s result.h5 ]
  awk '/^```/ && inside { exit } inside { print } /^```python/ { inside = 1 }' "$NINES_SOURCE_DIR/scenarios/guide/python.md" >example.py
  cat >>example.py <<END
import importlib.metadata, pathlib
nines.open("result.h5")
assert list(designs["verdict"]) == ["failed", "passed"] and 0.999 < designs["uptime.all"][1] < 1
batch = nines.run(["camunda-three-zones", "etcd-three-zones"], method="exact")
assert len(batch) == 2 and batch["uptime.all"].between(0.999, 1).all()
assert nines.__file__.startswith("$scratch/venv/") and pathlib.Path(nines.__file__).with_name("py.typed").exists()
assert importlib.metadata.version("nines") == nines.__version__
assert pathlib.Path(nines.find_program()).match("$2"), nines.find_program()
END
  env PATH="$1" MPLBACKEND=agg venv/bin/python -W error::UserWarning example.py || fail "the example does not run"
}
