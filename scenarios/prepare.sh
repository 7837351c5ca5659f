# Sourced by scenarios/demo.sh and tests/run.sh, from the top of the source tree: installs what is missing, builds quietly.
# POSIX sh: a base system has no other shell for sure.

say() { printf '%s\n' "$*" >&2; }

# packages_for demo|test|extra|all: names of the list, one a line.
packages_for() {
  awk -v want="$1" 'BEGIN { rank["demo"] = 1; rank["test"] = 2; rank["extra"] = 3; rank["all"] = 4 }
                    /^[^#]/ && NF >= 2 && rank[$2] <= rank[want] { print $1 }' scenarios/packages.txt
}

has() { command -v "$1" >/dev/null 2>&1; }
is_debian() { has dpkg-query && has apt-get; }

# missing_packages LEVEL: prints the packages that are not installed, each after a blank. On other systems than Debian, it prints all.
missing_packages() {
  present=
  if is_debian; then
    # Some packages contain others: NodeSource's nodejs provides npm.
    present=$(dpkg-query -W -f='${db:Status-Status} ${Package} ${Provides}\n' | sed -n 's/^installed / /p' | tr ',\n' '  ')
  fi
  for package in $(packages_for "$1"); do
    case "$present " in *" $package "*) ;; *) printf ' %s' "$package" ;; esac
  done
}

# may_install: whether this user may run apt-get. It sets $as_root to the command that gives the right. Only a terminal is asked for a password.
may_install() {
  as_root=
  [ -z "${NINES_NO_INSTALL:-}" ] && is_debian || return 1
  [ "$(id -u)" != 0 ] || return 0
  has sudo || return 1
  as_root="sudo -n"
  sudo -n apt-get --version >/dev/null 2>&1 && return 0
  [ -t 0 ] || return 1
  as_root=sudo
  say "sudo is needed to install$missing"
  sudo -v
}

# apt_install: installs the packages in $missing, or ends the script.
apt_install() {
  # Chromium needs a session bus. On a system without one, apt-get would choose the one that brings systemd and the daemon of the system bus.
  case "$missing " in *" chromium "*) dpkg-query -W -f='${Provides}\n' | grep -q dbus-session-bus || missing="$missing dbus-x11" ;; esac
  say "Installing$missing"
  mkdir -p build
  # One source of packages that is out of order lets the update fail, although the others may have all that is needed.
  $as_root apt-get update >build/install.log 2>&1 </dev/null || true
  if ! $as_root env DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends --no-remove $missing >>build/install.log 2>&1 </dev/null; then
    tail -n 30 build/install.log >&2
    say "apt-get failed; its whole output is in build/install.log"
    exit 1
  fi
}

# cmake_finds PRESET: whether CMake finds a compiler and all libraries, for example in a conda environment. It uses a folder of its own, because
# CMake would remember the tools of a failed attempt.
cmake_finds() {
  mkdir -p build
  rm -rf build/probe
  found=0
  cmake --preset "$1" -B build/probe >build/probe.log 2>&1 </dev/null || found=1
  rm -rf build/probe
  return $found
}

# explain_missing: says why the build cannot start and what helps.
explain_missing() {
  if has cmake; then
    say "CMake does not find all that the build needs (see build/probe.log):"
    grep -m 1 -A 3 'CMake Error' build/probe.log >&2 || true
  else
    say "CMake is not installed."
  fi
  if is_debian; then
    say "Run this line as root, then this command again:"
    say "  apt-get update && apt-get install -y --no-install-recommends$missing"
  else
    say "This system has no apt-get. Install its counterparts of these Debian packages, then run this command again:"
    say " $missing"
  fi
  say "Without root, use a conda environment: see scenarios/guide/install.md"
}

# install_packages demo|test|extra|all: installs what is missing, as root or through sudo, and leaves the packages that are still missing in $missing.
# The demo installs nothing if CMake finds the libraries. The tests go on without packages that cannot be installed, if they can be built.
install_packages() {
  missing=$(missing_packages "$1")
  [ -n "$missing" ] || return 0
  if [ "$1" = demo ] && cmake_finds release; then return 0; fi
  if may_install; then
    apt_install
    missing=
  elif [ "$1" != demo ] && cmake_finds test; then
    say "Nothing is installed. Tests are skipped if they need one of these Debian packages and find no counterpart:$missing"
  else
    explain_missing
    exit 1
  fi
}

# quietly LOG COMMAND...: one line of progress instead of the command's output; on failure the log's end, and status 1.
# The line comes every ten seconds, with the last step that the log shows ("[12/80]").
quietly() {
  log=$1; shift
  mkdir -p "$(dirname "$log")"
  : >"$log"
  started=$(date +%s)
  "$@" >"$log" 2>&1 </dev/null &
  job=$!
  trap 'kill "$job" 2>/dev/null; exit 130' INT TERM   # A job in the background does not hear Ctrl-C.
  shown=$started
  while kill -0 "$job" 2>/dev/null; do
    sleep 1
    now=$(date +%s)
    if [ $((now - shown)) -ge 10 ]; then
      shown=$now
      say "  $(sed -n 's/^\(\[[0-9]*\/[0-9]*\]\).*/\1/p' "$log" | tail -n 1) $((now - started)) s"
    fi
  done
  code=0
  wait "$job" || code=$?
  trap - INT TERM
  if [ "$code" != 0 ]; then
    say "Failed: $*"
    # Errors first: with several jobs they need not stand at the end.
    grep -n -A 12 -E '^FAILED:|error:|Error' "$log" | head -n 80 >&2
    say "The whole output is in $log"
    return 1
  fi
}

# compile_jobs: how many compilers run at a time. Each needs a core and up to 2 GiB of memory, of the machine and of the container.
compile_jobs() {
  cat /proc/meminfo /sys/fs/cgroup/memory.max 2>/dev/null | awk -v jobs="$(nproc)" '
    function limit(gib) { if (gib / 2 < jobs) jobs = int(gib / 2 + 0.25) }
    $1 == "MemTotal:" { limit($2 / 2^20) }
    /^[0-9]+$/ { limit($1 / 2^30) }
    END { print (jobs < 1 ? 1 : jobs) }'
}
export CMAKE_BUILD_PARALLEL_LEVEL="${CMAKE_BUILD_PARALLEL_LEVEL:-$(compile_jobs)}"

# build PRESET [cmake options]: configures build/PRESET and builds either the preset's targets or those that $targets names.
build() {
  preset=$1; shift
  say "Building ($preset)"
  begun=$(date +%s)
  quietly "build/$preset.configure.log" cmake --preset "$preset" "$@" || return 1
  quietly "build/$preset.log" cmake --build --preset "$preset" ${targets:+--target $targets} || return 1
  say "Built ($preset) in $(($(date +%s) - begun)) s"
}
