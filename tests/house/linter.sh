#!/bin/sh
# Prints the command of a linter: sh tests/house/linter.sh clang-tidy
# Other versions have other rules. If the version that Debian 12 has is missing, the script says so and ends with 77.
set -eu
case $1 in
  clang-format | clang-tidy) wanted=14 ;;
  flake8) wanted=5 ;;
  shellcheck) wanted=0.9 ;;
  mypy) wanted=1.0 ;;
  *) echo "$1 is no linter of this project"; exit 2 ;;
esac
found="is not installed"
for command in "$1-$wanted" "$1"; do
  version=$("$command" --version 2>/dev/null | grep -oE '[0-9]+(\.[0-9]+)+' | head -n 1)
  case $version in
    "$wanted".*) echo "$command"; exit 0 ;;
    ?*) found="has version $version" ;;
  esac
done
echo "skipped: $1 $found, and the rules are written for version $wanted"
exit 77
