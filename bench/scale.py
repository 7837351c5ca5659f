"""What large clusters, advice and long faults cost: CPU time on one thread, next to the smallest case of the same kind.

    python3 bench/scale.py                          # all cases
    python3 bench/scale.py size explain             # the cases whose names begin so
    python3 bench/scale.py --against OTHER/nines    # each case next to itself in another build, to find what a change has slowed or enlarged

The speed of a shared machine can change twofold within seconds. So both programs run at the same time on one core, where they take turns every few
milliseconds, and the faster one starts again until the slower one is done. Prints each ratio next to its bound, and ends with 1 if one is missed.
NINES is the program; build/release/nines by default.
"""
import argparse
import concurrent.futures
import dataclasses
import itertools
import json
import math
import os
import statistics
import subprocess
import sys
import tempfile
import threading

HERE = os.path.dirname(os.path.abspath(__file__))
NINES = os.path.abspath(os.environ.get("NINES", os.path.join(HERE, "..", "build", "release", "nines")))
HUNG_DISKS = "faults: {hang: {scope: node, effect: hung-disk, rate: 5/year, duration: 30min, source: assumption}}\n"
SOLVE = "--method exact --jobs 1 --format json"
SLOWER_THAN_OTHER_BUILD = 1.15  # The bound with --against.
LARGER_THAN_OTHER_BUILD = 1.05  # The same for the peak memory.
SIZES = (4, 5, 7, 10, 14, 20, 26, 33, 38, 44, 50, 64, 65, 80, 100, 130, 150, 200, 256, 300)

# Disks are lost so often, and for so long, that the solver gives way to the simulation.
LOST_DISKS = """apiVersion: nines/v1
kind: Scenario
metadata: {name: lost-disks}
catalogs: {prices: aws}
topology:
  regions: [{name: eu-west-1, zones: [a, b]}, {name: eu-west-2, zones: [a, b]}]
  nodePools: {main: {zones: [eu-west-1/*, eu-west-2/*], nodes: 4, type: m6i.xlarge, disk: {type: gp3, size: 128Gi}}}
cluster: {profile: camunda-8.8, brokers: 4, partitions: 3, replication: 4, load: {processInstances: 30/s}, components: {}, state: 5GiB}
operations: {failover: {decision: 40min}, coverage: 8x5, lastReplica: {}}
faults:
  region-outage: {rate: 1/year}
  wipe: {scope: node, effect: replace, rate: 6/year, duration: 20h, source: assumption}
simulation: {replications: 200, seed: 27}
"""

# One Raft group with one kind of fault, so that the time is the engine's own.
CRASHES = """apiVersion: nines/v1
kind: Scenario
metadata: {name: one-group}
catalogs: {faults: none}
topology:
  regions: [{name: here, zones: [a]}]
  nodePools: {members: {zones: here/*, nodes: 3}}
cluster: {profile: zeebe-8.9, brokers: 3, partitions: 1, replication: 3}
faults: {crash: {scope: node, effect: stop, rate: 4.383/year, duration: {exponential: {mean: 1h}}}}
"""


@dataclasses.dataclass(frozen=True)
class Case:
    name: str
    command: str
    most: float  # The CPU time, as a multiple of the reference.
    reference: str  # Another command of the same program.
    widest: float = math.inf  # The 95 % interval of the downtime, in minutes a year.
    most_mb: float = math.inf


@dataclasses.dataclass(frozen=True)
class Run:
    seconds: float
    peak_mb: float
    printed: str


def many_groups(name: str, pool: str, brokers: int, partitions: int) -> str:
    return f"run {name} {SOLVE} --set cluster.brokers={brokers} --set cluster.partitions={partitions} --set topology.nodePools.{pool}.nodes={brokers}"


def advice(per_second: int) -> str:
    return f"advise --region eu-central-1 --load {per_second}/s --uptime 99.95% --jobs 1"


def partitioned(product: str, brokers: int, partitions: int, method: str) -> str:
    return f"run {product}-three-zones --set brokers={brokers} --set partitions={partitions} --method {method} --jobs 1"


def with_cuts(product: str, length: str) -> str:
    fault = {"scope": "node", "effect": "cut", "rate": "5/year", "duration": length, "source": "assumption"}
    return f"run {product}-three-zones --replications 10 --jobs 1 --set faults.own=" + json.dumps(fault, separators=(",", ":"))


