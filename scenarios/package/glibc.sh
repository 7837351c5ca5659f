#!/bin/sh
# Prints the oldest glibc that has all symbols which these programs and libraries need, such as 2.28.
#   sh scenarios/package/glibc.sh FILE...
set -eu
headers=$(LC_ALL=C objdump --private-headers "$@")
# Packed relocations (DT_RELR) came with glibc 2.36.
printf '%s\n' "$headers" | sed -n 's/ GLIBC_ABI_DT_RELR$/ GLIBC_2.36/; s/.* GLIBC_\([0-9]*\.[0-9]*\)[.0-9]*$/\1/p' | sort -V | tail -n 1 | grep .
