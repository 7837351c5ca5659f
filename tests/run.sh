#!/bin/sh
# The second command of the README: installs what is missing, builds with warnings as errors and runs the tests. The last line counts them.
#   sh tests/run.sh                  what every change must pass
#   sh tests/run.sh --all            also what takes long; tests/README.md lists it
#   sh tests/run.sh models/raft      after a change: only the tests of these folders, units under the address sanitizer
# It installs packages as root or through sudo, and no daemon without --all. With NINES_NO_INSTALL=1 it installs nothing.
# Options choose tests, for example -R Election; the whole list: sh tests/run.sh --help
set -eu
cd "$(dirname "$0")/.."
. scenarios/prepare.sh

long=OFF fuzz_seconds=20 packages=test
if [ "${1:-}" = --all ]; then
  long=ON fuzz_seconds=1800 packages=all
  export NINES_SEEDS="${NINES_SEEDS:-20000}"   # Random worlds of each seeded test.
  export NINES_WHOLE_SAMPLES=1
  shift
fi
case " $* " in
  *" --help "* | *" -h "*) exec python3 tests/run.py --help ;;
esac

install_packages $packages
has python3 || { say "The tests need python3, which is not installed."; exit 1; }

trees=
# add PRESET [cmake options]: builds a tree, whose tests are run.
add() {
  if ! build "$@"; then
    say "0 passed, 1 failed: the build of $1"
    exit 1
  fi
  trees="$trees build/$1"
}

folders=
while [ $# -gt 0 ] && [ "${1#-}" = "$1" ]; do
  folder=${1%/}
  folders="$folders ${folder#tests/}"
  shift
done
units= others=
for folder in $folders; do
  [ -d "tests/$folder" ] || { say "tests/$folder is no folder"; exit 2; }
  top=${folder%%/*}
  case $top in
    sim | models | analysis | scenarios) units="$units tests_$top" ;;
    *) others="$others tests" ;;
  esac
  [ -z "$(find "tests/$folder" -name '*_test.sh' -o -name '*_test.py')" ] || others="$others nines"
  set -- --below "$folder" "$@"
done

# links COMPILER SANITIZERS: whether the compiler has these sanitizers. It is asked only if packages are missing.
links() {
  [ -z "$missing" ] || echo 'int main() {}' | $1 -fsanitize="$2" -x c++ - -o build/sanitized >/dev/null 2>&1
}

plain_units=$long with_asan=yes with_tsan=yes
if ! links clang++ address,undefined; then
  set -- --not-built build.asan "clang or its sanitizers are missing, so the unit tests ran without them" "$@"
  plain_units=ON with_asan= others="$others$units"
fi
if [ -z "$folders" ] && ! links "${CXX:-c++}" thread; then
  set -- --not-built build.tsan "the compiler has no thread sanitizer" "$@"
  with_tsan=
fi

if [ -z "$folders" ] || [ -n "$others" ]; then
  targets=$others
  add test -DNINES_LONG_TESTS=$long -DNINES_UNITS=$plain_units
fi
if [ -n "$with_asan" ] && { [ -z "$folders" ] || [ -n "$units" ]; }; then
  targets=$units
  add asan -DNINES_LONG_TESTS=$long -DNINES_FUZZ_SECONDS=$fuzz_seconds
fi
if [ -n "$with_tsan" ] && [ -z "$folders" ]; then
  targets=
  add tsan -DNINES_LONG_TESTS=$long
fi

exec python3 tests/run.py $trees "$@"