def kafka(retention: str) -> str:
    return f"""apiVersion: nines/v1
kind: Scenario
metadata: {{name: shop}}
topology:
  regions: [{{name: eu-west-1, zones: [a, b, c]}}]
  nodePools: {{brokers: {{zones: eu-west-1/*, nodes: 3}}}}
cluster: {{profile: kafka-4, brokers: 3, partitions: 12, replication: 3, topics: [{{name: payments, partitions: 3, retention: {retention}}}]}}
"""


SHOP = "advise --region frankfurt --load 20,000/day --tasks 8 --jobs 1"
DRILL = "incident etcd-three-zones --fault node-loss --observed"
DEMO = f"run camunda-three-zones {SOLVE}"
ONE_GROUP = "run one-group.yaml --years 100 --replications 600 --jobs 1"
PROFILES = os.path.join(HERE, "..", "scenarios", "catalog", "profiles")
WIDE_FAULTS = ("site-loss", "zone-loss", "neighbours-loss", "region-outage", "data-deletion", "operator-error", "operator-slip", "common-software",
               "exporter-stuck")


def profile_scenarios() -> dict[str, str]:
    """Every built-in profile in three zones, by file name: with and without load, and with and without the faults that stop the whole cluster."""
    files = {}
    for file_name in sorted(os.listdir(PROFILES)):
        profile = file_name.removesuffix(".yaml")
        with open(os.path.join(PROFILES, file_name)) as file:
            partitions = 1 if "\ngroups: {value: one" in file.read() else 3
        loads = {"idle": "none", "loaded": "{processInstances: 5/s}" if profile.startswith("zeebe") else "{appends: 100/s}"}
        faults = {"all": "", "own": ", ".join(f"{name}: off" for name in WIDE_FAULTS)}
        for load, which in itertools.product(loads, faults):
            files[f"profile-{profile}-{load}-{which}"] = f"""apiVersion: nines/v1
kind: Scenario
metadata: {{name: profile}}
topology:
  regions: [{{name: us-east-1, zones: [a, b, c]}}]
  nodePools: {{main: {{zones: us-east-1/*, nodes: 3, type: m6i.2xlarge}}}}
cluster: {{profile: {profile}, brokers: 3, partitions: {partitions}, replication: 3, load: {loads[load]}}}
faults: {{{faults[which]}}}
"""
    return files


