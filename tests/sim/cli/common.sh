# Functions for the command-line tests, which source this file. They run in a temporary folder. $NINES is the path of the program.
set -u
: "${NINES:?the path of the program}"
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
cd "$scratch" || exit 1
failures=0

fail() {
  printf 'FAILED: %s\n' "$1"
  [ ! -s out ] || sed 's/^/  out| /' out | head -n 20
  [ ! -s err ] || sed 's/^/  err| /' err | head -n 20
  failures=$((failures + 1))
}

# expect CODE NAME COMMAND...: runs the command and checks its exit code. Its standard output is in the file `out`, standard error in `err`.
expect() {
  code=$1 what=$2
  shift 2
  got=0 last_call=" $* "
  timeout 240 "$@" >out 2>err </dev/null || got=$?
  [ "$got" = "$code" ] || fail "$what: exit code $got instead of $code"
}

# Root may write to every file, so tests of permissions run as the user nobody: $nobody "$NINES" ... can_be_nobody fails if that is not possible.
nobody=
[ "$(id -u)" != 0 ] || nobody="setpriv --reuid 65534 --regid 65534 --clear-groups"
can_be_nobody() { chmod 755 "$scratch" && $nobody "$NINES" version >/dev/null 2>&1; }

# The words may also be wrapped over several lines.
says() { grep -qF -- "$2" "$1" || tr -s ' \n' '  ' <"$1" | grep -qF -- "$2" || fail "'$2' does not stand in $1"; }
# A command that takes more than two seconds shows its progress in `err`, unless it is quiet.
silent() {
  case "$1${last_call:-}" in
    *" -q "* | *" --quiet "*) ;;
    "err "*) grep -qvE '^  ([a-z0-9 :,-]+, [0-9.]+ (s|min)$|[0-9,]+ of [0-9,]+ )' err || return 0 ;;
  esac
  [ ! -s "$1" ] || fail "$1 is not empty"
}
one_error() { [ "$(grep -c 'error' err)" = 1 ] || fail "not exactly one error"; }

finish() {
  [ "$failures" = 0 ] || exit 1
  exit 0
}

# Three nodes that each fail three times a year. There are no other faults.
cat >small.yaml <<'YAML'
apiVersion: nines/v1
kind: Scenario
metadata: {name: small}
catalogs: {faults: none}
topology:
  regions: [{name: r, zones: [a, b, c]}]
  nodePools: {pool: {zones: r/*, nodes: 3, type: m6i.large, disk: {type: gp3, size: 10Gi}}}
cluster: {profile: zeebe-8.9, nodePool: pool, brokers: 3, partitions: 3, replication: 3, load: none}
faults:
  node-loss: {scope: node, effect: stop, rate: 3/year, duration: {exponential: {mean: 1h}}}
simulation: {years: 1, replications: 30}
YAML
