"""Compares two builds of nines byte by byte. Run it after a change of structure that must change no output.

    python3 tests/same_bytes.py OLD/nines build/release/nines [SCENARIO...]

Both programs make the calls of the newest release in tests/released, print the schema, play an incident for each procedure, and run, explain and
validate the library and each SCENARIO. Exit codes, standard output and all written files must be equal, except for the build's digest and elapsed times.
"""
import argparse
import concurrent.futures
import json
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

TESTS = Path(__file__).resolve().parent
OF_A_SCENARIO = ("run {} --method exact --format json", "run {} --method simulate --years 1 --replications 20 --format json",
                 "explain {} --full", "validate {} --explain")
# The speed of `nines fuzz`.
ELAPSED = re.compile(rb'"(seconds|events_per_second)": *[-+.e0-9]+')

TWO_ZONES = {"regions": [{"name": "a", "zones": ["x", "y"]}]}
TWO_REGIONS = {"regions": [{"name": name, "zones": ["x", "y"]} for name in "ab"]}
ZEEBE = {"profile": "camunda-8.9", "partitions": 2, "brokers": 4, "replication": 3, "load": {"processInstances": "0.1/s"}}
ONE_GROUP = {"partitions": 1, "brokers": 5, "replication": 5, "load": {"appends": "0.1/s"}}
# The topology, the cluster, the operations and the script of each procedure's incident.
PROCEDURES = {
    "failover": (TWO_REGIONS, {**ZEEBE, "replication": 4}, {"failover": {}}, {"fault": "stop", "on": "a", "for": "4h"}),
    "restore": (TWO_ZONES, ZEEBE, {"backup": {"every": "1h"}}, {"fault": "replace", "on": "a", "for": "10min"}),
    "last-replica": (TWO_ZONES, {**ZEEBE, "brokers": 3}, {"lastReplica": {}}, {"fault": "replace", "on": "a/x", "for": "6h"}),
    "replace-member": (TWO_ZONES, {**ONE_GROUP, "profile": "etcd-3.5"}, {}, {"fault": "replace", "on": "leader", "for": "10min"}),
    "healing": (TWO_ZONES, {**ONE_GROUP, "profile": "consul-1", "selfHealing": {"after": "10s", "minQuorum": 3}}, {},
                {"fault": "stop", "on": "leader", "for": "10min"}),
    "member-steps": (TWO_ZONES, {**ONE_GROUP, "profile": "etcd-3.5"}, {}, {"do": "remove", "on": "broker-1"}),
    "scale": (TWO_ZONES, ZEEBE, {}, {"do": "scale", "brokers": 6}),
    "rebalance": (TWO_ZONES, ZEEBE, {"rebalance": "after-upgrades"}, {"fault": "planned-stop", "on": "broker-0", "for": "10min"}),
}


def newest_release() -> Path:
    return next(TESTS.glob("released/*/calls.txt")).parent


def prepare(folder: Path, scenarios: list[Path]) -> None:
    shutil.copytree(newest_release() / "scenarios", folder)
    for path in scenarios:
        shutil.copy(path, folder)
    for name, (topology, cluster, operations, step) in PROCEDURES.items():
        scenario = {"apiVersion": "nines/v1", "kind": "Scenario", "metadata": {"name": name},
                    "topology": {**topology, "nodePools": {"all": {"zones": "*/*", "nodes": 6}}}, "cluster": cluster, "operations": operations,
                    "incidents": {"it": {"length": "8h", "script": [{"at": "1min", **step}]}}}
        (folder / f"procedure-{name}.yaml").write_text(json.dumps(scenario))


def calls(scenarios: list[Path]) -> Iterator[tuple[str, bool]]:
    """Each call, and whether it must succeed. A call that both programs refuse compares little."""
    for line in (newest_release() / "calls.txt").read_text().splitlines():
        if line and not line.startswith("#"):
            yield line, False
    yield "schema", True
    yield "schema --format markdown", True
    for name in PROCEDURES:
        yield f"incident procedure-{name}.yaml --format json", True
    library = sorted(path.stem for path in (TESTS.parent / "scenarios/library").glob("*.yaml"))
    for name in library + [path.name for path in scenarios]:
        for call in OF_A_SCENARIO:
            yield call.format(shlex.quote(name)), "exact" not in call  # The solver refuses some scenarios.


class Build:
    """One program, with a folder for the files that it reads and writes."""

    def __init__(self, program: Path, folder: Path) -> None:
        self.program = program.resolve()
        self.folder = folder
        self.seen = {path: path.stat().st_mtime_ns for path in folder.rglob("*")}
        version = subprocess.run([self.program, "version", "--format", "json"], capture_output=True, check=True).stdout
        self.digest = str(json.loads(version)["sources"]).encode()

    def masked(self, data: bytes) -> bytes:
        for own in (self.digest, bytes(self.folder), bytes(self.program)):
            data = data.replace(own, b"*")
        return ELAPSED.sub(b"*", data)

    def contents(self, path: Path) -> bytes:
        # HDF5 has checksums over the build's digest, so its files are compared as text with every digit.
        if path.suffix == ".h5":
            return subprocess.run(["h5dump", "--format=%.17g", path.name], cwd=path.parent, capture_output=True, check=True).stdout
        return path.read_bytes()

    def outputs(self, call: str) -> dict[str, bytes]:
        done = subprocess.run([self.program, *shlex.split(call)], cwd=self.folder, capture_output=True, check=False)
        found = {"the exit code": str(done.returncode).encode(), "standard output": self.masked(done.stdout)}
        for path in sorted(self.folder.rglob("*")):
            # A journal has checksums too. The file that is merged from it is compared.
            if path.is_file() and path.suffix != ".journal" and self.seen.get(path) != path.stat().st_mtime_ns:
                self.seen[path] = path.stat().st_mtime_ns
                found[str(path.relative_to(self.folder))] = self.masked(self.contents(path))
        return found


def first_difference(old: bytes, new: bytes) -> str:
    at = next((i for i, (a, b) in enumerate(zip(old, new)) if a != b), min(len(old), len(new)))
    begin = max(0, at - 60)
    return f"from byte {at}:\n  old {old[begin:at + 60]!r}\n  new {new[begin:at + 60]!r}"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("old", type=Path)
    parser.add_argument("new", type=Path)
    parser.add_argument("scenarios", type=Path, nargs="*", metavar="SCENARIO")
    parser.add_argument("--only", default="", metavar="PATTERN", help="make only the calls that match this regular expression")
    given = parser.parse_args()
    made = refused = different = 0
    with tempfile.TemporaryDirectory() as top, concurrent.futures.ThreadPoolExecutor(2) as pool:
        builds = []
        for name, program in (("old", given.old), ("new", given.new)):
            prepare(Path(top, name), given.scenarios)
            builds.append(Build(program, Path(top, name)))
        for call, must_succeed in calls(given.scenarios):
            if not re.search(given.only, call):
                continue
            old, new = pool.map(Build.outputs, builds, [call, call])
            faults = [f"{part} differs {first_difference(old.get(part, b''), new.get(part, b''))}"
                      for part in sorted(old.keys() | new.keys()) if old.get(part) != new.get(part)]
            is_refused = old["the exit code"] in (b"1", b"2", b"3")
            if must_succeed and is_refused:
                faults.append("the old program refuses it")
            for fault in faults:
                print(f"nines {call}: {fault}", flush=True)
            made += 1
            refused += is_refused
            different += bool(faults)
    print(f"{made} calls, of which {refused} are refused; {different} differ")
    return 1 if different or not made else 0


if __name__ == "__main__":
    sys.exit(main())
