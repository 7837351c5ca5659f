#!/bin/sh
# The example of the manual runs from the wheel alone: without NINES, and without a program on the PATH.
# NINES_WHEEL names a wheel that is already built.
. "$(dirname "$0")/installed.sh"
wheel=${NINES_WHEEL:-$(sh "$NINES_SOURCE_DIR/analysis/python/wheel.sh" "$NINES_BINARY_DIR" "$scratch/wheels")}
case $wheel in
  */nines-*-py3-none-manylinux_2_[0-9]*_"$(uname -m)".whl) ;;
  *) fail "the name of the wheel lacks its platform: $wheel" ;;
esac
venv/bin/python -m pip install --quiet --no-index "$wheel"

mkdir tools
ln -s "$(command -v dirname)" "$(command -v readlink)" tools   # The script that starts the portable program needs these.
run_example "$scratch/tools" "site-packages/nines/portable/bin/nines"

portable=$(echo venv/lib/python*/site-packages/nines/portable)
[ -s "$portable/licences/copyright" ] || fail "the wheel lacks the licence"
! LD_LIBRARY_PATH=$portable/lib ldd "$portable/libexec/nines" | grep ' => ' | grep -vE "$portable/(libexec/../)?lib/|lib(c|m|dl|rt|pthread|resolv)\.so" ||
  fail "the wheel lacks these libraries"
$python -B "$NINES_SOURCE_DIR/tests/sim/server/packed.py" venv/bin/python -m nines ||
  fail "the wheel's program does not serve"
