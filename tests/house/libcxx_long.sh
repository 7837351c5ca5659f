#!/bin/sh
# Every source file passes clang's syntax check with libc++, with warnings as errors. Options go to syntax.py.
# Nothing is linked, because Debian's C++ libraries are built for libstdc++.
# Debian 12 and 13 both have version 19. The default of Debian 12, version 14, lacks the algorithms of std::ranges.
set -eu
cd "$(dirname "$0")/../.."
tree=${NINES_BINARY_DIR:-build}/libcxx
echo '#include <string>' | clang++-19 -stdlib=libc++ -fsyntax-only -x c++ - 2>/dev/null ||
  { echo "skipped: it needs the packages clang-19, libc++-19-dev and libc++abi-19-dev"; exit 77; }
mkdir -p "$tree"
mpi=OFF
! command -v mpicxx >/dev/null 2>&1 || mpi=ON
# In a batch, clang takes a local name for a shadow of a private name of another file. g++ checks the real shadows.
# Boost 1.74 would use std::unary_function, which libc++ has removed.
flags="-stdlib=libc++ -Wno-error=shadow -DBOOST_NO_CXX98_FUNCTION_BASE"
cmake --preset test -B "$tree" --fresh -DCMAKE_C_COMPILER=clang-19 -DCMAKE_CXX_COMPILER=clang++-19 -DCMAKE_CXX_FLAGS="$flags" -DNINES_WERROR=ON \
  -DNINES_BENCH=ON -DNINES_FUZZ=ON -DNINES_MPI=$mpi >"$tree/configure.log" 2>&1 || { tail -n 30 "$tree/configure.log"; exit 1; }
exec python3 tests/house/syntax.py "$tree" "$@"
