#!/bin/sh
# Every source file compiles alone.
set -eu
exec python3 "$(dirname "$0")/sources_alone.py"
