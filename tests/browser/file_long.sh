# nines.html from the disk and without a network: a first visit in Chromium and Firefox, the library's figures, and the tests of `nines serve`.
# NINES_PAGE names the file. Without it, the file is built, if scenarios/package/page.sh has installed Emscripten before.
if [ -z "${NINES_PAGE:-}" ] && [ ! -x "$NINES_SOURCE_DIR/build/emscripten/bin/emcmake" ]; then
  echo "skipped: Emscripten is missing; sh scenarios/package/page.sh installs it"
  exit 77
fi
FIREFOX=$(command -v firefox-esr) || { echo "skipped: firefox-esr is missing"; exit 77; }
. "$NINES_SOURCE_DIR/tests/browser/prepare.sh"
set -eu
saved=$(mktemp -d)
trap 'rm -rf "$saved"' EXIT
NINES_PAGE=${NINES_PAGE:-$(sh "$NINES_SOURCE_DIR/scenarios/package/page.sh")}
export NINES_PAGE FIREFOX
[ "$(wc -c <"$NINES_PAGE")" -le 20000000 ] || { echo "FAILED: the file has more than 20 MB"; exit 1; }

# offline COMMAND...: runs it with no interface but a loopback of its own, through which Firefox is controlled. That needs root.
if unshare --net ip link set lo up 2>/dev/null; then
  offline() { unshare --net sh -c 'ip link set lo up && exec "$@"' sh "$@"; }
else
  echo "The network stays on. Requests are still failures."
  offline() { "$@"; }
fi
offline env HOME="$saved" node "$here/file.mjs" "$saved"   # Firefox refuses a home folder of another user, as in containers.
offline node "$here/file_figures.mjs"
offline sh "$here/serve_test.sh"
offline sh "$here/own_cluster_test.sh"
offline sh "$here/overview_test.sh"
offline env HOME="$saved" node "$here/serve_overview.mjs" "$saved" firefox
offline sh "$here/forms_test.sh"
offline env HOME="$saved" node "$here/serve_jobs.mjs" firefox
