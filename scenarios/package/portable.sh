#!/bin/sh
# Packs the program with its libraries into nines.tar.gz, which runs on Linux x86-64 with glibc 2.36 or later, without an installation.
#   sh scenarios/package/portable.sh [BUILD [ARCHIVE]]      default: build/release nines.tar.gz
set -eu
source=$(cd "$(dirname "$0")/../.." && pwd)
build=${1:-$source/build/release}
archive=${2:-nines.tar.gz}
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

[ -e "$build/documents/stamp" ] || cmake --build "$build" --target documents >/dev/null   # The manual pages.
cmake --install "$build" --prefix "$scratch/nines" --component cli --strip >/dev/null
mkdir -p "$scratch/nines/lib" "$scratch/nines/libexec"
mv "$scratch/nines/bin/nines" "$scratch/nines/libexec/nines"

# The C library must be the one of the machine. All other libraries are packed.
ldd "$scratch/nines/libexec/nines" | awk '$2 == "=>" { print $3 }' | grep -vE '/(ld-linux[^/]*|lib(c|m|dl|rt|pthread|resolv))\.so' |
  while read -r library; do cp -L "$library" "$scratch/nines/lib"; done

# The licences of the packed libraries.
for library in "$scratch"/nines/lib/*.so*; do
  package=$(dpkg -S "*/$(basename "$library")" 2>/dev/null | head -n 1 | cut -d: -f1)
  [ -z "$package" ] || cp -L "/usr/share/doc/$package/copyright" "$scratch/nines/share/doc/nines/copyright.$package"
done

cat >"$scratch/nines/bin/nines" <<'SH'
#!/bin/sh
here=$(dirname "$(readlink -f "$0")")/..
LD_LIBRARY_PATH=$here/lib exec "$here/libexec/nines" "$@"
SH
chmod 755 "$scratch/nines/bin/nines"
tar -C "$scratch" --owner=0 --group=0 --sort=name -czf "$archive" nines
