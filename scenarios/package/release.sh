#!/bin/sh
# Usage: sh scenarios/package/release.sh STEP
#   version TAG   checks that the tag names the version of the sources
#   prepare       installs the Debian packages that the other steps need
#   program       builds the program for glibc 2.28 in build/portable/program
#   archive       builds and checks nines.tar.gz
#   wheel         builds and checks the wheel
#   debian        builds and checks the two Debian packages
#   page          builds and checks nines.html
#   checksums     writes SHA256SUMS, if all files are there
#   site          writes the folder for GitHub Pages
#   publish TAG   attaches the files to the tag's release, with gh
# The builds need Debian 12 on x86-64 and micromamba; the archive's check needs root.
# A file that passes its checks goes to build/dist/files. NINES_DIST replaces build/dist.
set -eu
source=$(cd "$(dirname "$0")/../.." && pwd)
dist=$(realpath -m "${NINES_DIST:-$source/build/dist}")
cd "$source"
. scenarios/prepare.sh
. scenarios/package/conda.sh

glibc=2.28
version=$(sed -n 's/^project(nines VERSION \([0-9.]*\).*/\1/p' CMakeLists.txt)
debs="nines_${version}_amd64.deb libnines-dev_${version}_amd64.deb"
files=$dist/files
portable=$source/build/portable
toolchain=$portable/toolchain
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

fail() {
  say "$*"
  exit 1
}

# check BUILD [NAME=VALUE...] COMMAND...: runs a test with the program of a build. In a release, a skipped test is a failure.
check() {
  built=$1; shift
  env PYTHONDONTWRITEBYTECODE=1 NINES="$built/nines" NINES_BINARY_DIR="$built" NINES_SOURCE_DIR="$source" "$@" ||
    fail "This check failed or was skipped: $*"
}

# discard FILE...: removes files of an earlier run, so that they cannot be released after a failed step.
discard() {
  mkdir -p "$files"
  (cd "$files" && rm -f SHA256SUMS "$@")
}

verify_checksums() { (cd "$files" && sha256sum --check --quiet SHA256SUMS) || fail "The files do not match SHA256SUMS."; }

step_version() {
  [ "$1" = "v$version" ] || fail "The tag is '$1', but CMakeLists.txt has the version $version. The tag must be v$version."
  grep -qxF "__version__ = \"$version\"" analysis/python/nines/__init__.py || fail "The Python package's version is not $version."
}

step_prepare() {
  missing="$(missing_packages test) binutils ca-certificates chromium debootstrap dpkg-dev file firefox-esr man-db"
  has npm || missing="$missing nodejs npm"
  may_install || fail "This step needs Debian, and root or sudo, to install:$missing"
  apt_install
}

step_program() {
  grep -qs '^12\.' /etc/debian_version && [ "$(uname -m)" = x86_64 ] || fail "This step needs Debian 12 on x86-64, whose libraries it links."
  install_packages demo
  # HDF5 links to libcurl. Later builds of that bring ICU, which is larger than the program.
  environment "$toolchain" gxx_linux-64=12 sysroot_linux-64=$glibc 'hdf5=1.14.6=nompi*' libcurl=8.20 yaml-cpp-static=0.7 patchelf
  say "Building the program for glibc $glibc"
  quietly "$portable/configure.log" cmake --preset package -B "$portable/program" -DNINES_TOOLCHAIN="$toolchain" \
    -DCMAKE_C_COMPILER="$toolchain/bin/x86_64-conda-linux-gnu-gcc" -DCMAKE_CXX_COMPILER="$toolchain/bin/x86_64-conda-linux-gnu-g++" \
    -DCMAKE_PROJECT_TOP_LEVEL_INCLUDES="$source/scenarios/package/portable.cmake"
  quietly "$portable/program.log" cmake --build "$portable/program" --target documents
}

step_archive() {
  discard nines.tar.gz
  step_program
  sh scenarios/package/portable.sh "$portable/program" "$scratch/nines.tar.gz"
  check "$portable/program" sh tests/consumer/released_archive.sh "$scratch/nines.tar.gz" $glibc "$toolchain"
  mv "$scratch/nines.tar.gz" "$files"
}

step_wheel() {
  discard "$files"/*.whl
  step_program
  environment "$portable/auditwheel" auditwheel=6 python=3.12
  made=$(sh analysis/python/wheel.sh "$portable/program" "$scratch")
  check "$portable/program" NINES_WHEEL="$made" sh tests/analysis/python/wheel_long.sh
  check "$portable/program" sh tests/analysis/python/released_wheel.sh "$made" $glibc "$portable/auditwheel/bin/auditwheel"
  mv "$made" "$files"
}

step_debian() {
  for deb in $debs; do discard "$deb"; done
  say "Building the Debian packages"
  quietly build/debian.configure.log cmake --preset package -B build/debian
  quietly build/debian.log cmake --build build/debian
  check "$source/build/debian" NINES_PACKAGES="$scratch" sh tests/consumer/package_test.sh
  for deb in $debs; do mv "$scratch/$deb" "$files"; done
}

step_page() {
  discard nines.html
  step_program   # The check compares the page with it.
  sh scenarios/package/page.sh "$scratch/nines.html"
  check "$portable/program" NINES_PAGE="$scratch/nines.html" sh tests/browser/file_long.sh
  mv "$scratch/nines.html" "$files"
}

step_checksums() {
  mkdir -p "$files"
  cd "$files"
  for file in nines.html nines.tar.gz "nines-$version"-*.whl $debs; do
    [ -s "$file" ] || fail "The release lacks $file. Run the step that builds it."
    sha256sum "$file"
  done >"$scratch/SHA256SUMS"
  mv "$scratch/SHA256SUMS" .
}

step_site() {
  verify_checksums
  mkdir -p "$dist/site"
  cp "$files/nines.html" "$dist/site/index.html"
  cp "$files/nines.html" "$dist/site/nines.html"
}

step_publish() {
  step_version "$1"
  verify_checksums
  set -- "$1" "$files/SHA256SUMS"
  while read -r _ file; do set -- "$@" "$files/$file"; done <"$files/SHA256SUMS"
  if gh release view "$1" >/dev/null 2>&1; then   # Somebody wrote the release by hand, or the job is repeated.
    gh release upload --clobber "$@"
  else
    gh release create --verify-tag --generate-notes --title "nines $version" "$@"
  fi
}

usage() { sed -n '2,/^set /s/^# //p' scenarios/package/release.sh; }

case $#,${1:-} in
  2,version | 2,publish) "step_$1" "$2" ;;
  1,prepare | 1,program | 1,archive | 1,wheel | 1,debian | 1,page | 1,checksums | 1,site) "step_$1" ;;
  1,--help) usage ;;
  *) usage >&2; exit 2 ;;
esac
