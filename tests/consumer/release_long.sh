#!/bin/sh
# Builds and checks the archive and the wheel of a release, and compares the archive's answers with those of this build.
set -eu
: "${NINES:?the program}" "${NINES_SOURCE_DIR:?the source tree}"
[ "$(id -u)" = 0 ] || { echo "skipped: debootstrap needs root"; exit 77; }
for program in micromamba debootstrap; do
  command -v $program >/dev/null 2>&1 || { echo "skipped: $program is not installed"; exit 77; }
done
grep -qs '^12\.' /etc/debian_version || { echo "skipped: releases are built on Debian 12"; exit 77; }
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
cd "$scratch"
for step in archive wheel; do NINES_DIST=$scratch sh "$NINES_SOURCE_DIR/scenarios/package/release.sh" $step; done

# Both programs use the mathematical functions of this machine, so all digits are equal.
tar -xzf files/nines.tar.gz
same_answer() {
  "$NINES" run "$@" --format csv >expected || [ -s expected ]   # A scenario may miss its expectations.
  nines/bin/nines run "$@" --format csv | diff expected - || { echo "FAILED: the archive answers differently: $*"; exit 1; }
}
for scenario in camunda-three-zones camunda-eks camunda-two-regions-failover etcd-five-nodes; do
  same_answer $scenario --method exact
done
for scenario in camunda-three-zones kafka-three-zones; do same_answer $scenario --years 5 --replications 8; done
