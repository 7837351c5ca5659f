#!/bin/sh
# Lints the C++ files of the last release too, because a changed header can cause a finding in an unchanged file.
set -eu
exec python3 "$(dirname "$0")/lint_test.py" --all
