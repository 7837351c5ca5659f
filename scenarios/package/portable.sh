#!/bin/sh
# Packs the program with its libraries into nines.tar.gz, which runs on Linux x86-64 without an installation. It needs the glibc of the build:
# 2.36 after demo.sh on Debian 12, and 2.28 for build/portable/program, which `release.sh program` builds.
#   sh scenarios/package/portable.sh [BUILD [ARCHIVE]]      default: build/release nines.tar.gz
set -eu
source=$(cd "$(dirname "$0")/../.." && pwd)
build=${1:-$source/build/release}
archive=${2:-nines.tar.gz}
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
packed=$scratch/nines
licences=$packed/share/doc/nines

fail() {
  echo "$1" >&2
  exit 1
}

debian_licence() { cp -L "/usr/share/doc/$1/copyright" "$licences/copyright.$1"; }

# conda_licence PREFIX FILE: packs the licence of the package that installed lib/FILE, and sets $original to its folder in conda's cache.
conda_licence() {
  record=$(grep -lF "\"lib/$2\"" "$1"/conda-meta/*.json | head -n 1)
  [ -n "$record" ] || fail "No package of $1 contains $2."
  original=$(sed -n 's/^ *"source": "\(.*\)",*$/\1/p' "$record")
  licence=$licences/copyright.$(basename "${record%-*-*}")
  find "$original/info/licenses" "$original/share/licenses" -type f -exec cat {} + >"$licence" 2>/dev/null || true
  [ -s "$licence" ] || fail "The licence of $2 is not in $original. If the cache was cleaned, remove $1 and create it again."
}

pack_library() {
  name=$(basename "$1")
  prefix=${1%/lib/*}
  if [ -d "$prefix/conda-meta" ]; then
    conda_licence "$prefix" "$name"
    # The installed copy would search the environment of this machine for plugins and settings.
    strip --strip-unneeded -o "$packed/lib/$name" "$original/lib/$name"
  else
    cp -L "$1" "$packed/lib"
    package=$(dpkg -S "*/$name" 2>/dev/null | head -n 1 | cut -d: -f1)
    [ -z "$package" ] || debian_licence "$package"
  fi
}

[ -e "$build/documents/stamp" ] || cmake --build "$build" --target documents >/dev/null   # The manual pages.
cmake --install "$build" --prefix "$packed" --component cli --strip >/dev/null
mkdir -p "$packed/lib" "$packed/libexec"
mv "$packed/bin/nines" "$packed/libexec/nines"

# The C library must be the one of the machine. All other libraries are packed.
ldd "$build/nines" >"$scratch/needed"
! grep 'not found' "$scratch/needed" >&2 || fail "The program lacks these libraries."
sed -n 's/.* => \(.*\) (0x.*/\1/p' "$scratch/needed" | grep -vE '/(ld-linux[^/]*|lib(c|m|dl|rt|pthread|resolv))\.so' |
  while read -r library; do pack_library "$library"; done

search="LD_LIBRARY_PATH=\$here/lib"
toolchain=$(sed -n 's/^NINES_TOOLCHAIN:[A-Z]*=//p' "$build/CMakeCache.txt")
if [ -n "$toolchain" ]; then
  # Unlike LD_LIBRARY_PATH, an RPATH does not affect git and other programs that nines starts. Without /proc, it needs LD_ORIGIN_PATH.
  "$toolchain/bin/patchelf" --force-rpath --set-rpath "\$ORIGIN/../lib" "$packed/libexec/nines"
  search="LD_ORIGIN_PATH=\$here/libexec"

  # portable.cmake links these into the program.
  conda_licence "$toolchain" libyaml-cpp.a
  for package in libboost1.74-dev libeigen3-dev libexpected-dev libfast-float-dev libfmt-dev libpugixml-dev librandom123-dev libspdlog-dev \
    libstdc++6 libutf8proc-dev nlohmann-json3-dev; do debian_licence $package; done
fi

cat >"$packed/bin/nines" <<SH
#!/bin/sh
here=\$(dirname "\$(readlink -f "\$0")")/..
$search exec "\$here/libexec/nines" "\$@"
SH
chmod 755 "$packed/bin/nines"
tar -C "$scratch" --owner=0 --group=0 --sort=name -czf "$archive" nines
