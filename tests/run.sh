#!/bin/sh
# The second command of the README: installs what is missing, adds the tests to the build of scenarios/demo.sh and runs them. The last line counts them.
#   sh tests/run.sh                  the unit tests, the statistical checks, the recorded clusters and each command: tests/usual.txt lists them
#   sh tests/run.sh --extra          the other tests that every change must pass
#   sh tests/run.sh --all            both, and what takes hours; tests/README.md lists it
#   sh tests/run.sh models/raft      after a change: only the tests of these folders; after --extra, also under the address sanitizer
# It installs packages as root or through sudo, and daemons only with --extra or --all. With NINES_NO_INSTALL=1 it installs nothing.
# Options choose tests, for example -R Election; the whole list: sh tests/run.sh --help
set -eu
cd "$(dirname "$0")/.."
. scenarios/prepare.sh

level=test long=OFF fuzz_seconds=8
case ${1:-} in
  --extra) level=extra; shift ;;
  --all)
    level=all long=ON fuzz_seconds=1800
    export NINES_SEEDS="${NINES_SEEDS:-20000}"   # Random worlds of each seeded test.
    export NINES_WHOLE_SAMPLES=1 NINES_SELF_CHECK_LONG=1
    shift ;;
esac
case " $* " in
  *" --help "* | *" -h "*) sed -n '3,6s/^# *//p' tests/run.sh; exec python3 tests/run.py --help ;;
esac
# Making warnings errors compiles the product again, so the plain command leaves that setting of the build as it is.
[ $level = test ] || NINES_WERROR=${NINES_WERROR:-ON}

install_packages $level
has python3 || { say "The tests need python3, which is not installed."; exit 1; }

trees=
# add TREE PRESET [cmake options]: builds a tree, whose tests are run.
add() {
  trees="$trees build/$1"
  shift
  if ! build "$@"; then
    say "0 passed, 1 failed: the build of $1"
    exit 1
  fi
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
  [ -z "$(find "tests/$folder" -name '*_figures_test.cpp')" ] || others="$others tests_figures"
  set -- --below "$folder" "$@"
done

targets=$units$others
case "$level $*" in
  *" -R"* | *" --tests-regex"* | *" --below "*) ;;
  test*) targets=tests_usual ;;
esac
[ $level = test ] && bench= || bench=-DNINES_BENCH=ON   # Only --all runs the benchmarks, but no change may break their build.
add release test -DNINES_LONG_TESTS=$long $bench ${NINES_WERROR:+-DNINES_WERROR=$NINES_WERROR}
[ $level != test ] || exec python3 tests/run.py $trees --part usual "$@"

# links COMPILER SANITIZERS: whether the compiler has these sanitizers. It is asked only if packages are missing.
links() {
  [ -z "$missing" ] || echo 'int main() {}' | $1 -fsanitize="$2" -x c++ - -o build/sanitized >/dev/null 2>&1
}

targets=$units
if ! links clang++ address,undefined; then
  set -- --not-built build.asan "clang or its sanitizers are missing" "$@"
elif [ -z "$folders" ] || [ -n "$units" ]; then
  add asan asan -DNINES_LONG_TESTS=$long -DNINES_FUZZ_SECONDS=$fuzz_seconds
fi
if ! links "${CXX:-c++}" thread; then
  set -- --not-built build.tsan "the compiler has no thread sanitizer" "$@"
elif [ -z "$folders" ]; then
  add tsan tsan -DNINES_LONG_TESTS=$long
fi

exec python3 tests/run.py $trees --part $level "$@"
