# Sourced by the tests in this folder: installs playwright-core and axe-core into the build folder, and sets CHROMIUM and MODULES.
# Exits with 77 if a browser or these packages are missing.

CHROMIUM=$(command -v chromium) || { echo "chromium is missing"; exit 77; }
here=$NINES_SOURCE_DIR/tests/browser
MODULES=$NINES_BINARY_DIR/browser
sh "$NINES_SOURCE_DIR/tests/support/npm_install.sh" "$here" "$MODULES" || exit
export CHROMIUM MODULES
