#!/bin/sh
# Runs both commands of the README on a base Debian that has apt-get, sh, git and nothing else. Needs root, debootstrap and a Debian mirror.
#   sh tests/house/bare_machine.sh [--debian 12|13] [--user] [demo|test|both|configure]      default: Debian 12, as root, both
#   --user      root only installs the packages; a user without root or sudo runs the commands
#   configure   builds nothing: installs the packages of both commands, and configures every preset
# The machine gets a clone, so only committed work is tested. NINES_BARE names the folder of the machine, which is then kept for the next run.
# NINES_MIRROR names another mirror.
set -eu
cd "$(dirname "$0")/../.."
source=$PWD
stop() { echo "$1" >&2; exit "${2:-1}"; }
usage() { stop "$(sed -n '3,5s/^# *//p' tests/house/bare_machine.sh)" 2; }

release=12 user=root what=both
while [ $# -gt 0 ]; do
  case $1 in
    --debian) [ $# -gt 1 ] || usage; release=$2; shift ;;
    --user) user=newcomer ;;
    demo | test | both | configure) what=$1 ;;
    *) usage ;;
  esac
  shift
done
case $release in
  12) suite=bookworm ;;
  13) suite=trixie ;;
  *) usage ;;
esac
PATH=$PATH:/usr/sbin:/sbin
[ "$(id -u)" = 0 ] || stop "This needs root: debootstrap and chroot."
command -v debootstrap >/dev/null 2>&1 || stop "Install debootstrap first: apt-get install -y debootstrap"

keep=${NINES_BARE:+yes}
machine=$(realpath -m "${NINES_BARE:-$(mktemp -d)}")
mirror=${NINES_MIRROR:-http://deb.debian.org/debian}
[ "$machine" != / ] || stop "NINES_BARE must name a folder of its own."
trap '[ -n "$keep" ] || rm -rf --one-file-system "$machine"' EXIT
trap 'exit 130' INT TERM

began=$(date +%s)
say() { echo "== $(($(date +%s) - began)) s: $*"; }

if [ ! -x "$machine/usr/bin/git" ]; then
  say "a base Debian $release into $machine"
  debootstrap --variant=minbase --include=git $suite "$machine" "$mirror" >"$machine.log" 2>&1 || { tail "$machine.log"; exit 1; }
  rm -f "$machine.log"
fi
grep -qx "VERSION_CODENAME=$suite" "$machine/usr/lib/os-release" || stop "$machine is not Debian $release."
chmod 755 "$machine"
cp /etc/resolv.conf /etc/hosts "$machine/etc"
# npm in the machine trusts the same proxy as npm here.
[ -z "${NODE_EXTRA_CA_CERTS:-}" ] || install -m 644 "$NODE_EXTRA_CA_CERTS" "$machine/etc/npm-proxy.crt"
echo "deb $mirror $suite main" >"$machine/etc/apt/sources.list"
printf '#!/bin/sh\nexit 101\n' >"$machine/usr/sbin/policy-rc.d"   # A package must not start a daemon that outlives this script.
chmod +x "$machine/usr/sbin/policy-rc.d"
echo force-unsafe-io >"$machine/etc/dpkg/dpkg.cfg.d/quick"   # No fsync after each file.
rm -rf "$machine/srv/nines"
mkdir -p "$machine/srv/root" "$machine/srv/$user"
git clone -q --no-local "$source" "$machine/srv/nines"

# in_machine USER COMMAND: runs a command at the top of the clone. Its mounts are in a namespace of their own and end with it.
# The machine's root folder is a mount point, as on a real one.
in_machine() {
  unshare --mount sh -ec '
    mount --bind "$0" "$0"
    mount -t proc proc "$0/proc"
    mount -t sysfs -o ro sysfs "$0/sys"
    mount -t tmpfs tmpfs "$0/dev/shm"
    mount -t devpts -o newinstance,ptmxmode=666 devpts "$0/dev/pts"
    exec chroot "$@"' "$machine" --userspec="$1:$1" "$machine" \
    env -i PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin HOME="/srv/$1" ${NODE_EXTRA_CA_CERTS:+NODE_EXTRA_CA_CERTS=/etc/npm-proxy.crt} \
    ${http_proxy:+http_proxy="$http_proxy"} ${https_proxy:+https_proxy="$https_proxy"} sh -ec "cd /srv/nines; $2"
}

status=0
# check USER COMMAND: also prints the user and system time of the command with all its processes.
check() {
  say "$1: $2"
  in_machine "$1" "trap 'echo CPU time of the shell, then of the command:; times' EXIT; $2" || { status=1; say "FAILED"; }
}

# install LEVEL: installs the packages of a command, without the command.
install() { check root ". scenarios/prepare.sh; install_packages $1"; }

# hand_over: gives the clone to the user, who is created if need be.
hand_over() { in_machine root "id $user >/dev/null 2>&1 || useradd --home-dir /srv/$user $user; chown -R $user: . /srv/$user"; }

configure() {
  for preset in "$@"; do check $user ". scenarios/prepare.sh; quietly build/$preset.configure.log cmake --preset $preset"; done
}

if [ $what != test ]; then
  if [ $user != root ] || [ $what = configure ]; then install demo; fi
  hand_over
  if [ $what = configure ]; then configure release package; else check $user "sh scenarios/demo.sh"; fi
fi
if [ $what != demo ]; then
  if [ $what = configure ]; then install extra; elif [ $user != root ]; then install test; fi
  hand_over
  if [ $what = configure ]; then configure mpi test dev asan tsan tidy; else check $user "sh tests/run.sh"; fi
fi
in_machine $user "git status --short" | head
say "done, status $status"
exit $status
