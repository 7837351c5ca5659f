#!/bin/sh
# The layout of every C++ file is the one that clang-format gives. To fix it: sh tests/house/layout_test.sh --fix
set -eu
cd "$(dirname "$0")/../.."
format=$(sh tests/house/linter.sh clang-format) || { echo "$format"; exit 77; }
mode="--dry-run --Werror"
[ "${1:-}" != --fix ] || mode=-i
find sim models analysis scenarios bench tests \( -name '*.cpp' -o -name '*.hpp' \) -print | sort | xargs "$format" --style=file $mode
