#!/bin/sh
# Builds the two Debian packages, checks their contents, unpacks them and uses them. Nothing is installed on the system.
# NINES_PACKAGES names a folder that gets a copy of the packages.
set -eu
: "${NINES_BINARY_DIR:?the folder of the build}" "${NINES_SOURCE_DIR:?the source tree}"
for program in cpack dpkg-deb dpkg-shlibdeps file; do
  command -v $program >/dev/null 2>&1 || { echo "skipped: $program is not installed"; exit 77; }
done
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
cd "$scratch"
failures=0
fail() {
  printf 'FAILED: %s\n' "$1"
  failures=$((failures + 1))
}

cpack --config "$NINES_BINARY_DIR/CPackConfig.cmake" -G DEB -B "$scratch/made" >log 2>&1 || { tail -n 30 log; fail "cpack"; exit 1; }
version=$("$NINES_BINARY_DIR/nines" version | cut -d' ' -f2)
cli=made/nines_${version}_$(dpkg --print-architecture).deb dev=made/libnines-dev_${version}_$(dpkg --print-architecture).deb
dpkg-deb -c "$cli" | awk '{ print $6 }' >cli.list
dpkg-deb -c "$dev" | awk '{ print $6 }' >dev.list
dpkg-deb -I "$cli" >cli.control
dpkg-deb -I "$dev" >dev.control
dpkg-deb -x "$cli" cli
dpkg-deb -x "$dev" dev

has() { grep -qx "./usr/$2" "$1.list" || fail "$1 lacks $2"; }
lacks() { ! grep -q "$2" "$1.list" || fail "$1 holds $2"; }
for path in bin/nines share/man/man1/nines.1.gz share/man/man1/nines-run.1.gz share/bash-completion/completions/nines \
  share/zsh/vendor-completions/_nines share/fish/vendor_completions.d/nines.fish share/doc/nines/copyright share/doc/nines/README.md \
  share/doc/nines/library/camunda-three-zones.yaml share/nines/scenario.schema.json lib/python3/dist-packages/nines/py.typed \
  share/doc/nines/analysis/notebooks/sweep.ipynb share/doc/nines/scenarios/catalog/faults/public-cloud.yaml \
  share/doc/nines/tests/reference/etcd/n5_kill.csv share/doc/nines/tests/reference/raft_paper/figure16.csv; do has cli $path; done
for path in include/nines/models/base/time.hpp include/nines/models/raft/core.hpp include/nines/scenarios/api/simulate.hpp lib/nines/libmodels_world.a \
  lib/nines/libsim_api.a lib/cmake/nines/ninesConfig.cmake lib/cmake/nines/ninesTargets.cmake share/doc/libnines-dev/copyright \
  share/doc/libnines-dev/examples/main.cpp; do has dev $path; done
lacks cli /include/
lacks cli '\.a$'
lacks dev /bin/

# README.md and the pages of the manual link to other files. The package must contain these files at the same places.
documents=cli/usr/share/doc/nines
for page in README.md CHANGELOG.md $(cd $documents && ls scenarios/guide/*.md scenarios/guide/how/*.md | grep -v /format.md); do
  for link in $(grep -o ']([^)#]*' $documents/$page | cut -c3-); do
    [ -e "$(dirname $documents/$page)/$link" ] || fail "the packaged $page links to $link, which is not in the package"
  done
done

says() { grep -q "$2" "$1.control" || fail "the control file of $1 lacks $2"; }
says cli '^ Package: nines$'
says cli '^ Depends: .*libhdf5.*libstdc++6'
says cli '^ Maintainer: nines developers '
says cli '^ Description: High-availability and Raft fault-tolerance simulator'
says dev '^ Package: libnines-dev$'
says dev '^ Depends: .*libhdf5-dev'
readelf -s dev/usr/lib/nines/*.a >symbols && ! grep -qw FILE symbols || fail "the packaged libraries are not stripped"
grep -q 'Apache License' cli/usr/share/doc/nines/copyright || fail "no licence"

# Every command has a manual page, and every manual page belongs to a command.
"$NINES_BINARY_DIR/nines" completion bash | sed -n "s/^      words='\(run .*\)'/\1/p" | head -n 1 | tr ' ' '\n' | sort >commands
sed -n 's|^./usr/share/man/man1/nines-\(.*\)\.1\.gz$|\1|p' cli.list | sort >pages
[ -s pages ] && cmp -s commands pages || fail "pages of other commands than there are: $(comm -3 commands pages | tr '\n' ' ')"

# The unpacked program works without its source tree.
nines=$scratch/cli/usr/bin/nines
[ "$("$nines" version | cut -d" " -f1,2)" = "nines $version" ] || fail "the packaged program does not tell its version"
"$nines" list >list || fail "the packaged program cannot list"
grep -q camunda-three-zones list || fail "the packaged program has no library"
"$nines" validate camunda-three-zones >/dev/null || fail "the packaged program cannot read its library"
! file "$nines" | grep -q 'not stripped' || fail "the packaged program is not stripped"
if command -v man >/dev/null 2>&1; then
  MANWIDTH=100 man -l cli/usr/share/man/man1/nines-incident.1.gz 2>errors </dev/null | grep -q 'nines incident FILE|NAME' || fail "man shows no page"
  [ ! -s errors ] || fail "man complains: $(cat errors)"
fi

# The packaged notebooks import the packaged Python package, which finds the packaged program.
if /usr/bin/python3 -c 'import importlib.util as u, sys; sys.exit(not all(map(u.find_spec, ["pandas", "netCDF4"])))' 2>/dev/null; then
  (cd $documents/analysis/notebooks && env -u NINES PATH="$scratch/cli/usr/bin:$PATH" PYTHONPATH="$scratch/cli/usr/lib/python3/dist-packages" \
    /usr/bin/python3 -c 'import nines; print(nines.__file__, nines.find_program())') >log 2>&1 || :
  [ "$(cat log)" = "$scratch/cli/usr/lib/python3/dist-packages/nines/__init__.py $nines" ] || fail "the packaged Python package does not work: $(cat log)"
fi

# find_package() finds the libraries in the folder to which they were unpacked.
mkdir consumer
cp dev/usr/share/doc/libnines-dev/examples/* consumer
cmake -S consumer -B consumer/build -G Ninja -DCMAKE_PREFIX_PATH="$scratch/dev/usr" >log 2>&1 || { tail -n 20 log; fail "the packaged libraries are not found"; }
[ -z "${NINES_PACKAGES:-}" ] || cp "$cli" "$dev" "$NINES_PACKAGES"
exit $((failures > 0))
