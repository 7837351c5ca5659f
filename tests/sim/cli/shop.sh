# The scenario base.yaml and harmful changes of it, for the tests of the gate. Source it after common.sh.
begins() { case $(head -n 1 out) in "$1"*) ;; *) fail "the answer does not begin with '$1'" ;; esac; }
COLUMNS=140
export COLUMNS

sed '/disk-gone/d; /^operations/d' "$here/../commands/compare/shop.yaml" >base.yaml   # They make the solver slow.
sed 's/cpu: 2/cpu: 0.25/' base.yaml >slow.yaml
sed 's/64Gi/1Gi/' base.yaml >disk.yaml
sed 's/64Gi/900Mi/' base.yaml >smaller.yaml
sed 's/64Gi/1Gi/; s/8Gi/256Mi/' base.yaml >both.yaml
sed 's/8Gi/6Gi/' base.yaml >memory.yaml
