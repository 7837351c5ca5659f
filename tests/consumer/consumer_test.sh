#!/bin/sh
# nines as a library: what the build installs is moved away, found by find_package, compiled against and asked for an answer that is known.
# The documented headers, targets and example programs of the last release must be there and compile too: see tests/released.
set -eu
: "${NINES_BINARY_DIR:?the folder of the build}" "${NINES_SOURCE_DIR:?the source tree}"
scratch=$NINES_BINARY_DIR/tests/consumer   # The same folder each time, so that ccache knows the commands.
rm -rf "$scratch"
mkdir -p "$scratch"
trap 'rm -rf "$scratch"' EXIT
fail() {
  printf 'FAILED: %s\n' "$1"
  [ ! -f "$scratch/log" ] || tail -n 30 "$scratch/log"
  exit 1
}

cmake --install "$NINES_BINARY_DIR" --prefix "$scratch/first" --component dev >"$scratch/log" 2>&1 || fail "installing"
mv "$scratch/first" "$scratch/moved"
! grep -rlF -e "$NINES_SOURCE_DIR" -e "$NINES_BINARY_DIR" -e "$scratch/first" "$scratch/moved/lib/cmake" "$scratch/moved/include" ||
  fail "installed files name folders of the build"
grep -rqF libhdf5 "$scratch/moved/lib/cmake" && fail "installed files name a library of this machine"

set -- "$NINES_SOURCE_DIR"/tests/released/*/surface.txt
release=$(dirname "$1")
sed -n 's/^header //p' "$release/surface.txt" >"$scratch/headers"
sed -n 's/^target //p' "$release/surface.txt" >"$scratch/targets"
rm "$scratch/log"
[ -s "$scratch/headers" ] || fail "the release names no header"
while read -r header; do
  [ -e "$scratch/moved/include/nines/$header" ] || fail "the documented header $header is not installed"
done <"$scratch/headers"
while read -r target; do
  grep -rqE "add_library\($target( |\$)" "$scratch/moved/lib/cmake" || fail "the documented CMake target $target is not installed"
done <"$scratch/targets"
(cd "$scratch/moved/include/nines" && find . -name '*.hpp' | cut -c3- | sort) >"$scratch/installed"
[ "$(wc -l <"$scratch/installed")" -le 35 ] || fail "more than 35 headers are installed"

# Builds a copy of a consumer's folder, so that no header can come from the source tree.
if command -v ccache >/dev/null 2>&1; then
  export CMAKE_CXX_COMPILER_LAUNCHER=ccache CCACHE_SLOPPINESS=include_file_ctime,include_file_mtime
  export CCACHE_BASEDIR="$NINES_SOURCE_DIR" CCACHE_NOHASHDIR=1   # All clones share the results.
fi
build() {
  # Without optimisation, it compiles fastest and gives the same answers.
  { cmake -S "$1" -B "$1/build" -G Ninja -DCMAKE_PREFIX_PATH="$scratch/moved" -DCMAKE_BUILD_TYPE=Release -DCMAKE_CXX_FLAGS_RELEASE=-O0 \
      -DCMAKE_CXX_FLAGS="-Wall -Wextra" -DCMAKE_EXPORT_COMPILE_COMMANDS=ON &&
    cmake --build "$1/build" -j 2; } >"$scratch/log" 2>&1 || fail "building $2"
  ! grep -q "warning:" "$scratch/log" || fail "headers of the library bring warnings"
  "$1/build/sprinklers" >"$scratch/log" 2>&1 || fail "running $2"
  # Ten floods in 140 days, of two zones each: without a quorum for 20 of 3,360 hours; the way back takes moments.
  awk '/^faults 20, losses of a quorum 30$/ { ++good }
       $1 == "quorum_loss.fraction" && $2 == "0.005952" { ++good }
       $1 == "uptime.all" && $2 > 0.99400 && $2 < 0.994048 { ++good }
       END { exit good == 3 ? 0 : 1 }' "$scratch/log" || fail "another answer than 20 h of 3,360 h from $2"
}

mkdir "$scratch/today"
cp "$NINES_SOURCE_DIR/tests/consumer/CMakeLists.txt" "$NINES_SOURCE_DIR/tests/consumer/main.cpp" "$scratch/today"
cp "$NINES_SOURCE_DIR/tests/consumer/figures.cpp" "$scratch/today"
# The Raft core by its own target, all installed headers in one file, and the example programs of the last release.
cat >"$scratch/today/raft.cpp" <<'CPP'
#include "models/raft/core.hpp"
int main() { return nines::raft::Log().last_index() == 0 ? 0 : 1; }
CPP
sed 's/.*/#include "&"/' "$scratch/installed" >"$scratch/today/headers.cpp"
cat >>"$scratch/today/CMakeLists.txt" <<'CMAKE'
add_executable(figures figures.cpp)
target_link_libraries(figures PRIVATE nines::api)
add_executable(raft raft.cpp)
target_link_libraries(raft PRIVATE nines::models_raft)
add_library(headers OBJECT headers.cpp)
target_link_libraries(headers PRIVATE nines::run nines::analysis nines::world)
CMAKE
for example in "$release"/consumer/*.cpp; do
  name=released_$(basename "$example" .cpp)
  cp "$example" "$scratch/today/$name.cpp"
  printf 'add_executable(%s %s.cpp)\ntarget_link_libraries(%s PRIVATE nines::api)\n' "$name" "$name" "$name" >>"$scratch/today/CMakeLists.txt"
done
build "$scratch/today" "the consumer"
! grep -qE -e '-Werror|-Wconversion|-ffp-contract|-fsanitize' "$scratch/today/build/compile_commands.json" || fail "options of our build reach the consumer"
# A program of at most 20 lines that includes only nines.hpp prints the figures of the command line.
[ "$(wc -l <"$scratch/today/figures.cpp")" -le 20 ] || fail "the example has more than 20 lines"
"$scratch/today/build/figures" >"$scratch/log" 2>&1 || fail "running the example of nines.hpp"
"$NINES_BINARY_DIR/nines" run camunda-three-zones --method exact --format csv | awk -F, '{ printf "%s %.6g \n", $1, $2 }' >"$scratch/figures"
[ "$(grep -cFf "$scratch/figures" "$scratch/log")" = 4 ] || fail "the example prints other figures than nines run"
"$scratch/today/build/raft" >"$scratch/log" 2>&1 || fail "a new Raft log has entries"
for example in "$release"/consumer/*.cpp; do
  "$scratch/today/build/released_$(basename "$example" .cpp)" >"$scratch/log" 2>&1 || fail "running $example"
done

# A project may ask for any version up to the installed one. The consumers above ask for 0.1.
finds() {
  sed "s/find_package(nines 0.1/find_package(nines $1/" "$NINES_SOURCE_DIR/tests/consumer/CMakeLists.txt" >"$scratch/today/CMakeLists.txt"
  cmake -S "$scratch/today" -B "$scratch/today/build" >"$scratch/log" 2>&1
}
for version in 0.2 0.3 0.4 0.5 0.6; do finds $version || fail "version $version is not found"; done
! finds 0.99 || fail "a version that is not there is found"
grep -qF 'requested version "0.99"' "$scratch/log" || fail "a wrong version is refused for another reason"
