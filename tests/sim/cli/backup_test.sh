#!/bin/sh
# A cluster on one machine that loses its data and restores a backup: how long this takes, and how much data is lost.
. "$(dirname "$0")/common.sh"

local_disk="--set faults.node-replacement.effect=replace"

# All steps have a fixed duration: 5 minutes to detect the loss, 5 to decide, 100 s to download the backup. Then the brokers restart and replay 1 GiB.
expect 0 "fixed steps" "$NINES" run camunda-single-node-backups --replications 100 --years 5 --format json --set faults.node-replacement.rate=2/year \
  --set faults.node-replacement.duration=1min --set faults.site-loss=off --set faults.zone-loss=off --set operations.backup.download=100s --set cluster.load=none \
  $local_disk --set faults.data-deletion=off --set faults.volume-loss=off
python3 - out <<'PY' || fail "the steps do not add up"
import json, sys
metrics = json.load(open(sys.argv[1]))["metrics"]
steps = 600 + 100 + 172 + 50.3
rto = metrics["rto.backup"]
assert steps < rto["value"] < 1.2 * steps, rto  # An election follows, and sometimes another fault happens during the recovery.
often = metrics["data_loss.per_year"]
assert abs(often["value"] - 2) < 0.01, often
assert metrics["rpo.backup"]["value"] == 1860 and metrics["rpo.backup"]["method"].startswith("exact"), metrics["rpo.backup"]
assert metrics["rpo.backup.max"]["value"] == 3660, metrics["rpo.backup.max"]
PY

# With a backup every 10 minutes, at most 11 minutes of data are lost: a backup takes one minute.
expect 0 "every ten minutes" "$NINES" run camunda-single-node-backups --replications 20 --format json --set operations.backup.every=10min
python3 - out <<'PY' || fail "ten minutes, and one until a backup is complete"
import json, sys
assert json.load(open(sys.argv[1]))["metrics"]["rpo.backup.max"]["value"] == 660
PY

# nines explain lists the steps. The durations of download and replay depend on the size of the backup.
expect 0 "explain" "$NINES" explain camunda-single-node-backups --format json --set operations.backup.size=1GiB
python3 - out <<'PY' || fail "explain does not price the steps back"
import json, sys
book = json.load(open(sys.argv[1]))
row, takes = book["backup"]["rows"][0], 300 + 300 + 27 + 10.2 + 172 + 50.3
assert abs(row["takes"] - takes) < 0.01, row
assert abs(row["minutes_per_year"] - book["data_loss"]["rows"][0]["per_year"] * takes / 60) < 1e-6, row
PY
expect 0 "ten times the size" "$NINES" explain camunda-single-node-backups --format json --set operations.backup.size=10GiB
python3 - out <<'PY' || fail "the size does not count"
import json, sys
row = json.load(open(sys.argv[1]))["backup"]["rows"][0]
assert abs(row["takes"] - (300 + 300 + 27 + 102 + 172 + 503)) < 0.01, row
PY

# The exact method adds the time of restores, unless other faults interrupt most of them. A simulation with backups uses the solved quorum losses.
expect 0 "exactly" "$NINES" run camunda-single-node-backups --method exact
expect 0 "exactly, with many losses" "$NINES" run camunda-single-node-backups --method exact --set operations.backup.size=60GiB --set faults.node-replacement.rate=10/year $local_disk
expect 3 "exactly, with endless restores" "$NINES" run camunda-single-node-backups --method exact --set operations.backup.download=48h --set faults.broker-crash.rate=500/year $local_disk
grep -q 'operations.backup' err || fail "the refusal does not name the backup"
expect 0 "three zones" "$NINES" run camunda-three-zones --replications 50 --format json --set operations.backup.every=1h
python3 - out <<'PY' || fail "three zones with backups are not solved"
import json, sys
lost = json.load(open(sys.argv[1]))["metrics"]["quorum_loss.fraction"]
assert lost["origin"] == "approximated" and lost["high"] - lost["low"] < 1e-4 * lost["value"], lost
PY
finish
