#!/bin/sh
# The steps of a release that build nothing, with a mock of gh. A wrong tag, a missing file or a changed file publishes nothing.
set -eu
: "${NINES:?the program}" "${NINES_SOURCE_DIR:?the source tree}"
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
cd "$scratch"
mkdir bin files
cat >bin/gh <<'SH'
#!/bin/sh
[ "$2" != view ] || exec test -e "$NINES_DIST/published"
echo "$@" >"$NINES_DIST/published"
SH
chmod +x bin/gh

fail() {
  printf 'FAILED: %s\n' "$1"
  exit 1
}

# step CODE ARGUMENT...: runs a step, and checks its exit code.
step() {
  expected=$1 code=0; shift
  PATH=$scratch/bin:$PATH NINES_DIST=$scratch sh "$NINES_SOURCE_DIR/scenarios/package/release.sh" "$@" >out 2>&1 || code=$?
  [ "$code" = "$expected" ] || fail "'$*' ends with $code: $(cat out)"
}

version=$("$NINES" version | cut -d' ' -f2)
step 2
step 2 version
step 0 version "v$version"
step 1 version "v$version.1"

step 0 --help
sed -n 's/^  \([a-z]*\) .*/\1/p' out >steps
sed -n 's/.*run: sh scenarios.package.release.sh \([a-z]*\).*/\1/p' "$NINES_SOURCE_DIR/.github/workflows/release.yml" | diff steps - ||
  fail "the workflow does not run all steps in their order"

for file in nines.html nines.tar.gz "nines-$version-py3-none-manylinux_2_28_x86_64.whl" "nines_${version}_amd64.deb" \
  "libnines-dev_${version}_amd64.deb"; do
  step 1 checksums
  echo "$file" >"files/$file"
done
step 1 publish "v$version"
step 0 checksums
step 1 publish v0.0.0
[ ! -e published ] || fail "a failed step has published"

step 0 site
cmp files/nines.html site/index.html
for action in create upload; do
  step 0 publish "v$version"
  for file in files/*; do grep -q "^release $action .*v$version .*/$file" published || fail "gh release $action lacks $file"; done
done

echo changed >>files/nines.html
step 1 publish "v$version"
step 1 site
