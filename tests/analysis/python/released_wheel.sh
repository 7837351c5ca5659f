#!/bin/sh
# auditwheel accepts the tag of a release's wheel, and pip installs it with its dependencies into an empty environment.
#   released_wheel.sh WHEEL GLIBC AUDITWHEEL      with absolute paths
. "$(dirname "$0")/installed.sh"
wheel=$1 glibc=$2 auditwheel=$3
claimed=$(echo "$wheel" | sed 's/.*-manylinux_2_\([0-9]*\)_.*/\1/')
[ "$claimed" -le "${glibc#2.}" ] || fail "the wheel needs glibc 2.$claimed"
"$auditwheel" show "$wheel" >audit
allowed=$(tr '\n' ' ' <audit | sed -n 's/.*is consistent with the following platform tag: *"manylinux_2_\([0-9]*\)_.*/\1/p')
[ -n "$allowed" ] && [ "$allowed" -le "$claimed" ] || fail "auditwheel rejects the tag: $(cat audit)"

$python -m venv --clear venv
venv/bin/pip install --quiet --no-compile "$wheel"
mkdir tools
ln -s "$(command -v dirname)" "$(command -v readlink)" tools
run_example "$scratch/tools" "site-packages/nines/portable/bin/nines"
echo "The wheel works, and auditwheel allows manylinux_2_$allowed."
