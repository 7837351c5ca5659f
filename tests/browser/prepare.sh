# Sourced by the tests in this folder: installs playwright-core and axe-core into the build folder, and sets CHROMIUM and MODULES.
# Exits with 77 if a browser or these packages are missing.

CHROMIUM=$(command -v chromium) || { echo "chromium is missing"; exit 77; }
for program in node npm flock; do
  command -v $program >/dev/null || { echo "$program is missing"; exit 77; }
done
here=$NINES_SOURCE_DIR/tests/browser
MODULES=$NINES_BINARY_DIR/browser
mkdir -p "$MODULES"
(
  flock 9   # Several tests may start at the same time.
  cmp -s "$here/package-lock.json" "$MODULES/installed" && exit 0
  cp "$here/package.json" "$here/package-lock.json" "$MODULES"
  cd "$MODULES"
  # Without a registry npm would try for minutes, and some of its versions then end with 0.
  timeout 120 npm ci --no-audit --no-fund --fetch-retries=1 --fetch-retry-mintimeout=1000 --fetch-timeout=20000 >npm.log 2>&1 &&
    [ -f node_modules/playwright-core/package.json ] && [ -f node_modules/axe-core/package.json ] && cp package-lock.json installed
) 9>"$MODULES/lock" || { tail -n 5 "$MODULES/npm.log"; echo "skipped: npm cannot get playwright-core and axe-core from its registry"; exit 77; }
export CHROMIUM MODULES
