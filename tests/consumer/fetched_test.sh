#!/bin/sh
# nines inside another project's build: FetchContent clones the working tree by its file:// URL, and the build compiles only what is linked.
set -eu
: "${NINES_BINARY_DIR:?the folder of the build}" "${NINES_SOURCE_DIR:?the source tree}"
command -v git >/dev/null 2>&1 || { echo "skipped: git is not installed"; exit 77; }
[ -e "$NINES_SOURCE_DIR/.git" ] || { echo "skipped: the source tree is no clone"; exit 77; }
scratch=$NINES_BINARY_DIR/tests/fetched   # The same folder each time, so that ccache knows the commands.
rm -rf "$scratch"
mkdir -p "$scratch/project"
trap 'rm -rf "$scratch"' EXIT
fail() {
  printf 'FAILED: %s\n' "$1"
  [ ! -f "$scratch/log" ] || tail -n 30 "$scratch/log"
  exit 1
}

# A clone with one more commit: what is edited and not committed yet.
clone=$scratch/nines.git
edited() { git --git-dir="$clone" --work-tree="$NINES_SOURCE_DIR" -c user.name=test -c user.email=test@localhost "$@"; }
{ git clone --quiet --bare "file://$NINES_SOURCE_DIR" "$clone" &&
  edited add --all &&
  edited commit --quiet --allow-empty --no-verify -m "The working tree"; } >"$scratch/log" 2>&1 || fail "cloning the working tree"

cat >"$scratch/project/CMakeLists.txt" <<CMAKE
cmake_minimum_required(VERSION 3.25)
project(votes VERSION 3.2.1 LANGUAGES CXX)
include(FetchContent)
FetchContent_Declare(nines GIT_REPOSITORY "file://$clone" GIT_TAG HEAD GIT_SHALLOW ON)
FetchContent_MakeAvailable(nines)
enable_testing()
add_executable(votes votes.cpp)
target_link_libraries(votes PRIVATE nines::models_quorum)
# Only the include folders of nines::run, so that its libraries are not built.
add_library(headers OBJECT headers.cpp)
target_compile_features(headers PRIVATE cxx_std_20)
target_include_directories(headers PRIVATE \$<TARGET_PROPERTY:nines::run,INTERFACE_INCLUDE_DIRECTORIES>)
CMAKE
sed -n 's/^header \(.*\)/#include "\1"/p' "$NINES_SOURCE_DIR"/tests/released/*/surface.txt | sort -u >"$scratch/project/headers.cpp"
# How often three members of five, each of them up with probability 0.9, are a majority: 0.99144.
cat >"$scratch/project/votes.cpp" <<'CPP'
#include <cstdio>

#include "models/quorum/quorum.hpp"
#include "models/base/random.hpp"

int main() {
  constexpr int members = 5, draws = 100'000;
  int quorums = 0;
  for (std::uint64_t draw = 0; draw < draws; ++draw) {
    nines::quorum::Members up = 0;
    for (int i = 0; i < members; ++i)
      if (nines::Stream(1, draw, static_cast<std::uint64_t>(i), nines::Purpose::test).uniform({}) < 0.9) up |= nines::quorum::member(i);
    quorums += nines::quorum::has_quorum(up, nines::quorum::first_members(members)) ? 1 : 0;
  }
  std::printf("%.4f\n", static_cast<double>(quorums) / draws);
}
CPP
if command -v ccache >/dev/null 2>&1; then
  export CMAKE_CXX_COMPILER_LAUNCHER=ccache CCACHE_SLOPPINESS=include_file_ctime,include_file_mtime
  export CCACHE_BASEDIR="$NINES_SOURCE_DIR" CCACHE_NOHASHDIR=1   # All clones share the results.
fi
cmake -S "$scratch/project" -B "$scratch/build" -G Ninja -DCMAKE_BUILD_TYPE=Release -DCMAKE_CXX_FLAGS_RELEASE=-O0 >"$scratch/log" 2>&1 || fail "configuring a project that fetches nines"
cmake --build "$scratch/build" --target votes -j 1 >"$scratch/log" 2>&1 || fail "building a project that fetches nines"
! grep -q "warning:" "$scratch/log" || fail "headers of the library bring warnings"

cmake --build "$scratch/build" --target headers >"$scratch/log" 2>&1 || fail "including the documented headers"

# Five standard errors of 100,000 draws: a false alarm once in a million seeds, and the seed is fixed.
"$scratch/build/votes" >"$scratch/log" || fail "running the program"
awk '{ exit !($1 > 0.98998 && $1 < 0.99290) }' "$scratch/log" || fail "another answer than 0.99144"

# The project stays the fetching one: neither tests nor packages nor options of nines are added to it.
(cd "$scratch/build" && ctest -N) >"$scratch/log" 2>&1 && grep -q '^Total Tests: 0$' "$scratch/log" || fail "the tests of nines are the project's too"
[ ! -e "$scratch/build/CPackConfig.cmake" ] || fail "the project would be packaged as nines"
