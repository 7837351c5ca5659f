#!/bin/sh
# Checks the archive of a release: released_archive.sh ARCHIVE GLIBC TOOLCHAIN. It needs root. NINES_MIRROR names a Debian mirror.
set -eu
: "${NINES_SOURCE_DIR:?the source tree}"
archive=$(realpath "$1") glibc=$2 toolchain=$(realpath "$3")
PATH=$PATH:/usr/sbin:/sbin
scratch=$(mktemp -d)
trap 'rm -rf --one-file-system "$scratch"' EXIT
cd "$scratch"

fail() {
  printf 'FAILED: %s\n' "$1"
  exit 1
}

# works COMMAND...: the program answers, writes and reads HDF5, and serves its page.
works() {
  "$@" run camunda-three-zones --method exact -o answer.h5 >out || fail "$* does not run"
  grep -q "of downtime a year" out || fail "$* gives no answer"
  "$@" report answer.h5 -o answer.html >out || fail "$* cannot read its result"
  python3 -B "$NINES_SOURCE_DIR/tests/sim/server/packed.py" "$@" || fail "$* does not serve"
}

mkdir oldest
tar -C oldest -xzf "$archive"
for file in oldest/nines/libexec/nines oldest/nines/lib/*.so*; do
  needed=$(sh "$NINES_SOURCE_DIR/scenarios/package/glibc.sh" "$file")
  printf '%s\n' "$needed" "$glibc" | sort -C -V || fail "$file needs glibc $needed"
  ! objdump -p "$file" | grep -E '^ *R(UN)?PATH.*[ :]/' || fail "$file searches an absolute path"
  ! grep -qF "$toolchain/lib" "$file" || fail "$file names the build environment"
done
for package in hdf5 openssl yaml-cpp-static libfmt-dev; do
  [ -s oldest/nines/share/doc/nines/copyright.$package ] || fail "the licence of $package is missing"
done
[ "$(wc -c <"$archive")" -le 25000000 ] || fail "the archive is larger than 25 MB"

# A root folder with nothing but the oldest supported C library, which the toolchain contains.
mkdir oldest/lib64 oldest/tmp
for library in ld-linux-x86-64 libc libm libdl librt libpthread libresolv; do
  cp -L "$toolchain"/*/sysroot/lib64/$library.so.? oldest/lib64
done
chroot oldest /lib64/libc.so.6 | grep -qF "version $glibc" || fail "glibc $glibc does not run in a chroot"
works env LD_BIND_NOW=1 LD_ORIGIN_PATH=/nines/libexec chroot oldest /nines/libexec/nines
echo "The archive works with glibc $glibc alone."

# The oldest Debian that the mirror still has.
for suite in buster bullseye bookworm ""; do
  [ -n "$suite" ] || fail "debootstrap: $(tail log)"
  if debootstrap --variant=minbase "$suite" "$suite" ${NINES_MIRROR:+"$NINES_MIRROR"} >log 2>&1; then break; fi
done
tar -C "$suite/opt" -xzf "$archive"
works chroot "$suite" /opt/nines/bin/nines
echo "The archive works on a bare Debian $(cat "$suite/etc/debian_version")."
