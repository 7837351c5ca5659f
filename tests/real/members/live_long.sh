#!/bin/sh
# Records the sequences again, for each product that is installed, and compares them with `nines incident`. It takes 10 to 15 minutes a product.
set -u
cd "${NINES_SOURCE_DIR:?the source tree}" || exit 1
python=/usr/bin/python3
$python -c 'import h5py' 2>/dev/null || { echo "skipped: no h5py"; exit 77; }
out=$(mktemp -d)
trap 'rm -rf "$out"' EXIT

recorded=
for product in etcd etcd-unwise consul; do
  $python -m tests.real.members.record $product --out "$out"
  case $? in
    0) recorded=yes ;;
    77) ;;
    *) exit 1 ;;
  esac
done
[ -n "$recorded" ] || exit 77
$python -m tests.real.members.compare "$out" --nines "${NINES:?the program}"