# The widest intervals are those of sampling the whole cluster in every run, with each chunk of a snapshot.
CASES = [
    Case("redpanda-3000", many_groups("redpanda-three-zones", "brokers", 9, 3000), 40, f"run redpanda-three-zones {SOLVE}", widest=1.14, most_mb=200),
    Case("rabbitmq-1000", many_groups("rabbitmq-three-zones", "nodes", 5, 1000), 15, f"run rabbitmq-three-zones {SOLVE}", widest=4.55, most_mb=200),
    *(Case(f"size-{size:03}", f"run {size}.yaml {SOLVE}", 8, reference=f"run 3.yaml {SOLVE}") for size in SIZES),
    Case("idle-brokers", f"run camunda-three-zones {SOLVE} --set brokers=300", 8, reference=f"run camunda-three-zones {SOLVE}"),
    Case("idle-nodes", f"run camunda-three-zones {SOLVE} --set topology.nodePools.brokers.nodes=100", 8, reference=f"run camunda-three-zones {SOLVE}"),
    Case("explain-lost-disks", "explain lost-disks.yaml --jobs 1", 4, reference="run lost-disks.yaml --jobs 1"),
    Case("far-queues", f"run queues-180.yaml {SOLVE}", 2, reference=f"run queues-60.yaml {SOLVE}", widest=1.24),
    Case("run-exact", "run camunda-three-zones --method exact --jobs 1", 0.1, reference="run camunda-three-zones --method simulate --jobs 1"),
    Case("report-300", "report 300.yaml --jobs 1 -o report.html", 15, reference="report 3.yaml --jobs 1 -o report.html"),
    Case("advise-200", advice(200), 2, reference=advice(2)),
    Case("advise-2000", advice(2000), 6, reference=advice(2)),
    Case("hung-disks", "run hung.yaml --replications 100 --jobs 1", 3, reference="run 3.yaml --replications 100 --jobs 1"),
    Case("incident-2000", "incident 2000.yaml", 12, reference="incident 200.yaml"),
    Case("question-advise", "advise --profile kafka-4 --region us-east-1 --load 50MB/s --retention 7days --jobs 1", 30, DEMO),
    Case("question-advise-3days", "advise --profile kafka-4 --region us-east-1 --load 50MB/s --retention 3days --uptime 99.95% --jobs 1", 30, DEMO),
    Case("question-advise-camunda", advice(100), 30, DEMO),
    Case("question-advise-cockroachdb", "advise --profile cockroachdb --region us-east-1 --load 50/s --jobs 1", 30, DEMO),
    Case("question-gate", "compare kafka-7days.yaml kafka-14days.yaml --policy safety --jobs 1", 10, DEMO),
    Case("question-gate-camunda", "compare 3.yaml 3-larger.yaml --policy safety --jobs 1", 10, DEMO),
    Case("question-gate-simulated", "compare kafka-7days.yaml kafka-7days-more.yaml --policy safety --jobs 1", 10, DEMO),
    Case("question-kafka", partitioned("kafka", 9, 200, "simulate"), 15, DEMO),
    Case("question-nats", partitioned("nats", 6, 1500, "exact"), 20, DEMO),
    *(Case(f"tenfold-{product}", partitioned(product, 6, 2000, method), 3, partitioned(product, 6, 200, method))
      for product, method in (("nats", "exact"), ("redpanda", "exact"), ("kafka", "auto"))),
    Case("advise-growth", f"{SHOP} --growth 40% --platform kubernetes,vm", 3, SHOP),
    Case("observed-million", f"{DRILL} 1000000.csv", 12, f"{DRILL} 100000.csv", most_mb=500),
    *(Case(f"long-cuts-{product}", with_cuts(product, "2days"), 1.5, with_cuts(product, "1h")) for product in ("kafka", "nats")),
    Case("one-group", ONE_GROUP, 15, DEMO),
    *(Case(name, f"run {name}.yaml {SOLVE}", 15, DEMO) for name in profile_scenarios()),
]


def scenario(brokers: int) -> str:
    return f"""apiVersion: nines/v1
kind: Scenario
metadata: {{name: brokers-{brokers}}}
catalogs: {{prices: aws}}
topology:
  regions: [{{name: eu-west-1, zones: [a, b, c]}}]
  nodePools: {{brokers: {{zones: eu-west-1/*, nodes: {brokers}, type: m6i.xlarge}}}}
cluster: {{profile: camunda-8.9, brokers: {brokers}, partitions: {brokers}, replication: 3, load: {{processInstances: 20/s}}}}
"""


def far_queues(round_trip_ms: int) -> str:
    pairs = ", ".join(f"{{between: [{pair}], rtt: {{p50: {round_trip_ms}ms}}}}" for pair in ("east, west", "east, north", "west, north"))
    return f"""apiVersion: nines/v1
kind: Scenario
metadata: {{name: queues}}
topology:
  regions: [{{name: east, zones: [a]}}, {{name: west, zones: [a]}}, {{name: north, zones: [a]}}]
  distances: [{pairs}]
  nodePools: {{nodes: {{zones: [east/*, west/*, north/*], nodes: 3}}}}
cluster: {{profile: rabbitmq-4, brokers: 3, partitions: 3, replication: 3, load: {{appends: 20/s}}}}
"""


