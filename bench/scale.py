"""What large clusters, advice and long faults cost: CPU time on one thread, next to a build of the release e527e878.

    python3 bench/scale.py OLD/nines                # all cases, and each scenario of the old library
    python3 bench/scale.py OLD/nines solve advise   # the cases whose names begin so

The speed of a shared machine can change twofold within seconds. So both programs run at the same time on one core, where they take turns every few
milliseconds, and the faster one starts again until the slower one is done. Prints each ratio next to its bound, and ends with 1 if one is missed.
NINES is the program; build/release/nines by default.
"""
import argparse
import concurrent.futures
import dataclasses
import json
import os
import statistics
import subprocess
import sys
import tempfile
import threading

HERE = os.path.dirname(os.path.abspath(__file__))
NINES = os.path.abspath(os.environ.get("NINES", os.path.join(HERE, "..", "build", "release", "nines")))
HUNG_DISKS = "faults: {hang: {scope: node, effect: hung-disk, rate: 5/year, duration: 30min, source: assumption}}\n"


@dataclasses.dataclass(frozen=True)
class Case:
    name: str
    command: str
    most: float  # The CPU time, as a multiple of the reference.
    reference: str = ""  # Another command of the same program. Empty: the same command of the old one.


CASES = [
    Case("solve-3", "run 3.yaml --method exact --jobs 1 --format json", 1),
    Case("solve-300", "run 300.yaml --method exact --jobs 1 --format json", 1 / 10),
    Case("report-300", "report 300.yaml --jobs 1 -o report.html", 1 / 10),
    Case("advise-200", "advise --region eu-central-1 --load 200/s --uptime 99.95% --jobs 1", 1 / 3),
    Case("advise-2000", "advise --region eu-central-1 --load 2000/s --uptime 99.95% --jobs 1", 1 / 3),
    Case("run", "run camunda-three-zones --jobs 1", 1),
    Case("hung-disks", "run hung.yaml --replications 100 --jobs 1", 3, reference="run 3.yaml --replications 100 --jobs 1"),
    Case("incident-2000", "incident 2000.yaml", 12, reference="incident 200.yaml"),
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


def timed(program: str, command: str, folder: str) -> tuple[float, str]:
    """The CPU time in seconds, and what the command printed."""
    with tempfile.TemporaryFile("w+") as out, tempfile.TemporaryDirectory(dir=folder) as own:  # For the files that it writes.
        words = [os.path.join(folder, word) if word.endswith(".yaml") else word for word in command.split()]
        process = subprocess.Popen([program, *words], cwd=own, stdout=out, stderr=subprocess.DEVNULL)
        _, status, usage = os.wait4(process.pid, 0)
        if os.waitstatus_to_exitcode(status) not in (0, 4, 7):
            sys.exit(f"{program} {command} ended with {os.waitstatus_to_exitcode(status)}")
        out.seek(0)
        return usage.ru_utime + usage.ru_stime, out.read()


def width(answer: str) -> float:
    """Of the 95 % interval of the downtime, in minutes a year."""
    uptime = json.loads(answer)["metrics"]["uptime.all"]
    return float(uptime["high"] - uptime["low"]) * 365.25 * 24 * 60


def side_by_side(runs: list[tuple[str, str]], rounds: int, folder: str) -> list[tuple[float, str]]:
    """For each program and command: the mean CPU time of at least `rounds` runs, and what it printed."""
    done = [threading.Event() for _ in runs]

    def repeat(side: int) -> tuple[float, str]:
        results: list[tuple[float, str]] = []
        try:
            while not all(event.is_set() for event in done):
                result = timed(*runs[side], folder)
                if not all(event.is_set() for event in done):  # Otherwise a part of it ran alone.
                    results.append(result)
                if len(results) >= rounds:
                    done[side].set()
        finally:
            done[side].set()
        return statistics.mean(seconds for seconds, _ in results), results[0][1]

    with concurrent.futures.ThreadPoolExecutor(len(runs)) as pool:
        return list(pool.map(repeat, range(len(runs))))


def is_met(case: Case, old: str, rounds: int, folder: str) -> bool:
    sides = side_by_side([(NINES if case.reference else old, case.reference or case.command), (NINES, case.command)], rounds, folder)
    before, now = (seconds for seconds, _ in sides)
    met = now <= case.most * before
    line = f"{case.name}: {now:.2f} s against {before:.2f} s, {now / before:.3f} x its time (at most {case.most:.3f})"
    if "json" in case.command:
        widths = [width(answer) for _, answer in sides]
        met = met and widths[1] <= widths[0]
        line += f"; interval {widths[1]:.2f} against {widths[0]:.2f} min a year"
    print(line + ("" if met else "  MISSED"), flush=True)
    return met


def library_of(program: str) -> list[Case]:
    entries = json.loads(subprocess.check_output([program, "list", "--format", "json"]))
    names = [entry["name"] for entry in entries if entry["kind"] == "scenarios" and not entry["name"].startswith("sweep-")]
    return [Case(f"library-{name}", f"run {name} --jobs 1", 1.15) for name in names]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("old", metavar="PROGRAM")
    parser.add_argument("names", nargs="*")
    parser.add_argument("--rounds", type=int, default=1)
    arguments = parser.parse_intermixed_args()
    old = os.path.abspath(arguments.old)
    cases = [case for case in CASES + library_of(old) if case.name.startswith(tuple(arguments.names or [""]))]
    if not cases or arguments.rounds < 1:
        parser.error("--rounds must be at least 1, and the cases are library-NAME, " + ", ".join(case.name for case in CASES))
    os.sched_setaffinity(0, {min(os.sched_getaffinity(0))})
    with tempfile.TemporaryDirectory() as folder:
        for name, text in [("hung", scenario(3) + HUNG_DISKS), *((str(size), scenario(size)) for size in (3, 200, 300, 2000))]:
            with open(os.path.join(folder, f"{name}.yaml"), "w") as file:
                file.write(text)
        return 0 if all([is_met(case, old, arguments.rounds, folder) for case in cases]) else 1


if __name__ == "__main__":
    sys.exit(main())
