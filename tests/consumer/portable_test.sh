#!/bin/sh
# The archive of scenarios/package/portable.sh runs in a root folder that has only a shell and the C library.
set -eu
: "${NINES_BINARY_DIR:?the folder of the build}" "${NINES_SOURCE_DIR:?the source tree}"
PATH=$PATH:/usr/sbin:/sbin
chroot / true 2>/dev/null || { echo "skipped: chroot needs root"; exit 77; }
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
root=$scratch/root
mkdir -p "$root/bin" "$root/lib64" "$root/lib" "$root/tmp"
for program in sh dirname readlink; do
  path=$(readlink -f "$(command -v $program)")
  cp "$path" "$root/bin/$program"
  ldd "$path" | grep -o '/[^ ]*' | while read -r library; do
    mkdir -p "$root$(dirname "$library")"
    cp -L "$library" "$root$library"
  done
done
for library in libc libm libdl librt libpthread libresolv; do   # All parts of the C library.
  for path in $(ldconfig -p | sed -n "s,.*=> \(/.*/$library\.so\.[0-9]*\)\$,\1,p" | head -n 1); do
    mkdir -p "$root$(dirname "$path")"
    cp -L "$path" "$root$path"
  done
done
sh "$NINES_SOURCE_DIR/scenarios/package/portable.sh" "$NINES_BINARY_DIR" "$scratch/nines.tar.gz"
tar -C "$root" -xzf "$scratch/nines.tar.gz"

chroot "$root" /nines/bin/nines run camunda-three-zones --method exact -o answer.h5 >"$scratch/out" 2>&1 || { cat "$scratch/out"; echo "FAILED: the packed program does not run"; exit 1; }
grep -q "of downtime a year" "$scratch/out" || { echo "FAILED: another answer than expected"; cat "$scratch/out"; exit 1; }
[ -s "$root/answer.h5" ] || { echo "FAILED: no result file"; exit 1; }
chroot "$root" /nines/bin/nines run camunda-three-zones etcd-three-zones --method exact -q -o batch.csv -o batch.h5 >/dev/null
grep -q etcd-three-zones "$root/batch.csv" && [ -s "$root/batch.h5" ] || { echo "FAILED: no results of the batch"; exit 1; }
python3 -B "$NINES_SOURCE_DIR/tests/sim/server/packed.py" chroot "$root" /nines/bin/nines || { echo "FAILED: the packed program does not serve"; exit 1; }
