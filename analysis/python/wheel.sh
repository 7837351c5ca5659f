#!/bin/sh
# Builds a wheel that contains the Python package and the portable program, and prints its path. It needs no network.
#   sh analysis/python/wheel.sh [BUILD [FOLDER]]      default: build/release, the current folder
set -eu
here=$(cd "$(dirname "$0")" && pwd)
source=$(cd "$here/../.." && pwd)
build=${1:-$source/build/release}
folder=${2:-.}
python=${PYTHON:-/usr/bin/python3}
[ -x "$build/nines" ] || { echo "There is no program $build/nines. To build it: sh scenarios/demo.sh" >&2; exit 1; }
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

sh "$source/scenarios/package/portable.sh" "$build" "$scratch/nines.tar.gz"
tar -C "$scratch" -xzf "$scratch/nines.tar.gz"

# setuptools writes into the folder that it builds, so it gets a copy.
project=$scratch/project portable=$scratch/project/nines/portable
mkdir -p "$portable/lib" "$portable/licences"
cp "$here/pyproject.toml" "$here/README.md" "$source/LICENSE" "$project"
cp "$here"/nines/*.py "$here/nines/py.typed" "$project/nines"
mv "$scratch/nines/bin" "$scratch/nines/libexec" "$portable"
mv "$scratch"/nines/lib/*.so* "$portable/lib"
mv "$scratch"/nines/share/doc/nines/copyright* "$portable/licences"

# The program needs this processor and at least this C library (PEP 600).
glibc=$(sh "$source/scenarios/package/glibc.sh" "$portable/libexec/nines" "$portable"/lib/*)
platform=manylinux_$(echo "$glibc" | tr . _)_$(uname -m)
printf '[bdist_wheel]\nplat_name = %s\n' "$platform" >"$project/setup.cfg"
"$python" -m pip wheel --quiet --no-index --no-deps --no-build-isolation --wheel-dir "$scratch/made" "$project"
mkdir -p "$folder"
cp "$scratch"/made/*.whl "$folder"
echo "$folder/$(ls "$scratch/made")"
