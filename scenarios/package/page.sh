#!/bin/sh
# Builds nines.html: the workbench and the whole engine in one file. It needs Debian 12 and micromamba, and installs Emscripten below build/ (2 GB).
#   sh scenarios/package/page.sh [FILE]      default: build/nines.html
set -eu
source=$(cd "$(dirname "$0")/../.." && pwd)
case ${1:-} in -*) sed -n '2,3s/^# *//p' "$0" >&2; exit 2 ;; esac
page=$(realpath -m "${1:-$source/build/nines.html}")
cd "$source"
. scenarios/prepare.sh
. scenarios/package/conda.sh
is_debian || { say "This needs Debian, whose libraries it compiles."; exit 1; }

# fetch_sources FOLDER PACKAGE...: unpacks Debian's sources from this machine's mirror. apt-get checks their signatures, and keeps its own lists.
fetch_sources() {
  folder=$1; shift
  scratch=$folder.part
  rm -rf "$scratch" "$folder"
  mkdir -p "$scratch/lists/partial"
  apt-get indextargets --no-release-info --format 'deb-src $(REPO_URI) $(RELEASE) main' 'Identifier: Packages' 'Component: main' \
    "Release: $(. /etc/os-release && echo "$VERSION_CODENAME")" | sort -u >"$scratch/sources.list"
  cd "$scratch"
  own_apt() { apt-get -o Dir::Etc::SourceList="$scratch/sources.list" -o Dir::Etc::SourceParts=- -o Dir::State::Lists="$scratch/lists" -o Dir::Cache="$scratch" "$@"; }
  own_apt update || true   # Another vendor's repository may have no sources.
  own_apt source --download-only "$@" || return 1
  for package in "$@"; do
    mkdir "$package"
    (cd "$package" && cmake -E tar xf ../"$package"_*.orig.tar.?z && mv ./*/* .) || return 1
  done
  rm -rf lists ./*.bin
  mv "$scratch" "$folder"
}

install_packages demo
environment "$source/build/emscripten" emscripten=4.0.9
environment "$source/build/binaryen" binaryen=121   # The version that comes with Emscripten is too old for it.
sources=$source/build/web-sources
[ -d "$sources/utf8proc" ] || quietly build/web-sources.log fetch_sources "$sources" yaml-cpp pugixml utf8proc

export PATH="$source/build/emscripten/bin:$PATH" EM_BINARYEN_ROOT="$source/build/binaryen"
say "Building nines.html"
quietly build/web.configure.log emcmake cmake -S . -B build/web -G Ninja -DNINES_TESTS=OFF -DNINES_INSTALL=OFF -DNINES_OPTIMIZE_ALL=ON \
  -DNINES_WEB_SOURCES="$sources"
quietly build/web.log cmake --build build/web --target page
mkdir -p "$(dirname "$page")"
cp build/web/nines.html "$page"
echo "$page"
