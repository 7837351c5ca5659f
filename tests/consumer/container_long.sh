#!/bin/sh
# The archive runs on a newer Debian that has only its base system, and in a container image that is built from it. NINES_MIRROR names a Debian mirror.
set -eu
: "${NINES_BINARY_DIR:?the folder of the build}" "${NINES_SOURCE_DIR:?the source tree}"
[ "$(id -u)" = 0 ] || { echo "skipped: debootstrap needs root"; exit 77; }
for program in debootstrap buildah; do
  command -v $program >/dev/null 2>&1 || { echo "skipped: $program is not installed"; exit 77; }
done
scratch=$(mktemp -d)
export STORAGE_DRIVER=vfs BUILDAH_ISOLATION=chroot TMPDIR="$scratch"
images() { buildah --root "$scratch/images" --runroot "$scratch/run" "$@"; }   # Apart from the images of this machine.
trap 'rm -rf --one-file-system "$scratch"' EXIT
cd "$scratch"
debootstrap --variant=minbase trixie debian "${NINES_MIRROR:-http://deb.debian.org/debian}" >log 2>&1 || { tail log; echo "skipped: no Debian mirror"; exit 77; }
sh "$NINES_SOURCE_DIR/scenarios/package/portable.sh" "$NINES_BINARY_DIR" nines.tar.gz

mkdir debian/opt/test
tar -C debian/opt/test -xzf nines.tar.gz
chroot debian /opt/test/nines/bin/nines run camunda-three-zones --method exact | grep "of downtime a year"
rm -r debian/opt/test

base=$(images from scratch)
images copy -q "$base" debian / >/dev/null
images commit -q "$base" localhost/debian >/dev/null
images bud -q --pull-never --build-arg BASE=localhost/debian -f "$NINES_SOURCE_DIR/scenarios/package/Containerfile" -t nines . >/dev/null
container=$(images from --pull-never localhost/nines)
images run "$container" -- sh -c 'cd /tmp && nines sweep sweep-camunda-sizes --method exact --shard 1/2 -o sizes.h5 && ls sizes.h5.journal/1-of-2.journal'
