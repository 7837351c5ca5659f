#!/bin/sh
# Every source file passes clang's syntax check with libc++, with warnings as errors. Options go to syntax.py.
# Nothing is linked, because Debian's C++ libraries are built for libstdc++.
set -eu
cd "$(dirname "$0")/../.."
tree=${NINES_BINARY_DIR:-build}/libcxx
echo '#include <string>' | clang++ -stdlib=libc++ -fsyntax-only -x c++ - 2>/dev/null || { echo "skipped: clang or libc++ is not installed"; exit 77; }
mkdir -p "$tree"
mpi=OFF
! command -v mpicxx >/dev/null 2>&1 || mpi=ON
# In a batch, clang takes a local name for a shadow of a private name of another file. g++ checks the real shadows.
cmake --preset test -B "$tree" -DCMAKE_C_COMPILER=clang -DCMAKE_CXX_COMPILER=clang++ -DCMAKE_CXX_FLAGS="-stdlib=libc++ -Wno-error=shadow" -DNINES_WERROR=ON \
  -DNINES_BENCH=ON -DNINES_FUZZ=ON -DNINES_MPI=$mpi >"$tree/configure.log" 2>&1 || { tail -n 30 "$tree/configure.log"; exit 1; }
exec python3 tests/house/syntax.py "$tree" "$@"
