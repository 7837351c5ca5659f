#!/bin/sh
# nines compare FILE --base REVISION takes the first side from git. base_long.sh has all changes that the gate must stop.
here=$(cd "$(dirname "$0")" && pwd)
. "$here/common.sh"
. "$here/team.sh"
fast="--gate --replications 2 --years 0.01 --jobs 1 --set catalogs.faults=none"   # With faults, the gate may call the solver.

GIT_CEILING_DIRECTORIES=$scratch expect 8 "no repository" "$NINES" compare team/ci/cluster.yaml --base main
in_git
expect 8 "an unknown revision" "$NINES" compare ci/cluster.yaml --base mian
says err "git cannot find the revision 'mian'"
expect 2 "a revision like an option" "$NINES" compare ci/cluster.yaml --base=--all
says err "cannot begin with '-'"
expect 2 "two scenarios" "$NINES" compare ci/cluster.yaml ci/cluster.yaml --base main
expect 2 "a built-in scenario" "$NINES" compare camunda-three-zones --base main
expect 8 "no git" env PATH=/nowhere "$NINES" compare ci/cluster.yaml --base main
says err "--base needs git"

sed -i 's/8\.9\.3/8.9.4/; 1i # A comment.' deploy/values.yaml
expect 0 "a comment and a patch release" "$NINES" compare ci/cluster.yaml --base main $fast
says out "Passed"
git checkout -q .

sed -i 's/^  resources:/  pvcSiz: 64Gi\n&/' deploy/values.yaml
expect 0 "a change that only gets a warning" "$NINES" compare ci/cluster.yaml --base main $fast --load 10/s --fail-on load --no-enforce --format github
grep '^::warning file=deploy/values.yaml,' out | grep -q 'has no key' || fail "the new warning has no annotation"
git checkout -q .

sed -i 's/3000m/750m/' deploy/values.yaml
expect 5 "a quarter of the CPU" "$NINES" compare ci/cluster.yaml --base main $fast --format github
says out "file=deploy/values.yaml,line=8"
cd deploy || exit 1
expect 5 "from another folder" env GITHUB_WORKSPACE="$scratch/team" "$NINES" compare ../ci/cluster.yaml --base HEAD $fast --format github
says out "file=deploy/values.yaml,line=8"
cd ..
cp ci/cluster.yaml ci/new.yaml
expect 5 "a new scenario on old values" "$NINES" compare ci/new.yaml --base main $fast
git mv deploy helm
expect 5 "values that were moved" "$NINES" compare helm/values.yaml --load 100/s --base main $fast
says out "was called deploy/values.yaml"
git reset -q --hard

cp deploy/values.yaml other.yaml
expect 0 "a new file" "$NINES" compare other.yaml --base main $fast
says out "other.yaml is new"
echo other.yaml >>.gitignore
expect 8 "a generated file" "$NINES" compare other.yaml --base main $fast
says err "generate it for both revisions"

git commit -q -a -m second && git clone -q --depth 1 "file://$PWD" ../shallow
expect 8 "a shallow clone" "$NINES" compare ../shallow/ci/cluster.yaml --base HEAD^
says err "this clone is shallow"
finish
