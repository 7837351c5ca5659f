#!/bin/sh
# actionlint accepts our workflows and those for users. With shellcheck on the PATH, it also checks the commands. conda-forge has both.
set -eu
command -v actionlint >/dev/null 2>&1 || { echo "skipped: actionlint is not installed"; exit 77; }
cd "${NINES_SOURCE_DIR:?the source tree}"
actionlint .github/workflows/*.yml scenarios/ci/github-*.yml
