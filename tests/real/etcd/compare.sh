#!/bin/sh
# A real etcd cluster and the simulated one under the same faults: compare.sh [--trials N] [--quick] [NAME...], names from configurations.csv.
# As root, on Linux, with etcd-server (Debian: apt-get install etcd-server iproute2). 40 trials a configuration take about 5 minutes each; --quick
# takes three minutes in all. Ends with 0 where both agree, 4 where they do not, 77 where something is missing.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
root=$(cd "$here/../../.." && pwd)
trials=40 names="" quick=""
while [ $# -gt 0 ]; do
  case $1 in
    --trials) trials=$2; shift ;;
    --quick) quick=yes trials=8 ;;
    -*) echo "compare.sh [--trials N] [--quick] [NAME...]" >&2; exit 2 ;;
    *) names="$names $1" ;;
  esac
  shift
done
[ -z "$quick" ] || [ -n "$names" ] || names="n3_rtt20_kill n5_hb50_el500_rtt4_kill n3_rtt10_pause"
[ -n "$names" ] || names=$(sed 1d "$here/configurations.csv" | cut -d, -f1)
[ "$(id -u)" = 0 ] || { echo "skipped: it makes network namespaces, which needs root"; exit 77; }
for program in etcd ip unshare nsenter chrt python3 cmake; do
  command -v $program >/dev/null || { echo "skipped: $program is not installed"; exit 77; }
done
[ -c /dev/net/tun ] || { echo "skipped: no /dev/net/tun"; exit 77; }

cd "$root"
cmake --preset test
cmake --build build/release --target real_links etcd_writer etcd_simulated
programs=$root/build/release/tests/real
out=$root/build/release/real-etcd
rm -rf "$out"
mkdir -p "$out/real" "$out/simulated"
etcd --version | head -n 1
echo "load before: $(cat /proc/loadavg), $(nproc) processors"

python3 -B "$here/trials.py" "$programs" $names --trials "$trials" --limit $((60 + 15 * trials)) --out "$out/real"
nice "$programs/etcd/etcd_simulated" "$here/configurations.csv" "$out/simulated" 2000 $names
python3 -B "$here/compare.py" "$out/real" "$out/simulated"