def write_requests(folder: str, rows: int) -> None:
    """Ten minutes in JMeter's form, with dates. A third of the clients fails for ten seconds."""
    with open(os.path.join(folder, f"{rows}.csv"), "w") as file:
        file.write("timeStamp,elapsed,threadName,success,URL\n")
        for row in range(rows):
            minute, second = divmod(600_000 * row // rows / 1000, 60)
            fails = minute == 1 and second < 10 and row % 3 == 0
            file.write(f"2026/12/31 10:{minute:02.0f}:{second:06.3f},12,Group 1-{row % 12},{not fails},{'/path' * 24}\n")


def timed(program: str, command: str, folder: str) -> Run:
    with tempfile.TemporaryFile("w+") as out, tempfile.TemporaryDirectory(dir=folder) as own:  # For the files that it writes.
        words = [os.path.join(folder, word) if word.endswith((".yaml", ".csv")) else word for word in command.split()]
        process = subprocess.Popen([program, *words], cwd=own, stdout=out, stderr=subprocess.DEVNULL)
        _, status, usage = os.wait4(process.pid, 0)
        is_refused = os.waitstatus_to_exitcode(status) == 3 and "profile-kafka-4" in command  # The solver does not know in-sync replicas.
        if os.waitstatus_to_exitcode(status) not in (0, 4, 7) and not is_refused:
            sys.exit(f"{program} {command} ended with {os.waitstatus_to_exitcode(status)}")
        out.seek(0)
        return Run(usage.ru_utime + usage.ru_stime, usage.ru_maxrss * 1024 / 1e6, out.read())


def width(answer: str) -> float:
    """Of the 95 % interval of the downtime, in minutes a year."""
    uptime = json.loads(answer)["metrics"]["uptime.all"]
    return float(uptime["high"] - uptime["low"]) * 365.25 * 24 * 60


def side_by_side(runs: list[tuple[str, str]], rounds: int, folder: str) -> list[Run]:
    """For each program and command: its first run, with the mean CPU time of at least `rounds` runs."""
    done = [threading.Event() for _ in runs]

    def repeat(side: int) -> Run:
        results: list[Run] = []
        try:
            while not all(event.is_set() for event in done):
                result = timed(*runs[side], folder)
                if not all(event.is_set() for event in done):  # Otherwise a part of it ran alone.
                    results.append(result)
                if len(results) >= rounds:
                    done[side].set()
        finally:
            done[side].set()
        return dataclasses.replace(results[0], seconds=statistics.mean(result.seconds for result in results))

    with concurrent.futures.ThreadPoolExecutor(len(runs)) as pool:
        return list(pool.map(repeat, range(len(runs))))


def is_met(case: Case, other: str | None, rounds: int, folder: str) -> bool:
    if other:
        case = dataclasses.replace(case, reference=case.command, most=SLOWER_THAN_OTHER_BUILD)
    before, now = side_by_side([(other or NINES, case.reference), (NINES, case.command)], rounds, folder)
    if other:
        case = dataclasses.replace(case, most_mb=LARGER_THAN_OTHER_BUILD * before.peak_mb)
    met = now.seconds <= case.most * before.seconds and now.peak_mb <= case.most_mb
    line = f"{case.name}: {now.seconds:.2f} s against {before.seconds:.2f} s, {now.seconds / before.seconds:.3f} x its time (at most {case.most:.3f})"
    if math.isfinite(case.most_mb):
        line += f"; {now.peak_mb:.0f} MB (at most {case.most_mb:.0f})"
    if math.isfinite(case.widest):
        met = met and width(now.printed) <= case.widest
        line += f"; interval {width(now.printed):.2f} min a year (at most {case.widest:.2f})"
    print(line + ("" if met else "  MISSED"), flush=True)
    return met


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--against", metavar="PROGRAM")
    parser.add_argument("names", nargs="*")
    parser.add_argument("--rounds", type=int, default=1)
    arguments = parser.parse_intermixed_args()
    other = arguments.against and os.path.abspath(arguments.against)
    cases = [case for case in CASES if case.name.startswith(tuple(arguments.names or [""]))]
    if not cases or arguments.rounds < 1:
        parser.error("--rounds must be at least 1, and the cases are " + ", ".join(case.name for case in CASES))
    os.sched_setaffinity(0, {min(os.sched_getaffinity(0))})
    with tempfile.TemporaryDirectory() as folder:
        files = {"hung": scenario(3) + HUNG_DISKS, "lost-disks": LOST_DISKS, "queues-60": far_queues(60), "queues-180": far_queues(180)}
        files |= {f"kafka-{days}": kafka(days) for days in ("7days", "14days")} | {"one-group": CRASHES} | profile_scenarios()
        files["3-larger"] = scenario(3).replace("m6i.xlarge", "m6i.2xlarge")
        files["kafka-7days-more"] = kafka("7days").replace("partitions: 12", "partitions: 15")
        for name, text in (files | {str(size): scenario(size) for size in (3, *SIZES, 2000)}).items():
            with open(os.path.join(folder, f"{name}.yaml"), "w") as file:
                file.write(text)
        for rows in (100_000, 1_000_000) if any(DRILL in case.command for case in cases) else ():
            write_requests(folder, rows)
        return 0 if all([is_met(case, other, arguments.rounds, folder) for case in cases]) else 1


if __name__ == "__main__":
    sys.exit(main())
