#!/bin/sh
# pip installs the package from a git URL, and the example of the manual runs with the program on the PATH.
. "$(dirname "$0")/installed.sh"
command -v git >/dev/null || { echo "skipped: git is not installed"; exit 77; }
unset $(git rev-parse --local-env-vars)   # A git hook that runs the tests names its own repository.

# The repository gets the working tree's files, so the test also covers changes that are not committed.
mkdir -p repository/analysis bin
cp -R "$NINES_SOURCE_DIR/analysis/python" repository/analysis
git -C repository init -q
git -C repository add .
git -C repository -c user.name=test -c user.email=test@localhost -c commit.gpgsign=false commit -qm "The package"
venv/bin/python -m pip install --quiet --no-index --no-build-isolation "git+file://$scratch/repository#subdirectory=analysis/python"

ln -s "$program" bin/nines
run_example "$scratch/bin" "$scratch/bin/nines"
