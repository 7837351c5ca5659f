#!/bin/sh
# The first command of the README: installs what is missing, builds `nines` and compares one zone, three zones and three regions.
# It installs packages as root or through sudo, and only if CMake does not find the libraries. With NINES_NO_INSTALL=1 it installs nothing.
# Options go to `nines compare`: sh scenarios/demo.sh --seed 2
set -eu
cd "$(dirname "$0")/.."
. scenarios/prepare.sh

install_packages demo
if [ ! -x build/release/nines ]; then
  cores=$(nproc)
  say "The first answer takes about $((14 / cores + 1)) minutes on $cores cores, with ccache the next clone's takes less than one. Later answers take seconds."
fi
build release ${NINES_WERROR:+-DNINES_WERROR=$NINES_WERROR}
build/release/nines compare camunda-single-zone camunda-three-zones camunda-three-regions -o build/demo.html "$@"
say "The same with charts: build/demo.html"
